import { useMemo } from 'react'
import { RowCheckbox } from './row-checkbox.tsx'
import type { Selection } from './use-grid-rows.ts'

/** The header check box that selects all rows. */
export function SelectAll<Row>({
  selection,
  rows,
  rowKey,
}: {
  readonly selection: Selection
  readonly rows: readonly Row[]
  readonly rowKey: (row: Row) => string
}) {
  const { selected } = selection
  const selectedCount = useMemo(
    () => (selected.size === 0 ? 0 : rows.filter((row) => selected.has(rowKey(row))).length),
    [selected, rows, rowKey],
  )
  return (
    <RowCheckbox
      isChecked={rows.length > 0 && selectedCount === rows.length}
      isIndeterminate={selectedCount > 0 && selectedCount < rows.length}
      label="Select all rows"
      onChange={(isChecked) => selection.onChange(new Set(isChecked ? rows.map(rowKey) : []))}
    />
  )
}
