/** The menu of a cell. It filters by the value of the cell, adds columns, and copies the record. */
import { jsonPathAt, jsonText } from '#contract/json-outline'
import type { RecordPreview } from '#contract/messages'
import {
  type Condition,
  conditionText,
  fieldCondition,
  pathText,
} from '../../domain/record-filter/condition.ts'
import { copyText } from '../../lib/clipboard.ts'
import { timestampAsText } from '../../lib/record-time.ts'
import type { CellPlace } from '../../ui/data-table/data-table.tsx'
import type { MenuEntry } from '../../ui/menu.tsx'
import { fieldText, pathOfColumn } from './columns.tsx'
import type { FieldPath } from './field-columns.ts'
import { payloadOffsetAt } from './filter/preview-text.tsx'
import { type CopyAs, copyAsEntries } from './use-copy-as.ts'

export interface RecordMenuActions {
  readonly open: () => void
  readonly add: (condition: Condition) => void
  readonly addColumn: (path: FieldPath) => void
  readonly removeColumn: (path: FieldPath) => void
  readonly copyAs: CopyAs
}

export function recordMenu(
  {
    topic,
    row,
    place,
  }: { readonly topic: string; readonly row: RecordPreview; readonly place: CellPlace | null },
  actions: RecordMenuActions,
): readonly MenuEntry[] {
  const address = `${topic}-${row.partition}@${row.offset}`
  const copy = (id: string, label: string, text: string): MenuEntry => ({
    id,
    label,
    onSelect: () => void copyText(text),
  })
  return [
    ...cellEntries(row, place, actions),
    { id: 'open', label: 'Open in the inspector', shortcut: 'Enter', onSelect: actions.open },
    'divider',
    copy('copy-value', 'Copy value', row.value.text),
    copy('copy-key', 'Copy key', row.key.text),
    copy('copy-address', 'Copy topic, partition and offset', address),
    copy('copy-time', 'Copy time', timestampAsText(row.timestampMs)),
    'divider',
    ...copyAsEntries(row, actions.copyAs),
  ]
}

function cellEntries(
  row: RecordPreview,
  place: CellPlace | null,
  { add, addColumn, removeColumn }: RecordMenuActions,
): readonly MenuEntry[] {
  const condition = place === null ? keyCondition(row) : cellCondition(row, place)
  if (condition === null) return []
  const { target } = condition
  const isColumn = place !== null && pathOfColumn(place.columnId) !== null
  const entries: MenuEntry[] = [
    { caption: conditionText(condition) },
    { id: 'include', label: 'Include', onSelect: () => add(condition) },
    { id: 'exclude', label: 'Exclude', onSelect: () => add({ ...condition, isNegated: true }) },
  ]
  if (target.type === 'field') {
    const { path } = target
    entries.push(
      isColumn
        ? { id: 'column', label: `Remove column ${pathText(path)}`, onSelect: () => removeColumn(path) }
        : { id: 'column', label: `Add column ${pathText(path)}`, onSelect: () => addColumn(path) },
    )
  }
  return [...entries, 'divider']
}

/** Returns a condition that matches records with the same value as the clicked cell. */
function cellCondition(row: RecordPreview, place: CellPlace): Condition | null {
  const path = pathOfColumn(place.columnId)
  if (path !== null) {
    const text = fieldText(row.value, path)
    return typeof text === 'string' ? fieldCondition(path, text) : null
  }
  switch (place.columnId) {
    case 'partition':
      return equals('partition', String(row.partition))
    case 'key':
      return keyCondition(row)
    case 'value':
      return fieldAtPoint(row, place)
    default:
      return null
  }
}

function keyCondition({ key }: RecordPreview): Condition | null {
  const isExact = (key.kind === 'text' || key.kind === 'json') && !key.isTruncated
  return isExact ? equals('key', key.text) : null
}

function equals(type: 'key' | 'partition', value: string): Condition {
  return { target: { type }, operator: 'equals', value, isNegated: false }
}

/** Returns the condition for the JSON field under the pointer. */
function fieldAtPoint({ value }: RecordPreview, { cell, x, y }: CellPlace): Condition | null {
  const offset = value.kind === 'json' ? payloadOffsetAt(cell, x, y) : null
  const found = offset === null ? null : jsonPathAt(value.text, offset)
  if (found === null || found.span.type === 'object' || found.span.type === 'array') return null
  return fieldCondition(found.path, jsonText(value.text, found.span))
}
