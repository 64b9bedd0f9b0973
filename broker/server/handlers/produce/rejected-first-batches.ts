import type { Clock } from '../../../base/index.ts'
import { type BatchHeader, tryReadBatchHeader } from '../../../protocol/index.ts'
import { outOfOrderError, type ProducerChecks } from '../../log/producers/producer-state.ts'
import { MAX_TOPIC_NAME_LENGTH } from '../../metadata/topic-name.ts'

/** Maximum number of rejected batches to remember. If this limit is exceeded, the oldest batch is forgotten. */
export const MAX_REJECTED_FIRST_BATCHES = 10_000

/**
 * How long a rejected batch is remembered. This is the default `request.timeout.ms` of a producer, so the requests that
 * were in flight with the batch have arrived by then.
 */
export const REJECTED_FIRST_BATCH_TTL_MS = 30_000

/** The records that a Produce request contains for one partition. */
export interface ProducedRecords {
  /** The topic name or the topic id, depending on the request version. */
  readonly topic: string
  readonly index: number
  readonly records: Buffer
}

/**
 * Keeps the first batches of an idempotent producer in order. A log accepts any sequence number from an unknown
 * producer. If sequence 0 fails with a retriable error and the next batch is appended, every retry of sequence 0 is out
 * of order, and its records are lost (KAFKA-15591). This class rejects later batches until sequence 0 is retried.
 *
 * Kafka 4.5 instead requires sequence 0 in every empty log. That rule also rejects a running producer whose topic was
 * created again, and librdkafka treats the error as fatal.
 */
export class RejectedFirstBatches {
  readonly #clock: Clock
  /** The expiry time of each rejected batch, oldest first. */
  readonly #expiresAtMsByKey = new Map<string, number>()

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** Call this after a retriable error. Ignores a batch whose sequence number is not 0. */
  add(batch: ProducedRecords): void {
    const header = tryReadBatchHeader(batch.records)
    if (header === null || header.producerId < 0 || header.baseSequence !== 0) return
    if (batch.topic.length > MAX_TOPIC_NAME_LENGTH) return
    const key = keyOf(batch, header)
    this.#expiresAtMsByKey.delete(key) // moves the key to the end of the map
    this.#expiresAtMsByKey.set(key, this.#clock.monotonicMs() + REJECTED_FIRST_BATCH_TTL_MS)
    this.#removeOldEntries()
  }

  /**
   * Call this before an append. If the log knows the producer, the log checks the sequence number itself.
   * @throws KafkaError OUT_OF_ORDER_SEQUENCE_NUMBER if the producer has not retried its first batch yet.
   */
  check(batch: ProducedRecords, producers: Pick<ProducerChecks, 'has'>): void {
    if (this.#expiresAtMsByKey.size === 0) return
    this.#removeOldEntries()
    const header = tryReadBatchHeader(batch.records)
    if (header === null) return
    const key = keyOf(batch, header)
    if (header.baseSequence === 0 || producers.has(header.producerId)) this.#expiresAtMsByKey.delete(key)
    else if (this.#expiresAtMsByKey.has(key)) throw outOfOrderError(header, 0)
  }

  #removeOldEntries(): void {
    const nowMs = this.#clock.monotonicMs()
    for (const [key, expiresAtMs] of this.#expiresAtMsByKey) {
      if (expiresAtMs > nowMs && this.#expiresAtMsByKey.size <= MAX_REJECTED_FIRST_BATCHES) return
      this.#expiresAtMsByKey.delete(key)
    }
  }
}

function keyOf({ topic, index }: ProducedRecords, { producerId, producerEpoch }: BatchHeader): string {
  return `${producerId}:${producerEpoch}:${index}:${topic}`
}
