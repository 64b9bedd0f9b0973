/** The columns and the order of the loaded records, in both modes of the message browser. */

import { useCallback, useMemo } from 'react'
import type { RecordLayout, RecordSort } from '#contract/app/views'
import type { RecordPreview } from '#contract/kafka/messages'
import type { Condition } from '#contract/types/condition'
import type { DeclaredField } from '#contract/types/declared-field'
import { alternativesOf } from '#logic/filter/condition'
import { fieldColumnId, pathOfColumn } from '#logic/records/cells'
import { namesTopics } from '#logic/records/scan-topics'
import { createRecordSorter } from '#logic/records/sort-records'
import type { Highlighter } from '../../../domain/records/highlight.ts'
import { addFields, orderColumns, putInView } from '../../../domain/records/table/arrange-columns.ts'
import { TOPIC_COLUMN } from '../../../domain/records/table/columns.tsx'
import type { FieldPath } from '../../../domain/records/table/field-catalog.ts'
import type { TableField } from '../../../domain/records/table/table-fields.ts'
import { useRecordColumns, useStickyFlag } from '../../../domain/records/table/use-record-columns.ts'
import { type Column, isColumnVisible } from '../../../ui/data-table/columns.ts'
import { hasOmissions } from '../scan/scan-model.ts'
import type { Scan } from '../scan/use-scan.ts'
import type { MessageBrowserState } from '../use-messages.ts'

export interface RecordTable {
  readonly isTable: boolean
  /** The loaded rows. While a search starts or has failed, those of the previous one. */
  readonly rows: readonly RecordPreview[]
  /** True if the rows are all matches in the range. */
  readonly isComplete: boolean
  /** All columns of the table mode in their order, also the hidden ones. */
  readonly columns: readonly Column<RecordPreview>[]
  /** The ids of the visible columns in the present mode. */
  readonly visibleIds: readonly string[]
  readonly fields: ReadonlyMap<string, TableField>
  /** The fields that the filter keeps in view. */
  readonly namedPaths: readonly FieldPath[]
  /** Those, and the fields of a saved filter that have a column. */
  readonly shownPaths: readonly FieldPath[]
  readonly schemas: readonly (readonly DeclaredField[])[]
  readonly hasOmittedFields: boolean
  readonly layout: RecordLayout
  readonly setLayout: (layout: RecordLayout) => void
  readonly addColumns: (paths: readonly FieldPath[]) => void
  readonly sort: RecordSort | null
  readonly sortRows: (rows: readonly RecordPreview[]) => readonly RecordPreview[]
  readonly onVisibleRows: (rows: readonly RecordPreview[]) => void
}

export function useRecordTable(messages: MessageBrowserState, highlight: Highlighter): RecordTable {
  const { scan, layout, setLayout, formats, savedView } = messages
  const { model, state, staleRows } = scan
  const isLive = scan.input?.from.type === 'live'
  const rows = staleRows.length > 0 && state !== 'ended' && state !== 'paused' ? staleRows : model.rows
  const { addedFields } = layout
  // In the matches of a filter, a field can be the same only because of the filter.
  const isUnfiltered =
    scan.input?.filters.length === 0 && scan.input.predicate === '' && model.rows.length > 0
  const { conditions } = messages.view
  const savedIds = useMemo(
    () => listNamedFields(savedView?.search.conditions ?? []).map(fieldColumnId),
    [savedView],
  )
  const { fields, schemas, namedPaths, onVisibleRows, ...found } = useRecordColumns({
    rows: model.rows,
    topic: scan.input?.topics[0]?.topic,
    earlierRows: rows === model.rows ? undefined : rows,
    // Until the scan with another format starts, the rows are still those of the earlier one.
    formats: scan.input?.formats ?? formats,
    pace: isLive ? 'live' : state === 'ended' ? 'ended' : 'running',
    hidesConstants: useStickyFlag(isUnfiltered, true),
    showsAborted: messages.view.hasUncommitted,
    // The fields of a saved filter stay where the view has them.
    namedFields: useMemo(
      () => listNamedFields(conditions).filter((path) => !savedIds.includes(fieldColumnId(path))),
      [conditions, savedIds],
    ),
    addedFields,
    savedView,
    highlight,
  })
  const isSeveral = namesTopics(scan.input)
  const columns = useMemo(
    () =>
      putInView(
        orderColumns(isSeveral ? [TOPIC_COLUMN, ...found.columns] : found.columns, layout.order),
        namedPaths,
      ).map((column) =>
        // Beside an open record, the time and the key give way first.
        savedIds.includes(column.id) ? { ...column, priority: 3 } : column,
      ),
    [found.columns, isSeveral, layout.order, namedPaths, savedIds],
  )
  // Several topics seldom have the same fields.
  const isTable = layout.mode === null ? found.isStructured === true && !isSeveral : layout.mode === 'table'
  const sort = isTable ? messages.sort : null
  return {
    isTable,
    rows,
    isComplete: isComplete(scan),
    columns,
    visibleIds: isTable
      ? columns.filter((column) => isColumnVisible(column, layout)).map(({ id }) => id)
      : ['record', 'timestamp', 'key', ...addedFields.map(fieldColumnId), 'value'],
    fields: useMemo(() => new Map(fields.map((field) => [field.id, field])), [fields]),
    namedPaths,
    shownPaths: useMemo(() => {
      const saved = columns.filter(
        (column) => isTable && savedIds.includes(column.id) && isColumnVisible(column, layout),
      )
      return [...namedPaths, ...saved.map(({ id }) => pathOfColumn(id) ?? [])]
    }, [columns, isTable, savedIds, layout, namedPaths]),
    schemas,
    hasOmittedFields: found.hasOmittedFields,
    layout,
    setLayout,
    addColumns: useCallback(
      (paths) => {
        // A leaf has a column already, perhaps far to the right. It moves next to the key.
        const ids = columns.map(({ id }) => id)
        const movedIds = paths.map(fieldColumnId).filter((id) => ids.includes(id))
        const otherIds = ids.filter((id) => !movedIds.includes(id))
        setLayout(addFields(layout, otherIds.toSpliced(otherIds.indexOf('key') + 1, 0, ...movedIds), paths))
      },
      [layout, setLayout, columns],
    ),
    sort,
    sortRows: useMemo(
      () => (sort === null ? (unsortedRows) => unsortedRows : createRecordSorter(sort)),
      [sort],
    ),
    onVisibleRows,
  }
}

function isComplete({ model, state, input }: Scan): boolean {
  return state === 'ended' && model.end === 'end' && input?.from.type !== 'live' && !hasOmissions(model)
}

function listNamedFields(conditions: readonly Condition[]): FieldPath[] {
  return conditions
    .flatMap(alternativesOf)
    .flatMap(({ target }) => (target.type === 'field' ? [target.path] : []))
}
