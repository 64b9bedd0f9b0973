/** Finds lines in bytes, without making a text of each. */

export const LINE_FEED = 10
const CARRIAGE_RETURN = 13

/** The line is `start` to `end`, without its line break. The next one begins at `next`. */
export type LineRange = Readonly<Record<'start' | 'end' | 'next', number>>

/** Ignores the bytes after the last line feed. */
export function findLines(bytes: Buffer): LineRange[] {
  const lines: LineRange[] = []
  for (let start = 0, end = bytes.indexOf(LINE_FEED); end >= 0; end = bytes.indexOf(LINE_FEED, start)) {
    lines.push({ start, end: bytes[end - 1] === CARRIAGE_RETURN ? end - 1 : end, next: end + 1 })
    start = end + 1
  }
  return lines
}
