/** Estimates how many unread records have each schema version, from samples of the records. */

/** Maximum number of samples for all groups of a subject. */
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
 * Returns the offsets to sample. They are evenly spaced in each partition, because versions usually change in order.
 * Groups share the samples. If there are too many partitions, samples those with the highest lag.
 */
export function planSamples(ranges: readonly UnreadRange[]): readonly Omit<Sample, 'version'>[] {
  const byPartition = new Map<string, UnreadRange>()
  for (const range of ranges) {
    const key = `${range.topic}/${range.partition}`
    const mergedRange = byPartition.get(key) ?? range
    byPartition.set(key, {
      ...range,
      from: Math.min(mergedRange.from, range.from),
      to: Math.max(mergedRange.to, range.to),
    })
  }
  const largest = [...byPartition.values()]
    .sort((a, b) => b.to - b.from - (a.to - a.from))
    .slice(0, MAX_SAMPLES)
  const countPerPartition = Math.floor(MAX_SAMPLES / Math.max(1, largest.length))
  return largest.flatMap(({ topic, partition, from, to }) => {
    const count = Math.min(countPerPartition, to - from)
    return Array.from({ length: count }, (_, index) => ({
      topic,
      partition,
      offset: from + Math.floor((index * (to - from)) / count),
    }))
  })
}

/**
 * Assumes that all records between two samples have the version of the earlier one. Returns the newest version first.
 * The numbers add up to the lag if all samples have a version.
 */
export function estimateVersions(
  { ranges, lagRecords }: { readonly ranges: readonly UnreadRange[]; readonly lagRecords: number },
  samples: readonly Sample[],
): { version: number; records: number }[] {
  const weights = new Map<number | null, number>()
  for (const { topic, partition, from, to } of ranges) {
    const partitionSamples = samples
      .filter((sample) => sample.topic === topic && sample.partition === partition)
      .toSorted((a, b) => a.offset - b.offset)
    for (const [index, { offset, version }] of partitionSamples.entries()) {
      const start = Math.max(from, index === 0 ? from : offset)
      const end = Math.min(to, partitionSamples[index + 1]?.offset ?? to)
      if (end > start) weights.set(version, (weights.get(version) ?? 0) + end - start)
    }
  }
  const total = [...weights.values()].reduce((sum, weight) => sum + weight, 0)
  return [...weights]
    .flatMap(([version, weight]) =>
      version === null ? [] : [{ version, records: Math.round((weight / total) * lagRecords) }],
    )
    .sort((a, b) => b.version - a.version)
}
