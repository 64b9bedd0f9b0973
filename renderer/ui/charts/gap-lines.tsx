import { usePlotArea } from 'recharts'
import { DOTTED, gapsPath, type LineScale } from './lines-path.ts'
import { findLineGaps, type TimeSeries } from './time-series.ts'

interface GapLinesProps extends Omit<LineScale, 'area'> {
  readonly data: TimeSeries
  readonly colors: readonly string[]
  readonly gapMs: number
}

/** Joins the samples on both sides of each gap with a dotted line. A series that is dashed itself keeps its gaps. */
export function GapLines({ data, colors, gapMs, ...scale }: GapLinesProps) {
  const area = usePlotArea()
  if (area === undefined) return null
  return data.series.map(({ name, values, isDashed }, index) => {
    const gaps = isDashed ? [] : findLineGaps(data.timesMs, values, gapMs)
    return (
      gaps.length > 0 && (
        <path
          key={name}
          {...DOTTED}
          d={gapsPath(gaps, { ...scale, area })}
          stroke={colors[index] ?? 'var(--text-muted)'}
        />
      )
    )
  })
}
