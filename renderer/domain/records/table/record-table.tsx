/** The table of records outside the message browser. It has the browser's columns, and those that its page adds. */
import { useCallback, useMemo, useState } from 'react'
import { DEFAULT_RECORD_LAYOUT, type RecordLayout } from '#contract/app/views'
import type { RecordPreview } from '#contract/kafka/messages'
import { createRecordSorter } from '#logic/records/sort-records'
import { type Column, isColumnVisible, type Sort } from '../../../ui/data-table/columns.ts'
import { DataTable, type DataTableProps } from '../../../ui/data-table/data-table.tsx'
import type { Sheet } from '../../../ui/data-table/sheet.ts'
import type { MenuEntry } from '../../../ui/menu.tsx'
import { NO_HIGHLIGHT } from '../highlight.ts'
import { moveColumn, orderColumns, setVisible } from './arrange-columns.ts'
import { describeFieldless } from './field-cell.tsx'
import { type RecordColumnsOptions, useRecordColumns } from './use-record-columns.ts'

/** The menu of a column offers this many hidden columns. */
const MAX_OFFERED_COLUMNS = 30

export interface RecordTableProps<Row extends RecordPreview>
  extends Omit<DataTableProps<Row>, 'columns' | 'rowKey' | 'sheet' | 'preferences' | 'isSorted'>,
    Pick<RecordColumnsOptions, 'formats' | 'hidesConstants' | 'showsAllFields'> {
  /** Adds or removes columns. An added column needs a `sortBy` and a `plainValue`. Keep the function stable. */
  readonly arrange?: (columns: readonly Column<Row>[]) => readonly Column<Row>[]
  readonly remarkOf?: Sheet<Row>['remarkOf']
}

export const positionKey = ({ partition, offset }: Pick<RecordPreview, 'partition' | 'offset'>) =>
  `${partition}@${offset}`

/** Give it a new `key` for the records of another topic, because its columns are only ever added. */
export function RecordTable<Row extends RecordPreview>(props: RecordTableProps<Row>) {
  const { formats, hidesConstants, showsAllFields, arrange, remarkOf, rows, ...tableProps } = props
  const showsAborted = useMemo(() => rows.some(({ isAborted }) => isAborted), [rows])
  const found = useRecordColumns({ rows, formats, hidesConstants, showsAllFields, showsAborted })
  const [layout, setLayout] = useState<RecordLayout>(DEFAULT_RECORD_LAYOUT)
  const [sort, setSort] = useState<Sort | null>(null)
  const columns = useMemo(
    () => orderColumns<Column<Row>>(arrange?.(found.columns) ?? found.columns, layout.order),
    [arrange, found.columns, layout.order],
  )
  const hasOwnSort = columns.some(({ id, sortBy }) => id === sort?.columnId && sortBy !== undefined)
  const sortedRows = useMemo(
    () => (sort === null || hasOwnSort ? rows : createRecordSorter(sort)(rows)),
    [rows, sort, hasOwnSort],
  )
  const headerMenu = (columnId: string): MenuEntry[] => {
    const toggle = (id: string, label: string, isVisible: boolean) => ({
      id: `${isVisible} ${id}`,
      label,
      onSelect: () => setLayout(setVisible(layout, [id], isVisible)),
    })
    const hidden = columns.filter((column) => !isColumnVisible(column, layout))
    return [
      {
        id: 'ascending',
        label: 'Sort ascending',
        onSelect: () => setSort({ columnId, isDescending: false }),
      },
      {
        id: 'descending',
        label: 'Sort descending',
        onSelect: () => setSort({ columnId, isDescending: true }),
      },
      ...(sort === null ? [] : [{ id: 'unsort', label: 'Remove the sort', onSelect: () => setSort(null) }]),
      ...(columns.find(({ id }) => id === columnId)?.isAlwaysVisible
        ? []
        : [toggle(columnId, 'Hide this column', false)]),
      ...(hidden.length === 0 ? [] : ['divider' as const]),
      ...hidden
        .slice(0, MAX_OFFERED_COLUMNS)
        .map(({ id, header, plainHeader }) => toggle(id, `Show ${plainHeader ?? header}`, true)),
    ]
  }
  const spanOf = useCallback(
    (row: Row) => describeFieldless(row, { highlight: NO_HIGHLIGHT, formats }),
    [formats],
  )
  return (
    <DataTable
      copyText={({ value }) => value.text}
      {...tableProps}
      rows={sortedRows}
      rowKey={positionKey}
      columns={columns}
      isSorted={!hasOwnSort}
      onVisibleRows={found.onVisibleRows}
      preferences={{
        layout,
        sort,
        setSort,
        setLayout: (change) => setLayout((current) => ({ ...current, ...change(current) })),
      }}
      sheet={{
        headerMenu,
        onMoveColumn: (columnId, targetId) =>
          setLayout(
            moveColumn(
              layout,
              columns.map(({ id }) => id),
              [columnId, targetId],
            ),
          ),
        spanOf,
        remarkOf: remarkOf ?? (() => null),
      }}
    />
  )
}
