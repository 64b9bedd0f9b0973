import type { ActivityEntry } from '#contract/app/activity'
import { METRICS_INTERVAL_MS, type MetricEvent } from '#contract/kafka/metrics'

type Change = Pick<ActivityEntry, 'timeMs' | 'action' | 'objectName'>

/**
 * Converts the user's entries in the activity log to events that annotate the metric charts. Consecutive changes with
 * the same action are merged into one event, so that a large import does not hide the events of the cluster.
 */
export function activityToMetricEvents(changes: readonly Change[]): MetricEvent[] {
  const changeRuns: { readonly first: Change; lastTimeMs: number; count: number }[] = []
  for (const change of changes.toSorted((a, b) => a.timeMs - b.timeMs)) {
    const currentRun = changeRuns.at(-1)
    if (
      currentRun?.first.action === change.action &&
      change.timeMs - currentRun.lastTimeMs < METRICS_INTERVAL_MS
    ) {
      currentRun.lastTimeMs = change.timeMs
      currentRun.count += 1
    } else changeRuns.push({ first: change, lastTimeMs: change.timeMs, count: 1 })
  }
  return changeRuns.map(({ first: { timeMs, action, objectName }, count }) => ({
    timeMs,
    tone: 'neutral',
    text: `You: ${action} ${count === 1 ? objectName : `× ${count}`}`,
  }))
}
