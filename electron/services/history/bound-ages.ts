/** Tells how old the next record of a group is at least. It needs only the right to describe the topic. */

import { MINUTE_MS, partitionKey } from '#broker/base'
import type { TopicPartition } from '#broker/client'
import { type ClusterView, withFollowers } from '../../engines/cluster/index.ts'

/** Each costs one request to each leader. */
const AGES_MS = [1, 5, 15, 30, 60, 120, 240, 480, 1_440, 10_080].map((minutes) => minutes * MINUTE_MS)

/** A record is older than a time if the first record since that time comes after it. Returns 0 if no age is proven. */
export async function boundAges(
  client: ClusterView,
  positions: readonly (TopicPartition & { readonly offset: number })[],
  { nowMs, signal }: { readonly nowMs: number; readonly signal: AbortSignal },
): Promise<number[]> {
  if (positions.length === 0) return []
  const partitions = [...new Map(positions.map((row) => [partitionKey(row), row])).values()]
  const firstOffsets = await Promise.all(
    AGES_MS.map(async (ageMs) => {
      const timestampMs = Math.floor(nowMs - ageMs)
      const queries = partitions.map(({ topic, partition }) => ({ topic, partition, timestampMs }))
      const rows = await withFollowers(client).admin.listOffsets(queries, {
        signal,
        isolation: 'readUncommitted',
      })
      const found = rows.filter(({ error }) => error === null)
      return new Map(found.map((row) => [partitionKey(row), row.offset < 0 ? Infinity : row.offset]))
    }),
  )
  return positions.map(
    (row) =>
      AGES_MS.findLast((_, index) => (firstOffsets[index]?.get(partitionKey(row)) ?? 0) > row.offset) ?? 0,
  )
}
