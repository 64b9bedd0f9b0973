/** Sets or removes the compatibility level of a subject or of the schema registry. */

import { z } from 'zod'
import { nullIfNotFound } from '#broker/http/service-error'
import type { ClusterChange } from '#contract/changes'
import { compareValue } from '../shared/cluster/carry-out.ts'
import { type ChangeHandler, toPropertyState } from '../shared/cluster/change-handler.ts'
import { APPLIED } from '../shared/cluster/outcome.ts'
import type { RegistryReader } from '../shared/payloads/registry-reader.ts'
import { inParallel } from '../shared/runtime/in-parallel.ts'
import { formatNames } from '../shared/runtime/sentence.ts'
import { createRegistryReader, curlCommand, describeRegistryChanges } from './registry-change.ts'

type SchemaCompatibility = Extract<ClusterChange, { type: 'schemaCompatibility' }>

const MAX_CHECKED_SUBJECTS = 1_000
const MAX_PARALLEL_REQUESTS = 8

export const schemaCompatibility: ChangeHandler<SchemaCompatibility> = {
  targetOf: ({ subject }) => `schemaCompatibility/${subject ?? ''}`,
  describe: (changes, context) =>
    describeRegistryChanges(changes, context, {
      createBaseDescription: (change) => ({
        action: 'Change compatibility',
        objectName: change.subject ?? 'schema registry',
        property: 'compatibility',
        before: null,
        after: change.level,
        consequence: 'Applies to new versions.',
        isPermanent: false,
        command: curlCommand(context, buildConfigRequest(change)),
        undo: null,
        problem: null,
      }),
      readCurrentValues: async ({ subject, level, type }, registry) => {
        const { signal } = context
        const [ownLevel, defaultLevel] = await Promise.all([
          registry.explicitLevel(subject, signal),
          registry.globalLevel(signal),
        ])
        const formatLevel = (value: typeof ownLevel) =>
          value ??
          (subject === null ? 'BACKWARD' : `default${defaultLevel === null ? '' : `, ${defaultLevel}`}`)
        return {
          before: formatLevel(ownLevel),
          after: formatLevel(level),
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
    const request = createRegistryReader(context).client.request(z.unknown(), {
      ...buildConfigRequest(change),
      signal: context.signal,
    })
    // Ignore a 404 when removing the level: it means that the subject already uses the default level.
    await (change.level === null ? nullIfNotFound(request) : request)
    return APPLIED
  },
  readBack: async ({ subject, level }, context, before) =>
    compareValue(await createRegistryReader(context).explicitLevel(subject, context.signal), {
      before: before['compatibility'] ?? null,
      after: level ?? (subject === null ? 'BACKWARD' : null),
    }),
}

export function buildConfigRequest({ subject, level }: SchemaCompatibility) {
  const path = subject === null ? 'config' : `config/${encodeURIComponent(subject)}`
  return level === null
    ? ({ method: 'DELETE', path } as const)
    : ({ method: 'PUT', path, body: { compatibility: level } } as const)
}

async function describeFollowers(registry: RegistryReader, signal: AbortSignal): Promise<string> {
  const subjects = await registry.subjects({ withDeleted: false, signal })
  if (subjects.length > MAX_CHECKED_SUBJECTS)
    return `those of ${subjects.length} subjects without their own level`
  const levels = await inParallel(subjects, MAX_PARALLEL_REQUESTS, (subject) =>
    registry.explicitLevel(subject, signal),
  )
  return `every subject without its own level: ${formatNames(subjects.filter((_, index) => levels[index] === null))}`
}
