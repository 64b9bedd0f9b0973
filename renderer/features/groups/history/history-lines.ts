/** Converts the points of the history to SVG paths. */

import type { GroupPoint } from '#contract/history'
import type { TimeRange } from '../../../ui/charts/time-series.ts'

/** The size of the drawing area. It is stretched to the size of the element. */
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
  readonly top: number
}

/** Shortest time axis. */
const MIN_SPAN_MS = 5 * 60_000

/** Trims the start of the range to the first sample, so that a new history uses the whole width. */
export function sampledRange(points: readonly GroupPoint[], { fromMs, toMs }: TimeRange): TimeRange {
  const first = points.find(({ lagRecords, readPerSecond }) => (lagRecords ?? readPerSecond) !== null)
  if (first === undefined) return { fromMs, toMs }
  return { fromMs: Math.max(fromMs, Math.min(first.timeMs, toMs - MIN_SPAN_MS)), toMs }
}

/** Returns the path of a line. */
export function linePath(points: readonly LinePoint[], scale: Scale): string {
  return runsOf(points, scale)
    .map((run) => `M${run.join('L')}${run.length === 1 ? 'h0' : ''}`)
    .join('')
}

/** Returns the path of the area below a line. */
export function areaPath(points: readonly LinePoint[], scale: Scale): string {
  return runsOf(points, scale)
    .map((run) => {
      const [start = ''] = (run[0] ?? '').split(' ')
      const [end = ''] = (run.at(-1) ?? '').split(' ')
      return `M${start} ${PLOT_HEIGHT}L${run.join('L')}L${end} ${PLOT_HEIGHT}Z`
    })
    .join('')
}

/** Returns the coordinates of consecutive points with values. */
function runsOf(points: readonly LinePoint[], { fromMs, toMs, top }: Scale): readonly (readonly string[])[] {
  const runs: string[][] = []
  let run: string[] = []
  for (const { timeMs, value } of points) {
    if (value === null) {
      run = []
      continue
    }
    if (run.length === 0) runs.push(run)
    const x = ((timeMs - fromMs) / (toMs - fromMs)) * PLOT_WIDTH
    const y = PLOT_HEIGHT - (value / top) * PLOT_HEIGHT
    run.push(`${round(x)} ${round(y)}`)
  }
  return runs
}

function round(value: number): number {
  return Math.round(value * 100) / 100
}
