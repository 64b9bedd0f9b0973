/**
 * Rewrites a JSON Schema of any draft, with its references, as one schema of draft 2020-12 for Ajv. Ajv lacks draft 4,
 * and rejects schemas that registries accept, such as one with `id` or with the same `$id` twice. The rewritten schema
 * has only the keywords that the original draft knows, and its references are resolved as in the registry.
 */
import { isJsonObject, type JsonObject, type JsonValue, parseExactJson } from '../json-text/exact-json.ts'
import type { SchemaText } from '../schema-codec.ts'
import { entriesOf, stringsOf } from './json-reader.ts'
import { childAt, SchemaDocuments, type SchemaLocation } from './schema-documents.ts'
import { isModernDraft, type SchemaDraft } from './schema-draft.ts'
import { compileValueChecks, type ValueCheck } from './value-checks.ts'

/** The keyword whose value is an index into `FlatSchema.checks`. */
export const CHECKS_KEYWORD = 'valueChecks'

/** A schema for Ajv, and the checks that its `CHECKS_KEYWORD` keywords refer to. */
export interface FlatSchema {
  readonly schema: object
  readonly checks: readonly (readonly ValueCheck[])[]
}

const DRAFTS: readonly SchemaDraft[] = ['draft-04', 'draft-06', 'draft-07', '2019-09', '2020-12']

/** The keywords that are copied, by the kind of their value and by the draft that added them. */
const KEYWORDS = {
  count: {
    'draft-04': ['minLength', 'maxLength', 'minItems', 'maxItems', 'minProperties', 'maxProperties'],
    '2019-09': ['minContains', 'maxContains'],
  },
  schema: {
    'draft-04': ['additionalProperties', 'not'],
    'draft-06': ['contains', 'propertyNames'],
    'draft-07': ['if', 'then', 'else'],
    '2019-09': ['unevaluatedItems', 'unevaluatedProperties'],
  },
  list: { 'draft-04': ['allOf', 'anyOf', 'oneOf'], '2020-12': ['prefixItems'] },
  map: {
    'draft-04': ['properties', 'patternProperties', 'dependencies'],
    '2019-09': ['dependentRequired', 'dependentSchemas'],
  },
} as const

const TYPES = ['null', 'boolean', 'integer', 'number', 'string', 'array', 'object']

/** @throws InvalidSchemaError for invalid JSON or an unresolved reference. */
export function flattenSchema({ text, references }: SchemaText): FlatSchema {
  const documents = new SchemaDocuments(parseExactJson(text), references)
  const checks: (readonly ValueCheck[])[] = []
  const targets: SchemaLocation[] = []
  const indexByPointer = new Map<string, number>()
  const referTo = (location: SchemaLocation) => {
    const index = indexByPointer.get(location.pointer) ?? targets.push(location) - 1
    indexByPointer.set(location.pointer, index)
    return { $ref: `#/$defs/${index}` }
  }
  const rewrite = (location: SchemaLocation | undefined): object | boolean => {
    const json = location?.json
    if (location === undefined || !isJsonObject(json)) return json !== false
    const { draft } = location.document
    const targetLocation = findTarget(documents, location, json)
    const target = targetLocation && referTo(targetLocation)
    if (target !== null && !isModernDraft(draft)) return target // older drafts ignore the keywords next to `$ref`
    const valueChecks = compileValueChecks(json, draft)
    return {
      ...target,
      ...copyKeywords(location, json, rewrite),
      ...(valueChecks.length === 0 ? {} : { [CHECKS_KEYWORD]: checks.push(valueChecks) - 1 }),
    }
  }
  const root = referTo(documents.root)
  const $defs: Record<number, object | boolean> = {}
  for (const [index, target] of targets.entries()) $defs[index] = rewrite(target) // `rewrite` adds targets
  return { schema: { ...root, $defs }, checks }
}

/** Of the dynamic scope of a dynamic reference, only the main schema is considered. */
function findTarget(
  documents: SchemaDocuments,
  location: SchemaLocation,
  json: JsonObject,
): SchemaLocation | null {
  if (typeof json.$ref === 'string') return documents.resolve(json.$ref, location)
  const reference = json.$dynamicRef ?? json.$recursiveRef
  if (typeof reference !== 'string' || !isModernDraft(location.document.draft)) return null
  const target = documents.resolve(reference, location)
  const anchorOf = (schema: SchemaLocation | undefined) =>
    isJsonObject(schema?.json) ? (schema.json.$dynamicAnchor ?? schema.json.$recursiveAnchor) : undefined
  const anchor = anchorOf(target)
  if (anchor !== true && (typeof anchor !== 'string' || !reference.endsWith(`#${anchor}`))) return target
  const { root } = documents
  const definitions = childAt(root, '$defs')
  const candidates = entriesOf(definitions?.json).map(([key]) => definitions && childAt(definitions, key))
  return (
    [root, ...candidates].find((schema) => schema?.base === root.base && anchorOf(schema) === anchor) ??
    target
  )
}

function copyKeywords(
  location: SchemaLocation,
  json: JsonObject,
  rewrite: (location: SchemaLocation | undefined) => object | boolean,
): object {
  const { draft } = location.document
  const result: Record<string, unknown> = {}
  const keywordsOf = (kind: keyof typeof KEYWORDS) =>
    Object.entries(KEYWORDS[kind])
      .filter(([since]) => DRAFTS.findIndex((name) => name === since) <= DRAFTS.indexOf(draft))
      .flatMap(([, keywords]): readonly string[] => keywords)
      .filter((keyword) => json[keyword] !== undefined)
  const rewriteChild = (keyword: string, key: string) => {
    const parent = childAt(location, keyword)
    return rewrite(parent && childAt(parent, key))
  }
  const rewriteList = (keyword: string, items: JsonValue | undefined) =>
    Array.isArray(items) ? items.map((_, index) => rewriteChild(keyword, String(index))) : []
  for (const keyword of keywordsOf('count'))
    if (typeof json[keyword] === 'number') result[keyword] = json[keyword]
  for (const keyword of keywordsOf('schema')) result[keyword] = rewrite(childAt(location, keyword))
  for (const keyword of keywordsOf('list')) result[keyword] = rewriteList(keyword, json[keyword])
  for (const keyword of keywordsOf('map'))
    result[keyword] = Object.fromEntries(
      entriesOf(json[keyword]).map(([key, item]) => [
        key,
        Array.isArray(item) ? [...stringsOf(item)] : rewriteChild(keyword, key),
      ]),
    )
  if (isModernDraft(draft)) delete result['dependencies']
  // Ajv can forget the properties that `if` has evaluated. It remembers those of `anyOf`.
  if ('if' in result && 'unevaluatedProperties' in result)
    result['allOf'] = [{ anyOf: [result['if'], { required: [] }] }, result['allOf'] ?? []].flat()
  // Next to these keywords, Ajv miscounts the evaluated items, and would reject valid arrays.
  if (['anyOf', 'oneOf', 'if', 'contains'].some((keyword) => keyword in result))
    delete result['unevaluatedItems']
  const isTuple = Array.isArray(json['items'])
  if (isTuple) result['prefixItems'] = rewriteList('items', json['items'])
  const items = childAt(location, isTuple ? 'additionalItems' : 'items')
  if (items !== undefined) result['items'] = rewrite(items)
  const types = TYPES.filter((type) => [json['type']].flat().includes(type))
  if (types.length > 0) result['type'] = types
  return { ...result, required: [...stringsOf(json['required'])] }
}
