import { describe, expect, it } from 'vitest'
import { type Column, DEFAULT_LAYOUT, gridTemplate, visibleColumns } from './columns.ts'

interface Item {
  readonly name: string
  readonly size: number | null
}

const columns: readonly Column<Item>[] = [
  {
    id: 'name',
    header: 'Name',
    width: 200,
    isFlexible: true,
    isAlwaysVisible: true,
    cell: (row) => row.name,
    sortBy: (row) => row.name,
  },
  { id: 'size', header: 'Size', width: 80, cell: (row) => row.size, sortBy: (row) => row.size },
  { id: 'note', header: 'Note', width: 80, cell: () => '', isHiddenByDefault: true },
]

describe('column layout', () => {
  it('hides an `isHiddenByDefault` column until the user enables it, and never hides an `isAlwaysVisible` column', () => {
    const layout = { widths: {}, visibility: { name: false, note: true } }
    expect(visibleColumns(columns, DEFAULT_LAYOUT).map(({ id }) => id)).toEqual(['name', 'size'])
    expect(visibleColumns(columns, layout).map(({ id }) => id)).toEqual(['name', 'size', 'note'])
  })

  it('uses the width that the user set for a resized column, and fills the remaining width with an empty column', () => {
    const resizedTemplate = gridTemplate(columns.slice(0, 2), { widths: { name: 300 }, visibility: {} }, true)
    expect(resizedTemplate).toEqual({ template: '34px 300px 80px minmax(0, 1fr)', minWidth: 414 })
  })
})
