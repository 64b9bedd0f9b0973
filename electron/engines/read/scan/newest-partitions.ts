/**
 * Lets a scan of the newest records start with the partitions that have them. A fetch brings at least one batch, which can be a
 * megabyte, so a page that reads each of 200 partitions takes half a minute over a VPN. The highest timestamp of a partition
 * (KIP-734) is a bound for all its rows, also if timestamps are out of order, so the rows and their order do not change.
 */

import { MIB, partitionKey } from '#broker/base'
import { int64FromJson, KafkaError, MAX_TIMESTAMP } from '#broker/protocol'
import type { OffsetSource } from '../../cluster/index.ts'
import type { TopicPlan } from '../scan-ranges.ts'
import type { PartitionCursor } from './scan-cursor.ts'

/** With fewer partitions, the round trip of the lookup costs more than it can save. */
const MIN_PARTITIONS = 17
const LOOKUP_TIMEOUT_MS = 4_000
/** The partitions that are read before the merge needs them: at first, by the size of their batches, and for each that was read. */
const OPEN_LIMITS = { count: 6, sizeBytes: 3 * MIB, growthFactor: 8 }

/** Adds the highest timestamp to each range for which the broker tells it. The ends of the ranges must be known before. */
export async function addMaxTimestamps(
  client: OffsetSource,
  plans: readonly TopicPlan[],
  signal: AbortSignal,
): Promise<readonly TopicPlan[]> {
  const queries = plans.flatMap(({ input: { topic }, plan }) =>
    plan.ranges
      .filter(({ from, to }) => from < to)
      .map(({ partition }) => ({ topic, partition, timestampMs: MAX_TIMESTAMP })),
  )
  if (queries.length < MIN_PARTITIONS) return plans
  const results = await client.admin
    .listOffsets(queries, { signal, timeoutMs: LOOKUP_TIMEOUT_MS, isolation: 'readUncommitted' })
    .catch((error: unknown) => {
      if (error instanceof KafkaError) return [] // all partitions are then read
      throw error
    })
  const known = results.filter(({ error, timestampMs }) => error === null && timestampMs >= 0)
  const bounds = new Map(known.map((result) => [partitionKey(result), result.timestampMs]))
  return plans.map((each) => {
    const ranges = each.plan.ranges.map((range) => ({
      ...range,
      maxTimestampMs:
        bounds.get(partitionKey({ ...range, topic: each.input.topic })) ?? Number.POSITIVE_INFINITY,
    }))
    return { ...each, plan: { ...each.plan, ranges } }
  })
}

/** Starts the next partitions, as far as the merge will soon need them. `batchBytes` is 0 before the first batch. */
export function releaseNewest(cursors: readonly PartitionCursor[], batchBytes: number): void {
  // A filter has rejected a whole window, so the search will need all. Or a broker fails, which must not cost its time twice.
  const needsAll = cursors.some(
    (cursor) =>
      (cursor.lastReadTimestampMs !== null && cursor.matchedRecords === 0) ||
      cursor.reader.failingSinceMs !== null,
  )
  const toBound = ({ maxTimestampMs }: PartitionCursor) => Math.min(Number.MAX_VALUE, Number(maxTimestampMs))
  const waiting = cursors
    .filter(({ isHeld, isReading }) => isHeld && isReading)
    .sort((left, right) => toBound(right) - toBound(left) || right.partition - left.partition)
  const nextMs = waiting[0]?.maxTimestampMs
  if (nextMs === undefined) return
  const comesEarlier = ({ isHeld, isReading, rows, lastReadTimestampMs }: PartitionCursor) =>
    rows.last === undefined
      ? !isHeld && isReading && lastReadTimestampMs === null
      : int64FromJson(rows.last.row.timestampMs) > nextMs
  const { count, sizeBytes, growthFactor } = OPEN_LIMITS
  const readCount = cursors.filter(({ lastReadTimestampMs }) => lastReadTimestampMs !== null).length
  const limit = Math.max(count, Math.min(growthFactor * readCount, sizeBytes / Math.max(1, batchBytes)))
  const freeCount = needsAll ? waiting.length : limit - cursors.filter(comesEarlier).length
  for (const cursor of waiting.slice(0, Math.max(0, freeCount))) cursor.isHeld = false
}
