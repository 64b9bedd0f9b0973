/** Replaces the characters in the range [start, end). */
export interface TextEdit {
  readonly start: number
  readonly end: number
  readonly text: string
}

/** Applies edits that do not overlap. All positions refer to the original text. */
export function applyEdits(text: string, edits: readonly TextEdit[]): string {
  const sortedEdits = edits.toSorted((a, b) => a.start - b.start || a.end - b.end)
  const parts = sortedEdits.map(
    (edit, index) => text.slice(sortedEdits[index - 1]?.end ?? 0, edit.start) + edit.text,
  )
  return parts.join('') + text.slice(sortedEdits.at(-1)?.end ?? 0)
}
