/**
 * Finds out whether a peak of the hourly bars comes from timestamps that are out of order. Kafka finds the first record at or after a
 * time, so all records after the highest timestamp of a log fall into its hour. In an ordered log, next to none follow it.
 */

import { KafkaError, type TopicPartition } from '#broker'
import { withFollowers } from '../shared/cluster/followers.ts'
import type { OffsetSource } from '../shared/cluster/outage.ts'
import { LOOKUP_TIMEOUT_MS } from '../shared/offsets/offsets-at-times.ts'

const MAX_TIMESTAMP = -3
/** A bar is a peak if it has this many times the mean of the filled bars, of which there must be some. */
const PEAK_FACTOR = 1.5
const MIN_FILLED_BARS = 3
/** Fewer records can share the highest timestamp. */
const MIN_LATER_OFFSETS = 100
/** The part of the peak that must follow the highest timestamp. */
const MIN_LATER_SHARE = 0.25

export interface CountedLog extends TopicPartition {
  readonly endOffset: number
  readonly counts: readonly number[]
}

/** Sends a request only if a log has a peak. A broker before Kafka 3.0 cannot tell. */
export async function findDisorderedLogs<Log extends CountedLog>(
  client: OffsetSource,
  logs: readonly Log[],
  signal: AbortSignal,
): Promise<Log[]> {
  const suspects = logs.filter(({ counts }) => {
    const filled = counts.filter((count) => count > 0)
    const mean = filled.reduce((sum, count) => sum + count, 0) / filled.length
    return (
      filled.length >= MIN_FILLED_BARS &&
      Math.max(...filled) >= Math.max(MIN_LATER_OFFSETS, PEAK_FACTOR * mean)
    )
  })
  if (suspects.length === 0) return []
  const queries = suspects.map(({ topic, partition }) => ({ topic, partition, timestampMs: MAX_TIMESTAMP }))
  const results = await withFollowers(client)
    .admin.listOffsets(queries, { signal, isolation: 'readUncommitted', timeoutMs: LOOKUP_TIMEOUT_MS })
    .catch((error: unknown) => {
      if (error instanceof KafkaError) return [] // the bars stay without a mark
      throw error
    })
  return suspects.filter(({ endOffset, counts }, index) => {
    const offset = results[index]?.offset ?? -1
    return (
      offset >= 0 && endOffset - offset >= Math.max(MIN_LATER_OFFSETS, MIN_LATER_SHARE * Math.max(...counts))
    )
  })
}
