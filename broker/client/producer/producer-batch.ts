import { assert, KIB } from '../../base/index.ts'
import {
  type CompressionName,
  type EncodedRecords,
  encodeBatch,
  finishBatch,
  type Int64,
  type RecordInput,
  toInt64,
} from '../../protocol/index.ts'
import type { SentRecord } from './producer-types.ts'

/** The default of `ProducerOptions.batchBytes`. */
export const DEFAULT_BATCH_BYTES = 64 * KIB
/** Estimated size of a record without its key, value and headers. */
const RECORD_OVERHEAD_BYTES = 24

/** A record that has neither succeeded nor failed. */
export interface PendingRecord {
  /** Null if the partitioner selects the partition. */
  readonly partition: number | null
  readonly input: RecordInput
  readonly sizeBytes: number
  /** Returns true if the promise of the record's call is settled, for example because the call was cancelled. */
  readonly isSettled: () => boolean
  readonly onWriteStateChange: ((mayBeWritten: boolean) => void) | null
  /** Called before `complete` if the record fails, although the broker may have written it. */
  readonly noteUnknownOutcome?: () => void
  /** Reports the result of the record. It has no effect if the call is settled. */
  readonly complete: (outcome: SentRecord | Error) => void
}

/** Records of one call that are encoded already, and fill a batch. */
export interface PendingBatch {
  readonly partition: number | null
  readonly encoded: EncodedRecords
  readonly onWriteStateChange: PendingRecord['onWriteStateChange']
  readonly isSettled: () => boolean
  /** Reports that all records were written. The offset is -1 if it is unknown. */
  readonly succeed: (partition: number, baseOffset: number) => void
  /** Returns the single records, which then report their own results. */
  readonly unpack: () => PendingRecord[]
}

/** The producer id, epoch and first sequence number of a batch. */
export interface BatchSequence {
  readonly producerId: number
  readonly producerEpoch: number
  readonly isTransactional: boolean
  readonly baseSequence: number
}

/** Estimated size of a record in the buffer. */
export function recordSizeBytes(input: RecordInput): number {
  let sizeBytes = RECORD_OVERHEAD_BYTES + (input.key?.length ?? 0) + (input.value?.length ?? 0)
  for (const { key, value } of input.headers ?? []) sizeBytes += key.length + (value?.length ?? 0) + 4
  return sizeBytes
}

/** Converts a bigint timestamp to a number if no precision is lost. */
export function normalizeTimestamp(timestampMs: Int64 | undefined): Int64 | undefined {
  return typeof timestampMs === 'bigint' ? toInt64(timestampMs) : timestampMs
}

/** A batch of records for one partition. */
export class ProducerBatch {
  readonly topic: string
  readonly partition: number
  readonly createdAtMs: number
  /** Increases with each batch that the producer creates. If a batch is split, both halves keep this number. */
  readonly ordinal: number
  /** Orders the parts of a split batch: the index that the first record had in the whole. */
  #firstIndex = 0
  #records: PendingRecord[] = []
  /** Takes the place of `#records` until the batch is split or fails. */
  #packed: PendingBatch | null = null
  #hasWriteStateListeners = false
  #mayBeWritten = false
  sizeBytes = 0
  /** A sealed batch accepts no more records. */
  isSealed = false
  /** True if the broker may have appended the batch although no response arrived. */
  isOutcomeUnknown = false
  attemptCount = 0
  lastError: Error | null = null
  #sequence: BatchSequence | null = null
  #encodedBytes: Buffer | null = null

  constructor(options: {
    readonly topic: string
    readonly partition: number
    readonly createdAtMs: number
    readonly ordinal: number
  }) {
    this.topic = options.topic
    this.partition = options.partition
    this.createdAtMs = options.createdAtMs
    this.ordinal = options.ordinal
  }

  get sequence(): BatchSequence | null {
    return this.#sequence
  }

  get recordCount(): number {
    return this.#packed?.encoded.recordCount ?? this.#records.length
  }

  /** Negative if the records of this batch come before those of `other`. */
  compareTo(other: ProducerBatch): number {
    return this.ordinal - other.ordinal || this.#firstIndex - other.#firstIndex
  }

  /** Fills and seals an empty batch. */
  fill(packed: PendingBatch): void {
    assert(this.recordCount === 0, 'packed records have their own batch')
    this.#packed = packed
    this.sizeBytes = packed.encoded.bytes.length
    this.isSealed = true
  }

  add(record: PendingRecord): void {
    assert(!this.isSealed, 'a sealed batch accepts no records')
    this.#records.push(record)
    this.sizeBytes += record.sizeBytes
    if (record.onWriteStateChange !== null) this.#hasWriteStateListeners = true
  }

  get isAbandoned(): boolean {
    return this.#packed?.isSettled() ?? this.#records.every((record) => record.isSettled())
  }

  /** True if the call of a record was cancelled or has timed out, and no broker can have the batch. */
  get hasWithdrawnRecords(): boolean {
    if (this.isOutcomeUnknown) return false
    return this.#packed?.isSettled() ?? this.#records.some((record) => record.isSettled())
  }

  /**
   * Removes the records whose `send` call was cancelled or timed out. The batch must not have a sequence number yet.
   */
  removeSettledRecords(): void {
    assert(this.#sequence === null, 'the batch has no sequence number yet')
    const unsettledRecords = this.#records.filter((record) => !record.isSettled())
    if (unsettledRecords.length === this.#records.length) return
    this.#records.splice(0, this.#records.length, ...unsettledRecords)
    this.sizeBytes = unsettledRecords.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0)
    this.#encodedBytes = null
  }

  /** Calls `onWriteStateChange` of each record if the state has changed. */
  notifyWriteState(mayBeWritten: boolean): void {
    if (mayBeWritten === this.#mayBeWritten) return
    this.#mayBeWritten = mayBeWritten
    this.#packed?.onWriteStateChange?.(mayBeWritten)
    if (!this.#hasWriteStateListeners) return
    for (const record of this.#records) record.onWriteStateChange?.(mayBeWritten)
  }

  /**
   * Sets the producer id, epoch and base sequence. Discards the cached encoding, because the batch header contains
   * these values.
   */
  setSequence(sequence: BatchSequence | null): void {
    this.#sequence = sequence
    this.#encodedBytes = null
  }

  /** Encodes the batch and caches the result. */
  encode(compression: CompressionName): Buffer {
    assert(this.isSealed, 'only a sealed batch is encoded')
    assert(this.recordCount > 0, 'a batch has records')
    if (this.#packed !== null)
      this.#encodedBytes ??= finishBatch(this.#packed.encoded, { compression, ...this.#sequence })
    this.#encodedBytes ??= encodeBatch({
      records: this.#records.map(({ input }) => input),
      compression,
      ...this.#sequence,
    })
    return this.#encodedBytes
  }

  /** Resolves the promise of every record with its offset and, if the broker set it, the append time. */
  succeed(baseOffset: number, logAppendTimeMs: Int64): void {
    this.#packed?.succeed(this.partition, baseOffset)
    for (const [index, record] of this.#records.entries()) {
      record.complete({
        topic: this.topic,
        partition: this.partition,
        offset: baseOffset < 0 ? -1 : baseOffset + index,
        timestampMs: logAppendTimeMs >= 0 ? logAppendTimeMs : record.input.timestampMs,
      })
    }
  }

  /**
   * Fails every record with `error`. `errorByIndex` overrides the error for individual records, by their index in the
   * batch.
   */
  fail(error: Error, errorByIndex?: ReadonlyMap<number, Error>): void {
    this.#unpack()
    if (this.isOutcomeUnknown) for (const record of this.#records) record.noteUnknownOutcome?.()
    for (const [index, record] of this.#records.entries()) record.complete(errorByIndex?.get(index) ?? error)
  }

  /** Splits the batch into two halves. The records keep their sequence numbers. */
  split(): [ProducerBatch, ProducerBatch] {
    this.#unpack()
    assert(this.#records.length > 1, 'a batch with one record cannot be split')
    const middleIndex = Math.ceil(this.#records.length / 2)
    const halves = [this.#records.slice(0, middleIndex), this.#records.slice(middleIndex)] as const
    const [first, second] = [new ProducerBatch(this), new ProducerBatch(this)]
    first.#firstIndex = this.#firstIndex
    second.#firstIndex = this.#firstIndex + middleIndex
    for (const record of halves[0]) first.add(record)
    for (const record of halves[1]) second.add(record)
    for (const batch of [first, second]) {
      batch.isSealed = true
      batch.attemptCount = this.attemptCount
    }
    if (this.#sequence !== null) {
      first.setSequence(this.#sequence)
      second.setSequence({
        ...this.#sequence,
        baseSequence: nextSequence(this.#sequence.baseSequence, middleIndex),
      })
    }
    return [first, second]
  }

  #unpack(): void {
    if (this.#packed === null) return
    this.#records = this.#packed.unpack()
    assert(this.#records.length === this.recordCount, 'unpacking keeps the sequence numbers')
    this.#packed = null
  }
}

/** Adds `count` to a sequence number. Sequence numbers wrap from 2^31 - 1 to 0. */
export function nextSequence(sequence: number, count: number): number {
  return (sequence + count) % 0x8000_0000
}
