import { Columns3 } from 'lucide-react'
import { Button } from '../button.tsx'
import { findListExport } from '../csv-export.ts'
import { MenuButton, type MenuEntry } from '../menu.tsx'
import { type Column, DEFAULT_LAYOUT, isColumnVisible } from './columns.ts'
import type { TablePreferences } from './use-table-preferences.ts'

/** Menu entries that show and hide columns. */
export function columnMenuEntries<Row>(
  columns: readonly Column<Row>[],
  preferences: TablePreferences,
): readonly MenuEntry[] {
  const visibilityToggles = columns
    .filter((column) => column.isAlwaysVisible !== true)
    .map((column): MenuEntry => {
      const isChecked = isColumnVisible(column, preferences.layout)
      return {
        id: column.id,
        label: column.header,
        isChecked,
        onSelect: () =>
          preferences.setLayout((layout) => ({
            ...layout,
            visibility: { ...layout.visibility, [column.id]: !isChecked },
          })),
      }
    })
  return [
    { caption: 'Columns' },
    ...visibilityToggles,
    'divider',
    { id: 'reset', label: 'Reset columns', onSelect: () => preferences.setLayout(() => DEFAULT_LAYOUT) },
  ]
}

export function exportEntry(onSelect: () => void): MenuEntry {
  return { id: 'export-csv', label: 'Export the list as CSV', onSelect }
}

export function ColumnsButton<Row>(props: {
  readonly columns: readonly Column<Row>[]
  readonly preferences: TablePreferences
}) {
  return (
    <MenuButton
      entries={[
        ...columnMenuEntries(props.columns, props.preferences),
        exportEntry(() => findListExport()?.()),
      ]}
      position="bottom-end"
      label="Columns"
    >
      <Button icon={<Columns3 size={14} aria-hidden="true" />}>Columns</Button>
    </MenuButton>
  )
}
