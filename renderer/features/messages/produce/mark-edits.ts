/** Says where the value in the editor differs from the copied one. */

import type { JsonEdit } from '#broker/data'
import type { CodeEditorProps } from '../../../ui/code-editor/code-editor-props.ts'
import { indentForEditor, isEdited, type PayloadDraft } from './draft.ts'
import { looksLikeJson } from './json-problem.ts'
import { restoreLayout } from './restore-layout.ts'

/** The editor searches the whole text for the place of each mark. */
const MAX_MARKS = 200

/** A longer former value would push the lines below it out of view. */
const MAX_HINT_CHARACTERS = 80

export interface EditMarks {
  /** For example `1 field changed`. */
  readonly summary: string
  readonly editor: Pick<CodeEditorProps, 'changedRanges' | 'lineHints' | 'diffBaseText'>
}

export function markEdits(draft: PayloadDraft): EditMarks {
  if (draft.source === undefined || draft.mode !== 'text' || draft.text === '')
    return { summary: '', editor: {} }
  const { edits } = restoreLayout(draft)
  if (edits === null) {
    // Half-typed JSON would differ from its source in every line.
    const editor = looksLikeJson(draft.source.text)
      ? {}
      : { diffBaseText: indentForEditor(draft.source.text) }
    return { summary: isEdited(draft) ? 'Changed' : 'Unchanged', editor }
  }
  const marked = edits.slice(0, MAX_MARKS)
  return {
    summary:
      edits.length === 0 ? 'Unchanged' : `${edits.length} ${edits.length === 1 ? 'field' : 'fields'} changed`,
    editor: {
      changedRanges: marked.filter(({ kind }) => kind !== 'removed'),
      lineHints: marked.map((edit) => ({ offset: edit.start, text: describeEdit(edit) })),
    },
  }
}

function describeEdit({ kind, before }: JsonEdit): string {
  if (kind === 'added' || kind === 'moved') return kind
  const start = before.slice(0, MAX_HINT_CHARACTERS).replaceAll(/[\t\r\n]\s*/g, ' ')
  return `${kind === 'changed' ? 'was' : 'removed'} ${start}${before.length > MAX_HINT_CHARACTERS ? '…' : ''}`
}
