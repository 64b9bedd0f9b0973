/**
 * The producer: accepts records, and passes them to the accumulator when there is buffer space and their topic's
 * metadata is known. It buffers at most `maxBufferedBytes` of records. When the buffer is full, calls wait in order.
 * Every accepted call succeeds or fails exactly once, at the latest when the producer is closed.
 */

import { assert, MIB } from '../../base/index.ts'
import { COMPRESSION_NAMES, KafkaError } from '../../protocol/index.ts'
import { checkChoice, checkRecordBytes } from '../check-arguments.ts'
import type { ClientCore } from '../client-core.ts'
import type { CallOptions, TopicMetadata } from '../client-types.ts'
import { WithdrawnError } from '../failures.ts'
import { BulkSend } from './bulk-send.ts'
import { PackedRecords } from './packed-records.ts'
import {
  DEFAULT_BATCH_BYTES,
  normalizeTimestamp,
  type PendingBatch,
  type PendingRecord,
  recordSizeBytes,
} from './producer-batch.ts'
import { IdempotentProducerIdSource, type ProducerIdSource } from './producer-id.ts'
import type {
  BatchRecord,
  Producer,
  ProducerOptions,
  ProducerRecord,
  SendOptions,
  SentBatch,
  SentRecord,
} from './producer-types.ts'
import { RecordAccumulator } from './record-accumulator.ts'
import { Sender } from './sender.ts'
import { TopicMetadataLoader } from './topic-metadata-loader.ts'

/** Default time that `send` may wait for buffer space and metadata (like `max.block.ms`). */
const DEFAULT_SEND_TIMEOUT_MS = 60_000
/** While this many records wait for buffer space, further calls are rejected. */
const MAX_WAITING_RECORDS = 100_000

/** A user waits for the end of a stop. */
const STOP_WAIT_MS = 2_000

const DEFAULT_LINGER_MS = 5
const DEFAULT_MAX_BUFFERED_BYTES = 32 * MIB
const DEFAULT_DELIVERY_TIMEOUT_MS = 120_000

/** Tracks the calls that the producer accepted between two `flush` calls. */
interface FlushGroup {
  unfinishedCount: number
  isSealed: boolean
  readonly whenDone: PromiseWithResolvers<void>
}

/** The records of one `send` or `sendBatch` call. */
interface CallRecords {
  readonly topic: string
  /** The highest partition that a record names, or null. */
  readonly partition: number | null
  readonly records: readonly (PendingRecord | PendingBatch)[]
  readonly sizeBytes: number
}

/** A `send` or `sendBatch` call whose promise is not settled. */
interface PendingCall<Sent = never> extends CallRecords {
  /** True if the records count towards the buffer limit. */
  isBufferReserved: boolean
  /** Cancels the timeout of the call. Called after the records are added to batches. */
  readonly cancelTimeout: () => void
  readonly isSettled: () => boolean
  /** Settles the promise. Only the first call has an effect. */
  readonly complete: (outcome: Sent | Error) => void
}

/** The implementation of `Producer`. */
export class KafkaProducer implements Producer {
  readonly #core: ClientCore
  readonly #accumulator: RecordAccumulator
  readonly #sender: Sender
  readonly #topicMetadataLoader: TopicMetadataLoader
  readonly #onClose: () => void
  readonly #maxBufferedBytes: number
  /**
   * Calls that are waiting for buffer space, oldest first. Cancelled and timed-out calls stay here until
   * `#admitWaitingCalls` drops them.
   */
  #callsWaitingForBuffer: PendingCall[] = []
  #waitingRecordCount = 0
  readonly #unfinishedCalls = new Set<PendingCall>()
  #bufferedBytes = 0
  /** Shared by the `waitForBufferSpace` calls. Null if there are none. */
  #whenBufferHasSpace: PromiseWithResolvers<void> | null = null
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
    checkChoice('compression', options.compression, COMPRESSION_NAMES)
    const acks = options.acks ?? -1
    if (options.isIdempotent === true && acks !== -1) {
      throw new KafkaError('INVALID_REQUIRED_ACKS', 'An idempotent producer requires acks -1')
    }
    const isIdempotent = options.isIdempotent ?? acks === -1
    this.#core = core
    this.#onClose = onClose
    this.#accumulator = new RecordAccumulator(core.runtime, options.batchBytes ?? DEFAULT_BATCH_BYTES)
    this.#maxBufferedBytes = options.maxBufferedBytes ?? DEFAULT_MAX_BUFFERED_BYTES
    this.#topicMetadataLoader = new TopicMetadataLoader(core, options.allowAutoTopicCreation ?? true)
    this.#sender = new Sender(core, {
      acks,
      compression: options.compression ?? 'none',
      lingerMs: options.lingerMs ?? DEFAULT_LINGER_MS,
      deliveryTimeoutMs: options.deliveryTimeoutMs ?? DEFAULT_DELIVERY_TIMEOUT_MS,
      queues: this.#accumulator.queues,
      producerIdSource: options.identity ?? (isIdempotent ? new IdempotentProducerIdSource(core) : null),
      isIdempotenceOptional:
        isIdempotent && options.isIdempotent === undefined && options.identity === undefined,
      isFlushing: () => this.#activeFlushCount > 0,
      onProducerId: options.onProducerId,
    })
    const { stopSignal } = options
    if (stopSignal?.aborted) this.#stop(stopSignal.reason)
    else stopSignal?.addEventListener('abort', () => this.#stop(stopSignal.reason), { once: true })
  }

  send(record: ProducerRecord, options: SendOptions = {}): Promise<SentRecord> {
    return new Promise((resolve, reject) => {
      checkRecordBytes(record)
      const input = {
        key: record.key,
        value: record.value,
        timestampMs: normalizeTimestamp(record.timestampMs) ?? Math.floor(this.#core.runtime.clock.nowMs()),
        ...(record.headers === undefined ? {} : { headers: record.headers }),
      }
      const partition = record.partition ?? null
      const sizeBytes = recordSizeBytes(input)
      const pendingRecord: PendingRecord = {
        partition,
        input,
        sizeBytes,
        onWriteStateChange: options.onWriteStateChange ?? null,
        isSettled: () => call.isSettled(),
        complete: (outcome) => call.complete(outcome),
      }
      this.#throwIfNotAccepting(options)
      const error = this.#checkRecord(pendingRecord)
      if (error !== null) throw error
      const callRecords = { topic: record.topic, partition, records: [pendingRecord], sizeBytes }
      const call = this.#createCall(callRecords, options, { resolve, reject })
      this.#addToBuffer(call)
    })
  }

  sendBatch(
    topic: string,
    records: readonly BatchRecord[] | PackedRecords,
    options: SendOptions = {},
  ): Promise<SentBatch> {
    return new Promise((resolve, reject) => {
      this.#throwIfNotAccepting(options)
      if (records.length === 0) {
        resolve({ topic, partitions: [], offsets: [] })
        return
      }
      if (!(records instanceof PackedRecords)) for (const record of records) checkRecordBytes(record)
      const nowMs = Math.floor(this.#core.runtime.clock.nowMs())
      const bulk = new BulkSend(topic, records, { ...options, nowMs, check: this.#checkRecord })
      const call = this.#createCall(bulk, options, { resolve, reject })
      bulk.call = call
      this.#addToBuffer(call)
    })
  }

  hasBufferSpace(): boolean {
    return this.#callsWaitingForBuffer.length === 0 && this.#bufferedBytes < this.#maxBufferedBytes
  }

  async waitForBufferSpace(options: CallOptions = {}): Promise<void> {
    if (this.hasBufferSpace()) return
    const scope = this.#core.scope(options, DEFAULT_SEND_TIMEOUT_MS)
    while (!this.hasBufferSpace()) {
      this.#whenBufferHasSpace ??= Promise.withResolvers()
      await scope.race(this.#whenBufferHasSpace.promise, 'Waiting for buffer space')
    }
  }

  async flush(): Promise<void> {
    if (this.#unfinishedCalls.size === 0) return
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
    while (this.#unfinishedCalls.size > 0) await this.flush()
    this.abort(closeReason)
  }

  /** Wakes the sender. Call this method when the producer id or the transaction state has changed. */
  sendDueBatches(): void {
    this.#sender.wake()
  }

  /** Restarts the sequence numbers of every partition. Call this method only when no batch is in flight. */
  restartSequences(): void {
    for (const queue of this.#accumulator.queues) {
      const batchesWithUnknownOutcome = queue.restartSequence()
      assert(batchesWithUnknownOutcome.length === 0, 'all earlier batches have succeeded or failed')
    }
  }

  /** Closes the producer immediately. All unfinished records fail with `reason`. */
  abort(reason: KafkaError): void {
    this.#closeReason ??= reason
    this.#sender.stop()
    this.#callsWaitingForBuffer = []
    this.#waitingRecordCount = 0
    for (const call of this.#unfinishedCalls) call.complete(reason)
    this.#onClose()
  }

  /** See `stopSignal`. */
  #stop(reason: unknown): void {
    const withdrawn = new WithdrawnError(reason)
    const unanswered = new KafkaError(
      'REQUEST_TIMED_OUT',
      'The broker had not answered when the producer was stopped, so the records may be written',
    )
    this.#sender.withdraw(({ isOutcomeUnknown }) => (isOutcomeUnknown ? unanswered : withdrawn))
    const cancelTimer = this.#core.runtime.clock.after(STOP_WAIT_MS, () => this.abort(unanswered))
    void this.flush().then(cancelTimer)
  }

  /** Starts to track a call. The call's promise is settled exactly once. */
  #createCall<Sent>(
    { topic, partition, records, sizeBytes }: CallRecords,
    options: CallOptions,
    promise: { readonly resolve: (sent: Sent) => void; readonly reject: (reason: unknown) => void },
  ): PendingCall<Sent> {
    const flushGroup = this.#currentFlushGroup
    const { signal, timeoutMs = DEFAULT_SEND_TIMEOUT_MS } = options
    let cancelTimeout = () => {}
    const settleCall = (settlePromise: () => void) => {
      if (!this.#unfinishedCalls.has(call)) return
      cancelTimeout()
      signal?.removeEventListener('abort', onAbort)
      this.#releaseCall(call, flushGroup)
      settlePromise()
    }
    const call: PendingCall<Sent> = {
      topic,
      partition,
      records,
      sizeBytes,
      isBufferReserved: false,
      cancelTimeout: () => cancelTimeout(),
      isSettled: () => !this.#unfinishedCalls.has(call),
      complete: (outcome) =>
        settleCall(() => (outcome instanceof Error ? promise.reject(outcome) : promise.resolve(outcome))),
    }
    const onAbort = () => {
      settleCall(() => promise.reject(signal?.reason))
      this.#sender.dropCancelledRecords()
    }
    signal?.addEventListener('abort', onAbort, { once: true })
    flushGroup.unfinishedCount += 1
    this.#unfinishedCalls.add(call)
    if (this.#mustWaitForBuffer(call) || this.#topicMetadataLoader.cachedTopic(call) === null) {
      const timeoutMessage = `The ${records.length === 1 ? 'record' : 'records'} could not be added to a batch within ${timeoutMs} ms, because the buffer was full or the topic ${topic} was not available`
      cancelTimeout = this.#core.runtime.clock.after(timeoutMs, () =>
        call.complete(new KafkaError('REQUEST_TIMED_OUT', timeoutMessage)),
      )
    }
    return call
  }

  #throwIfNotAccepting({ signal }: CallOptions): void {
    if (this.#closeReason !== null) throw this.#closeReason
    signal?.throwIfAborted()
    if (this.#waitingRecordCount < MAX_WAITING_RECORDS) return
    throw new KafkaError(
      'REQUEST_TIMED_OUT',
      `${this.#waitingRecordCount} records are already waiting for buffer space`,
    )
  }

  readonly #checkRecord = ({ input, sizeBytes }: PendingRecord): KafkaError | null => {
    if (typeof input.timestampMs === 'number' && !Number.isSafeInteger(input.timestampMs))
      return new KafkaError('INVALID_TIMESTAMP', 'The timestamp is not a whole number of milliseconds')
    if (sizeBytes > this.#maxBufferedBytes)
      return new KafkaError('MESSAGE_TOO_LARGE', 'The record is larger than the buffer of the producer')
    return null
  }

  /** An empty buffer takes a call of any size, because the call would otherwise wait forever. */
  #fitsInBuffer({ sizeBytes }: PendingCall): boolean {
    return this.#bufferedBytes === 0 || this.#bufferedBytes + sizeBytes <= this.#maxBufferedBytes
  }

  #mustWaitForBuffer(call: PendingCall): boolean {
    return this.#callsWaitingForBuffer.length > 0 || !this.#fitsInBuffer(call)
  }

  #addToBuffer(call: PendingCall): void {
    if (this.#mustWaitForBuffer(call)) {
      this.#callsWaitingForBuffer.push(call)
      this.#waitingRecordCount += call.records.length
    } else this.#reserveAndAppend(call)
  }

  #reserveAndAppend(call: PendingCall): void {
    this.#bufferedBytes += call.sizeBytes
    call.isBufferReserved = true
    const topic = this.#topicMetadataLoader.cachedTopic(call)
    if (topic !== null) {
      this.#append(call, topic)
      return
    }
    this.#topicMetadataLoader.lookUp(call, (topicOrError) => {
      if (call.isSettled()) return
      if (topicOrError instanceof Error) call.complete(topicOrError)
      else this.#append(call, topicOrError)
    })
  }

  #append(call: PendingCall, topic: TopicMetadata): void {
    call.cancelTimeout()
    if (this.#accumulator.append(call.records, topic)) this.#sender.wake()
  }

  #releaseCall(call: PendingCall, flushGroup: FlushGroup): void {
    this.#unfinishedCalls.delete(call)
    if (call.isBufferReserved) this.#bufferedBytes -= call.sizeBytes
    flushGroup.unfinishedCount -= 1
    if (flushGroup.isSealed && flushGroup.unfinishedCount === 0) flushGroup.whenDone.resolve()
    this.#admitWaitingCalls()
    if (this.#whenBufferHasSpace === null || !this.hasBufferSpace()) return
    this.#whenBufferHasSpace.resolve()
    this.#whenBufferHasSpace = null
  }

  #admitWaitingCalls(): void {
    let dequeuedCount = 0
    for (const call of this.#callsWaitingForBuffer) {
      if (!call.isSettled()) {
        if (!this.#fitsInBuffer(call)) break
        this.#reserveAndAppend(call)
      }
      dequeuedCount += 1
      this.#waitingRecordCount -= call.records.length
    }
    if (dequeuedCount > 0) this.#callsWaitingForBuffer.splice(0, dequeuedCount)
  }
}

function newFlushGroup(): FlushGroup {
  return { unfinishedCount: 0, isSealed: false, whenDone: Promise.withResolvers() }
}
