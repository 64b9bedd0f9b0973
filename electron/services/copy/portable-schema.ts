/** A schema with everything that another registry needs to register it. */
import { z } from 'zod'
import { qualifyReferences } from '#broker/registry-client/subject-name'
import type { SchemaText } from '#broker/serde/schema-codec'
import type { SchemaIdOrGuid } from '#broker/serde/schema-frame'
import { SchemaType } from '#contract/schemas'
import type { RegistryClient } from '../shared/payloads/registry-client.ts'
import { subjectPath } from '../shared/payloads/registry-reader.ts'

const Definition = z.object({
  type: SchemaType,
  text: z.string(),
  /** The names by which this schema imports others. */
  imports: z.array(z.string()),
})
export type Definition = z.infer<typeof Definition>

export const PortableSchema = Definition.extend({
  subject: z.string().nullable(),
  /** All direct and indirect imports. Each comes after its own imports. */
  references: z.array(Definition.extend({ name: z.string(), subject: z.string() })),
})
export type PortableSchema = z.infer<typeof PortableSchema>

const Reply = z.object({
  schema: z.string(),
  schemaType: SchemaType.default('AVRO'),
  references: z
    .array(z.object({ name: z.string(), subject: z.string(), version: z.number().int() }))
    .nullish(),
})

/** Call this function only for a schema that `RegistryClient.schema` has loaded, which limits its references. */
export async function loadPortableSchema(
  registry: RegistryClient,
  { id, subject }: { readonly id: SchemaIdOrGuid; readonly subject: string | null },
): Promise<PortableSchema> {
  const references: PortableSchema['references'] = []
  const seenNames = new Set<string>()
  const load = async (path: string, ownSubject: string): Promise<Definition> => {
    const reply = await registry.request(Reply, { path })
    const imports = qualifyReferences(reply.references ?? [], ownSubject)
    for (const { name, subject: importSubject, version } of imports) {
      if (seenNames.has(name)) continue
      seenNames.add(name)
      const definition = await load(
        `${subjectPath(importSubject)}/versions/${version}?deleted=true`,
        importSubject,
      )
      references.push({ ...definition, name, subject: importSubject })
    }
    return { type: reply.schemaType, text: reply.schema, imports: imports.map(({ name }) => name) }
  }
  const definition = await load(`schemas/${typeof id === 'number' ? 'ids' : 'guids'}/${id}`, '')
  return { ...definition, subject, references }
}

export function toSchemaText({ type, text, references }: PortableSchema): SchemaText {
  return { type, text, references }
}
