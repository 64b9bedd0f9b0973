/** The small live pictures on the cards. While the shop is off, they show no figures. */

import { useQuery } from '@tanstack/react-query'
import { Filter, Zap } from 'lucide-react'
import { useEffect, useState } from 'react'
import { formatInteger } from '#broker/data'
import { numberOf } from '#contract/figure'
import type { LocalClusterStatus } from '#contract/kafka/local-cluster'
import { LOCAL_CONNECTION_ID as connectionId } from '#contract/values'
import { DEMO_CLIENT_IDS, DEMO_GROUPS, LARGE_ORDER_CENTS } from '#logic/demo-shop'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { BrokerChip } from '../../domain/cluster/broker-chip.tsx'
import { DETAIL_REFRESH_INTERVAL_MS, groupQueries } from '../../domain/requests/queries.ts'
import { Timestamp } from '../../domain/values/values.tsx'
import { StateDot } from '../../ui/badge.tsx'

interface PreviewProps {
  readonly status: LocalClusterStatus
  readonly isLive: boolean
}

const MAX_ROWS = 3
const MAX_POINTS = 40
const CLIENT_PERIOD_MS = 60_000
const LANES = [
  ['Produce', 'writtenCount'],
  ['Fetch', 'readCount'],
  ['Commits', 'commitCount'],
] as const
const FAULTS = [
  ['Lost acknowledgement', 'Duplicates?'],
  ['Leader change', 'How long is it down?'],
  ['Forced rebalance', 'Read twice?'],
  ['Registry outage', 'Does it come back?'],
]

export function OrdersPreview({ isLive }: PreviewProps) {
  const orders = useDemoPreview(isLive)?.largeOrders ?? []
  return (
    <>
      <div className="row mono welcome-filter">
        <Filter size={12} /> totalCents &gt; {LARGE_ORDER_CENTS}
      </div>
      {orders.map(({ atMs, customer, totalCents }) => (
        <div key={`${atMs} ${customer} ${totalCents}`} className="row mono">
          <span className="muted">
            <Timestamp ms={atMs} />
          </span>
          <span className="fill">{customer}</span>
          <span className="welcome-total">{totalCents}</span>
        </div>
      ))}
    </>
  )
}

export function LagPreview({ isLive }: PreviewProps) {
  const { data, dataUpdatedAt } = useQuery({
    ...groupQueries.summaries(useClient(), connectionId, [DEMO_GROUPS.analytics]),
    enabled: isLive,
  })
  const lag = isLive ? numberOf(data?.[0]?.lag) : null
  const [lags, setLags] = useState<readonly number[]>([])
  useEffect(
    () => setLags((earlier) => (lag === null ? [] : [...earlier, lag].slice(-MAX_POINTS))),
    [lag, dataUpdatedAt],
  )
  const maxLag = Math.max(1, ...lags)
  const width = Math.max(1, lags.length - 1)
  const points = lags.map((value, index) => `${index},${1 - value / maxLag}`).join(' ')
  return (
    <>
      <div className="muted">
        <strong className="welcome-figure">{lag === null ? '–' : formatInteger(lag)}</strong> records behind
      </div>
      <svg className="welcome-lag" viewBox={`0 0 ${width} 1`} preserveAspectRatio="none" aria-hidden="true">
        {lags.length > 1 && <polygon points={`0,1 ${points} ${width},1`} />}
        <polyline points={points} />
      </svg>
    </>
  )
}

export function PaymentsPreview({ isLive }: PreviewProps) {
  const counts = Object.entries(useDemoPreview(isLive)?.paymentCountByMethod ?? {}).sort(
    ([, a], [, b]) => b - a,
  )
  const totalCount = counts.reduce((sum, [, count]) => sum + count, 0)
  return (
    <>
      <div className="mono truncate welcome-sql">
        <b>SELECT</b> method, count(*) <b>FROM</b> payments …
      </div>
      {counts.slice(0, MAX_ROWS).map(([method, count]) => (
        <div key={method} className="row">
          <span className="mono welcome-label">{method}</span>
          <span className="fill welcome-share">
            <i style={{ width: `${(100 * count) / totalCount}%` }} />
          </span>
          <span className="mono">{Math.round((100 * count) / totalCount)}%</span>
        </div>
      ))}
    </>
  )
}

export function ClientPreview({ isLive }: PreviewProps) {
  const { data } = useQuery({
    ...contractQuery(useClient(), 'clients.describe', {
      connectionId,
      client: DEMO_CLIENT_IDS.payments,
      periodMs: CLIENT_PERIOD_MS,
    }),
    enabled: isLive,
    refetchInterval: DETAIL_REFRESH_INTERVAL_MS,
  })
  const application = isLive ? data : undefined
  const steps = application?.timeline.slice(-MAX_POINTS) ?? []
  const finding = application?.findings[0]
  return (
    <>
      {LANES.map(([label, field]) => {
        const maxCount = Math.max(1, ...steps.map((step) => step[field]))
        return (
          <div key={label} className="row">
            <span className="muted welcome-label">{label}</span>
            <span className="fill welcome-lane" data-lane={label}>
              {steps.map((step) => (
                <i
                  key={step.atMs}
                  style={{ height: step[field] && `max(2px, ${(100 * step[field]) / maxCount}%)` }}
                />
              ))}
            </span>
          </div>
        )
      })}
      {finding !== undefined && (
        <StateDot tone="notice" label={`${finding.client} ${finding.label.toLowerCase()}`} />
      )}
    </>
  )
}

export function FaultsPreview() {
  return FAULTS.map(([fault, question]) => (
    <div key={fault} className="row welcome-fault">
      <Zap size={12} />
      <span className="fill truncate">{fault}</span>
      <span className="muted">{question}</span>
    </div>
  ))
}

export function BrokersPreview({ status }: PreviewProps) {
  const brokers = status.nodes.filter(({ role }) => role !== 'controller').slice(0, MAX_ROWS)
  return (
    <div className="row">
      {brokers.map(({ id, state, leaderCount }) => (
        <div key={id} className="welcome-broker">
          <span className="row">
            <BrokerChip id={id} state={state === 'running' ? 'inSync' : 'offline'} /> Broker
          </span>
          <span className="muted">{state === 'running' ? `Leads ${leaderCount}` : state}</span>
        </div>
      ))}
    </div>
  )
}

function useDemoPreview(isLive: boolean) {
  const { data } = useQuery({
    ...contractQuery(useClient(), 'localCluster.demoPreview', { connectionId }),
    enabled: isLive,
    refetchInterval: DETAIL_REFRESH_INTERVAL_MS,
  })
  return isLive ? data : null
}
