/** Learns how often a group commits, and in which steps. Kafka does not tell, and the rules must know when a commit is overdue. */
import { MINUTE_MS } from '#broker/base'
import { SAMPLE_INTERVAL_MS } from '../sample-interval.ts'
import { type ConsumerProgress, MAX_COMMIT_PAUSE_MS } from './consumer-progress.ts'
import type { PartitionProgress } from './partition-progress.ts'

/** A sink of Kafka Connect commits this rarely by default. Loupe assumes it until it has seen closer commits. */
const ASSUMED_COMMIT_PAUSE_MS = MINUTE_MS
/** An observation is replaced by a less extreme one after this time. */
const MEMORY_MS = 30 * MINUTE_MS
/** Three times the default of `auto.commit.interval.ms`. A shorter wait for a commit is normal. */
const MIN_OVERDUE_MS = 15_000
const OVERDUE_FACTOR = 1.25
/** Steps vary if a sink counts bytes, or if transaction markers lie between its records. */
const STEP_FACTOR = 2

interface Observation {
  readonly lengthMs: number
  readonly atMs: number
}

export interface CommitHabit {
  /** On a quiet topic, the first can be far below the commit interval, and the second far above it. */
  readonly longestWait: Observation | null
  readonly shortestInterval: Observation | null
  /** The longest time for which a healthy consumer of this group lets a record wait for its commit. */
  readonly commitPauseMs: number
  /** The fewest offsets by which a partition has moved outside a rebalance. Null until one has. */
  readonly stepCount: number | null
}

/** `consumers` and `stepCounts` are those of the snapshot at `timeMs`. */
export function trackCommitHabit(
  last: CommitHabit | undefined,
  consumers: readonly ConsumerProgress[],
  { timeMs, stepCounts }: { readonly timeMs: number; readonly stepCounts: readonly number[] },
): CommitHabit {
  const keepExtreme = (
    kept: Observation | null,
    lengthsMs: number[],
    pick: (a: number, b: number) => number,
  ) => {
    if (lengthsMs.length === 0) return kept
    const lengthMs = lengthsMs.reduce((a, b) => pick(a, b))
    const isKept =
      kept !== null && timeMs - kept.atMs <= MEMORY_MS && pick(lengthMs, kept.lengthMs) !== lengthMs
    return isKept ? kept : { lengthMs, atMs: timeMs }
  }
  const advances = consumers.filter(({ advancedAtMs }) => advancedAtMs === timeMs)
  const waitsMs = advances.map(({ waitedMs }) => waitedMs).filter((waitMs) => waitMs <= MAX_COMMIT_PAUSE_MS)
  const intervalsMs = advances.flatMap(({ regularMs }) => regularMs ?? [])
  const longestWait = keepExtreme(last?.longestWait ?? null, waitsMs, Math.max)
  const shortestInterval = keepExtreme(last?.shortestInterval ?? null, intervalsMs, Math.min)
  const intervalMs = Math.min(shortestInterval?.lengthMs ?? Infinity, ASSUMED_COMMIT_PAUSE_MS)
  const stepCount = stepCounts.reduce((a, b) => Math.min(a, b), last?.stepCount ?? Infinity)
  return {
    longestWait,
    shortestInterval,
    commitPauseMs: Math.max(longestWait?.lengthMs ?? 0, intervalMs),
    stepCount: stepCount === Infinity ? null : stepCount,
  }
}

/** A sink commits a partition only after some records of it, as with `flush.size`. Fewer can wait for any time. */
export function isWithinStep({ stepCount }: CommitHabit, partition: PartitionProgress | undefined): boolean {
  if (!partition?.waiting) return false
  const ownCount = partition.advance?.count ?? stepCount ?? 0
  const count = Math.min(ownCount, STEP_FACTOR * (stepCount ?? Infinity))
  return partition.endOffset - partition.waiting.offset <= STEP_FACTOR * (Math.max(count, stepCount ?? 0) - 1)
}

/** Returns the time after which a commit is overdue. */
export function findOverdueMs({ commitPauseMs }: Pick<CommitHabit, 'commitPauseMs'>): number {
  return Math.max(MIN_OVERDUE_MS, OVERDUE_FACTOR * commitPauseMs)
}

/** Returns the time for which a commit shows that its consumer works. One long wait may have been a pause. */
export function findValidityMs(
  { commitPauseMs, shortestInterval }: CommitHabit,
  hasMembers: boolean,
): number {
  const intervalMs = shortestInterval?.lengthMs ?? (hasMembers ? ASSUMED_COMMIT_PAUSE_MS : Infinity)
  return findOverdueMs({ commitPauseMs: Math.min(commitPauseMs, intervalMs + SAMPLE_INTERVAL_MS) })
}
