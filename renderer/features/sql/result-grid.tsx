import { useMemo, useState } from 'react'
import type { SqlColumn, SqlRow } from '#contract/sql'
import { kindOfType, rowJson } from '#contract/sql-text'
import { JsonTree } from '../../domain/json-tree.tsx'
import { copyText } from '../../lib/clipboard.ts'
import type { Column } from '../../ui/data-table/columns.ts'
import { DataTable, type DataTableProps } from '../../ui/data-table/data-table.tsx'
import { Dialog } from '../../ui/dialog.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'

const CHARACTER_WIDTH = 7.3
const CELL_PADDING = 28
const MAX_WIDTH = 360
const MEASURED_ROWS = 200
const MAX_CELL_CHARACTERS = 300

export function ResultGrid({
  columns,
  rows,
  ...table
}: Pick<DataTableProps<number>, 'isLoading' | 'ref' | 'onActiveChange' | 'rowTone'> & {
  readonly columns: readonly SqlColumn[]
  readonly rows: readonly SqlRow[]
}) {
  const [opened, setOpened] = useState<number | null>(null)
  const indexes = useMemo(() => [...rows.keys()], [rows])
  const gridColumns = useMemo(
    () =>
      columns.map(
        ({ name, type }, at): Column<number> => ({
          id: name,
          header: name,
          hint: type,
          isPinned: true,
          isNumeric: kindOfType(type) === 'number',
          width: Math.min(
            MAX_WIDTH,
            Math.ceil(
              CELL_PADDING +
                CHARACTER_WIDTH *
                  Math.max(
                    name.length,
                    ...rows
                      .slice(0, MEASURED_ROWS)
                      .concat(rows.slice(-MEASURED_ROWS))
                      .map((row) => (row[at] ?? 'NULL').length),
                  ),
            ),
          ),
          cell: (index) => {
            const value = rows[index]?.[at] ?? null
            return value === null ? (
              <i className="muted">NULL</i>
            ) : (
              <span className="mono truncate">{value.slice(0, MAX_CELL_CHARACTERS)}</span>
            )
          },
        }),
      ),
    [columns, rows],
  )
  const jsonOf = (index: number) => rowJson(columns, rows[index] ?? [])
  return (
    <div
      className="sql-grid sql-column"
      style={{ width: gridColumns.reduce((sum, { width }) => sum + width, CELL_PADDING) }}
    >
      <DataTable
        label="Result"
        storageKey="sql-result"
        rows={indexes}
        rowKey={String}
        columns={gridColumns}
        {...table}
        copyText={jsonOf}
        onOpen={setOpened}
        empty={<EmptyState title="No rows">The statement ran and returned no rows.</EmptyState>}
        rowMenu={(index, place) => [
          { id: 'open', label: 'Show the row', shortcut: 'Enter', onSelect: () => setOpened(index) },
          ...(place === null
            ? []
            : [
                {
                  id: 'value',
                  label: 'Copy the value',
                  onSelect: () =>
                    void copyText(
                      rows[index]?.[columns.findIndex(({ name }) => name === place.columnId)] ?? '',
                    ),
                },
              ]),
          { id: 'row', label: 'Copy the row as JSON', onSelect: () => void copyText(jsonOf(index)) },
        ]}
      />
      {opened !== null && (
        <Dialog isOpen isText width={640} title={`Row ${opened + 1}`} onClose={() => setOpened(null)}>
          <JsonTree text={jsonOf(opened)} />
        </Dialog>
      )}
    </div>
  )
}
