import { expect, it } from 'vitest'
import { readJsonCells } from './json-rows.ts'
import { unwrapRecords } from './tool-exports.ts'

it.each([
  ['{"Records":[{"a":1},{"a":2}]}', true, ['{"a":1}', '{"a":2}']],
  ['{"Records":[{"a":1},{"a":2}]}', false, undefined],
  ['{"Records":[{"a":1}]}', true, undefined],
  ['{"Records":[{"a":1},{"a":2}],"id":7}', true, undefined],
])('splits %s only if it is nothing but several records (allowed: %s)', (text, isAllowed, texts) => {
  const rows = unwrapRecords({ line: 1, text, cells: readJsonCells(text) }, isAllowed)
  expect(rows?.map((row) => row.text)).toEqual(texts)
})
