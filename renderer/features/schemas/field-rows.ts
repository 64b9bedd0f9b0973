/** The fields of a version together with their changes. */
import type { FieldChange, SchemaField } from '#contract/schemas'

export interface FieldRow {
  readonly path: string
  /** For a removed field, the type in the earlier version. */
  readonly type: string
  readonly defaultValue: string | null
  readonly doc: string | null
  readonly isRemoved: boolean
  readonly changes: readonly FieldChange[]
}

/** Adds the removed fields at the end. */
export function fieldRows(
  fields: readonly SchemaField[],
  changes: readonly FieldChange[],
): readonly FieldRow[] {
  const byPath = Map.groupBy(changes, ({ path }) => path)
  const removed = changes.filter(({ change }) => change === 'removed')
  return [
    ...fields.map((field) => ({
      ...field,
      isRemoved: false,
      changes: (byPath.get(field.path) ?? []).filter(({ change }) => change !== 'removed'),
    })),
    ...removed.map((change) => ({
      path: change.path,
      type: change.before ?? '',
      defaultValue: null,
      doc: null,
      isRemoved: true,
      changes: [change],
    })),
  ]
}
