import type { SqlSpan } from '#contract/sql-text'

/** A rewritten statement. It maps positions back, so that errors point to the text that the user wrote. */
export interface EditedText {
  readonly text: string
  readonly originalOffset: (offset: number) => number
}

/** Replaces ranges that do not overlap. */
export function editText(source: EditedText, edits: readonly SqlSpan[]): EditedText {
  const sorted = edits.toSorted((a, b) => a.start - b.start)
  return {
    text: sorted.reduceRight(
      (text, edit) => text.slice(0, edit.start) + edit.text + text.slice(edit.end),
      source.text,
    ),
    originalOffset: (offset) => {
      let at = offset
      for (const { start, end, text } of sorted) {
        if (at < start + text.length) return source.originalOffset(Math.min(at, start))
        at += end - start - text.length
      }
      return source.originalOffset(at)
    },
  }
}

/** Converts a position in UTF-8 bytes, as DuckDB reports it, to an index of the text. */
export function offsetOfByte(text: string, position: number): number {
  return Buffer.from(text).toString('utf8', 0, position).length
}
