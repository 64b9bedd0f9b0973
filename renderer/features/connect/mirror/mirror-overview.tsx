import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { formatDuration, formatRate } from '#broker/data'
import type { ServerFinding } from '#contract/kafka/connect'
import type { Mirror, MirrorAddress, MirrorStatus } from '#contract/kafka/mirror'
import { findStoppedSide } from '#logic/health/workload-problems'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { useSettings } from '../../../domain/app-state/settings-context.tsx'
import { CaveatNotes } from '../../../domain/caveats/caveat-notes.tsx'
import { useLocalClusters } from '../../../domain/local-cluster/local-cluster-context.tsx'
import { FigureValue, nounFor } from '../../../domain/values/figure-value.tsx'
import { TimeSeriesChart } from '../../../ui/charts/time-series-chart.tsx'
import { Figure, Figures } from '../../../ui/figure.tsx'
import { Skeleton } from '../../../ui/skeleton.tsx'
import { POLL_INTERVAL_MS } from '../connect-cluster.ts'
import { ConnectFailure, LastKnownState } from '../connect-failure.tsx'
import { FindingList } from '../server-findings.tsx'
import { GroupTable } from './group-table.tsx'
import { MirrorFlow, useSideName } from './mirror-parts.tsx'
import { MissingSchemas } from './missing-schemas.tsx'
import { StoppedSide } from './stopped-side.tsx'
import { Behind, sumLag, TopicTable } from './topic-table.tsx'

/** An hour of polls. */
const MAX_POINTS = 1_800
/** The rate is the average since the oldest of this many polls. */
const RATE_SAMPLES = 6
/** Older heartbeats are reported. Java writes one every second, as Loupe does. */
const MAX_HEARTBEAT_AGE_MS = 30_000

export function MirrorOverview({
  mirror,
  address,
  findingsBeside,
}: {
  /** Those of the open drill, which need not stand twice. */
  readonly findingsBeside: readonly ServerFinding[]
  readonly mirror: Mirror
  readonly address: MirrorAddress
}) {
  const query = useQuery({
    ...contractQuery(useClient(), 'mirror.status', address),
    refetchInterval: POLL_INTERVAL_MS,
  })
  const { timeZone } = useSettings().settings
  const targetName = useSideName(mirror.target)
  const stoppedSide = findStoppedSide(mirror, useLocalClusters())
  const status = query.data
  const { points, rates } = useHistory(status)
  if (stoppedSide !== undefined) return <StoppedSide {...stoppedSide} />
  if (status === undefined)
    return (
      <div className="mirror-block">
        {query.isError ? <ConnectFailure what="The lag" query={query} /> : <Skeleton />}
      </div>
    )
  const { lag, delay } = sumLag(status.topics.flatMap(({ partitions }) => partitions))
  const heartbeatAgeMs =
    status.heartbeatMs === null ? null : Math.max(0, status.readAtMs - status.heartbeatMs)
  const findings: ServerFinding[] = [
    ...[...new Set(mirror.connectors.flatMap(({ failure }) => failure ?? []))].map(
      (text) => ({ level: 'error', text }) as const,
    ),
    ...status.findings.filter(
      ({ text, missingSchemaIds }) =>
        !missingSchemaIds && !findingsBeside.some((other) => other.text === text),
    ),
  ]
  if (
    heartbeatAgeMs !== null &&
    heartbeatAgeMs > MAX_HEARTBEAT_AGE_MS &&
    mirror.connectors.every(({ state }) => state === 'RUNNING')
  )
    findings.push({
      level: 'warning',
      text: `No heartbeat has reached ${targetName} for ${formatDuration(heartbeatAgeMs)}.`,
    })
  const rate = rates.size === 0 ? null : [...rates.values()].reduce((sum, each) => sum + each, 0)
  return (
    <>
      <LastKnownState query={query} />
      <div className="mirror-summary">
        <div className="mirror-block">
          <MirrorFlow {...mirror} />
          <Figures>
            <Figure label={delay.kind === 'exact' ? 'delay at most' : 'delay'}>
              <Behind delay={delay} hasWords />
            </Figure>
            <Figure label={nounFor(lag, 'record')}>
              <FigureValue figure={lag} hasWords />
            </Figure>
          </Figures>
          <p className="secondary">
            {rate !== null && `Copies ${formatRate(rate)}. `}
            {heartbeatAgeMs === null
              ? 'No heartbeat.'
              : `Last heartbeat ${formatDuration(heartbeatAgeMs)} ago.`}
          </p>
          <CaveatNotes caveats={status.caveats} />
        </div>
        <div className="mirror-block">
          <span className="muted">Delay of the slowest partition</span>
          <TimeSeriesChart
            label="Delay of the slowest partition"
            data={{
              timesMs: points.map(({ atMs }) => atMs),
              series: [{ name: 'Delay', values: points.map(({ seconds }) => seconds) }],
            }}
            unit="s"
            timeZone={timeZone}
            gapMs={10 * POLL_INTERVAL_MS}
            height={90}
            emptyText="No lag is known."
          />
        </div>
      </div>
      {findings.length > 0 && (
        <section className="mirror-block" aria-label="Problems">
          <FindingList findings={findings} />
        </section>
      )}
      {status.findings.map(
        ({ text, missingSchemaIds: ids }) => ids && <MissingSchemas key={text} {...{ mirror, ids, text }} />,
      )}
      <TopicTable mirror={mirror} topics={status.topics} rates={rates} />
      <GroupTable mirror={mirror} status={status} />
    </>
  )
}

/** The lag since the page was opened, and the records per second that arrive in each topic of the target. */
function useHistory(status: MirrorStatus | undefined) {
  const [{ points, samples }, setHistory] = useState<{
    readonly points: readonly { readonly atMs: number; readonly seconds: number | null }[]
    readonly samples: readonly MirrorStatus[]
  }>({ points: [], samples: [] })
  if (status !== undefined && status !== samples.at(-1)) {
    const { delay } = sumLag(status.topics.flatMap(({ partitions }) => partitions))
    const point = { atMs: status.readAtMs, seconds: delay.kind === 'exact' ? delay.value / 1_000 : null }
    setHistory({
      points: [...points, point].slice(-MAX_POINTS),
      samples: [...samples, status].slice(-RATE_SAMPLES),
    })
  }
  const [oldest] = samples
  const seconds = ((status?.readAtMs ?? 0) - (oldest?.readAtMs ?? 0)) / 1_000
  const oldTopics = new Map(oldest?.topics.map(({ topic, partitions }) => [topic, partitions]))
  const rates = (seconds > 0 ? (status?.topics ?? []) : []).flatMap(({ topic, partitions }) => {
    const counts = partitions.flatMap(({ remoteEndOffset }, index) => {
      const before = oldTopics.get(topic)?.[index]?.remoteEndOffset ?? null
      return remoteEndOffset === null || before === null ? [] : Math.max(0, remoteEndOffset - before)
    })
    return counts.length === 0
      ? []
      : [[topic, counts.reduce((sum, count) => sum + count, 0) / seconds] as const]
  })
  return { points, rates: new Map(rates) }
}
