import { useMemo, useState } from 'react'
import { isSameList } from '#broker/base'
import { type Column, type Sort, type SortValue, sortedIndexes } from './columns.ts'

/**
 * Returns a sorted copy of the rows. Comparing 10,000 names takes longer than a frame, so the previous order is reused
 * while the sort keys are unchanged.
 */
export function useSortedRows<Row>(
  rows: readonly Row[],
  columns: readonly Column<Row>[],
  sort: Sort | null,
): readonly Row[] {
  const [sortRows] = useState(createRowSorter<Row>)
  return useMemo(() => sortRows(rows, columns, sort), [sortRows, rows, columns, sort])
}

type SortRows<Row> = (
  rows: readonly Row[],
  columns: readonly Column<Row>[],
  sort: Sort | null,
) => readonly Row[]

/** Returns a function that sorts rows and reuses the previous order while the sort keys are unchanged. */
export function createRowSorter<Row>(): SortRows<Row> {
  let lastSort: { readonly values: readonly SortValue[]; readonly isDescending: boolean } | null = null
  let sortedRowIndexes: readonly number[] = []
  return (rows, columns, sort) => {
    const sortBy = columns.find((column) => column.id === sort?.columnId)?.sortBy
    if (sort === null || sortBy === undefined) return rows
    const { isDescending } = sort
    const values = rows.map(sortBy)
    if (lastSort === null || lastSort.isDescending !== isDescending || !isSameList(lastSort.values, values)) {
      lastSort = { values, isDescending }
      sortedRowIndexes = sortedIndexes(values, isDescending)
    }
    return sortedRowIndexes.flatMap((index) => rows[index] ?? [])
  }
}
