/** Computes schema GUIDs. The same schema has the same GUID in all contexts and registries. */
import { createHash } from 'node:crypto'
import type { StoredSchema } from './registry-types.ts'

/** Caches the GUIDs, because a lookup by GUID checks every registered schema. */
const guidCache = new WeakMap<StoredSchema, string>()

/**
 * Computes the GUID as Confluent's registry does: the MD5 hash of the schema text, references, metadata and rules,
 * formatted as a UUID.
 */
export function schemaGuid(storedSchema: StoredSchema): string {
  const cachedGuid = guidCache.get(storedSchema)
  if (cachedGuid !== undefined) return cachedGuid
  const hash = createHash('md5').update(storedSchema.schema)
  for (const { name, subject, version } of storedSchema.references) {
    const versionBytes = Buffer.alloc(4)
    versionBytes.writeInt32BE(version)
    hash.update(name).update(subject).update(versionBytes)
  }
  for (const metadataOrRuleSet of [storedSchema.metadata, storedSchema.ruleSet])
    if (metadataOrRuleSet !== null) for (const text of sectionStrings(metadataOrRuleSet)) hash.update(text)
  const guid = hash.digest('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')
  guidCache.set(storedSchema, guid)
  return guid
}

/** Yields the keys and values inside each section of the metadata or rule set. Skips the section names. */
function* sectionStrings(sections: Readonly<Record<string, unknown>>): Iterable<string> {
  for (const section of Object.values(sections)) yield* flattenToStrings(section)
}

function* flattenToStrings(value: unknown): Iterable<string> {
  if (Array.isArray(value)) for (const item of value) yield* flattenToStrings(item)
  else if (typeof value === 'object' && value !== null)
    for (const [name, nestedValue] of Object.entries(value)) {
      yield name
      yield* flattenToStrings(nestedValue)
    }
  else if (value !== null) yield typeof value === 'string' ? value : JSON.stringify(value)
}
