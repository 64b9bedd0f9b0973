/** Sets or removes the mode of a subject or of the schema registry. */
import { z } from 'zod'
import type { ClusterChange } from '#contract/changes'
import { RegistryMode } from '#contract/schemas'
import { orNull, type RegistryReader } from '../registry-reader.ts'
import type { ChangeHandler } from './change-handler.ts'
import { curlCommand, describeEach, registryOf } from './registry-change.ts'

type SchemaMode = Extract<ClusterChange, { type: 'schemaMode' }>

const ModeReply = z.object({ mode: z.string() })

const CONSEQUENCES: Readonly<Record<RegistryMode, string>> = {
  READWRITE: 'Versions can be registered and deleted.',
  READONLY: 'Versions can no longer be registered or deleted.',
  IMPORT: 'Clients register versions with their ids. The registry does not check their compatibility.',
}

export const schemaMode: ChangeHandler<SchemaMode> = {
  targetOf: ({ subject }) => `schemaMode/${subject ?? ''}`,
  describe: (changes, context) =>
    describeEach(changes, context, {
      textOf: (change) => ({
        action: 'Change mode',
        objectName: change.subject ?? 'schema registry',
        property: 'mode',
        before: null,
        after: change.mode,
        consequence: change.mode === null ? 'Applies immediately.' : CONSEQUENCES[change.mode],
        isPermanent: false,
        command: curlCommand(context, requestOf(change)),
        undo: null,
        problem: null,
      }),
      read: async ({ type, subject, mode }, registry) => {
        const [own, inherited] = await Promise.all([
          readMode(registry, subject, context.signal),
          readMode(registry, null, context.signal),
        ])
        const textOf = (value: string | null) =>
          value ?? (subject === null ? 'READWRITE' : `default, ${inherited ?? 'READWRITE'}`)
        const parsedMode = RegistryMode.nullable().safeParse(own)
        return {
          before: textOf(own),
          after: textOf(mode),
          undo: parsedMode.success ? { type, subject, mode: parsedMode.data } : null,
        }
      },
    }),
  apply: async (change, context) => {
    const request = registryOf(context).client.request(z.unknown(), {
      ...requestOf(change),
      signal: context.signal,
    })
    // Ignore a 404 when removing the mode: the subject already uses the default.
    await (change.mode === null ? orNull(request) : request)
  },
}

/** Returns null for a subject without a mode of its own. */
async function readMode(
  { client }: RegistryReader,
  subject: string | null,
  signal: AbortSignal,
): Promise<string | null> {
  return (await orNull(client.request(ModeReply, { path: pathOf(subject), signal })))?.mode ?? null
}

function requestOf({ subject, mode }: SchemaMode) {
  const path = pathOf(subject)
  return mode === null
    ? ({ method: 'DELETE', path } as const)
    : ({ method: 'PUT', path, body: { mode } } as const)
}

function pathOf(subject: string | null): string {
  return subject === null ? 'mode' : `mode/${encodeURIComponent(subject)}`
}
