/**
 * Estimates the rate of topics over the last hour without reading records. The broker returns the first offset for a
 * timestamp, so the offsets at two times give the number of records between them.
 */
import type { KafkaClient } from '#broker'
import { RATE_POINTS, type TopicRates } from '#contract/topics'
import { LATEST, partitionKey, STATS_TIMEOUT_MS } from '../read-offsets.ts'

const HOUR_MS = 3_600_000

/** Maximum number of partitions to read for each topic. The other partitions are assumed to have the same rate. */
const MAX_SAMPLED_PARTITIONS = 4

/** Maximum number of requests that a leader receives at the same time. */
const MAX_PARALLEL_LOOKUPS = 5

interface SampledPartition {
  readonly topic: string
  readonly partition: number
}

/** Returns one row per name, in the requested order. The rates are null if the offsets could not be read. */
export async function readTopicRates(
  client: KafkaClient,
  names: readonly string[],
  options: { readonly nowMs: number; readonly signal: AbortSignal },
): Promise<TopicRates[]> {
  if (names.length === 0) return []
  const { nowMs, signal } = options
  const metadata = await client.metadata({ topics: names, signal })
  const topics = names.map((name) => {
    const partitions = metadata.topics.get(name)?.partitions.filter(({ leaderId }) => leaderId >= 0) ?? []
    const sampled = partitions
      .slice(0, MAX_SAMPLED_PARTITIONS)
      .map(({ partition }): SampledPartition => ({ topic: name, partition }))
    return { name, sampled, factor: partitions.length / Math.max(1, sampled.length) }
  })
  const offsetsAt = async (timestampMs: number, partitions: readonly SampledPartition[]) => {
    const found = await client.admin.listOffsets(
      partitions.map((one) => ({ ...one, timestampMs })),
      { signal, timeoutMs: STATS_TIMEOUT_MS },
    )
    return new Map(
      found.flatMap(({ topic, partition, offset, error }) =>
        error === null ? [[partitionKey({ topic, partition }), offset] as const] : [],
      ),
    )
  }
  const all = topics.flatMap(({ sampled }) => sampled)
  const [first, last] = await Promise.all([offsetsAt(nowMs - HOUR_MS, all), offsetsAt(LATEST, all)])
  // Most topics of a large cluster are idle, so skip their intermediate offset lookups.
  const active = all.filter(({ topic, partition }) => {
    const key = partitionKey({ topic, partition })
    return offsetOrEnd(first.get(key), last.get(key)) !== last.get(key)
  })
  const between: ReadonlyMap<string, number>[] = []
  for (let point = 1; point < RATE_POINTS; point += MAX_PARALLEL_LOOKUPS) {
    const count = active.length === 0 ? 0 : Math.min(MAX_PARALLEL_LOOKUPS, RATE_POINTS - point)
    const times = Array.from(
      { length: count },
      (_, index) => nowMs - HOUR_MS + ((point + index) * HOUR_MS) / RATE_POINTS,
    )
    between.push(...(await Promise.all(times.map((timeMs) => offsetsAt(timeMs, active)))))
  }
  return topics.map(({ name, sampled, factor }) => {
    const partitionOffsets = sampled.flatMap(({ partition }) => {
      const key = partitionKey({ topic: name, partition })
      const end = last.get(key)
      if (end === undefined || !first.has(key)) return []
      return [[first, ...between].map((offsets) => offsetOrEnd(offsets.get(key), end)).concat(end)]
    })
    return { name, recordsPerSec: partitionOffsets.length === 0 ? null : ratesOf(partitionOffsets, factor) }
  })
}

/** The broker returns -1 when no record has this timestamp or a later one. */
function offsetOrEnd(offset: number | undefined, end: number | undefined): number {
  return offset === undefined || offset < 0 ? (end ?? -1) : offset
}

/**
 * Returns the records per second between the offsets. `partitionOffsets` has the offsets of each partition at regular
 * intervals.
 */
export function ratesOf(partitionOffsets: readonly (readonly number[])[], factor: number): number[] {
  const seconds = HOUR_MS / 1_000 / RATE_POINTS
  return Array.from({ length: RATE_POINTS }, (_, point) => {
    const counts = partitionOffsets.map((offsets) =>
      Math.max(0, (offsets[point + 1] ?? offsets.at(-1) ?? 0) - (offsets[point] ?? offsets.at(-1) ?? 0)),
    )
    return (factor * counts.reduce((sum, count) => sum + count, 0)) / seconds
  })
}
