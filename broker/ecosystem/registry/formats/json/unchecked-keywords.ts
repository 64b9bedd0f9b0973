/** Finds the changed keywords that restrict data, but that the compatibility rules do not compare. */
import {
  childAt,
  InvalidSchemaError,
  isJsonObject,
  isModernDraft,
  type SchemaDocuments,
  type SchemaLocation,
  sortedJson,
} from '../../../../data/serde/index.ts'
import type { SchemaNode, SchemaShape } from './schema-node.ts'

/** Where the nodes of one schema come from. */
export interface SchemaOrigin {
  readonly documents: SchemaDocuments
  /** By pointer. The parts of a schema share its pointer, so they find all of its keywords here. */
  readonly locations: ReadonlyMap<string, SchemaLocation>
}

/** A node of a schema, with the origin of that schema. */
export interface LocatedNode {
  readonly node: SchemaNode
  readonly origin: SchemaOrigin
}

const ANNOTATIONS = new Set(['title', 'description', '$comment'])
const TEXT_KEYWORDS = ['format', 'contentEncoding', 'contentMediaType', 'contentSchema']
const CONDITION_KEYWORDS = ['if', 'then', 'else']

/** Returns the keywords that `next` adds or changes. A removed keyword allows more data, so it does not count. */
export function findUncheckedKeywords(previous: LocatedNode, next: LocatedNode): readonly string[] {
  const location = next.origin.locations.get(next.node.pointer)
  if (location === undefined) return []
  return listKeywords(next.node.shape, location).filter(
    (keyword) =>
      childAt(location, keyword) !== undefined && contentOf(previous, keyword) !== contentOf(next, keyword),
  )
}

/** Includes the keywords of other drafts, because some validators apply them. */
function listKeywords({ kind }: SchemaShape, { document: { draft } }: SchemaLocation): readonly string[] {
  if (kind === 'combined') return []
  if (kind === 'not') return ['not']
  const isModern = isModernDraft(draft)
  const keywords = draft === 'draft-04' ? ['const'] : []
  if (kind === 'condition' || draft === 'draft-04' || draft === 'draft-06')
    keywords.push(...CONDITION_KEYWORDS)
  if (kind === 'string' || kind === 'number' || kind === 'any') keywords.push(...TEXT_KEYWORDS)
  if (kind === 'array') keywords.push('contains', ...(isModern ? [] : ['prefixItems', 'unevaluatedItems']))
  if (kind === 'object')
    keywords.push(
      'propertyNames',
      ...(isModern ? ['dependencies'] : ['dependentRequired', 'dependentSchemas', 'unevaluatedProperties']),
    )
  return keywords
}

/** Returns a text that stands for the value of a keyword and for all that it refers to, without descriptions. */
function contentOf({ node, origin }: LocatedNode, keyword: string): string {
  const owner = origin.locations.get(node.pointer)
  const pendingLocations = [owner && childAt(owner, keyword)]
  const visitedTargets = new Set<string>()
  const tokens: string[] = []
  // The loop also visits the locations that it adds.
  for (const location of pendingLocations) {
    if (location === undefined) continue
    const { json, pointer } = location
    if (typeof json !== 'object' || json === null || /(?<!\/properties)\/(const|enum)$/.test(pointer)) {
      tokens.push(sortedJson(json))
      continue
    }
    const keys = Object.entries(json)
      .flatMap(([key, value]) => (ANNOTATIONS.has(key) && typeof value === 'string' ? [] : [key]))
      .toSorted()
    tokens.push(JSON.stringify(keys))
    for (const key of keys) pendingLocations.push(childAt(location, key))
    const target = findTarget(location, origin)
    if (target === undefined || visitedTargets.has(target.pointer)) continue
    visitedTargets.add(target.pointer)
    pendingLocations.push(target)
  }
  return tokens.join()
}

function findTarget(location: SchemaLocation, { documents }: SchemaOrigin): SchemaLocation | undefined {
  const reference = isJsonObject(location.json) ? location.json.$ref : undefined
  try {
    return typeof reference === 'string' ? documents.resolve(reference, location) : undefined
  } catch (error) {
    // The registry accepts a reference without a target in these keywords. Its text is still compared.
    if (error instanceof InvalidSchemaError) return undefined
    throw error
  }
}
