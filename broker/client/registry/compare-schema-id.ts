import type { SchemaText } from '../../data/serde/index.ts'
import { nullIfNotFound } from '../../system/index.ts'
import { findSchemasOfId } from './find-schemas-of-id.ts'
import type { RegistryClient } from './registry-client.ts'

/** Says what is wrong with an id on the target. Null if nothing is, or if the source does not know the id either. */
export async function compareSchemaId(
  id: number,
  { source, target }: { readonly source: RegistryClient; readonly target: RegistryClient | null },
  subjects: readonly string[] = [],
): Promise<'missing' | 'different' | null> {
  const read = async (registry: RegistryClient | null) =>
    (registry && (await nullIfNotFound(findSchemasOfId(registry, id, subjects))))
      ?.map(({ schema }) => withoutSpace(schema))
      .join()
  const text = await read(source)
  if (text === undefined) return null
  const targetText = await read(target)
  if (targetText === undefined) return 'missing'
  return text === targetText ? null : 'different'
}

function withoutSpace(schema: SchemaText): string {
  return [schema, ...schema.references].map(({ text }) => text.replaceAll(/\s/g, '')).join('\n')
}
