import type { MetricsStatus } from '#contract/metrics'
import { plural } from '../../lib/format-number.ts'
import { StateDot, type StateDotProps } from '../../ui/badge.tsx'
import { type ChartContext, formatTimeOrDateTime } from './chart-context.ts'

/** Shows a one-line summary of the cluster's health, followed by the two most recent broker events. */
export function HealthSummary({
  chartContext: { status, rules, events, timeZone },
}: {
  readonly chartContext: ChartContext
}) {
  if (status === undefined) return <StateDot tone="busy" label="Taking the first sample" />
  const recentBrokerEvents = events
    .filter(({ tone }) => tone !== 'neutral')
    .slice(-2)
    .map(({ text, timeMs }) => `${text} at ${formatTimeOrDateTime(timeMs, timeZone)}.`)
  return (
    <>
      <span className="metric-health">
        <StateDot {...healthStateDot(status, rules)} />
      </span>
      <span className="truncate">{status.clusterProblem ?? recentBrokerEvents.join(' ')}</span>
    </>
  )
}

function healthStateDot(
  { clusterProblem, offlineCount, underReplicatedCount }: MetricsStatus,
  rules: ChartContext['rules'],
): StateDotProps {
  if (clusterProblem !== null) return { tone: 'unknown', label: 'Health unknown' }
  if (offlineCount > 0) return { tone: 'bad', label: `${plural(offlineCount, 'partition')} offline` }
  if (underReplicatedCount > 0)
    return { tone: 'notice', label: `${plural(underReplicatedCount, 'partition')} under-replicated` }
  const firingRules = rules.filter(({ state }) => state === 'firing')
  if (firingRules.length === 0) return { tone: 'good', label: 'Healthy now' }
  return {
    tone: firingRules.some(({ severity }) => severity === 'critical') ? 'bad' : 'notice',
    label: `${plural(firingRules.length, 'alert')} firing`,
  }
}
