/**
 * Remembers a group from one snapshot to the next. Kafka tells only where a group is, and a slow consumer and a stuck one
 * can be at the same place.
 */
import { MINUTE_MS, partitionKey } from '#broker/base'
import type { GroupReading } from '../group-reading.ts'
import { SAMPLE_INTERVAL_MS } from '../sample-interval.ts'
import { trackCommitHabit } from './commit-habit.ts'
import { IDLE_CONSUMER, trackConsumer } from './consumer-progress.ts'
import { type Evidence, type GroupHistory, gatherEvidence } from './evidence.ts'
import { isLeftOver, trackMembership } from './membership.ts'
import { type PartitionProgress, trackPartition } from './partition-progress.ts'

/** An offset that moves this many times faster than the log grows, while no member stays, may have been reset. */
const MAX_READ_PER_WRITTEN = 2
/** Even the largest cluster is sampled more often while a page shows it. */
const MAX_WATCH_PAUSE_MS = 10 * MINUTE_MS

export interface GroupProgress extends GroupHistory {
  readonly firstSeenAtMs: number
  /** The partitions that its members have, with the empty ones. */
  readonly assignedCount: number
  /** Like `resetAtMs`, but also for a move that may have been a reset. Older counts say nothing of the consumers. */
  readonly jumpedAtMs: number
  /** By `partitionKey`. */
  readonly evidence: ReadonlyMap<string, Evidence>
}

export interface Circumstances {
  /** As in `OffsetsSnapshot`. */
  readonly timeMs: number
  readonly endOffsets: ReadonlyMap<string, number | null>
  readonly stableOffsets?: ReadonlyMap<string, number>
  /** True if Loupe or the cluster has been away since the group's last snapshot. */
  readonly wasAway?: boolean
  /** Set while snapshots from Kafka's log are replayed: the start of Loupe's own watch. */
  readonly watchedSinceMs?: number
  /** True if the group is known to have consumers that are no members. */
  readonly commitsWithoutMembers?: boolean
  /** The offsets that Loupe's last reset has set, by `partitionKey`. A move to one of them is no progress. */
  readonly resetOffsets?: ReadonlyMap<string, number> | undefined
}

/** Returns the progress after a further snapshot. `last` is undefined for the first one. */
export function trackProgress(
  last: GroupProgress | undefined,
  group: GroupReading,
  circumstances: Circumstances,
): GroupProgress {
  const { timeMs } = circumstances
  const findToiledAtMs = (memberId: string) => last?.consumers.get(memberId)?.toiledAtMs ?? 0
  const firstSeenAtMs = last?.firstSeenAtMs ?? timeMs
  const membership = trackMembership(last, group, { timeMs, firstSeenAtMs, findToiledAtMs })
  const { members, departures } = membership
  const assignedCount = group.ownerIds?.size ?? 0
  const partitions = trackPartitions(last, group, circumstances)
  const isSettled =
    ![...partitions.values()].some(({ ownedSinceMs }) => ownedSinceMs === timeMs) &&
    assignedCount === last?.assignedCount &&
    departures[0]?.leftAtMs !== timeMs &&
    members.size === last.members.size &&
    (members.size === 0 || group.state === 'Stable')
  const unsettledAtMs = isSettled || last === undefined ? (last?.unsettledAtMs ?? 0) : timeMs
  const hiddenOwnerIds = new Set(
    [...group.partitions, ...(group.uncommitted ?? [])]
      .map(partitionKey)
      .filter((key) => (partitions.get(key)?.countedSinceMs ?? Infinity) > timeMs)
      .map((key) => group.ownerIds?.get(key)),
  )
  const consumers = new Map(
    [...Map.groupBy([...partitions.values()], ({ ownerId }) => ownerId)].map(([ownerId, own]) => [
      ownerId,
      trackConsumer(last?.consumers.get(ownerId) ?? IDLE_CONSUMER, own, {
        timeMs,
        unsettledAtMs,
        isHidden: hiddenOwnerIds.has(ownerId),
      }),
    ]),
  )
  // A consumer commits what it has when it gives up a partition, and that can show one snapshot later.
  const isSteady =
    timeMs > unsettledAtMs + SAMPLE_INTERVAL_MS && (members.size > 0 || circumstances.commitsWithoutMembers)
  const stepCounts = [...(isSteady ? partitions.values() : [])].flatMap(({ advance }) =>
    advance?.timeMs === timeMs ? (advance.count ?? []) : [],
  )
  const habit = trackCommitHabit(last, [...consumers.values()], { timeMs, stepCounts })
  const hasPaused = last === undefined || circumstances.wasAway || timeMs - last.timeMs > MAX_WATCH_PAUSE_MS
  const progress = {
    ...membership,
    ...habit,
    timeMs,
    hasHadMembers: group.isSimpleGroup !== true,
    firstSeenAtMs,
    watchedSinceMs: circumstances.watchedSinceMs ?? (hasPaused ? timeMs : last.watchedSinceMs),
    assignedCount,
    unsettledAtMs,
    consumers,
    partitions,
  }
  const moves =
    last === undefined ? [] : listMoves(last, progress, circumstances.commitsWithoutMembers === true)
  const noteTime = (move: Move, lastMs = 0) =>
    moves.includes(move) || moves.includes('reset') ? timeMs : lastMs
  const timed = {
    ...progress,
    resetAtMs: noteTime('reset', last?.resetAtMs),
    jumpedAtMs: noteTime('jump', last?.jumpedAtMs),
  }
  return {
    ...timed,
    evidence: group.isShareGroup ? new Map() : gatherEvidence(timed, last),
  }
}

function trackPartitions(
  last: GroupProgress | undefined,
  group: GroupReading,
  { timeMs, endOffsets, stableOffsets, wasAway, resetOffsets }: Circumstances,
): Map<string, PartitionProgress> {
  const { ownerIds, subscriptions, state } = group
  const subscribedTopics = new Set(state === 'Stable' ? subscriptions?.flat() : [])
  const rows = [
    ...group.partitions.map((row) => ({ ...row, endOffset: endOffsets.get(partitionKey(row)) ?? null })),
    ...(group.uncommitted ?? []).map((row) => ({ ...row, lagRecords: null })),
  ]
  const partitions = new Map<string, PartitionProgress>()
  for (const { lagRecords, endOffset, ...row } of rows) {
    const key = partitionKey(row)
    const before = last?.partitions.get(key)
    if (endOffset === null) {
      // A partition without a leader keeps what is known of it.
      if (before !== undefined)
        partitions.set(key, { ...before, watch: null, ownedSinceMs: null, countedSinceMs: Infinity })
      continue
    }
    const offset = lagRecords === null ? null : endOffset - lagRecords
    const ownerId = ownerIds?.get(key)
    const reading = {
      timeMs,
      stepMs: last === undefined || wasAway ? null : timeMs - last.timeMs,
      offset,
      endOffset,
      stableOffset: stableOffsets?.get(key),
      ownerId,
      isLeftOut: ownerId === undefined && subscribedTopics.has(row.topic),
      stepCount: last?.stepCount ?? null,
      isProven: last?.evidence.has(key) === true,
      isOwnReset: offset === resetOffsets?.get(key),
    }
    partitions.set(key, trackPartition(before, reading))
  }
  return partitions
}

type Move = 'reset' | 'jump'

function listMoves(
  last: GroupProgress,
  now: Pick<GroupProgress, 'partitions' | 'members' | 'topics'>,
  commitsWithoutMembers: boolean,
): Move[] {
  // Kafka accepts a reset only while the group is empty.
  const mayHaveBeenEmpty =
    !commitsWithoutMembers && ![...now.members.keys()].some((id) => last.members.has(id))
  return [...now.partitions].flatMap(([key, { offset, endOffset, isReset }]): Move[] => {
    const before = last.partitions.get(key)
    const topic = key.slice(0, key.lastIndexOf('/'))
    if (isLeftOver(last, topic) !== isLeftOver(now, topic))
      return [last.subscriptions === null ? 'jump' : 'reset']
    if (before === undefined || offset === before.offset) return []
    if (isReset) return ['reset']
    // Kafka accepts a reset under a running consumer that is no member. Its next commit undoes the reset.
    const isUndone = before.isReset && now.members.size === 0
    const isLeap =
      (offset ?? 0) - (before.offset ?? 0) > MAX_READ_PER_WRITTEN * (endOffset - before.endOffset)
    return isUndone || (mayHaveBeenEmpty && isLeap) ? ['jump'] : []
  })
}
