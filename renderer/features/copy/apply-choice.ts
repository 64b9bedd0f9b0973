import { FileSource } from '#contract/copy'
import type { Choice } from '#contract/errors'
import { applyWriteChoice } from '#contract/logic/copies/apply-choice'
import type { CopyDraft } from '../../domain/copy/copy-draft.ts'

/** Returns the change of the form for a choice from the refusal of its plan. */
export function applyChoice(draft: CopyDraft, choice: Choice): Partial<CopyDraft> {
  const change = applyWriteChoice({ allow: draft.allow, target: draft.topicTarget }, choice)
  return change === null
    ? { file: applyFileChoice(draft.file, choice) }
    : { allow: change.allow, topicTarget: change.target }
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
