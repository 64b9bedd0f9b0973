/** The common time axis of all lanes. */
import { z } from 'zod'

export interface TimeWindow {
  readonly fromMs: number
  readonly toMs: number
}

export interface TimeAxis extends TimeWindow {
  readonly widthPx: number
}

/** The range of the axis that the user has chosen. */
export const AxisRange = z.enum(['fit', '6h', '24h', 'all'])
export type AxisRange = z.infer<typeof AxisRange>

const MINUTE_MS = 60_000
const HOUR_MS = 60 * MINUTE_MS

/** Margin before the first marker, as a fraction of the time from that marker to the end of the axis. */
const MARGIN_BEFORE = 0.35

/** A window is replaced when the marks use less than this fraction of it. */
const MIN_USED_FRACTION = 0.3

/**
 * Maximum fraction of the window before the oldest record. The initial window can exceed it, because the time of that
 * record is not known yet.
 */
const MAX_EMPTY_FRACTION = 0.1

/** Shortest window of `fitWindow`. */
const MIN_SPAN_MS = MINUTE_MS

/** The distance from the start of the axis in px. Times outside the axis are at its ends. */
export function positionOf(timeMs: number, { fromMs, toMs, widthPx }: TimeAxis): number {
  const part = (timeMs - fromMs) / Math.max(1, toMs - fromMs)
  return Math.min(1, Math.max(0, part)) * widthPx
}

export function timeAt(positionPx: number, { fromMs, toMs, widthPx }: TimeAxis): number {
  const part = Math.min(1, Math.max(0, positionPx / Math.max(1, widthPx)))
  return Math.round(fromMs + part * (toMs - fromMs))
}

/** Returns the nearest of `pointsMs` within the tolerance, or the time itself. */
export function snapTime(timeMs: number, pointsMs: readonly number[], toleranceMs: number): number {
  let nearestMs = timeMs
  let distanceMs = toleranceMs
  for (const pointMs of pointsMs) {
    if (Math.abs(pointMs - timeMs) > distanceMs) continue
    nearestMs = pointMs
    distanceMs = Math.abs(pointMs - timeMs)
  }
  return nearestMs
}

export interface FitInput {
  /** Time of the first mark. */
  readonly firstMs: number
  /** Time of the first record. */
  readonly earliestMs: number
  readonly nowMs: number
}

/**
 * Returns a time window that shows all markers. Keeps the current window if the markers still fit and are not too close
 * together.
 */
export function fitWindow(current: TimeWindow | null, { firstMs, earliestMs, nowMs }: FitInput): TimeWindow {
  const first = Math.min(nowMs, Math.max(firstMs, earliestMs))
  const usedMs = Math.max(nowMs - first, MIN_SPAN_MS)
  const isUsable =
    current !== null &&
    current.toMs === nowMs &&
    current.fromMs <= first &&
    earliestMs - current.fromMs <= Math.max(nowMs - current.fromMs, MIN_SPAN_MS) * MAX_EMPTY_FRACTION &&
    usedMs >= (current.toMs - current.fromMs) * MIN_USED_FRACTION
  if (isUsable) return current
  const fromMs = Math.max(nowMs - usedMs * (1 + MARGIN_BEFORE), Math.min(first, earliestMs) - usedMs * 0.02)
  return { fromMs: Math.floor(fromMs), toMs: nowMs }
}

/** The window of a fixed range. */
export function rangeWindow(
  range: Exclude<AxisRange, 'fit'>,
  { earliestMs, nowMs }: Pick<FitInput, 'earliestMs' | 'nowMs'>,
): TimeWindow {
  if (range === 'all') return { fromMs: Math.min(earliestMs, nowMs - MIN_SPAN_MS), toMs: nowMs }
  return { fromMs: nowMs - (range === '6h' ? 6 : 24) * HOUR_MS, toMs: nowMs }
}
