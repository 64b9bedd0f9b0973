import { expect, it } from 'vitest'
import { findLineStarts } from './line-starts.ts'

const splitLines = (text: string) =>
  findLineStarts(text, 400).map((start, index, lineStarts) => text.slice(start, lineStarts[index + 1]))

it('`findLineStarts` returns the start of every line', () => {
  expect(splitLines('a\n\nbc\n')).toEqual(['a\n', '\n', 'bc\n'])
  expect(splitLines('')).toEqual([''])
})

it('`findLineStarts` splits long lines without breaking a surrogate pair', () => {
  const text = `${'x'.repeat(399)}😀${'y'.repeat(500)}\nend`
  const lines = splitLines(text)
  expect(lines.join('')).toBe(text)
  expect(lines.every((line) => line.length <= 400 && !/[\ud800-\udbff]$/.test(line))).toBe(true)
})

it('`findLineStarts` splits a line of 20 MB in linear time', () => {
  expect(findLineStarts('x'.repeat(20_000_000), 400)).toHaveLength(50_000)
})
