import { expect, it } from 'vitest'
import { parseJsonNode } from '#broker/data/json/json-node'
import { toCell } from './json-cell.ts'

it.each([
  ['1E+2', 'DECIMAL(5, 2)', '100.00'],
  ['-5E-7', 'DECIMAL(9, 8)', '-0.00000050'],
  ['0', 'DECIMAL(5, 0)', '0'],
  ['1E+999999999', 'DECIMAL(5, 2)', '1E+999999999'],
  ['9007199254740993', 'BIGINT', '9007199254740993'],
  ['"NaN"', 'DOUBLE', 'NaN'],
  ['"2026-01-15T10:00:00.5Z"', 'TIMESTAMP', '2026-01-15 10:00:00.500'],
  ['{"a":9007199254740993}', 'STRUCT', '{"a":9007199254740993}'],
  ['null', 'STRING', null],
])('writes %s as a %s exactly', (json, type, cell) => {
  expect(toCell(parseJsonNode(json), type, json)).toBe(cell)
})
