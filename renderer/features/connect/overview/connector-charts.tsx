import { type ReactNode, useState } from 'react'
import { formatBytes, formatDuration, formatRateNumber, plural } from '#broker/data'
import { formatFigure, numberOf } from '#contract/figure'
import { type Connector, type ConnectorHistory } from '#contract/kafka/connect'
import { useSettings } from '../../../domain/app-state/settings-context.tsx'
import { FigureValue } from '../../../domain/values/figure-value.tsx'
import { Count, MissingValue } from '../../../domain/values/values.tsx'
import { TimeSeriesChart } from '../../../ui/charts/time-series-chart.tsx'
import { Figure } from '../../../ui/figure.tsx'
import { useServerFindings } from '../server-findings.tsx'
import { type LastHour } from './use-last-hour.ts'

const GAP_MS = 120_000
const MAX_WAL_POINTS = 120

type Point = readonly [timeMs: number, value: number | null]

export function ConnectorCharts({
  connector,
  samples,
  hour,
}: {
  readonly connector: Connector
  readonly samples: ConnectorHistory['samples']
  readonly hour: LastHour
}) {
  const { tasks, groupId, recordsPerSec } = connector
  const sum = (field: 'writtenCount' | 'skippedCount' | 'changedCount' | 'unflushedCount') =>
    tasks.reduce((total, task) => total + (task[field] ?? 0), 0)
  const hasCounts = recordsPerSec !== null
  const walPoints = useWalPoints(connector)
  const rates = hasCounts
    ? samples.map(({ timeMs, writtenPerSec }): Point => [timeMs, writtenPerSec])
    : toKafkaRates(hour)
  const rate = recordsPerSec ?? rates.findLast(([, value]) => value !== null)?.[1] ?? null
  const delay = numberOf(connector.lag) ? hour?.group?.stats?.delay : undefined
  const lagNote = [
    delay && numberOf(delay) && `${formatFigure(delay, (seconds) => formatDuration(seconds * 1_000))} behind`,
    hasCounts && `${plural(sum('unflushedCount'), 'record')} not committed yet`,
  ]
  return (
    <div className="connector-charts">
      <Chart
        label={hasCounts || groupId === null ? 'rec/s written' : 'rec/s read'}
        unit="rec/s"
        points={rates}
        note={
          hasCounts
            ? `${plural(sum('writtenCount'), 'record')} since the tasks started${sum('changedCount') > 0 ? `, with ${plural(sum('changedCount'), 'changed value')}` : ''}`
            : `Measured at its ${groupId === null ? 'topics' : 'group'}, because a Java worker does not report rates`
        }
      >
        {rate === null ? <MissingValue reason="not sampled yet" /> : formatRateNumber(rate)}
      </Chart>
      {groupId !== null && (
        <Chart
          label={numberOf(connector.lag) === 1 ? 'record of lag' : 'records of lag'}
          unit="records"
          note={connector.lag?.kind === 'unknown' ? connector.lag.reason : lagNote.filter(Boolean).join(', ')}
          points={hour?.group?.points.map(({ timeMs, lagRecords }) => [timeMs, lagRecords]) ?? []}
        >
          <FigureValue figure={connector.lag} />
        </Chart>
      )}
      {walPoints.length > 0 && (
        <Chart
          label="of WAL kept by the slot"
          unit="bytes"
          note="Sampled while this page is open"
          points={walPoints}
        >
          {formatBytes(walPoints.at(-1)?.[1] ?? 0)}
        </Chart>
      )}
      {hasCounts && (
        <Chart
          label="skipped after an error"
          unit="rec/s"
          note="Since the tasks started"
          isNotice={sum('skippedCount') > 0}
          points={samples.map(({ timeMs, skippedPerSec }) => [timeMs, skippedPerSec])}
        >
          <Count value={sum('skippedCount')} />
        </Chart>
      )}
    </div>
  )
}

function toKafkaRates(hour: LastHour): Point[] {
  if (hour?.group) return hour.group.points.map(({ timeMs, readPerSecond }) => [timeMs, readPerSecond])
  return (hour?.timesMs ?? []).map((timeMs, index) => {
    const rates = hour?.topicRates.flatMap((values) => values[index] ?? []) ?? []
    return [timeMs, rates.length === 0 ? null : rates.reduce((a, b) => a + b)]
  })
}

function useWalPoints({ config }: Connector): readonly Point[] {
  const { data, dataUpdatedAt } = useServerFindings(config)
  const [points, setPoints] = useState<readonly Point[]>([])
  const [bytes] = data?.flatMap(({ retainedBytes }) => retainedBytes ?? []) ?? []
  if (bytes !== undefined && points.at(-1)?.[0] !== dataUpdatedAt)
    setPoints([...points.slice(-MAX_WAL_POINTS), [dataUpdatedAt, bytes]])
  return points
}

function Chart(props: {
  readonly label: string
  readonly unit: string
  readonly note: string
  readonly points: readonly Point[]
  readonly isNotice?: boolean
  readonly children: ReactNode
}) {
  const { label, unit } = props
  const { timeZone } = useSettings().settings
  const points = props.points.filter(([, value]) => value !== null)
  const data = {
    timesMs: points.map(([timeMs]) => timeMs),
    series: [{ name: label, values: points.map(([, value]) => value) }],
  }
  return (
    <div>
      <Figure label={label} tone={props.isNotice ? 'notice' : undefined}>
        {props.children}
      </Figure>
      <p className="section-help truncate">{props.note}&nbsp;</p>
      <TimeSeriesChart
        {...{ label, unit, data, timeZone }}
        gapMs={GAP_MS}
        height={150}
        emptyText="No samples yet"
      />
    </div>
  )
}
