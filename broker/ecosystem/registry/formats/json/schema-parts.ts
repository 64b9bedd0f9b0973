/**
 * Splits a schema into parts that have one shape each. For example, `{"type": "string", "enum": ["a"]}` has a string
 * part and an enum part.
 */

import {
  itemsOf,
  type JsonObject,
  type SchemaDraft,
  sortedJson,
  stringsOf,
} from '../../../../data/serde/index.ts'
import { findUndeclaredGroups, keywordsOfGroup, keywordsOfType } from './keyword-groups.ts'
import type { CombinedCriterion, SchemaNode, SchemaShape } from './schema-node.ts'
import { parseArrayShape, parseObjectShape } from './structure-shapes.ts'
import type { SubschemaReader } from './subschema-reader.ts'

const CRITERIA: readonly CombinedCriterion[] = ['allOf', 'anyOf', 'oneOf']
const CONDITION_KEYWORDS = ['if', 'then', 'else']

/** A schema, with the reader for its subschemas. */
export interface SchemaSource {
  readonly pointer: string
  readonly keywords: JsonObject
  readonly draft: SchemaDraft
  readonly reader: SubschemaReader
}

/** Returns one node for each shape in the schema. A valid value must match all of these nodes. */
export function splitIntoParts(source: SchemaSource): SchemaNode[] {
  return [...valueParts(source), ...combinedParts(source), ...typeParts(source), ...conditionParts(source)]
}

/** Creates a node for a part of a schema. The node contains only the keywords of that part. */
export function createPart(pointer: string, keywords: JsonObject, shape: SchemaShape): SchemaNode {
  return { pointer, keywords, hasDefault: false, shape }
}

function valueParts({ pointer, keywords, draft }: SchemaSource): SchemaNode[] {
  const parts: SchemaNode[] = []
  if (Array.isArray(keywords.enum)) {
    const values = new Set(itemsOf(keywords.enum).map(sortedJson))
    parts.push(createPart(pointer, { enum: keywords.enum }, { kind: 'enum', values }))
  }
  if (keywords.const !== undefined && draft !== 'draft-04') {
    parts.push(
      createPart(pointer, { const: keywords.const }, { kind: 'const', value: sortedJson(keywords.const) }),
    )
  }
  return parts
}

function combinedParts({ pointer, keywords, reader }: SchemaSource): SchemaNode[] {
  const parts = CRITERIA.flatMap((criterion) => {
    const members = reader.schemas(criterion).map(([, schema]) => schema)
    if (members.length === 0) return []
    return [
      createPart(
        pointer,
        { [criterion]: keywords[criterion] ?? [] },
        { kind: 'combined', criterion, members },
      ),
    ]
  })
  const schema = reader.schema('not')
  return schema === null
    ? parts
    : [...parts, createPart(pointer, { not: keywords.not ?? {} }, { kind: 'not', schema })]
}

function typeParts(source: SchemaSource): SchemaNode[] {
  const { pointer, keywords, draft } = source
  const types = typeof keywords.type === 'string' ? [keywords.type] : [...stringsOf(keywords.type)]
  const declaredTypeParts = types.map((type) =>
    createPart(pointer, { type, ...keywordsOfType(keywords, type, draft) }, shapeOfType(type, source)),
  )
  const impliedTypeParts = findUndeclaredGroups(keywords, types, draft).map((group) =>
    createPart(pointer, keywordsOfGroup(keywords, group, draft), shapeOfType(group, source)),
  )
  if (!Array.isArray(keywords.type) || declaredTypeParts.length === 0)
    return [...declaredTypeParts, ...impliedTypeParts]
  const union = { kind: 'combined', criterion: 'anyOf', members: declaredTypeParts } as const
  return [createPart(pointer, { type: types }, union), ...impliedTypeParts]
}

function conditionParts({ pointer, keywords, draft }: SchemaSource): SchemaNode[] {
  const hasCondition = CONDITION_KEYWORDS.some((keyword) => keyword in keywords)
  if (!hasCondition || draft === 'draft-04' || draft === 'draft-06') return []
  return [createPart(pointer, {}, { kind: 'condition' })]
}

function shapeOfType(type: string, { keywords, reader }: SchemaSource): SchemaShape {
  switch (type) {
    case 'object':
      return parseObjectShape(keywords, reader)
    case 'array':
      return parseArrayShape(keywords, reader)
    case 'number':
    case 'integer':
      return { kind: 'number', isInteger: type === 'integer' }
    case 'string':
    case 'boolean':
    case 'null':
      return { kind: type }
    default:
      return { kind: 'any' } // referenced schemas are not validated, so the type can be unknown
  }
}
