/** Estimates how many unread records have each schema version, from samples of the records. */

/** Maximum total number of sampled records. All consumer groups of a subject share this limit. */
const MAX_SAMPLES = 96

/** The unread offsets of a partition, from `startOffset` (inclusive) to `endOffset` (exclusive). */
export interface UnreadRange {
  readonly topic: string
  readonly partition: number
  readonly startOffset: number
  readonly endOffset: number
}

export interface Sample {
  readonly topic: string
  readonly partition: number
  readonly offset: number
  /** Null if the record does not use a schema of this subject. */
  readonly version: number | null
}

/**
 * Returns the offsets to sample. They are evenly spaced in each partition, because the schema version usually increases
 * with the offset. All consumer groups use the same samples. If there are too many partitions, only those with the
 * highest lag are sampled.
 */
export function planSamples(ranges: readonly UnreadRange[]): readonly Omit<Sample, 'version'>[] {
  const rangeByPartition = new Map<string, UnreadRange>()
  for (const range of ranges) {
    const key = `${range.topic}/${range.partition}`
    const mergedRange = rangeByPartition.get(key) ?? range
    rangeByPartition.set(key, {
      ...range,
      startOffset: Math.min(mergedRange.startOffset, range.startOffset),
      endOffset: Math.max(mergedRange.endOffset, range.endOffset),
    })
  }
  const largestRanges = [...rangeByPartition.values()]
    .sort((a, b) => b.endOffset - b.startOffset - (a.endOffset - a.startOffset))
    .slice(0, MAX_SAMPLES)
  const countPerPartition = Math.floor(MAX_SAMPLES / Math.max(1, largestRanges.length))
  return largestRanges.flatMap(({ topic, partition, startOffset, endOffset }) => {
    const count = Math.min(countPerPartition, endOffset - startOffset)
    return Array.from({ length: count }, (_, index) => ({
      topic,
      partition,
      offset: startOffset + Math.floor((index * (endOffset - startOffset)) / count),
    }))
  })
}

/**
 * Estimates the number of unread records per schema version. Assumes that all records between two samples have the
 * version of the earlier sample. Returns the newest version first. If all samples have a version, the counts add up to
 * the lag, apart from rounding.
 */
export function estimateVersions(
  { ranges, lagRecords }: { readonly ranges: readonly UnreadRange[]; readonly lagRecords: number },
  samples: readonly Sample[],
): { version: number; records: number }[] {
  const offsetCountByVersion = new Map<number | null, number>()
  for (const { topic, partition, startOffset, endOffset } of ranges) {
    const partitionSamples = samples
      .filter((sample) => sample.topic === topic && sample.partition === partition)
      .toSorted((a, b) => a.offset - b.offset)
    for (const [index, { offset, version }] of partitionSamples.entries()) {
      const start = Math.max(startOffset, index === 0 ? startOffset : offset)
      const end = Math.min(endOffset, partitionSamples[index + 1]?.offset ?? endOffset)
      if (end > start)
        offsetCountByVersion.set(version, (offsetCountByVersion.get(version) ?? 0) + end - start)
    }
  }
  const total = [...offsetCountByVersion.values()].reduce((sum, offsetCount) => sum + offsetCount, 0)
  return [...offsetCountByVersion]
    .flatMap(([version, offsetCount]) =>
      version === null ? [] : [{ version, records: Math.round((offsetCount / total) * lagRecords) }],
    )
    .sort((a, b) => b.version - a.version)
}
