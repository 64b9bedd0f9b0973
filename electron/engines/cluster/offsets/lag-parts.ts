/**
 * Finds the part of a lag for which no record waits. Kafka's lag is a difference of offsets, so it also counts records
 * that retention has deleted, and the marker that ends a transaction. Only a group that stands still can have such a
 * lag for long, so the others are not examined.
 */

import { BoundedCache, MIB, MINUTE_MS, partitionKey } from '#broker/base'
import { EARLIEST_TIMESTAMP } from '#broker/protocol'
import type { ClusterView } from '../view/cluster-view.ts'
import { withFollowers } from '../view/followers.ts'
import { countRecords } from './count-records.ts'
import { readOffsets } from './read-offsets.ts'

/** A larger lag is taken to hold records. On a remote cluster, only a few markers are worth a fetch. */
const MAX_EXAMINED_LAG = { local: 10_000, remote: 8 } as const
const MAX_FETCHED_PARTITIONS = 64
const MAX_FETCHED_BYTES = { local: 8 * MIB, remote: MIB / 4 } as const
const MAX_REMEMBERED_POSITIONS = 50_000
/** Retention runs every five minutes by default, so a remote cluster is not asked for log starts more often. */
const REMOTE_START_MAX_AGE_MS = 5 * MINUTE_MS

/** Where a group with a lag is in one partition. */
export interface LagPosition {
  readonly topic: string
  readonly partition: number
  readonly committedOffset: number
  readonly endOffset: number
  /** If it is absent, it is looked up. */
  readonly startOffset?: number | undefined
  /** If false, the position counts as standing from the second time that it is seen. */
  readonly isStanding: boolean
}

/** The first offsets of a lag, which are deleted, and the next ones, which hold no committed record. */
export interface LagParts {
  readonly deletedCount: number
  readonly emptyCount: number
}

interface Memory {
  readonly logStarts: BoundedCache<string, { readonly offset: number; readonly readAtMs: number }>
  /**
   * By topic id, partition and offset. No committed record lies from that offset to `emptyUntil`. `examinedEnd` is the
   * end of the log at the last fetch, or null before the first. `isAtRecord` is true if a committed record follows.
   */
  readonly positions: BoundedCache<
    string,
    { emptyUntil: number; examinedEnd: number | null; isAtRecord: boolean }
  >
}

const memories = new WeakMap<ClusterView, Memory>()

/** Returns the parts that are known, for each position. A part that cannot be examined is 0. */
export async function findLagParts(
  client: ClusterView,
  positions: readonly LagPosition[],
  { nowMs, signal }: { readonly nowMs: number; readonly signal: AbortSignal },
): Promise<LagParts[]> {
  if (positions.length === 0) return []
  const memory = memories.get(client) ?? {
    logStarts: new BoundedCache(MAX_REMEMBERED_POSITIONS),
    positions: new BoundedCache(MAX_REMEMBERED_POSITIONS),
  }
  memories.set(client, memory)
  const place = client.link === null ? 'local' : 'remote'
  const { topics } = await client.metadata({
    topics: [...new Set(positions.map(({ topic }) => topic))],
    signal,
  })
  // A topic that was created again has other records at the same offsets.
  const keyOf = (position: LagPosition) => `${topics.get(position.topic)?.topicId} ${partitionKey(position)}`
  const oldestMs = place === 'local' ? nowMs : nowMs - REMOTE_START_MAX_AGE_MS
  const lookups = positions.filter(
    (each) =>
      each.startOffset === undefined && (memory.logStarts.get(keyOf(each))?.readAtMs ?? -1) < oldestMs,
  )
  const uniqueLookups = [...new Map(lookups.map((each) => [keyOf(each), each]))]
  const requests = uniqueLookups.map(([, { topic, partition }]) => ({
    topic,
    partition,
    timestampMs: EARLIEST_TIMESTAMP,
  }))
  for (const [index, { offset, error }] of (
    await readOffsets(withFollowers(client), requests, signal)
  ).entries())
    if (error === null) memory.logStarts.set(uniqueLookups[index]?.[0] ?? '', { offset, readAtMs: nowMs })

  const rows = positions.map((position) => {
    const startOffset = position.startOffset ?? memory.logStarts.get(keyOf(position))?.offset ?? 0
    const from = Math.min(position.endOffset, Math.max(position.committedOffset, startOffset))
    const key = `${keyOf(position)} ${from}`
    const isStanding = position.isStanding || memory.positions.has(key)
    const known = memory.positions.getOrCreate(key, () => ({
      emptyUntil: from,
      examinedEnd: null,
      isAtRecord: false,
    }))
    return { ...position, from, isStanding, known }
  })
  // A fetch that has failed, or has stopped at an open transaction, is repeated when the log has grown.
  const unexamined = rows.filter(
    ({ isStanding, endOffset, known }) =>
      isStanding &&
      !known.isAtRecord &&
      known.examinedEnd !== endOffset &&
      known.emptyUntil < endOffset &&
      endOffset - known.emptyUntil <= MAX_EXAMINED_LAG[place],
  )
  const fetched = [...new Map(unexamined.map((row) => [partitionKey(row), row])).values()].slice(
    0,
    MAX_FETCHED_PARTITIONS,
  )
  const counts = await countRecords(
    client,
    fetched.map(({ topic, partition, known, endOffset }) => ({
      topic,
      partition,
      from: known.emptyUntil,
      to: endOffset,
    })),
    { maxBytes: MAX_FETCHED_BYTES[place], stopsAtRecord: true, signal },
  )
  for (const [index, { known, endOffset }] of fetched.entries()) {
    known.emptyUntil = counts[index]?.endOffset ?? known.emptyUntil
    known.examinedEnd = endOffset
    known.isAtRecord = counts[index]?.isAtRecord === true
  }
  return rows.map(({ committedOffset, from, endOffset, known }) => ({
    deletedCount: from - committedOffset,
    emptyCount: Math.min(known.emptyUntil, endOffset) - from,
  }))
}
