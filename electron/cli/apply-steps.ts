/** Applies a plan of any length, in batches. */
import { type ChangeResult, getConfirmationText, MAX_CHANGES } from '#contract/changes'
import type { ConfigPlan } from '#contract/config-files'
import type { ClusterCall } from './call.ts'

export type Step = ConfigPlan['steps'][number]

/** Stops after a batch with a failure, so that nothing is deleted then. The user has confirmed all steps. */
export async function applySteps(
  { client, connectionId, connection }: Pick<ClusterCall, 'client' | 'connectionId' | 'connection'>,
  steps: readonly Step[],
): Promise<ChangeResult[]> {
  const results: ChangeResult[] = []
  for (const batch of splitIntoBatches(steps)) {
    const changes = batch.map(({ change, preview }) => ({ change, expectedBefore: preview.before }))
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
function splitIntoBatches(steps: readonly Step[]): Step[][] {
  const batches: Step[][] = []
  for (const step of steps) {
    const { change } = step
    const batch = batches.at(-1)
    const isDependent =
      change.type === 'deleteSchema' ||
      (change.type === 'registerSchema' && change.schema.references.length > 0)
    const isFirstDeletion = isPruning(step) && !batch?.some(isPruning)
    if (batch === undefined || batch.length === MAX_CHANGES || isDependent || isFirstDeletion)
      batches.push([step])
    else batch.push(step)
  }
  return batches
}

function isPruning({ source }: Step): boolean {
  return source === 'prune'
}
