import { Table2 } from 'lucide-react'
import { type CSSProperties, lazy, Suspense, useMemo, useState } from 'react'
import { formatDuration, formatInteger } from '#broker/data'
import { createStore } from '../../lib/create-store.ts'
import type { TimeZone } from '../../lib/format-time.ts'
import { IconButton } from '../button.tsx'
import { findMaxValue } from './axis.ts'
import { Crosshair, type CrosshairStore } from './crosshair.tsx'
import { getSampleTimeRange, mergeSmallestSeries, type TimeRange, type TimeSeries } from './time-series.ts'
import { TimeSeriesTable } from './time-series-table.tsx'
import './charts.css'

const Plot = lazy(async () => ({ default: (await import('./time-series-plot.tsx')).TimeSeriesPlot }))

/** Minimum length of the time axis. A shorter series is right-aligned. */
const MIN_SPAN_MS = 60_000

const COLORS = ['--cat-0', '--cat-1', '--cat-2', '--cat-3', '--cat-4', '--cat-5'].map(
  (name) => `var(${name})`,
)

export interface TimeSeriesChartProps {
  /** The measured quantity, for example `Total lag`. */
  readonly label: string
  /** Undefined while the data loads. Pass the same object until there are new samples. */
  readonly data: TimeSeries | undefined
  /** The plural form of the unit, for example `records`. */
  readonly unit: string
  readonly timeZone: TimeZone
  /** The line is dotted between two samples that are further apart than this. */
  readonly gapMs: number
  /** Height in px, including the axes. */
  readonly height: number
  /** The text to show if there are no samples. */
  readonly emptyText: string
  /**
   * The range of the time axis. By default, it extends from the first to the last sample. Pass the same range to charts
   * that should be comparable.
   */
  readonly range?: TimeRange
  /** Charts that use the same store show their crosshairs at the same timestamp. */
  readonly crosshair?: CrosshairStore
  /**
   * One colour for each series. Defaults to the categorical palette, or to the accent colour if there is only one
   * series.
   */
  readonly colors?: readonly string[]
}

/**
 * A time series chart with a crosshair and a button that shows the samples as a table. The chart keeps its height while
 * it is loading or empty.
 */
export function TimeSeriesChart(props: TimeSeriesChartProps) {
  const { label, unit, timeZone, gapMs, height } = props
  const [isTableOpen, setIsTableOpen] = useState(false)
  const [ownCrosshair] = useState(() => createStore<number | null>(null))
  const data = useMemo(() => props.data && mergeSmallestSeries(props.data), [props.data])
  const range = props.range ?? (data === undefined ? null : getSampleTimeRange(data.timesMs, MIN_SPAN_MS))
  const isEmpty = data === undefined || data.timesMs.length === 0
  const colors =
    props.colors ?? (data?.series.length === 1 ? ['var(--accent)'] : [...COLORS, 'var(--text-muted)'])
  return (
    <figure
      className="chart"
      aria-label={isEmpty || range === null ? label : accessibleSummary(data, { label, unit, range })}
    >
      <div className="chart-plot" style={{ '--chart-height': `${height}px` } as CSSProperties}>
        {data === undefined && <div className="chart-wait" />}
        {data !== undefined && isEmpty && <p className="chart-empty">{props.emptyText}</p>}
        {!isEmpty && range !== null && (
          <Suspense fallback={<div className="chart-wait" />}>
            <div aria-hidden="true">
              <Plot {...{ data, colors, range, gapMs, unit, timeZone }} />
              <Crosshair store={props.crosshair ?? ownCrosshair} {...{ data, colors, range, timeZone }} />
            </div>
          </Suspense>
        )}
      </div>
      <IconButton
        isSmall
        label={`${label} as a table`}
        icon={<Table2 size={15} />}
        disabledReason={isEmpty ? props.emptyText : null}
        onClick={() => setIsTableOpen(true)}
      />
      {data !== undefined && data.series.length > 1 && <Legend data={data} colors={colors} />}
      {isTableOpen && props.data !== undefined && (
        <TimeSeriesTable
          {...{ label, unit, timeZone }}
          data={props.data}
          onClose={() => setIsTableOpen(false)}
        />
      )}
    </figure>
  )
}

function Legend({ data, colors }: { readonly data: TimeSeries; readonly colors: readonly string[] }) {
  return (
    <ul className="chart-legend">
      {data.series.map(({ name }, index) => (
        <li key={name}>
          <span className="series-color" style={{ background: colors[index] }} />
          {name}
        </li>
      ))}
    </ul>
  )
}

interface SummaryOptions {
  readonly label: string
  readonly unit: string
  readonly range: TimeRange
}

function accessibleSummary(data: TimeSeries, { label, unit, range }: SummaryOptions): string {
  const seconds = Math.round((range.toMs - range.fromMs) / 1_000)
  return `${label}, up to ${formatInteger(findMaxValue(data.series))} ${unit} in ${formatDuration(seconds * 1_000)}`
}
