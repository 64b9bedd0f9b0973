/**
 * Producers set the timestamps, so a record of a period can lie anywhere after the first one. Kafka cannot search for
 * the last such record, so Loupe reads the log. A range stays contiguous, and includes the newer records in between.
 */
import type { RecordView } from '#broker/protocol'
import type { ExactCopySpec } from '#contract/kafka/exact-copy'
import { listRecords, type OffsetRange } from './edit-batch.ts'
import type { Reading, SourceLog } from './source-log.ts'

export interface SearchedRange extends OffsetRange {
  readonly log: SourceLog
  readonly position: number | null
  /** The offsets before and after the range that can contain records of the period. */
  readonly unsearched: readonly OffsetRange[]
}

interface Search {
  readonly period: NonNullable<ExactCopySpec['period']>
  /** Is shared by all partitions, and changed in place. */
  readonly budget: { sizeBytes: number }
  readonly onSearched?: (offsetCount: number) => void
}

/** Returns the range, widened to all records of the period that it finds within the budget. */
export async function searchPeriod<Range extends SearchedRange>(
  reading: Reading,
  range: Range,
  { period: { fromMs, toMs }, budget, onSearched }: Search,
): Promise<Range> {
  if (range.unsearched.length === 0) return range
  const { log } = range
  const endMs = toMs ?? Number.POSITIVE_INFINITY
  const isInPeriod = ({ timestampMs }: RecordView) => timestampMs >= fromMs && timestampMs < endMs
  let { startOffset, endOffset } = range
  const unsearched: OffsetRange[] = []
  for (const span of range.unsearched) {
    let fromOffset = span.startOffset
    while (fromOffset < span.endOffset && budget.sizeBytes > 0) {
      reading.signal.throwIfAborted()
      const chunk = await log.readRetained(reading, { fromOffset, toOffset: span.endOffset })
      const rest = { ...span, startOffset: fromOffset }
      const records = chunk.batches
        .filter(({ header }) => header.maxTimestampMs >= fromMs)
        .flatMap((batch) => listRecords(batch, rest).filter(isInPeriod))
      startOffset = Math.min(startOffset, records[0]?.offset ?? startOffset)
      endOffset = Math.max(endOffset, (records.at(-1)?.offset ?? -1) + 1)
      // The broker's clock gives the timestamps in the order of the log.
      const last = chunk.batches.at(-1)?.header
      const isOrdered =
        log.topic.usesAppendTime && last?.timestampType === 'LogAppendTime' && last.maxTimestampMs >= endMs
      const isInRange = fromOffset < range.startOffset && startOffset < range.startOffset
      const nextOffset = isOrdered || isInRange ? span.endOffset : Math.min(chunk.nextOffset, span.endOffset)
      onSearched?.(nextOffset - fromOffset)
      budget.sizeBytes -= chunk.sizeBytes
      fromOffset = nextOffset
    }
    if (fromOffset < span.endOffset) unsearched.push({ ...span, startOffset: fromOffset })
  }
  return { ...range, startOffset, endOffset, position: startOffset, unsearched }
}

export function countOffsets(ranges: readonly OffsetRange[]): number {
  return ranges.reduce((sum, { startOffset, endOffset }) => sum + endOffset - startOffset, 0)
}
