/**
 * The transaction coordinator of one broker. It assigns producer epochs, records the partitions of each transaction,
 * and ends transactions atomically.
 *
 * Invariants: a response is sent only after its state change is replicated; a prepared transaction is completed in all
 * its partitions, even if another broker becomes the coordinator; a new producer fences all earlier producers with the
 * same transactional id.
 */
import { assert, delay, describeError, type Logger } from '../../base/index.ts'
import type { Runtime } from '../../base/runtime/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import type { CoordinatorReplicas } from '../coordinator/shard-log.ts'
import { ShardManager } from '../coordinator/shard-manager.ts'
import type { Partition } from '../replication/partition.ts'
import type { LeadershipListener } from '../replication/replica-manager.ts'
import {
  decideEndTxn,
  decideNextIdentity,
  NEW_IDENTITY,
  requireKnownProducerId,
  requireProducer,
} from './decisions.ts'
import type { TransactionMarkerSender } from './markers.ts'
import { TransactionShard } from './shard.ts'
import {
  completeTransaction,
  hasPartitions,
  isEnding,
  isEpochExhausted,
  NO_PARTITIONS,
  NO_VALUE,
  type ProducerIdentity,
  prepareTransaction,
  TRANSACTION_V2,
  type Transaction,
  type TransactionEnd,
  type TransactionPartitions,
  withPartitions,
} from './transaction.ts'

/** The internal topic that stores transactions. */
export const TRANSACTIONS_TOPIC = '__transaction_state'

/**
 * Maximum length of a transactional id, in characters. The record key has room for an id of at most 32,767 bytes.
 */
const MAX_TRANSACTIONAL_ID_LENGTH = 8_000

/**
 * Maximum number of consecutive state changes that a request waits for. If yet another change is pending, the request
 * fails with CONCURRENT_TRANSACTIONS.
 */
const MAX_CHANGE_WAITS = 100

/** Maximum time to wait for a state change to be replicated to the ISR. */
const COMMIT_TIMEOUT_MS = 5_000

/** Backoff before the coordinator retries a write to the transaction log that failed with COORDINATOR_NOT_AVAILABLE. */
const STORE_RETRY_BACKOFF_MS = 100

/** Settings of the transaction coordinator. */
export interface TransactionCoordinatorSettings {
  /** transaction.max.timeout.ms */
  readonly maxTimeoutMs: number
  /** transactional.id.expiration.ms */
  readonly expirationMs: number
  /** transaction.abort.timed.out.transaction.cleanup.interval.ms; read only when the broker starts. */
  readonly abortIntervalMs: number
  /** transaction.remove.expired.transaction.cleanup.interval.ms; read only when the broker starts. */
  readonly expirationIntervalMs: number
}

/** Dependencies of the transaction coordinator. */
export interface TransactionCoordinatorOptions {
  readonly runtime: Pick<Runtime, 'clock'>
  readonly replicas: CoordinatorReplicas
  readonly markers: TransactionMarkerSender
  readonly logger: Logger
  /** Called before a transaction is aborted because it has timed out. */
  readonly onTimeout?: (transactionalId: string) => void
  /** Returns the partition of `__transaction_state` that stores a transactional id. */
  readonly partitionOf: (transactionalId: string) => number
  readonly settings: () => TransactionCoordinatorSettings
  readonly nextProducerId: () => Promise<number>
  /**
   * Returns the finalized level of the `transaction.version` feature. It determines the client protocol and the format
   * of the transaction log records.
   */
  readonly transactionVersion: () => number
  /** Returns the latest restore of a snapshot. Both values are 0 if there has been none. */
  readonly restore: () => { readonly restoredAtMs: number; readonly firstProducerId: number }
  /** Called with an unexpected error. */
  readonly onFatal: (error: unknown) => void
}

/** The transaction coordinator of one broker. */
export class TransactionCoordinator implements LeadershipListener {
  readonly #options: TransactionCoordinatorOptions
  readonly #shards: ShardManager<TransactionShard>

  constructor(options: TransactionCoordinatorOptions) {
    this.#options = options
    const { replicas, logger, partitionOf: partitionForKey, transactionVersion } = options
    const { clock } = options.runtime
    const { abortIntervalMs, expirationIntervalMs } = options.settings()
    const onLoaded = (shard: TransactionShard) => this.#completePreparedTransactions(shard)
    this.#shards = new ShardManager({
      topic: TRANSACTIONS_TOPIC,
      partitionForKey,
      replicas,
      clock,
      logger,
      commitTimeoutMs: () => COMMIT_TIMEOUT_MS,
      createShard: (log) => new TransactionShard(log, { clock, transactionVersion, onLoaded }),
      // The leader epoch is also the coordinator epoch of the markers, so a re-elected leader must load the
      // shard again.
      survivesReelection: false,
      periodicTasks: [
        { intervalMs: abortIntervalMs, run: () => this.#abortTimedOutTransactions() },
        { intervalMs: expirationIntervalMs, run: () => this.#removeExpiredTransactionalIds() },
      ],
    })
  }

  onLeader(partition: Partition): void {
    this.#shards.onLeader(partition)
  }

  onNotLeader(topic: string, partition: number): void {
    this.#shards.onNotLeader(topic, partition)
  }

  /** Closes all shards and stops the periodic checks. */
  stop(): void {
    this.#shards.stop()
  }

  /** Measures how long the partitions of `__transaction_state` take to load. */
  get loadTimer() {
    return this.#shards.loadTimer
  }

  /**
   * Assigns a producer id and a new epoch to a transactional id, which fences earlier producers.
   * On failure, rejects with a KafkaError, for example CONCURRENT_TRANSACTIONS while an earlier transaction is
   * completing.
   */
  async initProducer(request: {
    readonly transactionalId: string
    readonly timeoutMs: number
    /** The client's current producer id and epoch. Both are -1 if the client has none. */
    readonly expectedProducer: ProducerIdentity
  }): Promise<ProducerIdentity> {
    const { transactionalId, timeoutMs, expectedProducer } = request
    const shard = this.#requireShard(transactionalId)
    if (timeoutMs <= 0 || timeoutMs > this.#options.settings().maxTimeoutMs) {
      throw new KafkaError('INVALID_TRANSACTION_TIMEOUT')
    }
    const currentTransaction = shard.find(transactionalId)
    if (currentTransaction === undefined) return this.#createTransaction(shard, transactionalId, timeoutMs)
    if (shard.hasPendingChange(transactionalId) || isEnding(currentTransaction))
      throw new KafkaError('CONCURRENT_TRANSACTIONS')
    const isRestored = this.#isFromBeforeRestore(currentTransaction)
    if (!isRestored) requireKnownProducerId(currentTransaction, expectedProducer)
    if (currentTransaction.state === 'Ongoing') {
      this.#abortAndFence(shard, currentTransaction)
      throw new KafkaError('CONCURRENT_TRANSACTIONS')
    }
    const nextIdentity = isRestored ? NEW_IDENTITY : decideNextIdentity(currentTransaction, expectedProducer)
    const needsNewProducerId = nextIdentity.producerId === null
    const producerId = nextIdentity.producerId ?? (await this.#options.nextProducerId())
    const { producerEpoch } = nextIdentity
    const updatedTransaction: Transaction = {
      ...currentTransaction,
      producerId,
      producerEpoch,
      previousProducerId: needsNewProducerId
        ? currentTransaction.producerId
        : currentTransaction.previousProducerId,
      lastProducerEpoch: nextIdentity.lastProducerEpoch,
      timeoutMs,
      state: 'Empty',
      partitions: NO_PARTITIONS,
      startedAtMs: NO_VALUE,
      updatedAtMs: this.#nowMs,
    }
    await shard.store(transactionalId, { before: currentTransaction, after: updatedTransaction })
    return { producerId, producerEpoch }
  }

  /**
   * Adds partitions to the producer's transaction, and starts the transaction if none is open. On failure, rejects with
   * KafkaError. If an earlier state change of this transaction is still being written, this method waits for that
   * write. Apache Kafka returns CONCURRENT_TRANSACTIONS instead, which is slower because the client retries only after
   * 20 ms.
   */
  async addPartitions(
    transactionalId: string,
    producer: ProducerIdentity,
    addition: { readonly partitions: TransactionPartitions; readonly clientTransactionVersion: number },
  ): Promise<void> {
    const shard = this.#requireShard(transactionalId)
    for (let changeCount = 0; shard.hasPendingChange(transactionalId); changeCount += 1) {
      await waitForChange(shard, transactionalId, changeCount)
    }
    const currentTransaction = this.#requireTransaction(shard, transactionalId, producer)
    if (currentTransaction.state === 'Ongoing' && hasPartitions(currentTransaction, addition.partitions))
      return shard.log.waitForCommit()
    const { clientTransactionVersion } = addition
    const updatedTransaction = withPartitions(currentTransaction, addition.partitions, {
      nowMs: this.#nowMs,
      clientTransactionVersion,
    })
    await shard.store(transactionalId, { before: currentTransaction, after: updatedTransaction })
  }

  /**
   * Returns the partitions of the producer's open transaction. The result is empty if no transaction is open. On
   * failure, rejects with KafkaError.
   */
  async getTransactionPartitions(
    transactionalId: string,
    producer: ProducerIdentity,
  ): Promise<TransactionPartitions> {
    const shard = this.#requireShard(transactionalId)
    for (let changeCount = 0; shard.hasPendingChange(transactionalId); changeCount += 1) {
      await waitForChange(shard, transactionalId, changeCount)
    }
    const { state, partitions } = this.#requireTransaction(shard, transactionalId, producer)
    await shard.log.waitForCommit()
    return state === 'Ongoing' ? partitions : NO_PARTITIONS
  }

  /**
   * Commits or aborts a transaction. Resolves when the PrepareCommit or PrepareAbort record is replicated, before the
   * markers are written. Returns the producer id and epoch for the next transaction. On failure, rejects with
   * KafkaError.
   */
  async endTransaction(
    transactionalId: string,
    producer: ProducerIdentity,
    endRequest: { readonly isCommit: boolean; readonly clientTransactionVersion: number },
  ): Promise<ProducerIdentity> {
    const shard = this.#requireShard(transactionalId)
    const currentTransaction = shard.find(transactionalId)
    if (currentTransaction === undefined || this.#isFromBeforeRestore(producer))
      throw new KafkaError('INVALID_PRODUCER_ID_MAPPING')
    const bumpsEpoch = endRequest.clientTransactionVersion >= TRANSACTION_V2
    const hasPendingChange = shard.hasPendingChange(transactionalId)
    if (
      decideEndTxn(currentTransaction, producer, {
        isCommit: endRequest.isCommit,
        bumpsEpoch,
        hasPendingChange,
      }) === 'ended'
    ) {
      await shard.log.waitForCommit()
      return { producerId: currentTransaction.producerId, producerEpoch: currentTransaction.producerEpoch }
    }
    const nextProducerId =
      bumpsEpoch && isEpochExhausted(currentTransaction.producerEpoch)
        ? await this.#options.nextProducerId()
        : NO_VALUE
    const preparedTransaction = await this.#prepareAndWriteMarkers(shard, currentTransaction, {
      ...endRequest,
      mustFence: false,
      nextProducerId,
    })
    return nextProducerId === NO_VALUE
      ? { producerId: preparedTransaction.producerId, producerEpoch: preparedTransaction.producerEpoch }
      : { producerId: nextProducerId, producerEpoch: 0 }
  }

  /**
   * Returns the transaction with this transactional id. @throws KafkaError TRANSACTIONAL_ID_NOT_FOUND, NOT_COORDINATOR
   * and others.
   */
  describe(transactionalId: string): Transaction {
    const transaction = this.#requireShard(transactionalId).find(transactionalId)
    if (transaction === undefined) throw new KafkaError('TRANSACTIONAL_ID_NOT_FOUND')
    return transaction
  }

  /**
   * Returns all transactions of this coordinator. @throws KafkaError COORDINATOR_LOAD_IN_PROGRESS while a partition is
   * loading.
   */
  list(): Transaction[] {
    const transactions: Transaction[] = []
    for (const shard of this.#shards.all()) {
      shard.log.requireActive()
      transactions.push(...shard.all())
    }
    return transactions
  }

  get #nowMs(): number {
    return this.#options.runtime.clock.nowMs()
  }

  /** Such a producer must get a new id, because the restore may have discarded a part of its open transaction. */
  #isFromBeforeRestore({ producerId }: ProducerIdentity): boolean {
    return producerId < this.#options.restore().firstProducerId
  }

  #requireShard(transactionalId: string): TransactionShard {
    if (transactionalId === '' || transactionalId.length > MAX_TRANSACTIONAL_ID_LENGTH) {
      throw new KafkaError('INVALID_REQUEST', 'The transactional id is empty or too long')
    }
    return this.#shards.require(transactionalId)
  }

  /** Returns the producer's transaction, after checking that the producer may continue it. @throws KafkaError. */
  #requireTransaction(
    shard: TransactionShard,
    transactionalId: string,
    producer: ProducerIdentity,
  ): Transaction {
    shard.log.requireActive()
    const transaction = shard.find(transactionalId)
    if (transaction === undefined || this.#isFromBeforeRestore(producer))
      throw new KafkaError('INVALID_PRODUCER_ID_MAPPING')
    // Check this first: the client may already be using the next producer id, which is valid only after the markers are
    // written.
    if (isEnding(transaction)) throw new KafkaError('CONCURRENT_TRANSACTIONS')
    requireProducer(transaction, producer)
    return transaction
  }

  async #createTransaction(
    shard: TransactionShard,
    transactionalId: string,
    timeoutMs: number,
  ): Promise<ProducerIdentity> {
    const producerId = await this.#options.nextProducerId()
    const newTransaction: Transaction = {
      transactionalId,
      producerId,
      previousProducerId: NO_VALUE,
      nextProducerId: NO_VALUE,
      producerEpoch: 0,
      lastProducerEpoch: NO_VALUE,
      timeoutMs,
      state: 'Empty',
      partitions: NO_PARTITIONS,
      startedAtMs: NO_VALUE,
      updatedAtMs: this.#nowMs,
      clientTransactionVersion: 0,
    }
    await shard.store(transactionalId, { before: undefined, after: newTransaction })
    return { producerId, producerEpoch: 0 }
  }

  /** Aborts an open transaction and fences the producer. */
  #abortAndFence(shard: TransactionShard, transaction: Transaction): void {
    this.#prepareAndWriteMarkers(shard, transaction, {
      isCommit: false,
      clientTransactionVersion: this.#options.transactionVersion(),
      mustFence: true,
      nextProducerId: NO_VALUE,
    }).catch((error: unknown) => this.#handleBackgroundError(error, transaction.transactionalId))
  }

  /**
   * Stores the PrepareCommit or PrepareAbort state, and starts to write the markers. Resolves when that state is
   * replicated. On failure, rejects with KafkaError.
   */
  async #prepareAndWriteMarkers(
    shard: TransactionShard,
    transaction: Transaction,
    endRequest: Omit<TransactionEnd, 'nowMs'>,
  ): Promise<Transaction> {
    const preparedTransaction = prepareTransaction(transaction, { ...endRequest, nowMs: this.#nowMs })
    const whenStored = shard.store(transaction.transactionalId, {
      before: transaction,
      after: preparedTransaction,
    })
    if (shard.find(transaction.transactionalId) === preparedTransaction)
      this.#writeMarkersAndComplete(shard, preparedTransaction)
    await whenStored
    return preparedTransaction
  }

  /**
   * Writes the markers of a prepared transaction and completes it. Stops if this broker loses leadership of the shard's
   * partition.
   */
  #writeMarkersAndComplete(shard: TransactionShard, preparedTransaction: Transaction): void {
    const { transactionalId } = preparedTransaction
    assert(isEnding(preparedTransaction), 'markers are written only for a prepared transaction', {
      transactionalId,
    })
    const writeMarkersAndStore = async () => {
      // The client's request may time out before the prepared state is replicated. Continue anyway.
      await this.#retryWhileUnavailable(shard, () => shard.log.waitForCommit())
      await this.#options.markers.write({
        producerId: preparedTransaction.producerId,
        producerEpoch: preparedTransaction.producerEpoch,
        coordinatorEpoch: shard.log.leaderEpoch,
        isCommit: preparedTransaction.state === 'PrepareCommit',
        transactionVersion: preparedTransaction.clientTransactionVersion,
        partitions: preparedTransaction.partitions,
        signal: shard.log.closeSignal,
      })
      await this.#retryWhileUnavailable(shard, async () => {
        await shard.waitForChange(transactionalId)
        if (shard.find(transactionalId) === preparedTransaction) {
          await shard.store(transactionalId, {
            before: preparedTransaction,
            after: completeTransaction(preparedTransaction, this.#nowMs),
          })
        }
      })
    }
    writeMarkersAndStore().catch((error: unknown) => this.#handleBackgroundError(error, transactionalId))
  }

  /**
   * Retries `operation` after temporary errors, until it succeeds or this broker loses leadership of the shard's
   * partition.
   */
  async #retryWhileUnavailable(shard: TransactionShard, operation: () => Promise<void>): Promise<void> {
    for (;;) {
      try {
        return await operation()
      } catch (error) {
        // A full disk gives NOT_COORDINATOR, although no other broker takes over.
        const isTemporary =
          error instanceof KafkaError &&
          ['COORDINATOR_NOT_AVAILABLE', 'NOT_COORDINATOR'].includes(error.errorName)
        if (!isTemporary) throw error
        await delay(this.#options.runtime.clock, STORE_RETRY_BACKOFF_MS, shard.log.closeSignal)
      }
    }
  }

  #handleBackgroundError(error: unknown, transactionalId: string): void {
    if (!(error instanceof KafkaError)) {
      this.#options.onFatal(error)
      return
    }
    this.#options.logger.warn('cannot complete the transaction; the next coordinator will complete it', {
      transactionalId,
      error: describeError(error),
    })
  }

  /** Completes the transactions that a previous coordinator has prepared, and aborts those that were open in a snapshot. */
  #completePreparedTransactions(shard: TransactionShard): void {
    for (const transaction of Array.from(shard.all())) {
      if (isEnding(transaction)) this.#writeMarkersAndComplete(shard, transaction)
      else if (transaction.state === 'Ongoing' && this.#isFromBeforeRestore(transaction))
        this.#abortAndFence(shard, transaction)
    }
  }

  #abortTimedOutTransactions(): void {
    const nowMs = this.#nowMs
    for (const { shard, transaction } of this.#transactionsWithoutPendingChange()) {
      const { state, startedAtMs, timeoutMs, transactionalId } = transaction
      if (state !== 'Ongoing') continue
      if (this.#isFromBeforeRestore(transaction)) {
        this.#abortAndFence(shard, transaction) // too few replicas were in sync when the shard was loaded
        continue
      }
      if (nowMs - startedAtMs < timeoutMs) continue
      if (nowMs - startedAtMs - (this.#options.runtime.clock.stalledMsSince?.(startedAtMs) ?? 0) < timeoutMs)
        continue
      this.#options.logger.info('transaction timed out', { transactionalId })
      this.#options.onTimeout?.(transactionalId)
      this.#abortAndFence(shard, transaction)
    }
  }

  #removeExpiredTransactionalIds(): void {
    const nowMs = this.#nowMs
    const { expirationMs } = this.#options.settings()
    const { restoredAtMs } = this.#options.restore()
    for (const { shard, transaction } of this.#transactionsWithoutPendingChange()) {
      const { state, updatedAtMs, transactionalId } = transaction
      if (state === 'Ongoing' || nowMs - Math.max(updatedAtMs, restoredAtMs) < expirationMs) continue
      shard
        .store(transactionalId, { before: transaction, after: null })
        .catch((error: unknown) => this.#handleBackgroundError(error, transactionalId))
    }
  }

  /** Returns the transactions that have no pending state change and are not in a Prepare state. */
  #transactionsWithoutPendingChange(): {
    readonly shard: TransactionShard
    readonly transaction: Transaction
  }[] {
    return this.#shards
      .loadedShards()
      .flatMap((shard) => Array.from(shard.all(), (transaction) => ({ shard, transaction })))
      .filter(
        ({ shard, transaction }) =>
          !isEnding(transaction) && !shard.hasPendingChange(transaction.transactionalId),
      )
  }
}

/**
 * Waits until the pending change of a transaction is committed. Rejects with KafkaError
 * CONCURRENT_TRANSACTIONS if the caller has already waited for `MAX_CHANGE_WAITS` changes.
 */
async function waitForChange(
  shard: TransactionShard,
  transactionalId: string,
  changeCount: number,
): Promise<void> {
  if (changeCount >= MAX_CHANGE_WAITS) throw new KafkaError('CONCURRENT_TRANSACTIONS')
  await shard.waitForChange(transactionalId)
}
