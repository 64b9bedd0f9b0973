import { type CSSProperties, type ReactNode, useMemo, useState } from 'react'
import { formatRate, plural } from '#broker/data'
import { type Caveat } from '#contract/caveat'
import { exactFigure } from '#contract/figure'
import type { TopicStats } from '#contract/kafka/topics'
import type { LagHistory } from '#logic/health/attention'
import { totalForecastText } from '#logic/health/forecast-text'
import { absenceText } from '#logic/health/lag-history'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { HistoryGapNote } from '../../domain/groups/history-gap-note.tsx'
import { useGroupStats } from '../../domain/health/use-cluster-health.ts'
import type { LoadedStatsByName } from '../../domain/lists/use-batched-stats.ts'
import { errorMessage, useIsOutageError } from '../../domain/requests/describe-error.tsx'
import { FigureValue } from '../../domain/values/figure-value.tsx'
import { createStore } from '../../lib/create-store.ts'
import { PLOT_TOP, TIME_AXIS_HEIGHT, VALUE_AXIS_WIDTH } from '../../ui/charts/axis.ts'
import type { Series, TimeRange } from '../../ui/charts/time-series.ts'
import { TimeSeriesChart } from '../../ui/charts/time-series-chart.tsx'
import { sumGroupLags, sumTopicRates } from './totals.ts'
import { type ClusterPoint, useClusterHistory } from './use-history.ts'

/** A chart shows a gap if two samples are further apart than this. */
const GAP_THRESHOLD_MS = 180_000

const THROUGHPUT_COLORS = ['var(--text-secondary)', 'var(--cat-5)']
const LAG_COLORS = ['var(--cat-5)']

const NO_POINTS: readonly ClusterPoint[] = []

/** Throughput and total lag of up to one hour. Both charts have the same time axis and crosshair. */
export function HistoryCharts({
  lagHistories,
  caveats,
  topicNames,
  statsByName,
}: {
  readonly lagHistories: ReadonlyMap<string, LagHistory>
  readonly caveats: readonly Caveat[]
  readonly topicNames: readonly string[]
  readonly statsByName: LoadedStatsByName<TopicStats>
}) {
  const { data, error } = useClusterHistory()
  const { data: groups = [] } = useGroupStats()
  const [crosshair] = useState(() => createStore<number | null>(null))
  const points = data?.points ?? NO_POINTS
  const throughput = useMemo(
    () =>
      toChartData(points, [
        { name: 'Produced', valueOf: ({ producedPerSecond }) => producedPerSecond },
        { name: 'Consumed', valueOf: ({ consumedPerSecond }) => consumedPerSecond },
      ]),
    [points],
  )
  const lag = useMemo(
    () => toChartData(points, [{ name: 'Lag', valueOf: ({ lagRecords }) => lagRecords }]),
    [points],
  )
  const sampledAtMs = throughput.timesMs.at(-1) ?? 0
  const lastRate = throughput.series[0]?.values.at(-1) ?? null
  const isCurrent = lastRate !== null && sampledAtMs >= (data?.range.toMs ?? 0) - GAP_THRESHOLD_MS
  const sampledRate = isCurrent ? exactFigure(lastRate, sampledAtMs) : null
  const producedRate = sumTopicRates({ topicNames, statsByName, sampledRate, caveats })
  const totalLag = sumGroupLags(groups, caveats)
  const [absenceHighlight] = [...lagHistories].flatMap(([groupId, { absence }]) =>
    absence === null ? [] : [{ text: absenceText(groupId, absence), span: absence }],
  )
  const isLoading = data === undefined && error === null
  const isOutage = useIsOutageError(error)
  const emptyText =
    error === null || isOutage
      ? 'The first values appear a few seconds after Loupe connects.'
      : errorMessage(error)
  const commonChartProps = {
    gapMs: GAP_THRESHOLD_MS,
    emptyText,
    crosshair,
    ...(data === undefined ? {} : { range: data.range }),
  }
  return (
    <>
      <div className="overview-charts">
        <ChartSection
          title="Throughput"
          value={producedRate && <FigureValue figure={producedRate} format={formatRate} hasWords />}
        >
          <HourChart
            {...commonChartProps}
            label="Throughput"
            unit="rec/s"
            colors={THROUGHPUT_COLORS}
            data={isLoading ? undefined : throughput}
            highlight={absenceHighlight}
          />
        </ChartSection>
        <ChartSection
          title="Total lag"
          value={
            totalLag && <FigureValue figure={totalLag} format={(count) => plural(count, 'record')} hasWords />
          }
          note={totalForecastText(groups.map(({ forecast }) => forecast))}
        >
          <HourChart
            {...commonChartProps}
            label="Total lag"
            unit="records"
            colors={LAG_COLORS}
            data={isLoading ? undefined : lag}
            highlight={absenceHighlight}
            showsHighlightText
          />
        </ChartSection>
      </div>
      {throughput.timesMs.some(
        (timeMs, index, times) => timeMs - (times[index - 1] ?? timeMs) > GAP_THRESHOLD_MS,
      ) && <HistoryGapNote />}
    </>
  )
}

function ChartSection(props: {
  readonly title: string
  readonly value: ReactNode
  readonly note?: string
  readonly children: ReactNode
}) {
  return (
    <section className="overview-chart" aria-label={props.title}>
      <header>
        <h2>{props.title}</h2>
        {props.value !== null && <strong>{props.value}</strong>}
        <span className="overview-chart-note">{props.note}</span>
      </header>
      {props.children}
    </section>
  )
}

interface HourChartProps extends Omit<Parameters<typeof TimeSeriesChart>[0], 'timeZone' | 'height'> {
  /** A highlighted period that explains a change in the chart. */
  readonly highlight: { readonly text: string; readonly span: TimeRange } | undefined
  readonly showsHighlightText?: boolean
}

/** Minimum plot height. The actual height depends on the window size; see `overview.css`. */
const MIN_HEIGHT = 150

function HourChart({ highlight, showsHighlightText = false, ...chart }: HourChartProps) {
  const { timeZone } = useSettings().settings
  const { range, data } = chart
  const hasHighlight =
    highlight !== undefined && range !== undefined && data !== undefined && data.timesMs.length > 0
  return (
    <div className="overview-plot">
      {hasHighlight && (
        <div
          className="overview-marks"
          style={{ inset: `${PLOT_TOP}px ${VALUE_AXIS_WIDTH}px ${TIME_AXIS_HEIGHT}px 0` }}
        >
          <div className="overview-mark" style={highlightStyle(highlight.span, range)} />
          {showsHighlightText && <span style={labelStyle(highlight.span, range)}>{highlight.text}</span>}
        </div>
      )}
      <TimeSeriesChart {...chart} timeZone={timeZone} height={MIN_HEIGHT} />
    </div>
  )
}

function highlightStyle(span: TimeRange, range: TimeRange): CSSProperties {
  return { left: `${toPercent(span.fromMs, range)}%`, right: `${100 - toPercent(span.toMs, range)}%` }
}

/** The label stands at the start of the period, on the side that has more room. */
function labelStyle(span: TimeRange, range: TimeRange): CSSProperties {
  const start = toPercent(span.fromMs, range)
  return start > 50
    ? { left: 0, right: `${100 - start}%`, textAlign: 'end' }
    : { left: `${start}%`, right: 0 }
}

function toPercent(timeMs: number, { fromMs, toMs }: TimeRange): number {
  return 100 * Math.min(1, Math.max(0, (timeMs - fromMs) / (toMs - fromMs)))
}

interface SeriesSource {
  readonly name: string
  readonly valueOf: (point: ClusterPoint) => number | null
}

/**
 * Converts history points to chart series, and omits points that have no values. The chart draws a gap where values are
 * missing for longer than `GAP_THRESHOLD_MS`.
 */
function toChartData(points: readonly ClusterPoint[], sources: readonly SeriesSource[]) {
  const pointsWithValues = points.filter((point) => sources.some(({ valueOf }) => valueOf(point) !== null))
  return {
    timesMs: pointsWithValues.map(({ timeMs }) => timeMs),
    series: sources.map(({ name, valueOf }): Series => ({ name, values: pointsWithValues.map(valueOf) })),
  }
}
