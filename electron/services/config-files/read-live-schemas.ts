/** Reads the latest version and the settings of each subject, and names what files and promotions do not carry. */

import { formatNames } from '#broker/base/format-names'
import { groupBy } from '#broker/base/group-by'
import { describeError } from '#broker/base/logger'
import { fieldsOf } from '#broker/base/objects'
import { listSubjects } from '#broker/registry-client/list-subjects'
import { type OpenFields, withoutFields } from '#broker/registry-client/open-fields'
import { readSubjectSettings, readUnusualMode } from '#broker/registry-client/subject-settings'
import { listUnknownFields } from '#broker/registry-client/whole-schema'
import { incomplete } from '#contract/caveat'
import { AppError } from '#contract/errors'
import { describeLeftSettings } from '../shared/payloads/left-settings.ts'
import type { RegistryReader } from '../shared/payloads/registry-reader.ts'
import { inParallel } from '../shared/runtime/in-parallel.ts'
import { type ReferencedVersion, type SchemaState, toVersionName } from './cluster-state.ts'

const MAX_PARALLEL_REQUESTS = 8

/** @throws AppError if the list of subjects can be incomplete. */
export async function readLiveSchemas(
  registry: RegistryReader,
  { isSelected, signal }: { readonly isSelected: (subject: string) => boolean; readonly signal: AbortSignal },
) {
  const { client } = registry
  const { names, gap } = await listSubjects(client, { withDeleted: false, signal })
  if (gap !== null) throw new AppError('broker-error', gap)
  const schemas = new Map<string, SchemaState>()
  const leftParts: { readonly part: string; readonly subject: string }[] = []
  await inParallel(names.filter(isSelected), MAX_PARALLEL_REQUESTS, async (subject) => {
    const version = (await registry.versionNumbers(subject, { withDeleted: false, signal })).at(-1)
    if (version === undefined) return
    const latest = await registry.version(subject, version)
    const { level: compatibility, others: settings } = await readSubjectSettings(client, { subject, signal })
    const { type, text, references } = latest
    const attachments = toPortableContract(latest.attachments)
    schemas.set(subject, { type, text, references, attachments, version, compatibility, settings })
    for (const name of listUnknownFields(latest))
      leftParts.push({ part: `The unknown field ${name}`, subject })
    const mode = await readUnusualMode(client, { subject, signal })
    if (mode !== null) leftParts.push({ part: `The mode ${mode}`, subject })
  })
  const leftOut = [...groupBy(leftParts, ({ part }) => part)].map(
    ([part, group]) => `${part} of ${formatNames(group.map(({ subject }) => subject).sort())} is left out.`,
  )
  const activeNames = new Set(names)
  const withDeleted = await listSubjects(client, { withDeleted: true, signal })
  const emptySubjects = withDeleted.names.filter((name) => !activeNames.has(name) && isSelected(name))
  leftOut.push(
    ...(await describeLeftSettings(client, { subjects: [...schemas.keys()], emptySubjects, signal })),
  )
  return { schemas, leftOut: leftOut.sort() }
}

/** Returns the versions that these schemas need, directly or not, and that are not among them. */
export async function readReferencedVersions(
  registry: RegistryReader,
  schemas: ReadonlyMap<string, SchemaState>,
  signal: AbortSignal,
) {
  const versions: ReferencedVersion[] = []
  const failures: string[] = []
  const seen = new Set([...schemas].map(([subject, { version = 0 }]) => toVersionName({ subject, version })))
  for (let referrers: Pick<SchemaState, 'references'>[] = [...schemas.values()]; referrers.length > 0; ) {
    const missing = referrers
      .flatMap(({ references }) => references)
      .flatMap(({ subject, version = 0 }) => {
        const name = toVersionName({ subject, version })
        return version > 0 && !seen.has(name) && seen.add(name) ? { subject, version } : []
      })
    const firstIndex = versions.length
    await inParallel(missing, MAX_PARALLEL_REQUESTS, async ({ subject, version }) => {
      try {
        const { type, text, references, attachments } = await registry.version(subject, version)
        versions.push({
          subject,
          version,
          type,
          text,
          references,
          attachments: toPortableContract(attachments),
        })
      } catch (error) {
        signal.throwIfAborted()
        failures.push(
          `This export lacks version ${version} of ${subject}, so a reference to it can bind to another schema. ${describeError(error)}`,
        )
      }
    })
    referrers = versions.slice(firstIndex)
  }
  versions.sort((a, b) => (a.subject === b.subject ? a.version - b.version : a.subject < b.subject ? -1 : 1))
  return {
    versions,
    caveats: failures.sort().map((text) => incomplete('unreadable', text, { subject: 'subjects' })),
  }
}

/** Returns the rules and the metadata, without the version number that tagging stores. Another registry has its own. */
function toPortableContract({ metadata, ruleSet }: OpenFields): OpenFields {
  const { properties, ...sections } = fieldsOf(metadata)
  const { 'confluent:version': _, ...otherProperties } = fieldsOf(properties)
  return withoutFields({ metadata: withoutFields({ ...sections, properties: otherProperties }), ruleSet })
}
