/** Avro schemas in the registry. */

import {
  type AvroType,
  compactJson,
  listTypes,
  type NamedTypes,
  parseAvroType,
  parseExactJson,
  toAvroJson,
} from '../../../../data/serde/index.ts'
import { normalizeJson } from '../normalize-json.ts'
import type { ParsedSchema, SchemaFormat } from '../schema-format.ts'
import { findReadProblems } from './avro-compatibility.ts'
import { toAvroKey } from './avro-key.ts'
import { findAvroRisks } from './avro-risks.ts'
import { resolveReferences } from './resolve-references.ts'

/** A parsed Avro schema with its root type. */
export interface AvroSchema extends ParsedSchema {
  readonly root: AvroType
}

/** Parses, normalizes and compares Avro schemas. */
export const avroFormat: SchemaFormat<AvroSchema> = {
  type: 'AVRO',
  parse: (text, references) => {
    const namedTypes: NamedTypes = new Map()
    for (const reference of references) parseAvroType(parseExactJson(reference.text), namedTypes)
    const referencedNames = [...namedTypes.keys()]
    const json = toAvroJson(text)
    const schema = parseExactJson(json)
    const root = parseAvroType(schema, namedTypes)
    const compactText = compactJson(json)
    const canonicalKey = toAvroKey(compactText, referencedNames)
    return {
      text: compactText,
      canonicalKey,
      normalizedKey: normalizeJson(canonicalKey),
      root,
      flaws: listTypes(root).flatMap((type) =>
        type.kind === 'record' ? type.fields.flatMap(({ defaultProblem }) => defaultProblem ?? []) : [],
      ),
      get resolved() {
        return resolveReferences(compactText, references)
      },
    }
  },
  findIncompatibilities: (previous, next) => findReadProblems(next.root, previous.root),
  findRisks: (previous, next) => findAvroRisks(next.root, previous.root),
}
