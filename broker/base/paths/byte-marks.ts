/**
 * A field of bytes is shown as a string. If that string would be read as other bytes, a mark says what it is: `{"@utf8": "PAID"}`
 * is a text, although `PAID` is also Base64. Paths pass through a mark as through the wrapper of a union (ADR 43).
 */

/** Before a text, a UUID of 16 bytes, and bytes in the notation of their format. */
export const BYTE_MARKS = ['@utf8', '@uuid', '@bytes'] as const
/** The only name in the object around a marked string. */
export type ByteMark = (typeof BYTE_MARKS)[number]

const MARKED_STRING = /\{"(@(?:utf8|uuid|bytes))":("[^"\\]*(?:\\.[^"\\]*)*")\}/g

/** Returns a decoder's text with plain strings, for a reader that follows no paths. The result cannot be encoded again. */
export function removeByteMarks(text: string, onMark?: (mark: ByteMark) => void): string {
  if (!text.includes('@')) return text
  return text.replace(MARKED_STRING, (_, mark: ByteMark, string: string) => {
    onMark?.(mark)
    return string
  })
}
