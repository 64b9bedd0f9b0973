/**
 * Preserves mixed line endings. Monaco normalizes the whole text to one line ending, so without this class an edit
 * would also change the endings of all other lines.
 */

/** One edit in a Monaco change event: `text` replaces the content of `range`. The first line is 1. */
export interface ContentChange {
  readonly range: { readonly startLineNumber: number; readonly endLineNumber: number }
  readonly text: string
}

const LINE_ENDING = /\r\n|\r|\n/g

export class LineEndings {
  /** The line endings of all lines except the last line. */
  #endings: string[]
  /** The line ending for inserted lines. It is copied from the first line. */
  readonly #defaultEnding: string

  constructor(text: string) {
    this.#endings = text.match(LINE_ENDING) ?? []
    this.#defaultEnding = this.#endings[0] ?? '\n'
  }

  /** Applies changes in the order that Monaco reports them: from the end of the text to its start. */
  apply(changes: readonly ContentChange[]): void {
    for (const { range, text } of changes) {
      const addedEndings = (text.match(LINE_ENDING) ?? []).map(() => this.#defaultEnding)
      const removedCount = range.endLineNumber - range.startLineNumber
      this.#endings.splice(range.startLineNumber - 1, removedCount, ...addedEndings)
    }
  }

  /** Returns the text of the editor with the original line endings. */
  restore(text: string): string {
    let lineIndex = 0
    return text.replace(LINE_ENDING, (ending) => this.#endings[lineIndex++] ?? ending)
  }
}
