import { describe, expect, it, vi } from 'vitest'
import type { Column } from './columns.ts'
import { createRowSorter } from './use-sorted-rows.ts'

interface Item {
  readonly name: string
  readonly size: number | null
}

const columns: readonly Column<Item>[] = [
  { id: 'name', header: 'Name', width: 200, cell: (row) => row.name, sortBy: (row) => row.name },
  { id: 'size', header: 'Size', width: 80, cell: (row) => row.size, sortBy: (row) => row.size },
]
const rows: readonly Item[] = [
  { name: 'part-10', size: null },
  { name: 'part-2', size: 7 },
  { name: 'Part-1', size: 30 },
]
const names = (sortedRows: readonly Item[]) => sortedRows.map((row) => row.name)

describe('createRowSorter', () => {
  it('sorts names in natural order (2 before 10) and ignores case', () => {
    expect(names(createRowSorter<Item>()(rows, columns, { columnId: 'name', isDescending: false }))).toEqual([
      'Part-1',
      'part-2',
      'part-10',
    ])
  })

  it.each([false, true])('sorts null values last if `isDescending` is %s', (isDescending) => {
    const sortedRows = createRowSorter<Item>()(rows, columns, { columnId: 'size', isDescending })
    expect(names(sortedRows).at(-1)).toBe('part-10')
  })

  it('returns the rows unchanged if the sort column does not exist', () => {
    expect(createRowSorter<Item>()(rows, columns, { columnId: 'gone', isDescending: true })).toBe(rows)
  })

  it('reuses the previous order until a sort key changes', () => {
    const compareSpy = vi.spyOn(Intl.Collator.prototype, 'compare', 'get')
    const sortRows = createRowSorter<Item>()
    const sort = { columnId: 'name', isDescending: false }
    sortRows(rows, columns, sort)
    const initialCallCount = compareSpy.mock.calls.length
    expect(initialCallCount).toBeGreaterThan(0)
    const rowsWithNewSizes = rows.map((row) => ({ ...row, size: 1 }))
    expect(sortRows(rowsWithNewSizes, columns, sort).map(({ size }) => size)).toEqual([1, 1, 1])
    expect(compareSpy.mock.calls.length).toBe(initialCallCount)
    const rowsWithNewName = rows.map((row) => (row.name === 'part-2' ? { ...row, name: 'part-20' } : row))
    expect(names(sortRows(rowsWithNewName, columns, sort)).at(-1)).toBe('part-20')
    compareSpy.mockRestore()
  })
})
