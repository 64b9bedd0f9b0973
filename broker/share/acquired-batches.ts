/** Converts batches of the log to offset ranges, and acquired ranges to batches. */
import { splitBatches } from '../wire/record-batch.ts'
import type { AcquiredRange, BatchSpan } from './ranges.ts'

const NO_RECORDS = Buffer.alloc(0)

/**
 * Returns the offset ranges of complete batches, starting at `fetchOffset`. An offset gap between two batches counts as
 * part of the later batch.
 */
export function spansOf(records: Buffer, fetchOffset: number): BatchSpan[] {
  const spans: BatchSpan[] = []
  let next = fetchOffset
  for (const { lastOffset } of splitBatches(records, 'tolerant')) {
    if (lastOffset < next) continue
    spans.push({ first: next, last: lastOffset })
    next = lastOffset + 1
  }
  return spans
}

/** The part of `records` that contains the acquired ranges. */
export function batchesAround(records: Buffer, ranges: readonly AcquiredRange[]): Buffer {
  const first = ranges[0]?.first ?? 0
  const last = ranges.at(-1)?.last ?? -1
  const batches = splitBatches(records, 'tolerant').filter(
    (batch) => batch.lastOffset >= first && batch.baseOffset <= last,
  )
  const begin = batches[0]
  const end = batches.at(-1)
  return begin === undefined || end === undefined
    ? NO_RECORDS
    : records.subarray(begin.position, end.position + end.sizeBytes)
}

/** Returns the parts of a range that are outside all spans. The spans are in order. */
export function partsOutside(range: AcquiredRange, spans: readonly BatchSpan[]): AcquiredRange[] {
  const parts: AcquiredRange[] = []
  let first = range.first
  for (const span of spans) {
    if (span.last < first || span.first > range.last) continue
    if (span.first > first) parts.push({ ...range, first, last: span.first - 1 })
    first = span.last + 1
  }
  if (first <= range.last) parts.push({ ...range, first })
  return parts
}
