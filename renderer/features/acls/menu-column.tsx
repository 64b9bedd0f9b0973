import { Ellipsis } from 'lucide-react'
import { IconButton } from '../../ui/button.tsx'
import type { Column } from '../../ui/data-table/columns.ts'
import { MenuButton, type MenuEntry } from '../../ui/menu.tsx'

/**
 * A column with a menu button in each row. The user and quota lists use it, because their rows have no detail page that
 * could offer the actions.
 */
export function menuColumn<Row>(
  nameOf: (row: Row) => string,
  menuEntriesOf: (row: Row) => readonly MenuEntry[],
): Column<Row> {
  return {
    id: 'menu',
    header: 'Actions',
    width: 72,
    isAlwaysVisible: true,
    cell: (row) => (
      <MenuButton entries={menuEntriesOf(row)}>
        <IconButton isSmall label={`Actions for ${nameOf(row)}`} icon={<Ellipsis size={15} />} />
      </MenuButton>
    ),
  }
}
