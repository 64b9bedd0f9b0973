import type { TopicStats } from '#contract/topics'

export interface CountMark {
  /** A sign before the number. Empty if the number is exact. */
  readonly mark: '' | '≈' | '≥'
  /** Explanation of the mark. */
  readonly reason: string | undefined
}

/**
 * Returns the prefix that marks an inexact record count. The count is too high if offsets have gaps, and too low if
 * partitions could not be read.
 */
export function recordCountMark({
  isPartial,
  isRecordCountExact,
}: Pick<TopicStats, 'isPartial' | 'isRecordCountExact'>): CountMark {
  if (isPartial && isRecordCountExact)
    return { mark: '≥', reason: 'At least this many: some partitions could not be read' }
  if (isPartial)
    return {
      mark: '≈',
      reason: 'Offsets have gaps, and some partitions could not be read: the number is an estimate',
    }
  if (isRecordCountExact) return { mark: '', reason: undefined }
  return {
    mark: '≈',
    reason: 'At most this many: compaction removes records, and transaction markers use offsets',
  }
}
