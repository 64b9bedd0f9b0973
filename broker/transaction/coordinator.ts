/**
 * The transaction coordinator of one broker. It assigns producer epochs, records the partitions of each transaction,
 * and ends transactions atomically.
 *
 * Invariants: a response is sent after the change is committed; a prepared transaction ends in every partition, even
 * if another broker becomes the coordinator; a new producer fences all earlier producers with the same transactional
 * id.
 */
import { delay } from '../base/clock.ts'
import { describeError, type Logger } from '../base/logger.ts'
import type { Runtime } from '../base/runtime.ts'
import type { CoordinatorReplicas } from '../coordinator/shard-log.ts'
import { Shards } from '../coordinator/shards.ts'
import type { Partition } from '../replication/partition.ts'
import type { LeadershipListener } from '../replication/replica-manager.ts'
import { KafkaError } from '../wire/kafka-error.ts'
import { decideEnd, decideNextIdentity, requireKnownId, requireProducer } from './decisions.ts'
import type { TransactionMarkers } from './markers.ts'
import { TransactionShard } from './shard.ts'
import {
  completeTransaction,
  hasPartitions,
  isEnding,
  isEpochExhausted,
  NO_PARTITIONS,
  NONE,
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

/** Maximum length of a transactional id, in characters. The record key stores at most 32,767 bytes. */
const MAX_TRANSACTIONAL_ID_LENGTH = 8_000

/**
 * How many times a request waits for another state change of its transaction before it fails with a retriable error.
 */
const MAX_TRANSITION_WAITS = 100

/** Maximum time to wait for a state change to be replicated to the ISR. */
const COMMIT_TIMEOUT_MS = 5_000

/** Backoff before the coordinator retries storing a completed transaction. */
const STORE_RETRY_MS = 100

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
  readonly markers: TransactionMarkers
  readonly logger: Logger
  /** Returns the partition of `__transaction_state` that stores a transactional id. */
  readonly partitionOf: (transactionalId: string) => number
  readonly settings: () => TransactionCoordinatorSettings
  readonly nextProducerId: () => Promise<number>
  /** The finalized transaction.version. It determines the protocol for clients and the record format. */
  readonly transactionVersion: () => number
  /** Called with an unexpected error. */
  readonly onFatal: (error: unknown) => void
}

/** The transaction coordinator of one broker. */
export class TransactionCoordinator implements LeadershipListener {
  readonly #options: TransactionCoordinatorOptions
  readonly #shards: Shards<TransactionShard>

  constructor(options: TransactionCoordinatorOptions) {
    this.#options = options
    const { replicas, logger, partitionOf, transactionVersion } = options
    const { clock } = options.runtime
    const { abortIntervalMs, expirationIntervalMs } = options.settings()
    const onLoaded = (shard: TransactionShard) => this.#completePreparedTransactions(shard)
    this.#shards = new Shards({
      topic: TRANSACTIONS_TOPIC,
      partitionOf,
      replicas,
      clock,
      logger,
      commitTimeoutMs: () => COMMIT_TIMEOUT_MS,
      createShard: (log) => new TransactionShard(log, { clock, transactionVersion, onLoaded }),
      // The leader epoch is also the coordinator epoch of the markers, so a re-elected leader must load the
      // shard again.
      survivesReelection: false,
      housekeeping: [
        { intervalMs: abortIntervalMs, run: () => this.#abortTimedOut() },
        { intervalMs: expirationIntervalMs, run: () => this.#removeExpired() },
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

  /** Measures how long the partitions take to load. */
  get loadTimer() {
    return this.#shards.loadTimer
  }

  /**
   * Assigns a producer id and a new epoch to a transactional id, which fences earlier producers.
   * Rejects with KafkaError: CONCURRENT_TRANSACTIONS while an earlier transaction is ending, and others.
   */
  async initProducer(request: {
    readonly transactionalId: string
    readonly timeoutMs: number
    /** The producer id and epoch that the client has now; -1 for both if it has none. */
    readonly expectedProducer: ProducerIdentity
  }): Promise<ProducerIdentity> {
    const { transactionalId, timeoutMs, expectedProducer } = request
    const shard = this.#shardOf(transactionalId)
    if (timeoutMs <= 0 || timeoutMs > this.#options.settings().maxTimeoutMs) {
      throw new KafkaError('INVALID_TRANSACTION_TIMEOUT')
    }
    const current = shard.find(transactionalId)
    if (current === undefined) return this.#create(shard, transactionalId, timeoutMs)
    if (shard.hasPendingChange(transactionalId) || isEnding(current))
      throw new KafkaError('CONCURRENT_TRANSACTIONS')
    requireKnownId(current, expectedProducer)
    if (current.state === 'Ongoing') {
      this.#fence(shard, current)
      throw new KafkaError('CONCURRENT_TRANSACTIONS')
    }
    const next = decideNextIdentity(current, expectedProducer)
    const hasNewId = next.producerId === null
    const producerId = next.producerId ?? (await this.#options.nextProducerId())
    const { producerEpoch } = next
    const updated: Transaction = {
      ...current,
      producerId,
      producerEpoch,
      previousProducerId: hasNewId ? current.producerId : current.previousProducerId,
      lastProducerEpoch: next.lastProducerEpoch,
      timeoutMs,
      state: 'Empty',
      partitions: NO_PARTITIONS,
      startedMs: NONE,
      changedMs: this.#nowMs,
    }
    await shard.store(transactionalId, { before: current, after: updated })
    return { producerId, producerEpoch }
  }

  /**
   * Adds partitions to the transaction, and starts it if necessary. Rejects with KafkaError. If another
   * change is being stored, Kafka returns an error, and the client retries after 20 ms. This coordinator
   * waits for the other change instead, which takes less time.
   */
  async addPartitions(
    transactionalId: string,
    producer: ProducerIdentity,
    addition: { readonly partitions: TransactionPartitions; readonly clientVersion: number },
  ): Promise<void> {
    const shard = this.#shardOf(transactionalId)
    for (let changeCount = 0; shard.hasPendingChange(transactionalId); changeCount += 1) {
      await waitForChange(shard, transactionalId, changeCount)
    }
    const current = this.#requireTransaction(shard, transactionalId, producer)
    if (current.state === 'Ongoing' && hasPartitions(current, addition.partitions))
      return shard.log.waitForCommit()
    const { clientVersion } = addition
    const updated = withPartitions(current, addition.partitions, { nowMs: this.#nowMs, clientVersion })
    await shard.store(transactionalId, { before: current, after: updated })
  }

  /**
   * Returns the partitions of the producer's open transaction. The result is empty if no transaction is open. Rejects
   * with KafkaError.
   */
  async partitionsOf(transactionalId: string, producer: ProducerIdentity): Promise<TransactionPartitions> {
    const shard = this.#shardOf(transactionalId)
    for (let changeCount = 0; shard.hasPendingChange(transactionalId); changeCount += 1) {
      await waitForChange(shard, transactionalId, changeCount)
    }
    const { state, partitions } = this.#requireTransaction(shard, transactionalId, producer)
    await shard.log.waitForCommit()
    return state === 'Ongoing' ? partitions : NO_PARTITIONS
  }

  /**
   * Commits or aborts a transaction. Resolves when the PrepareCommit or PrepareAbort record is replicated, before the
   * markers are written. Returns the producer id and epoch for the next transaction. Rejects with KafkaError.
   */
  async endTransaction(
    transactionalId: string,
    producer: ProducerIdentity,
    end: { readonly isCommit: boolean; readonly clientVersion: number },
  ): Promise<ProducerIdentity> {
    const shard = this.#shardOf(transactionalId)
    const current = shard.find(transactionalId)
    if (current === undefined) throw new KafkaError('INVALID_PRODUCER_ID_MAPPING')
    const increasesEpoch = end.clientVersion >= TRANSACTION_V2
    const hasPendingChange = shard.hasPendingChange(transactionalId)
    if (
      decideEnd(current, producer, { isCommit: end.isCommit, increasesEpoch, hasPendingChange }) === 'ended'
    ) {
      await shard.log.waitForCommit()
      return { producerId: current.producerId, producerEpoch: current.producerEpoch }
    }
    const nextProducerId =
      increasesEpoch && isEpochExhausted(current.producerEpoch) ? await this.#options.nextProducerId() : NONE
    const preparedTransaction = await this.#prepareAndWriteMarkers(shard, current, {
      ...end,
      mustFence: false,
      nextProducerId,
    })
    return nextProducerId === NONE
      ? { producerId: preparedTransaction.producerId, producerEpoch: preparedTransaction.producerEpoch }
      : { producerId: nextProducerId, producerEpoch: 0 }
  }

  /**
   * A transaction by its transactional id. @throws KafkaError TRANSACTIONAL_ID_NOT_FOUND, NOT_COORDINATOR and others.
   */
  describe(transactionalId: string): Transaction {
    const transaction = this.#shardOf(transactionalId).find(transactionalId)
    if (transaction === undefined) throw new KafkaError('TRANSACTIONAL_ID_NOT_FOUND')
    return transaction
  }

  /**
   * All transactions of this coordinator. @throws KafkaError COORDINATOR_LOAD_IN_PROGRESS while a partition is loading.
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

  #shardOf(transactionalId: string): TransactionShard {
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
    if (transaction === undefined) throw new KafkaError('INVALID_PRODUCER_ID_MAPPING')
    // Check this first: the client may already be using the next producer id, which is valid only after the markers are
    // written.
    if (isEnding(transaction)) throw new KafkaError('CONCURRENT_TRANSACTIONS')
    requireProducer(transaction, producer)
    return transaction
  }

  async #create(
    shard: TransactionShard,
    transactionalId: string,
    timeoutMs: number,
  ): Promise<ProducerIdentity> {
    const producerId = await this.#options.nextProducerId()
    const newTransaction: Transaction = {
      transactionalId,
      producerId,
      previousProducerId: NONE,
      nextProducerId: NONE,
      producerEpoch: 0,
      lastProducerEpoch: NONE,
      timeoutMs,
      state: 'Empty',
      partitions: NO_PARTITIONS,
      startedMs: NONE,
      changedMs: this.#nowMs,
      clientVersion: 0,
    }
    await shard.store(transactionalId, { before: undefined, after: newTransaction })
    return { producerId, producerEpoch: 0 }
  }

  /** Aborts an open transaction and fences the producer. */
  #fence(shard: TransactionShard, transaction: Transaction): void {
    this.#prepareAndWriteMarkers(shard, transaction, {
      isCommit: false,
      clientVersion: this.#options.transactionVersion(),
      mustFence: true,
      nextProducerId: NONE,
    }).catch((error: unknown) => this.#handleBackgroundError(error, transaction.transactionalId))
  }

  /**
   * Stores the PrepareCommit or PrepareAbort state, and starts to write the markers. Resolves when that state is
   * replicated; rejects with KafkaError.
   */
  async #prepareAndWriteMarkers(
    shard: TransactionShard,
    transaction: Transaction,
    end: Omit<TransactionEnd, 'nowMs'>,
  ): Promise<Transaction> {
    const preparedTransaction = prepareTransaction(transaction, { ...end, nowMs: this.#nowMs })
    const whenStored = shard.store(transaction.transactionalId, {
      before: transaction,
      after: preparedTransaction,
    })
    if (shard.find(transaction.transactionalId) === preparedTransaction)
      this.#writeMarkersAndComplete(shard, preparedTransaction)
    await whenStored
    return preparedTransaction
  }

  /** Writes the markers of a prepared transaction and completes it. Stops when the leadership ends. */
  #writeMarkersAndComplete(shard: TransactionShard, preparedTransaction: Transaction): void {
    const { transactionalId } = preparedTransaction
    const complete = async () => {
      // The client's request may time out before the prepared state is replicated. Continue anyway.
      await this.#retry(shard, () => shard.log.waitForCommit())
      await this.#options.markers.write({
        producerId: preparedTransaction.producerId,
        producerEpoch: preparedTransaction.producerEpoch,
        coordinatorEpoch: shard.log.leaderEpoch,
        isCommit: preparedTransaction.state === 'PrepareCommit',
        transactionVersion: preparedTransaction.clientVersion,
        partitions: preparedTransaction.partitions,
        signal: shard.log.closeSignal,
      })
      await this.#retry(shard, async () => {
        await shard.waitForChange(transactionalId)
        if (shard.find(transactionalId) === preparedTransaction) {
          await shard.store(transactionalId, {
            before: preparedTransaction,
            after: completeTransaction(preparedTransaction, this.#nowMs),
          })
        }
      })
    }
    complete().catch((error: unknown) => this.#handleBackgroundError(error, transactionalId))
  }

  /** Retries on COORDINATOR_NOT_AVAILABLE until the leadership ends. */
  async #retry(shard: TransactionShard, operation: () => Promise<void>): Promise<void> {
    for (;;) {
      try {
        return await operation()
      } catch (error) {
        if (!(error instanceof KafkaError) || error.errorName !== 'COORDINATOR_NOT_AVAILABLE') throw error
        await delay(this.#options.runtime.clock, STORE_RETRY_MS, shard.log.closeSignal)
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

  /** Completes the transactions that a previous coordinator has prepared. */
  #completePreparedTransactions(shard: TransactionShard): void {
    for (const transaction of Array.from(shard.all())) {
      if (!isEnding(transaction)) continue
      this.#writeMarkersAndComplete(shard, transaction)
    }
  }

  /** Aborts transactions that have timed out. */
  #abortTimedOut(): void {
    const nowMs = this.#nowMs
    for (const { shard, transaction } of this.#transactionsWithoutPendingChange()) {
      const { state, startedMs, timeoutMs, transactionalId } = transaction
      if (state !== 'Ongoing' || nowMs - startedMs < timeoutMs) continue
      this.#options.logger.info('transaction timed out', { transactionalId })
      this.#fence(shard, transaction)
    }
  }

  /** Removes expired transactional ids. */
  #removeExpired(): void {
    const nowMs = this.#nowMs
    const { expirationMs } = this.#options.settings()
    for (const { shard, transaction } of this.#transactionsWithoutPendingChange()) {
      const { state, changedMs, transactionalId } = transaction
      if (state === 'Ongoing' || nowMs - changedMs < expirationMs) continue
      shard
        .store(transactionalId, { before: transaction, after: null })
        .catch((error: unknown) => this.#handleBackgroundError(error, transactionalId))
    }
  }

  /** Transactions of this coordinator without a change in progress. */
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
 * CONCURRENT_TRANSACTIONS after `MAX_TRANSITION_WAITS` changes.
 */
async function waitForChange(
  shard: TransactionShard,
  transactionalId: string,
  changeCount: number,
): Promise<void> {
  if (changeCount >= MAX_TRANSITION_WAITS) throw new KafkaError('CONCURRENT_TRANSACTIONS')
  await shard.waitForChange(transactionalId)
}
