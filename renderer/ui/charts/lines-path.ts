import type { Sample, TimeRange, TimeSeries } from './time-series.ts'

/**
 * Defines how timestamps and values map to pixel coordinates. `bottom` and `top` are the data values at the lower and
 * the upper edge of `area`.
 */
export interface LineScale {
  readonly range: TimeRange
  readonly bottom: number
  readonly top: number
  readonly area: { readonly x: number; readonly y: number; readonly width: number; readonly height: number }
}

/** The look of a line across a gap. These are attributes, because a chart that is saved as a picture has no style sheet. */
export const DOTTED = {
  fill: 'none',
  strokeDasharray: '0 5',
  strokeLinecap: 'round',
  strokeWidth: 1.5,
} as const

/** Returns an SVG path with a line for each series. A line has a gap where a value is missing. */
export function linesPath({ timesMs, series }: TimeSeries, scale: LineScale): string {
  return series
    .flatMap(({ values }) =>
      values.map((value, index) =>
        value === null
          ? ''
          : `${typeof values[index - 1] === 'number' ? 'L' : 'M'}${toPoint({ timeMs: timesMs[index] ?? 0, value }, scale)}`,
      ),
    )
    .join('')
}

/** Returns an SVG path with a straight line across each of these gaps. */
export function gapsPath(gaps: readonly (readonly [Sample, Sample])[], scale: LineScale): string {
  return gaps.map(([before, after]) => `M${toPoint(before, scale)}L${toPoint(after, scale)}`).join('')
}

function toPoint({ timeMs, value }: Sample, { range, bottom, top, area }: LineScale): string {
  const fraction = Math.max(0, Math.min(1, (timeMs - range.fromMs) / (range.toMs - range.fromMs)))
  const y = area.y + (area.height * (top - value)) / (top - bottom)
  return `${Math.round(area.x + fraction * area.width)} ${y.toFixed(1)}`
}
