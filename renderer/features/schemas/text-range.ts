/** Positions in the text of a schema. The text might have changed since a position was determined. */
import type { TextEdit, TextPosition } from '#contract/schemas'
import type { TextRange } from '../../ui/code-editor/code-editor-props.ts'

/** Returns the word or the quoted text at a position. */
export function tokenAt(text: string, position: TextPosition): TextRange {
  const start = offsetAt(text, position)
  const [token = ''] = /^(?:"(?:[^"\\\n]|\\.)*"|[\w.]+)/.exec(text.slice(start, start + MAX_TOKEN)) ?? []
  return { start, end: start + Math.max(1, token.length) }
}

const MAX_TOKEN = 500

/** Returns the text that an edit replaces. */
export function editedRange(text: string, { start, end }: TextEdit): TextRange {
  return { start: offsetAt(text, start), end: offsetAt(text, end) }
}

/** Maps a range in an earlier text to the current text. Null if the user has changed the text in this range. */
export function moveRange({ start, end }: TextRange, earlier: string, current: string): TextRange | null {
  if (earlier === current) return { start, end }
  const shorter = Math.min(earlier.length, current.length)
  let prefix = 0
  while (prefix < shorter && earlier[prefix] === current[prefix]) prefix++
  if (end <= prefix) return { start, end }
  let suffix = 0
  while (suffix < shorter - prefix && earlier.at(-1 - suffix) === current.at(-1 - suffix)) suffix++
  const shift = current.length - earlier.length
  return start >= earlier.length - suffix ? { start: start + shift, end: end + shift } : null
}

function offsetAt(text: string, { line, column }: TextPosition): number {
  let start = 0
  for (let current = 1; current < line; current++) {
    const end = text.indexOf('\n', start)
    if (end === -1) break
    start = end + 1
  }
  const lineEnd = text.indexOf('\n', start)
  return Math.min(start + column - 1, lineEnd === -1 ? text.length : lineEnd)
}
