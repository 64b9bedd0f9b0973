/** Finds how fast a group reads. Kafka shows only its commits, and the last minute can hold none of them, or two. */
import type { GroupSample } from '../read-snapshot.ts'
import { findOverdueMs, findValidityMs } from './commit-habit.ts'
import { MAX_COMMIT_PAUSE_MS } from './consumer-progress.ts'
import type { GroupProgress } from './progress.ts'

/** With commits that are closer than this, the average of a minute is good enough. */
const MAX_AVERAGED_INTERVAL_MS = 20_000
/** An average can lack one commit, or have one too many, so it needs several. Consumers commit every 5 s by default. */
const DEFAULT_INTERVAL_MS = 5_000
const MIN_AVERAGED_INTERVALS = 3.5
const MIN_AVERAGED_MS = 8_000

/** The average of the last minute's samples, and the time that they cover. */
interface Average {
  readonly consumedPerSecond: number | null
  readonly countedSeconds: number
}

/** Returns null while the commits do not tell. */
export function findReadRate(
  group: GroupSample & { readonly progress: GroupProgress },
  average: Average | undefined,
): number | null {
  const { progress, members, isSimpleGroup, isShareGroup } = group
  const { timeMs, shortestInterval, consumers, partitions, jumpedAtMs } = progress
  const { consumedPerSecond = null, countedSeconds = 0 } = average ?? {}
  const intervalMs = shortestInterval?.lengthMs ?? Infinity
  const neededMs =
    consumedPerSecond === 0 && !isSimpleGroup
      ? 0
      : MIN_AVERAGED_INTERVALS * Math.min(intervalMs, DEFAULT_INTERVAL_MS)
  if (consumedPerSecond === null || countedSeconds * 1_000 < Math.max(MIN_AVERAGED_MS, neededMs)) return null
  if (isShareGroup || intervalMs <= MAX_AVERAGED_INTERVAL_MS) return consumedPerSecond
  const isRecent = (atMs: number) => timeMs - atMs < findValidityMs(progress, members.length > 0)
  // A job such as Flink's can have minutes between two checkpoints.
  const isHabitUnknown =
    members.length === 0 && [...consumers.values()].every((each) => each.intervalMs === null)
  const awaitedMs = isHabitUnknown ? MAX_COMMIT_PAUSE_MS : findValidityMs(progress, members.length > 0)
  const isCommitAwaited =
    (members.length > 0 || isSimpleGroup) &&
    [...partitions.values()].some(
      ({ ownerId, watch, ownedSinceMs }) =>
        watch !== null &&
        timeMs - Math.max(watch.sinceMs, ownedSinceMs ?? 0) < awaitedMs &&
        !isRecent(consumers.get(ownerId)?.advancedAtMs ?? 0),
    )
  const rates = [...consumers.values()]
    .filter(({ advancedAtMs }) => timeMs - advancedAtMs < findOverdueMs(progress))
    .map(({ advancedAtMs, intervalMs: lastMs, rate }) =>
      isRecent(advancedAtMs) && advancedAtMs - (lastMs ?? 0) >= jumpedAtMs ? rate : null,
    )
  const isPartial = [...consumers.values()].some(({ hiddenAtMs }) => isRecent(hiddenAtMs))
  return isCommitAwaited || isPartial || rates.includes(null)
    ? null
    : rates.reduce((sum: number, rate) => sum + (rate ?? 0), 0)
}
