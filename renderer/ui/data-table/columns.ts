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
  /** For a flexible column or one of names: its width while room is short. Default: `width`. */
  readonly minWidth?: number
  /** If true, the column grows into the room that no name needs, up to `maxWidth`. It is for sentences and bars. */
  readonly isFlexible?: boolean
  readonly maxWidth?: number
  /**
   * Returns the name that the cell shows with `Name`. The column then grows to fit the longest one. If it is always
   * visible, it identifies the row, and lesser columns give way to it.
   */
  readonly nameOf?: (row: Row) => string | null | undefined
  /** The pixels that the cell needs beside its name, for example for an icon. */
  readonly besideName?: number
  /** While room is short, the column with the lowest priority is hidden first, and among equals the rightmost. Default: 0. */
  readonly priority?: number
  /** If true, the cells are right-aligned. */
  readonly isNumeric?: boolean
  readonly cell: (row: Row) => ReactNode
  /** Returns the value by which a row is sorted. Without this function, the column is not sortable. */
  readonly sortBy?: (row: Row) => SortValue
  /** If true, the column is hidden until the user enables it in the Columns menu. */
  readonly isHiddenByDefault?: boolean
  /** If true, neither the user nor a lack of room hides the column. */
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
export const MIN_COLUMN_WIDTH = 44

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

/** Returns the CSS `grid-template-columns` value, and the width below which the table scrolls sideways. */
export function gridTemplate<Row>(
  columns: readonly Column<Row>[],
  layout: ColumnLayout,
  hasSelection: boolean,
): { readonly template: string; readonly minWidth: number } {
  const widths = [
    ...(hasSelection ? [SELECT_COLUMN_WIDTH] : []),
    ...columns.map((each) => columnWidth(each, layout)),
  ]
  return {
    template: [...widths.map((width) => `${width}px`), 'minmax(0, 1fr)'].join(' '),
    minWidth: widths.reduce((sum, width) => sum + width, 0),
  }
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
