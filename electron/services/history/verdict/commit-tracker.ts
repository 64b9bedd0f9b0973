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

export class CommitTracker implements SnapshotMemory {
  readonly #progressByGroup = new BoundedCache<string, GroupProgress>(MAX_SAMPLED_GROUPS)
  readonly #latestByGroup = new BoundedCache<string, readonly [GroupSample, Circumstances]>(
    MAX_SAMPLED_GROUPS,
  )
  readonly #advancesByGroup = new BoundedCache<string, Advances>(MAX_SAMPLED_GROUPS)
  /** Null while a group has no members. 0 if it had some in the first snapshot. */
  readonly #joinedAtMsByGroup = new BoundedCache<string, number | null>(MAX_SAMPLED_GROUPS)
  readonly #resetOffsetsByGroup = new BoundedCache<string, ReadonlyMap<string, number>>(MAX_SAMPLED_GROUPS)
  /** The groups whose coordinator has not answered since their last snapshot. */
  readonly #unreadGroupIds = new BoundedCache<string, true>(MAX_SAMPLED_GROUPS)
  /** The last time at which Loupe or the cluster was away. */
  #awayAtMs = Number.NEGATIVE_INFINITY
  #hasSnapshot = false

  /** Call it if a snapshot has failed, or if Loupe has not run. The time since the last snapshot is then no evidence. */
  noteAbsence(timeMs: number): void {
    this.#awayAtMs = timeMs
  }

  listTopics(groupId: string): string[] {
    return [...(this.#progressByGroup.get(groupId)?.topics ?? [])]
  }

  hasMoved(groupId: string, key: string, offset: number | null): boolean {
    const last = this.#progressByGroup.get(groupId)?.partitions.get(key)
    return last !== undefined && last.offset !== offset
  }

  /** Call it before Loupe sets offsets. In a group without members, a reset looks like the commit of a consumer. */
  expectReset(groupId: string, changes: readonly (TopicPartition & { readonly offset: unknown })[]): void {
    this.#resetOffsetsByGroup.set(
      groupId,
      new Map(changes.map((row) => [partitionKey(row), Number(row.offset)])),
    )
  }

  /** Takes each snapshot of one cluster, and returns it with `progress`, `isSimpleGroup` and `joinedAtMs` set. */
  track(snapshot: OffsetsSnapshot): OffsetsSnapshot {
    const groups = snapshot.groups.map((group) => {
      const joinedAtMs =
        group.members.length === 0
          ? null
          : (this.#joinedAtMsByGroup.get(group.groupId) ?? (this.#hasSnapshot ? snapshot.timeMs : 0))
      this.#joinedAtMsByGroup.set(group.groupId, joinedAtMs)
      const last = this.#progressByGroup.get(group.groupId)
      const mayRestart = snapshot.timeMs - (last?.departures[0]?.leftAtMs ?? -Infinity) < MAX_RESTART_MS
      const isSimpleGroup = this.#countAdvances(group, snapshot) >= MIN_ADVANCE_COUNT && !mayRestart
      const resetOffsets = this.#resetOffsetsByGroup.get(group.groupId)
      const wasAway = this.#unreadGroupIds.has(group.groupId) || this.#awayAtMs > (last?.timeMs ?? 0)
      this.#unreadGroupIds.delete(group.groupId)
      const commitsWithoutMembers = isSimpleGroup || group.isSimpleGroup === true
      const { timeMs, endOffsets, stableOffsets = new Map() } = snapshot
      const circumstances = { timeMs, endOffsets, stableOffsets, resetOffsets, commitsWithoutMembers }
      const progress = trackProgress(last, group, { ...circumstances, wasAway })
      this.#progressByGroup.set(group.groupId, progress)
      const tracked = {
        ...group,
        progress,
        ...(isSimpleGroup && { isSimpleGroup }),
        ...(joinedAtMs ? { joinedAtMs } : {}),
      }
      this.#latestByGroup.set(group.groupId, [tracked, circumstances])
      return tracked
    })
    if (snapshot.isIncomplete) {
      const readIds = new Set(groups.map(({ groupId }) => groupId))
      for (const groupId of this.#progressByGroup.keys())
        if (!readIds.has(groupId)) this.#unreadGroupIds.set(groupId, true)
    }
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
    const [group, circumstances] = this.#latestByGroup.get(groupId) ?? []
    if (group?.progress === undefined || circumstances === undefined) return
    const { watchedSinceMs } = group.progress
    let past: GroupProgress | undefined
    if ((replay[0]?.timeMs ?? Infinity) < watchedSinceMs)
      for (const { groups, ...snapshot } of replay)
        past = groups[0] && trackProgress(past, groups[0], { ...circumstances, ...snapshot, watchedSinceMs })
    const progress =
      past === undefined ? group.progress : trackProgress(past, group, { ...circumstances, watchedSinceMs })
    // What Loupe has proven by watching stays proven, even if the log shows less.
    const evidence = new Map([...progress.evidence, ...group.progress.evidence])
    group.progress = { ...progress, evidence, stepCount: progress.stepCount ?? stepCount }
    this.#progressByGroup.set(groupId, group.progress)
  }

  #countAdvances(group: GroupSample, { endOffsets, timeMs }: OffsetsSnapshot): number {
    if (group.members.length > 0 || group.isShareGroup || group.isSimpleGroup) {
      this.#advancesByGroup.delete(group.groupId)
      return 0
    }
    const offsetSum = group.partitions.reduce(
      (sum, row) =>
        row.lagRecords === null ? sum : sum + (endOffsets.get(partitionKey(row)) ?? 0) - row.lagRecords,
      0,
    )
    const last = this.#advancesByGroup.get(group.groupId)
    const recentCount = last !== undefined && timeMs - last.movedAtMs <= MAX_PAUSE_MS ? last.advanceCount : 0
    if (offsetSum === last?.offsetSum) return recentCount
    const advanceCount = last !== undefined && offsetSum > last.offsetSum ? recentCount + 1 : 0
    this.#advancesByGroup.set(group.groupId, { offsetSum, advanceCount, movedAtMs: timeMs })
    return advanceCount
  }
}
