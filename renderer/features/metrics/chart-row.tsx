import { type CSSProperties, useRef, useSyncExternalStore } from 'react'
import { matchesPattern } from '#broker/data'
import { isLocalId } from '#contract/values'
import { formatValue, formatValueParts } from '#logic/health/metric-value'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { StateDot } from '../../ui/badge.tsx'
import type { CrosshairStore } from '../../ui/charts/crosshair.tsx'
import { nearestIndex } from '../../ui/charts/time-series.ts'
import { Name } from '../../ui/name/name.tsx'
import { Skeleton } from '../../ui/skeleton.tsx'
import { type ChartContext, timeAxisPercent } from './chart-context.ts'
import { ChartMenu } from './chart-menu.tsx'
import { ChartPlot } from './chart-plot.tsx'
import { findChartRuleState } from './chart-rule-state.ts'
import { type Chart, formatChartTitle } from './dashboards.ts'
import { type ChartData, useChartData } from './use-chart-data.ts'

interface ChartRowProps {
  readonly chart: Chart
  readonly chartContext: ChartContext
  readonly crosshair: CrosshairStore
}

const AGGREGATE_LABELS = { sum: 'total', max: 'highest', min: 'lowest' } as const

/** One chart: its name, current value and description on the left, and its plot on the right. */
export function ChartRow({ chart, chartContext, crosshair }: ChartRowProps) {
  const { data, error, isPlaceholderData } = useChartData(chart, chartContext)
  const plotRef = useRef<HTMLDivElement>(null)
  const {
    definition,
    queries: [firstQuery],
  } = chart
  const rule = chartContext.rules.find(
    ({ metric, item, isEnabled }) =>
      isEnabled && metric === firstQuery?.metric && (item === '' || matchesPattern(chart.item, item)),
  )
  const ruleState = findChartRuleState(chart, chartContext.rules)
  const currentValues = (data?.currentValues ?? []).map((value) => value ?? -1)
  const headlineIndex = chart.headlinesHighest ? currentValues.indexOf(Math.max(...currentValues)) : 0
  const lowerBound = (headlineIndex === 0 ? data?.lowerBound : null) ?? null
  const currentValue = data?.currentValues[headlineIndex] ?? lowerBound
  const secondQueryValue = chart.queries.length === 2 ? (data?.currentValues[1] ?? null) : null
  const isLoading = data === undefined && error === null
  const [number, unit] = currentValue === null ? ['–', ''] : formatValueParts(currentValue, definition.unit)
  const hasSeries = data !== undefined && data.series.length > 0
  const valueLabel =
    chart.queries[headlineIndex]?.label ??
    (firstQuery?.by !== 'none' && hasSeries && data.series.length > 1
      ? AGGREGATE_LABELS[definition.combine]
      : '')
  return (
    <section
      className="metric-row"
      aria-label={formatChartTitle(chart)}
      aria-busy={isLoading || isPlaceholderData}
    >
      <div className="metric-about">
        <ChartMenu {...{ chart, chartContext, rule, plotRef }} data={hasSeries ? data : undefined} />
        <div className="metric-now">
          <b>
            {isLoading ? <Skeleton width={48} height={16} /> : `${lowerBound === null ? '' : '≥ '}${number}`}
          </b>{' '}
          {currentValue !== null &&
            [unit, valueLabel].filter(Boolean).join(firstQuery?.label === undefined ? ', ' : ' ')}
          {secondQueryValue !== null && (
            <span className="truncate">
              · {formatValue(secondQueryValue, definition.unit)} {chart.queries[1]?.label}
            </span>
          )}
          {currentValue !== null &&
            ruleState !== undefined &&
            (ruleState !== 'ok' || lowerBound === null) && (
              <StateDot
                isLabelHidden
                {...(ruleState === 'ok'
                  ? { tone: 'good', label: 'Within the threshold' }
                  : { tone: ruleState === 'pending' ? 'notice' : 'bad', label: 'Beyond the threshold' })}
              />
            )}
        </div>
        <p>{chart.text}</p>
      </div>
      <div className="metric-chart" ref={plotRef}>
        {hasSeries ? (
          <>
            <ChartLegend {...{ chart, chartContext, crosshair, data }} />
            <ChartPlot {...{ chart, chartContext, data, rule }} />
          </>
        ) : (
          <div className="metric-empty">
            {isLoading && <Skeleton width="100%" height={2} />}
            {error !== null && <p>The samples cannot be read. {errorMessage(error)}</p>}
            {error === null && data !== undefined && <NoSamples chart={chart} chartContext={chartContext} />}
          </div>
        )}
      </div>
    </section>
  )
}

function NoSamples({ chart: { definition, item, queries }, chartContext }: Omit<ChartRowProps, 'crosshair'>) {
  const { status } = chartContext
  const { source } = definition
  const connectionId = useConnectionId()
  const endpointProblems = status?.endpoints.map(({ problem }) => problem) ?? []
  const problem =
    source === undefined ? status?.clusterProblem : endpointProblems.every(Boolean) && endpointProblems[0]
  if (problem) return <p>No samples: {problem}</p>
  if (source?.mbean.startsWith('loupe:') && !isLocalId(connectionId))
    return <p>Only the built-in brokers provide this metric.</p>
  if (source !== undefined && queries.every(({ metric }) => status?.missingMetrics?.includes(metric)))
    return (
      <p>
        No endpoint provides {source.attribute} of <span className="mono">{source.mbean}</span>. Kafka has not
        created this MBean yet, or the exporter’s rules exclude it.
      </p>
    )
  if (source?.itemKey === 'request') return <p>No {item} requests were sampled in this time range.</p>
  return source?.itemKey === 'error' ? (
    <p>No errors were sampled in this time range.</p>
  ) : (
    <p>
      No samples in this time range. Loupe collects a sample every 10 seconds, and a rate needs two samples.
    </p>
  )
}

/** The legend. While the crosshair is visible, the legend moves with it and shows the values of the nearest sample. */
function ChartLegend({ chart, chartContext, crosshair, data }: ChartRowProps & { readonly data: ChartData }) {
  const sampleIndex = useSyncExternalStore(crosshair.subscribe, () => {
    const crosshairMs = crosshair.get()
    return crosshairMs === null ? -1 : nearestIndex(data.timesMs, crosshairMs)
  })
  const atMs = data.timesMs[sampleIndex] ?? null
  const formatSample = (value: number | null = null) =>
    value === null ? 'no sample' : formatValue(value, chart.definition.unit)
  const primarySeries = data.series.filter(({ isDashed }) => !isDashed)
  const isByItem = chart.queries[0]?.by === 'item'
  return (
    <div className="metric-readout">
      <i style={{ flexBasis: `${atMs === null ? 0 : timeAxisPercent(atMs, chartContext.range)}%` }} />
      {primarySeries.map(({ name, color, brokerId, values }) => (
        <span key={name}>
          {brokerId !== null && (
            <span
              className="broker-chip broker-chip--inSync broker-chip--leader"
              style={{ '--broker': color } as CSSProperties}
            >
              {brokerId}
            </span>
          )}
          {brokerId === null && name !== chart.title && (
            <>
              <span className="series-color" style={{ background: color }} />
              {isByItem ? <Name text={name} /> : <span className="truncate">{name}</span>}
            </>
          )}
          {atMs !== null && <b>{formatSample(values[sampleIndex])}</b>}
          {atMs !== null &&
            chartContext.compareMs !== 0 &&
            `vs ${formatSample(data.series.find((line) => line.name === `${name}, compared`)?.values[sampleIndex])}`}
        </span>
      ))}
      {atMs === null && data.otherCount > 0 && (
        <span className="metric-more">
          <span className="series-color" />
          {data.otherCount} more
        </span>
      )}
    </div>
  )
}
