/**
 * A field of bytes is shown as a string. If that string would be read as other bytes, a mark says what it is: `{"@utf8": "PAID"}`
 * is a text, although `PAID` is also Base64. Paths pass through a mark as through the wrapper of a union (ADR 43).
 */

/** Before a text, a UUID of 16 bytes, and bytes in the notation of their format. */
export const BYTE_MARKS = ['@utf8', '@uuid', '@bytes'] as const
/** The only name in the object around a marked string. */
export type ByteMark = (typeof BYTE_MARKS)[number]

const MARKED_STRING = /\{"@(?:utf8|uuid|bytes)":("[^"\\]*(?:\\.[^"\\]*)*")\}/g

/** Returns a decoder's text with plain strings, for a reader that follows no paths. Encode the result only inside `withSourceForms`. */
export function removeByteMarks(text: string): string {
  return text.includes('@') ? text.replace(MARKED_STRING, '$1') : text
}
