import type { ActivityEntry } from '#contract/activity'
import { METRICS_INTERVAL_MS, type MetricEvent } from '#contract/metrics'

type Change = Pick<ActivityEntry, 'timeMs' | 'action' | 'objectName'>

/**
 * Converts the user's changes to events. A series of the same action is one event, so that a large import does not hide the
 * events of the cluster.
 */
export function actionEvents(changes: readonly Change[]): MetricEvent[] {
  const series: { readonly first: Change; lastMs: number; count: number }[] = []
  for (const change of changes.toSorted((a, b) => a.timeMs - b.timeMs)) {
    const last = series.at(-1)
    if (last?.first.action === change.action && change.timeMs - last.lastMs < METRICS_INTERVAL_MS) {
      last.lastMs = change.timeMs
      last.count += 1
    } else series.push({ first: change, lastMs: change.timeMs, count: 1 })
  }
  return series.map(({ first: { timeMs, action, objectName }, count }) => ({
    timeMs,
    tone: 'neutral',
    text: `You: ${action} ${count === 1 ? objectName : `× ${count}`}`,
  }))
}
