/**
 * Returns the start index of each line. Lines longer than `maxCharacters` are wrapped, but never inside a surrogate
 * pair.
 */
export function findLineStarts(text: string, maxCharacters: number): readonly number[] {
  const starts: number[] = []
  let start = 0
  let lineEnd = 0
  while (start < text.length) {
    starts.push(start)
    // Searches for the end of each line only once, even if the line is split into many parts.
    if (start >= lineEnd) lineEnd = endOfLine(text, start)
    start = lineEnd - start > maxCharacters ? splitPosition(text, start + maxCharacters) : lineEnd
  }
  return starts.length === 0 ? [0] : starts
}

/** Returns `end`, or `end - 1` if splitting the text at `end` would break a surrogate pair. */
function splitPosition(text: string, end: number): number {
  const lastCharCode = text.charCodeAt(end - 1)
  return lastCharCode >= 0xd800 && lastCharCode < 0xdc00 ? end - 1 : end
}

/** Returns the index after the line break, or the end of the text. */
function endOfLine(text: string, start: number): number {
  const newline = text.indexOf('\n', start)
  return newline < 0 ? text.length : newline + 1
}
