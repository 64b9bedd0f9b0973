/** The sentences about what a rule does to one field. A plan and a result show each of them once. */
import type { ValueView } from '#broker/data'
import type { PayloadPart } from '../../decode/index.ts'

const MAX_PATH_CHARACTERS = 200

/** For a field that a rule leaves as it is. */
export function describeSuspectedField(
  field: ValueView,
  part: PayloadPart,
  rulePath: readonly string[],
): string {
  return `The field ${formatPath(field, part)} would stay readable, although the text beside it suggests that it contains ${rulePath.join('.')}. To hide it, add a rule for it.`
}

/** For a field that the masking rules of Settings hide. */
export function describeGuessedField(field: ValueView, part: PayloadPart): string {
  return `The field ${formatPath(field, part)} is masked where the text beside it matches a masking rule. To keep it, exempt it in Settings.`
}

/** For a value whose type refuses the hash that an equal value gets elsewhere. */
export function describeNarrowHash(field: ValueView, part: PayloadPart, type: string): string {
  const name = formatPath(field, part)
  return `The usual hash does not fit the type of ${name} (${type}), so this field gets another hash. A join of ${name} with a field or a key of another type will break.`
}

/** The old and the new row of a change event have the same columns. */
function formatPath({ storedPath }: ValueView, part: PayloadPart): string {
  const path = storedPath.join('.').replace(/^(?:payload(?:\.|$))?(?:(?:before|after)\.)?/, '')
  return (path === '' ? `the ${part}` : part === 'key' ? `key.${path}` : path).slice(0, MAX_PATH_CHARACTERS)
}
