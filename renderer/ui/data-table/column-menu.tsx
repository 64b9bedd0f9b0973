import { Columns3 } from 'lucide-react'
import { plural } from '#broker/data'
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
    .filter((column) => column.isAlwaysVisible !== true && column.header !== '')
    .map((column): MenuEntry => {
      const isSqueezed = preferences.squeezedIds.includes(column.id)
      const isChecked = isColumnVisible(column, preferences.layout) && !isSqueezed
      return {
        id: column.id,
        label: column.header,
        isChecked,
        detail: isSqueezed ? 'no room' : undefined,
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

interface ColumnsButtonProps<Row> {
  readonly columns: readonly Column<Row>[]
  readonly preferences: TablePreferences
}

/** Stands at the end of the header of a table without a `ColumnsButton`, while columns are hidden for lack of room. */
export function HiddenColumnsSign<Row>({ columns, preferences }: ColumnsButtonProps<Row>) {
  const count = preferences.squeezedIds.length
  if (count === 0) return null
  const label = `${plural(count, 'column')} hidden`
  return (
    <div role="columnheader" className="table-hidden-sign">
      <MenuButton entries={columnMenuEntries(columns, preferences)} position="bottom-end" label="Columns">
        <button type="button" aria-label={label} title={label}>
          +{count}
        </button>
      </MenuButton>
    </div>
  )
}

export function ColumnsButton<Row>(props: ColumnsButtonProps<Row>) {
  const count = props.preferences.squeezedIds.length
  return (
    <MenuButton
      entries={[
        ...columnMenuEntries(props.columns, props.preferences),
        exportEntry(() => findListExport()?.()),
      ]}
      position="bottom-end"
      label="Columns"
    >
      <Button icon={<Columns3 size={14} aria-hidden="true" />}>
        Columns
        {count > 0 && (
          <span className="muted" title={`${plural(count, 'column')} hidden`}>
            {' '}
            +{count}
          </span>
        )}
      </Button>
    </MenuButton>
  )
}
