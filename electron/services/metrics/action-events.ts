import type { ActivityEntry } from '#contract/activity'
import { METRICS_INTERVAL_MS, type MetricEvent } from '#contract/metrics'

type Change = Pick<ActivityEntry, 'timeMs' | 'action' | 'objectName'>

/**
 * Converts the user's entries in the activity log to events that annotate the metric charts. Consecutive changes with
 * the same action are merged into one event, so that a large import does not hide the events of the cluster.
 */
export function actionEvents(changes: readonly Change[]): MetricEvent[] {
  const mergedChanges: { readonly first: Change; lastMs: number; count: number }[] = []
  for (const change of changes.toSorted((a, b) => a.timeMs - b.timeMs)) {
    const latestMerge = mergedChanges.at(-1)
    if (
      latestMerge?.first.action === change.action &&
      change.timeMs - latestMerge.lastMs < METRICS_INTERVAL_MS
    ) {
      latestMerge.lastMs = change.timeMs
      latestMerge.count += 1
    } else mergedChanges.push({ first: change, lastMs: change.timeMs, count: 1 })
  }
  return mergedChanges.map(({ first: { timeMs, action, objectName }, count }) => ({
    timeMs,
    tone: 'neutral',
    text: `You: ${action} ${count === 1 ? objectName : `× ${count}`}`,
  }))
}
