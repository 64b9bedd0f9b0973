import type { GroupHistoryPoint } from '#contract/kafka/history'

/**
 * A group has a backlog if its lag exceeds the number of records that producers write in this many seconds. Such a
 * group is assumed to read at full speed.
 */
const BACKLOG_SECONDS = 30

/**
 * Returns the highest rate at which a group has read while it had a backlog. Returns null if there was no such period,
 * because the group’s maximum throughput is then unknown.
 */
export function highestReadRate(points: readonly GroupHistoryPoint[]): number | null {
  // Each data point contains the lag at the end of its sampling interval. Check the previous point too, to include the
  // interval that cleared the backlog, which often has the highest rate.
  const rates = points
    .filter((point, index) => hasBacklog(point) || hasBacklog(points[index - 1]))
    .flatMap(({ readPerSecond }) => readPerSecond || [])
  return rates.length === 0 ? null : Math.max(...rates)
}

function hasBacklog(point: GroupHistoryPoint | undefined): boolean {
  return (point?.lagRecords ?? 0) > (point?.writtenPerSecond ?? 0) * BACKLOG_SECONDS
}
