import type { CompatibilityProblem } from '#contract/kafka/schemas'
import type { JsonNode } from '../../../lib/json-lossless.ts'
import { tokenRangeAt } from '../text-range.ts'

/** Puts the name of its field before a message of Avro that names only types. `root` is the parsed `text` of the draft. */
export function nameField(
  { message, position }: Pick<CompatibilityProblem, 'message' | 'position'>,
  { text, root }: { readonly text: string; readonly root: JsonNode },
): string {
  const name = position === null ? null : findFieldAt(root, tokenRangeAt(text, position).start, false)
  return name === null || message.split(/\W+/).includes(name) ? message : `${name}: ${message}`
}

/** Returns the name of the innermost field around the offset. */
function findFieldAt(node: JsonNode, offset: number, isField: boolean): string | null {
  const isAround = ({ start, end }: JsonNode) => start <= offset && offset < end
  if (node.kind === 'array') {
    const item = node.items.find(isAround)
    return item === undefined ? null : findFieldAt(item, offset, isField)
  }
  if (node.kind !== 'object') return null
  const entry = node.entries.find(({ value }) => isAround(value))
  const innerName = entry === undefined ? null : findFieldAt(entry.value, offset, entry.key === 'fields')
  const name = node.entries.find(({ key }) => key === 'name')?.value
  return innerName ?? (isField && name?.kind === 'string' ? name.value : null)
}
