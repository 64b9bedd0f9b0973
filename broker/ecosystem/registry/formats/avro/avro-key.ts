/** Gives all spellings of an Avro schema one key. A serializer sends the schema as its library prints it, not as the file has it. */

import { getJsonProperty, type JsonNode, PayloadError, parseJsonNode } from '../../../../data/index.ts'
import { PRIMITIVES, toFullName } from '../../../../data/serde/index.ts'
import { withPlainEscapes } from '../normalize-json.ts'
import { namespaceOf, walkAvroNames } from './avro-outline.ts'

/** Libraries do not print these attributes, because they have their default values. */
const DEFAULT_ATTRIBUTES: ReadonlySet<string> = new Set(['"aliases":[]', '"order":"ascending"'])

/**
 * Returns the schema as JSON with sorted attributes and full names. Unlike Avro's Parsing Canonical Form, it keeps docs,
 * defaults, aliases and properties. `compactText` must be a valid schema, given the types in `referencedNames`.
 */
export function toAvroKey(compactText: string, referencedNames: readonly string[]): string {
  const text = withPlainEscapes(compactText)
  const definedNames = new Set(referencedNames)
  const textOf = ({ start, end }: JsonNode) => text.slice(start, end)
  const writeList = (node: JsonNode, write: (item: JsonNode) => string) =>
    node.kind === 'array' ? `[${node.items.map(write).join()}]` : textOf(node)

  /** An attribute for which `write` returns null is left out. */
  const writeObject = (node: JsonNode, write: (key: string, value: JsonNode) => string | null) => {
    if (node.kind !== 'object') return textOf(node)
    const attributes = [...new Map(node.entries.map(({ key, value }) => [key, value]))].flatMap(
      ([key, value]) => {
        const valueText = write(key, value)
        return valueText === null ? [] : [`${JSON.stringify(key)}:${valueText}`]
      },
    )
    return `{${attributes
      .filter((attribute) => !DEFAULT_ATTRIBUTES.has(attribute))
      .sort()
      .join()}}`
  }

  const writeType = (node: JsonNode, namespace: string): string => {
    if (node.kind === 'array') return writeList(node, (branch) => writeType(branch, namespace))
    if (node.kind === 'string') {
      // A short name can also refer to a type without a namespace.
      const fullName = toFullName(node.value, namespace)
      const isPrimitive = PRIMITIVES.some((name) => name === node.value)
      return JSON.stringify(!isPrimitive && definedNames.has(fullName) ? fullName : node.value)
    }
    const type = getJsonProperty(node, 'type')
    if (node.kind !== 'object' || type === undefined) return textOf(node)
    if (node.entries.length === 1) return writeType(type, namespace)
    const [first] = walkAvroNames(node, namespace)
    if (first?.node === node) return writeDefinition(node, first.fullName, first.role === 'record')
    const kind = type.kind === 'string' ? type.value : ''
    const childKey = kind === 'array' ? 'items' : kind === 'map' ? 'values' : 'type'
    return writeObject(node, (key, value) => (key === childKey ? writeType(value, namespace) : textOf(value)))
  }

  const writeDefinition = (node: JsonNode, fullName: string, isRecord: boolean) => {
    definedNames.add(fullName)
    const namespace = namespaceOf(fullName)
    const writeAlias = (alias: JsonNode) =>
      alias.kind === 'string' ? JSON.stringify(toFullName(alias.value, namespace)) : textOf(alias)
    const writeField = (field: JsonNode) =>
      writeObject(field, (key, value) => (key === 'type' ? writeType(value, namespace) : textOf(value)))
    return writeObject(node, (key, value) => {
      if (key === 'namespace') return null
      if (key === 'name') return JSON.stringify(fullName)
      if (key === 'aliases') return writeList(value, writeAlias)
      return key === 'fields' && isRecord ? writeList(value, writeField) : textOf(value)
    })
  }

  try {
    return writeType(parseJsonNode(text, { allowsDuplicateKeys: true }), '')
  } catch (error) {
    // A property is nested too deeply for the parser. Such a schema equals only its own text.
    if (error instanceof PayloadError) return text
    throw error
  }
}
