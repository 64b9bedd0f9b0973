import { nullIfNotFound } from '../http/service-error.ts'
import type { SchemaText } from '../serde/schema-codec.ts'
import type { RegistryClient } from './registry-client.ts'

/** Says what is wrong with an id on the target. Null if nothing is, or if the source does not know the id either. */
export async function compareSchemaId(
  id: number,
  { source, target }: { readonly source: RegistryClient; readonly target: RegistryClient | null },
): Promise<'missing' | 'different' | null> {
  const schema = await nullIfNotFound(source.schema(id))
  if (schema === null) return null
  const targetSchema = target && (await nullIfNotFound(target.schema(id)))
  if (targetSchema === null) return 'missing'
  return withoutSpace(schema) === withoutSpace(targetSchema) ? null : 'different'
}

function withoutSpace(schema: SchemaText): string {
  return [schema, ...schema.references].map(({ text }) => text.replaceAll(/\s/g, '')).join('\n')
}
