import { expect, it } from 'vitest'
import { positionAt } from './text-position.ts'

it('positionAt returns the line and column in a text with CRLF, LF and CR line endings', () => {
  const text = 'a\r\nbc\nd\re'
  expect(positionAt(text, 0)).toEqual({ lineNumber: 1, column: 1 })
  expect(positionAt(text, text.indexOf('c'))).toEqual({ lineNumber: 2, column: 2 })
  expect(positionAt(text, text.length)).toEqual({ lineNumber: 4, column: 2 })
})
