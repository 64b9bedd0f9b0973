/**
 * Finds how long the oldest unread record of each partition has waited. The samples come first, because they cost no
 * request, and tell when a record arrived, whatever its producer says. Its timestamp counts where they do not tell, and
 * for a group that does not advance.
 */

import { partitionKey } from '#broker/base'
import type { TopicPartition } from '#broker/client'
import { KafkaError } from '#broker/protocol'
import { exactFigure, type Figure, unknownFigure, withDoubt } from '#contract/figure'
import type { ConnectionId } from '#contract/values'
import { BEHIND_SECONDS, countLogOffsets, UNKNOWN_LAG_REASON } from '#logic/health/lag'
import { type ClusterView, findLagParts } from '../../engines/cluster/index.ts'
import type { HistoryStore, LagAge } from './history-store.ts'
import { listCommitted, type OffsetsSnapshot } from './read-snapshot.ts'
import { type RecordTime, readRecordTimes, type WaitingPosition } from './record-times.ts'
import { isLeftOver } from './verdict/membership.ts'

/** Most lag is young, and searching further back is slower. So only the largest of the other lags get the long search. */
const SHORT_SEARCH_SECONDS = 120
const LONG_SEARCH_SECONDS = 3_600
const MAX_LONG_SEARCHES = 2_000
/** A group whose lag is younger than this still moves, so its lag is not examined. */
const STANDING_AFTER_SECONDS = 10
/** A timestamp that is further ahead of this computer's clock says nothing of a record's age. */
const MAX_CLOCK_LEAD_MS = 5_000
/** Fetches must not hold up the figures of a page. */
const EXAMINE_TIMEOUT_MS = 3_000

export interface DelaySources {
  /** Null in a command, which has no samples. */
  readonly store: HistoryStore | null
  readonly connectionId: ConnectionId
  readonly snapshot: OffsetsSnapshot
  /** Without it, only the samples count, and the whole lag counts as records. */
  readonly client: ClusterView | undefined
}

export interface PartitionDelay extends TopicPartition {
  /** Where the group is, or null if that is unknown. */
  readonly offset: number | null
  /** The first offset that can hold an unread record. Null if no record is known to wait. */
  readonly nextOffset: number | null
  readonly delay: Figure
  /**
   * The first committed record that Loupe has seen wait, if it has looked. Null if there is none. It is the next record,
   * or in a partition without a commit the first that was written while the consumer had the partition.
   */
  readonly record?: { readonly offset: number; readonly timestampMs: number } | null
  /** True if the next record is the first of an open transaction. */
  readonly isHeld: boolean
  readonly isBeyondEnd: boolean
}

/** A partition in which records can wait. `offset` and `waitingCount` leave out what is known to be no record. */
interface Lag extends WaitingPosition {
  readonly committedOffset: number | null
  readonly isShareGroup: boolean
  /** Where the snapshots have seen the consumer stand for too long. The verdict needs to know whether a record is there. */
  readonly stalledOffset: number | undefined
  /** The samples before this time have a hole. */
  readonly countedSinceMs: number
  offset: number
  waitingCount: number
  age?: LagAge | undefined
}

/** Returns the delays of the partitions of each group of the snapshot, in its order. */
export async function readDelays(sources: DelaySources): Promise<PartitionDelay[][]> {
  const { snapshot, client } = sources
  const { timeMs } = snapshot
  const lists = snapshot.groups.map(
    ({ groupId, partitions, uncommitted = [], isShareGroup = false, members, progress }) => {
      const isRunning =
        members.length > 0 ||
        [...(progress?.consumers.values() ?? [])].some(({ advancedAtMs }) => advancedAtMs > 0)
      const toRow = (
        { topic, partition, isBeyondEnd = false }: TopicPartition & { readonly isBeyondEnd?: boolean },
        [count, endOffset]: (number | null)[],
        isCommitted: boolean,
      ) => {
        if (typeof count !== 'number' || typeof endOffset !== 'number')
          return { topic, partition, isBeyondEnd, lag: null }
        const offset = endOffset - count
        const committedOffset = isCommitted ? offset : null
        const key = partitionKey({ topic, partition })
        const isStalled = progress?.evidence.has(key) === true
        const isOwn = !(progress && isLeftOver(progress, topic))
        const lag: Lag = {
          isStanding: progress?.partitions.get(key)?.advance?.timeMs !== timeMs,
          urgency: isOwn && isStalled ? 'stalled' : isOwn && isRunning ? 'running' : 'idle',
          countedSinceMs: progress?.partitions.get(key)?.countedSinceMs ?? 0,
          stableOffset: snapshot.stableOffsets?.get(key),
          stalledOffset: isStalled ? progress.partitions.get(key)?.waiting?.offset : undefined,
          groupId,
          topic,
          partition,
          isShareGroup,
          committedOffset,
          offset,
          endOffset,
          waitingCount: count,
        }
        return { topic, partition, isBeyondEnd, lag }
      }
      return [
        ...listCommitted(partitions, snapshot).map((row) =>
          toRow(row, [row.lagRecords, snapshot.endOffsets.get(partitionKey(row)) ?? null], true),
        ),
        ...uncommitted.map((row) => toRow(row, [countLogOffsets(row), row.endOffset], false)),
      ]
    },
  )
  const lags = lists
    .flatMap((rows) => rows.flatMap(({ lag }) => (lag !== null && lag.waitingCount > 0 ? lag : [])))
    .sort((a, b) => b.waitingCount - a.waitingCount)
  await estimateAges(sources, lags)
  const standing = lags.filter(
    ({ age, isShareGroup }) => !isShareGroup && (age?.seconds ?? Infinity) >= STANDING_AFTER_SECONDS,
  )
  const examine = async <Result>(
    read: (view: ClusterView, options: { nowMs: number; signal: AbortSignal }) => Promise<Result>,
  ) => {
    const signal = AbortSignal.timeout(EXAMINE_TIMEOUT_MS)
    return (
      client &&
      read(client, { nowMs: timeMs, signal }).catch((error: unknown) => {
        // The samples can still be shown while the cluster does not answer.
        if (error instanceof KafkaError || signal.aborted) return undefined
        throw error
      })
    )
  }
  const positions = standing.map((lag) => ({ ...lag, committedOffset: lag.offset, isStanding: true }))
  const parts = await examine((view, options) => findLagParts(view, positions, options))
  const skipTo = async (rows: readonly Lag[], offsetOf: (lag: Lag, index: number) => number) => {
    const shortened = rows.filter((lag, index) => {
      const offset = Math.min(offsetOf(lag, index), lag.endOffset)
      const hasSkipped = offset > lag.offset
      if (hasSkipped) Object.assign(lag, { offset, waitingCount: lag.endOffset - offset })
      return hasSkipped && lag.waitingCount > 0
    })
    await estimateAges(sources, shortened)
  }
  await skipTo(
    standing,
    ({ offset }, index) => offset + (parts?.[index]?.deletedCount ?? 0) + (parts?.[index]?.emptyCount ?? 0),
  )
  const unsettled = lags.filter(
    ({ waitingCount, age, stalledOffset }) =>
      waitingCount > 0 && (!isSettled(age) || stalledOffset !== undefined),
  )
  const newRecords = new Map(
    unsettled.flatMap((lag) => {
      const { committedOffset, stalledOffset = 0, groupId } = lag
      return committedOffset === null && stalledOffset > lag.offset
        ? [[lag, { ...lag, groupId: `${groupId} new`, offset: stalledOffset }]]
        : []
    }),
  )
  const times = await examine((view, options) =>
    readRecordTimes(view, inTurns([...newRecords.values(), ...unsettled]), options),
  )
  await skipTo(unsettled, (lag) => times?.get(lag)?.offset ?? 0)
  return lists.map((rows) =>
    rows.map(({ lag, ...row }): PartitionDelay => {
      if (lag === null)
        return {
          ...row,
          offset: null,
          nextOffset: null,
          delay: unknownFigure(UNKNOWN_LAG_REASON, timeMs),
          isHeld: false,
        }
      const time = times?.get(lag)
      const { offset, timestampMs } = times?.get(newRecords.get(lag) ?? lag) ?? {}
      return {
        ...row,
        offset: lag.committedOffset,
        nextOffset: lag.waitingCount > 0 ? lag.offset : null,
        delay: toDelay(lag, time, timeMs),
        ...(offset !== undefined && {
          record: offset < lag.endOffset ? { offset, timestampMs: timestampMs ?? 0 } : null,
        }),
        isHeld: time?.isHeld === true && lag.offset === (lag.stableOffset ?? lag.offset),
      }
    }),
  )
}

/** Sets `age` of the lags that have samples. They must be sorted by size. */
async function estimateAges({ store, connectionId, snapshot }: DelaySources, lags: readonly Lag[]) {
  const search = async (names: readonly Lag[], maxSeconds: number) => {
    const sinceMs = Math.max(snapshot.timeMs - maxSeconds * 1_000, snapshot.countedSinceMs ?? 0)
    const ages = await store?.estimateLagAges(connectionId, {
      names,
      sinceSeconds: Math.round(sinceMs / 1_000),
    })
    for (const lag of names) {
      const age = ages?.get(lag)
      const countedSeconds = Math.floor((snapshot.timeMs - lag.countedSinceMs) / 1_000)
      const isBeforeHole = age !== undefined && age.minSeconds >= countedSeconds
      lag.age = isBeforeHole ? { ...age, seconds: null, minSeconds: countedSeconds } : age
    }
  }
  const committed = lags.filter(({ committedOffset }) => committedOffset !== null)
  await search(committed, SHORT_SEARCH_SECONDS)
  const older = committed.filter(({ age }) => age?.seconds === null)
  await search(older.slice(0, MAX_LONG_SEARCHES), LONG_SEARCH_SECONDS)
}

/**
 * True if the samples prove that the group keeps up. An old record also tells about an open transaction, and samples can
 * be minutes apart.
 */
function isSettled(age: LagAge | undefined): boolean {
  return age?.hasMoved === true && (age.seconds ?? Infinity) < BEHIND_SECONDS
}

/** Puts the largest lag of every group before the second largest of any, so that a wide group leaves the others a fetch. */
function inTurns(lags: readonly Lag[]): Lag[] {
  return [...Map.groupBy(lags, ({ groupId }) => groupId).values()]
    .flatMap((list) => list.map((lag, turn) => ({ lag, turn })))
    .sort((a, b) => a.turn - b.turn)
    .map(({ lag }) => lag)
}

function toDelay(
  { waitingCount, committedOffset, age }: Lag,
  time: RecordTime | undefined,
  nowMs: number,
): Figure {
  const figure = (kind: 'estimate' | 'atLeast' | 'atMost', seconds: number, reason: string) =>
    withDoubt(exactFigure(seconds, nowMs), kind, reason)
  if (waitingCount === 0) return exactFigure(0, nowMs)
  const { seconds = null, minSeconds = 0, hasMoved = false } = age ?? {}
  const ageMs = typeof time?.timestampMs === 'number' ? nowMs - time.timestampMs : null
  const isAhead = ageMs !== null && ageMs < -MAX_CLOCK_LEAD_MS
  const readSeconds = ageMs === null || isAhead ? null : Math.max(0, ageMs / 1_000)
  const stampSeconds = time?.isBound ? null : readSeconds
  // A timestamp that is younger than the samples allow comes from a wrong clock.
  const hasStamp = stampSeconds !== null && stampSeconds >= minSeconds - 1
  if (
    seconds !== null &&
    (seconds < BEHIND_SECONDS || minSeconds >= BEHIND_SECONDS) &&
    (hasMoved || !hasStamp)
  )
    return figure('estimate', seconds, 'Estimated from the sampled offsets.')
  if (stampSeconds !== null && committedOffset === null)
    return figure(
      'atMost',
      stampSeconds,
      'This is the age of the first record of a partition without a commit.',
    )
  if (hasStamp)
    return figure(
      'estimate',
      Math.min(stampSeconds, (hasMoved ? seconds : null) ?? Infinity),
      'Read from the timestamp of the next record.',
    )
  if (isAhead)
    return minSeconds < BEHIND_SECONDS
      ? unknownFigure(
          'The timestamp of the next record is in the future, and the samples do not show its age yet.',
          nowMs,
        )
      : figure(
          'atLeast',
          minSeconds,
          'The timestamp of the next record is in the future, and the record is older than the samples.',
        )
  // The offset that the samples have seen wait can be a marker, and this time is interpolated.
  if (stampSeconds !== null && time?.offset === undefined)
    return figure('estimate', minSeconds, 'Estimated from the sampled offsets.')
  if (time?.isBound && committedOffset !== null) {
    const reason = 'The next record was not read, so this value is based on an offset lookup by timestamp.'
    return figure('atLeast', Math.max(readSeconds ?? 0, minSeconds), reason)
  }
  const reason = 'The timestamp of the next record was not read, and the samples do not show its age yet.'
  return minSeconds === 0 ? unknownFigure(reason, nowMs) : figure('atLeast', minSeconds, reason)
}
