/**
 * The producer: accepts records, selects a partition for each record, and collects the records in batches for
 * the sender. It buffers at most `maxBufferedBytes` of records. When the buffer is full, `send` waits. Every accepted
 * record succeeds or fails exactly once, at the latest when the producer is closed.
 */

import { assert } from '../../base/assert.ts'
import { type Deferred, deferred } from '../../base/deferred.ts'
import { type Int64, toInt64 } from '../../base/int64.ts'
import { KIB, MIB } from '../../base/units.ts'
import { KafkaError } from '../../wire/kafka-error.ts'
import type { RecordInput } from '../../wire/record.ts'
import type { ClientCore } from '../client-core.ts'
import type { CallOptions, TopicMetadata } from '../client-types.ts'
import { partitionForKey } from '../partitioner.ts'
import { partitionKey } from '../send-items.ts'
import { PartitionQueue } from './partition-queue.ts'
import { type PendingRecord, ProducerBatch, recordSizeBytes } from './producer-batch.ts'
import { IdempotentProducerIdSource, type ProducerIdSource } from './producer-id.ts'
import type { Producer, ProducerOptions, ProducerRecord, SendOptions, SentRecord } from './producer-types.ts'
import { Sender } from './sender.ts'
import { TopicMetadataLoader } from './topic-metadata-loader.ts'

/** Default time that `send` may wait for buffer space and metadata (like `max.block.ms`). */
const DEFAULT_SEND_TIMEOUT_MS = 60_000
/** Maximum number of `send` calls that wait for buffer space. */
const MAX_WAITING_SENDS = 100_000

const DEFAULT_LINGER_MS = 5
const DEFAULT_BATCH_BYTES = 64 * KIB
const DEFAULT_MAX_BUFFERED_BYTES = 32 * MIB
const DEFAULT_DELIVERY_TIMEOUT_MS = 120_000

/** Tracks the records that the producer accepted between two `flush` calls. */
interface FlushGroup {
  unfinishedCount: number
  isSealed: boolean
  readonly whenDone: Deferred<void>
}

/** The implementation of `Producer`. */
export class KafkaProducer implements Producer {
  readonly #core: ClientCore
  readonly #queues = new Map<string, PartitionQueue>()
  readonly #sender: Sender
  readonly #topicMetadataLoader: TopicMetadataLoader
  readonly #onClose: () => void
  readonly #batchBytes: number
  readonly #maxBufferedBytes: number
  readonly #stickyPartitionByTopic = new Map<string, number>()
  /**
   * Records that are waiting for buffer space, oldest first. Cancelled and timed-out records stay here until
   * `#admitWaitingRecords` drops them.
   */
  #recordsWaitingForBuffer: PendingRecord[] = []
  readonly #unfinishedRecords = new Set<PendingRecord>()
  #bufferedBytes = 0
  #lastBatchOrdinal = 0
  #currentFlushGroup = newFlushGroup()
  /** Resolves when all earlier `flush` calls have completed. */
  #flushPromise: Promise<unknown> = Promise.resolve()
  #activeFlushCount = 0
  #closeReason: KafkaError | null = null

  /** @throws KafkaError INVALID_REQUIRED_ACKS if idempotence is requested without acks -1. */
  constructor(
    core: ClientCore,
    options: ProducerOptions & {
      /** Provides the producer id and epoch. By default, the producer requests them from a broker. */
      readonly identity?: ProducerIdSource
    },
    onClose: () => void,
  ) {
    const acks = options.acks ?? -1
    if (options.isIdempotent === true && acks !== -1) {
      throw new KafkaError('INVALID_REQUIRED_ACKS', 'An idempotent producer requires acks -1')
    }
    const isIdempotent = options.isIdempotent ?? acks === -1
    this.#core = core
    this.#onClose = onClose
    this.#batchBytes = options.batchBytes ?? DEFAULT_BATCH_BYTES
    this.#maxBufferedBytes = options.maxBufferedBytes ?? DEFAULT_MAX_BUFFERED_BYTES
    this.#topicMetadataLoader = new TopicMetadataLoader(core)
    this.#sender = new Sender(core, {
      acks,
      compression: options.compression ?? 'none',
      lingerMs: options.lingerMs ?? DEFAULT_LINGER_MS,
      deliveryTimeoutMs: options.deliveryTimeoutMs ?? DEFAULT_DELIVERY_TIMEOUT_MS,
      queues: this.#queues,
      producerIdSource: options.identity ?? (isIdempotent ? new IdempotentProducerIdSource(core) : null),
      isIdempotenceOptional:
        isIdempotent && options.isIdempotent === undefined && options.identity === undefined,
      isFlushing: () => this.#activeFlushCount > 0,
    })
  }

  send(record: ProducerRecord, options: SendOptions = {}): Promise<SentRecord> {
    return new Promise((resolve, reject) => {
      const input = {
        key: record.key,
        value: record.value,
        timestampMs: normalizeTimestamp(record.timestampMs) ?? Math.floor(this.#core.runtime.clock.nowMs()),
        ...(record.headers === undefined ? {} : { headers: record.headers }),
      }
      const rejection = this.#findRejectionReason(input, options)
      if (rejection !== null) {
        reject(rejection.reason)
        return
      }
      const details = {
        topic: record.topic,
        partition: record.partition ?? null,
        input,
        sizeBytes: recordSizeBytes(input),
      }
      this.#addToBuffer(this.#createPendingRecord(details, options, { resolve, reject }))
    })
  }

  async flush(): Promise<void> {
    if (this.#unfinishedRecords.size === 0) return
    const flushGroup = this.#currentFlushGroup
    this.#currentFlushGroup = newFlushGroup()
    flushGroup.isSealed = true
    if (flushGroup.unfinishedCount === 0) flushGroup.whenDone.resolve()
    this.#flushPromise = Promise.all([this.#flushPromise, flushGroup.whenDone.promise])
    this.#activeFlushCount += 1
    this.#sender.wake()
    try {
      await this.#flushPromise
    } finally {
      this.#activeFlushCount -= 1
    }
  }

  async close(): Promise<void> {
    if (this.#closeReason !== null) return
    const closeReason = new KafkaError('NETWORK_EXCEPTION', 'The producer was closed')
    this.#closeReason = closeReason
    while (this.#unfinishedRecords.size > 0) await this.flush()
    this.abort(closeReason)
  }

  /** Wakes the sender. Call this method when the producer id or the transaction state has changed. */
  sendDueBatches(): void {
    this.#sender.wake()
  }

  /** Restarts the sequence numbers of every partition. Call this method only when no batch is in flight. */
  restartSequences(): void {
    for (const queue of this.#queues.values()) {
      const batchesWithUnknownOutcome = queue.restartSequence()
      assert(batchesWithUnknownOutcome.length === 0, 'all earlier batches have succeeded or failed')
    }
  }

  /** Closes the producer immediately. All unfinished records fail with `reason`. */
  abort(reason: KafkaError): void {
    this.#closeReason ??= reason
    this.#sender.stop()
    this.#recordsWaitingForBuffer = []
    for (const record of this.#unfinishedRecords) record.complete(reason)
    this.#onClose()
  }

  /** Creates the `PendingRecord` that tracks one `send` call and settles its promise exactly once. */
  #createPendingRecord(
    details: Pick<PendingRecord, 'topic' | 'partition' | 'input' | 'sizeBytes'>,
    options: SendOptions,
    promise: {
      readonly resolve: (sentRecord: SentRecord) => void
      readonly reject: (reason: unknown) => void
    },
  ): PendingRecord {
    const flushGroup = this.#currentFlushGroup
    const { signal, timeoutMs = DEFAULT_SEND_TIMEOUT_MS } = options
    let cancelTimeout = () => {}
    const settleRecord = (settlePromise: () => void) => {
      if (!this.#unfinishedRecords.has(record)) return
      cancelTimeout()
      signal?.removeEventListener('abort', onAbort)
      this.#releaseRecord(record, flushGroup)
      settlePromise()
    }
    const record: PendingRecord = {
      ...details,
      isBufferReserved: false,
      cancelSendTimeout: () => cancelTimeout(),
      isSettled: () => !this.#unfinishedRecords.has(record),
      onWriteStateChange: options.onWriteStateChange ?? options.onDoubt ?? null,
      complete: (outcome) =>
        settleRecord(() => (outcome instanceof Error ? promise.reject(outcome) : promise.resolve(outcome))),
    }
    const onAbort = () => {
      settleRecord(() => promise.reject(signal?.reason))
      this.#sender.dropCancelledRecords()
    }
    signal?.addEventListener('abort', onAbort, { once: true })
    flushGroup.unfinishedCount += 1
    this.#unfinishedRecords.add(record)
    if (this.#isBufferFull(record) || this.#topicMetadataLoader.cachedTopic(record) === null) {
      const timeoutMessage = `The record could not be added to a batch within ${timeoutMs} ms, because the buffer was full or the topic was not available`
      cancelTimeout = this.#core.runtime.clock.after(timeoutMs, () =>
        record.complete(new KafkaError('REQUEST_TIMED_OUT', timeoutMessage)),
      )
    }
    return record
  }

  #findRejectionReason(input: RecordInput, { signal }: CallOptions): { readonly reason: unknown } | null {
    if (this.#closeReason !== null) return { reason: this.#closeReason }
    if (signal?.aborted) return { reason: signal.reason }
    if (typeof input.timestampMs === 'number' && !Number.isSafeInteger(input.timestampMs)) {
      return {
        reason: new KafkaError('INVALID_TIMESTAMP', 'The timestamp is not a whole number of milliseconds'),
      }
    }
    const sizeBytes = recordSizeBytes(input)
    if (sizeBytes > this.#maxBufferedBytes) {
      return {
        reason: new KafkaError('MESSAGE_TOO_LARGE', 'The record is larger than the buffer of the producer'),
      }
    }
    if (this.#recordsWaitingForBuffer.length < MAX_WAITING_SENDS) return null
    return {
      reason: new KafkaError(
        'REQUEST_TIMED_OUT',
        `${MAX_WAITING_SENDS} records are already waiting for buffer space`,
      ),
    }
  }

  #isBufferFull(record: PendingRecord): boolean {
    return (
      this.#recordsWaitingForBuffer.length > 0 ||
      this.#bufferedBytes + record.sizeBytes > this.#maxBufferedBytes
    )
  }

  #addToBuffer(record: PendingRecord): void {
    if (this.#isBufferFull(record)) this.#recordsWaitingForBuffer.push(record)
    else this.#reserveAndAppend(record)
  }

  #reserveAndAppend(record: PendingRecord): void {
    this.#bufferedBytes += record.sizeBytes
    record.isBufferReserved = true
    const topic = this.#topicMetadataLoader.cachedTopic(record)
    if (topic !== null) {
      this.#append(record, topic)
      return
    }
    this.#topicMetadataLoader.lookUp(record, (topicOrError) => {
      if (!this.#unfinishedRecords.has(record)) return
      if (topicOrError instanceof Error) record.complete(topicOrError)
      else this.#append(record, topicOrError)
    })
  }

  #append(record: PendingRecord, topic: TopicMetadata): void {
    const partition = record.partition ?? this.#choosePartition(record, topic)
    const key = partitionKey({ topic: topic.name, partition })
    let queue = this.#queues.get(key)
    if (queue === undefined) {
      queue = new PartitionQueue(topic.name, partition)
      this.#queues.set(key, queue)
    }
    const wasQueueEmpty = queue.waitingBatches.length === 0
    const isNewBatch = queue.append(record, this.#batchBytes, () => {
      this.#lastBatchOrdinal += 1
      const createdAtMs = this.#core.runtime.clock.monotonicMs()
      return new ProducerBatch({ topic: topic.name, partition, createdAtMs, ordinal: this.#lastBatchOrdinal })
    })
    record.cancelSendTimeout()
    // The previous batch is full, so select a new sticky partition for the next record without a key.
    if (isNewBatch && !wasQueueEmpty) this.#stickyPartitionByTopic.delete(topic.name)
    if (isNewBatch || queue.waitingBatches.at(-1)?.isSealed === true) this.#sender.wake()
  }

  #choosePartition(record: PendingRecord, topic: TopicMetadata): number {
    const { key } = record.input
    if (key !== null) return partitionForKey(key, topic.partitions.length)
    const stickyPartition = this.#stickyPartitionByTopic.get(topic.name)
    if (stickyPartition !== undefined && stickyPartition < topic.partitions.length) {
      const lastBatch = this.#queues
        .get(partitionKey({ topic: topic.name, partition: stickyPartition }))
        ?.waitingBatches.at(-1)
      if (lastBatch !== undefined && !lastBatch.isSealed) return stickyPartition
    }
    const partitionsWithLeader = topic.partitions.filter(({ leaderId }) => leaderId >= 0)
    const candidates = partitionsWithLeader.length > 0 ? partitionsWithLeader : topic.partitions
    const index =
      stickyPartition === undefined ? this.#core.runtime.random.below(candidates.length) : stickyPartition + 1
    const partition = candidates[index % candidates.length]?.partition ?? 0
    this.#stickyPartitionByTopic.set(topic.name, partition)
    return partition
  }

  #releaseRecord(record: PendingRecord, flushGroup: FlushGroup): void {
    this.#unfinishedRecords.delete(record)
    if (record.isBufferReserved) this.#bufferedBytes -= record.sizeBytes
    flushGroup.unfinishedCount -= 1
    if (flushGroup.isSealed && flushGroup.unfinishedCount === 0) flushGroup.whenDone.resolve()
    this.#admitWaitingRecords()
  }

  #admitWaitingRecords(): void {
    let dequeuedCount = 0
    for (const waitingRecord of this.#recordsWaitingForBuffer) {
      if (this.#unfinishedRecords.has(waitingRecord)) {
        if (this.#bufferedBytes + waitingRecord.sizeBytes > this.#maxBufferedBytes) break
        this.#reserveAndAppend(waitingRecord)
      }
      dequeuedCount += 1
    }
    if (dequeuedCount > 0) this.#recordsWaitingForBuffer.splice(0, dequeuedCount)
  }
}

function newFlushGroup(): FlushGroup {
  return { unfinishedCount: 0, isSealed: false, whenDone: deferred() }
}

/** Converts a bigint timestamp to a number if no precision is lost. */
function normalizeTimestamp(timestampMs: Int64 | undefined): Int64 | undefined {
  return typeof timestampMs === 'bigint' ? toInt64(timestampMs) : timestampMs
}
