/** Converts a JSON Schema to a graph of `SchemaNode` objects, which the compatibility rules compare. */

import {
  entriesOf,
  InvalidSchemaError,
  isJsonObject,
  isModernDraft,
  isValidPattern,
  type JsonObject,
  type SchemaDocuments,
  type SchemaLocation,
} from '../../../../data/serde/index.ts'
import type { SchemaNode, SchemaShape } from './schema-node.ts'
import { createPart, splitIntoParts } from './schema-parts.ts'
import { SubschemaReader } from './subschema-reader.ts'

type MutableNode = { -readonly [Key in keyof SchemaNode]: SchemaNode[Key] }

const REFERENCE_KEYWORDS = ['$ref']
const MODERN_REFERENCE_KEYWORDS = ['$ref', '$dynamicRef', '$recursiveRef']

/** The placeholder shape of a node that `load` has not processed yet. */
const PENDING_SHAPE: SchemaShape = { kind: 'any' }

/**
 * Loads one schema and all schemas that it refers to. The loader uses a list of pending nodes instead of recursion,
 * because references can form chains of any length.
 */
export class SchemaLoader {
  /** The location of each loaded schema, by pointer. */
  readonly locations = new Map<string, SchemaLocation>()
  readonly #documents: SchemaDocuments
  readonly #nodes = new Map<JsonObject, MutableNode>()
  readonly #pendingNodes: { readonly node: MutableNode; readonly location: SchemaLocation }[] = []

  constructor(documents: SchemaDocuments) {
    this.#documents = documents
  }

  /** @throws InvalidSchemaError for an unresolved reference, a reference cycle or an invalid pattern. */
  load(): SchemaNode {
    const root = this.#getOrCreateNode(this.#documents.root)
    for (
      let pendingNode = this.#pendingNodes.pop();
      pendingNode !== undefined;
      pendingNode = this.#pendingNodes.pop()
    ) {
      assertValidPatterns(pendingNode.node)
      this.#setShape(pendingNode.node, pendingNode.location)
    }
    shortenReferenceChains(this.#nodes.values())
    return root
  }

  readonly #getOrCreateNode = (location: SchemaLocation): SchemaNode => {
    const { json, pointer } = location
    if (!isJsonObject(json)) return createPart(pointer, {}, { kind: json === false ? 'never' : 'any' })
    const cachedNode = this.#nodes.get(json)
    if (cachedNode !== undefined) return cachedNode
    const node: MutableNode = { pointer, keywords: json, hasDefault: false, shape: PENDING_SHAPE }
    this.#nodes.set(json, node)
    this.locations.set(pointer, location)
    this.#pendingNodes.push({ node, location })
    return node
  }

  #setShape(node: MutableNode, location: SchemaLocation): void {
    const { draft } = location.document
    const reader = new SubschemaReader(location, this.#getOrCreateNode)
    const referenceParts = this.#referenceParts(node, location)
    // Before draft 2019-09, the sibling keywords of `$ref` have no effect.
    const usesOtherKeywords = referenceParts.length === 0 || reader.isModernDraft
    const parts = usesOtherKeywords
      ? [...referenceParts, ...splitIntoParts({ ...node, draft, reader })]
      : referenceParts
    const [firstPart] = parts
    if (firstPart === undefined) return
    node.shape =
      parts.length === 1
        ? firstPart.shape
        : { kind: 'combined', criterion: 'allOf', members: parts, isImplicit: reader.isModernDraft }
    const { default: defaultValue } = node.keywords
    // As in Confluent's registry, `"default": null` is a default value only before draft 2019-09.
    const hasDefault = defaultValue !== undefined && (defaultValue !== null || !reader.isModernDraft)
    node.hasDefault = hasDefault && node.shape.kind !== 'reference'
  }

  #referenceParts({ pointer, keywords }: SchemaNode, location: SchemaLocation): SchemaNode[] {
    const isModern = isModernDraft(location.document.draft)
    return (isModern ? MODERN_REFERENCE_KEYWORDS : REFERENCE_KEYWORDS).flatMap((keyword) => {
      const reference = keywords[keyword]
      if (typeof reference !== 'string') return []
      const target = this.#getOrCreateNode(this.#documents.resolve(reference, location))
      return [createPart(pointer, { [keyword]: reference }, { kind: 'reference', target })]
    })
  }
}

function assertValidPatterns({ pointer, keywords }: SchemaNode): void {
  const propertyPatterns = entriesOf(keywords.patternProperties).map(([name]) => name)
  const patterns =
    typeof keywords.pattern === 'string' ? [keywords.pattern, ...propertyPatterns] : propertyPatterns
  const invalidPattern = patterns.find((pattern) => !isValidPattern(pattern))
  if (invalidPattern === undefined) return
  throw new InvalidSchemaError(
    `${pointer || 'The schema'} has an invalid regular expression: ${invalidPattern}`,
  )
}

/** Points each reference directly at its final target. */
function shortenReferenceChains(nodes: Iterable<MutableNode>): void {
  const shortenedNodes = new Set<SchemaNode>()
  for (const chainStart of nodes) {
    if (chainStart.shape.kind !== 'reference') continue
    const chain = new Set<MutableNode>()
    let chainEnd: MutableNode = chainStart
    while (chainEnd.shape.kind === 'reference' && !shortenedNodes.has(chainEnd)) {
      if (chain.has(chainEnd)) {
        throw new InvalidSchemaError(
          `${chainEnd.pointer || 'The schema'} refers to itself: its references form a cycle.`,
        )
      }
      chain.add(chainEnd)
      chainEnd = chainEnd.shape.target
    }
    const target = chainEnd.shape.kind === 'reference' ? chainEnd.shape.target : chainEnd
    for (const node of chain) {
      node.shape = { kind: 'reference', target }
      shortenedNodes.add(node)
    }
  }
}
