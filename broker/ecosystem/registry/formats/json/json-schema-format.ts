/** JSON Schema for the schema registry: drafts 4, 6, 7, 2019-09 and 2020-12. */

import { jsonStringsOr } from '../../../../data/index.ts'
import {
  assertMatchesMetaSchema,
  blankComments,
  compactJson,
  detectDraft,
  InvalidSchemaError,
  parseExactJson,
  type ReferencedSchema,
  SchemaDocuments,
} from '../../../../data/serde/index.ts'
import { normalizeJson, withPlainEscapes } from '../normalize-json.ts'
import type { CompatibilityPolicy, Incompatibility, ParsedSchema, SchemaFormat } from '../schema-format.ts'
import { findJsonSchemaRisks } from './json-schema-risks.ts'
import { compareNodes } from './schema-comparison.ts'
import { SchemaLoader } from './schema-loader.ts'
import type { SchemaNode } from './schema-node.ts'
import { compareLeniently, compareSchemas } from './schema-rules.ts'
import type { SchemaOrigin } from './unchecked-keywords.ts'

/** A parsed JSON Schema with its root node. */
export interface ParsedJsonSchema extends ParsedSchema {
  readonly root: SchemaNode
  readonly origin: SchemaOrigin
}

/** Maximum nesting depth of objects and arrays. This limit prevents a stack overflow. */
const MAX_NESTING = 200

/** Parses, normalizes and compares JSON Schemas. */
export const jsonSchemaFormat: SchemaFormat<ParsedJsonSchema> = {
  type: 'JSON',

  parse(source: string, references: readonly ReferencedSchema[]): ParsedJsonSchema {
    const text = blankComments(source)
    for (const schema of [text, ...references.map((reference) => reference.text)])
      assertLimitedNesting(schema)
    const json = parseExactJson(text)
    // The meta-schema needs plain numbers, but `parseExactJson` returns large numbers as strings.
    assertMatchesMetaSchema(JSON.parse(text), detectDraft(json))
    const documents = new SchemaDocuments(json, references)
    const loader = new SchemaLoader(documents)
    const root = loader.load()
    const compactText = compactJson(text)
    return {
      text: compactText,
      canonicalKey: withPlainEscapes(compactText),
      normalizedKey: normalizeJson(compactText),
      root,
      origin: { documents, locations: loader.locations },
    }
  },

  findIncompatibilities(
    previous: ParsedJsonSchema,
    next: ParsedJsonSchema,
    policy: CompatibilityPolicy = 'STRICT',
  ): readonly Incompatibility[] {
    const rules = policy === 'LENIENT' ? compareLeniently : compareSchemas
    return compareNodes(rules, previous.root, next.root)
  },

  findRisks: (previous, next) =>
    findJsonSchemaRisks(
      { node: previous.root, origin: previous.origin },
      { node: next.root, origin: next.origin },
    ),
}

function assertLimitedNesting(text: string): void {
  let depth = 0
  for (const [token] of text.matchAll(jsonStringsOr(/[[\]{}]/))) {
    if (token === '{' || token === '[') depth++
    else if (token === '}' || token === ']') depth--
    if (depth > MAX_NESTING)
      throw new InvalidSchemaError(
        `The schema nests objects and arrays more than ${MAX_NESTING} levels deep.`,
      )
  }
}
