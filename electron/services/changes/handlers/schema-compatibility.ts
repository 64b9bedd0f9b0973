/** Sets or removes the compatibility level of a subject or of the schema registry. */

import {
  listLostFields,
  listSubjects,
  MAX_PARALLEL_SUBJECTS,
  NO_SETTINGS,
  readSubjectSettings,
  SubjectBatch,
  type SubjectSettings,
  writeSubjectSettings,
} from '#broker/client'
import { formatNames } from '#broker/data'
import type { ClusterChange } from '#contract/kafka/changes'
import { type ChangeHandler, compareValue, toPropertyState } from '../../../engines/change/index.ts'
import type { RegistryReader } from '../../../engines/decode/index.ts'
import { inParallel } from '../../../runtime/in-parallel.ts'
import {
  createRegistryReader,
  describeRegistryChanges,
  settingsCommand,
  toKeptOutcome,
} from './registry-change.ts'

type SchemaCompatibility = Extract<ClusterChange, { type: 'schemaCompatibility' }>

const MAX_CHECKED_SUBJECTS = 1_000

export const schemaCompatibility: ChangeHandler<SchemaCompatibility> = {
  targetOf: ({ subject, isTemporary }) =>
    `schemaCompatibility/${subject ?? ''}${isTemporary ? '/temporary' : ''}`,
  describe: (changes, context) =>
    describeRegistryChanges(changes, context, {
      createBaseDescription: (change) => ({
        action: 'Change compatibility',
        objectName: change.subject ?? 'schema registry',
        property: 'compatibility',
        before: null,
        after: change.level,
        consequence: change.isTemporary
          ? 'Applies while the referenced versions are added.'
          : 'Applies to new versions.',
        isPermanent: false,
        command: settingsCommand(context, change.subject, toLevelStep(change, NO_SETTINGS)),
        undo: null,
        problem: null,
      }),
      readCurrentValues: async (change, registry) => {
        const { subject, level, type } = change
        const { signal } = context
        const [current, defaultLevel] = await Promise.all([
          readSubjectSettings(registry.client, { subject, signal }),
          registry.globalLevel(signal),
        ])
        const followsTemporary = context.changes
          .slice(0, context.changes.indexOf(change))
          .some((other) => other.type === type && other.subject === subject && other.isTemporary)
        const ownLevel = followsTemporary ? 'NONE' : current.level
        const formatLevel = (value: typeof ownLevel) =>
          value ??
          (subject === null ? 'BACKWARD' : `default${defaultLevel === null ? '' : `, ${defaultLevel}`}`)
        return {
          before: formatLevel(ownLevel),
          after: formatLevel(level),
          command: settingsCommand(context, subject, toLevelStep(change, current)),
          ...(level === null && { forcedChange: { ...change, keptSettings: current.others } }),
          state: toPropertyState(`subject/${subject ?? ''}`, 'compatibility', {
            before: ownLevel,
            after: level ?? (subject === null ? 'BACKWARD' : null),
          }),
          affects:
            subject === null && context.isPreview ? await describeFollowers(registry, signal) : undefined,
          undo: { type, subject, level: ownLevel },
        }
      },
    }),
  apply: async (change, context) => {
    const { subject } = change
    const { client } = createRegistryReader(context)
    const { signal } = context
    const step = toLevelStep(change, await readSubjectSettings(client, { subject, signal }))
    const lostFields = await writeSubjectSettings(client, { subject, ...step, signal })
    return toKeptOutcome(subject, lostFields)
  },
  isStepwise: true,
  readBack: async ({ subject, level, keptSettings = {} }, context, before) => {
    const { client } = createRegistryReader(context)
    const current = await readSubjectSettings(client, { subject, signal: context.signal })
    const reading = compareValue(current.level, {
      before: before['compatibility'] ?? null,
      after: level ?? (subject === null ? 'BACKWARD' : null),
    })
    return reading === 'applied' && listLostFields(keptSettings, current.others).length > 0
      ? 'partial'
      : reading
  },
}

/** Removing the level removes all settings, so the others are then written again. */
function toLevelStep({ level, keptSettings }: SchemaCompatibility, current: SubjectSettings) {
  return level === null
    ? { current, wanted: { level, others: { ...keptSettings, ...current.others } } }
    : { current: NO_SETTINGS, wanted: { ...NO_SETTINGS, level } }
}

async function describeFollowers(registry: RegistryReader, signal: AbortSignal): Promise<string> {
  const { names: subjects, gap } = await listSubjects(registry.client, { withDeleted: false, signal })
  if (gap !== null) return 'every subject without its own level'
  if (subjects.length > MAX_CHECKED_SUBJECTS)
    return `those of ${subjects.length} subjects without their own level`
  const batch = new SubjectBatch(registry.client, { subjects, latestOnly: true, signal })
  const levels = await inParallel(
    subjects,
    MAX_PARALLEL_SUBJECTS,
    async (subject) => (await batch.settings(subject)).level,
  )
  return `every subject without its own level: ${formatNames(subjects.filter((_, index) => levels[index] === null))}`
}
