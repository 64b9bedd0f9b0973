/**
 * Passes fetched records to a producer as bytes, without an object for each. Only the length, the offset and the time
 * of a record are written again, so the source's gaps, timestamp type and batch sizes do not reach the target.
 */
import { assert, MIB } from '../../base/index.ts'
import {
  BATCH_HEADER_BYTES,
  type Int64,
  maxInt64,
  RecordCursor,
  type RecordView,
  recordBodySize,
  subtractInt64,
  varintSize,
  writeRecord,
  writeVarint,
} from '../../protocol/index.ts'
import { type PackedBatch, PackedRecords } from './packed-records.ts'
import { DEFAULT_BATCH_BYTES } from './producer-batch.ts'

const MAX_BATCH_BYTES = MIB

/** Collects the records of one partition at a time. */
export class RecordPacker {
  readonly #batchBytes: number
  readonly #batches: PackedBatch[] = []
  #bytes = Buffer.alloc(0)
  #position = BATCH_HEADER_BYTES
  #recordCount = 0
  #baseTimestampMs: Int64 = 0
  #maxTimestampMs: Int64 = 0

  /** Takes the `batchBytes` of the producer. */
  constructor(batchBytes = DEFAULT_BATCH_BYTES) {
    this.#batchBytes = Math.min(batchBytes, MAX_BATCH_BYTES)
  }

  /** Copies a record, and gives it the time `timestampMs`. @throws KafkaError CORRUPT_MESSAGE for malformed headers. */
  add(view: RecordView, timestampMs: Int64): void {
    assert(timestampMs >= 0, 'a packed record has a time')
    const offsetDelta = this.#recordCount
    if (offsetDelta === 0) this.#baseTimestampMs = this.#maxTimestampMs = timestampMs
    const timestampDelta = subtractInt64(timestampMs, this.#baseTimestampMs)
    const decoded = view.headerCount === 0 || hasPlainHeaders(view) ? null : view.toRecord()
    const keyLength = view.keyStart < 0 ? -1 : view.keyEnd - view.keyStart
    const start = view.keyStart < 0 ? view.keyEnd : view.keyStart
    const bodySize =
      decoded === null
        ? 1 + varintSize(timestampDelta) + varintSize(offsetDelta) + varintSize(keyLength) + view.end - start
        : recordBodySize(decoded, timestampDelta, offsetDelta)
    let position = this.#position
    const end = position + varintSize(bodySize) + bodySize
    if (end > this.#batchBytes && offsetDelta > 0) {
      this.#closeBatch()
      this.add(view, timestampMs)
      return
    }
    if (end > this.#bytes.length) {
      assert(offsetDelta === 0, 'only an empty batch gets another buffer')
      this.#bytes = Buffer.allocUnsafe(Math.max(end, this.#batchBytes))
    }
    const bytes = this.#bytes
    if (decoded === null) {
      position = writeVarint(bytes, position, bodySize)
      bytes[position] = 0 // the unused attributes
      position = writeVarint(bytes, position + 1, timestampDelta)
      position = writeVarint(bytes, position, offsetDelta)
      position = writeVarint(bytes, position, keyLength)
      position += view.bytes.copy(bytes, position, start, view.end)
    } else position = writeRecord(bytes, decoded, { position, bodySize, timestampDelta, offsetDelta })
    assert(position === end, 'the packed record has the calculated size')
    this.#position = end
    this.#recordCount += 1
    this.#maxTimestampMs = maxInt64(this.#maxTimestampMs, timestampMs)
  }

  /** Returns the records that were added since the last call. */
  take(partition: number): PackedRecords {
    if (this.#recordCount > 0) this.#closeBatch()
    return new PackedRecords(partition, this.#batches.splice(0))
  }

  #closeBatch(): void {
    const bytes = this.#bytes.subarray(0, this.#position)
    const isSmall = bytes.length < this.#batchBytes / 2
    this.#batches.push({
      bytes: isSmall ? Buffer.from(bytes) : bytes, // a few records must not keep a whole buffer alive
      isSmall,
      recordCount: this.#recordCount,
      lastOffsetDelta: this.#recordCount - 1,
      baseTimestampMs: this.#baseTimestampMs,
      maxTimestampMs: this.#maxTimestampMs,
    })
    if (!isSmall) this.#bytes = Buffer.alloc(0)
    this.#position = BATCH_HEADER_BYTES
    this.#recordCount = 0
  }
}

/** True if the headers are well-formed and their keys are ASCII, so that decoding could neither fail nor change them. */
function hasPlainHeaders({ bytes, headerCount, headersStart, end }: RecordView): boolean {
  const cursor = new RecordCursor(bytes, headersStart, end)
  for (let index = 0; index < headerCount; index += 1) {
    const keyLength = cursor.readVarint()
    if (keyLength < 0) return false
    for (let position = cursor.skip(keyLength); position < cursor.position; position += 1)
      if ((bytes[position] ?? 0) > 0x7f) return false
    cursor.skip(Math.max(0, cursor.readVarint()))
  }
  return cursor.position === end
}
