/** Each context has its own ids, so the same id can mean another schema under another subject. */
import { isDeepStrictEqual } from 'node:util'
import type { SchemaIdOrGuid } from '../../protocol/index.ts'
import { nullIfNotFound, nullIfStatus } from '../../system/index.ts'
import type { RegistryClient, ResolvedSchema } from './registry-client.ts'
import { parseSubject } from './subject-name.ts'

/** A schema, and the subject that was sent with its id. */
export interface SchemaOfId {
  readonly subject: string | undefined
  readonly schema: ResolvedSchema
}

/**
 * For a reader of several subjects, such as the keys and values of a topic. Returns one schema, unless the subjects disagree about
 * the id. The schemas are then in the order of `subjects`. @throws the client's error if the registry has no such schema.
 */
export async function findSchemasOfId(
  registry: RegistryClient,
  key: SchemaIdOrGuid,
  subjects: readonly string[],
): Promise<readonly [SchemaOfId, ...SchemaOfId[]]> {
  const ask = async (subject: string | undefined) => ({
    subject,
    schema: await registry.schema(key, subject),
  })
  const whenFirstFound = ask(subjects[0])
  const [first, canDiffer] = await Promise.all([
    nullIfNotFound(whenFirstFound),
    typeof key === 'number' && subjects.length > 1 && registry.mayHaveContexts(),
  ])
  const others = canDiffer
    ? await Promise.all(subjects.slice(1).map((each) => nullIfNotFound(ask(each))))
    : []
  const found = [first, ...others].filter((each) => each !== null)
  if (toDistinct(found).length <= 1) return [found[0] ?? (await whenFirstFound)]
  // For a subject that does not have the id, the registry has answered with the schema of the default context.
  const owners: SchemaOfId[] = []
  for (const each of found) {
    const versions = await nullIfStatus([403, 404], registry.listSubjectVersions(key, each))
    if (versions?.some(({ subject }) => parseSubject(subject).name === each.subject)) owners.push(each)
  }
  const [likeliest = await whenFirstFound, ...rest] = toDistinct(owners.length > 0 ? owners : found)
  return [likeliest, ...rest]
}

/** Keeps the first entry of each schema. */
export function toDistinct(found: readonly SchemaOfId[]): SchemaOfId[] {
  return found.filter(
    ({ schema }, index) => found.findIndex((each) => isDeepStrictEqual(each.schema, schema)) === index,
  )
}
