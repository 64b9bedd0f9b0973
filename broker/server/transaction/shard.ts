/**
 * The transactions stored in one partition of `__transaction_state`. A transactional id has at most one change in
 * progress.
 */
import type { Clock } from '../../base/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import type { ShardLog } from '../coordinator/shard-log.ts'
import type { CoordinatorShard } from '../coordinator/shard-manager.ts'
import { decodeTransactionRecord, encodeTransactionRecord } from './records.ts'
import { assertValidChange, type Transaction } from './transaction.ts'

/** Maximum number of transactional ids in one partition. */
export const MAX_TRANSACTIONS_PER_PARTITION = 100_000

/** Dependencies of a shard. */
export interface TransactionShardOptions {
  readonly clock: Clock
  /** The finalized transaction.version. */
  readonly transactionVersion: () => number
  readonly onLoaded: (shard: TransactionShard) => void
}

/** The transactions that one partition of `__transaction_state` stores. */
export class TransactionShard implements CoordinatorShard {
  readonly log: ShardLog
  readonly #options: TransactionShardOptions
  readonly #transactions = new Map<string, Transaction>()
  /** Pending changes by transactional id. The promises never reject. */
  readonly #pendingChanges = new Map<string, Promise<void>>()

  constructor(log: ShardLog, options: TransactionShardOptions) {
    this.log = log
    this.#options = options
  }

  replayRecord(key: Buffer, value: Buffer | null): void {
    const record = decodeTransactionRecord(key, value)
    if (record !== null) this.#applyChange(record.transactionalId, record.transaction)
  }

  onLoaded(): void {
    this.#options.onLoaded(this)
  }

  all(): IterableIterator<Transaction> {
    return this.#transactions.values()
  }

  find(transactionalId: string): Transaction | undefined {
    return this.#transactions.get(transactionalId)
  }

  /** True while a change of this transactional id is not committed yet. */
  hasPendingChange(transactionalId: string): boolean {
    return this.#pendingChanges.has(transactionalId)
  }

  /** Resolves when the current change of this transactional id is committed or has failed. */
  waitForChange(transactionalId: string): Promise<void> {
    return this.#pendingChanges.get(transactionalId) ?? Promise.resolve()
  }

  /**
   * Stores a change; resolves when it is committed. Rejects with KafkaError CONCURRENT_TRANSACTIONS if another change
   * of the transactional id is in progress, or if the transaction no longer equals `before`. Also rejects if the append
   * or the commit fails.
   */
  async store(
    transactionalId: string,
    change: { readonly before: Transaction | undefined; readonly after: Transaction | null },
  ): Promise<void> {
    this.log.requireActive()
    const { before, after } = change
    if (this.#pendingChanges.has(transactionalId) || this.#transactions.get(transactionalId) !== before) {
      throw new KafkaError('CONCURRENT_TRANSACTIONS')
    }
    if (before === undefined && this.#transactions.size >= MAX_TRANSACTIONS_PER_PARTITION) {
      throw new KafkaError('COORDINATOR_NOT_AVAILABLE', 'Too many transactional ids')
    }
    assertValidChange(before, after)
    const { clock, transactionVersion } = this.#options
    const encodeOptions = { timestampMs: clock.nowMs(), transactionVersion: transactionVersion() }
    this.log.append(encodeTransactionRecord({ transactionalId, transaction: after }, encodeOptions))
    this.#applyChange(transactionalId, after)
    const whenCommitted = this.log.waitForCommit()
    const clearPendingChange = () => void this.#pendingChanges.delete(transactionalId)
    this.#pendingChanges.set(transactionalId, whenCommitted.then(clearPendingChange, clearPendingChange))
    await whenCommitted
  }

  #applyChange(transactionalId: string, transaction: Transaction | null): void {
    if (transaction === null) this.#transactions.delete(transactionalId)
    else this.#transactions.set(transactionalId, transaction)
  }
}
