/** Indentation in the editor does not change a record, and an unchanged text is sent as its stored bytes. */
import { type JsonEdit, keepLayout } from '#broker/data'
import { parseTemplate } from '#logic/producing/template'
import { canIndentXml, unindentXml } from '#logic/records/xml-text'
import { BYTE_ORDER_MARK, looksLikeJson, replaceTemplates, withoutMark } from './json-problem.ts'

export interface RestoredText {
  readonly text: string
  /** Null unless the source and the text are JSON. */
  readonly edits: readonly JsonEdit[] | null
}

interface EditedText {
  readonly text: string
  readonly source?: { readonly text: string } | undefined
}

/** The marks, the plan and the record all need the result after each keystroke. */
let lastResult: { readonly source: string; readonly text: string; readonly restored: RestoredText } | null =
  null

/** Returns the text to send: the copied one, with the user's edits. Its template values are not filled in. */
export function restoreLayout({ text, source }: EditedText): RestoredText {
  if (source === undefined || text === '') return { text, edits: null }
  if (lastResult?.text === text && lastResult.source === source.text) return lastResult.restored
  const original = withoutMark(source.text)
  const kept = looksLikeJson(original)
    ? (keepLayout(original, text) ?? keepLayout(original, text, replaceTemplates(text, parseTemplate(text))))
    : null
  const mark = original === source.text || text === source.text ? '' : BYTE_ORDER_MARK
  const restored = {
    text: mark + (kept?.text ?? (canIndentXml(original) ? unindentXml(text) : text)),
    edits: kept?.edits ?? null,
  }
  lastResult = { source: source.text, text, restored }
  return restored
}
