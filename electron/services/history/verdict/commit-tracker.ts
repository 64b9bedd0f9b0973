/**
 * Follows the commits of a cluster's groups from one snapshot to the next, for their verdicts (`progress.ts`).
 *
 * It also finds groups that once had members, and whose consumers assign partitions themselves. Kafka shows no difference
 * between their commits and an offset reset, but only a consumer moves forward again and again.
 */

import { BoundedCache, MINUTE_MS, partitionKey } from '#broker/base'
import type { TopicPartition } from '#broker/client'
import {
  type GroupSample,
  MAX_SAMPLED_GROUPS,
  type OffsetsSnapshot,
  type SnapshotMemory,
} from '../read-snapshot.ts'
import { type Circumstances, type GroupProgress, trackProgress } from './progress.ts'

const MIN_ADVANCE_COUNT = 3
/** The count starts again after this time without an advance. */
const MAX_PAUSE_MS = 30 * MINUTE_MS
/** For this long after a member has left, commits can come from members that no snapshot shows. */
const MAX_RESTART_MS = 5 * MINUTE_MS

interface Advances {
  readonly offsetSum: number
  readonly advanceCount: number
  readonly movedAtMs: number
}

/** What is remembered of one group. The first two fields are missing until a snapshot has contained the group. */
interface GroupMemory {
  progress?: GroupProgress
  latest?: { readonly group: GroupSample; readonly circumstances: Circumstances }
  /** Null unless the group could be one whose consumers assign partitions themselves. */
  advances: Advances | null
  /** Null while the group has no members. 0 if it had some in the first snapshot. */
  joinedAtMs: number | null
  resetOffsets?: ReadonlyMap<string, number>
  /** True if the coordinator has not answered since the group's last snapshot. */
  isUnread: boolean
}

export class CommitTracker implements SnapshotMemory {
  readonly #groups = new BoundedCache<string, GroupMemory>(MAX_SAMPLED_GROUPS)
  /** The last time at which Loupe or the cluster was away. */
  #awayAtMs = Number.NEGATIVE_INFINITY
  #hasSnapshot = false

  /** Call it if a snapshot has failed, or if Loupe has not run. The time since the last snapshot is then no evidence. */
  noteAbsence(timeMs: number): void {
    this.#awayAtMs = timeMs
  }

  listTopics(groupId: string): string[] {
    return [...(this.#groups.get(groupId)?.progress?.topics ?? [])]
  }

  hasMoved(groupId: string, key: string, offset: number | null): boolean {
    const last = this.#groups.get(groupId)?.progress?.partitions.get(key)
    return last !== undefined && last.offset !== offset
  }

  /** Call it before Loupe sets offsets. In a group without members, a reset looks like the commit of a consumer. */
  expectReset(groupId: string, changes: readonly (TopicPartition & { readonly offset: unknown })[]): void {
    this.#remember(groupId).resetOffsets = new Map(
      changes.map((row) => [partitionKey(row), Number(row.offset)]),
    )
  }

  /** Takes each snapshot of one cluster, and returns it with `progress`, `isSimpleGroup` and `joinedAtMs` set. */
  track(snapshot: OffsetsSnapshot): OffsetsSnapshot {
    const readIds = new Set(snapshot.groups.map(({ groupId }) => groupId))
    const groups = snapshot.groups.map((group) => this.#trackGroup(group, snapshot))
    if (snapshot.isIncomplete)
      for (const [groupId, memory] of this.#groups)
        if (memory.progress !== undefined && !readIds.has(groupId)) memory.isUnread = true
    this.#hasSnapshot = true
    return { ...snapshot, groups }
  }

  /**
   * Takes snapshots of one group that were made from Kafka's log, and judges its latest snapshot as their successor. They
   * count only if they begin before Loupe's own.
   */
  replay(
    groupId: string,
    { replay, stepCount }: { readonly replay: readonly OffsetsSnapshot[]; readonly stepCount: number | null },
  ): void {
    const memory = this.#groups.get(groupId)
    if (memory?.latest === undefined || memory.progress === undefined) return
    const { group, circumstances } = memory.latest
    const watched = memory.progress
    const { watchedSinceMs } = watched
    let past: GroupProgress | undefined
    if ((replay[0]?.timeMs ?? Infinity) < watchedSinceMs)
      for (const { groups, ...snapshot } of replay)
        past = groups[0] && trackProgress(past, groups[0], { ...circumstances, ...snapshot, watchedSinceMs })
    const progress =
      past === undefined ? watched : trackProgress(past, group, { ...circumstances, watchedSinceMs })
    // What Loupe has proven by watching stays proven, even if the log shows less.
    const evidence = new Map([...progress.evidence, ...watched.evidence])
    memory.progress = { ...progress, evidence, stepCount: progress.stepCount ?? stepCount }
    group.progress = memory.progress
  }

  #trackGroup(group: GroupSample, snapshot: OffsetsSnapshot): GroupSample {
    const { timeMs, endOffsets, stableOffsets = new Map() } = snapshot
    const memory = this.#remember(group.groupId)
    const { progress: last, resetOffsets } = memory

    const joinedAtMs =
      group.members.length === 0 ? null : (memory.joinedAtMs ?? (this.#hasSnapshot ? timeMs : 0))
    const advances = trackAdvances(memory.advances, group, snapshot)
    const mayRestart = timeMs - (last?.departures[0]?.leftAtMs ?? -Infinity) < MAX_RESTART_MS
    const isSimpleGroup = countRecentAdvances(advances, timeMs) >= MIN_ADVANCE_COUNT && !mayRestart

    const commitsWithoutMembers = isSimpleGroup || group.isSimpleGroup === true
    const circumstances = { timeMs, endOffsets, stableOffsets, resetOffsets, commitsWithoutMembers }
    const wasAway = memory.isUnread || this.#awayAtMs > (last?.timeMs ?? 0)
    const progress = trackProgress(last, group, { ...circumstances, wasAway })

    const tracked = {
      ...group,
      progress,
      ...(isSimpleGroup && { isSimpleGroup }),
      ...(joinedAtMs ? { joinedAtMs } : {}),
    }
    Object.assign(memory, {
      progress,
      latest: { group: tracked, circumstances },
      advances,
      joinedAtMs,
      isUnread: false,
    })
    return tracked
  }

  /** Also makes the group the last one that the cache would forget. */
  #remember(groupId: string): GroupMemory {
    const memory = this.#groups.get(groupId) ?? { advances: null, joinedAtMs: null, isUnread: false }
    this.#groups.set(groupId, memory)
    return memory
  }
}

/** Counts how often in a row the offsets of a group without members have moved forward. */
function trackAdvances(
  last: Advances | null,
  group: GroupSample,
  { endOffsets, timeMs }: OffsetsSnapshot,
): Advances | null {
  if (group.members.length > 0 || group.isShareGroup || group.isSimpleGroup) return null
  const offsetSum = group.partitions.reduce(
    (sum, row) =>
      row.lagRecords === null ? sum : sum + (endOffsets.get(partitionKey(row)) ?? 0) - row.lagRecords,
    0,
  )
  if (offsetSum === last?.offsetSum) return last
  const hasAdvanced = last !== null && offsetSum > last.offsetSum
  return {
    offsetSum,
    advanceCount: hasAdvanced ? countRecentAdvances(last, timeMs) + 1 : 0,
    movedAtMs: timeMs,
  }
}

function countRecentAdvances(advances: Advances | null, timeMs: number): number {
  return advances !== null && timeMs - advances.movedAtMs <= MAX_PAUSE_MS ? advances.advanceCount : 0
}
