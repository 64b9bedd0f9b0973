/** Describes the schemas of the source in the terms of the target's registry. */
import { formatNames } from '#broker/base/format-names'
import { haveSameFields, type OpenFields } from '#broker/registry-client/open-fields'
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
  const registries = new RegistryPair(clusters, { keepsOnlyText })
  const cutSubjects: string[] = []
  /** The subjects whose latest version the target already has as its latest. */
  const matchedVersions = new Map<string, number | undefined>()
  for (const [subject, original] of sortByReferences(source.schema)) {
    const schema = keepsOnlyText ? { ...original, attachments: {}, settings: {} } : original
    if (!haveSameFields({ ...schema }, { ...original })) cutSubjects.push(subject)
    const current = target.schema.get(subject)
    const found = current === undefined ? null : await findInTarget(registries, { subject, schema, current })
    if (current !== undefined && found === current.version) {
      const { compatibility, settings, attachments } = schema
      schemas.set(subject, { ...current, compatibility, settings, attachments })
      matchedVersions.set(subject, current.version)
      continue
    }
    if (found !== null)
      obstacles.set(
        subject,
        `The target is ahead: this schema is its version ${found} of ${current?.version}.`,
      )
    const references = []
    for (const { version = 1, ...reference } of schema.references) {
      const isLatest = source.schema.get(reference.subject)?.version === version
      const existing =
        (isLatest ? matchedVersions.get(reference.subject) : undefined) ??
        (await registries.find({ ...reference, version }))
      if (existing === null && (!isLatest || obstacles.has(reference.subject)))
        obstacles.set(
          subject,
          `It references version ${version} of ${reference.subject}, which the target lacks.`,
        )
      references.push({
        ...reference,
        version: existing ?? (await registries.nextVersion(reference.subject)),
      })
    }
    schemas.set(subject, { ...schema, references })
  }
  const note = `The rules, metadata and settings of ${formatNames(cutSubjects)} are left out, because the registry of ${nameOf(clusters.target)} does not keep them.`
  return { schemas, obstacles, notes: cutSubjects.length === 0 ? [] : [note] }
}

/** Returns the target's version that has all of the schema. It can have further rules and metadata. */
async function findInTarget(
  registries: RegistryPair,
  { subject, schema, current }: { readonly subject: string } & Record<'schema' | 'current', SchemaState>,
): Promise<number | null> {
  const merged = mergeFields({ source: schema.attachments, target: current.attachments })
  const isSameText =
    current.text === schema.text && current.type === schema.type && schema.references.length === 0
  const hasAll = haveSameFields(merged, current.attachments)
  if (isSameText && hasAll) return current.version ?? null
  const find = (attachments: OpenFields) =>
    registries.find({ subject, version: schema.version ?? 1, attachments })
  return (
    (await find(merged)) ?? (haveSameFields(merged, schema.attachments) ? null : find(schema.attachments))
  )
}
