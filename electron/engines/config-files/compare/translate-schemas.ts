/** Describes the schemas of the source in the terms of the target's registry. */
import { isDeepStrictEqual } from 'node:util'
import { haveSameFields, MAX_PARALLEL_SUBJECTS, type OpenFields } from '#broker/client'
import { formatNames } from '#broker/data'
import { inParallel } from '../../../runtime/in-parallel.ts'
import type { ClusterState, SchemaState } from '../cluster-state.ts'
import { sortByReferences } from '../diff-states.ts'
import { type LiveCluster, openRegistry } from '../read-live-state.ts'
import { nameOf, type Sides } from './read-both.ts'
import { RegistryPair } from './registry-pair.ts'
import { mergeFields } from './split-schema-difference.ts'

/** Returns the schemas of the source with the version numbers of the target, and why a subject cannot be promoted. */
export async function translateSchemas(
  clusters: Sides<LiveCluster>,
  { source, target }: Sides<ClusterState>,
) {
  const schemas: ClusterState['schema'] = new Map()
  const obstacles = new Map<string, string>()
  if (source.schema.size === 0) return { schemas, obstacles, notes: [] }
  const keepsOnlyText = openRegistry(clusters.target).client.apicurio !== null
  const subjects = [...source.schema].flatMap(([subject, { text }]) =>
    (target.schema.get(subject)?.text ?? text) === text ? [] : subject,
  )
  const registries = new RegistryPair(clusters, { subjects, purpose: 'compare', keepsOnlyText })
  const lookups = await inParallel(
    sortByReferences(source.schema),
    MAX_PARALLEL_SUBJECTS,
    async ([subject, original]) => {
      const schema = keepsOnlyText ? { ...original, attachments: {}, settings: {} } : original
      const current = target.schema.get(subject)
      const found =
        current === undefined ? null : await findInTarget(registries, { subject, schema, current })
      return { subject, schema, current, found, isCut: !haveSameFields({ ...schema }, { ...original }) }
    },
  )
  /** The subjects whose latest version the target already has as its latest. */
  const matchedVersions = new Map(
    lookups.flatMap(({ subject, current, found }) => (found === current?.version ? [[subject, found]] : [])),
  )
  const translateReference = async ({ version = 1, ...reference }: SchemaState['references'][number]) => {
    const isLatest = source.schema.get(reference.subject)?.version === version
    const existing =
      (isLatest ? matchedVersions.get(reference.subject) : undefined) ??
      (await registries.find({ ...reference, version }))
    const translated = {
      ...reference,
      version: existing ?? (await registries.nextVersion(reference.subject)),
    }
    return { translated, version, isLatest, isMissing: existing === null }
  }
  const translations = await inParallel(lookups, MAX_PARALLEL_SUBJECTS, async (lookup) => ({
    ...lookup,
    references: matchedVersions.has(lookup.subject)
      ? []
      : await Promise.all(lookup.schema.references.map(translateReference)),
  }))
  for (const { subject, schema, current, found, references } of translations) {
    if (current !== undefined && matchedVersions.has(subject)) {
      const { compatibility, settings, attachments } = schema
      schemas.set(subject, { ...current, compatibility, settings, attachments })
      continue
    }
    if (found !== null)
      obstacles.set(
        subject,
        `The target is ahead: this schema is its version ${found} of ${current?.version}.`,
      )
    for (const { translated, version, isLatest, isMissing } of references)
      if (isMissing && (!isLatest || obstacles.has(translated.subject)))
        obstacles.set(
          subject,
          `It references version ${version} of ${translated.subject}, which the target lacks.`,
        )
    schemas.set(subject, { ...schema, references: references.map(({ translated }) => translated) })
  }
  const cutSubjects = lookups.flatMap(({ subject, isCut }) => (isCut ? subject : []))
  const note = `The rules, metadata and settings of ${formatNames(cutSubjects)} are left out, because the registry of ${nameOf(clusters.target)} does not keep them.`
  return { schemas, obstacles, notes: cutSubjects.length === 0 ? [] : [note] }
}

/** Returns the target's version that has all of the schema. It can have further rules and metadata. */
async function findInTarget(
  registries: RegistryPair,
  { subject, schema, current }: { readonly subject: string } & Record<'schema' | 'current', SchemaState>,
): Promise<number | null> {
  const merged = mergeFields({ source: schema.attachments, target: current.attachments })
  const hasAll = haveSameFields(merged, current.attachments)
  if (current.text === schema.text && current.type === schema.type && hasAll) {
    // Many schemas share their references, so this needs fewer requests than a lookup of each schema.
    const references = await Promise.all(
      schema.references.map(async ({ name, subject: other, version = 1 }) => ({
        name,
        subject: other,
        version: await registries.find({ subject: other, version }),
      })),
    )
    if (isDeepStrictEqual(references, current.references)) return current.version ?? null
  }
  const find = (attachments: OpenFields) =>
    registries.find({ subject, version: schema.version ?? 1, attachments })
  return (
    (await find(merged)) ?? (haveSameFields(merged, schema.attachments) ? null : find(schema.attachments))
  )
}
