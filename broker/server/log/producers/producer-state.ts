import { assert } from '../../../base/index.ts'
import {
  type BatchHeader,
  type Int64,
  KafkaError,
  subtractInt64,
  type TransactionMarker,
} from '../../../protocol/index.ts'
import type { ProducerStateView } from '../log-types.ts'
import { type UnverifiedBatch, type VerificationGuard, VerificationStates } from './verification-states.ts'

/**
 * Tracks the state of the idempotent producers of a partition. The last batches of each producer are stored to detect
 * duplicates and gaps in the sequence numbers. Every batch in the log passes through `apply` once, so the state can be
 * rebuilt from a snapshot and the batches after it. Source: KIP-98.
 */

/** Number of recent batches that are kept per producer to detect duplicates. */
export const MAX_RETAINED_BATCHES = 5
/**
 * Maximum number of producers per partition. If this limit is exceeded, the least recently active producer is evicted.
 */
export const MAX_PRODUCERS = 100_000
const MAX_SEQUENCE = 0x7fff_ffff
/**
 * The highest producer epoch. It cannot be bumped, so at this epoch a valid marker has the same epoch as the
 * transaction that it ends.
 */
const MAX_EPOCH = 0x7fff

/** A batch of a producer in the log. */
export interface ProducedBatch {
  readonly baseSequence: number
  readonly lastSequence: number
  readonly firstOffset: number
  readonly lastOffset: number
  readonly timestampMs: Int64
}

/** A transaction that has ended in this partition. */
export interface EndedTransaction {
  readonly producerId: Int64
  readonly firstOffset: number
  /** Offset of the marker. */
  readonly lastOffset: number
  readonly isAborted: boolean
}

/** The state of a producer. */
export interface ProducerEntry {
  readonly producerId: Int64
  epoch: number
  /** The last batches, oldest first. At most `MAX_RETAINED_BATCHES`. */
  batches: ProducedBatch[]
  lastTimestampMs: Int64
  coordinatorEpoch: number
  currentTransactionFirstOffset: number
}

/** The methods of `ProducerStates` that check a batch or a marker before it is appended. */
export type ProducerChecks = Pick<
  ProducerStates,
  'has' | 'beginVerification' | 'checkVerified' | 'rejectLateMarker'
>

/** The producer state of one partition. */
export class ProducerStates {
  readonly #entries = new Map<Int64, ProducerEntry>()
  /** First offset of each open transaction by producer id, in the order in which the transactions began. */
  readonly #openTransactions = new Map<Int64, number>()
  /** Ended transactions whose marker is not below the high watermark yet. */
  #unreplicatedTransactions: EndedTransaction[] = []
  readonly #verifications = new VerificationStates()

  get size(): number {
    return this.#entries.size
  }

  has(producerId: Int64): boolean {
    return this.#entries.has(producerId)
  }

  /** If `header` describes a duplicate batch, returns the original batch. Otherwise returns null. */
  findDuplicate(header: BatchHeader): ProducedBatch | null {
    const entry = this.#entries.get(header.producerId)
    if (entry === undefined || entry.epoch !== header.producerEpoch) return null
    const lastSequence = sequenceAfter(header.baseSequence, header.lastOffsetDelta)
    for (const batch of entry.batches) {
      if (batch.baseSequence === header.baseSequence && batch.lastSequence === lastSequence) return batch
    }
    return null
  }

  /**
   * Rejects a batch that has a stale epoch or does not have the producer's next sequence number. Call it after
   * `findDuplicate` has returned null. An unknown producer is allowed to begin with any sequence number, because its
   * earlier records might have been deleted. Source: Kafka's ProducerAppendInfo. So is a producer whose last batch
   * is below `restoredEndOffset`, because the restore has discarded what it wrote after the snapshot.
   * @throws KafkaError INVALID_PRODUCER_EPOCH, OUT_OF_ORDER_SEQUENCE_NUMBER, INVALID_TXN_STATE.
   */
  checkDataBatch(header: BatchHeader, restoredEndOffset = 0): void {
    const entry = this.#entries.get(header.producerId)
    if (header.producerEpoch < (entry?.epoch ?? -1))
      throw staleEpochError(header, entry ?? createEntry(header.producerId))
    const isRestored = (entry?.batches.at(-1)?.lastOffset ?? restoredEndOffset) < restoredEndOffset
    // Only coordinators write batches without a sequence number.
    if (header.baseSequence >= 0) this.#checkSequence(header, isRestored ? undefined : entry)
    if (entry !== undefined && entry.currentTransactionFirstOffset >= 0 && !header.isTransactional) {
      throw new KafkaError(
        'INVALID_TXN_STATE',
        `Producer ${header.producerId} has an open transaction but sent a batch that is not transactional`,
      )
    }
  }

  #checkSequence(header: BatchHeader, entry: ProducerEntry | undefined): void {
    const lastBatch = entry?.batches.at(-1)
    const requiredSequence = this.#verifications.requiredSequence(header, lastBatch !== undefined)
    if (requiredSequence !== null && header.baseSequence !== requiredSequence)
      throw outOfOrderError(header, requiredSequence)
    if (entry === undefined || entry.epoch === -1) return
    const isSameEpoch = header.producerEpoch === entry.epoch
    const expectedSequence =
      isSameEpoch && lastBatch !== undefined ? sequenceAfter(lastBatch.lastSequence, 1) : 0
    if (header.baseSequence !== expectedSequence) throw outOfOrderError(header, expectedSequence)
  }

  /**
   * Starts the verification of a transaction before its first batch in this partition. Returns null when the
   * transaction is already open in this partition.
   * @throws KafkaError INVALID_PRODUCER_EPOCH; CONCURRENT_TRANSACTIONS when the marker of the previous
   * transaction is not written yet.
   */
  beginVerification(
    batch: UnverifiedBatch,
    options: { readonly bumpsEpoch: boolean; readonly nowMs: number },
  ): VerificationGuard | null {
    const entry = this.#entries.get(batch.producerId)
    if (entry !== undefined) {
      if (batch.producerEpoch < entry.epoch) throw staleEpochError(batch, entry)
      if (entry.currentTransactionFirstOffset >= 0) {
        if (batch.producerEpoch === entry.epoch) return null
        if (options.bumpsEpoch) {
          // As in Kafka, no later batch may overtake this one.
          this.#verifications.begin(batch, options)
          throw new KafkaError('CONCURRENT_TRANSACTIONS')
        }
      }
    }
    return this.#verifications.begin(batch, options)
  }

  /**
   * Rejects a transactional batch unless its transaction is already open in this partition or `guard` is valid. A valid
   * guard means that the coordinator has verified the transaction.
   * @throws KafkaError INVALID_PRODUCER_EPOCH, INVALID_TXN_STATE.
   */
  checkVerified(batch: UnverifiedBatch, guard: VerificationGuard | null): void {
    if (this.openTransactionFirstOffset(batch.producerId, batch.producerEpoch) !== null) return
    const entry = this.#entries.get(batch.producerId)
    if (entry !== undefined && batch.producerEpoch < entry.epoch) throw staleEpochError(batch, entry)
    if (guard !== null && this.#verifications.isValid(guard)) return
    throw new KafkaError('INVALID_TXN_STATE', `The transaction of producer ${batch.producerId} has ended`)
  }

  /**
   * Rejects a marker that has a stale producer epoch or coordinator epoch.
   * @throws KafkaError INVALID_PRODUCER_EPOCH, TRANSACTION_COORDINATOR_FENCED.
   */
  checkMarker(header: BatchHeader, marker: TransactionMarker): void {
    const entry = this.#entries.get(header.producerId)
    if (entry === undefined) return
    if (header.producerEpoch < entry.epoch) throw staleEpochError(header, entry)
    if (marker.coordinatorEpoch < entry.coordinatorEpoch) {
      throw new KafkaError(
        'TRANSACTION_COORDINATOR_FENCED',
        `Coordinator epoch ${marker.coordinatorEpoch} is older than ${entry.coordinatorEpoch}`,
      )
    }
  }

  /**
   * Rejects a delayed marker of an earlier transaction. Applies only to transaction version 2, where each marker bumps
   * the producer epoch. A marker with the same epoch as the open transaction therefore belongs to the previous
   * transaction. Source: KIP-1228.
   * @throws KafkaError INVALID_PRODUCER_EPOCH.
   */
  rejectLateMarker(marker: { readonly producerId: Int64; readonly producerEpoch: number }): void {
    const { producerId, producerEpoch } = marker
    if (producerEpoch === MAX_EPOCH || this.openTransactionFirstOffset(producerId, producerEpoch) === null)
      return
    throw new KafkaError(
      'INVALID_PRODUCER_EPOCH',
      `Epoch ${producerEpoch} of producer ${producerId} belongs to a later transaction`,
    )
  }

  /**
   * Returns true if the log has no later batch of the same producer. Source: Kafka's
   * lastRecordsOfActiveProducers.
   */
  isLastBatchOfProducer(header: BatchHeader): boolean {
    const entry = header.producerId < 0 ? undefined : this.#entries.get(header.producerId)
    if (entry === undefined) return false
    const lastBatch = entry.batches.at(-1)
    if (lastBatch !== undefined) return lastBatch.lastOffset === header.lastOffset
    return header.isControl && header.producerEpoch === entry.epoch
  }

  /** Returns the first offset of the producer's open transaction, or null. */
  openTransactionFirstOffset(producerId: Int64, producerEpoch: number): number | null {
    const entry = this.#entries.get(producerId)
    if (entry === undefined || entry.epoch !== producerEpoch) return null
    return entry.currentTransactionFirstOffset < 0 ? null : entry.currentTransactionFirstOffset
  }

  /**
   * The first offset of the oldest unstable transaction, or null if there is none. A transaction is unstable until its
   * marker is replicated.
   */
  get firstUnstableOffset(): number | null {
    let lowestOffset: number | null = null
    for (const offset of this.#openTransactions.values()) {
      lowestOffset = offset
      break
    }
    for (const { firstOffset } of this.#unreplicatedTransactions)
      lowestOffset = Math.min(lowestOffset ?? firstOffset, firstOffset)
    return lowestOffset
  }

  /**
   * Returns the last stable offset after `endedTransaction` has ended: the first offset of the oldest open transaction,
   * or the offset after the marker if no transaction is open.
   */
  lastStableOffsetAfter(endedTransaction: EndedTransaction): number {
    for (const offset of this.#openTransactions.values()) return offset
    return endedTransaction.lastOffset + 1
  }

  /** Stops tracking the ended transactions whose marker is below the high watermark. */
  removeReplicatedTransactions(highWatermark: number): void {
    if (this.#unreplicatedTransactions.length === 0) return
    this.#unreplicatedTransactions = this.#unreplicatedTransactions.filter(
      ({ lastOffset }) => lastOffset >= highWatermark,
    )
  }

  /**
   * Updates the state after a batch was appended. `marker` is required for control batches. Returns the
   * transaction that the batch ends, or null. Ignores batches without a producer id.
   */
  apply(header: BatchHeader, marker: TransactionMarker | null): EndedTransaction | null {
    if (header.producerId < 0) return null
    this.#verifications.removeAfterAppend(header)
    let entry = this.#entries.get(header.producerId)
    // Re-insert the entry to mark it as most recently used.
    if (entry !== undefined) this.#entries.delete(header.producerId)
    else entry = createEntry(header.producerId)
    this.#entries.set(header.producerId, entry)
    if (header.producerEpoch !== entry.epoch) entry.batches = []
    entry.epoch = header.producerEpoch
    entry.lastTimestampMs = header.maxTimestampMs
    if (!header.isControl && header.baseSequence >= 0) {
      if (entry.batches.length >= MAX_RETAINED_BATCHES) entry.batches.shift()
      entry.batches.push({
        baseSequence: header.baseSequence,
        lastSequence: sequenceAfter(header.baseSequence, header.lastOffsetDelta),
        firstOffset: header.baseOffset,
        lastOffset: header.lastOffset,
        timestampMs: header.maxTimestampMs,
      })
    }
    const endedTransaction = marker === null ? null : this.#endTransaction(entry, header, marker)
    if (header.isTransactional && !header.isControl && entry.currentTransactionFirstOffset < 0) {
      entry.currentTransactionFirstOffset = header.baseOffset
      this.#openTransactions.set(header.producerId, header.baseOffset)
    }
    this.#evictExcessProducers()
    assert(
      entry.batches.length <= MAX_RETAINED_BATCHES,
      'a producer must not retain more than MAX_RETAINED_BATCHES batches',
    )
    return endedTransaction
  }

  /**
   * Removes the producers that have been idle for `expirationMs` and have no open transaction. Returns how many were
   * removed.
   */
  expire(nowMs: number, expirationMs: number): number {
    this.#verifications.expire(nowMs, expirationMs)
    let expiredCount = 0
    for (const [producerId, entry] of this.#entries) {
      if (
        entry.currentTransactionFirstOffset >= 0 ||
        subtractInt64(nowMs, entry.lastTimestampMs) < expirationMs
      )
        continue
      this.#entries.delete(producerId)
      expiredCount += 1
    }
    return expiredCount
  }

  clear(): void {
    this.#entries.clear()
    this.#openTransactions.clear()
    this.#unreplicatedTransactions = []
  }

  /** Replaces the state with the entries of a snapshot. */
  restore(entries: Iterable<ProducerEntry>): void {
    this.clear()
    for (const entry of entries) this.#entries.set(entry.producerId, entry)
    const producersWithOpenTransaction = [...this.#entries.values()].filter(
      (entry) => entry.currentTransactionFirstOffset >= 0,
    )
    producersWithOpenTransaction.sort(
      (a, b) => a.currentTransactionFirstOffset - b.currentTransactionFirstOffset,
    )
    for (const entry of producersWithOpenTransaction)
      this.#openTransactions.set(entry.producerId, entry.currentTransactionFirstOffset)
    this.#evictExcessProducers()
  }

  entries(): Iterable<ProducerEntry> {
    return this.#entries.values()
  }

  /** Returns the producer states for a DescribeProducers response. */
  describeProducers(): ProducerStateView[] {
    return [...this.#entries.values()].map((entry) => ({
      producerId: entry.producerId,
      producerEpoch: entry.epoch,
      lastSequence: entry.batches.at(-1)?.lastSequence ?? -1,
      lastTimestampMs: entry.lastTimestampMs,
      coordinatorEpoch: entry.coordinatorEpoch,
      currentTransactionStartOffset: entry.currentTransactionFirstOffset,
    }))
  }

  #endTransaction(
    entry: ProducerEntry,
    header: BatchHeader,
    marker: TransactionMarker,
  ): EndedTransaction | null {
    const firstOffset = entry.currentTransactionFirstOffset
    entry.coordinatorEpoch = marker.coordinatorEpoch
    entry.currentTransactionFirstOffset = -1
    this.#openTransactions.delete(entry.producerId)
    if (firstOffset < 0) return null // the transaction has no records in this partition
    const endedTransaction = {
      producerId: entry.producerId,
      firstOffset,
      lastOffset: header.lastOffset,
      isAborted: !marker.isCommit,
    }
    this.#unreplicatedTransactions.push(endedTransaction)
    return endedTransaction
  }

  /**
   * Evicts the least recently used producers. Producers with an open transaction are kept, because `read_committed`
   * consumers wait for the end of the transaction.
   */
  #evictExcessProducers(): void {
    if (this.#entries.size <= MAX_PRODUCERS) return
    for (const [producerId, entry] of this.#entries) {
      if (this.#entries.size <= MAX_PRODUCERS) return
      if (entry.currentTransactionFirstOffset < 0) this.#entries.delete(producerId)
    }
  }
}

/** Adds `steps` to a sequence number. The sequence number after 2^31-1 is 0. */
export function sequenceAfter(sequence: number, steps: number): number {
  const sum = sequence + steps
  return sum > MAX_SEQUENCE ? sum - MAX_SEQUENCE - 1 : sum
}

function createEntry(producerId: Int64): ProducerEntry {
  return {
    producerId,
    epoch: -1,
    batches: [],
    lastTimestampMs: -1,
    coordinatorEpoch: -1,
    currentTransactionFirstOffset: -1,
  }
}

function staleEpochError(header: UnverifiedBatch, entry: ProducerEntry): KafkaError {
  return new KafkaError(
    'INVALID_PRODUCER_EPOCH',
    `Epoch ${header.producerEpoch} of producer ${header.producerId} is older than ${entry.epoch}`,
  )
}

/** Creates the error for a batch whose first sequence number is not `expectedSequence`. */
export function outOfOrderError(header: BatchHeader, expectedSequence: number): KafkaError {
  return new KafkaError(
    'OUT_OF_ORDER_SEQUENCE_NUMBER',
    `Producer ${header.producerId} sent sequence ${header.baseSequence}, expected ${expectedSequence}`,
  )
}
