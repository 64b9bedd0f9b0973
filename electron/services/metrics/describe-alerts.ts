import { describeBound } from '#contract/kafka/metrics'
import { formatRoughDuration } from '#logic/health/forecast-text'
import type { AlertChange } from './alert-checker.ts'
import { getMetricDefinition, UNREACHABLE_METRIC } from './sample.ts'

/** A notification names this many series. */
const MAX_NAMED_ALERTS = 10

/** Returns the text of a notification for alerts of one rule that have changed in the same way as the first argument. */
export function describeAlerts(
  { name, metric, severity, endedAtMs, endReason, detail }: AlertChange,
  alerts: readonly AlertChange[],
  clusterName: string,
): { title: string; body: string } {
  const list = (describe: (alert: AlertChange) => string) => {
    const otherCount = alerts.length - MAX_NAMED_ALERTS
    const texts = alerts.slice(0, MAX_NAMED_ALERTS).map(describe).join('')
    return `${clusterName}${texts}${otherCount > 0 ? ` and ${otherCount} more` : ''}`
  }
  const nameOf = ({ subject }: AlertChange) => (subject === '' ? '' : `, ${subject}`)
  if (endReason !== undefined) return { title: `Ended: ${name}`, body: `${list(nameOf)}: ${endReason}` }
  if (endedAtMs !== null && detail !== undefined)
    return { title: `Resolved: ${name}`, body: list((alert) => `${nameOf(alert)}: ${alert.detail}`) }
  if (endedAtMs !== null) {
    const state =
      metric === UNREACHABLE_METRIC ? 'answers' : `${alerts.length > 1 ? 'are' : 'is'} within the threshold`
    return { title: `Resolved: ${name}`, body: `${list(nameOf)} ${state} again.` }
  }
  const { unit } = getMetricDefinition(metric)
  const amountOf = (alert: AlertChange) => {
    const { value, isUpperBound, isLowerBound } = alert
    if (unit === 's')
      return `${describeBound(alert)}${formatRoughDuration(value, isUpperBound ? 'atMost' : isLowerBound ? 'atLeast' : 'estimate')}`
    return `${describeBound(alert)}${Number(Math.abs(value) < 1 ? value.toPrecision(2) : value.toFixed(2))}${unit === 'count' ? '' : ` ${unit}`}${isUpperBound ? ', with those without a commit' : ''}`
  }
  return {
    title: `${severity === 'critical' ? 'Critical' : 'Warning'}: ${name}`,
    body:
      metric === UNREACHABLE_METRIC
        ? `Loupe cannot reach ${clusterName}.`
        : list((alert) => `${nameOf(alert)}: ${alert.detail ?? amountOf(alert)}`),
  }
}
