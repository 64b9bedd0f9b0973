import type { Ref } from 'react'

/** A part of the text, from `start` (inclusive) to `end` (exclusive). */
export interface TextRange {
  readonly start: number
  readonly end: number
}

export interface TextProblem extends TextRange {
  readonly message: string
  readonly isWarning?: boolean
  /** Applies a quick fix for the problem. Called when the user presses `Ctrl+.` or `Cmd+.`. */
  readonly onFix?: (() => void) | undefined
}

/** An entry of the completion list. */
export interface Suggestion {
  readonly label: string
  /** Additional text to the right of the label, for example the value of the suggested expression. */
  readonly detail: string
  readonly insertText: string
}

/** The completion entries at the cursor. The entry that the user selects replaces the text from `start` to `end`. */
export interface Suggestions extends TextRange {
  readonly items: readonly Suggestion[]
}

export interface CodeEditorHandle {
  /** Moves the cursor to a character offset, and focuses the editor. */
  goTo(offset: number): void
  /** Replaces the selection with `text`, and focuses the editor. The user can undo the edit. */
  insert(text: string): void
}

export interface CodeEditorProps {
  readonly ref?: Ref<CodeEditorHandle>
  readonly value: string
  /** Omit this prop to make the editor read-only. */
  readonly onChange?: (value: string) => void
  readonly language: 'json' | 'javascript' | 'protobuf' | 'sql' | 'yaml' | 'plaintext'
  /** The accessible name of the editor. */
  readonly label: string
  /** Height in px. By default, the editor fills its parent element. */
  readonly height?: number
  readonly placeholder?: string
  readonly wrapsLines?: boolean
  readonly hidesLineNumbers?: boolean
  /** Called when the user presses Ctrl+Enter or Cmd+Enter. */
  readonly onSubmit?: () => void
  readonly onSelectionChange?: (selection: TextRange) => void
  /** The editor draws a bar next to the line numbers of this range. */
  readonly activeRange?: TextRange | undefined
  /** Inline hints. Each is shown at the end of the line that contains its character offset. */
  readonly lineHints?: readonly { readonly offset: number; readonly text: string }[]
  /** Returns paragraphs of plain text about the word under the mouse pointer. */
  readonly describe?: (word: string) => readonly string[]
  /** The editor underlines these problems and shows their messages on hover. */
  readonly problems?: readonly TextProblem[]
  /** If true, each problem's message is also shown inline, below the line that has the problem. */
  readonly showsInlineProblems?: boolean
  /** The text to diff against. The editor marks added lines and shows removed lines. */
  readonly diffBaseText?: string | undefined
  /** The lines of these ranges are marked as changed. */
  readonly changedRanges?: readonly TextRange[]
  /** Highlighted parts of the text, such as template placeholders. */
  readonly highlights?: readonly TextRange[]
  /** A JSON schema for the text. The editor uses it to complete names and values, and shows descriptions on hover. */
  readonly textSchema?: string | undefined
  /**
   * Returns completion suggestions for the cursor position in a line. Called when the user types `{` or presses
   * Ctrl+Space. In SQL and YAML, it is called while the user types. The first line has the index 0.
   */
  readonly suggest?: (
    line: string,
    caret: number,
    text: { readonly lines: readonly string[]; readonly lineIndex: number },
  ) => Suggestions | null | Promise<Suggestions>
}
