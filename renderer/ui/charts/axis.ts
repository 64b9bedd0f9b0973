/** Calculates round tick values for the time axis and the value axis of a chart. */

import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '#broker/base'
import { formatCompact } from '#broker/data'
import { formatDate, formatTimeOfDay, type TimeZone, toWallClockMs } from '../../lib/format-time.ts'
import type { Series, TimeRange } from './time-series.ts'

/** Sizes of the axes in px. The crosshair overlay covers the chart area outside these margins. */
export const VALUE_AXIS_WIDTH = 84
export const TIME_AXIS_HEIGHT = 18
export const PLOT_TOP = 7

const TIME_STEPS_MS = [
  ...[1, 10, 100].flatMap((ms) => [ms, 2 * ms, 5 * ms]),
  ...[1, 2, 5, 10, 15, 30].map((count) => count * SECOND_MS),
  ...[1, 2, 5, 10, 15, 30].map((count) => count * MINUTE_MS),
  ...[1, 2, 3, 6, 12].map((count) => count * HOUR_MS),
]

const MAX_TIME_TICKS = 6
/** On a longer axis, times of day would only repeat. */
const MAX_UNDATED_SPAN_MS = 2 * DAY_MS
/**
 * Minimum distance between a label and the end of the axis, as a fraction of the axis length. A label closer to the end
 * would be clipped.
 */
const TICK_MARGIN_RATIO = 0.05

export interface TimeTicks {
  readonly ticksMs: readonly number[]
  readonly format: (atMs: number) => string
}

export function timeTicks({ fromMs, toMs }: TimeRange, timeZone: TimeZone): TimeTicks {
  const spanMs = toMs - fromMs
  const stepMs =
    TIME_STEPS_MS.find((step) => spanMs / step <= MAX_TIME_TICKS && spanMs <= MAX_UNDATED_SPAN_MS) ??
    Math.ceil(spanMs / MAX_TIME_TICKS / DAY_MS) * DAY_MS
  const ticksMs: number[] = []
  const firstMs = fromMs + spanMs * TICK_MARGIN_RATIO
  const lastMs = toMs - spanMs * TICK_MARGIN_RATIO
  const offsetMs = toWallClockMs(fromMs, timeZone) - fromMs // the ticks are round on the wall clock
  const firstTickMs = Math.ceil((firstMs + offsetMs) / stepMs) * stepMs - offsetMs
  for (let atMs = firstTickMs; atMs <= lastMs; atMs += stepMs) ticksMs.push(atMs)
  const secondsPattern = stepMs < SECOND_MS ? 'hh:mm:ss.mmm' : 'hh:mm:ss'
  const labelLength = (stepMs < MINUTE_MS ? secondsPattern : 'hh:mm').length
  return {
    ticksMs,
    format: (atMs) =>
      stepMs >= DAY_MS ? formatDate(atMs, timeZone) : formatTimeOfDay(atMs, timeZone).slice(0, labelLength),
  }
}

/** Returns the largest value in any series, or 0 if no value is positive. */
export function findMaxValue(series: readonly Series[]): number {
  let max = 0
  for (const { values } of series) {
    for (const value of values) max = Math.max(max, value ?? 0)
  }
  return max
}

/**
 * Rounds a value up to 1, 2, 2.5, 5 or 10 times a power of ten, and then up to an integer. The result is at least 1.
 */
export function roundUpAxisMax(value: number): number {
  if (value <= 1) return 1
  const power = 10 ** Math.floor(Math.log10(value))
  const step = [1, 2, 2.5, 5, 10].find((factor) => factor * power >= value) ?? 10
  return Math.ceil(step * power)
}

/** Keeps the fraction of the middle tick, which is half of an odd maximum such as 1 or 5. */
export function formatValueTick(value: number): string {
  return Number.isInteger(value) ? formatCompact(value) : String(value)
}
