import { expect, it } from 'vitest'
import { holdRows, type StuckRow } from './stuck-rows.ts'

// The cast is safe, because `holdRows` reads only these fields.
const row = (partition: number, offset: number) =>
  ({ position: { topic: 'orders', partition }, verdict: { offset }, isOutdated: false }) as StuckRow

it('keeps each row in its place and at its record, and adds new rows last', () => {
  expect(holdRows([row(4, 7), row(2, 9), row(3, 1)], [row(0, 5), row(2, 10), row(3, 1)])).toEqual([
    { ...row(4, 7), isOutdated: true },
    { ...row(2, 9), isOutdated: true },
    row(3, 1),
    row(0, 5),
  ])
})
