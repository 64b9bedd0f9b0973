import { expect, it } from 'vitest'
import { buildFieldRows } from './field-rows.ts'

const field = (path: string, type: string) => ({ path, type, doc: null, defaultValue: null })

it('`buildFieldRows` returns the fields with their changes, and then the removed fields', () => {
  const addition = { path: 'total', change: 'added', before: null, after: 'long' } as const
  const removal = { path: 'sum', change: 'removed', before: 'int', after: null } as const
  const rows = buildFieldRows([field('id', 'long'), field('total', 'long')], [removal, addition])
  expect(rows.map(({ path, type, isRemoved }) => [path, type, isRemoved])).toEqual([
    ['id', 'long', false],
    ['total', 'long', false],
    ['sum', 'int', true],
  ])
  expect(rows.map(({ changes }) => changes)).toEqual([[], [addition], [removal]])
})

it('puts the one changed field of a wide schema first', () => {
  const fields = Array.from({ length: 80 }, (_, index) => field(`f${index}`, 'long'))
  const rows = buildFieldRows(fields, [{ path: 'f70', change: 'type', before: 'int', after: 'long' }])
  expect(rows.slice(0, 3).map(({ path }) => path)).toEqual(['f70', 'f0', 'f1'])
})
