import { Name } from '../name/name.tsx'
import type { Column } from './columns.ts'

/** A sortable column of names, which is as wide as they need. `width` is its width while room is short. */
export function nameColumn<Row>(
  header: string,
  nameOf: (row: Row) => string,
  options: Partial<Column<Row>> & { readonly width: number },
): Column<Row> {
  return {
    id: header,
    header,
    nameOf,
    sortBy: nameOf,
    cell: (row) => <Name text={nameOf(row)} />,
    ...options,
  }
}
