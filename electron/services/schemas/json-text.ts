/** Reads the JSON text of a schema as a tree with positions. */

import { getJsonProperty, type JsonNode, parseJsonNode } from '#broker/data'
import { blankComments } from '#broker/data/serde'

/** Parses the text of a schema, which may contain comments. @throws PayloadError. */
export function parseJsonText(text: string): JsonNode {
  return parseJsonNode(blankComments(text), { allowsDuplicateKeys: true })
}

/** Returns the values of an object, or the items of an array. */
export function childrenOf(node: JsonNode): readonly JsonNode[] {
  if (node.kind === 'object') return node.entries.map(({ value }) => value)
  return node.kind === 'array' ? node.items : []
}

/** Returns the `name` property of an object, or null if it is missing or not a string. */
export function nameOf(node: JsonNode | null): string | null {
  const name = node === null ? undefined : getJsonProperty(node, 'name')
  return name?.kind === 'string' ? name.value : null
}

/** Splits a JSON pointer such as `/fields/2`. */
export function splitJsonPointer(pointer: string): readonly string[] {
  return pointer
    .split('/')
    .slice(1)
    .filter((segment) => segment !== '')
    .map((segment) => segment.replaceAll('~1', '/').replaceAll('~0', '~'))
}
