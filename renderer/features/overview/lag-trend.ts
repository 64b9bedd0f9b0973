import type { AppClient } from '#contract'
import { formatRoughDuration } from './attention.ts'

export type ClusterPoint = Awaited<ReturnType<AppClient['history']['cluster']>>[number]

/** The trend is calculated over this period. */
const TREND_WINDOW_MS = 180_000

/** A change in lag below this fraction is treated as noise. */
const MIN_CHANGE_FRACTION = 0.02

/**
 * Describes how the total lag changes: `falling, zero in about 6 m`. Returns an empty string if the lag is zero or
 * unknown.
 */
export function lagTrendText(points: readonly ClusterPoint[]): string {
  const lagPoints = points.flatMap(({ timeMs, lagRecords }) =>
    lagRecords === null ? [] : [{ timeMs, lagRecords }],
  )
  const latestPoint = lagPoints.at(-1)
  if (latestPoint === undefined || latestPoint.lagRecords === 0) return ''
  const firstPoint = lagPoints.find(({ timeMs }) => timeMs >= latestPoint.timeMs - TREND_WINDOW_MS)
  if (firstPoint === undefined || firstPoint === latestPoint) return ''
  const change = latestPoint.lagRecords - firstPoint.lagRecords
  if (Math.abs(change) <= Math.max(firstPoint.lagRecords, latestPoint.lagRecords) * MIN_CHANGE_FRACTION)
    return 'steady'
  if (change > 0) return 'rising'
  const decreasePerSecond = (-change * 1_000) / (latestPoint.timeMs - firstPoint.timeMs)
  return `falling, zero in about ${formatRoughDuration(latestPoint.lagRecords / decreasePerSecond)}`
}
