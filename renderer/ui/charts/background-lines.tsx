import { usePlotArea } from 'recharts'
import { type LineScale, linesPath } from './lines-path.ts'
import type { TimeSeries } from './time-series.ts'

/**
 * Draws many series as faint lines. All lines are drawn as a single SVG path, because Recharts is too slow for hundreds
 * of lines.
 */
export function BackgroundLines({ data, ...scale }: Omit<LineScale, 'area'> & { readonly data: TimeSeries }) {
  const area = usePlotArea()
  return (
    area !== undefined && (
      <path
        className="background-lines"
        d={linesPath(data, { ...scale, area })}
        fill="none"
        stroke="var(--text-muted)"
        strokeOpacity={0.3}
      />
    )
  )
}
