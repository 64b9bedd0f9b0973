/**
 * Converts line and column positions in a schema to text ranges, and adjusts those ranges after the user edits the
 * text.
 */
import type { TextEdit, TextPosition } from '#contract/kafka/schemas'
import type { TextRange } from '../../ui/code-editor/code-editor-props.ts'

/** Returns the range of the word or quoted string at a position. */
export function tokenRangeAt(text: string, position: TextPosition): TextRange {
  const start = toCharIndex(text, position)
  const [token = ''] =
    /^(?:"(?:[^"\\\n]|\\.)*"|[\w.]+)/.exec(text.slice(start, start + MAX_TOKEN_LENGTH)) ?? []
  return { start, end: start + Math.max(1, token.length) }
}

const MAX_TOKEN_LENGTH = 500

/** Returns the range of text that an edit replaces. */
export function editedRange(text: string, { start, end }: TextEdit): TextRange {
  return { start: toCharIndex(text, start), end: toCharIndex(text, end) }
}

/** Maps a range in an earlier text to the current text. Returns null if the user has changed the text in this range. */
export function mapRangeToCurrentText(
  { start, end }: TextRange,
  earlierText: string,
  currentText: string,
): TextRange | null {
  if (earlierText === currentText) return { start, end }
  const minLength = Math.min(earlierText.length, currentText.length)
  let commonPrefixLength = 0
  while (
    commonPrefixLength < minLength &&
    earlierText[commonPrefixLength] === currentText[commonPrefixLength]
  )
    commonPrefixLength++
  if (end <= commonPrefixLength) return { start, end }
  let commonSuffixLength = 0
  while (
    commonSuffixLength < minLength - commonPrefixLength &&
    earlierText.at(-1 - commonSuffixLength) === currentText.at(-1 - commonSuffixLength)
  )
    commonSuffixLength++
  const shift = currentText.length - earlierText.length
  return start >= earlierText.length - commonSuffixLength ? { start: start + shift, end: end + shift } : null
}

function toCharIndex(text: string, { line, column }: TextPosition): number {
  let start = 0
  for (let lineNumber = 1; lineNumber < line; lineNumber++) {
    const end = text.indexOf('\n', start)
    if (end === -1) break
    start = end + 1
  }
  const lineEnd = text.indexOf('\n', start)
  return Math.min(start + column - 1, lineEnd === -1 ? text.length : lineEnd)
}
