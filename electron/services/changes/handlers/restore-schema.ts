/** Registers deleted versions of a subject again. The registry recognizes each schema and reuses its id. */
import { describeError } from '#broker/base'
import {
  addVersion,
  findVersion,
  haveSameFields,
  NO_SETTINGS,
  readSchemaById,
  readSubjectSettings,
  readVersion,
  type SubjectSettings,
  subjectPath,
  toSchemaBody,
  withoutFields,
  withoutInheriting,
  writeSubjectSettings,
} from '#broker/client'
import { findServiceError, nullIfNotFound, nullIfStatus } from '#broker/system'
import { AppError } from '#contract/errors'
import type { ClusterChange } from '#contract/kafka/changes'
import {
  type ChangeContext,
  type ChangeDescription,
  type ChangeHandler,
  combineReadings,
  type Reading,
} from '../../../engines/change/index.ts'
import type { RegistryReader } from '../../../engines/decode/index.ts'
import { inParallel } from '../../../runtime/in-parallel.ts'
import {
  createRegistryReader,
  curlCommand,
  describeRegistryChanges,
  predictReadOnly,
  toKeptOutcome,
  toVersionIdentity,
  toVersionKey,
  toVersionState,
} from './registry-change.ts'

type RestoreSchema = Extract<ClusterChange, { type: 'restoreSchema' }>

const MAX_PARALLEL_REQUESTS = 8
const INCOMPATIBLE_SCHEMA = 409
const CONSEQUENCE = 'Registers the versions again, with new version numbers and the same ids.'
const MERGED_SETTINGS = ['defaultMetadata', 'overrideMetadata', 'defaultRuleSet', 'overrideRuleSet']

export const restoreSchema: ChangeHandler<RestoreSchema> = {
  targetOf: ({ subject }) => `restoreSchema/${subject}`,
  describe: (changes, context) =>
    describeRegistryChanges(changes, context, {
      createBaseDescription: ({ subject, versions }) => ({
        action: 'Restore schema',
        objectName: subject,
        property: 'versions',
        before: 'deleted',
        after: versions.join(', '),
        consequence: CONSEQUENCE,
        isPermanent: false,
        command: '',
        undo: null,
        problem: null,
      }),
      readCurrentValues: (change, registry) => describeVersions(change, registry, context),
    }),
  apply: async (change, context) => {
    const { subject, level = null, settings, keptLevel } = change
    const { client } = createRegistryReader(context)
    const { signal } = context
    const schemas = await readDeletedVersions(change, context)
    const hasSettings = level !== null || settings !== undefined || keptLevel !== undefined
    const current = hasSettings ? await readSubjectSettings(client, { subject, signal }) : NO_SETTINGS
    const wanted = {
      level: keptLevel === undefined ? (current.level ?? level) : keptLevel,
      others: { ...settings, ...current.others },
    }
    // Default rules come last, because the registry would add them to older versions, which would then get other ids.
    const first = {
      ...wanted,
      others: { ...withoutFields(wanted.others, MERGED_SETTINGS), ...current.others },
    }
    const lostFields: string[] = []
    const write = async (step: Record<'current' | 'wanted', SubjectSettings> & { signal?: undefined }) => {
      if (!haveSameFields(step.current, step.wanted))
        lostFields.push(...(await writeSubjectSettings(client, { subject, signal, ...step })))
    }
    await write({ current, wanted: first })
    let previous = (await nullIfNotFound(readVersion(client, { subject, version: 'latest', signal })))
      ?.attachments
    /** The registry has once accepted these versions after each other, maybe under another level. */
    const withoutCheck = async <Result>(add: () => Promise<Result>) => {
      const unchecked = { ...first, level: 'NONE' } as const
      try {
        await writeSubjectSettings(client, { subject, current: first, wanted: unchecked, signal })
        return await add()
      } finally {
        // The level must return even after a cancellation.
        await write({ current: unchecked, wanted: first, signal: undefined }).catch((cause: unknown) => {
          const message = `${subject} may still have the level NONE, which Loupe has set to restore it. ${describeError(cause)}`
          throw new AppError('broker-error', message, { cause })
        })
      }
    }
    for (const version of schemas) {
      const schema = { ...version, attachments: withoutInheriting(version.attachments, previous) }
      const add = () => addVersion(client, { subject, schema, signal })
      const added = await add().catch((error: unknown) => {
        if (keptLevel === undefined || findServiceError(error)?.status !== INCOMPATIBLE_SCHEMA) throw error
        return withoutCheck(add)
      })
      lostFields.push(...added.lostFields)
      previous = version.attachments
    }
    await write({ current: first, wanted })
    return toKeptOutcome(subject, [...new Set(lostFields)])
  },
  isStepwise: true,
  readBack: async (change, context) => {
    const { subject, settings = {}, keptLevel } = change
    const { client } = createRegistryReader(context)
    const { signal } = context
    const readings: Reading[] = []
    for (const schema of await readDeletedVersions(change, context))
      readings.push(
        (await findVersion(client, { subject, schema, isExact: true, signal })) ? 'applied' : 'unchanged',
      )
    const reading = combineReadings(readings)
    if (reading !== 'applied' || (Object.keys(settings).length === 0 && keptLevel === undefined))
      return reading
    const { level, others } = await readSubjectSettings(client, { subject, signal })
    const hasLevel = keptLevel === undefined || level === keptLevel
    return hasLevel && Object.keys(settings).every((name) => name in others) ? 'applied' : 'partial'
  },
}

async function describeVersions(
  change: RestoreSchema,
  registry: RegistryReader,
  context: ChangeContext,
): Promise<Partial<ChangeDescription>> {
  const { subject, versions } = change
  const { signal, changes } = context
  const allVersions = await registry.versionNumbers(subject, { withDeleted: true, signal })
  const missingVersions = versions.filter((version) => !allVersions.includes(version))
  if (missingVersions.length > 0)
    return { problem: `Permanently deleted versions cannot be restored: ${missingVersions.join(', ')}.` }
  const schemas = await readDeletedVersions(change, context)
  const path = `${subjectPath(subject)}/versions`
  const commands = schemas.map((schema) =>
    curlCommand(context, { method: 'POST', path, body: toSchemaBody(schema) }),
  )
  const before = await registry.versionNumbers(subject, { withDeleted: false, signal })
  const restoredEarlier = changes
    .slice(0, Math.max(0, changes.indexOf(change)))
    .flatMap((other) => (other.type === 'restoreSchema' && other.subject === subject ? other.versions : []))
  const latest = restoredEarlier.at(-1) ?? before.at(-1) ?? 0
  const restored = versions.at(-1) ?? 0
  const caveat =
    latest > restored
      ? `The schema of version ${restored} becomes the latest schema of ${subject}, instead of version ${latest}.`
      : undefined
  const settings =
    latest === 0 ? await nullIfStatus([403], readSubjectSettings(registry.client, { subject, signal })) : null
  return {
    command: commands.join('\n'),
    identity: toVersionIdentity(subject, schemas),
    state: toVersionState(subject, { before, after: versions }),
    problem: await predictReadOnly(registry, change, context),
    ...(caveat !== undefined && { caveat, conflict: caveat }),
    forcedChange: {
      ...change,
      keptLevel: settings === null ? undefined : (settings.level ?? change.level ?? null),
    },
  }
}

/** Apicurio serves the schemas of a deleted subject only by their ids, which an undo knows. */
function readDeletedVersions({ subject, versions, boundTo }: RestoreSchema, context: ChangeContext) {
  const { client } = createRegistryReader(context)
  const { signal } = context
  return inParallel(versions, MAX_PARALLEL_REQUESTS, async (version) => {
    const id = Number(boundTo?.[toVersionKey(subject, version)])
    const request = readVersion(client, { subject, version, signal })
    if (Number.isNaN(id)) return request
    return (
      (await nullIfNotFound(request)) ?? {
        ...(await readSchemaById(client, { subject, id, signal })),
        version,
        id,
      }
    )
  })
}
