import type { TopicStats } from '#contract/topics'

export interface CountPrefix {
  /** The symbol to show before the number. Empty if the number is exact. */
  readonly symbol: '' | '≈' | '≥'
  /** Explains why the number is not exact. */
  readonly reason: string | undefined
}

/**
 * Returns the prefix that marks a record count as inexact. The count is too high if offsets have gaps, and too
 * low if partitions could not be read.
 */
export function recordCountPrefix({
  isPartial,
  isRecordCountExact,
}: Pick<TopicStats, 'isPartial' | 'isRecordCountExact'>): CountPrefix {
  if (isPartial && isRecordCountExact)
    return { symbol: '≥', reason: 'At least this many: some partitions could not be read' }
  if (isPartial)
    return {
      symbol: '≈',
      reason: 'Offsets have gaps, and some partitions could not be read: the number is an estimate',
    }
  if (isRecordCountExact) return { symbol: '', reason: undefined }
  return {
    symbol: '≈',
    reason: 'At most this many: compaction removes records, and transaction markers occupy offsets',
  }
}
