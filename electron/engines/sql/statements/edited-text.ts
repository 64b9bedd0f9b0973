import type { SqlSpan } from '#logic/sql/sql-text'

/**
 * A rewritten SQL statement. `originalOffset` maps its positions to the original text, so that errors point to what the
 * user wrote.
 */
export interface EditedText {
  readonly text: string
  readonly originalOffset: (offset: number) => number
}

/** Applies text edits. The edited ranges must not overlap. */
export function editText(source: EditedText, edits: readonly SqlSpan[]): EditedText {
  const sortedEdits = edits.toSorted((a, b) => a.start - b.start)
  return {
    text: sortedEdits.reduceRight(
      (text, edit) => text.slice(0, edit.start) + edit.text + text.slice(edit.end),
      source.text,
    ),
    originalOffset: (offset) => {
      let position = offset
      for (const { start, end, text } of sortedEdits) {
        if (position < start + text.length) return source.originalOffset(Math.min(position, start))
        position += end - start - text.length
      }
      return source.originalOffset(position)
    },
  }
}

/** Converts a UTF-8 byte offset to a character offset in `text`. DuckDB reports positions in bytes. */
export function byteToCharOffset(text: string, byteOffset: number): number {
  return Buffer.from(text).toString('utf8', 0, byteOffset).length
}
