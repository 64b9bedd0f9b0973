import { type MouseEvent, type RefObject, useState } from 'react'
import { plural } from '#broker/data'
import { ContextMenu, type MenuEntry } from '../menu.tsx'
import { columnMenuEntries, exportEntry } from './column-menu.tsx'
import type { CellPoint, Column } from './columns.ts'
import type { Sheet } from './sheet.ts'
import type { TablePreferences } from './use-table-preferences.ts'

export interface Point {
  readonly x: number
  readonly y: number
}

interface MenuSources<Row> {
  readonly columns: readonly Column<Row>[]
  readonly sheet?: Sheet<Row> | undefined
  readonly rowMenu?: (row: Row, clickedCell: CellPoint | null) => readonly MenuEntry[]
}

interface TableMenusOptions {
  readonly scroller: RefObject<HTMLElement | null>
  readonly preferences: TablePreferences
  /** Null if the table cannot be exported. */
  readonly onExport: (() => void) | null
}

/** The menus of a table's rows and headers. At most one is open. */
export function useTableMenus<Row>(
  props: MenuSources<Row>,
  { scroller, preferences, onExport }: TableMenusOptions,
) {
  const [menu, setMenu] = useState<{
    readonly at: Point
    readonly entries: readonly MenuEntry[]
    readonly label: string
  } | null>(null)
  const exportEntries = onExport === null ? [] : [exportEntry(onExport)]
  const openColumnMenu = (columnId: string) => {
    const headers = [...(scroller.current?.querySelectorAll<HTMLElement>('[role="columnheader"]') ?? [])]
    const box = headers.find(({ dataset }) => dataset['column'] === columnId)?.getBoundingClientRect()
    const label = `Column ${props.columns.find(({ id }) => id === columnId)?.header}`
    if (box !== undefined && props.sheet !== undefined)
      setMenu({ at: { x: box.left, y: box.bottom }, entries: props.sheet.headerMenu(columnId), label })
  }
  return {
    openColumnMenu,
    openRowMenu(
      row: Row,
      at: Point,
      {
        clickedCell,
        copyEntries,
      }: { readonly clickedCell: CellPoint | null; readonly copyEntries: readonly MenuEntry[] },
    ) {
      const ownEntries = [...copyEntries, ...(props.rowMenu?.(row, clickedCell) ?? [])]
      const entries =
        ownEntries.length > 0 && onExport !== null
          ? [...ownEntries, 'divider' as const, ...exportEntries]
          : [...ownEntries, ...exportEntries]
      if (entries.length > 0) setMenu({ at, entries, label: 'Row actions' })
    },
    onHeaderContextMenu: (event: MouseEvent) => {
      event.preventDefault()
      if (props.sheet === undefined) {
        const entries = [...columnMenuEntries(props.columns, preferences), ...exportEntries]
        setMenu({ at: { x: event.clientX, y: event.clientY }, entries, label: 'Columns' })
      } else if (event.target instanceof Element)
        openColumnMenu(event.target.closest<HTMLElement>('[data-column]')?.dataset['column'] ?? '')
    },
    element: (
      <ContextMenu
        at={menu?.at ?? null}
        entries={menu?.entries ?? []}
        label={menu?.label ?? ''}
        onClose={() => {
          setMenu(null)
          scroller.current?.focus({ preventScroll: true })
        }}
      />
    ),
  }
}

/** The entries that copy the selected cells of a sheet. */
export function listCopyEntries(
  cellCount: number,
  copy: (withHeaders: boolean) => void,
): readonly MenuEntry[] {
  if (cellCount < 2) return []
  return [
    {
      id: 'copy-cells',
      label: `Copy ${plural(cellCount, 'cell')}`,
      shortcut: 'mod+c',
      onSelect: () => copy(false),
    },
    { id: 'copy-headers', label: 'Copy them with their headers', onSelect: () => copy(true) },
    'divider',
  ]
}
