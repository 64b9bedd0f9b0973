import { useMemo, useState } from 'react'
import { formatDuration, formatInteger, formatRate } from '#broker/data'
import type { RunStatus } from '#contract/kafka/producing'
import { useSettings } from '../../../../domain/app-state/settings-context.tsx'
import { createStore } from '../../../../lib/create-store.ts'
import { TimeSeriesChart } from '../../../../ui/charts/time-series-chart.tsx'

const CHART_HEIGHT = 92

/**
 * The chart shows a gap between samples that are more than this many sampling intervals apart.
 */
const GAP_THRESHOLD_INTERVALS = 4

/** Charts for a bulk produce run: throughput, latency and records per partition. The first two share a time axis. */
export function RunCharts({ run }: { readonly run: RunStatus }) {
  const { timeZone } = useSettings().settings
  const { samples } = run
  const [crosshair] = useState(() => createStore<number | null>(null))
  const { rate, latency } = useMemo(() => {
    const timesMs = samples.map(({ atMs }) => atMs)
    return {
      rate: { timesMs, series: [{ name: 'Rate', values: samples.map((sample) => sample.ratePerSecond) }] },
      latency: {
        timesMs,
        series: [
          { name: 'p50', values: samples.map((sample) => sample.latencyP50Ms) },
          { name: 'p99', values: samples.map((sample) => sample.latencyP99Ms) },
        ],
      },
    }
  }, [samples])
  const intervalMs =
    samples.length < 2
      ? 1_000
      : ((samples.at(-1)?.atMs ?? 0) - (samples[0]?.atMs ?? 0)) / (samples.length - 1)
  const chartProps = {
    timeZone,
    crosshair,
    gapMs: intervalMs * GAP_THRESHOLD_INTERVALS,
    height: CHART_HEIGHT,
    emptyText: 'The chart appears after the first second of the run.',
  }
  return (
    <>
      <section className="produce-section" aria-label="Rate and latency">
        <h3>
          Rate <span className="figure">{formatRate(samples.at(-1)?.ratePerSecond ?? 0)}</span>
        </h3>
        <TimeSeriesChart label="Rate" unit="rec/s" data={rate} {...chartProps} />
        <h3>
          Latency <span className="muted">p50</span> {formatLatency(run.latencyP50Ms)}{' '}
          <span className="muted">p99</span> {formatLatency(run.latencyP99Ms)}
        </h3>
        <TimeSeriesChart label="Latency" unit="ms" data={latency} {...chartProps} />
      </section>
      <PartitionBars run={run} />
    </>
  )
}

function formatLatency(ms: number | null): string {
  return ms === null ? '–' : formatDuration(Math.max(1, Math.round(ms)))
}

/** Maximum number of bars. More bars would be too narrow. */
const MAX_BARS = 24
const MAX_BAR_HEIGHT_PX = 28

/** Bar chart of the records produced to each partition. It reveals the skew that hot keys cause. */
function PartitionBars({
  run: { partitionCounts, storedCount, failedCount, error },
}: {
  readonly run: RunStatus
}) {
  const maxCount = Math.max(1, ...partitionCounts)
  const visibleCounts = partitionCounts.slice(0, MAX_BARS)
  return (
    <section className="produce-section" aria-label="By partition">
      <header className="produce-section-bar">
        <h3>By partition</h3>
        <span className={failedCount === 0 ? 'muted' : 'sent-problem'} title={error ?? undefined}>
          {formatInteger(failedCount)} failed
        </span>
      </header>
      <ul className="run-bars">
        {visibleCounts.map((count, partition) => {
          const percent = storedCount === 0 ? 0 : Math.round((count / storedCount) * 100)
          return (
            <li key={partition} title={`Partition ${partition}: ${formatInteger(count)} records`}>
              <span className="run-bar" style={{ height: (count / maxCount) * MAX_BAR_HEIGHT_PX }} />
              <span className="figure">
                <b>{partition}</b> {visibleCounts.length <= 8 && `${percent} %`}
              </span>
            </li>
          )
        })}
      </ul>
      {partitionCounts.length > MAX_BARS && (
        <p className="muted">{formatInteger(partitionCounts.length - MAX_BARS)} more partitions</p>
      )}
    </section>
  )
}
