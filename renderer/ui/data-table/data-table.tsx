/**
 * The table of all screens: virtualized and sortable, with keyboard navigation, row menus, and columns that the user
 * can resize and hide. The grid element keeps the focus and reports the active row through
 * aria-activedescendant, because rows are added and removed while scrolling.
 */
import {
  type CSSProperties,
  type FocusEvent,
  type MouseEvent,
  type ReactNode,
  type Ref,
  type RefObject,
  useEffect,
  useId,
  useImperativeHandle,
  useMemo,
  useRef,
  useState,
} from 'react'
import { copyText } from '../../lib/clipboard.ts'
import { ContextMenu, type MenuEntry } from '../menu.tsx'
import { useScrollMemory } from '../scroll-memory.ts'
import { columnEntries } from './column-menu.tsx'
import { type Column, type ColumnLayout, gridTemplate, type Sort, visibleColumns } from './columns.ts'
import { SelectAll } from './select-all.tsx'
import { TableBody } from './table-body.tsx'
import { TableHeader } from './table-header.tsx'
import type { RowActions, RowTone } from './table-row.tsx'
import { TableSkeleton } from './table-skeleton.tsx'
import { type TableMemory, useTableMemory } from './use-column-layout.ts'
import { gridKeyHandler } from './use-grid-keys.ts'
import { type Selection, useGridRows, useVisibleRows } from './use-grid-rows.ts'
import './data-table.css'

export interface DataTableHandle {
  /** Focuses the rows. */
  focus(): void
  scrollToTop(): void
  /** Makes the row with this key active and scrolls to it. Returns false if there is no such row. */
  activate(key: string): boolean
}

export interface DataTableProps<Row> {
  /** The accessible name. */
  readonly label: string
  readonly rows: readonly Row[]
  /**
   * True if the rows are already sorted by `memory.sort`. A list with a filter sorts all rows before it filters them.
   */
  readonly isSorted?: boolean
  readonly rowKey: (row: Row) => string
  readonly columns: readonly Column<Row>[]
  /** Widths, visibility and sort order are stored under this key. */
  readonly storageKey: string
  readonly defaultSort?: Sort
  /** Set it if a `ColumnsButton` uses the same layout. */
  readonly memory?: TableMemory
  /** Called after Enter or a double click. */
  readonly onOpen?: (row: Row) => void
  /** Called when the user presses Space. */
  readonly onPreview?: (row: Row) => void
  /** Called when the active row changes; null if there is none. */
  readonly onActiveChange?: (row: Row | null) => void
  /** `place` is the clicked position. It is null if the menu was opened with the keyboard. */
  readonly rowMenu?: (row: Row, place: CellPlace | null) => readonly MenuEntry[]
  readonly selection?: Selection
  /** The text that Ctrl/Cmd-C copies; the row key by default. */
  readonly copyText?: (row: Row) => string
  /** Background of special rows. A cell must name the reason too. */
  readonly rowTone?: (row: Row) => RowTone | undefined
  /** Consecutive rows with the same text get one heading. Screen readers skip it, so a cell must contain the same fact. */
  readonly headingOf?: (row: Row) => string
  /** Speeds up scrolling with the mouse: new rows reuse the components of removed rows. The cells must have no state. */
  readonly reusesRows?: boolean
  /** Shows a skeleton in place of rows. */
  readonly isLoading?: boolean
  /** An `ErrorState` that replaces the rows. */
  readonly error?: ReactNode
  /** An `EmptyState` that is shown if there are no rows. */
  readonly empty?: ReactNode
  /** Content below the rows. */
  readonly footer?: ReactNode
  /** Key of the row that is active at first. */
  readonly initialActiveKey?: string | null
  readonly onScroll?: (scrollTop: number) => void
  /** Called with the visible rows and a few around them, after scrolling stops. */
  readonly onVisibleRows?: (rows: readonly Row[]) => void
  readonly ref?: Ref<DataTableHandle>
}

/** A point in a cell. */
export interface CellPlace {
  readonly columnId: string
  readonly cell: HTMLElement
  readonly x: number
  readonly y: number
}

const NO_KEYS: ReadonlySet<string> = new Set()

export function DataTable<Row>(props: DataTableProps<Row>) {
  const { rows, rowKey, columns, selection } = props
  const defaultMemory = useTableMemory(props.storageKey, props.defaultSort ?? null)
  const memory = props.memory ?? defaultMemory
  const { layout, sort } = memory
  const scroller = useRef<HTMLDivElement>(null)
  const [menu, setMenu] = useState<OpenMenu | null>(null)
  const id = useId()
  const grid = useGridRows({
    rows,
    rowKey,
    columns,
    sort: props.isSorted === true ? null : sort,
    selection,
    onActiveChange: props.onActiveChange,
    headingOf: props.headingOf,
    scroller,
    initialActiveKey: props.initialActiveKey ?? null,
  })
  const { sorted, activeIndex, virtualizer, activate, withRow } = grid
  const shownColumns = useMemo(() => visibleColumns(columns, layout), [columns, layout])
  const { template, minWidth } = gridTemplate(shownColumns, layout, selection !== undefined)
  const items = virtualizer.getVirtualItems()
  useVisibleRows(props.onVisibleRows, {
    rows: sorted,
    from: items.at(0)?.index ?? 0,
    to: items.at(-1)?.index ?? -1,
  })
  useImperativeHandle(props.ref, () => ({
    focus: () => {
      scroller.current?.focus()
      if (activeIndex < 0) activate(0)
    },
    scrollToTop: () => scroller.current?.scrollTo({ top: 0 }),
    activate: (key) => {
      const index = sorted.findIndex((row) => rowKey(row) === key)
      if (index >= 0) activate(index)
      return index >= 0
    },
  }))
  useScrollMemory(scroller, `table.${props.storageKey}`)
  const openMenu = (index: number, at: Point, place: CellPlace | null = null) =>
    withRow((row) => {
      const entries = props.rowMenu?.(row, place) ?? []
      if (entries.length > 0) setMenu({ at, entries, label: 'Row actions' })
    })(index)
  const rowActions = useRowActions({
    grid,
    scroller,
    hasSelection: selection !== undefined,
    onOpen: props.onOpen,
    openMenu,
  })
  const onKeyDown = gridKeyHandler({
    rowCount: sorted.length,
    pageSize: grid.pageSize,
    activeIndex,
    onMove: (index, isExtending) => {
      if (isExtending) grid.extendTo(index)
      activate(index)
    },
    onOpen: props.onOpen && withRow(props.onOpen),
    onPreview: props.onPreview && withRow(props.onPreview),
    onToggle: selection && grid.toggle,
    onSelectAll: selection && grid.selectAll,
    onClearSelection: (selection?.selected.size ?? 0) > 0 ? () => selection?.onChange(NO_KEYS) : undefined,
    onMenu: (index) => openMenu(index, menuPoint(scroller.current, `${id}-row-${index}`)),
    onCopy: withRow((row) => void copyText(props.copyText?.(row) ?? rowKey(row))),
  })
  const onFocus = (event: FocusEvent<HTMLDivElement>) => {
    const isOwn = event.target === event.currentTarget
    if (isOwn && activeIndex < 0 && event.currentTarget.matches(':focus-visible')) activate(0)
  }
  const replacement = props.error ?? (props.isLoading !== true && rows.length === 0 ? props.empty : undefined)
  const isActiveRendered = items.some((item) => item.index === activeIndex)

  return (
    <div className="table-frame">
      <div
        ref={scroller}
        className={replacement === undefined ? 'table' : 'table table--replaced'}
        role="grid"
        aria-label={props.label}
        aria-rowcount={sorted.length + 1}
        aria-multiselectable={selection === undefined ? undefined : true}
        aria-busy={props.isLoading}
        aria-activedescendant={isActiveRendered ? `${id}-row-${activeIndex}` : undefined}
        tabIndex={0}
        data-grid=""
        onKeyDown={onKeyDown}
        onFocus={onFocus}
        onScroll={props.onScroll && ((event) => props.onScroll?.(event.currentTarget.scrollTop))}
        // Set inline because it depends on the column widths of the user.
        style={{ '--columns': template, '--table-min': `${minWidth}px` } as CSSProperties}
      >
        <TableHeader
          columns={shownColumns}
          sort={sort}
          onSort={memory.setSort}
          onResize={(columnId, width) => memory.setLayout((current) => withWidth(current, columnId, width))}
          selectAll={
            selection === undefined ? null : <SelectAll selection={selection} rows={sorted} rowKey={rowKey} />
          }
          onContextMenu={(event) => {
            event.preventDefault()
            const at = { x: event.clientX, y: event.clientY }
            setMenu({ at, entries: columnEntries(columns, memory), label: 'Columns' })
          }}
        />
        {replacement === undefined && props.isLoading === true && (
          <TableSkeleton columns={shownColumns} hasSelection={selection !== undefined} />
        )}
        {replacement === undefined && props.isLoading !== true && (
          <TableBody
            id={id}
            grid={grid}
            rowKey={rowKey}
            columns={shownColumns}
            selected={selection?.selected}
            rowTone={props.rowTone}
            reusesRows={props.reusesRows === true}
            actions={rowActions}
            onMouseDown={props.onOpen && preventTextSelection}
          />
        )}
      </div>
      {replacement !== undefined && <div className="table-replacement">{replacement}</div>}
      {props.footer !== undefined && <div className="table-footer">{props.footer}</div>}
      <ContextMenu
        at={menu?.at ?? null}
        entries={menu?.entries ?? []}
        label={menu?.label ?? ''}
        onClose={() => {
          setMenu(null)
          scroller.current?.focus({ preventScroll: true })
        }}
      />
    </div>
  )
}

/** Prevents a double click, which opens the row, from selecting text. */
function preventTextSelection(event: MouseEvent): void {
  if (event.detail > 1) event.preventDefault()
}

interface Point {
  readonly x: number
  readonly y: number
}

interface OpenMenu {
  readonly at: Point
  readonly entries: readonly MenuEntry[]
  readonly label: string
}

interface RowActionsOptions<Row> {
  readonly grid: ReturnType<typeof useGridRows<Row>>
  readonly scroller: RefObject<HTMLElement | null>
  readonly hasSelection: boolean
  readonly onOpen: ((row: Row) => void) | undefined
  readonly openMenu: (index: number, at: Point, place: CellPlace | null) => void
}

/** Returns the row handlers in a stable ref, so that unchanged rows do not re-render. */
function useRowActions<Row>({ grid, scroller, hasSelection, onOpen, openMenu }: RowActionsOptions<Row>) {
  const actions = useRef<RowActions | null>(null)
  useEffect(() => {
    actions.current = {
      click: (index, event) => {
        if (event.shiftKey && hasSelection) grid.extendTo(index)
        else if ((event.ctrlKey || event.metaKey) && hasSelection) grid.toggle(index)
        grid.point(index)
      },
      open: grid.withRow(onOpen),
      toggle: (index) => {
        grid.toggle(index)
        // After a click on a check box, the keyboard controls the grid again.
        scroller.current?.focus({ preventScroll: true })
      },
      menu: (index, event) => {
        event.preventDefault()
        grid.point(index)
        const at = { x: event.clientX, y: event.clientY }
        openMenu(index, at, placeOf(event.target, at))
      },
    }
  })
  return actions
}

function placeOf(target: EventTarget, at: Point): CellPlace | null {
  const cell = target instanceof Element ? target.closest<HTMLElement>('[data-column]') : null
  const columnId = cell?.dataset['column']
  return cell === null || columnId === undefined ? null : { columnId, cell, ...at }
}

function withWidth(layout: ColumnLayout, columnId: string, width: number | null): ColumnLayout {
  const { [columnId]: _, ...others } = layout.widths
  return {
    ...layout,
    widths: width === null ? others : { ...others, [columnId]: Math.max(44, Math.round(width)) },
  }
}

function menuPoint(scroller: HTMLElement | null, rowId: string): Point {
  const box = (document.getElementById(rowId) ?? scroller)?.getBoundingClientRect()
  return { x: (box?.left ?? 0) + 48, y: box?.bottom ?? 0 }
}
