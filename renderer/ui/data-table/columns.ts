import type { ReactNode } from 'react'

/** The value by which a column is sorted. Null always sorts last. */
export type SortValue = string | number | null

export interface Column<Row> {
  readonly id: string
  readonly header: string
  /** Tooltip of the header: units and definition. */
  readonly hint?: string
  readonly width: number
  readonly minWidth?: number
  /** Uses the remaining width, up to `maxWidth`. Use it for one or two columns per table. */
  readonly isFlexible?: boolean
  readonly maxWidth?: number
  /** Numbers are right-aligned. */
  readonly isNumeric?: boolean
  readonly cell: (row: Row) => ReactNode
  /** Makes the column sortable. */
  readonly sortBy?: (row: Row) => SortValue
  /** Hidden by default; the columns menu shows it. */
  readonly isHiddenAtFirst?: boolean
  /** Cannot be hidden. */
  readonly isPinned?: boolean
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
const MIN_WIDTH = 44
/** Maximum width of a flexible column. In a wider column, the numbers of a row would be too far from its name. */
const MAX_FLEXIBLE_WIDTH = 560

export function visibleColumns<Row>(
  columns: readonly Column<Row>[],
  layout: ColumnLayout,
): readonly Column<Row>[] {
  return columns.filter((column) => isVisible(column, layout))
}

export function isVisible<Row>(column: Column<Row>, layout: ColumnLayout): boolean {
  return column.isPinned === true || (layout.visibility[column.id] ?? column.isHiddenAtFirst !== true)
}

/** The `grid-template-columns` of the table, and the width below which it scrolls horizontally. */
export function gridTemplate<Row>(
  columns: readonly Column<Row>[],
  layout: ColumnLayout,
  hasSelection: boolean,
): { readonly template: string; readonly minWidth: number } {
  const tracks = hasSelection ? [`${SELECT_COLUMN_WIDTH}px`] : []
  let minWidth = hasSelection ? SELECT_COLUMN_WIDTH : 0
  for (const column of columns) {
    const userWidth = layout.widths[column.id]
    const isFlexible = column.isFlexible === true && userWidth === undefined
    const width = Math.max(column.minWidth ?? MIN_WIDTH, userWidth ?? column.width)
    const floor = isFlexible ? (column.minWidth ?? column.width) : width
    tracks.push(isFlexible ? `minmax(${floor}px, ${column.maxWidth ?? MAX_FLEXIBLE_WIDTH}px)` : `${width}px`)
    minWidth += floor
  }
  tracks.push('minmax(0, 1fr)')
  return { template: tracks.join(' '), minWidth }
}

const collator = new Intl.Collator('en', { numeric: true, sensitivity: 'base' })

/** Returns the indexes of `values` in sorted order. The sort is stable. */
export function sortOrder(values: readonly SortValue[], isDescending: boolean): readonly number[] {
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
