/** Converts a schema to nodes for the compatibility rules. */

import { isModernDraft } from '../../../serde/json/schema-draft.ts'
import { InvalidSchemaError } from '../../../serde/schema-source.ts'
import { entriesOf, isJsonObject, type JsonObject } from './json-reader.ts'
import { isValidPattern } from './property-pattern.ts'
import type { SchemaDocuments, SchemaLocation } from './schema-documents.ts'
import type { SchemaNode, SchemaShape } from './schema-node.ts'
import { partOf, partsOf } from './schema-parts.ts'
import { SubschemaReader } from './subschema-reader.ts'

type MutableNode = { -readonly [Key in keyof SchemaNode]: SchemaNode[Key] }

const REFERENCE_KEYWORDS = ['$ref']
const MODERN_REFERENCE_KEYWORDS = ['$ref', '$dynamicRef', '$recursiveRef']

/** A placeholder until `load` processes the node. */
const PENDING_SHAPE: SchemaShape = { kind: 'any' }

/**
 * Loads one schema with all schemas that it refers to. It uses a list of pending nodes instead of recursion, because
 * references can form chains of any length.
 */
export class SchemaLoader {
  readonly #documents: SchemaDocuments
  readonly #nodes = new Map<JsonObject, MutableNode>()
  readonly #pending: { readonly node: MutableNode; readonly location: SchemaLocation }[] = []

  constructor(documents: SchemaDocuments) {
    this.#documents = documents
  }

  /** @throws InvalidSchemaError for an unresolved reference, a reference cycle or an invalid pattern. */
  load(): SchemaNode {
    const root = this.#nodeAt(this.#documents.root)
    for (let next = this.#pending.pop(); next !== undefined; next = this.#pending.pop()) {
      assertValidPatterns(next.node)
      this.#setShape(next.node, next.location)
    }
    shortenReferenceChains(this.#nodes.values())
    return root
  }

  readonly #nodeAt = (location: SchemaLocation): SchemaNode => {
    const { json, pointer } = location
    if (!isJsonObject(json)) return partOf(pointer, {}, { kind: json === false ? 'never' : 'any' })
    const cachedNode = this.#nodes.get(json)
    if (cachedNode !== undefined) return cachedNode
    const node: MutableNode = { pointer, keywords: json, hasDefault: false, shape: PENDING_SHAPE }
    this.#nodes.set(json, node)
    this.#pending.push({ node, location })
    return node
  }

  #setShape(node: MutableNode, location: SchemaLocation): void {
    const { draft } = location.document
    const reader = new SubschemaReader(location, this.#nodeAt)
    const references = this.#referenceParts(node, location)
    // Before draft 2019-09, the other keywords beside `$ref` have no effect.
    const hasOtherParts = references.length === 0 || reader.isModern
    const parts = hasOtherParts ? [...references, ...partsOf({ ...node, draft, reader })] : references
    const [first] = parts
    if (first === undefined) return
    node.shape =
      parts.length === 1
        ? first.shape
        : { kind: 'combined', criterion: 'allOf', members: parts, isUnwrapped: reader.isModern }
    const { default: defaultValue } = node.keywords
    // As in Confluent's registry, `"default": null` is a default value only before draft 2019-09.
    const hasDefault = defaultValue !== undefined && (defaultValue !== null || !reader.isModern)
    node.hasDefault = hasDefault && node.shape.kind !== 'reference'
  }

  #referenceParts({ pointer, keywords }: SchemaNode, location: SchemaLocation): SchemaNode[] {
    const isModern = isModernDraft(location.document.draft)
    return (isModern ? MODERN_REFERENCE_KEYWORDS : REFERENCE_KEYWORDS).flatMap((keyword) => {
      const reference = keywords[keyword]
      if (typeof reference !== 'string') return []
      const target = this.#nodeAt(this.#documents.resolve(reference, location))
      return [partOf(pointer, { [keyword]: reference }, { kind: 'reference', target })]
    })
  }
}

function assertValidPatterns({ pointer, keywords }: SchemaNode): void {
  const names = entriesOf(keywords.patternProperties).map(([name]) => name)
  const patterns = typeof keywords.pattern === 'string' ? [keywords.pattern, ...names] : names
  const invalid = patterns.find((pattern) => !isValidPattern(pattern))
  if (invalid === undefined) return
  throw new InvalidSchemaError(`${pointer || 'The schema'} has an invalid regular expression: ${invalid}`)
}

/** Points each reference directly at its final target. */
function shortenReferenceChains(nodes: Iterable<MutableNode>): void {
  const shortened = new Set<SchemaNode>()
  for (const start of nodes) {
    if (start.shape.kind !== 'reference') continue
    const chain = new Set<MutableNode>()
    let end: MutableNode = start
    while (end.shape.kind === 'reference' && !shortened.has(end)) {
      if (chain.has(end)) {
        throw new InvalidSchemaError(
          `${end.pointer || 'The schema'} refers to itself: its references form a loop.`,
        )
      }
      chain.add(end)
      end = end.shape.target
    }
    const target = end.shape.kind === 'reference' ? end.shape.target : end
    for (const node of chain) {
      node.shape = { kind: 'reference', target }
      shortened.add(node)
    }
  }
}
