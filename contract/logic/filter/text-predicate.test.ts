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
