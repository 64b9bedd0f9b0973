import { expect, it } from 'vitest'
import { LiveResult, MAX_LIVE_ROWS } from './live-result.ts'

const open = (isTable: boolean) => new LiveResult({ type: 'columns', columns: [], isTable, isLive: true })
const row = (key: string, value: string | null) => ({ key, cells: [key, value], isDeleted: value === null })

it('keeps one row for each key of a table, and logs every change', () => {
  const result = open(true)
  result.add([row('a', '1'), row('b', '1'), row('c', '1'), row('a', '2'), row('b', null)])
  expect(result.view().rows).toEqual([
    ['c', '1'],
    ['a', '2'],
  ])
  expect(result.view().changes.map(([kind]) => kind)).toEqual([
    'delete',
    'update',
    'insert',
    'insert',
    'insert',
  ])
})

it('keeps the newest rows of a stream, and says that it dropped others', () => {
  const result = open(false)
  result.add(Array.from({ length: MAX_LIVE_ROWS + 1 }, (_, index) => row('a', String(index))))
  const { rows, hasDroppedRows } = result.view()
  expect([rows.length, rows[0], rows.at(-1), hasDroppedRows]).toEqual([
    MAX_LIVE_ROWS,
    ['a', '5000'],
    ['a', '1'],
    true,
  ])
})
