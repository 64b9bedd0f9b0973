import { Ellipsis } from 'lucide-react'
import { IconButton } from '../../ui/button.tsx'
import type { Column } from '../../ui/data-table/columns.ts'
import { MenuButton, type MenuEntry } from '../../ui/menu.tsx'

/** A column with a menu button in each row. Users and quotas need it, because they have no detail page with actions. */
export function menuColumn<Row>(
  nameOf: (row: Row) => string,
  menuOf: (row: Row) => readonly MenuEntry[],
): Column<Row> {
  return {
    id: 'menu',
    header: 'Actions',
    width: 72,
    isPinned: true,
    cell: (row) => (
      <MenuButton entries={menuOf(row)}>
        <IconButton isSmall label={`Actions for ${nameOf(row)}`} icon={<Ellipsis size={15} />} />
      </MenuButton>
    ),
  }
}
