import type { ActivityEntry } from '#contract/activity'
import { METRICS_INTERVAL_MS, type MetricEvent } from '#contract/metrics'

type Change = Pick<ActivityEntry, 'timeMs' | 'action' | 'objectName'>

/**
 * Converts the user's changes to events. Consecutive changes with the same action are merged into one event, so that a
 * large import does not crowd out the cluster's events.
 */
export function actionEvents(changes: readonly Change[]): MetricEvent[] {
  const runs: { readonly first: Change; lastMs: number; count: number }[] = []
  for (const change of changes.toSorted((a, b) => a.timeMs - b.timeMs)) {
    const last = runs.at(-1)
    if (last?.first.action === change.action && change.timeMs - last.lastMs < METRICS_INTERVAL_MS) {
      last.lastMs = change.timeMs
      last.count += 1
    } else runs.push({ first: change, lastMs: change.timeMs, count: 1 })
  }
  return runs.map(({ first: { timeMs, action, objectName }, count }) => ({
    timeMs,
    tone: 'neutral',
    text: `You: ${action} ${count === 1 ? objectName : `× ${count}`}`,
  }))
}
