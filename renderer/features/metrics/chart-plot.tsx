import { type PointerEvent, useDeferredValue, useMemo, useRef, useState } from 'react'
import type { AlertRule } from '#contract/metrics'
import { maximumOf } from '../../ui/charts/axis.ts'
import { TimeSeriesPlot } from '../../ui/charts/time-series-plot.tsx'
import type { ChartContext } from './chart-context.ts'
import type { Chart } from './dashboards.ts'
import { axisTop, formatValue } from './metric-value.ts'
import type { ChartData } from './use-chart-data.ts'

interface ChartPlotProps {
  readonly chart: Chart
  readonly chartContext: ChartContext
  readonly data: ChartData
  readonly rule: AlertRule | undefined
}

/** The lines of a chart, and the threshold of its alert. */
export function ChartPlot({ chart, chartContext, data, rule }: ChartPlotProps) {
  const {
    isProblem,
    definition: { unit, combine },
  } = chart
  const { timeZone } = chartContext
  // Keep the previous range until the data for the new range arrives. This avoids a second render.
  const hasSameSpan =
    chartContext.range.toMs - chartContext.range.fromMs === data.range.toMs - data.range.fromMs
  const range = hasSameSpan ? data.range : chartContext.range
  const top = axisTop(
    Math.max(
      maximumOf([...data.series, ...data.otherSeries]),
      unit === '%' && (combine === 'min' || rule !== undefined) ? 100 : 0,
    ),
    unit,
  )
  // Recharts is slow, so it renders only when its input changes.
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
          bottom: minimum < 0 ? -axisTop(-minimum, unit) : 0,
          top,
          format: (value) => (value === 0 ? '0' : formatValue(value, unit)),
          isFilled: isProblem === true,
          backgroundSeries: data.otherSeries,
        }}
      />
    )
  }, [data, isProblem, range, timeZone, top, unit])
  const deferredPlot = useDeferredValue(plot)
  return (
    <div className="metric-plot" aria-hidden="true">
      {deferredPlot}
      {rule !== undefined && rule.threshold > 0 && rule.threshold <= top && (
        <Threshold {...{ chart, chartContext, rule, top }} />
      )}
    </div>
  )
}

/**
 * Splits a series into a grey line for zero values and a coloured line for the rest. A healthy cluster then has no red
 * line, and zero still looks different from missing data.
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
 * The threshold line of an alert rule. Dragging its label opens the rule with the new threshold. Keyboard users use the
 * chart's menu.
 */
function Threshold({
  chart,
  chartContext,
  rule,
  top,
}: Pick<ChartPlotProps, 'chart' | 'chartContext'> & { readonly rule: AlertRule; readonly top: number }) {
  const area = useRef<HTMLDivElement>(null)
  const [dragged, setDragged] = useState<number | null>(null)
  const threshold = dragged ?? rule.threshold
  const drag = (event: PointerEvent) => {
    const box = area.current?.getBoundingClientRect()
    if (box === undefined || !event.currentTarget.hasPointerCapture(event.pointerId)) return
    setDragged(
      Number((top * Math.max(0, Math.min(1, (box.bottom - event.clientY) / box.height))).toPrecision(2)),
    )
  }
  return (
    <div className="metric-threshold" ref={area}>
      <div style={{ bottom: `${(100 * threshold) / top}%` }}>
        <span
          onPointerDown={(event) => event.currentTarget.setPointerCapture(event.pointerId)}
          onPointerMove={drag}
          onPointerUp={() => chartContext.editRule({ ...rule, threshold })}
          onLostPointerCapture={() => setDragged(null)}
        >
          alert {formatValue(threshold, chart.definition.unit)}
        </span>
      </div>
    </div>
  )
}
