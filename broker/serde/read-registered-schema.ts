/** Reads a schema from a registry, together with the schemas that it refers to. */
import { z } from 'zod'
import type { SchemaText } from './schema-codec.ts'
import type { SchemaIdOrGuid } from './schema-frame.ts'
import { InvalidSchemaError, type ReferencedSchema } from './schema-source.ts'

const MAX_REFERENCES = 200

const StoredSchema = z.object({
  id: z.number().optional(),
  schema: z.string(),
  schemaType: z.enum(['AVRO', 'JSON', 'PROTOBUF']).default('AVRO'),
  references: z.array(z.object({ name: z.string(), subject: z.string(), version: z.number() })).default([]),
})

/** Returns the JSON at a path of the registry, or null for the status 404. */
export type GetFromRegistry = (path: string) => Promise<unknown>

/** Returns the path of a schema, or of the latest schema of a subject. */
export function schemaPath(key: SchemaIdOrGuid | { readonly subject: string }): string {
  if (typeof key === 'object') return `subjects/${encodeURIComponent(key.subject)}/versions/latest`
  return `schemas/${typeof key === 'number' ? 'ids' : 'guids'}/${key}`
}

/** Completes an answer of the registry. Only the answers about a subject have an id. @throws InvalidSchemaError */
export async function readRegisteredSchema(
  answer: unknown,
  get: GetFromRegistry,
): Promise<{ readonly id: number; readonly schema: SchemaText }> {
  const seenNames = new Set<string>()
  const references: ReferencedSchema[] = []
  const read = async (json: unknown) => {
    const { data: stored } = StoredSchema.safeParse(json)
    if (stored === undefined) throw new InvalidSchemaError('The answer of the registry contains no schema.')
    for (const { name, subject, version } of stored.references) {
      if (seenNames.has(name)) continue
      if (seenNames.add(name).size > MAX_REFERENCES)
        throw new InvalidSchemaError(`The schema has more than ${MAX_REFERENCES} references.`)
      const referenced = await get(`subjects/${encodeURIComponent(subject)}/versions/${version}?deleted=true`)
      if (referenced === null)
        throw new InvalidSchemaError(
          `The registry has no version ${version} of the referenced subject ${subject}.`,
        )
      const { schema: text } = await read(referenced) // first, so that each schema comes after its own references
      references.push({ name, text })
    }
    return stored
  }
  const { id = 0, schemaType, schema } = await read(answer)
  return { id, schema: { type: schemaType, text: schema, references } }
}
