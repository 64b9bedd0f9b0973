/** Changes the fields of JSON text. All other values keep their exact text. */
import type { JsonNode } from '#broker/serde/json-text/json-node'
import { ANY_CHILD, isIndex } from '#contract/logic/records/value-view'
import { parseEmbedded } from '../embedded-json.ts'

export interface FieldEdit {
  /** Returns the JSON that replaces a value, or null to remove it. */
  readonly replace: (node: JsonNode) => string | null
  /** The JSON for a field that an object lacks. Without it, a missing field stays missing. */
  readonly missing?: string | undefined
}

/**
 * Paths work as in filters: a name applies to each item of an array, and `*` to each child. Letter case is ignored.
 * A path also leads into JSON that is inside a string.
 */
export function editJson(
  text: string,
  root: JsonNode,
  { path, ...edit }: FieldEdit & { readonly path: readonly string[] },
): string {
  const visit = (node: JsonNode, depth: number): string | null => {
    const name = path[depth]
    if (name === undefined) return edit.replace(node)
    const isSelected = (key: string) => name === ANY_CHILD || key.toLowerCase() === name.toLowerCase()
    const isNamed = name !== ANY_CHILD && !isIndex(name)
    const source = (child: JsonNode) => text.slice(child.start, child.end)
    if (node.kind === 'array') {
      const items = node.items.map((item, index) =>
        isNamed ? visit(item, depth) : isSelected(String(index)) ? visit(item, depth + 1) : source(item),
      )
      return node.items.every((item, index) => items[index] === source(item))
        ? source(node)
        : `[${items.filter((item) => item !== null).join(',')}]`
    }
    const inner = node.kind === 'string' ? parseEmbedded(node.value) : null
    if (node.kind === 'string' && inner !== null) {
      const edited = editJson(node.value, inner, { ...edit, path: path.slice(depth) })
      return edited === node.value ? source(node) : JSON.stringify(edited)
    }
    if (node.kind !== 'object') return source(node)
    let isChanged = false
    const entries = node.entries.flatMap(({ key, keyText, value }) => {
      const json = isSelected(key) ? visit(value, depth + 1) : source(value)
      isChanged ||= json !== source(value)
      return json === null ? [] : `${keyText}:${json}`
    })
    if (
      edit.missing !== undefined &&
      name !== ANY_CHILD &&
      !node.entries.some(({ key }) => isSelected(key))
    ) {
      const json = path
        .slice(depth + 1)
        .reduceRight((inner, key) => `{${JSON.stringify(key)}:${inner}}`, edit.missing)
      isChanged = entries.push(`${JSON.stringify(name)}:${json}`) > 0
    }
    return isChanged ? `{${entries.join(',')}}` : source(node)
  }
  return text.slice(0, root.start) + (visit(root, 0) ?? 'null') + text.slice(root.end)
}

/** Replaces each string, number and boolean in a value. */
export function mapScalars(
  node: JsonNode,
  replace: (scalar: Extract<JsonNode, { kind: 'string' | 'number' | 'boolean' }>) => string,
): string {
  if (node.kind === 'null') return 'null'
  if (node.kind === 'array') return `[${node.items.map((item) => mapScalars(item, replace)).join(',')}]`
  if (node.kind !== 'object') return replace(node)
  return `{${node.entries.map(({ keyText, value }) => `${keyText}:${mapScalars(value, replace)}`).join(',')}}`
}
