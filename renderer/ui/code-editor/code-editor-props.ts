import type { Ref } from 'react'

/** A part of the text, from `start` (inclusive) to `end` (exclusive). */
export interface TextRange {
  readonly start: number
  readonly end: number
}

export interface TextProblem extends TextRange {
  readonly message: string
  /** Corrects the problem. Called when the user presses Ctrl+. or Cmd+. */
  readonly onFix?: (() => void) | undefined
}

/** An entry of the completion list. */
export interface Suggestion {
  readonly label: string
  /** Additional text on the right, for example the value of the suggested expression. */
  readonly detail: string
  readonly insertText: string
}

/** The completion entries for the text at the cursor. The selected entry replaces this text. */
export interface Suggestions extends TextRange {
  readonly items: readonly Suggestion[]
}

export interface CodeEditorHandle {
  /** Moves the cursor to a character offset, and focuses the editor. */
  goTo(offset: number): void
  /** Replaces the selection, and focuses the editor. The user can undo this. */
  insert(text: string): void
}

export interface CodeEditorProps {
  readonly ref?: Ref<CodeEditorHandle>
  readonly value: string
  /** Omit it to make the editor read-only. */
  readonly onChange?: (value: string) => void
  readonly language: 'json' | 'protobuf' | 'sql' | 'plaintext'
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
  /** A bar beside the line numbers marks the lines of this range. */
  readonly activeRange?: TextRange | undefined
  /** Inline hints. Each is shown at the end of the line that contains its character offset. */
  readonly lineHints?: readonly { readonly offset: number; readonly text: string }[]
  /** Returns paragraphs of plain text about the word under the mouse pointer. */
  readonly describe?: (word: string) => readonly string[]
  /** The editor underlines these problems and shows their messages on hover. */
  readonly problems?: readonly TextProblem[]
  /** Also shows the messages of the problems below their lines. */
  readonly hasProblemLines?: boolean
  /** The text to diff against. The editor marks added lines and shows removed lines. */
  readonly earlierValue?: string | undefined
  /** Highlighted parts of the text, such as template expressions. */
  readonly highlights?: readonly TextRange[]
  /** A JSON schema. The editor uses it to complete names and values, and shows descriptions on hover. */
  readonly textSchema?: string | undefined
  /**
   * Returns completion suggestions for the cursor position in a line. Triggered by `{` and Ctrl+Space, and in SQL by
   * typing.
   */
  readonly suggest?: (line: string, caret: number) => Suggestions | null
}
