/** Returns the line and column of a character offset. Both are 1-based. Supports all types of line endings. */
export function positionAt(
  text: string,
  offset: number,
): { readonly lineNumber: number; readonly column: number } {
  const textBeforeOffset = text.slice(0, offset)
  const lines = textBeforeOffset.split(/\r\n|\r|\n/)
  return { lineNumber: lines.length, column: (lines.at(-1)?.length ?? 0) + 1 }
}
