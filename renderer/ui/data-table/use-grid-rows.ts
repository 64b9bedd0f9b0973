import { type Range, useVirtualizer } from '@tanstack/react-virtual'
import { type RefObject, useEffect, useMemo, useState } from 'react'
import { useRowHeight } from '../density.ts'
import type { Column, Sort } from './columns.ts'
import { moveRowWindow, OVERSCAN_ROWS, type RowRange } from './row-window.ts'
import { useSortedRows } from './use-sorted-rows.ts'

export interface Selection {
  readonly selected: ReadonlySet<string>
  readonly onChange: (selected: ReadonlySet<string>) => void
}

export interface GridRowsOptions<Row> {
  readonly rows: readonly Row[]
  readonly rowKey: (row: Row) => string
  readonly columns: readonly Column<Row>[]
  /** Null if the rows are already sorted. */
  readonly sort: Sort | null
  readonly selection: Selection | undefined
  readonly onActiveChange: ((row: Row | null) => void) | undefined
  readonly headingOf: ((row: Row) => string) | undefined
  readonly scroller: RefObject<HTMLDivElement | null>
  readonly initialActiveKey: string | null
  /** Height of the sticky header. */
  readonly headerHeight: number
}

/** Sorts and virtualizes the rows of a grid, and tracks the active row and the selection. */
export function useGridRows<Row>(options: GridRowsOptions<Row>) {
  const { rows, rowKey, columns, sort, selection, headingOf, scroller, headerHeight } = options
  const [activeKey, setActiveKey] = useState(options.initialActiveKey)
  const [anchorKey, setAnchorKey] = useState<string | null>(null)
  const rowHeight = useRowHeight()
  const sortedRows = useSortedRows(rows, columns, sort)
  const activeIndex = useMemo(
    () => (activeKey === null ? -1 : sortedRows.findIndex((row) => rowKey(row) === activeKey)),
    [sortedRows, rowKey, activeKey],
  )
  const headings = useMemo(() => headingsByRowIndex(sortedRows, headingOf), [sortedRows, headingOf])
  const [rangeExtractor] = useState(createRangeExtractor)
  const virtualizer = useVirtualizer({
    count: sortedRows.length,
    getScrollElement: () => scroller.current,
    estimateSize: (index) => (headings.has(index) ? 2 * rowHeight : rowHeight),
    rangeExtractor,
    scrollPaddingStart: headerHeight,
    scrollMargin: headerHeight,
  })
  useEffect(() => virtualizer.measure(), [virtualizer, rowHeight, headerHeight, headings])

  const withRow =
    (action: ((row: Row) => void) | undefined) =>
    (index: number): void => {
      const row = sortedRows[index]
      if (row !== undefined) action?.(row)
    }
  const setActive = withRow((row) => {
    setActiveKey(rowKey(row))
    options.onActiveChange?.(row)
  })
  return {
    sortedRows,
    activeIndex,
    virtualizer,
    headings,
    rowHeight,
    headerHeight,
    /**
     * The number of rows that `PageUp` and `PageDown` move by: the number of visible rows minus two, so that pages
     * overlap.
     */
    pageSize: Math.max(1, Math.floor((virtualizer.scrollRect?.height ?? 400) / rowHeight) - 2),
    withRow,
    /** Makes a row active without scrolling to it. */
    setActive,
    deactivate: () => setActiveKey(null),
    /** Makes a row active and scrolls to it. Keyboard navigation uses this function. */
    activate: (index: number) => {
      setActive(index)
      virtualizer.scrollToIndex(index, { align: 'auto' })
    },
    toggleSelection: withRow((row) => {
      if (selection === undefined) return
      const nextSelection = new Set(selection.selected)
      if (!nextSelection.delete(rowKey(row))) nextSelection.add(rowKey(row))
      setAnchorKey(rowKey(row))
      selection.onChange(nextSelection)
    }),
    extendSelection: (index: number) => {
      if (selection === undefined) return
      const anchorIndex = sortedRows.findIndex((row) => rowKey(row) === anchorKey)
      const rangeStartIndex = anchorKey === null ? activeIndex : anchorIndex < 0 ? index : anchorIndex
      const [from, to] = rangeStartIndex < index ? [rangeStartIndex, index] : [index, rangeStartIndex]
      const keys = sortedRows.slice(Math.max(0, from), to + 1).map(rowKey)
      selection.onChange(new Set([...selection.selected, ...keys]))
    },
    selectAll: () => selection?.onChange(new Set(sortedRows.map(rowKey))),
  }
}

function createRangeExtractor(): (visible: Range) => number[] {
  let rendered: RowRange | null = null
  return (visible) => {
    rendered = moveRowWindow(rendered, visible, visible.count)
    const { startIndex, endIndex } = rendered
    return Array.from({ length: endIndex - startIndex + 1 }, (_, index) => startIndex + index)
  }
}

const NO_HEADINGS: ReadonlyMap<number, string> = new Map()

/** Maps each row index at which a new heading starts to the text of that heading. */
function headingsByRowIndex<Row>(
  rows: readonly Row[],
  headingOf: ((row: Row) => string) | undefined,
): ReadonlyMap<number, string> {
  if (headingOf === undefined) return NO_HEADINGS
  const rowHeadings = rows.map(headingOf)
  return new Map([...rowHeadings.entries()].filter(([index, text]) => text !== rowHeadings[index - 1]))
}

const VISIBLE_ROWS_DELAY_MS = 150

/** After scrolling stops, calls `onVisibleRows` with the visible rows and a few rows around them. */
export function useVisibleRows<Row>(
  onVisibleRows: ((rows: readonly Row[]) => void) | undefined,
  rows: readonly Row[],
  visible: RowRange | null,
): void {
  const from = Math.max(0, (visible?.startIndex ?? 0) - OVERSCAN_ROWS)
  const to = visible === null ? -1 : Math.min(rows.length - 1, visible.endIndex + OVERSCAN_ROWS)
  useEffect(() => {
    if (onVisibleRows === undefined || to < from) return
    const timer = setTimeout(() => onVisibleRows(rows.slice(from, to + 1)), VISIBLE_ROWS_DELAY_MS)
    return () => clearTimeout(timer)
  }, [onVisibleRows, rows, from, to])
}
