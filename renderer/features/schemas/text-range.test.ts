import { describe, expect, it } from 'vitest'
import { editedRange, mapRangeToCurrentText, tokenRangeAt } from './text-range.ts'

const text = '{\n  "name": "total", "type": "int"\n}'
const textInRange = (source: string, { start, end }: { start: number; end: number }) =>
  source.slice(start, end)

describe('tokenRangeAt', () => {
  it('returns the quoted text, the word or the character at a position', () => {
    expect(textInRange(text, tokenRangeAt(text, { line: 2, column: 11 }))).toBe('"total"')
    expect(textInRange('int32 id = 1;', tokenRangeAt('int32 id = 1;', { line: 1, column: 7 }))).toBe('id')
    expect(textInRange(text, tokenRangeAt(text, { line: 1, column: 1 }))).toBe('{')
  })

  it('clamps the position if the text has become shorter', () => {
    expect(tokenRangeAt('{}', { line: 9, column: 4 })).toEqual({ start: 2, end: 3 })
  })
})

it('editedRange returns the character range that an edit replaces', () => {
  const edit = { start: { line: 2, column: 28 }, end: { line: 2, column: 33 }, text: '"long"' }
  expect(textInRange(text, editedRange(text, edit))).toBe('"int"')
})

describe('mapRangeToCurrentText', () => {
  const range = tokenRangeAt(text, { line: 2, column: 11 })

  it('shifts the range if text is inserted before it', () => {
    const shiftedRange = mapRangeToCurrentText(range, text, `/* a */${text}`)
    expect(shiftedRange).toEqual({ start: range.start + 7, end: range.end + 7 })
  })

  it('does not move the range if text is inserted after it', () => {
    expect(mapRangeToCurrentText(range, text, `${text}\n`)).toEqual(range)
  })

  it('returns null if the text inside the range changed', () => {
    expect(mapRangeToCurrentText(range, text, text.replace('total', 'sum'))).toBeNull()
  })
})
