import { expect, it } from 'vitest'
import { compileTextPredicate } from './text-predicate.ts'

const TEXTS = ['5', '150', 'n/a', '', '#12', 'true', '2024-03-04', 'NaN', '-Infinity']

it.each([
  ['atLeast', ['150', '2024-03-04', 'NaN']],
  ['less', ['5', '-Infinity']],
] as const)('gives a word no order beside a number, with %s', (operator, matches) => {
  expect(TEXTS.filter(compileTextPredicate({ operator, value: '100', isCaseSensitive: false }))).toEqual(
    matches,
  )
})

it('orders two numbers by their value also in quotation marks, which only equality takes for texts', () => {
  const find = (operator: 'greater' | 'atMost' | 'equals', value: string) =>
    ['99.50', '100.0', '1000.00'].filter(
      compileTextPredicate({ operator, value, isText: true, isCaseSensitive: false }),
    )
  expect(find('greater', '100')).toEqual(['1000.00'])
  expect(find('atMost', '100')).toEqual(['99.50', '100.0'])
  expect(find('equals', '100')).toEqual([])
})
