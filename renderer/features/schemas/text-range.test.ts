import { describe, expect, it } from 'vitest'
import { editedRange, moveRange, tokenAt } from './text-range.ts'

const text = '{\n  "name": "total", "type": "int"\n}'
const partOf = (source: string, { start, end }: { start: number; end: number }) => source.slice(start, end)

describe('tokenAt', () => {
  it('returns the quoted text, the word or the character at a position', () => {
    expect(partOf(text, tokenAt(text, { line: 2, column: 11 }))).toBe('"total"')
    expect(partOf('int32 id = 1;', tokenAt('int32 id = 1;', { line: 1, column: 7 }))).toBe('id')
    expect(partOf(text, tokenAt(text, { line: 1, column: 1 }))).toBe('{')
  })

  it('is clamped if the text has become shorter', () => {
    expect(tokenAt('{}', { line: 9, column: 4 })).toEqual({ start: 2, end: 3 })
  })
})

it('editedRange returns the offsets of an edit', () => {
  const edit = { start: { line: 2, column: 28 }, end: { line: 2, column: 33 }, text: '"long"' }
  expect(partOf(text, editedRange(text, edit))).toBe('"int"')
})

describe('moveRange', () => {
  const range = tokenAt(text, { line: 2, column: 11 })

  it('shifts after an edit before the range', () => {
    const moved = moveRange(range, text, `/* a */${text}`)
    expect(moved).toEqual({ start: range.start + 7, end: range.end + 7 })
  })

  it('does not move after an edit that follows the range', () => {
    expect(moveRange(range, text, `${text}\n`)).toEqual(range)
  })

  it('returns null after a change in the range', () => {
    expect(moveRange(range, text, text.replace('total', 'sum'))).toBeNull()
  })
})
