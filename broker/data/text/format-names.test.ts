import { expect, it } from 'vitest'
import { formatNames } from './format-names.ts'

it.each([
  [[], 'none'],
  [['a'], 'a'],
  [['a', 'b', 'a'], 'a and b'],
  [[1, 2, 3], '1, 2 and 3'],
  [['a', 'b', 'c', 'd'], 'a, b and 2 more'],
])('lists %j as "%s"', (names: (string | number)[], text) => {
  expect(formatNames(names, { maxCount: 2 })).toBe(text)
})

it('counts the names that it was not given', () => {
  expect(formatNames(['a'], { totalCount: 500 })).toBe('a and 499 more')
})

it('lists fewer long names, but never shortens or loses one', () => {
  for (const length of [1, 30, 100, 249])
    for (let count = 1; count <= 30; count += 1) {
      const names = Array.from({ length: count }, (_, index) => `t${index}`.padEnd(length, 'x'))
      const parts = formatNames(names).split(/, | and /)
      const listed = parts.filter((part) => names.includes(part))
      expect(listed).toEqual(names.slice(0, Math.max(1, listed.length)))
      expect(parts.slice(listed.length)).toEqual(
        listed.length < count ? [`${count - listed.length} more`] : [],
      )
      expect(listed.join(', ').length).toBeLessThanOrEqual(Math.max(180, length))
    }
})
