/** Finds the undos whose object has changed since the change that they take back. */
import type { ClusterChange } from '#contract/kafka/changes'
import { CONNECTOR_MASK, listChangedSettings, STORED_SECRET } from '#logic/connect/connector-secrets'
import type { ChangeContext, ChangeDescription, ObjectState } from '../../engines/change/index.ts'

/** Returns a text with both values, or null, for each step. A step meets the object as the earlier steps leave it. */
export function findConflicts(
  steps: readonly { readonly change: ClusterChange; readonly description: ChangeDescription }[],
  { connect }: ChangeContext,
): (string | null)[] {
  const maskValue = (values: ObjectState['before'], name: string) =>
    connect.mask(values)[name]?.replaceAll(STORED_SECRET, CONNECTOR_MASK) ?? '(not set)'
  const plannedValues = new Map<string, string | undefined>()
  return steps.map(({ change, description: { state, objectName, conflict = null } }) => {
    if (state === undefined) return conflict
    const current = { ...state.before }
    for (const name of Object.keys({ ...state.before, ...state.after, ...change.leftAs })) {
      const key = `${state.object}\0${name}`
      const value = plannedValues.has(key) ? plannedValues.get(key) : current[name]
      if (value === undefined) delete current[name]
      else current[name] = value
      plannedValues.set(key, state.after[name])
    }
    const { leftAs } = change
    if (leftAs === undefined) return null
    const differences = listChangedSettings(connect.resolve(leftAs), connect.resolve(current)).map(
      (name) => `${name} was set to ${maskValue(leftAs, name)}, and is now ${maskValue(current, name)}`,
    )
    return differences.length === 0
      ? conflict
      : `${objectName} has changed since then: ${differences.join('; ')}.`
  })
}
