/** Prepares previewed changes for `changes.apply`. */

import { type ChangePreview, type ClusterChange, MAX_CHANGES } from '#contract/kafka/changes'
import type { Identity } from '#contract/values'

/** Returns the same key for the configs of one topic or broker, which are valid only together. Null for other changes. */
export function getConfigResource(change: ClusterChange): string | null {
  if (change.type === 'topicConfig') return `topic/${change.topic}`
  return change.type === 'brokerConfig' ? `broker/${change.brokerId}` : null
}

/** Splits a plan into calls of at most `MAX_CHANGES`. The configs of a resource move up to its first, and stay in one call. */
export function splitIntoBatches<Step extends { readonly change: ClusterChange }>(
  steps: readonly Step[],
  startsBatch: (step: Step, batch: readonly Step[]) => boolean = () => false,
): Step[][] {
  const batches: Step[][] = []
  for (const group of Map.groupBy(steps, (step) => getConfigResource(step.change) ?? step).values()) {
    const batch = batches.at(-1)
    if (
      batch === undefined ||
      batch.length + group.length > MAX_CHANGES ||
      group.some((step) => startsBatch(step, batch))
    )
      batches.push([...group])
    else batch.push(...group)
  }
  return batches
}

/** Starts the key of an identity that is valid only while the app runs. */
export const PASSWORDS_KEY_PREFIX = 'password of '

/** The changes that would do harm to a later object with the same name. */
const BOUND_WHEN_STAGED: ReadonlySet<ClusterChange['type']> = new Set([
  'topicConfig',
  'addPartitions',
  'deleteTopic',
  'deleteRecords',
  'deleteSchema',
  'saveConnector',
  'deleteConnector',
])

/** Binds a change to the objects that were seen when it was staged. Its review can be days later. */
export function toStagedChange(change: ClusterChange, identity: Identity = {}): ClusterChange {
  const ids = Object.entries(identity).filter(([key]) => !key.startsWith(PASSWORDS_KEY_PREFIX))
  return BOUND_WHEN_STAGED.has(change.type) && ids.length > 0
    ? { ...change, boundTo: { ...Object.fromEntries(ids), ...change.boundTo } }
    : change
}

/** Returns a change that is applied only while the cluster is as its preview has shown it. */
export function toReviewedChange(change: ClusterChange, preview: ChangePreview | undefined) {
  return {
    change,
    expectedBefore: preview?.before,
    expectedIdentity: preview?.identity,
    expectedDataLoss: preview?.destroysData,
    overriddenConflict: preview?.conflict,
  }
}
