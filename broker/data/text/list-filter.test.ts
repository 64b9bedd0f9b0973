import { expect, it } from 'vitest'
import { matchesFilter, toFilterPattern } from './list-filter.ts'

it.each([
  ['shop.Orders.dlq', 'ORDERS', true],
  ['shop.orders.dlq', 'shop*dlq', true],
  ['shop.orders.dlq', 'orders*', false],
  ['shop.orders.dlq.old', '*.dlq', false],
  ['shopXorders', 'shop.*', false],
  ['billing RUNNING orders,payments', 'pay*', true],
  ['SELECT count(*);', 'count(*)', true],
  ['User:alice', 'ali*', true],
  ['retention.ms=5000', 'ret*ms', true],
  ['SELECT 1 FROM "shop.orders";', '*.orders', true],
  ['User:alice', 'User:\\*', false],
  ['User:*', 'User:\\*', true],
  ['a'.repeat(200), `${'*a'.repeat(100)}*b`, false],
])('compares %s with %s', (text, filter, isMatch) => {
  expect(matchesFilter(text, filter)).toBe(isMatch)
})

it('equals the regular expression of the activity log for all short texts and patterns', () => {
  const listTexts = (letters: readonly string[], length: number): string[] =>
    length === 0
      ? ['']
      : ['', ...listTexts(letters, length - 1).flatMap((text) => letters.map((letter) => text + letter))]
  const texts = listTexts(['a', '.', ' ', '=', '*'], 4)
  for (const filter of listTexts(['a', '.', '*'], 4)) {
    const pattern = new RegExp(toFilterPattern(filter))
    expect(
      texts.filter((text) => matchesFilter(text, filter) !== pattern.test(text)),
      filter,
    ).toEqual([])
  }
})
