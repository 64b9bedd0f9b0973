/** Parses schemas with the rules of the built-in registry. */

import { DEFAULT_CONTEXT, parseSubject } from '#broker/client'
import { InvalidSchemaError, type ReferencedSchema } from '#broker/data/serde'
import { type ParsedSchema, schemaFormats } from '#broker/ecosystem/registry/index'
import { AppError } from '#contract/errors'
import type { SchemaReference, SchemaText } from '#contract/kafka/schemas'
import type { RegistryReader } from '../../engines/decode/index.ts'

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

type ReferenceReader = Pick<RegistryReader, 'references'>

type SchemaSource = Pick<SchemaText, 'type' | 'text'> & {
  readonly references: Readonly<SchemaText['references']>
}

/** Schemas that are not registered yet, by `toVersionKey`. Their references are qualified with their contexts. */
export type PendingSchemas = ReadonlyMap<string, SchemaText>

export function toVersionKey({ subject, version }: Pick<SchemaReference, 'subject' | 'version'>): string {
  return `${version} ${subject}`
}

/** Without `:.:`, a draft would look for a reference in the context of its subject. */
export function toDraftReferences(subject: string, references: Readonly<SchemaText['references']>) {
  return references.map((reference) =>
    hasContext(subject) && !hasContext(reference.subject)
      ? { ...reference, subject: `:.:${reference.subject}` }
      : reference,
  )
}

function hasContext(subject: string): boolean {
  return parseSubject(subject).context !== DEFAULT_CONTEXT
}

/**
 * Loads the references of a schema and parses the schema. @throws AppError with code `not-found` for a missing
 * reference, or `invalid-input` for an invalid schema; any error of a registry request.
 */
export async function parseSchema(
  reader: ReferenceReader,
  schema: SchemaSource,
  pending: PendingSchemas = new Map(),
): Promise<ResolvedSchema> {
  const cachedSchema = resolvedSchemas.get(schema)
  if (cachedSchema !== undefined) return cachedSchema
  const references = await loadReferences(reader, schema.references, pending)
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

/** Returns the referenced schemas in dependency order. As in the registry, the first schema with a name is used. */
async function loadReferences(
  reader: ReferenceReader,
  references: readonly SchemaReference[],
  pending: PendingSchemas,
): Promise<readonly ReferencedSchema[]> {
  if (!references.some((reference) => pending.has(toVersionKey(reference))))
    return reader.references(references)
  const loaded: ReferencedSchema[] = []
  const names = new Set<string>()
  const load = async (reference: SchemaReference): Promise<void> => {
    if (names.has(reference.name)) return
    const schema = pending.get(toVersionKey(reference))
    if (schema === undefined) {
      for (const each of await reader.references([reference])) {
        if (!names.has(each.name)) loaded.push(each)
        names.add(each.name)
      }
      return
    }
    names.add(reference.name)
    for (const nested of schema.references) await load(nested)
    loaded.push({ name: reference.name, text: schema.text })
  }
  for (const reference of references) await load(reference)
  return loaded
}
