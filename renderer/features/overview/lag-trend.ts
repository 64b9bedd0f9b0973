import type { AppClient } from '#contract'
import { roughDuration } from './attention.ts'

export type ClusterPoint = Awaited<ReturnType<AppClient['history']['cluster']>>[number]

/** The trend is calculated over this period. */
const TREND_MS = 180_000

/** Smaller changes of the lag are noise. */
const MIN_CHANGE_FRACTION = 0.02

/**
 * Describes how the total lag changes: `falling, zero in about 6 m`. Returns an empty string if it is zero or unknown.
 */
export function lagTrendText(points: readonly ClusterPoint[]): string {
  const lagPoints = points.flatMap(({ timeMs, lagRecords }) =>
    lagRecords === null ? [] : [{ timeMs, lagRecords }],
  )
  const last = lagPoints.at(-1)
  if (last === undefined || last.lagRecords === 0) return ''
  const first = lagPoints.find(({ timeMs }) => timeMs >= last.timeMs - TREND_MS)
  if (first === undefined || first === last) return ''
  const change = last.lagRecords - first.lagRecords
  if (Math.abs(change) <= Math.max(first.lagRecords, last.lagRecords) * MIN_CHANGE_FRACTION) return 'steady'
  if (change > 0) return 'rising'
  const perSecond = (-change * 1_000) / (last.timeMs - first.timeMs)
  return `falling, zero in about ${roughDuration(last.lagRecords / perSecond)}`
}
