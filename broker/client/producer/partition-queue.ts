import { assert } from '../../base/assert.ts'
import { nextSequence, type PendingRecord, type ProducerBatch } from './producer-batch.ts'

/** The producer id and epoch in batches. */
export interface ProducerIdentity {
  readonly producerId: number
  readonly producerEpoch: number
  /** True if the batches belong to transactions. */
  readonly isTransactional: boolean
}

/**
 * The batches of one partition: waiting, in flight, or requeued for a retry. When a batch is requeued, the queue first
 * waits for all batches in flight. It then resends the requeued batches, in order.
 */
export class PartitionQueue {
  readonly topic: string
  readonly partition: number
  readonly waitingBatches: ProducerBatch[] = []
  readonly batchesInFlight: ProducerBatch[] = []
  /** Earliest time of the next attempt to send a batch. */
  notBeforeMs = 0
  /**
   * True after the broker has acknowledged a batch of the current producer id. Until then, only one batch may
   * be in flight, because the broker accepts any first sequence number.
   */
  hasAcknowledged = false
  #retryBatches: ProducerBatch[] = []
  #sequence = 0

  constructor(topic: string, partition: number) {
    this.topic = topic
    this.partition = partition
  }

  get isEmpty(): boolean {
    return this.waitingBatches.length + this.batchesInFlight.length + this.#retryBatches.length === 0
  }

  get isDraining(): boolean {
    return this.#retryBatches.length > 0
  }

  /**
   * Adds a record to the last batch, or to a new batch that `begin` creates. Returns true if it created a
   * batch.
   */
  append(record: PendingRecord, batchBytes: number, begin: () => ProducerBatch): boolean {
    let batch = this.waitingBatches.at(-1)
    const hasSpace =
      batch !== undefined && !batch.isSealed && batch.sizeBytes + record.sizeBytes <= batchBytes
    if (batch === undefined || !hasSpace) {
      if (batch !== undefined) batch.isSealed = true
      batch = begin()
      this.waitingBatches.push(batch)
    }
    batch.add(record)
    if (batch.sizeBytes >= batchBytes) batch.isSealed = true
    return !hasSpace
  }

  /** Removes the first waiting batch for sending, and sets its sequence number. */
  take(identity: ProducerIdentity | null): ProducerBatch {
    const batch = this.waitingBatches.shift()
    assert(batch !== undefined, 'a batch is waiting')
    assert(!this.isDraining, 'requeued batches are sent first')
    batch.isSealed = true
    if (identity !== null && batch.sequence === null) {
      batch.setSequence({ ...identity, baseSequence: this.#sequence })
      this.#sequence = nextSequence(this.#sequence, batch.records.length)
    }
    this.batchesInFlight.push(batch)
    return batch
  }

  /** Returns true if earlier batches are unacknowledged or wait for a retry. */
  hasEarlierBatches(batch: ProducerBatch): boolean {
    return [...this.batchesInFlight, ...this.#retryBatches].some(({ ordinal }) => ordinal < batch.ordinal)
  }

  /** Stops tracking an in-flight batch that has completed or failed. */
  finish(batch: ProducerBatch): void {
    this.#removeInFlight(batch)
    this.#requeue()
  }

  /** Puts an in-flight batch back into the queue for a retry. If the batch was split, `parts` are its halves. */
  requeueForRetry(batch: ProducerBatch, parts: readonly ProducerBatch[] = [batch]): void {
    this.#removeInFlight(batch)
    this.#retryBatches.push(...parts)
    this.#requeue()
  }

  /**
   * Restarts the sequence numbers for another producer id. Returns the batches with an unknown outcome. They must fail,
   * because resending them with another producer id could create duplicates.
   */
  restartSequence(): ProducerBatch[] {
    assert(this.batchesInFlight.length === 0, 'no batch is in flight when the sequence restarts')
    this.#sequence = 0
    this.hasAcknowledged = false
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

  #requeue(): void {
    if (this.batchesInFlight.length > 0 || this.#retryBatches.length === 0) return
    this.waitingBatches.unshift(...this.#retryBatches.sort((a, b) => a.ordinal - b.ordinal))
    this.#retryBatches = []
  }
}
