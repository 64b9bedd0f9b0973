/**
 * The records of one `sendBatch` call. The call has one promise, one timeout and one reservation in the producer's
 * buffer, so each record costs only one small object. A full batch of `PackedRecords` counts as one.
 */

import { assert } from '../../base/index.ts'
import { type Int64, KafkaError, type RecordInput } from '../../protocol/index.ts'
import { type PackedBatch, PackedRecords } from './packed-records.ts'
import {
  normalizeTimestamp,
  type PendingBatch,
  type PendingRecord,
  recordSizeBytes,
} from './producer-batch.ts'
import type { BatchRecord, SendOptions, SentBatch, SentRecord } from './producer-types.ts'

/** Some or all records of a `sendBatch` call failed. `errorName` and `cause` are those of the first failure. */
export class BatchSendError extends KafkaError {
  /** The error of each failed record, by its index in the call. The other records were written. */
  readonly errorByIndex: ReadonlyMap<number, Error>
  /** The partition and the offset of a failed record are -1. */
  readonly sent: SentBatch
  /** True if a failed record got no answer at one attempt, so that the broker may have written it. */
  readonly mayBeWritten: boolean

  constructor(sent: SentBatch, errorByIndex: ReadonlyMap<number, Error>, mayBeWritten = false) {
    const [cause] = errorByIndex.values()
    super(
      cause instanceof KafkaError ? cause.errorName : 'UNKNOWN_SERVER_ERROR',
      `${errorByIndex.size} of ${sent.offsets.length} records for ${sent.topic} failed: ${cause?.message}`,
      { cause },
    )
    this.errorByIndex = errorByIndex
    this.sent = sent
    this.mayBeWritten = mayBeWritten
  }
}

/** Collects the results of the records of one call. */
export class BulkSend {
  readonly topic: string
  readonly records: (PendingRecord | PendingBatch)[] = []
  /** The highest partition that a record names, or null if the partitioner selects all partitions. */
  readonly partition: number | null
  readonly sizeBytes: number
  /** The time of records that have none. */
  readonly nowMs: number
  /** Settles the call. The producer sets it before it adds the records to batches. */
  call: {
    readonly isSettled: () => boolean
    readonly complete: (outcome: SentBatch | Error) => void
  } | null = null
  /** See `BatchSendError`. */
  mayBeWritten = false
  /** Receives the write state of each record or packed batch. Null if the caller does not listen. */
  readonly onWriteStateChange: PendingRecord['onWriteStateChange']
  readonly #partitions: number[] = []
  readonly #offsets: number[]
  readonly #errorByIndex = new Map<number, Error>()
  #unfinishedCount: number

  /** @throws KafkaError if `options.check` rejects a record, or a record names an invalid partition. */
  constructor(
    topic: string,
    records: readonly BatchRecord[] | PackedRecords,
    options: Pick<SendOptions, 'onWriteStateChange'> & {
      readonly nowMs: number
      readonly check: (record: PendingRecord) => KafkaError | null
    },
  ) {
    this.onWriteStateChange = options.onWriteStateChange ? joinWriteStates(options.onWriteStateChange) : null
    let highestPartition = -1
    let sizeBytes = 0
    let nextIndex = 0
    const add = (input: BatchRecord) => {
      const record = new BulkRecord(this, input, nextIndex)
      const error = options.check(record) ?? findPartitionError(topic, record.partition)
      if (error !== null) throw new KafkaError(error.errorName, `Record ${record.index}: ${error.message}`)
      highestPartition = Math.max(highestPartition, record.partition ?? -1)
      sizeBytes += record.sizeBytes
      nextIndex += 1
      this.records.push(record)
    }
    this.nowMs = options.nowMs
    if (records instanceof PackedRecords) {
      highestPartition = records.partition ?? -1
      for (const batch of records.batches) {
        // A single record can have any size, so it needs the check.
        if (batch.isSmall || batch.recordCount === 1) {
          for (const input of records.slice(nextIndex, nextIndex + batch.recordCount)) add(input)
          continue
        }
        this.records.push(this.#toPendingBatch(records, batch, nextIndex))
        sizeBytes += batch.bytes.length
        nextIndex += batch.recordCount
      }
    } else for (const input of records) add(input)
    this.topic = topic
    this.partition = highestPartition < 0 ? null : highestPartition
    this.sizeBytes = sizeBytes
    this.#unfinishedCount = records.length
    for (let index = 0; index < records.length; index += 1) this.#partitions.push(-1)
    this.#offsets = this.#partitions.slice()
  }

  /** Stores the result of one record. The last result settles the call. */
  completeRecord(index: number, outcome: SentRecord | Error): void {
    if (outcome instanceof Error) this.#errorByIndex.set(index, outcome)
    else {
      this.#partitions[index] = outcome.partition
      this.#offsets[index] = outcome.offset
    }
    this.#countResults(1)
  }

  #toPendingBatch(records: PackedRecords, encoded: PackedBatch, start: number): PendingBatch {
    const end = start + encoded.recordCount
    return {
      partition: records.partition,
      encoded,
      onWriteStateChange: this.onWriteStateChange,
      isSettled: () => this.call?.isSettled() ?? false,
      succeed: (partition, baseOffset) => {
        this.#partitions.fill(partition, start, end)
        if (baseOffset >= 0)
          for (let index = start; index < end; index += 1) this.#offsets[index] = baseOffset + index - start
        this.#countResults(encoded.recordCount)
      },
      unpack: () =>
        records.slice(start, end).map((input, index) => new BulkRecord(this, input, start + index)),
    }
  }

  #countResults(count: number): void {
    assert(count <= this.#unfinishedCount, 'each record has one result')
    this.#unfinishedCount -= count
    if (this.#unfinishedCount > 0) return
    const sent = { topic: this.topic, partitions: this.#partitions, offsets: this.#offsets }
    this.call?.complete(
      this.#errorByIndex.size === 0 ? sent : new BatchSendError(sent, this.#errorByIndex, this.mayBeWritten),
    )
  }
}

const NO_HEADERS: NonNullable<RecordInput['headers']> = []

/** A record of a `BulkSend`. It is its own `input`, which saves an object. */
class BulkRecord implements PendingRecord, RecordInput {
  readonly key: Buffer | null
  readonly value: Buffer | null
  readonly headers: NonNullable<RecordInput['headers']>
  readonly timestampMs: Int64
  readonly partition: number | null
  readonly sizeBytes: number
  readonly index: number
  readonly #bulk: BulkSend

  constructor(bulk: BulkSend, record: BatchRecord, index: number) {
    this.key = record.key
    this.value = record.value
    this.headers = record.headers ?? NO_HEADERS
    this.timestampMs = normalizeTimestamp(record.timestampMs) ?? bulk.nowMs
    this.partition = record.partition ?? null
    this.sizeBytes = recordSizeBytes(this)
    this.index = index
    this.#bulk = bulk
  }

  get input(): RecordInput {
    return this
  }

  get onWriteStateChange(): PendingRecord['onWriteStateChange'] {
    return this.#bulk.onWriteStateChange
  }

  isSettled(): boolean {
    return this.#bulk.call?.isSettled() ?? false
  }

  noteUnknownOutcome(): void {
    this.#bulk.mayBeWritten = true
  }

  complete(outcome: SentRecord | Error): void {
    this.#bulk.completeRecord(this.index, outcome)
  }
}

function findPartitionError(topic: string, partition: number | null): KafkaError | null {
  if (partition === null || (Number.isInteger(partition) && partition >= 0)) return null
  return new KafkaError('UNKNOWN_TOPIC_OR_PARTITION', `${topic} has no partition ${partition}`)
}

/** Returns a listener for many records, which reports whether any of them may be written. */
function joinWriteStates(listener: (mayBeWritten: boolean) => void): (mayBeWritten: boolean) => void {
  let sentCount = 0
  return (mayBeWritten) => {
    sentCount += mayBeWritten ? 1 : -1
    if (sentCount === (mayBeWritten ? 1 : 0)) listener(mayBeWritten)
  }
}
