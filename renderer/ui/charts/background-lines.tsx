import { usePlotArea } from 'recharts'
import { DOTTED, gapsPath, type LineScale, linesPath } from './lines-path.ts'
import { findLineGaps, type TimeSeries } from './time-series.ts'

/**
 * Draws many series as faint lines. All lines are drawn as a single SVG path, because Recharts is too slow for hundreds
 * of lines.
 */
export function BackgroundLines({ data, ...scale }: Omit<LineScale, 'area'> & { readonly data: TimeSeries }) {
  const area = usePlotArea()
  if (area === undefined) return null
  const gaps = data.series.flatMap(({ values }) => findLineGaps(data.timesMs, values))
  return (
    <g fill="none" stroke="var(--text-muted)" strokeOpacity={0.3}>
      <path className="background-lines" d={linesPath(data, { ...scale, area })} />
      <path {...DOTTED} d={gapsPath(gaps, { ...scale, area })} />
    </g>
  )
}
