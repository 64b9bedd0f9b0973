/** Replaces the settings of a subject other than its compatibility level. */
import { type OpenFields, readSubjectSettings, toComparable, writeSubjectSettings } from '#broker/client'
import type { ClusterChange } from '#contract/kafka/changes'
import { type ChangeHandler, compareValue, toPropertyState } from '../../../engines/change/index.ts'
import {
  createRegistryReader,
  describeRegistryChanges,
  predictLoss,
  settingsCommand,
  toKeptOutcome,
} from './registry-change.ts'

export const schemaSettings: ChangeHandler<Extract<ClusterChange, { type: 'schemaSettings' }>> = {
  targetOf: ({ subject }) => `schemaSettings/${subject}`,
  describe: (changes, context) =>
    describeRegistryChanges(changes, context, {
      createBaseDescription: ({ subject, settings }) => ({
        action: 'Change subject settings',
        objectName: subject,
        property: 'settings',
        before: null,
        after: formatSettings(settings),
        consequence: 'Applies to new versions.',
        isPermanent: false,
        command: '',
        undo: null,
        problem: null,
      }),
      readCurrentValues: async ({ type, subject, settings }, registry) => {
        const current = await readSubjectSettings(registry.client, { subject, signal: context.signal })
        const before = formatSettings(current.others)
        return {
          before,
          command: settingsCommand(context, subject, { current, wanted: { ...current, others: settings } }),
          state: toPropertyState(`subject/${subject}`, 'settings', {
            before,
            after: formatSettings(settings),
          }),
          forcedChange: { type, subject, settings, keptLevel: current.level },
          undo: { type, subject, settings: current.others },
          problem: predictLoss(registry, settings),
        }
      },
    }),
  apply: async ({ subject, settings, keptLevel = null }, context) => {
    const { client } = createRegistryReader(context)
    const { signal } = context
    const current = await readSubjectSettings(client, { subject, signal })
    const wanted = { level: current.level ?? keptLevel, others: settings }
    return toKeptOutcome(subject, await writeSubjectSettings(client, { subject, current, wanted, signal }))
  },
  isStepwise: true,
  readBack: async ({ subject, settings, keptLevel = null }, context, before) => {
    const { client } = createRegistryReader(context)
    const { level, others } = await readSubjectSettings(client, { subject, signal: context.signal })
    const current = formatSettings(others)
    const reading = compareValue(current, {
      before: before['settings'] ?? null,
      after: formatSettings(settings),
    })
    // Between the DELETE and the PUT, the subject has no settings.
    const isCleared = current === null && level === null
    return isCleared && (keptLevel !== null || reading === 'unclear') ? 'partial' : reading
  },
}

function formatSettings(settings: OpenFields): string | null {
  const value = toComparable(settings)
  return value === null ? null : JSON.stringify(value)
}
