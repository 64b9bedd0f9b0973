/** Finds the differences between two records with the same key. */

import { findJsonRoot, findWrappedPath, listChildren, openEnvelope } from '#broker/data'
import type { PayloadPreview } from '#contract/kafka/messages'
import { type Cell, readFieldCell } from '#logic/records/cells'
import { rankFields } from '../../../domain/records/table/rank-fields.ts'
import { type FieldChange, listDifferences } from '../../../domain/records/view/list-changes.ts'

/**
 * How the value of a key changed. The type `fields` lists the differences between two JSON values. The type `replaced`
 * means that the values cannot be compared, because one of them is truncated or is not JSON.
 */
export type RecordValueChange =
  | { readonly type: 'fields'; readonly fields: readonly FieldChange[] }
  | { readonly type: 'deleted' | 'created' | 'replaced' | 'same' }

/** Compares the values of two records. `before` is null if there is no earlier record with this key. */
export function compareRecordValues(before: PayloadPreview | null, after: PayloadPreview): RecordValueChange {
  if (after.kind === 'null') return { type: 'deleted' }
  if (before === null || before.kind === 'null') return { type: 'created' }
  if (before.text === after.text && before.sizeBytes === after.sizeBytes && !after.isTruncated)
    return { type: 'same' }
  const isComparable = [before, after].every(({ kind, isTruncated }) => kind === 'json' && !isTruncated)
  if (!isComparable) return { type: 'replaced' }
  if (readFieldCell(after, ['op']).text === 'd' && readFieldCell(after, ['before']).type === 'object')
    return { type: 'deleted' }
  const toRecord = ({ text }: PayloadPreview) => ({ key: null, value: openWrappers(text), headers: [] })
  const fields = listDifferences(toRecord(before), toRecord(after))
  return fields.length === 0 ? { type: 'same' } : { type: 'fields', fields: rankChanges(fields) }
}

/** Uses the order of the table's columns. The id and the time of an event always change, and would hide its status. */
function rankChanges(changes: readonly FieldChange[]): FieldChange[] {
  const fields = changes.map(({ name, before, after }, index) => ({
    id: String(index),
    name: name.slice(name.lastIndexOf('.') + 1),
    cells: [before, after].flatMap((json) => (json === null ? [] : toCell(json))),
    isConstant: false,
    isAround: false,
  }))
  return rankFields(fields, { rowCount: 1, isKeyAnId: true }).flatMap((id) => changes[Number(id)] ?? [])
}

function toCell(json: string): Cell {
  return readFieldCell({ kind: 'json', text: `{"value":${json}}` }, ['value'])
}

/** Returns the row of a change event, whose other fields differ in every record. */
function openWrappers(wholeText: string): string {
  const text = openEnvelope(wholeText)
  const children = listChildren(text, findJsonRoot(text))
  const [rowName] = findWrappedPath(text, children) ?? []
  const row = children.find(({ name }) => name === rowName)
  return row === undefined ? text : text.slice(row.start, row.end)
}
