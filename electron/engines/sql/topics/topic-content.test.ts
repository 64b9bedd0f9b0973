import { expect, it } from 'vitest'
import { approximate } from '#contract/caveat'
import { concernsStatement } from './topic-content.ts'

it.each([
  ['SELECT data.Amount FROM orders', true],
  ['SELECT * FROM orders', true],
  ['SELECT data FROM orders', true],
  ['SELECT data.city, "data" FROM orders', true],
  ['FROM orders', true],
  ['SUMMARIZE SELECT data FROM orders', true],
  ['SELECT data.city, count(*) FROM orders GROUP BY ALL', false],
])('decides whether a text column concerns %s', (statement, isConcerned) => {
  const caveat = approximate('converted', 'orders.data.amount contains numbers and text.')
  expect(concernsStatement({ ...caveat, data: { textColumn: ['data', 'amount'] } }, statement)).toBe(
    isConcerned,
  )
  expect(concernsStatement(caveat, statement)).toBe(true)
})
