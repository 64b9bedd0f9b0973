/** Converts the data points of a group's lag history to SVG paths. */

import type { GroupHistoryPoint } from '#contract/kafka/history'
import { findLineGaps, type TimeRange } from '../../../ui/charts/time-series.ts'

/** The size of the SVG `viewBox`. The browser stretches it to the size of the element. */
export const PLOT_WIDTH = 1_000
export const PLOT_HEIGHT = 100

export interface LinePoint {
  readonly timeMs: number
  /** Null leaves a gap in the line. */
  readonly value: number | null
}

export interface Scale {
  readonly fromMs: number
  readonly toMs: number
  /** The value at the top of the drawing area. */
  readonly axisMax: number
}

/** The time axis spans at least this duration. */
const MIN_SPAN_MS = 60_000

/**
 * Moves the start of the time range to the first sample, so that a short history fills the whole width of the chart.
 */
export function sampledRange(points: readonly GroupHistoryPoint[], { fromMs, toMs }: TimeRange): TimeRange {
  const firstSample = points.find(({ lagRecords, readPerSecond }) => (lagRecords ?? readPerSecond) !== null)
  if (firstSample === undefined) return { fromMs, toMs }
  return { fromMs: Math.max(fromMs, Math.min(firstSample.timeMs, toMs - MIN_SPAN_MS)), toMs }
}

/** Returns the path of a line. */
export function linePath(points: readonly LinePoint[], scale: Scale): string {
  return toCoordinateSegments(points, scale)
    .map((segment) => `M${segment.join('L')}${segment.length === 1 ? 'h0' : ''}`)
    .join('')
}

/** Returns the path of the straight lines across the gaps of a line. */
export function gapPath(points: readonly LinePoint[], scale: Scale): string {
  return findLineGaps(
    points.map(({ timeMs }) => timeMs),
    points.map(({ value }) => value),
  )
    .map((ends) => linePath(ends, scale))
    .join('')
}

/** Returns the path of the area below a line. */
export function areaPath(points: readonly LinePoint[], scale: Scale): string {
  return toCoordinateSegments(points, scale)
    .map((segment) => {
      const [startX = ''] = (segment[0] ?? '').split(' ')
      const [endX = ''] = (segment.at(-1) ?? '').split(' ')
      return `M${startX} ${PLOT_HEIGHT}L${segment.join('L')}L${endX} ${PLOT_HEIGHT}Z`
    })
    .join('')
}

/** Splits the points into segments wherever a value is null, and returns the SVG coordinates of each segment. */
function toCoordinateSegments(
  points: readonly LinePoint[],
  { fromMs, toMs, axisMax }: Scale,
): readonly (readonly string[])[] {
  const segments: string[][] = []
  let segment: string[] = []
  for (const { timeMs, value } of points) {
    if (value === null) {
      segment = []
      continue
    }
    if (segment.length === 0) segments.push(segment)
    // The last point has the time at which its interval ends, which can be after now.
    const x = ((Math.min(timeMs, toMs) - fromMs) / (toMs - fromMs)) * PLOT_WIDTH
    const y = PLOT_HEIGHT - (value / axisMax) * PLOT_HEIGHT
    segment.push(`${roundToTwoDecimals(x)} ${roundToTwoDecimals(y)}`)
  }
  return segments
}

function roundToTwoDecimals(value: number): number {
  return Math.round(value * 100) / 100
}
