/** Sets or removes the compatibility level of a subject or of the schema registry. */
import { z } from 'zod'
import { nullIfNotFound } from '#broker/http/service-error'
import type { ClusterChange } from '#contract/changes'
import type { ChangeHandler } from '../shared/cluster/change-handler.ts'
import { createRegistryReader, curlCommand, describeRegistryChanges } from './registry-change.ts'

type SchemaCompatibility = Extract<ClusterChange, { type: 'schemaCompatibility' }>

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
  },
}

function buildConfigRequest({ subject, level }: SchemaCompatibility) {
  const path = subject === null ? 'config' : `config/${encodeURIComponent(subject)}`
  return level === null
    ? ({ method: 'DELETE', path } as const)
    : ({ method: 'PUT', path, body: { compatibility: level } } as const)
}
