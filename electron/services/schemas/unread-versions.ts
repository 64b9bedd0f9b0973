/** Estimates how many unread records have each schema version, from samples of the records. */

/** Maximum total number of sampled records. All consumer groups of a subject share this limit. */
const MAX_SAMPLES = 96

/** The offsets from `from` (inclusive) to `to` (exclusive). */
export interface UnreadRange {
  readonly topic: string
  readonly partition: number
  readonly from: number
  readonly to: number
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
 * with the offset. All groups share the same samples. If there are too many partitions, only those with the highest lag
 * are sampled.
 */
export function planSamples(ranges: readonly UnreadRange[]): readonly Omit<Sample, 'version'>[] {
  const rangeByPartition = new Map<string, UnreadRange>()
  for (const range of ranges) {
    const key = `${range.topic}/${range.partition}`
    const mergedRange = rangeByPartition.get(key) ?? range
    rangeByPartition.set(key, {
      ...range,
      from: Math.min(mergedRange.from, range.from),
      to: Math.max(mergedRange.to, range.to),
    })
  }
  const largestRanges = [...rangeByPartition.values()]
    .sort((a, b) => b.to - b.from - (a.to - a.from))
    .slice(0, MAX_SAMPLES)
  const countPerPartition = Math.floor(MAX_SAMPLES / Math.max(1, largestRanges.length))
  return largestRanges.flatMap(({ topic, partition, from, to }) => {
    const count = Math.min(countPerPartition, to - from)
    return Array.from({ length: count }, (_, index) => ({
      topic,
      partition,
      offset: from + Math.floor((index * (to - from)) / count),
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
  for (const { topic, partition, from, to } of ranges) {
    const partitionSamples = samples
      .filter((sample) => sample.topic === topic && sample.partition === partition)
      .toSorted((a, b) => a.offset - b.offset)
    for (const [index, { offset, version }] of partitionSamples.entries()) {
      const start = Math.max(from, index === 0 ? from : offset)
      const end = Math.min(to, partitionSamples[index + 1]?.offset ?? to)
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
