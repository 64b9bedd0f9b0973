/** Computes the offset ranges of fetched record batches, and selects the batches that contain acquired records. */
import { splitBatches } from '../../protocol/index.ts'
import type { AcquiredRange, BatchSpan } from './ranges.ts'

const NO_RECORDS = Buffer.alloc(0)

/**
 * Returns the offset ranges of complete batches, starting at `fetchOffset`. An offset gap between two batches counts as
 * part of the later batch.
 */
export function findBatchSpans(records: Buffer, fetchOffset: number): BatchSpan[] {
  const spans: BatchSpan[] = []
  let nextOffset = fetchOffset
  for (const { lastOffset } of splitBatches(records, 'tolerant')) {
    if (lastOffset < nextOffset) continue
    spans.push({ first: nextOffset, last: lastOffset })
    nextOffset = lastOffset + 1
  }
  return spans
}

/** Returns the smallest slice of whole batches in `records` that contains all acquired offsets. */
export function sliceAcquiredBatches(records: Buffer, ranges: readonly AcquiredRange[]): Buffer {
  const first = ranges[0]?.first ?? 0
  const last = ranges.at(-1)?.last ?? -1
  const batches = splitBatches(records, 'tolerant').filter(
    (batch) => batch.lastOffset >= first && batch.baseOffset <= last,
  )
  const firstBatch = batches[0]
  const lastBatch = batches.at(-1)
  return firstBatch === undefined || lastBatch === undefined
    ? NO_RECORDS
    : records.subarray(firstBatch.position, lastBatch.position + lastBatch.sizeBytes)
}

/** Returns the parts of `range` that overlap none of `spans`. `spans` must be sorted by offset. */
export function subtractSpans(range: AcquiredRange, spans: readonly BatchSpan[]): AcquiredRange[] {
  const remainingRanges: AcquiredRange[] = []
  let first = range.first
  for (const span of spans) {
    if (span.last < first || span.first > range.last) continue
    if (span.first > first) remainingRanges.push({ ...range, first, last: span.first - 1 })
    first = span.last + 1
  }
  if (first <= range.last) remainingRanges.push({ ...range, first })
  return remainingRanges
}
