import { useDeferredValue, useMemo } from 'react'
import {
  Area,
  AreaChart,
  CartesianGrid,
  type DotItemDotProps,
  ResponsiveContainer,
  XAxis,
  YAxis,
} from 'recharts'
import { formatCompact } from '#broker/data'
import type { TimeZone } from '../../lib/format-time.ts'
import {
  findMaxValue,
  formatValueTick,
  PLOT_TOP,
  roundUpAxisMax,
  TIME_AXIS_HEIGHT,
  timeTicks,
  VALUE_AXIS_WIDTH,
} from './axis.ts'
import { BackgroundLines } from './background-lines.tsx'
import { GapLines } from './gap-lines.tsx'
import { type PlotRow, type Series, type TimeRange, type TimeSeries, toPlotRows } from './time-series.ts'

export interface TimeSeriesPlotProps {
  readonly data: TimeSeries
  readonly colors: readonly string[]
  readonly range: TimeRange
  readonly gapMs: number
  readonly unit: string
  readonly timeZone: TimeZone
  /**
   * The value axis of a plot that shares its time axis with plots above or below it. If set, the plot hides its own
   * time axis.
   */
  readonly stackedAxis?: {
    readonly bottom: number
    readonly top: number
    readonly format: (value: number) => string
    readonly isFilled: boolean
    /** Series that are drawn as faint lines behind the others. */
    readonly backgroundSeries: readonly Series[]
    /** The whole series, if `data` has them in parts of different colours. Only these have real gaps. */
    readonly unsplitSeries?: readonly Series[]
  }
}

/** Used in axis labels, because Recharts wraps a label at a normal space. */
const NO_BREAK_SPACE = '\u00a0'

const TICK_STYLE = { fill: 'var(--text-muted)', fontSize: 'var(--size-caption)' }

/**
 * The lines and axes of a chart. This module imports the large Recharts library, so it is loaded lazily when the first
 * chart appears.
 */
export function TimeSeriesPlot(props: TimeSeriesPlotProps) {
  // Compute the rows with low priority, so that user input is not delayed.
  const data = useDeferredValue(props.data)
  const rows = useMemo(() => toPlotRows(data, props.gapMs), [data, props.gapMs])
  const axisMax = useMemo(() => roundUpAxisMax(findMaxValue(data.series)), [data])
  const { fromMs, toMs } = props.range
  const timeAxisTicks = timeTicks(props.range, props.timeZone)
  const { stackedAxis } = props
  const isFilled = stackedAxis?.isFilled === true || data.series.length === 1
  return (
    <ResponsiveContainer width="100%" height="100%">
      <AreaChart
        data={rows}
        margin={{ top: PLOT_TOP, right: 0, bottom: stackedAxis === undefined ? 0 : PLOT_TOP, left: 0 }}
        accessibilityLayer={false}
      >
        <CartesianGrid vertical={false} stroke="var(--line)" />
        <XAxis
          dataKey="atMs"
          hide={stackedAxis !== undefined}
          type="number"
          scale="time"
          domain={[fromMs, toMs]}
          allowDataOverflow
          ticks={timeAxisTicks.ticksMs}
          tickFormatter={timeAxisTicks.format}
          height={TIME_AXIS_HEIGHT}
          minTickGap={24}
          tickSize={3}
          tickMargin={1}
          tick={TICK_STYLE}
          stroke="var(--line-strong)"
        />
        <YAxis
          orientation="right"
          width={VALUE_AXIS_WIDTH}
          domain={[stackedAxis?.bottom ?? 0, stackedAxis?.top ?? axisMax]}
          ticks={
            stackedAxis === undefined ? [0, axisMax / 2, axisMax] : [stackedAxis.bottom, stackedAxis.top]
          }
          interval={0}
          tickFormatter={(value: number) =>
            stackedAxis?.format(value) ??
            (value === axisMax
              ? `${formatCompact(value)}${NO_BREAK_SPACE}${value === 1 && props.unit === 'records' ? 'record' : props.unit}`
              : formatValueTick(value))
          }
          tickSize={0}
          tickMargin={6}
          tick={TICK_STYLE}
          axisLine={false}
        />
        {stackedAxis !== undefined && stackedAxis.backgroundSeries.length > 0 && (
          <BackgroundLines
            data={{ timesMs: props.data.timesMs, series: stackedAxis.backgroundSeries }}
            range={props.range}
            bottom={stackedAxis.bottom}
            top={stackedAxis.top}
          />
        )}
        <GapLines
          data={stackedAxis?.unsplitSeries ? { ...props.data, series: stackedAxis.unsplitSeries } : data}
          colors={stackedAxis?.unsplitSeries ? [] : props.colors}
          gapMs={props.gapMs}
          range={props.range}
          bottom={stackedAxis?.bottom ?? 0}
          top={stackedAxis?.top ?? axisMax}
        />
        {data.series.map(({ name, isDashed }, index) => (
          <Area
            key={name}
            name={name}
            dataKey={({ values }: PlotRow) => values[index] ?? null}
            type="linear"
            stroke={props.colors[index] ?? 'var(--text-muted)'}
            strokeWidth={1.5}
            strokeDasharray={isDashed ? '2 4' : 'none'}
            strokeLinecap="round"
            fill={props.colors[index] ?? 'none'}
            fillOpacity={isFilled && !isDashed ? 0.09 : 0}
            dot={stackedAxis !== undefined && createIsolatedDotRenderer(rows, index, props.colors[index])}
            activeDot={false}
            isAnimationActive={false}
          />
        ))}
      </AreaChart>
    </ResponsiveContainer>
  )
}

/**
 * Returns a function that draws a dot for each sample that has no neighbouring value, because a line needs two points.
 * Returns false if there is no such sample.
 */
function createIsolatedDotRenderer(rows: readonly PlotRow[], seriesIndex: number, color: string | undefined) {
  const hasValue = (index: number) => typeof rows[index]?.values[seriesIndex] === 'number'
  const isIsolated = (index: number) => hasValue(index) && !hasValue(index - 1) && !hasValue(index + 1)
  if (!rows.some((_, index) => isIsolated(index))) return false
  return ({ cx, cy, index }: DotItemDotProps) =>
    isIsolated(index) ? <circle key={index} cx={cx} cy={cy} r={2} fill={color} /> : null
}
