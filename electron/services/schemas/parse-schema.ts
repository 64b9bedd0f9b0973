/** Parses schemas with the rules of the built-in registry. */
import { type ParsedSchema, schemaFormats } from '#broker/ecosystem/registry/index'
import { InvalidSchemaError, type ReferencedSchema } from '#broker/serde/schema-source'
import { AppError } from '#contract/errors'
import type { SchemaText } from '#contract/schemas'
import type { RegistryReader } from '../shared/payloads/registry-reader.ts'

/** A schema with the texts of all schemas that it references. */
export interface ResolvedSchema {
  readonly type: SchemaText['type']
  readonly text: string
  readonly references: readonly ReferencedSchema[]
  readonly parsed: ParsedSchema
}

/**
 * Caches parsed schemas, because registered schemas never change. An entry can be garbage-collected after
 * `RegistryReader` evicts its schema.
 */
const resolvedSchemas = new WeakMap<object, ResolvedSchema>()

type SchemaSource = Pick<SchemaText, 'type' | 'text'> & {
  readonly references: Readonly<SchemaText['references']>
}

/**
 * Loads the references of a schema and parses the schema. @throws AppError with code `not-found` for a missing
 * reference, or `invalid-input` for an invalid schema; any error of a registry request.
 */
export async function parseSchema(reader: RegistryReader, schema: SchemaSource): Promise<ResolvedSchema> {
  const cachedSchema = resolvedSchemas.get(schema)
  if (cachedSchema !== undefined) return cachedSchema
  const references = await reader.client.references(schema.references)
  try {
    const { type, text } = schema
    const resolvedSchema = { type, text, references, parsed: schemaFormats[type].parse(text, references) }
    resolvedSchemas.set(schema, resolvedSchema)
    return resolvedSchema
  } catch (error) {
    if (!(error instanceof InvalidSchemaError)) throw error
    throw new AppError('invalid-input', error.message, { cause: error })
  }
}
