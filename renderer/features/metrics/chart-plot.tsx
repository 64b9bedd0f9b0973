import { type PointerEvent, useDeferredValue, useMemo, useRef, useState } from 'react'
import type { AlertRule } from '#contract/kafka/metrics'
import { formatValue } from '#logic/health/metric-value'
import { computeAxisMax } from '../../domain/values/metric-axis.ts'
import { findMaxValue } from '../../ui/charts/axis.ts'
import { TimeSeriesPlot } from '../../ui/charts/time-series-plot.tsx'
import type { ChartContext } from './chart-context.ts'
import type { Chart } from './dashboards.ts'
import type { ChartData } from './use-chart-data.ts'

interface ChartPlotProps {
  readonly chart: Chart
  readonly chartContext: ChartContext
  readonly data: ChartData
  readonly rule: AlertRule | undefined
}

/** Draws the time series of a chart, and the threshold of its alert rule. */
export function ChartPlot({ chart, chartContext, data, rule }: ChartPlotProps) {
  const {
    isProblem,
    definition: { unit, combine },
  } = chart
  const { timeZone } = chartContext
  // When the time range advances, keep the previous range until the new data arrives. This way, the plot renders once
  // instead of twice.
  const hasSameSpan =
    chartContext.range.toMs - chartContext.range.fromMs === data.range.toMs - data.range.fromMs
  const range = hasSameSpan ? data.range : chartContext.range
  const axisMax = computeAxisMax(
    Math.max(
      findMaxValue([...data.series, ...data.otherSeries]),
      unit === '%' && (combine === 'min' || rule !== undefined) ? 100 : 0,
    ),
    unit,
  )
  // Recharts is slow, so memoize the plot and render it only when its input changes.
  const plot = useMemo(() => {
    const series = isProblem ? data.series.flatMap(splitAtZero) : data.series
    const minimum = Math.min(
      ...[...series, ...data.otherSeries].map(({ values }) => Math.min(...values.map(Number))),
    )
    return (
      <TimeSeriesPlot
        {...{ range, timeZone, unit }}
        data={{ timesMs: data.timesMs, series }}
        colors={series.map(({ color }) => color)}
        gapMs={Number.POSITIVE_INFINITY}
        stackedAxis={{
          bottom: minimum < 0 ? -computeAxisMax(-minimum, unit) : 0,
          top: axisMax,
          format: (value) => (value === 0 ? '0' : formatValue(value, unit)),
          isFilled: isProblem === true,
          backgroundSeries: data.otherSeries,
          ...(isProblem && { unsplitSeries: data.series }),
        }}
      />
    )
  }, [data, isProblem, range, timeZone, axisMax, unit])
  const deferredPlot = useDeferredValue(plot)
  return (
    <div className="metric-plot" aria-hidden="true">
      {deferredPlot}
      {rule !== undefined && rule.threshold > 0 && rule.threshold <= axisMax && (
        <ThresholdLine {...{ chart, chartContext, rule, axisMax }} />
      )}
    </div>
  )
}

/**
 * Splits a series into a grey line for zero values and a coloured line for non-zero values. As a result, an error chart
 * draws a healthy period in grey instead of red, and zero still looks different from missing data.
 */
function splitAtZero(line: ChartData['series'][number]): ChartData['series'] {
  const { values } = line
  return [
    {
      ...line,
      name: `${line.name} at 0`,
      color: 'var(--text-muted)',
      values: values.map((value) => (value === 0 ? 0 : null)),
    },
    {
      ...line,
      values: values.map((value, index) => (value || values[index - 1] || values[index + 1] ? value : null)),
    },
  ]
}

/**
 * The threshold line of an alert rule. Dragging its label opens the rule editor with the new threshold. Keyboard users
 * can edit the rule from the chart's menu.
 */
function ThresholdLine({
  chart,
  chartContext,
  rule,
  axisMax,
}: Pick<ChartPlotProps, 'chart' | 'chartContext'> & { readonly rule: AlertRule; readonly axisMax: number }) {
  const plotAreaRef = useRef<HTMLDivElement>(null)
  const [draggedThreshold, setDraggedThreshold] = useState<number | null>(null)
  const threshold = draggedThreshold ?? rule.threshold
  const onDrag = (event: PointerEvent) => {
    const box = plotAreaRef.current?.getBoundingClientRect()
    if (box === undefined || !event.currentTarget.hasPointerCapture(event.pointerId)) return
    setDraggedThreshold(
      Number((axisMax * Math.max(0, Math.min(1, (box.bottom - event.clientY) / box.height))).toPrecision(2)),
    )
  }
  return (
    <div className="metric-threshold" ref={plotAreaRef}>
      <div style={{ bottom: `${(100 * threshold) / axisMax}%` }}>
        <span
          onPointerDown={(event) => event.currentTarget.setPointerCapture(event.pointerId)}
          onPointerMove={onDrag}
          onPointerUp={() => chartContext.editRule({ ...rule, threshold })}
          onLostPointerCapture={() => setDraggedThreshold(null)}
        >
          alert {formatValue(threshold, chart.definition.unit)}
        </span>
      </div>
    </div>
  )
}
