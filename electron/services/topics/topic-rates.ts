/**
 * Estimates the produce rate of topics over the last hour without reading records. ListOffsets returns the first offset
 * at or after a timestamp, so the difference between the offsets for two timestamps is the number of records in that
 * interval.
 */

import pMap from 'p-map'
import { HOUR_MS, partitionKey } from '#broker/base'
import type { KafkaClient, TopicPartition } from '#broker/client'
import { LATEST_TIMESTAMP } from '#broker/protocol'
import { RATE_POINTS, type TopicRates } from '#contract/kafka/topics'
import { STATS_TIMEOUT_MS, withFollowers } from '../../engines/cluster/index.ts'

/** Maximum number of partitions to read for each topic. The other partitions are assumed to have the same rate. */
const MAX_SAMPLED_PARTITIONS = 4

/** Maximum number of concurrent ListOffsets requests per leader. */
const MAX_PARALLEL_LOOKUPS = 5

/** Returns one entry per topic name, in the requested order. The rates are null if the offsets could not be read. */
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
    const sampledPartitions = partitions
      .slice(0, MAX_SAMPLED_PARTITIONS)
      .map(({ partition }): TopicPartition => ({ topic: name, partition }))
    return { name, sampledPartitions, scaleFactor: partitions.length / Math.max(1, sampledPartitions.length) }
  })
  const listOffsetsAt = async (timestampMs: number, partitions: readonly TopicPartition[]) => {
    const listedOffsets = await withFollowers(client).admin.listOffsets(
      partitions.map((topicPartition) => ({ ...topicPartition, timestampMs })),
      { signal, timeoutMs: STATS_TIMEOUT_MS },
    )
    return new Map(
      listedOffsets.flatMap(({ topic, partition, offset, error }) =>
        error === null ? [[partitionKey({ topic, partition }), offset] as const] : [],
      ),
    )
  }
  const allPartitions = topics.flatMap(({ sampledPartitions }) => sampledPartitions)
  const [hourAgoOffsets, endOffsets] = await Promise.all([
    listOffsetsAt(nowMs - HOUR_MS, allPartitions),
    listOffsetsAt(LATEST_TIMESTAMP, allPartitions),
  ])
  // Most topics of a large cluster are idle, so look up the intermediate offsets only for partitions that received
  // records in the last hour.
  const activePartitions = allPartitions.filter(({ topic, partition }) => {
    const key = partitionKey({ topic, partition })
    return offsetOrEnd(hourAgoOffsets.get(key), endOffsets.get(key)) !== endOffsets.get(key)
  })
  const timestampsMs = Array.from(
    { length: activePartitions.length === 0 ? 0 : RATE_POINTS - 1 },
    (_, index) => nowMs - HOUR_MS + ((index + 1) * HOUR_MS) / RATE_POINTS,
  )
  const intermediateOffsets = await pMap(timestampsMs, (timeMs) => listOffsetsAt(timeMs, activePartitions), {
    concurrency: MAX_PARALLEL_LOOKUPS,
  })
  return topics.map(({ name, sampledPartitions, scaleFactor }) => {
    const partitionOffsets = sampledPartitions.flatMap(({ partition }) => {
      const key = partitionKey({ topic: name, partition })
      const endOffset = endOffsets.get(key)
      if (endOffset === undefined || !hourAgoOffsets.has(key)) return []
      return [
        [hourAgoOffsets, ...intermediateOffsets]
          .map((offsets) => offsetOrEnd(offsets.get(key), endOffset))
          .concat(endOffset),
      ]
    })
    return {
      name,
      recordsPerSec:
        partitionOffsets.length < Math.max(1, sampledPartitions.length)
          ? null
          : computeRates(partitionOffsets, scaleFactor),
    }
  })
}

/**
 * Returns `offset`, or the end offset if `offset` is missing or -1. ListOffsets returns -1 if there is no record at or
 * after the requested timestamp.
 */
function offsetOrEnd(offset: number | undefined, endOffset: number | undefined): number {
  return offset === undefined || offset < 0 ? (endOffset ?? -1) : offset
}

/**
 * Returns the records per second for each interval. `partitionOffsets` contains the offsets of each sampled partition
 * at the interval boundaries.
 */
export function computeRates(
  partitionOffsets: readonly (readonly number[])[],
  scaleFactor: number,
): number[] {
  const intervalSeconds = HOUR_MS / 1_000 / RATE_POINTS
  return Array.from({ length: RATE_POINTS }, (_, point) => {
    const counts = partitionOffsets.map((offsets) =>
      Math.max(0, (offsets[point + 1] ?? offsets.at(-1) ?? 0) - (offsets[point] ?? offsets.at(-1) ?? 0)),
    )
    return (scaleFactor * counts.reduce((sum, count) => sum + count, 0)) / intervalSeconds
  })
}
