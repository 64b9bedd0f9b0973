/** The time axis that all partition timelines on the offset reset page share. */
import { z } from 'zod'
import { HOUR_MS, MINUTE_MS } from '#broker/base'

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

/** Margin before the earliest offset marker, as a fraction of the time from that marker to the end of the axis. */
const MARGIN_BEFORE_FRACTION = 0.35

/** The axis zooms in when the offset markers span less than this fraction of the visible time window. */
const MIN_USED_FRACTION = 0.3

/**
 * Maximum fraction of the time window that may lie before the oldest record. The initial window can exceed this limit,
 * because it is chosen before the timestamp of the oldest record is known.
 */
const MAX_EMPTY_FRACTION = 0.1

/** `fitWindow` treats the markers as spanning at least this much time. */
const MIN_SPAN_MS = MINUTE_MS

/** Converts a timestamp to its distance in px from the start of the axis. Times outside the axis are clamped. */
export function timeToPx(timeMs: number, { fromMs, toMs, widthPx }: TimeAxis): number {
  const fraction = (timeMs - fromMs) / Math.max(1, toMs - fromMs)
  return Math.min(1, Math.max(0, fraction)) * widthPx
}

export function pxToTime(positionPx: number, { fromMs, toMs, widthPx }: TimeAxis): number {
  const fraction = Math.min(1, Math.max(0, positionPx / Math.max(1, widthPx)))
  return Math.round(fromMs + fraction * (toMs - fromMs))
}

/** Returns the time in `pointsMs` that is nearest to `timeMs`. Returns `timeMs` if none is within the tolerance. */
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
  /** Timestamp of the earliest offset marker. */
  readonly firstMs: number
  /** Timestamp of the oldest record. */
  readonly earliestMs: number
  readonly nowMs: number
}

/**
 * Returns a time window that shows all markers. Keeps the current window if the markers still fit and are not too close
 * together.
 */
export function fitWindow(current: TimeWindow | null, { firstMs, earliestMs, nowMs }: FitInput): TimeWindow {
  const firstMarkerMs = Math.min(nowMs, Math.max(firstMs, earliestMs))
  const markerSpanMs = Math.max(nowMs - firstMarkerMs, MIN_SPAN_MS)
  const canKeepWindow =
    current !== null &&
    current.toMs === nowMs &&
    current.fromMs <= firstMarkerMs &&
    earliestMs - current.fromMs <= Math.max(nowMs - current.fromMs, MIN_SPAN_MS) * MAX_EMPTY_FRACTION &&
    markerSpanMs >= (current.toMs - current.fromMs) * MIN_USED_FRACTION
  if (canKeepWindow) return current
  const fromMs = Math.max(
    nowMs - markerSpanMs * (1 + MARGIN_BEFORE_FRACTION),
    Math.min(firstMarkerMs, earliestMs) - markerSpanMs * 0.02,
  )
  return { fromMs: Math.floor(fromMs), toMs: nowMs }
}

/** Returns the time window for a fixed axis range: the last 6 hours, the last 24 hours, or the whole log. */
export function windowForRange(
  range: Exclude<AxisRange, 'fit'>,
  { earliestMs, nowMs }: Pick<FitInput, 'earliestMs' | 'nowMs'>,
): TimeWindow {
  if (range === 'all') return { fromMs: Math.min(earliestMs, nowMs - MIN_SPAN_MS), toMs: nowMs }
  return { fromMs: nowMs - (range === '6h' ? 6 : 24) * HOUR_MS, toMs: nowMs }
}
