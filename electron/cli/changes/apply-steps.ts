/** Applies a plan of any length, in batches. */
import { type ChangeResult, getConfirmationText } from '#contract/kafka/changes'
import type { ConfigPlan } from '#contract/kafka/config-files'
import { splitIntoBatches, toReviewedChange } from '#logic/changes/change-batches'
import type { ClusterCall } from '../call.ts'

export type Step = ConfigPlan['steps'][number]

/** Stops after a batch with a failure, so that nothing is deleted then. The user has confirmed all steps. */
export async function applySteps(
  { client, connectionId, connection }: Pick<ClusterCall, 'client' | 'connectionId' | 'connection'>,
  steps: readonly Step[],
): Promise<ChangeResult[]> {
  const results: ChangeResult[] = []
  for (const batch of splitIntoBatches(steps, startsBatch)) {
    const changes = batch.map(({ change, preview }) => toReviewedChange(change, preview))
    const confirmation = getConfirmationText(
      batch.map(({ change }) => change),
      connection.name,
    )
    results.push(...(await client.changes.apply({ connectionId, changes, confirmation })))
    if (results.some(({ state }) => state !== 'done')) break
  }
  return results
}

/** A batch is checked before any of it is applied. So a schema that depends on an earlier change starts a batch. */
function startsBatch(step: Step, batch: readonly Step[]): boolean {
  const { change } = step
  const isDependent =
    change.type === 'deleteSchema' ||
    (change.type === 'registerSchema' && change.schema.references.length > 0)
  return isDependent || (isPruning(step) && !batch.some(isPruning))
}

function isPruning({ source, change }: Step): boolean {
  return source === 'prune' && change.type !== 'topicConfig'
}
