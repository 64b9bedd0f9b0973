import type { TimeRange, TimeSeries } from './time-series.ts'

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

/** Returns an SVG path with a line for each series. A line has a gap where a value is missing. */
export function linesPath({ timesMs, series }: TimeSeries, { range, bottom, top, area }: LineScale): string {
  const xCoordinates = timesMs.map((timeMs) => {
    const fraction = Math.max(0, Math.min(1, (timeMs - range.fromMs) / (range.toMs - range.fromMs)))
    return Math.round(area.x + fraction * area.width)
  })
  const toYCoordinate = (value: number) =>
    (area.y + (area.height * (top - value)) / (top - bottom)).toFixed(1)
  return series
    .flatMap(({ values }) =>
      values.map((value, index) =>
        value === null
          ? ''
          : `${typeof values[index - 1] === 'number' ? 'L' : 'M'}${xCoordinates[index]} ${toYCoordinate(value)}`,
      ),
    )
    .join('')
}
