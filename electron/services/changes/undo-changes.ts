/** Builds the undo of a change: before it is sent, and again when its outcome is known. */
import type { ClusterChange } from '#contract/kafka/changes'
import {
  type ChangeContext,
  type ChangeOutcome,
  findDoubt,
  mayHaveEffect,
  type ObjectState,
} from '../../engines/change/index.ts'
import type { Step } from './describe-changes.ts'
import { getHandler } from './handlers/change-handlers.ts'

const MAX_COMPLETION_ATTEMPTS = 3

/** Returns the undo that is stored before the change is sent, or null. It is bound to the objects that the step saw. */
export async function planUndo({ change, description, identity }: Step, { connect }: ChangeContext) {
  const { undo, state } = description
  if (undo === null) return null
  const boundTo = { ...identity, ...undo.boundTo }
  const leftAs = state && (await storeValueSecrets(change, state.after, connect))
  const [storedUndo = null] = await storeSecrets(connect, [
    { ...undo, ...(leftAs && { leftAs }), ...(Object.keys(boundTo).length > 0 && { boundTo }) },
  ])
  return storedUndo
}

/** Returns the undo for an outcome. Null if it lacks what only a reading tells, because it could hit another object. */
export async function finishUndo(
  { change, undo }: { readonly change: ClusterChange; readonly undo: ClusterChange | null },
  outcome: ChangeOutcome,
  context: ChangeContext,
): Promise<ClusterChange | null> {
  if (undo === null || !mayHaveEffect(outcome)) return null
  if (outcome.leftAs !== undefined) return { ...undo, leftAs: { ...undo.leftAs, ...outcome.leftAs } }
  const complete = getHandler(change).completeUndo
  if (complete === undefined) return undo
  if (outcome.state === 'unknown') return outcome.doubt === 'lasting' ? null : undo
  for (let attempt = 0; attempt < MAX_COMPLETION_ATTEMPTS; attempt += 1) {
    try {
      return await complete(change, context, undo)
    } catch (error) {
      if (findDoubt(error) !== 'lost') break
    }
  }
  return null
}

/** Returns the properties of the changed object as they may be saved on disk. */
export async function storeValueSecrets(
  { type }: ClusterChange,
  values: ObjectState['before'],
  connect: ChangeContext['connect'],
): Promise<ObjectState['before']> {
  const isConfig = type === 'saveConnector' || type === 'deleteConnector'
  return isConfig && Object.keys(values).length > 0 ? connect.storeSecrets(values) : values
}

/** Replaces the passwords in the configs of connectors with references, because changes are saved on disk. */
export async function storeSecrets(
  connect: ChangeContext['connect'],
  changes: readonly ClusterChange[],
): Promise<ClusterChange[]> {
  const results: ClusterChange[] = []
  for (const change of changes)
    results.push(
      change.type === 'saveConnector'
        ? { ...change, config: await connect.storeSecrets({ ...change.config, name: change.connector }) }
        : change,
    )
  return results
}
