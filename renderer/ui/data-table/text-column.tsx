import { cx } from '../../lib/cx.ts'
import type { Column } from './columns.ts'

/** A sortable column with one line of text. The tooltip shows the whole text. */
export function textColumn<Row>(
  header: string,
  textOf: (row: Row) => string,
  {
    isData = false,
    ...options
  }: Partial<Column<Row>> & { readonly width: number; readonly isData?: boolean },
): Column<Row> {
  return {
    id: header,
    header,
    sortBy: textOf,
    cell: (row) => (
      <span className={cx('truncate', isData && 'mono')} title={textOf(row)}>
        {textOf(row)}
      </span>
    ),
    ...options,
  }
}
