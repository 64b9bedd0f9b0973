/**
 * The context menu for a cell in the record table. Its entries filter by the cell's value, add or remove a column, and
 * copy the record.
 */

import { findJsonPathAtPosition, openEnvelope, readJsonScalar } from '#broker/data'
import { MAX_LOADED_HEADERS, type RecordDetail, type RecordPreview } from '#contract/kafka/messages'
import type { Condition } from '#contract/types/condition'
import { conditionText, fieldCondition, pathText } from '#logic/filter/condition'
import { pathOfColumn, readFieldCell } from '#logic/records/cells'
import type { FieldPath } from '../../domain/records/table/field-catalog.ts'
import { payloadCharIndexAt } from '../../domain/records/table/preview-text.tsx'
import { readCopiedText } from '../../domain/records/view/record-texts.ts'
import { openReproduce } from '../../domain/reproduce/reproduce-host.tsx'
import { copyText } from '../../lib/clipboard.ts'
import { timestampAsText } from '../../lib/record-time.ts'
import type { CellPoint } from '../../ui/data-table/columns.ts'
import type { MenuEntry } from '../../ui/menu.tsx'
import { type CopyAs, copyAsEntries, TOO_MANY_HEADERS_REASON, type useWholeRecord } from './use-copy-as.ts'

const MAX_CONDITION_CHARACTERS = 10_000

const NO_VALUE = { kind: 'null', sizeBytes: -1, text: null, base64: null, undecodedReason: null } as const

export interface RecordMenuActions {
  readonly openInspector: () => void
  readonly addCondition: (condition: Condition) => void
  readonly addColumn: (path: FieldPath) => void
  readonly removeColumn: (path: FieldPath) => void
  readonly copyAs: CopyAs
  readonly withRecord: ReturnType<typeof useWholeRecord>
  readonly editAsNew: (record: RecordDetail) => void
  readonly compareEntries: (row: RecordPreview) => readonly MenuEntry[]
}

export function recordMenu(
  {
    topic,
    row,
    clickedCell,
  }: { readonly topic: string; readonly row: RecordPreview; readonly clickedCell: CellPoint | null },
  actions: RecordMenuActions,
): readonly MenuEntry[] {
  const recordLocation = `${topic}-${row.partition}@${row.offset}`
  const disabledReason = row.headerCount > MAX_LOADED_HEADERS ? TOO_MANY_HEADERS_REASON : null
  const createCopyEntry = (id: string, label: string, text: string): MenuEntry => ({
    id,
    label,
    onSelect: () => void copyText(text),
  })
  const copyPart = (part: 'key' | 'value'): MenuEntry => ({
    id: `copy-${part}`,
    label: `Copy ${part}`,
    onSelect: () => actions.withRecord(row, (record) => void copyText(readCopiedText(record[part]) ?? '')),
  })
  return [
    ...cellMenuEntries(row, clickedCell, actions),
    {
      id: 'edit',
      label: 'Edit as new',
      disabledReason,
      onSelect: () => actions.withRecord(row, actions.editAsNew),
    },
    {
      id: 'tombstone',
      label: 'New tombstone for this key…',
      disabledReason: row.key.kind === 'null' ? 'The record has no key.' : disabledReason,
      onSelect: () => actions.withRecord(row, (record) => actions.editAsNew({ ...record, value: NO_VALUE })),
    },
    ...actions.compareEntries(row),
    {
      id: 'reproduce',
      label: 'Reproduce locally…',
      onSelect: () => openReproduce({ record: { topic, partition: row.partition, offset: row.offset } }),
    },
    'divider',
    copyPart('value'),
    copyPart('key'),
    createCopyEntry('copy-address', 'Copy topic, partition and offset', recordLocation),
    createCopyEntry('copy-time', 'Copy time', timestampAsText(row.timestampMs)),
    'divider',
    ...copyAsEntries(row, actions.copyAs),
  ]
}

function cellMenuEntries(
  row: RecordPreview,
  clickedCell: CellPoint | null,
  { addCondition, addColumn, removeColumn }: RecordMenuActions,
): readonly MenuEntry[] {
  const condition = clickedCell === null ? keyCondition(row) : cellCondition(row, clickedCell)
  if (condition === null) return []
  const { target } = condition
  const isFieldColumn = clickedCell !== null && pathOfColumn(clickedCell.columnId) !== null
  const entries: MenuEntry[] = [
    { caption: conditionText(condition) },
    { id: 'include', label: 'Include', onSelect: () => addCondition(condition) },
    {
      id: 'exclude',
      label: 'Exclude',
      onSelect: () => addCondition({ ...condition, isNegated: !condition.isNegated }),
    },
  ]
  if (target.type === 'field') {
    const { path } = target
    entries.push(
      isFieldColumn
        ? { id: 'column', label: `Remove column ${pathText(path)}`, onSelect: () => removeColumn(path) }
        : { id: 'column', label: `Add column ${pathText(path)}`, onSelect: () => addColumn(path) },
    )
  }
  return [...entries, 'divider']
}

/** Returns a condition that matches records with the same value as the clicked cell. */
function cellCondition(row: RecordPreview, clickedCell: CellPoint): Condition | null {
  const path = pathOfColumn(clickedCell.columnId)
  if (path !== null) {
    const { type, text } = readFieldCell(row.value, path)
    if (type === 'missing')
      return { target: { type: 'field', path }, operator: 'exists', value: '', isNegated: true }
    return type === 'unread' || text.length > MAX_CONDITION_CHARACTERS
      ? null
      : fieldCondition(path, text, type === 'string')
  }
  switch (clickedCell.columnId) {
    case 'record':
    case 'partition':
      return equalsCondition('partition', String(row.partition))
    case 'key':
      return keyCondition(row)
    case 'value':
      return fieldConditionAtPoint(row, clickedCell)
    default:
      return null
  }
}

function keyCondition({ key }: RecordPreview): Condition | null {
  const isKeyTextComplete = (key.kind === 'text' || key.kind === 'json') && !key.isTruncated
  return isKeyTextComplete ? equalsCondition('key', openEnvelope(key.text)) : null
}

function equalsCondition(type: 'key' | 'partition', value: string): Condition {
  return { target: { type }, operator: 'equals', value, isNegated: false }
}

/** Returns a filter condition for the JSON field under the mouse pointer. */
function fieldConditionAtPoint({ value }: RecordPreview, { cell, x, y }: CellPoint): Condition | null {
  const charIndex = value.kind === 'json' ? payloadCharIndexAt(cell, x, y) : null
  const field = charIndex === null ? null : findJsonPathAtPosition(value.text, charIndex)
  if (field === null || field.span.type === 'object' || field.span.type === 'array') return null
  return fieldCondition(field.path, readJsonScalar(value.text, field.span), field.span.type === 'string')
}
