import { getJsonProperty, type JsonNode, parseJsonNode } from '../../../../data/index.ts'
import type { ReferencedSchema } from '../../../../data/serde/index.ts'
import { applyEdits, type TextEdit } from '../../text-edit.ts'
import { namespaceOf, walkAvroNames } from './avro-outline.ts'

/** Inlines the referenced types into an Avro schema (`format=resolved`). Each type is defined at its first use. */
export function resolveReferences(schema: string, references: readonly ReferencedSchema[]): string {
  const definitions = new Map<string, string>()
  for (const { text } of references)
    for (const { role, fullName, node } of walkAvroNames(parseJsonNode(text)))
      if (role !== 'use' && role !== 'field') definitions.set(fullName, withNamespace(text, node, fullName))
  const definedNames = new Set<string>()
  const inlineTypes = (text: string): string => {
    const edits: TextEdit[] = []
    for (const { role, fullName, node } of walkAvroNames(parseJsonNode(text))) {
      const { start, end } = node
      if (role === 'field' || start < (edits.at(-1)?.end ?? 0)) continue
      if (role === 'use') {
        // A short name can also refer to a type without a namespace.
        const isKnown = definedNames.has(fullName) || definitions.has(fullName)
        const name = isKnown || node.kind !== 'string' ? fullName : node.value
        const definition = definitions.get(name)
        if (definition !== undefined && !definedNames.has(name))
          edits.push({ start, end, text: inlineTypes(definition) })
      } else if (definedNames.has(fullName)) edits.push({ start, end, text: JSON.stringify(fullName) })
      else definedNames.add(fullName)
    }
    return applyEdits(text, edits)
  }
  return inlineTypes(schema)
}

/**
 * Returns the text of a type definition with an explicit namespace. Otherwise, the definition would inherit the
 * namespace of the schema into which it is inlined.
 */
function withNamespace(text: string, node: JsonNode, fullName: string): string {
  const namespaceProperty =
    getJsonProperty(node, 'namespace') === undefined ? `,"namespace":"${namespaceOf(fullName)}"` : ''
  return `${text.slice(node.start, node.end - 1)}${namespaceProperty}}`
}
