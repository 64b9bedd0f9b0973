/** Remembers what one consumer has committed in all its partitions. It works on them in turn, so they count together. */
import { MINUTE_MS } from '#broker/base'
import { SAMPLE_INTERVAL_MS } from '../sample-interval.ts'
import type { PartitionProgress } from './partition-progress.ts'

/** A longer wait for a commit is taken for an outage, and not for the habit of the consumer. */
export const MAX_COMMIT_PAUSE_MS = 15 * MINUTE_MS
/** By how much the time between two samples varies. */
const JITTER_MS = 3_000

/** The times are 0 if Loupe has not seen such a commit. */
export interface ConsumerProgress {
  /** The last snapshot in which one of its offsets has moved forward. */
  readonly advancedAtMs: number
  /** True if an earlier advance has preceded the last one. In a group without members, a single advance can be a reset. */
  readonly hasRepeated: boolean
  /** The last advance that has left records behind which had waited since the advance before. */
  readonly toiledAtMs: number
  /** The last advance that has not reached the records of the snapshot before it, and in how many partitions. */
  readonly laggedAtMs: number
  readonly laggedCount: number
  /** The last snapshot that could not read one of its partitions, in which it may have worked. */
  readonly hiddenAtMs: number
  /** The latest start of a lap, and of two laps in a row, in one of its partitions. */
  readonly lapAtMs: number
  readonly twoLapsAtMs: number
  /** For how long Loupe has watched records wait for the last advance. */
  readonly waitedMs: number
  /** The time between the last two advances. Null after a rebalance or a gap. */
  readonly intervalMs: number | null
  /** The longer of the last two intervals, if they are alike. A single one can come from a pause or a rebalance. */
  readonly regularMs: number | null
  /** The offsets per second between two regular advances. Null if they are too close for the samples to tell. */
  readonly rate: number | null
}

export const IDLE_CONSUMER: ConsumerProgress = {
  advancedAtMs: 0,
  hasRepeated: false,
  toiledAtMs: 0,
  laggedAtMs: 0,
  laggedCount: 0,
  hiddenAtMs: 0,
  lapAtMs: 0,
  twoLapsAtMs: 0,
  waitedMs: 0,
  intervalMs: null,
  regularMs: null,
  rate: null,
}

/** `partitions` are those of the consumer, in the snapshot at `timeMs`. `isHidden` if one could not be read. */
export function trackConsumer(
  last: ConsumerProgress,
  partitions: readonly PartitionProgress[],
  {
    timeMs,
    unsettledAtMs,
    isHidden,
  }: { readonly timeMs: number; readonly unsettledAtMs: number; readonly isHidden: boolean },
): ConsumerProgress {
  const advances = partitions.flatMap(({ advance }) => (advance?.timeMs === timeMs ? advance : []))
  const hiddenAtMs = isHidden ? timeMs : last.hiddenAtMs
  if (advances.length === 0) return { ...last, hiddenAtMs }
  const findLatest = (timesMs: readonly (number | undefined)[]) =>
    timesMs.reduce((a: number, b) => Math.max(a, b ?? 0), 0)
  const elapsedMs = timeMs - last.advancedAtMs
  // The commit of a rebalance can show one snapshot after it.
  const steadySinceMs = findLatest([
    unsettledAtMs + SAMPLE_INTERVAL_MS,
    ...partitions.map(({ countedSinceMs }) => countedSinceMs),
  ])
  const isSteady = last.advancedAtMs > steadySinceMs
  const count = advances.reduce((sum, advance) => sum + (advance.count ?? Number.NaN), 0)
  const laggedCount = advances.filter(({ isFresh }) => !isFresh).length
  const lastMs = last.intervalMs ?? Number.NaN
  const isEarly = 2 * elapsedMs < lastMs
  const rate = Number.isNaN(count) || elapsedMs < 2 * SAMPLE_INTERVAL_MS ? null : (count / elapsedMs) * 1_000
  return {
    advancedAtMs: timeMs,
    hasRepeated: elapsedMs <= MAX_COMMIT_PAUSE_MS,
    toiledAtMs: advances.some(({ hasCaughtUp }) => !hasCaughtUp) ? timeMs : last.toiledAtMs,
    laggedAtMs: laggedCount > 0 ? timeMs : last.laggedAtMs,
    laggedCount: laggedCount || last.laggedCount,
    hiddenAtMs,
    lapAtMs: findLatest(partitions.map(({ laps }) => laps.startsMs[0])),
    twoLapsAtMs: findLatest(partitions.map(({ laps }) => laps.startsMs[1])),
    waitedMs: Math.min(elapsedMs, findLatest(advances.map(({ waitedMs }) => waitedMs))),
    intervalMs: isSteady ? elapsedMs : null,
    regularMs:
      isSteady && Math.abs(elapsedMs - lastMs) <= SAMPLE_INTERVAL_MS + JITTER_MS
        ? Math.max(elapsedMs, lastMs)
        : null,
    rate: isSteady ? (isEarly ? last.rate : rate) : null,
  }
}
