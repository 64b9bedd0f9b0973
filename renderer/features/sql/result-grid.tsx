import { useMemo, useState } from 'react'
import type { SqlColumn, SqlRow } from '#contract/kafka/sql'
import { classifySqlType, formatRowAsJson } from '#logic/sql/sql-text'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { JsonTree, showLetters } from '../../domain/records/json-tree.tsx'
import { copyText } from '../../lib/clipboard.ts'
import { formatDateTime } from '../../lib/format-time.ts'
import type { Column } from '../../ui/data-table/columns.ts'
import { DataTable, type DataTableProps } from '../../ui/data-table/data-table.tsx'
import { Dialog } from '../../ui/dialog.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'

const CHARACTER_WIDTH = 7.3
const CELL_PADDING = 28
const MAX_COLUMN_WIDTH = 360
const MEASURED_ROW_COUNT = 200
const MAX_CELL_CHARACTERS = 300
const TIME_CHARACTERS = 23

/** These are milliseconds in SQL, and a copy keeps them so. */
const isWindowBound = (name: string, type: string) => type === 'BIGINT' && /^WINDOW_?(START|END)$/.test(name)

export function ResultGrid({
  columns,
  rows,
  ...tableProps
}: Pick<DataTableProps<number>, 'isLoading' | 'ref' | 'onActiveChange' | 'rowTone'> & {
  readonly columns: readonly SqlColumn[]
  readonly rows: readonly SqlRow[]
}) {
  const [openRowIndex, setOpenRowIndex] = useState<number | null>(null)
  const { timeZone } = useSettings().settings
  const rowIndexes = useMemo(() => [...rows.keys()], [rows])
  const gridColumns = useMemo(
    () =>
      columns.map(
        ({ name, type }, columnIndex): Column<number> => ({
          id: name,
          header: name,
          hint: type,
          isAlwaysVisible: true,
          isNumeric: classifySqlType(type) === 'number',
          width: Math.min(
            MAX_COLUMN_WIDTH,
            Math.ceil(
              CELL_PADDING +
                CHARACTER_WIDTH *
                  Math.max(
                    isWindowBound(name, type) ? TIME_CHARACTERS : name.length,
                    ...rows
                      .slice(0, MEASURED_ROW_COUNT)
                      .concat(rows.slice(-MEASURED_ROW_COUNT))
                      .map((row) => (row[columnIndex] ?? 'NULL').length),
                  ),
            ),
          ),
          cell: (index) => {
            const value = rows[index]?.[columnIndex] ?? null
            if (value !== null && isWindowBound(name, type) && /^\d{1,15}$/.test(value))
              return (
                <span className="mono" title={value}>
                  {formatDateTime(Number(value), timeZone)}
                </span>
              )
            return value === null ? (
              <i className="muted">NULL</i>
            ) : (
              <span className="mono truncate">{value.slice(0, MAX_CELL_CHARACTERS)}</span>
            )
          },
        }),
      ),
    [columns, rows, timeZone],
  )
  const getRowJson = (index: number) => formatRowAsJson(columns, rows[index] ?? [])
  return (
    <div
      className="sql-grid sql-column"
      style={{ width: gridColumns.reduce((sum, { width }) => sum + width, CELL_PADDING) }}
    >
      <DataTable
        label="Result"
        storageKey="sql-result"
        csv={false}
        rows={rowIndexes}
        rowKey={String}
        columns={gridColumns}
        {...tableProps}
        copyText={getRowJson}
        onOpen={setOpenRowIndex}
        empty={<EmptyState title="No rows">The statement ran and returned no rows.</EmptyState>}
        rowMenu={(index, clickedCell) => [
          { id: 'open', label: 'Show the row', shortcut: 'Enter', onSelect: () => setOpenRowIndex(index) },
          ...(clickedCell === null
            ? []
            : [
                {
                  id: 'value',
                  label: 'Copy the value',
                  onSelect: () =>
                    void copyText(
                      rows[index]?.[columns.findIndex(({ name }) => name === clickedCell.columnId)] ?? '',
                    ),
                },
              ]),
          { id: 'row', label: 'Copy the row as JSON', onSelect: () => void copyText(getRowJson(index)) },
        ]}
      />
      {openRowIndex !== null && (
        <Dialog
          name="sql/row"
          isOpen
          isTextOnly
          width={640}
          title={`Row ${openRowIndex + 1}`}
          onClose={() => setOpenRowIndex(null)}
        >
          <JsonTree text={showLetters(getRowJson(openRowIndex))} />
        </Dialog>
      )}
    </div>
  )
}
