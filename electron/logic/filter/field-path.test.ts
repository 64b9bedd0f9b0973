import { expect, it } from 'vitest'
import type { FilterOperator } from '#contract/types/record-filter'
import { compileFieldPredicate } from './field-path.ts'

const ORDER =
  '{"totalCents":900,"voucher":null,"tags":["red",7],"lines":[{"sku":"desk"},{"sku":"lamp","n":[[{"a":1}]]}]}'

const matches = (path: string, operator: FilterOperator, value: string, isCaseSensitive = false) =>
  compileFieldPredicate(path.split('.'), { operator, value, isCaseSensitive }).inDocument(ORDER)

it.each([
  ['lines.sku', 'equals', 'lamp', true],
  ['lines.*.sku', 'equals', 'lamp', true],
  ['lines.1.sku', 'equals', 'lamp', true],
  ['lines.0.sku', 'equals', 'lamp', false],
  ['lines.sku', 'equals', 'sofa', false],
  ['lines.n.a', 'equals', '1', true],
  ['tags', 'equals', 'red', true],
  ['*', 'equals', '900', true],
  ['TOTALCENTS', 'greater', '100', true],
  ['voucher', 'exists', '', true],
  ['voucher', 'greater', '5', false],
  ['lines', 'greater', '5', false],
  ['sku', 'exists', '', null],
] as const)('%s %s %s is %s', (path, operator, value, expected) => {
  expect(matches(path, operator, value)).toBe(expected)
})

it('needs the exact name if the case must match', () => {
  expect(matches('totalcents', 'exists', '', true)).toBe(null)
})
