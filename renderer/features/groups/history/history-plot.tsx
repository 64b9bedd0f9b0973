import type { ReactNode } from 'react'
import { formatCompact } from '#broker/data'
import type { TimeRange } from '../../../ui/charts/time-series.ts'
import { PLOT_HEIGHT, PLOT_WIDTH } from './history-lines.ts'

/** More lines, as of a crash loop, would hide a dotted lag. The row of the members still shows each change. */
const MAX_CHANGE_LINES = 24

export interface HistoryPlotProps {
  readonly className: string
  readonly range: TimeRange
  /** The upper bound of the y-axis, or null if there are no values. */
  readonly axisMax: number | null
  /** The unit for the top label of the y-axis, for example `/s`. */
  readonly unit?: string
  /** The times at which the membership of the group changed. The plot marks each with a dashed vertical line. */
  readonly membershipChangeTimesMs: readonly number[]
  /** SVG paths. */
  readonly children?: ReactNode
}

/** The drawing area of one chart, with y-axis labels for 0 and `axisMax` on the right. */
export function HistoryPlot({
  className,
  range,
  axisMax,
  unit = '',
  membershipChangeTimesMs,
  children,
}: HistoryPlotProps) {
  const xOf = (timeMs: number) => ((timeMs - range.fromMs) / (range.toMs - range.fromMs)) * PLOT_WIDTH
  const changesMs = membershipChangeTimesMs.filter((timeMs) => timeMs > range.fromMs && timeMs < range.toMs)
  return (
    <div className={`history-plot ${className}`} aria-hidden="true">
      <svg viewBox={`0 0 ${PLOT_WIDTH} ${PLOT_HEIGHT}`} preserveAspectRatio="none">
        {changesMs.length <= MAX_CHANGE_LINES &&
          changesMs.map((timeMs) => (
            <path key={timeMs} className="history-change" d={`M${xOf(timeMs)} 0V${PLOT_HEIGHT}`} />
          ))}
        {children}
      </svg>
      {axisMax !== null && (
        <>
          <span className="history-top">
            {axisText(axisMax)}
            {unit}
          </span>
          <span className="history-zero">0</span>
        </>
      )}
    </div>
  )
}

/** Formats thousands with `k`, because an axis label has room for only four characters. */
function axisText(value: number): string {
  return value >= 1_000 && value < 10_000 ? `${value / 1_000}k` : formatCompact(value)
}
