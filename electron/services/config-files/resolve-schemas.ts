/** Asks the registry about the schemas of files, because only the registry knows whether two texts are the same schema. */
import { haveSameFields } from '#broker/registry-client/open-fields'
import { findVersion } from '#broker/registry-client/subject-versions'
import type { SchemaReference } from '#contract/schemas'
import type { ClusterState } from './cluster-state.ts'
import { sortByReferences } from './diff-states.ts'
import type { ConfigFiles } from './read-files.ts'
import { type LiveCluster, openRegistry } from './read-live-state.ts'

/** Returns the schemas in the order of their references. One that is registered has the text of the latest version. */
export async function resolveSchemas(cluster: LiveCluster, files: ConfigFiles, actual: ClusterState) {
  const { connectionId, context, services } = cluster
  const { signal } = context
  const schemas: ClusterState['schema'] = new Map()
  /** The registry cannot check these subjects yet, because the plan adds a version that they reference. */
  const uncheckedSubjects = new Set<string>()
  const problems: string[] = []
  const warnings: string[] = []
  const versions = new Map<string, { readonly version: number; readonly isPlanned: boolean }>()
  for (const [subject, schema] of sortByReferences(files.state.schema)) {
    const registry = openRegistry(cluster)
    const readLatest = async (name: string, withDeleted: boolean) =>
      (await registry.versionNumbers(name, { withDeleted, signal })).at(-1)
    const place = files.locate('schema', subject, ['schema'])
    const references: SchemaReference[] = []
    for (const reference of schema.references) {
      const known = versions.get(reference.subject)
      const version = reference.version ?? known?.version ?? (await readLatest(reference.subject, false))
      if (version === undefined)
        problems.push(`${place}: The referenced subject ${reference.subject} does not exist.`)
      else references.push({ ...reference, version })
      if (known?.isPlanned && known.version === version) uncheckedSubjects.add(subject)
    }
    if (references.length < schema.references.length) continue
    const current = actual.schema.get(subject)
    const draft = { type: schema.type, text: schema.text, references }
    const isChecked = !uncheckedSubjects.has(subject)
    if (isChecked && current?.text !== schema.text) {
      const check = await services.schemas.check({ connectionId, subject, draft }, context)
      if (check.type === 'invalid') {
        problems.push(`${place}: The schema of ${subject} is not valid. ${check.message}`)
        continue
      }
    }
    const attachments = { ...current?.attachments, ...schema.attachments }
    const find = (fields: typeof attachments) =>
      findVersion(registry.client, { subject, schema: { ...draft, attachments: fields }, signal })
    const findMatch = async () => {
      if (!isChecked || current?.version === undefined) return null
      const isCurrent =
        haveSameFields(attachments, current.attachments) &&
        JSON.stringify(draft) ===
          JSON.stringify({ type: current.type, text: current.text, references: current.references })
      if (isCurrent) return { version: current.version }
      // A file that names no rules also matches an older version, whichever rules that has.
      const namesNoRules = Object.keys(schema.attachments).length === 0 && Object.keys(attachments).length > 0
      return (await find(attachments)) ?? (namesNoRules ? find({}) : null)
    }
    const match = await findMatch()
    if (match !== null && match.version !== current?.version)
      warnings.push(
        `${place}: This is version ${match.version} of ${subject}, but the latest is ${current?.version}.`,
      )
    const version = match?.version ?? ((await readLatest(subject, true)) ?? 0) + 1
    versions.set(subject, { version, isPlanned: match === null })
    schemas.set(subject, {
      ...draft,
      attachments,
      ...(match === null ? {} : current),
      compatibility: schema.compatibility,
      settings: schema.settings,
    })
  }
  return { schemas, uncheckedSubjects, problems, warnings }
}
