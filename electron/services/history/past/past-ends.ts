/** Tells where partitions ended at earlier times. Only the timestamps of their records say that, so they are checked. */

import { partitionKey } from '#broker/base'
import type { TopicPartition } from '#broker/client'
import { type ClusterView, findOffsetsAtTimes } from '../../../engines/cluster/index.ts'

const PARALLEL_LOOKUPS = 48
/** The clocks of a producer, a broker and this computer can differ by this much. */
const MAX_SKEW_MS = 5_000
/** This many commits up to the end of a log in which nothing seems to be written show that its timestamps are old. */
const MIN_BLIND_MOVES = 3
const RECENT_MOVE_MS = 30_000

export interface PastPartition extends TopicPartition {
  /** Today's. */
  readonly endOffset: number
  /** The commit at each of the times. Null without one, and undefined if it is unknown. */
  readonly offsets: readonly (number | null | undefined)[]
}

/** Returns the end offset of each partition at each time, or undefined. `timesMs` ascend. */
export async function readPastEnds(
  client: ClusterView,
  partitions: readonly PastPartition[],
  {
    timesMs,
    nowMs,
    signal,
  }: { readonly timesMs: readonly number[]; readonly nowMs: number; readonly signal: AbortSignal },
): Promise<Map<string, (number | undefined)[]>> {
  const aheadMs = nowMs + MAX_SKEW_MS
  const { results } = await findOffsetsAtTimes(
    client,
    partitions.map(({ topic, partition }) => ({ topic, partition, timesMs: [0, ...timesMs, aheadMs] })),
    { parallelCount: PARALLEL_LOOKUPS, isolation: 'readUncommitted', signal },
  )
  const doubtedTopics = new Set<string>()
  const ends = partitions.map(({ topic, endOffset, offsets }, index) => {
    const lookUp = (timeMs: number) => {
      const row = results[index]?.get(timeMs)
      if (row === undefined || row.error !== null) return undefined
      return {
        offset: row.offset < 0 ? endOffset : Math.min(row.offset, endOffset),
        atMs: Number(row.timestampMs),
      }
    }
    const startOffset = lookUp(0)?.offset
    const rows = timesMs.map(lookUp)
    const isAhead = lookUp(aheadMs)?.offset !== endOffset
    if (
      isAhead ||
      hasOldTimestamps({ endOffset, offsets }, { ends: rows.map((row) => row?.offset), timesMs, nowMs })
    )
      doubtedTopics.add(topic)
    return rows.map((row, position) => {
      const offset = offsets[position] ?? 0
      // Retention has deleted the records of that time.
      if (row === undefined || (row.offset === startOffset && offset < startOffset)) return undefined
      if (row.offset >= offset) return row.offset
      return offset <= endOffset && row.atMs - (timesMs[position] ?? 0) <= MAX_SKEW_MS ? offset : undefined
    })
  })
  return new Map(
    partitions.map((row, index) => [
      partitionKey(row),
      doubtedTopics.has(row.topic) ? [] : (ends[index] ?? []),
    ]),
  )
}

/** A consumer that follows a producer of old timestamps looks like one that has just now worked off a backlog. */
function hasOldTimestamps(
  { endOffset, offsets }: Pick<PastPartition, 'endOffset' | 'offsets'>,
  {
    ends,
    timesMs,
    nowMs,
  }: {
    readonly ends: readonly (number | undefined)[]
    readonly timesMs: readonly number[]
    readonly nowMs: number
  },
): boolean {
  const moves = timesMs.flatMap((timeMs, index) => {
    const count = (offsets[index] ?? Number.NaN) - (offsets[index - 1] ?? Number.NaN)
    return count > 0 && ends[index - 1] === endOffset ? { timeMs, count } : []
  })
  const last = moves.at(-1)
  if (last === undefined || moves.length < MIN_BLIND_MOVES) return false
  const lagCount = endOffset - (offsets.at(-1) ?? 0)
  return lagCount <= 2 * last.count && (lagCount > 0 || nowMs - last.timeMs <= RECENT_MOVE_MS)
}
