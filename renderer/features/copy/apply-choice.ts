import type { Choice } from '#contract/errors'
import { FileSource } from '#contract/kafka/copy'
import { applyWriteChoice } from '#logic/copies/apply-choice'
import type { CopyDraft } from '../../domain/copy/copy-draft.ts'

/** Returns the change of the form for a choice from the refusal of its plan. */
export function applyChoice(draft: CopyDraft, choice: Choice): Partial<CopyDraft> {
  if (choice.option === 'caseSensitive') return { isCaseSensitive: true }
  // Masking runs before a function, because a function can move a value away from the name by which masking finds it.
  if (choice.option === 'maskingRules') {
    const scriptIndex = draft.rules.findIndex(({ action }) => action === 'script')
    const rule = { action: 'maskingRules', part: '', text: '' } as const
    return { rules: draft.rules.toSpliced(scriptIndex < 0 ? draft.rules.length : scriptIndex, 0, rule) }
  }
  const change = applyWriteChoice({ allow: draft.allow, target: draft.topicTarget }, choice)
  return change === null
    ? { file: applyFileChoice(draft.file, choice) }
    : {
        allow: change.allow,
        topicTarget: change.target,
        fileTarget: { ...draft.fileTarget, ignoreRules: change.target.ignoreRules },
      }
}

function applyFileChoice(file: FileSource, { option, value }: Choice): FileSource {
  const column = String(value)
  const end = column.lastIndexOf('=')
  const name = column.slice(0, end)
  const types = [
    ...(file.types ?? []).filter((other) => other.name !== name),
    { name, type: column.slice(end + 1) },
  ]
  return FileSource.parse({ ...file, ...(option === 'columnType' ? { types } : { [option]: value }) })
}
