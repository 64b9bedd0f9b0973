/** Remembers how the offset of a group in one partition has moved, and for how long Loupe has seen it stand. */
import { SAMPLE_INTERVAL_MS } from '../sample-interval.ts'

/** A time in which Loupe has seen nothing that excuses a consumer. It lasts until the latest snapshot. */
export interface Watch {
  readonly sinceMs: number
  /** The longest time between two snapshots, beyond the usual one. An outage can hide in it, so it is no evidence. */
  readonly blindMs: number
}

/** The first snapshot in which something waited at an offset. */
interface Waiting {
  readonly timeMs: number
  /** The range that waited then. It can hold only transaction markers, which wait for no consumer. */
  readonly offset: number
  readonly endOffset: number
  /** The first snapshot after that with a longer log, or null. */
  readonly grownAtMs: number | null
  /** An open transaction has held back records from this offset on, last in this snapshot. Or null. */
  readonly hold: { readonly offset: number; readonly untilMs: number } | null
  /** The last stable offset of the latest snapshot. */
  readonly stableOffset?: number
}

/** A move forward. */
interface Advance {
  readonly timeMs: number
  /** True if the snapshot before it is recent, so that `timeMs` is close to the time of the commit. */
  readonly isTimed: boolean
  /** True if it has covered all that had waited at the first sight of the old offset, but for less than one step. */
  readonly hasCaughtUp: boolean
  /** True if it has covered all that the snapshot before it has seen. */
  readonly isFresh: boolean
  /** For how long Loupe has watched records wait for it at the same consumer. */
  readonly waitedMs: number
  /** The number of offsets. Null for the first commit. */
  readonly count: number | null
}

/** A lap is complete when the consumer commits a record that was written after the lap began. */
interface Laps {
  readonly sinceMs: number
  readonly endOffset: number
  /** The starts of the last two complete laps, the latest first. */
  readonly startsMs: readonly number[]
}

export interface PartitionProgress {
  /** Null if the group has no commit here. */
  readonly offset: number | null
  readonly endOffset: number
  /** Since when the samples of this partition have no hole. Infinite while it cannot be read. */
  readonly countedSinceMs: number
  /** The member that has the partition, or had it last. */
  readonly ownerId: string | undefined
  /** Since when it has had it without a break. Null while no member has it. */
  readonly ownedSinceMs: number | null
  /** Without a commit, only new records count, because a consumer can start at the end of the log. */
  readonly waiting: Waiting | null
  /** Null unless something waits, and a consumer could have the partition. */
  readonly watch: Watch | null
  readonly advance: Advance | null
  readonly laps: Laps
  /** True from a reset until the next advance. */
  readonly isReset: boolean
}

/** One partition in one snapshot. */
export interface PartitionReading {
  readonly timeMs: number
  /** The time since the last snapshot. Null if Loupe, the cluster or the partition has been away since. */
  readonly stepMs: number | null
  readonly offset: number | null
  readonly endOffset: number
  /** The last stable offset, if it was read. */
  readonly stableOffset: number | undefined
  readonly ownerId: string | undefined
  /** True if the group has settled without giving this partition to a member. */
  readonly isLeftOut: boolean
  /** As in `CommitHabit`. */
  readonly stepCount: number | null
  /** True if Loupe has set this offset. */
  readonly isOwnReset: boolean
  /** True if earlier snapshots have proven that the group is stuck here. */
  readonly isProven: boolean
}

export function trackPartition(
  last: PartitionProgress | undefined,
  reading: PartitionReading,
): PartitionProgress {
  const { timeMs, stepMs, offset, endOffset, ownerId } = reading
  const isSameOwner = stepMs !== null && ownerId === (last?.ownedSinceMs === null ? undefined : last?.ownerId)
  const ownedSinceMs = ownerId === undefined ? null : ((isSameOwner ? last?.ownedSinceMs : null) ?? timeMs)
  const hasMoved = last !== undefined && offset !== last.offset
  const isReset = hasMoved && (offset === null || offset < (last.offset ?? 0) || reading.isOwnReset)
  const before = isReset ? undefined : last
  const waiting = findWaiting(hasMoved ? undefined : last, { ...reading, ownedSinceMs })
  return {
    offset,
    endOffset,
    countedSinceMs: stepMs === null ? timeMs : Math.min(last?.countedSinceMs ?? timeMs, timeMs),
    ownerId: ownerId ?? last?.ownerId,
    ownedSinceMs,
    waiting: waiting && noteHold(waiting, reading),
    watch: waiting && findWatch(waiting.timeMs < timeMs ? (last?.watch ?? null) : null, reading),
    advance: before && hasMoved ? toAdvance(before, reading, isSameOwner) : (before?.advance ?? null),
    laps: findLaps(isSameOwner ? before?.laps : undefined, reading),
    isReset: hasMoved ? isReset : last?.isReset === true,
  }
}

/** `last` is undefined if the offset is new. */
function findWaiting(
  last: PartitionProgress | undefined,
  {
    timeMs,
    offset,
    endOffset,
    ownedSinceMs,
    isProven,
  }: PartitionReading & Pick<PartitionProgress, 'ownedSinceMs'>,
): Waiting | null {
  const isNewOwner = ownedSinceMs === timeMs
  // Without a commit, each new consumer can start at the end of the log again. A proof lasts until a commit shows that.
  if (offset === null && isNewOwner && !isProven) return null
  if (last?.waiting) {
    const isGrowing = endOffset > last.waiting.endOffset && last.waiting.grownAtMs === null
    return isGrowing ? { ...last.waiting, grownAtMs: timeMs } : last.waiting
  }
  const firstOffset = offset ?? last?.endOffset ?? endOffset
  return firstOffset < endOffset
    ? { timeMs, offset: firstOffset, endOffset, grownAtMs: null, hold: null }
    : null
}

/** A consumer with read_committed gets nothing from the last stable offset on. */
function noteHold(
  waiting: Waiting,
  { timeMs, endOffset, stableOffset = endOffset }: PartitionReading,
): Waiting {
  // Short transactions at the end of the log hold back only what has come later.
  const isHeld =
    stableOffset < endOffset && (stableOffset <= waiting.endOffset || stableOffset === waiting.stableOffset)
  const hold = { offset: Math.min(stableOffset, waiting.hold?.offset ?? Infinity), untilMs: timeMs }
  return { ...waiting, stableOffset, ...(isHeld && { hold }) }
}

function findWatch(last: Watch | null, { timeMs, stepMs, isLeftOut }: PartitionReading): Watch | null {
  if (isLeftOut) return null
  if (last === null || stepMs === null) return { sinceMs: timeMs, blindMs: 0 }
  return { sinceMs: last.sinceMs, blindMs: Math.max(last.blindMs, stepMs - SAMPLE_INTERVAL_MS) }
}

function toAdvance(last: PartitionProgress, reading: PartitionReading, isSameOwner: boolean): Advance {
  const { timeMs } = reading
  const { waiting, watch, ownedSinceMs } = last
  // librdkafka does not commit the marker that ends a transaction.
  const covers = (endOffset: number) => (reading.offset ?? 0) >= endOffset - 1
  const count = last.offset === null ? null : (reading.offset ?? 0) - last.offset
  const restCount = Math.max(0, (reading.stepCount ?? count ?? 0) - 2)
  const sinceMs = Math.max(watch?.sinceMs ?? timeMs, ownedSinceMs ?? 0, waiting?.hold?.untilMs ?? 0)
  const isLoneOffset = waiting !== null && waiting.endOffset - waiting.offset === 1
  const startMs = Math.max(sinceMs, isLoneOffset ? (waiting.grownAtMs ?? timeMs) : 0)
  return {
    timeMs,
    isTimed: (reading.stepMs ?? Infinity) <= 2 * SAMPLE_INTERVAL_MS && last.countedSinceMs < timeMs,
    hasCaughtUp: covers((waiting?.endOffset ?? last.endOffset) - restCount),
    isFresh: covers(last.endOffset),
    waitedMs: isSameOwner ? Math.max(0, timeMs - startMs - (watch?.blindMs ?? 0)) : 0,
    count,
  }
}

function findLaps(last: Laps | undefined, { timeMs, offset, endOffset }: PartitionReading): Laps {
  const next = { sinceMs: timeMs, endOffset, startsMs: last?.startsMs ?? [] }
  if (last === undefined || endOffset <= last.endOffset) return next
  return (offset ?? 0) > last.endOffset
    ? { ...next, startsMs: [last.sinceMs, ...last.startsMs.slice(0, 1)] }
    : last
}
