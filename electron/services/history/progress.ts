/**
 * Remembers how the offsets of a group have moved from one snapshot to the next. Kafka tells only where a group is, and
 * a slow consumer and a stuck one can be at the same place. `verdicts.ts` tells them apart by this record.
 */
import type { TopicPartition } from '#broker'
import { partitionKey } from '#broker/base/partition-key'
import { MINUTE_MS } from '#broker/base/units'

/** A longer wait for a commit is taken for an outage, and not for the habit of the consumer. */
export const MAX_COMMIT_PAUSE_MS = 15 * MINUTE_MS
/** The longest pause is replaced by a shorter one after this time. */
const PAUSE_MEMORY_MS = 30 * MINUTE_MS
/** A commit happened at some time between two snapshots. At most this much of that interval counts as its pause. */
const MAX_UNSEEN_PAUSE_MS = 10_000

/** `attendedMs` is the reading of `GroupProgress.attendedMs` at that time. */
interface Moment {
  readonly timeMs: number
  readonly attendedMs: number
}

export interface PartitionProgress {
  /** Null if the group has no commit here. */
  readonly offset: number | null
  readonly endOffset: number
  /** The member that had the partition last. */
  readonly ownerId: string | undefined
  /**
   * The first snapshot in which records waited at this offset. Without a commit, it is the first in which the log has
   * grown, because a consumer that started at the end of the log has nothing to commit before that.
   */
  readonly waiting: (Moment & { readonly endOffset: number }) | null
  /** The last move forward. It has caught up if it covered all that had waited at the first sight of the old offset. */
  readonly advance: (Moment & { readonly hasCaughtUp: boolean }) | null
  /** The time of the earlier one of the last two advances in a row that both caught up, or 0. */
  readonly keptUpAtMs: number
  /** True from a move backward until the next advance. */
  readonly isRewound: boolean
}

export interface GroupProgress {
  readonly timeMs: number
  /** A clock that runs only while the group has members. */
  readonly attendedMs: number
  /** The last snapshot with members, or 0. */
  readonly attendedAtMs: number
  /** The first snapshot after the last member has left. Null while the group has members, or was never seen with any. */
  readonly stoppedAtMs: number | null
  readonly memberIds: readonly string[]
  /** The last two snapshots in which a member had gone, the latest first. */
  readonly leftAtMs: readonly number[]
  /** The longest recent time for which records waited before a commit. */
  readonly pause: { readonly lengthMs: number; readonly atMs: number }
  /** The last snapshot in which the offsets moved because of a reset, or of a commit that overwrote one. Or 0. */
  readonly jumpedAtMs: number
  /** By `partitionKey`. */
  readonly partitions: ReadonlyMap<string, PartitionProgress>
}

/** The part of a `GroupSample` that counts here. */
interface GroupReading {
  readonly members: readonly unknown[]
  readonly memberIds?: readonly string[]
  readonly ownerIds?: ReadonlyMap<string, string>
  readonly partitions: readonly (TopicPartition & { readonly lagRecords: number | null })[]
  readonly uncommitted?: readonly (TopicPartition & { readonly endOffset: number | null })[]
  /** The offsets that Loupe's last reset has set, by `partitionKey`. A move to one of them is no progress. */
  readonly resetOffsets?: ReadonlyMap<string, number> | undefined
}

/** Returns the progress after a further snapshot. `last` is undefined for the first one. */
export function trackProgress(
  last: GroupProgress | undefined,
  group: GroupReading,
  {
    timeMs,
    endOffsets,
  }: { readonly timeMs: number; readonly endOffsets: ReadonlyMap<string, number | null> },
): GroupProgress {
  const { memberIds = [], ownerIds } = group
  const hasMembers = group.members.length > 0
  const elapsedMs = Math.max(0, timeMs - (last?.timeMs ?? timeMs))
  const wasAttended = hasMembers && last?.attendedAtMs === last?.timeMs
  const now = { timeMs, attendedMs: (last?.attendedMs ?? 0) + (wasAttended ? elapsedMs : 0) }
  const currentIds = new Set(memberIds)
  const { leftAtMs: earlierLeftAtMs = [] } = last ?? {}
  const hasLostMember = last?.memberIds.some((id) => !currentIds.has(id))
  const leftAtMs = hasLostMember ? [timeMs, ...earlierLeftAtMs.slice(0, 1)] : earlierLeftAtMs
  let { pause = { lengthMs: 0, atMs: 0 }, jumpedAtMs = 0 } = last ?? {}
  const partitions = new Map<string, PartitionProgress>()

  const track = (key: string, offset: number | null, endOffset: number) => {
    const before = last?.partitions.get(key)
    const ownerId = ownerIds?.get(key) ?? before?.ownerId
    const waiting = offset !== null && offset < endOffset ? { ...now, endOffset } : null
    const fresh = { offset, endOffset, ownerId, waiting, advance: null, keptUpAtMs: 0, isRewound: false }
    if (before === undefined) return fresh
    if (offset === before.offset) {
      const grown = endOffset > before.endOffset ? { ...now, endOffset } : null
      return { ...before, endOffset, ownerId, waiting: before.waiting ?? waiting ?? grown }
    }
    if (offset === null || offset < (before.offset ?? 0) || offset === group.resetOffsets?.get(key)) {
      jumpedAtMs = timeMs
      return { ...fresh, isRewound: true }
    }
    // Kafka accepts a reset under a running consumer only if that is no member. Its next commit undoes the reset.
    if (before.isRewound && !hasMembers) jumpedAtMs = timeMs
    // A lag of one offset can be a transaction marker, which waits for the next record and not for the consumer. A wait
    // during which a member has gone is an outage.
    const wait = before.waiting
    if (wait !== null && wait.endOffset - (before.offset ?? 0) > 1 && (leftAtMs[0] ?? 0) < wait.timeMs) {
      const seenMs = hasMembers ? now.attendedMs - wait.attendedMs : timeMs - wait.timeMs
      const lengthMs = seenMs - Math.max(0, elapsedMs - MAX_UNSEEN_PAUSE_MS)
      const isNews = lengthMs >= pause.lengthMs || timeMs - pause.atMs > PAUSE_MEMORY_MS
      if (isNews && lengthMs <= MAX_COMMIT_PAUSE_MS) pause = { lengthMs, atMs: timeMs }
    }
    const hasCaughtUp = offset >= (wait?.endOffset ?? before.endOffset)
    const keptUpAtMs = hasCaughtUp && before.advance?.hasCaughtUp ? before.advance.timeMs : before.keptUpAtMs
    return { ...fresh, advance: { ...now, hasCaughtUp }, keptUpAtMs }
  }

  const rows = [
    ...group.partitions.map((row) => ({ ...row, endOffset: endOffsets.get(partitionKey(row)) ?? null })),
    ...(group.uncommitted ?? []).map((row) => ({ ...row, lagRecords: null })),
  ]
  for (const { lagRecords, endOffset, ...row } of rows) {
    const key = partitionKey(row)
    // A partition without a leader keeps what is known of it.
    const progress =
      endOffset === null
        ? last?.partitions.get(key)
        : track(key, lagRecords === null ? null : endOffset - lagRecords, endOffset)
    if (progress !== undefined) partitions.set(key, progress)
  }
  const attendedAtMs = hasMembers ? timeMs : (last?.attendedAtMs ?? 0)
  const stoppedAtMs = hasMembers || attendedAtMs === 0 ? null : (last?.stoppedAtMs ?? timeMs)
  return { ...now, attendedAtMs, stoppedAtMs, memberIds, leftAtMs, pause, jumpedAtMs, partitions }
}
