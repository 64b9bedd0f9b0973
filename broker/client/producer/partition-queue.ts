import { assert } from '../../base/index.ts'
import { nextSequence, type PendingRecord, type ProducerBatch } from './producer-batch.ts'

/** The producer id and epoch that are written to batch headers. */
export interface ProducerIdentity {
  readonly producerId: number
  readonly producerEpoch: number
  /** True if the batches belong to transactions. */
  readonly isTransactional: boolean
}

/**
 * The batches of one partition: waiting, in flight, or requeued for a retry. After a batch is requeued, nothing is sent
 * until all batches in flight have a result. The requeued batches are then resent first, in order.
 */
export class PartitionQueue {
  readonly topic: string
  readonly partition: number
  readonly waitingBatches: ProducerBatch[] = []
  readonly batchesInFlight: ProducerBatch[] = []
  /** Earliest time of the next attempt to send a batch. */
  notBeforeMs = 0
  /**
   * True after the broker has acknowledged a batch of the current producer id. Until then, only one batch may be in
   * flight. The broker accepts any first sequence number from a new producer id, so it could not detect reordered
   * batches.
   */
  hasAcknowledgedBatch = false
  /** False after the leader has rejected a batch because of its producer id. Later batches have no producer id. */
  acceptsProducerId = true
  #retryBatches: ProducerBatch[] = []
  #nextBaseSequence = 0

  constructor(topic: string, partition: number) {
    this.topic = topic
    this.partition = partition
  }

  get isEmpty(): boolean {
    return this.waitingBatches.length + this.batchesInFlight.length + this.#retryBatches.length === 0
  }

  get hasPendingRetries(): boolean {
    return this.#retryBatches.length > 0
  }

  /**
   * Adds a record to the last batch, or to a new batch that `createBatch` returns. Returns true if a new batch was
   * created.
   */
  append(
    record: PendingRecord,
    maxBatchBytes: number,
    createBatch: (queue: PartitionQueue) => ProducerBatch,
  ): boolean {
    let batch = this.waitingBatches.at(-1)
    const hasSpace =
      batch !== undefined && !batch.isSealed && batch.sizeBytes + record.sizeBytes <= maxBatchBytes
    if (batch === undefined || !hasSpace) {
      if (batch !== undefined) batch.isSealed = true
      batch = createBatch(this)
      this.waitingBatches.push(batch)
    }
    batch.add(record)
    if (batch.sizeBytes >= maxBatchBytes) batch.isSealed = true
    return !hasSpace
  }

  /** Adds a sealed batch after all others. */
  appendBatch(batch: ProducerBatch): void {
    const lastBatch = this.waitingBatches.at(-1)
    if (lastBatch !== undefined) lastBatch.isSealed = true
    this.waitingBatches.push(batch)
  }

  /** Marks the first waiting batch as in flight, and returns it. Assigns a sequence number if the batch needs one. */
  takeNextBatch(identity: ProducerIdentity | null): ProducerBatch {
    const batch = this.waitingBatches.shift()
    assert(batch !== undefined, 'a batch is waiting')
    assert(!this.hasPendingRetries, 'requeued batches are sent first')
    batch.isSealed = true
    if (identity === null || !this.acceptsProducerId) {
      if (batch.sequence !== null) batch.setSequence(null)
    } else if (batch.sequence === null) {
      batch.setSequence({ ...identity, baseSequence: this.#nextBaseSequence })
      this.#nextBaseSequence = nextSequence(this.#nextBaseSequence, batch.recordCount)
    }
    this.batchesInFlight.push(batch)
    return batch
  }

  /** Returns true if a batch that is older than `batch` is in flight or is waiting for a retry. */
  hasEarlierBatches(batch: ProducerBatch): boolean {
    return [...this.batchesInFlight, ...this.#retryBatches].some((other) => other.compareTo(batch) < 0)
  }

  /** Stops tracking an in-flight batch that has succeeded or failed. */
  finishBatch(batch: ProducerBatch): void {
    this.#removeInFlight(batch)
    this.#requeueRetriesIfIdle()
  }

  /**
   * Puts an in-flight batch back into the queue for a retry. If the batch was split, pass its two halves as `parts`.
   */
  requeueForRetry(batch: ProducerBatch, parts: readonly ProducerBatch[] = [batch]): void {
    this.#removeInFlight(batch)
    this.#retryBatches.push(...parts)
    this.#requeueRetriesIfIdle()
  }

  /**
   * Restarts the sequence numbers after the producer id has changed. Removes and returns the batches that the broker
   * may already have appended. The caller must fail them, because resending them with the new producer id could create
   * duplicates.
   */
  restartSequence(): ProducerBatch[] {
    assert(this.batchesInFlight.length === 0, 'no batch is in flight when the sequence restarts')
    this.#nextBaseSequence = 0
    this.hasAcknowledgedBatch = false
    const uncertainBatches = this.waitingBatches.filter(
      ({ sequence, isOutcomeUnknown }) => sequence !== null && isOutcomeUnknown,
    )
    for (const batch of uncertainBatches) this.remove(batch)
    for (const batch of this.waitingBatches) batch.setSequence(null)
    return uncertainBatches
  }

  /** Removes a waiting batch. */
  remove(batch: ProducerBatch): void {
    const index = this.waitingBatches.indexOf(batch)
    assert(index >= 0, 'the batch is waiting')
    this.waitingBatches.splice(index, 1)
  }

  #removeInFlight(batch: ProducerBatch): void {
    const index = this.batchesInFlight.indexOf(batch)
    assert(index >= 0, 'the batch is in flight')
    this.batchesInFlight.splice(index, 1)
  }

  #requeueRetriesIfIdle(): void {
    if (this.batchesInFlight.length > 0 || this.#retryBatches.length === 0) return
    this.waitingBatches.unshift(...this.#retryBatches.sort((a, b) => a.compareTo(b)))
    this.#retryBatches = []
  }
}
