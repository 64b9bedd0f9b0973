import { useContext } from 'react'
import { HealthVerdict } from '../../domain/health/health-verdict.tsx'
import { useClusterHealth } from '../../domain/health/use-cluster-health.ts'
import { OutageContext } from '../../ui/stale-context.ts'
import { type ChartContext, formatTimeOrDateTime } from './chart-context.ts'

/** Shows the health of the cluster, followed by the two most recent broker events. */
export function HealthSummary({
  chartContext: { status, events, timeZone },
}: {
  readonly chartContext: ChartContext
}) {
  const { facts, summaryQuery } = useClusterHealth()
  const hasOutage = useContext(OutageContext)
  if (hasOutage) return null
  const clusterProblem = status?.clusterProblem ?? null
  const recentBrokerEvents = events
    .filter(({ tone }) => tone !== 'neutral')
    .slice(-2)
    .map(({ text, timeMs }) => `${text} at ${formatTimeOrDateTime(timeMs, timeZone)}.`)
  return (
    <>
      <HealthVerdict facts={facts} isFailed={summaryQuery.isError} namesProblems />
      <span className="truncate">{clusterProblem ?? recentBrokerEvents.join(' ')}</span>
    </>
  )
}
