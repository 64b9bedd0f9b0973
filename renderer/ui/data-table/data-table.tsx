/**
 * The table component that every page uses. It is virtualized and sortable, and has keyboard navigation and row menus.
 * `fit-columns.ts` gives the columns their widths, and the user can resize and hide them. The grid element keeps the focus and reports the active row through
 * aria-activedescendant, because rows are added and removed while scrolling.
 */

import {
  type CSSProperties,
  type FocusEvent,
  type KeyboardEvent,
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
import { cx } from '../../lib/cx.ts'
import { useExportRequest } from '../csv-export.ts'
import { useScrollMemory } from '../layout/scroll-memory.ts'
import type { MenuEntry } from '../menu.tsx'
import { WholeTextContext } from '../name/whole-text.tsx'
import { Notice } from '../notice.tsx'
import { HiddenColumnsSign } from './column-menu.tsx'
import {
  type CellPoint,
  type Column,
  type ColumnLayout,
  columnWidth,
  gridTemplate,
  type Sort,
  visibleColumns,
} from './columns.ts'
import { SelectAll } from './select-all.tsx'
import type { Sheet } from './sheet.ts'
import { TableBody } from './table-body.tsx'
import { TableExport } from './table-export.tsx'
import { TableHeader } from './table-header.tsx'
import type { RowActions, RowTone } from './table-row.tsx'
import { TableSkeleton } from './table-skeleton.tsx'
import { useCellSelection } from './use-cell-selection.ts'
import { useColumnWindow } from './use-column-window.ts'
import { useFittedColumns } from './use-fitted-columns.ts'
import { createGridKeyHandler } from './use-grid-keys.ts'
import { type Selection, useGridRows, useVisibleRows } from './use-grid-rows.ts'
import { listCopyEntries, type Point, useTableMenus } from './use-table-menus.tsx'
import { type TablePreferences, useTablePreferences } from './use-table-preferences.ts'
import './data-table.css'
import './sheet.css'

export interface DataTableHandle {
  /** Moves the keyboard focus to the table. Activates the first row if no row is active. */
  focus(): void
  scrollToTop(): void
  /** Makes the row with this key active and scrolls to it. Returns false if there is no such row. */
  activate(key: string): boolean
  /** Leaves no row active. It does not call `onActiveChange`. */
  deactivate(): void
}

export interface DataTableProps<Row> {
  /** The accessible name. */
  readonly label: string
  readonly rows: readonly Row[]
  /**
   * True if the rows are already sorted by `preferences.sort`. Pages with a filter set this, because they sort their
   * rows before filtering them.
   */
  readonly isSorted?: boolean
  readonly rowKey: (row: Row) => string
  readonly columns: readonly Column<Row>[]
  /** The column widths, the column visibility and the sort order are stored under this key. */
  readonly storageKey: string
  readonly defaultSort?: Sort
  /** The saved column layout and sort order. Pass this prop if a `ColumnsButton` must use the same preferences. */
  readonly preferences?: Omit<TablePreferences, 'squeezedIds' | 'setSqueezedIds'>
  /** Called when the user presses Enter or double-clicks a row. */
  readonly onOpen?: (row: Row) => void
  /** Called when the user presses Space. */
  readonly onPreview?: (row: Row) => void
  /** Called when the active row changes. `row` is null if no row is active. */
  readonly onActiveChange?: (row: Row | null) => void
  /**
   * Returns the context menu of a row. `clickedCell` is null if the user did not click a data cell, for example if the
   * keyboard opened the menu.
   */
  readonly rowMenu?: (row: Row, clickedCell: CellPoint | null) => readonly MenuEntry[]
  readonly selection?: Selection
  /** The text that Ctrl/Cmd-C copies; the row key by default. */
  readonly copyText?: (row: Row) => string
  /**
   * Returns the tone that sets a row's background colour. Do not rely on colour alone: show the state as text in a cell
   * too.
   */
  readonly rowTone?: (row: Row) => RowTone | undefined
  /**
   * Returns a row's group heading. Consecutive rows with the same heading are grouped. Screen readers skip headings, so
   * a cell must contain the same information.
   */
  readonly headingOf?: (row: Row) => string
  /**
   * If true, rows that scroll into view reuse the components of rows that scroll out, which speeds up mouse scrolling.
   * Set it only if the cells are stateless, and have nothing that is positioned relative to them.
   */
  readonly shouldReuseRowElements?: boolean
  /** Shows a skeleton in place of rows. */
  readonly isLoading?: boolean
  /** An `ErrorState` that replaces the rows. */
  readonly error?: ReactNode
  /** An `EmptyState` that is shown if there are no rows. */
  readonly empty?: ReactNode
  /** Content below the rows. */
  readonly footer?: ReactNode
  /** The key of the initially active row. */
  readonly initialActiveKey?: string | null
  readonly onScroll?: (scrollTop: number) => void
  /** Called with the visible rows and a few around them, after scrolling stops. */
  readonly onVisibleRows?: (rows: readonly Row[]) => void
  readonly sheet?: Sheet<Row> | undefined
  /** Whether lesser columns are hidden while room is short. Default: true, but a sheet scrolls sideways. */
  readonly hidesColumns?: boolean
  /**
   * Changes the export as CSV, which has the visible columns of all rows. It is false if the page has its own export.
   * `isIncomplete` is true if the list may lack rows. `readAll` loads the values of all rows, if the page does not keep them.
   */
  readonly csv?:
    | false
    | {
        readonly rows?: readonly Row[]
        readonly isIncomplete?: boolean
        readonly readAll?: (signal: AbortSignal) => Promise<void>
      }
  readonly ref?: Ref<DataTableHandle>
}

const NO_KEYS: ReadonlySet<string> = new Set()

const HEADER_HEIGHT = 28
const SHEET_HEADER_HEIGHT = 40

export function DataTable<Row>(props: DataTableProps<Row>) {
  const { rows, rowKey, selection, sheet } = props
  const table = useDataTable(props)
  const { id, scroller, preferences, grid, fitted, cells, menus, rowActions } = table
  const { layout, columns: displayedColumns } = fitted
  const { sort } = preferences
  const { sortedRows, activeIndex, virtualizer } = grid
  const renderedColumns = useColumnWindow(displayedColumns, layout, {
    scroller,
    isEnabled: sheet !== undefined,
  })
  const { template, minWidth } = gridTemplate(renderedColumns, layout, selection !== undefined)
  const firstWidth = displayedColumns[0] === undefined ? 0 : columnWidth(displayedColumns[0], layout)
  const onFocus = (event: FocusEvent<HTMLDivElement>) => {
    const isGridFocused = event.target === event.currentTarget
    if (isGridFocused && activeIndex < 0 && event.currentTarget.matches(':focus-visible')) grid.activate(0)
  }
  const errorOrEmptyState =
    props.error ?? (props.isLoading !== true && rows.length === 0 ? props.empty : undefined)
  const isActiveRowRendered = virtualizer.getVirtualItems().some((item) => item.index === activeIndex)

  return (
    <WholeTextContext value={false}>
      <div className="fill-column">
        <div
          ref={scroller}
          className={cx(
            'table',
            errorOrEmptyState !== undefined && 'table--replaced',
            sheet !== undefined && 'table--sheet',
            props.shouldReuseRowElements === true && 'table--long',
          )}
          role="grid"
          aria-label={props.label}
          aria-rowcount={sortedRows.length + 1}
          aria-multiselectable={selection === undefined && sheet === undefined ? undefined : true}
          aria-busy={props.isLoading}
          aria-activedescendant={isActiveRowRendered ? `${id}-row-${activeIndex}` : undefined}
          tabIndex={0}
          data-grid=""
          data-exports-csv={table.canExport || undefined}
          onKeyDown={table.onKeyDown}
          onFocus={onFocus}
          onScroll={({ currentTarget: element }) => {
            if (sheet !== undefined) element.toggleAttribute('data-sideways', element.scrollLeft > 0)
            props.onScroll?.(element.scrollTop)
          }}
          {...cells?.pointerHandlers}
          // The style is inline, because it depends on the column widths that the user has set.
          style={
            {
              '--columns': template,
              '--table-min': `${minWidth}px`,
              '--first-width': `${firstWidth}px`,
            } as CSSProperties
          }
        >
          <span ref={fitted.ruler} className="table-ruler mono" aria-hidden="true" />
          <TableHeader
            columns={renderedColumns}
            sort={sort}
            onSort={preferences.setSort}
            onResize={(columnId, width) =>
              preferences.setLayout((current) => withWidth(current, columnId, width))
            }
            selectAll={
              selection === undefined ? null : (
                <SelectAll selection={selection} rows={sortedRows} rowKey={rowKey} />
              )
            }
            hiddenSign={
              hasHiddenSign(props) && <HiddenColumnsSign columns={props.columns} preferences={preferences} />
            }
            onContextMenu={menus.onHeaderContextMenu}
            sheetActions={sheet && { onMenu: menus.openColumnMenu, onMoveColumn: sheet.onMoveColumn }}
          />
          {errorOrEmptyState === undefined && props.isLoading === true && (
            <TableSkeleton columns={renderedColumns} hasSelection={selection !== undefined} />
          )}
          {errorOrEmptyState === undefined && props.isLoading !== true && (
            <TableBody
              id={id}
              grid={grid}
              rowKey={rowKey}
              columns={renderedColumns}
              selectedKeys={selection?.selected}
              rowTone={props.rowTone}
              shouldReuseRowElements={props.shouldReuseRowElements === true}
              actions={rowActions}
              sheet={sheet}
              selectedCells={cells?.selected ?? null}
              onMouseDown={props.onOpen && preventTextSelection}
            />
          )}
        </div>
        {errorOrEmptyState !== undefined && (
          <div className="table-replacement" tabIndex={0}>
            {errorOrEmptyState}
          </div>
        )}
        {table.isExporting && (
          <TableExport
            label={props.label}
            isIncomplete={(props.csv || undefined)?.isIncomplete}
            rows={(props.csv || undefined)?.rows ?? sortedRows}
            columns={table.chosenColumns}
            readAll={(props.csv || undefined)?.readAll}
            onFail={table.setProblem}
            onEnd={() => table.setExporting(false)}
          />
        )}
        {table.problem !== null && (
          <Notice role="alert" onDismiss={() => table.setProblem(null)}>
            <span className="fill">{table.problem}</span>
          </Notice>
        )}
        {props.footer !== undefined && <div className="table-footer">{props.footer}</div>}
        {menus.element}
      </div>
    </WholeTextContext>
  )
}

/** The state of a table, and the handlers that join its rows, cells and menus. */
function useDataTable<Row>(props: DataTableProps<Row>) {
  const { rows, rowKey, columns, selection, sheet } = props
  const defaultPreferences = useTablePreferences(props.storageKey, props.defaultSort ?? null)
  const preferences = { ...defaultPreferences, ...props.preferences }
  const { layout } = preferences
  const scroller = useRef<HTMLDivElement>(null)
  const [isExporting, setExporting] = useState(false)
  const [problem, setProblem] = useState<string | null>(null)
  const id = useId()
  const grid = useGridRows({
    rows,
    rowKey,
    columns,
    sort: props.isSorted === true ? null : preferences.sort,
    selection,
    onActiveChange: props.onActiveChange,
    headingOf: props.headingOf,
    scroller,
    initialActiveKey: props.initialActiveKey ?? null,
    headerHeight: sheet === undefined ? HEADER_HEIGHT : SHEET_HEADER_HEIGHT,
  })
  const { sortedRows, activeIndex, activate, withRow } = grid
  const chosenColumns = useMemo(() => visibleColumns(columns, layout), [columns, layout])
  const fitted = useFittedColumns(chosenColumns, {
    rows,
    scroller,
    preferences,
    hasSelection: selection !== undefined,
    mayHide: props.hidesColumns ?? sheet === undefined,
    hasHiddenSign: hasHiddenSign(props),
  })
  useVisibleRows(props.onVisibleRows, sortedRows, grid.virtualizer.calculateRange())
  useImperativeHandle(props.ref, () => ({
    focus: () => {
      scroller.current?.focus()
      if (activeIndex < 0) activate(0)
    },
    scrollToTop: () => scroller.current?.scrollTo({ top: 0 }),
    deactivate: grid.deactivate,
    activate: (key) => {
      const index = sortedRows.findIndex((row) => rowKey(row) === key)
      if (index >= 0) activate(index)
      return index >= 0
    },
  }))
  useScrollMemory(scroller, `table.${props.storageKey}`)
  const canExport =
    props.csv !== false && rows.length > 0 && props.isLoading !== true && props.error === undefined
  useExportRequest(scroller, () => setExporting(true))
  const menus = useTableMenus(props, {
    scroller,
    preferences,
    onExport: canExport ? () => setExporting(true) : null,
  })
  const cellSelection = useCellSelection({
    grid,
    rowKey,
    columns: fitted.columns,
    layout: fitted.layout,
    scroller,
    onHeaderMenu: menus.openColumnMenu,
    onProblem: setProblem,
  })
  // Shift and Ctrl+A select either rows or cells.
  const cells = sheet !== undefined && selection === undefined ? cellSelection : null
  const openMenu = (index: number, at: Point, clickedCell: CellPoint | null = null) => {
    const copyEntries = cells === null ? [] : listCopyEntries(cells.cellCount, cells.copy)
    withRow((row) => menus.openRowMenu(row, at, { clickedCell, copyEntries }))(index)
  }
  const rowActions = useRowActions({
    grid,
    scroller,
    hasSelection: selection !== undefined,
    onOpen: props.onOpen,
    openMenu,
  })
  const onRowKey = createGridKeyHandler({
    rowCount: sortedRows.length,
    pageSize: grid.pageSize,
    activeIndex,
    onMove: (index, isExtending) => {
      if (isExtending) grid.extendSelection(index)
      activate(index)
      cells?.followRow(index)
    },
    onOpen: props.onOpen && withRow(props.onOpen),
    onPreview: props.onPreview && withRow(props.onPreview),
    onToggle: selection && grid.toggleSelection,
    onSelectAll: selection && grid.selectAll,
    onClearSelection: (selection?.selected.size ?? 0) > 0 ? () => selection?.onChange(NO_KEYS) : undefined,
    onMenu: (index) => openMenu(index, keyboardMenuPosition(scroller.current, `${id}-row-${index}`)),
    onCopy: withRow((row) => void copyText(props.copyText?.(row) ?? rowKey(row))),
  })
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.target === event.currentTarget && cells?.handleKey(event)) event.preventDefault()
    else onRowKey(event)
  }
  return {
    id,
    scroller,
    preferences,
    grid,
    chosenColumns,
    fitted,
    cells,
    menus,
    rowActions,
    onKeyDown,
    canExport,
    isExporting,
    setExporting,
    problem,
    setProblem,
  }
}

/** A page that passes the whole result of `useTablePreferences` has a `ColumnsButton`, which counts the hidden columns. */
function hasHiddenSign<Row>({ preferences }: DataTableProps<Row>): boolean {
  return preferences === undefined || !('squeezedIds' in preferences)
}

/** Prevents text selection on a double click, because a double click opens the row. */
function preventTextSelection(event: MouseEvent): void {
  if (event.detail > 1) event.preventDefault()
}

interface RowActionsOptions<Row> {
  readonly grid: ReturnType<typeof useGridRows<Row>>
  readonly scroller: RefObject<HTMLElement | null>
  readonly hasSelection: boolean
  readonly onOpen: ((row: Row) => void) | undefined
  readonly openMenu: (index: number, at: Point, clickedCell: CellPoint | null) => void
}

/** Returns the row handlers in a stable ref, so that unchanged rows do not re-render. */
function useRowActions<Row>({ grid, scroller, hasSelection, onOpen, openMenu }: RowActionsOptions<Row>) {
  const actions = useRef<RowActions | null>(null)
  useEffect(() => {
    actions.current = {
      click: (index, event) => {
        if (event.shiftKey && hasSelection) grid.extendSelection(index)
        else if ((event.ctrlKey || event.metaKey) && hasSelection) grid.toggleSelection(index)
        grid.setActive(index)
      },
      open: grid.withRow(onOpen),
      toggle: (index) => {
        grid.toggleSelection(index)
        // Return the focus from the check box to the grid, so that keyboard navigation keeps working.
        scroller.current?.focus({ preventScroll: true })
      },
      menu: (index, event) => {
        event.preventDefault()
        grid.setActive(index)
        const position = { x: event.clientX, y: event.clientY }
        openMenu(index, position, findClickedCell(event.target, position))
      },
    }
  })
  return actions
}

function findClickedCell(target: EventTarget, position: Point): CellPoint | null {
  const cell = target instanceof Element ? target.closest<HTMLElement>('[data-column]') : null
  const columnId = cell?.dataset['column']
  return cell === null || columnId === undefined ? null : { columnId, cell, ...position }
}

function withWidth(layout: ColumnLayout, columnId: string, width: number | null): ColumnLayout {
  const { [columnId]: _, ...otherWidths } = layout.widths
  return {
    ...layout,
    widths: width === null ? otherWidths : { ...otherWidths, [columnId]: Math.max(44, Math.round(width)) },
  }
}

function keyboardMenuPosition(scrollContainer: HTMLElement | null, rowId: string): Point {
  const box = (document.getElementById(rowId) ?? scrollContainer)?.getBoundingClientRect()
  return { x: (box?.left ?? 0) + 48, y: box?.bottom ?? 0 }
}
