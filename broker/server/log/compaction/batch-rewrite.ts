import { assert } from '../../../base/index.ts'
import {
  addInt64,
  BATCH_ATTRIBUTES,
  BATCH_FIELD_POSITIONS,
  BATCH_HEADER_BYTES,
  BATCH_LOG_OVERHEAD_BYTES,
  type BatchHeader,
  compress,
  type Int64,
  NO_TIMESTAMP,
  RecordCursor,
  subtractInt64,
  varintSize,
  writeCrc,
  writeInt64,
  writeVarint,
} from '../../../protocol/index.ts'

/**
 * Creates the compacted version of a batch, which has fewer records or only a header. Offsets, epochs, producer id and
 * sequence numbers do not change. Retained records keep their compression type. Source: Kafka's MemoryRecords.filterTo.
 */

/** The records of a batch that compaction retains. */
export interface RetainedRecords {
  /** The decompressed records of the batch. */
  readonly payload: Buffer
  /**
   * Start and end of each retained record in the payload. The length prefix of the record is included. The list
   * is flat: start, end, start, end.
   */
  readonly ranges: readonly number[]
  /** The largest timestamp of the retained records. */
  readonly maxTimestampMs: Int64
}

/**
 * Returns a copy, without records, of the batch that starts at `header.position` in `bytes`. The header is retained
 * because it contains the producer's last sequence number.
 */
export function createBatchWithoutRecords(bytes: Buffer, header: BatchHeader): Buffer {
  const batch = copyHeader(bytes, header, 0)
  const removedAttributes = BATCH_ATTRIBUTES.compressionMask | BATCH_ATTRIBUTES.deleteHorizon
  batch.writeInt16BE(header.attributes & ~removedAttributes, BATCH_FIELD_POSITIONS.attributes)
  writeInt64(batch, BATCH_FIELD_POSITIONS.baseTimestamp, NO_TIMESTAMP)
  batch.writeInt32BE(0, BATCH_FIELD_POSITIONS.recordCount)
  writeCrc(batch, 0, batch.length)
  return batch
}

/**
 * Returns the batch with only the retained records. If a delete horizon is given, it is stored in the base timestamp
 * field, and the timestamp deltas of the records are adjusted to the new base. Source: KIP-534.
 */
export function rewriteBatch(
  bytes: Buffer,
  header: BatchHeader,
  retainedRecords: RetainedRecords & { readonly deleteHorizonMs: number | null },
): Buffer {
  assert(retainedRecords.ranges.length > 0, 'at least one record must be retained')
  const { deleteHorizonMs } = retainedRecords
  const records =
    deleteHorizonMs === null
      ? joinRanges(retainedRecords)
      : shiftTimestamps(retainedRecords, subtractInt64(header.baseTimestampMs, deleteHorizonMs))
  const payload = header.compression === 'none' ? records : compress(header.compression, records)
  const batch = copyHeader(bytes, header, payload.length)
  payload.copy(batch, BATCH_HEADER_BYTES)
  if (deleteHorizonMs !== null) {
    batch.writeInt16BE(header.attributes | BATCH_ATTRIBUTES.deleteHorizon, BATCH_FIELD_POSITIONS.attributes)
    writeInt64(batch, BATCH_FIELD_POSITIONS.baseTimestamp, deleteHorizonMs)
  }
  // With LogAppendTime, all records have the same timestamp, so the maximum does not change.
  if (header.timestampType === 'CreateTime') {
    writeInt64(batch, BATCH_FIELD_POSITIONS.maxTimestamp, retainedRecords.maxTimestampMs)
  }
  batch.writeInt32BE(retainedRecords.ranges.length / 2, BATCH_FIELD_POSITIONS.recordCount)
  writeCrc(batch, 0, batch.length)
  return batch
}

function copyHeader(bytes: Buffer, header: BatchHeader, payloadBytes: number): Buffer {
  const batch = Buffer.allocUnsafe(BATCH_HEADER_BYTES + payloadBytes)
  bytes.copy(batch, 0, header.position, header.position + BATCH_HEADER_BYTES)
  batch.writeInt32BE(batch.length - BATCH_LOG_OVERHEAD_BYTES, BATCH_FIELD_POSITIONS.batchLength)
  return batch
}

function joinRanges({ payload, ranges }: RetainedRecords): Buffer {
  let sizeBytes = 0
  for (let index = 0; index < ranges.length; index += 2)
    sizeBytes += rangeBoundaryAt(ranges, index + 1) - rangeBoundaryAt(ranges, index)
  const records = Buffer.allocUnsafe(sizeBytes)
  let position = 0
  for (let index = 0; index < ranges.length; index += 2) {
    const start = rangeBoundaryAt(ranges, index)
    let end = rangeBoundaryAt(ranges, index + 1)
    // Extend the range over adjacent records, so that they are copied in one call.
    while (index + 2 < ranges.length && rangeBoundaryAt(ranges, index + 2) === end) {
      index += 2
      end = rangeBoundaryAt(ranges, index + 1)
    }
    position += payload.copy(records, position, start, end)
  }
  assert(position === sizeBytes, 'the records fill the buffer')
  return records
}

/** Copies the records and adds `shiftMs` to their timestamp deltas. */
function shiftTimestamps({ payload, ranges }: RetainedRecords, shiftMs: Int64): Buffer {
  const cursor = new RecordCursor(payload, 0, payload.length)
  const recordLayouts: {
    readonly copyStart: number
    readonly copyEnd: number
    readonly timestampDelta: Int64
    readonly bodyBytes: number
  }[] = []
  let sizeBytes = 0
  for (let index = 0; index < ranges.length; index += 2) {
    cursor.position = rangeBoundaryAt(ranges, index)
    cursor.readVarint()
    cursor.skip(1)
    const timestampDelta = addInt64(cursor.readVarlong(), shiftMs)
    const remainingFieldsStart = cursor.position
    const recordEnd = rangeBoundaryAt(ranges, index + 1)
    const bodyBytes = 1 + varintSize(timestampDelta) + recordEnd - remainingFieldsStart
    recordLayouts.push({ copyStart: remainingFieldsStart, copyEnd: recordEnd, timestampDelta, bodyBytes })
    sizeBytes += varintSize(bodyBytes) + bodyBytes
  }
  const records = Buffer.allocUnsafe(sizeBytes)
  let position = 0
  for (const { copyStart, copyEnd, timestampDelta, bodyBytes } of recordLayouts) {
    position = writeVarint(records, position, bodyBytes)
    records[position] = 0
    position = writeVarint(records, position + 1, timestampDelta)
    position += payload.copy(records, position, copyStart, copyEnd)
  }
  assert(position === sizeBytes, 'the records fill the buffer')
  return records
}

function rangeBoundaryAt(ranges: readonly number[], index: number): number {
  return ranges[index] as number // The cast is safe, because callers pass only valid indexes.
}
