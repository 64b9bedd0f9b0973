/** Sets or removes the compatibility level of a subject or of the schema registry. */
import { z } from 'zod'
import type { ClusterChange } from '#contract/changes'
import { orNull } from '../registry-reader.ts'
import type { ChangeHandler } from './change-handler.ts'
import { curlCommand, describeEach, registryOf } from './registry-change.ts'

type SchemaCompatibility = Extract<ClusterChange, { type: 'schemaCompatibility' }>

export const schemaCompatibility: ChangeHandler<SchemaCompatibility> = {
  targetOf: ({ subject }) => `schemaCompatibility/${subject ?? ''}`,
  describe: (changes, context) =>
    describeEach(changes, context, {
      textOf: (change) => ({
        action: 'Change compatibility',
        objectName: change.subject ?? 'schema registry',
        property: 'compatibility',
        before: null,
        after: change.level,
        consequence: 'Applies to new versions.',
        isPermanent: false,
        command: curlCommand(context, requestOf(change)),
        undo: null,
        problem: null,
      }),
      read: async ({ subject, level, type }, registry) => {
        const { signal } = context
        const [own, inherited] = await Promise.all([
          registry.ownLevel(subject, signal),
          registry.defaultLevel(signal),
        ])
        const textOf = (value: typeof own) =>
          value ?? (subject === null ? 'BACKWARD' : `default, ${inherited}`)
        return { before: textOf(own), after: textOf(level), undo: { type, subject, level: own } }
      },
    }),
  apply: async (change, context) => {
    const request = registryOf(context).client.request(z.unknown(), {
      ...requestOf(change),
      signal: context.signal,
    })
    // Ignore a 404 when removing the level: the subject already uses the default.
    await (change.level === null ? orNull(request) : request)
  },
}

function requestOf({ subject, level }: SchemaCompatibility) {
  const path = subject === null ? 'config' : `config/${encodeURIComponent(subject)}`
  return level === null
    ? ({ method: 'DELETE', path } as const)
    : ({ method: 'PUT', path, body: { compatibility: level } } as const)
}
