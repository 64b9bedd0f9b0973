import { FileSource } from '#contract/copy'
import type { Choice } from '#contract/errors'

/** Returns the file with a choice from the refusal of its plan. */
export function applyChoice(file: FileSource, { option, value }: Choice): FileSource {
  const column = String(value)
  const end = column.lastIndexOf('=')
  const name = column.slice(0, end)
  const types = [
    ...(file.types ?? []).filter((other) => other.name !== name),
    { name, type: column.slice(end + 1) },
  ]
  return FileSource.parse({ ...file, ...(option === 'columnType' ? { types } : { [option]: value }) })
}
