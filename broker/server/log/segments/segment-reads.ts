import { forEachRecord, type Int64 } from '../../../protocol/index.ts'
import type { ReadOptions, ReadResult, TimestampedOffset } from '../log-types.ts'
import type { LocatedBatch, Segment } from './segment.ts'

/** Reads segment files by offset and by timestamp. */

/** The result of a read without records. */
export const EMPTY_READ_RESULT: ReadResult = { records: Buffer.alloc(0), firstOffset: -1 }

/**
 * Reads batches of one segment, starting with the batch that contains `fetchOffset`. Returns null when the
 * segment ends before `fetchOffset`.
 * @throws DiskError, KafkaError CORRUPT_MESSAGE.
 */
export function readSegment(segment: Segment, options: ReadOptions): ReadResult | null {
  const startBatch = segment.locateOffset(options.fetchOffset)
  if (startBatch === null) return null
  const { position, header } = startBatch
  if (header.baseOffset >= options.upperBoundOffset) return EMPTY_READ_RESULT
  const readEndPosition = findEndPosition(segment, options.upperBoundOffset)
  const maxReadBytes = options.minOneMessage ? Math.max(options.maxBytes, header.sizeBytes) : options.maxBytes
  if (header.sizeBytes > maxReadBytes || readEndPosition <= position) return EMPTY_READ_RESULT
  const records = segment.read(
    { position, length: Math.min(maxReadBytes, readEndPosition - position) },
    options.allocate,
  )
  if (position + records.length < readEndPosition) segment.rememberCutOffBatch(records, position)
  return { records, firstOffset: header.baseOffset }
}

/**
 * Returns the first record of the segment whose timestamp is at least `timestampMs` and whose offset is at least
 * `fromOffset`, or null.
 * @throws DiskError, KafkaError CORRUPT_MESSAGE.
 */
export function findRecordByTimestamp(
  segment: Segment,
  timestampMs: Int64,
  fromOffset: number,
): TimestampedOffset | null {
  let searchStartOffset = fromOffset
  for (;;) {
    const startBatch = segment.locateTimestamp(timestampMs, searchStartOffset)
    if (startBatch === null) return null
    const record = findInBatch(
      segment,
      startBatch,
      (recordTimestampMs, offset) => recordTimestampMs >= timestampMs && offset >= fromOffset,
    )
    if (record !== null) return record
    searchStartOffset = startBatch.header.lastOffset + 1
  }
}

/** Returns the largest timestamp from `fromOffset` to the end of its batch, or -1. @throws DiskError, KafkaError. */
export function maxTimestampInRestOfBatch(segment: Segment, fromOffset: number): Int64 {
  const batch = segment.locateOffset(fromOffset)
  if (batch === null) return -1
  let maxMs: Int64 = -1
  findInBatch(segment, batch, (timestampMs, offset) => {
    if (offset >= fromOffset && timestampMs > maxMs) maxMs = timestampMs
    return false
  })
  return maxMs
}

/**
 * Returns the position of the first batch whose last offset is at or above `upperBoundOffset`, or the segment size if
 * there is no such batch.
 */
function findEndPosition(segment: Segment, upperBoundOffset: number): number {
  if (upperBoundOffset >= segment.nextOffset) return segment.sizeBytes
  return segment.locateOffset(upperBoundOffset)?.position ?? segment.sizeBytes
}

function findInBatch(
  segment: Segment,
  { header, position }: LocatedBatch,
  condition: (timestampMs: Int64, offset: number) => boolean,
): TimestampedOffset | null {
  const bytes = segment.read({ position, length: header.sizeBytes })
  let record: TimestampedOffset | null = null
  forEachRecord(bytes, { ...header, position: 0 }, ({ timestampMs, offset }) => {
    if (!condition(timestampMs, offset)) return true
    record = { offset, timestampMs, leaderEpoch: header.partitionLeaderEpoch }
    return false
  })
  return record
}
