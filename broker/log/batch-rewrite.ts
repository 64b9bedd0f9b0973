import { assert } from '../base/assert.ts'
import { addInt64, type Int64, subtractInt64, writeInt64 } from '../base/int64.ts'
import { compress } from '../wire/compression/codec.ts'
import { RecordCursor, varintSize, writeVarint } from '../wire/record.ts'
import {
  BATCH_ATTRIBUTES,
  BATCH_HEADER_BYTES,
  BATCH_LOG_OVERHEAD_BYTES,
  BATCH_OFFSETS,
  type BatchHeader,
  NO_TIMESTAMP,
  writeCrc,
} from '../wire/record-batch.ts'

/**
 * Creates the compacted version of a batch: fewer records, or only the header. Offsets, epochs, producer id,
 * sequence numbers and compression type do not change. Source: Kafka's MemoryRecords.filterTo.
 */

/** The records of a batch that compaction retains. */
export interface KeptRecords {
  /** The decompressed records of the batch. */
  readonly payload: Buffer
  /**
   * Start and end of each retained record in the payload. The length prefix of the record is included. The list
   * is flat: start, end, start, end.
   */
  readonly ranges: readonly number[]
  /** Latest timestamp of the retained records. */
  readonly maxTimestampMs: Int64
}

/**
 * Returns the batch at `header.position` of `bytes` without its records. The header keeps the last sequence
 * number of the producer.
 */
export function createBatchWithoutRecords(bytes: Buffer, header: BatchHeader): Buffer {
  const batch = copyHeader(bytes, header, 0)
  const removedAttributes = BATCH_ATTRIBUTES.compressionMask | BATCH_ATTRIBUTES.deleteHorizon
  batch.writeInt16BE(header.attributes & ~removedAttributes, BATCH_OFFSETS.attributes)
  writeInt64(batch, BATCH_OFFSETS.baseTimestamp, NO_TIMESTAMP)
  batch.writeInt32BE(0, BATCH_OFFSETS.recordCount)
  writeCrc(batch, 0, batch.length)
  return batch
}

/**
 * Returns the batch with only the retained records. The delete horizon is stored in the base timestamp, and the
 * timestamp deltas of the records are changed accordingly. Source: KIP-534.
 */
export function rewriteBatch(
  bytes: Buffer,
  header: BatchHeader,
  retained: KeptRecords & { readonly deleteHorizonMs: number | null },
): Buffer {
  assert(retained.ranges.length > 0, 'at least one record is retained')
  const { deleteHorizonMs } = retained
  const records =
    deleteHorizonMs === null
      ? joinRanges(retained)
      : shiftTimestamps(retained, subtractInt64(header.baseTimestampMs, deleteHorizonMs))
  const payload = header.compression === 'none' ? records : compress(header.compression, records)
  const batch = copyHeader(bytes, header, payload.length)
  payload.copy(batch, BATCH_HEADER_BYTES)
  if (deleteHorizonMs !== null) {
    batch.writeInt16BE(header.attributes | BATCH_ATTRIBUTES.deleteHorizon, BATCH_OFFSETS.attributes)
    writeInt64(batch, BATCH_OFFSETS.baseTimestamp, deleteHorizonMs)
  }
  // LogAppendTime is the same for all records, so it does not change.
  if (header.timestampType === 'CreateTime') {
    writeInt64(batch, BATCH_OFFSETS.maxTimestamp, retained.maxTimestampMs)
  }
  batch.writeInt32BE(retained.ranges.length / 2, BATCH_OFFSETS.recordCount)
  writeCrc(batch, 0, batch.length)
  return batch
}

function copyHeader(bytes: Buffer, header: BatchHeader, payloadBytes: number): Buffer {
  const batch = Buffer.allocUnsafe(BATCH_HEADER_BYTES + payloadBytes)
  bytes.copy(batch, 0, header.position, header.position + BATCH_HEADER_BYTES)
  batch.writeInt32BE(batch.length - BATCH_LOG_OVERHEAD_BYTES, BATCH_OFFSETS.batchLength)
  return batch
}

function joinRanges({ payload, ranges }: KeptRecords): Buffer {
  let sizeBytes = 0
  for (let index = 0; index < ranges.length; index += 2)
    sizeBytes += entryAt(ranges, index + 1) - entryAt(ranges, index)
  const result = Buffer.allocUnsafe(sizeBytes)
  let position = 0
  for (let index = 0; index < ranges.length; index += 2) {
    const start = entryAt(ranges, index)
    let end = entryAt(ranges, index + 1)
    // Copies the retained records. Adjacent records are copied together.
    while (index + 2 < ranges.length && entryAt(ranges, index + 2) === end) {
      index += 2
      end = entryAt(ranges, index + 1)
    }
    position += payload.copy(result, position, start, end)
  }
  assert(position === sizeBytes, 'the records fill the buffer')
  return result
}

/** Copies the records and adds `shiftMs` to their timestamp deltas. */
function shiftTimestamps({ payload, ranges }: KeptRecords, shiftMs: Int64): Buffer {
  const cursor = new RecordCursor(payload, 0, payload.length)
  const parts: {
    readonly from: number
    readonly to: number
    readonly delta: Int64
    readonly bodyBytes: number
  }[] = []
  let sizeBytes = 0
  for (let index = 0; index < ranges.length; index += 2) {
    cursor.position = entryAt(ranges, index)
    cursor.readVarint()
    cursor.skip(1)
    const delta = addInt64(cursor.readVarlong(), shiftMs)
    const remainingFieldsStart = cursor.position
    const recordEnd = entryAt(ranges, index + 1)
    const bodyBytes = 1 + varintSize(delta) + recordEnd - remainingFieldsStart
    parts.push({ from: remainingFieldsStart, to: recordEnd, delta, bodyBytes })
    sizeBytes += varintSize(bodyBytes) + bodyBytes
  }
  const result = Buffer.allocUnsafe(sizeBytes)
  let position = 0
  for (const { from, to, delta, bodyBytes } of parts) {
    position = writeVarint(result, position, bodyBytes)
    result[position] = 0
    position = writeVarint(result, position + 1, delta)
    position += payload.copy(result, position, from, to)
  }
  assert(position === sizeBytes, 'the records fill the buffer')
  return result
}

function entryAt(ranges: readonly number[], index: number): number {
  return ranges[index] as number // the number of entries is even, and callers pass only valid indexes
}
