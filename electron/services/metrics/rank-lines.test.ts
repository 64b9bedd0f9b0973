import { expect, it } from 'vitest'
import { rankOwnLinesFirst } from './rank-lines.ts'

it('ranks internal topics behind the busy topics of users, and before idle ones', () => {
  const lines = Object.entries({
    __consumer_offsets: 90,
    _schemas: 50,
    orders: 7,
    clicks: 3,
    refunds: 0,
  }).map(([name, value]) => ({ name, values: [null, value] }))
  expect(rankOwnLinesFirst(lines).map(({ name }) => name)).toEqual([
    'orders',
    'clicks',
    '__consumer_offsets',
    '_schemas',
    'refunds',
  ])
})
