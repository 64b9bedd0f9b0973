/** Reads the latest version and the settings of each subject, and names what files and promotions do not carry. */

import { describeError, fieldsOf } from '#broker/base'
import {
  listSubjects,
  listUnknownFields,
  MAX_PARALLEL_SUBJECTS,
  type OpenFields,
  SubjectBatch,
  withoutFields,
} from '#broker/client'
import { formatNames } from '#broker/data'
import { nullIfNotFound } from '#broker/system'
import { incomplete } from '#contract/caveat'
import { AppError } from '#contract/errors'
import { inParallel } from '../../runtime/in-parallel.ts'
import { describeLeftSettings, type RegistryReader } from '../decode/index.ts'
import { type ReferencedVersion, type SchemaState, toVersionName } from './cluster-state.ts'

interface SchemaSelection {
  readonly isSelected: (subject: string) => boolean
  /** If true, `leftOut` is empty, and no request is made for it. */
  readonly omitsLeftOut?: boolean | undefined
  readonly signal: AbortSignal
}

/** @throws AppError if the list of subjects can be incomplete. */
export async function readLiveSchemas(
  { client }: RegistryReader,
  { isSelected, omitsLeftOut = false, signal }: SchemaSelection,
) {
  const [{ names, gap }, withDeleted] = await Promise.all([
    listSubjects(client, { withDeleted: false, signal }),
    omitsLeftOut ? null : listSubjects(client, { withDeleted: true, signal }),
  ])
  if (gap !== null) throw new AppError('broker-error', gap)
  const subjects = names.filter(isSelected)
  const batch = new SubjectBatch(client, { subjects, latestOnly: true, signal })
  const answers = await inParallel(subjects, MAX_PARALLEL_SUBJECTS, async (subject) => {
    const [listed, settings, mode] = await Promise.all([
      batch.latest(subject),
      batch.settings(subject),
      omitsLeftOut ? null : batch.unusualMode(subject),
    ])
    // The registry resolves an alias in every request about one subject, but not in its list.
    const latest =
      settings.others['alias'] === undefined ? listed : await nullIfNotFound(batch.version(subject, 'latest'))
    return { subject, latest, settings, mode }
  })
  const schemas = new Map<string, SchemaState>()
  const leftParts: { readonly part: string; readonly subject: string }[] = []
  for (const { subject, latest, settings, mode } of answers) {
    if (latest === null) continue
    const { type, text, references, version } = latest
    const attachments = toPortableContract(latest.attachments)
    const { level: compatibility, others } = settings
    schemas.set(subject, { type, text, references, attachments, version, compatibility, settings: others })
    for (const name of listUnknownFields(latest))
      leftParts.push({ part: `The unknown field ${name}`, subject })
    if (mode !== null) leftParts.push({ part: `The mode ${mode}`, subject })
  }
  if (withDeleted === null) return { schemas, leftOut: [] }
  const leftOut = [...Map.groupBy(leftParts, ({ part }) => part)].map(
    ([part, group]) => `${part} of ${formatNames(group.map(({ subject }) => subject).sort())} is left out.`,
  )
  const activeNames = new Set(names)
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
  for (let referrers: Pick<SchemaState, 'references'>[] = [...schemas.values()]; referrers.length > 0;) {
    const missing = referrers
      .flatMap(({ references }) => references)
      .flatMap(({ subject, version = 0 }) => {
        const name = toVersionName({ subject, version })
        return version > 0 && !seen.has(name) && seen.add(name) ? { subject, version } : []
      })
    const firstIndex = versions.length
    await inParallel(missing, MAX_PARALLEL_SUBJECTS, async ({ subject, version }) => {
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
          `This export lacks version ${version} of ${subject}, so a reference to it may resolve to a different schema. ${describeError(error)}`,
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
