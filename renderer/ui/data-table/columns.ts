import type { ReactNode } from 'react'
import type { PlainValue } from '../../lib/sheet-text.ts'

/** The value by which a column is sorted. Null always sorts last. */
export type SortValue = string | number | null

export interface Column<Row> {
  readonly id: string
  readonly header: string
  /** The tooltip of the header. It explains what the column shows, and in which unit. */
  readonly hint?: string
  /** A second line in the header of a sheet, such as the type. */
  readonly detail?: string
  readonly width: number
  readonly minWidth?: number
  /**
   * If true, the column grows to fill the remaining width, up to `maxWidth`. Set it on only one or two columns per
   * table.
   */
  readonly isFlexible?: boolean
  readonly maxWidth?: number
  /** If true, the cells are right-aligned. */
  readonly isNumeric?: boolean
  readonly cell: (row: Row) => ReactNode
  /** Returns the value by which a row is sorted. Without this function, the column is not sortable. */
  readonly sortBy?: (row: Row) => SortValue
  /** If true, the column is hidden until the user enables it in the Columns menu. */
  readonly isHiddenByDefault?: boolean
  /** If true, the user cannot hide the column. */
  readonly isAlwaysVisible?: boolean
  /** The value for the clipboard and for CSV. Without it, CSV has the text that the cell shows. */
  readonly plainValue?: (row: Row) => PlainValue
  /** The name in the first line of a CSV file. Default: `header`. */
  readonly plainHeader?: string
  /** If true, the note of `Sheet.spanOf` replaces the cells of this column. */
  readonly isSpanned?: boolean
  /** True for the empty column that stands for the columns outside the window. */
  readonly isSpacer?: boolean
}

/** The cell that the user clicked, and the viewport coordinates of the click. */
export interface CellPoint {
  readonly columnId: string
  readonly cell: HTMLElement
  readonly x: number
  readonly y: number
}

export interface Sort {
  readonly columnId: string
  readonly isDescending: boolean
}

export interface ColumnLayout {
  /** Widths that the user has set, by column id. */
  readonly widths: Readonly<Record<string, number>>
  /** Columns that the user has shown or hidden, by column id. */
  readonly visibility: Readonly<Record<string, boolean>>
}

export const DEFAULT_LAYOUT: ColumnLayout = { widths: {}, visibility: {} }

export const SELECT_COLUMN_WIDTH = 34
const MIN_COLUMN_WIDTH = 44
/**
 * Maximum width of a flexible column. If a name column were wider, the other cells of a row would be too far from the
 * name.
 */
const MAX_FLEXIBLE_WIDTH = 560

export function visibleColumns<Row>(
  columns: readonly Column<Row>[],
  layout: ColumnLayout,
): readonly Column<Row>[] {
  return columns.filter((column) => isColumnVisible(column, layout))
}

export function isColumnVisible<Row>(column: Column<Row>, layout: ColumnLayout): boolean {
  return (
    column.isAlwaysVisible === true || (layout.visibility[column.id] ?? column.isHiddenByDefault !== true)
  )
}

/**
 * Returns the CSS `grid-template-columns` value and the minimum width of the table. The table scrolls horizontally if
 * its container is narrower than the minimum width.
 */
export function gridTemplate<Row>(
  columns: readonly Column<Row>[],
  layout: ColumnLayout,
  hasSelection: boolean,
): { readonly template: string; readonly minWidth: number } {
  const tracks = hasSelection ? [`${SELECT_COLUMN_WIDTH}px`] : []
  let minWidth = hasSelection ? SELECT_COLUMN_WIDTH : 0
  for (const column of columns) {
    const isFlexible = column.isFlexible === true && layout.widths[column.id] === undefined
    const width = columnWidth(column, layout)
    const minTrackWidth = isFlexible ? (column.minWidth ?? column.width) : width
    tracks.push(
      isFlexible ? `minmax(${minTrackWidth}px, ${column.maxWidth ?? MAX_FLEXIBLE_WIDTH}px)` : `${width}px`,
    )
    minWidth += minTrackWidth
  }
  tracks.push('minmax(0, 1fr)')
  return { template: tracks.join(' '), minWidth }
}

export function columnWidth<Row>(column: Column<Row>, layout: ColumnLayout): number {
  return Math.max(column.minWidth ?? MIN_COLUMN_WIDTH, layout.widths[column.id] ?? column.width)
}

const collator = new Intl.Collator('en', { numeric: true, sensitivity: 'base' })

/** Returns the indexes of `values` in sorted order. The sort is stable. */
export function sortedIndexes(values: readonly SortValue[], isDescending: boolean): readonly number[] {
  const direction = isDescending ? -1 : 1
  return values
    .map((value, index) => ({ value, index }))
    .sort((left, right) => {
      if (left.value === null || right.value === null)
        return Number(left.value === null) - Number(right.value === null)
      return direction * compareValues(left.value, right.value)
    })
    .map(({ index }) => index)
}

function compareValues(left: string | number, right: string | number): number {
  if (typeof left === 'number' && typeof right === 'number') return left - right
  return collator.compare(String(left), String(right))
}
