import type { GroupPoint } from '#contract/history'

/** A group that is more than this many seconds behind is assumed to read at full speed. */
const BACKLOG_SECONDS = 30

/**
 * Returns the highest rate at which a group has read while it had a backlog. Returns null if it never had a backlog,
 * because its maximum throughput is then unknown.
 */
export function highestReadRate(points: readonly GroupPoint[]): number | null {
  // A point records the lag at the end of its interval. Check the previous point too, to include the interval that
  // cleared the backlog, which often has the highest rate.
  const rates = points
    .filter((point, index) => hasBacklog(point) || hasBacklog(points[index - 1]))
    .flatMap(({ readPerSecond }) => readPerSecond || [])
  return rates.length === 0 ? null : Math.max(...rates)
}

function hasBacklog(point: GroupPoint | undefined): boolean {
  return (point?.lagRecords ?? 0) > (point?.writtenPerSecond ?? 0) * BACKLOG_SECONDS
}
