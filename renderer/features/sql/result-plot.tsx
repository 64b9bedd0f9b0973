import { memo, useMemo } from 'react'
import {
  Bar,
  CartesianGrid,
  ComposedChart,
  Legend,
  Line,
  ReferenceLine,
  ResponsiveContainer,
  Tooltip,
  XAxis,
  YAxis,
} from 'recharts'
import { timeTicks } from '../../ui/charts/axis.ts'
import type { ChartModel, Crosshair } from './chart-model.ts'

const AXIS_PROPS = {
  axisLine: false,
  tickLine: false,
  tick: { fill: 'var(--text-secondary)', fontSize: 11 },
} as const
const TOOLTIP_STYLE = {
  background: 'var(--surface-float)',
  border: '1px solid var(--line-strong)',
  borderRadius: 'var(--radius)',
}
const MAX_POINTS_WITH_DOTS = 30
const MAX_HORIZONTAL_LABELS = 4
const MAX_LABEL_LENGTH = 14
const SLANTED_LABELS = { angle: -45, textAnchor: 'end', interval: 0, height: 64 } as const
const truncateLabel = (label: string) =>
  label.length > MAX_LABEL_LENGTH ? `${label.slice(0, MAX_LABEL_LENGTH - 1)}…` : label
const compactFormat = new Intl.NumberFormat('en', { notation: 'compact', maximumSignificantDigits: 3 })

/**
 * A time-series line chart or a bar chart. Unlike the charts that show rates elsewhere in the app, this chart supports
 * categories, fractions and negative values.
 */
export const ResultPlot = memo(function ResultPlot({
  model,
  label,
  highlightedLabel,
  onPointHover,
}: Crosshair & {
  readonly model: ChartModel
  readonly label: string
}) {
  const { points, series, hasTimeAxis, hasBuckets } = model
  const data = useMemo(() => [...points], [points])
  const highlightedPoint = points.find((point) => point.label === highlightedLabel)
  const range = { fromMs: points[0]?.atMs ?? 0, toMs: points.at(-1)?.atMs ?? 0 }
  const { ticksMs, format } = timeTicks(range, 'utc')
  return (
    <ResponsiveContainer>
      <ComposedChart
        data={data}
        onMouseMove={({ activeIndex }) => {
          const point = points[Number(activeIndex ?? -1)]
          if (point !== undefined && point !== highlightedPoint) onPointHover(point.label)
        }}
        aria-label={label}
        margin={{ top: 8, right: 0, bottom: 0, left: 24 }}
      >
        <CartesianGrid vertical={false} stroke="var(--line)" />
        {hasTimeAxis ? (
          <XAxis
            {...AXIS_PROPS}
            dataKey="atMs"
            type="number"
            domain={[range.fromMs, range.toMs]}
            ticks={[...ticksMs]}
            tickFormatter={format}
          />
        ) : (
          <XAxis
            {...AXIS_PROPS}
            dataKey="label"
            tickFormatter={truncateLabel}
            {...(points.length > MAX_HORIZONTAL_LABELS ? SLANTED_LABELS : {})}
          />
        )}
        <YAxis
          {...AXIS_PROPS}
          orientation="right"
          width={52}
          tickFormatter={(value: number) => compactFormat.format(value)}
        />
        <Tooltip
          isAnimationActive={false}
          contentStyle={TOOLTIP_STYLE}
          itemStyle={{ color: 'var(--text)', padding: 0 }}
          cursor={highlightedPoint === undefined && { stroke: 'var(--line-control)' }}
          labelFormatter={(value) => (hasTimeAxis ? points.find(({ atMs }) => atMs === value)?.label : value)}
        />
        {highlightedPoint && (
          <ReferenceLine
            x={hasTimeAxis ? highlightedPoint.atMs : highlightedPoint.label}
            stroke="var(--line-control)"
          />
        )}
        {series.length > 1 && (
          <Legend
            verticalAlign="top"
            align="left"
            iconType="square"
            iconSize={8}
            wrapperStyle={{ paddingBottom: 8 }}
            formatter={(name: string) => <span className="secondary">{name}</span>}
          />
        )}
        {series.map((name, index) => {
          const color = series.length === 1 ? 'var(--accent)' : `var(--cat-${index})`
          const seriesProps = { name, dataKey: `values.${index}`, fill: color, isAnimationActive: false }
          return hasTimeAxis ? (
            <Line
              key={name}
              {...seriesProps}
              connectNulls={!hasBuckets}
              stroke={color}
              strokeWidth={1.5}
              dot={(points.length <= MAX_POINTS_WITH_DOTS || hasBuckets) && { r: 1.5 }}
            />
          ) : (
            <Bar key={name} {...seriesProps} maxBarSize={48} />
          )
        })}
      </ComposedChart>
    </ResponsiveContainer>
  )
})
