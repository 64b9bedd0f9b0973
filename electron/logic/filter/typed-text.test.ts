import { expect, it } from 'vitest'
import { toRecordFilter } from './condition.ts'
import { parseFilterText } from './parse-expression.ts'
import { listTypedTextFilters } from './typed-text.ts'

function parse(text: string) {
  const [condition] = parseFilterText(text)
  const context = { isCaseSensitive: false, nowMs: 0, timeZone: 'utc' } as const
  const filter = typeof condition === 'object' ? toRecordFilter(condition, context) : ''
  return typeof filter === 'string' ? expect.fail(filter) : filter
}

it.each([
  ['id=1', 'GET /orders?id=1&all', true],
  ['id=1', 'Not found: id=1.', true],
  ['id=1', String.raw`"first\nid=1"`, true],
  ['id=1', 'GET /orders?id=17', false],
  ['id=1', 'paid=1', false],
  ['id=1', 'id=1.5', false],
  ['a.b=(1)', 'x a.b=(1) y', true],
  ['user=ann took=5', 'user=ann took=57', true],
])('takes %s as a text in %s: %s', (typed, text, isFound) => {
  const results = listTypedTextFilters(parse(typed)).map(({ operator, value }) =>
    operator === 'matches' ? new RegExp(value).test(text) : text.includes(value),
  )
  expect(!results.includes(false)).toBe(isFound)
})

it.each([
  [' 500 ', ' 500 '],
  ['ERROR ', 'ERROR '],
  [' order 17\r\n', 'order 17'],
  ['\n', '\n'],
  [' 3f2b8c1e-7a4d-4e9b-b6c0-5d1e8f7a2c94 ', '3f2b8c1e-7a4d-4e9b-b6c0-5d1e8f7a2c94'],
])('searches %j as %j', (typed, value) => {
  expect(parse(typed)).toMatchObject({ target: { type: 'any' }, value })
})
