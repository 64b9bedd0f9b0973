import type { FieldChange } from '#contract/kafka/schemas'

/** Returns one change for a record or message that is added or removed, in place of one for each of its fields. */
export function foldFieldChanges(changes: readonly FieldChange[]): FieldChange[] {
  const listed = new Set(changes.map(({ path, change }) => `${change} ${path}`))
  return changes.flatMap(({ partOf, ...change }) => {
    if (partOf === undefined) return change
    const key = `${change.change} ${partOf}`
    if (listed.has(key)) return []
    listed.add(key)
    // Only a top-level message of Protobuf is no field, and so has no change of its own.
    return { ...change, path: partOf, before: change.before && 'message', after: change.after && 'message' }
  })
}
