/** The selected rectangle of a sheet. It is kept by row key and column id, so it follows rows that move. */
import { type KeyboardEvent, type PointerEvent, type RefObject, useMemo, useRef, useState } from 'react'
import { formatInteger } from '#broker/data'
import { copyRichText } from '../../lib/clipboard.ts'
import { formatClipboard } from '../../lib/sheet-text.ts'
import { type Column, type ColumnLayout, columnWidth } from './columns.ts'
import type { useGridRows } from './use-grid-rows.ts'

/** The clipboard takes about 200 bytes of HTML for each cell. */
const MAX_COPIED_CELLS = 200_000

interface CellAddress {
  readonly rowKey: string
  readonly columnId: string
}

/** The selected rows are `firstRow` to `lastRow`, both included. */
export interface SelectedCells {
  readonly firstRow: number
  readonly lastRow: number
  readonly columnIds: ReadonlySet<string>
}

interface CellSelectionOptions<Row> {
  readonly grid: ReturnType<typeof useGridRows<Row>>
  readonly rowKey: (row: Row) => string
  /** All visible columns, also those outside the window. */
  readonly columns: readonly Column<Row>[]
  readonly layout: ColumnLayout
  readonly scroller: RefObject<HTMLElement | null>
  readonly onHeaderMenu: (columnId: string) => void
  /** Reports why nothing was copied. */
  readonly onProblem: (problem: string) => void
}

const ROW_STEPS: Readonly<Record<string, number>> = {
  ArrowUp: -1,
  ArrowDown: 1,
  Home: -Infinity,
  End: Infinity,
}
const COLUMN_STEPS: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1 }

export function useCellSelection<Row>(options: CellSelectionOptions<Row>) {
  const { grid, rowKey, columns } = options
  const { sortedRows: rows } = grid
  const [corners, setCorners] = useState<{
    readonly anchor: CellAddress
    readonly focus: CellAddress
  } | null>(null)
  const isDragging = useRef(false)
  const { selected, focus } = useMemo(
    () => locate(corners, { rows, rowKey, columns }),
    [corners, rows, rowKey, columns],
  )
  const addressOf = (rowIndex: number, columnIndex: number): CellAddress | null => {
    const [row, column] = [atNearest(rows, rowIndex), atNearest(columns, columnIndex)]
    return row === undefined || column === undefined ? null : { rowKey: rowKey(row), columnId: column.id }
  }
  const select = (address: CellAddress | null, isExtending: boolean) => {
    if (address !== null)
      setCorners({
        anchor: isExtending && selected !== null && corners !== null ? corners.anchor : address,
        focus: address,
      })
  }
  const selectAt = ({ target }: PointerEvent, isExtending: boolean) => {
    const cell = target instanceof Element ? target.closest<HTMLElement>('.table-body [data-column]') : null
    const columnIndex = columns.findIndex(({ id }) => id === cell?.dataset['column'])
    if (columnIndex >= 0)
      select(addressOf(Number(cell?.parentElement?.ariaRowIndex) - 2, columnIndex), isExtending)
    return columnIndex >= 0
  }
  const copy = (withHeaders: boolean) =>
    selected !== null && void copyCells(selected, { ...options, withHeaders })
  const cellCount =
    selected === null ? 0 : (selected.lastRow - selected.firstRow + 1) * selected.columnIds.size

  /** Returns true if it has handled the key. */
  const handleKey = ({ key, shiftKey, altKey, ctrlKey, metaKey }: KeyboardEvent): boolean => {
    const { row, column } = focus ?? { row: Math.max(0, grid.activeIndex), column: 0 }
    const hasModifier = ctrlKey || metaKey
    const rowStep =
      ROW_STEPS[key] ?? (key.startsWith('Page') ? grid.pageSize * (key === 'PageUp' ? -1 : 1) : 0)
    const columnStep = (COLUMN_STEPS[key] ?? 0) * (hasModifier ? columns.length : 1)
    if (altKey) {
      if (key === 'ArrowDown') options.onHeaderMenu(columns[column]?.id ?? '')
      return key === 'ArrowDown'
    }
    if (hasModifier && key === 'a') {
      const [anchor, last] = [addressOf(0, 0), addressOf(rows.length, columns.length)]
      if (anchor !== null && last !== null) setCorners({ anchor, focus: last })
    } else if (hasModifier && key === 'c' && selected !== null)
      copy(cellCount > 1 && cellCount === rows.length * columns.length)
    else if (key === 'Escape' && cellCount > 1) setCorners(null)
    else if (columnStep !== 0 || (rowStep !== 0 && shiftKey)) {
      const [anchor, next] = [addressOf(row, column), addressOf(row + rowStep, column + columnStep)]
      if (anchor !== null && next !== null && selected === null && shiftKey)
        setCorners({ anchor, focus: next })
      else select(next, shiftKey)
      grid.virtualizer.scrollToIndex(Math.max(0, Math.min(rows.length - 1, row + rowStep)), { align: 'auto' })
      scrollToColumn(
        columns.findIndex(({ id }) => id === next?.columnId),
        options,
      )
    } else return false
    return true
  }
  return {
    selected,
    cellCount,
    copy,
    handleKey,
    /** Keeps the selected column when the active row changes. */
    followRow: (index: number) => focus !== null && select(addressOf(index, focus.column), false),
    pointerHandlers: {
      onPointerDown: (event: PointerEvent) => {
        isDragging.current = event.button === 0 && selectAt(event, event.shiftKey)
      },
      onPointerOver: (event: PointerEvent) => {
        isDragging.current &&= event.buttons === 1
        if (isDragging.current) selectAt(event, true)
      },
    },
  }
}

function atNearest<Item>(items: readonly Item[], index: number): Item | undefined {
  return items[Math.max(0, Math.min(items.length - 1, index))]
}

/** The selection is gone while one of its corners is. */
function locate<Row>(
  corners: { readonly anchor: CellAddress; readonly focus: CellAddress } | null,
  {
    rows,
    rowKey,
    columns,
  }: Pick<CellSelectionOptions<Row>, 'rowKey' | 'columns'> & { readonly rows: readonly Row[] },
): {
  readonly selected: SelectedCells | null
  readonly focus: { readonly row: number; readonly column: number } | null
} {
  if (corners === null) return { selected: null, focus: null }
  const find = (address: CellAddress) => ({
    row: rows.findIndex((row) => rowKey(row) === address.rowKey),
    column: columns.findIndex(({ id }) => id === address.columnId),
  })
  const [anchor, focus] = [find(corners.anchor), find(corners.focus)]
  if (Math.min(anchor.row, anchor.column, focus.row, focus.column) < 0) return { selected: null, focus: null }
  const selectedColumns = columns.slice(
    Math.min(anchor.column, focus.column),
    Math.max(anchor.column, focus.column) + 1,
  )
  return {
    focus,
    selected: {
      firstRow: Math.min(anchor.row, focus.row),
      lastRow: Math.max(anchor.row, focus.row),
      columnIds: new Set(selectedColumns.map(({ id }) => id)),
    },
  }
}

async function copyCells<Row>(
  { firstRow, lastRow, columnIds }: SelectedCells,
  { grid, columns, onProblem, withHeaders }: CellSelectionOptions<Row> & { readonly withHeaders: boolean },
): Promise<void> {
  const rows = grid.sortedRows.slice(firstRow, lastRow + 1)
  if (rows.length * columnIds.size > MAX_COPIED_CELLS)
    return onProblem(
      `Nothing was copied. Select at most ${formatInteger(MAX_COPIED_CELLS)} cells, or export the list as CSV.`,
    )
  const selectedColumns = columns.filter(({ id }) => columnIds.has(id))
  const headers = selectedColumns.map(({ header, plainHeader = header }) => ({ text: plainHeader }))
  const lines = rows.map((row) => selectedColumns.map(({ plainValue }) => plainValue?.(row) ?? null))
  if (!(await copyRichText(formatClipboard(withHeaders ? [headers, ...lines] : lines))))
    onProblem('Nothing was copied, because the browser denied access to the clipboard.')
}

function scrollToColumn<Row>(index: number, { columns, layout, scroller }: CellSelectionOptions<Row>): void {
  const element = scroller.current
  if (element === null || index < 0) return
  const widths = columns.slice(0, index + 1).map((column) => columnWidth(column, layout))
  const right = widths.reduce((sum, width) => sum + width, 0)
  // The first column covers the left edge.
  const left = right - (widths.at(-1) ?? 0) - (widths[0] ?? 0)
  element.scrollLeft = Math.min(left, Math.max(element.scrollLeft, right - element.clientWidth))
}
