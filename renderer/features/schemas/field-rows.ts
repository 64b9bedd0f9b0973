/** Builds the table rows that list the fields of a schema version, each with its changes since an earlier version. */
import type { FieldChange, SchemaField } from '#contract/kafka/schemas'

export interface FieldRow {
  readonly path: string
  /** For a removed field, the type in the earlier version. */
  readonly type: string
  readonly defaultValue: string | null
  readonly doc: string | null
  readonly isRemoved: boolean
  readonly changes: readonly FieldChange[]
}

/** More rows may not fit on the screen. */
const MAX_ROWS_IN_ORDER = 12

/** Returns one row per field, followed by one row per removed field. In a long list, the changed fields come first. */
export function buildFieldRows(
  fields: readonly SchemaField[],
  changes: readonly FieldChange[],
): readonly FieldRow[] {
  const changesByPath = Map.groupBy(changes, ({ path }) => path)
  const removals = changes.filter(({ change }) => change === 'removed')
  const rows = [
    ...fields.map((field) => ({
      ...field,
      isRemoved: false,
      changes: (changesByPath.get(field.path) ?? []).filter(({ change }) => change !== 'removed'),
    })),
    ...removals.map((change) => ({
      path: change.path,
      type: change.before ?? '',
      defaultValue: null,
      doc: null,
      isRemoved: true,
      changes: [change],
    })),
  ]
  return rows.length <= MAX_ROWS_IN_ORDER
    ? rows
    : rows.sort((a, b) => Math.sign(b.changes.length) - Math.sign(a.changes.length))
}
