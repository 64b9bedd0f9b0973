/** Sets or removes the mode of a subject or of the schema registry. */

import { z } from 'zod'
import { nullIfNotFound } from '#broker/system'
import type { ClusterChange } from '#contract/kafka/changes'
import { RegistryMode } from '#contract/kafka/schemas'
import {
  APPLIED,
  type ChangeContext,
  type ChangeHandler,
  compareValue,
  toPropertyState,
} from '../../../engines/change/index.ts'
import type { RegistryReader } from '../../../engines/decode/index.ts'
import { createRegistryReader, curlCommand, describeRegistryChanges } from './registry-change.ts'

type SchemaMode = Extract<ClusterChange, { type: 'schemaMode' }>

const ModeResponse = z.object({ mode: z.string() })

const CONSEQUENCES: Readonly<Record<RegistryMode, string>> = {
  READWRITE: 'Versions can be registered and deleted.',
  READONLY: 'Versions can no longer be registered or deleted.',
  IMPORT:
    'Clients specify the schema id when they register a version. The registry does not check the compatibility of new versions.',
}

const APICURIO_CAVEAT = 'Apicurio may store this mode but still allow versions to be registered and deleted.'

export const schemaMode: ChangeHandler<SchemaMode> = {
  targetOf: ({ subject }) => `schemaMode/${subject ?? ''}`,
  describe: (changes, context) =>
    describeRegistryChanges(changes, context, {
      createBaseDescription: (change) => ({
        action: 'Change mode',
        objectName: change.subject ?? 'schema registry',
        property: 'mode',
        before: null,
        after: change.mode,
        consequence: change.mode === null ? 'Applies immediately.' : CONSEQUENCES[change.mode],
        isPermanent: false,
        command: curlCommand(context, buildModeRequest(change)),
        undo: null,
        problem: null,
      }),
      readCurrentValues: async ({ type, subject, mode }, registry) => {
        const [ownMode, defaultMode] = await Promise.all([
          readMode(registry, subject, context.signal),
          readMode(registry, null, context.signal),
        ])
        const formatMode = (value: string | null) =>
          value ?? (subject === null ? 'READWRITE' : `default, ${defaultMode ?? 'READWRITE'}`)
        const parsedMode = RegistryMode.nullable().safeParse(ownMode)
        return {
          before: formatMode(ownMode),
          after: formatMode(mode),
          state: toPropertyState(`subject/${subject ?? ''}`, 'mode', {
            before: ownMode,
            after: mode ?? (subject === null ? 'READWRITE' : null),
          }),
          ...(mode === 'READONLY' &&
            registry.client.apicurio !== null && { caveat: APICURIO_CAVEAT, consequence: '' }),
          affects: subject === null ? 'every subject without its own mode' : undefined,
          problem:
            mode === 'IMPORT' && ownMode !== mode ? await predictImport(registry, subject, context) : null,
          undo: parsedMode.success ? { type, subject, mode: parsedMode.data } : null,
        }
      },
    }),
  apply: async (change, context) => {
    const request = createRegistryReader(context).client.request(ModeResponse, {
      ...buildModeRequest(change),
      signal: context.signal,
    })
    // Ignore a 404 when removing the mode: the subject already uses the default.
    await (change.mode === null ? nullIfNotFound(request) : request)
    return APPLIED
  },
  readBack: async ({ subject, mode }, context, before) =>
    compareValue(await readMode(createRegistryReader(context), subject, context.signal), {
      before: before['mode'] ?? null,
      after: mode ?? (subject === null ? 'READWRITE' : null),
    }),
}

/** Returns why the registry refuses the mode IMPORT for a subject, or null. Only a plan asks. */
async function predictImport(
  registry: RegistryReader,
  subject: string | null,
  { changes, isPreview, signal }: ChangeContext,
): Promise<string | null> {
  const deletesVersions = changes.some(({ type }) => type === 'deleteSchema')
  if (!isPreview || subject === null || deletesVersions || registry.client.apicurio !== null) return null
  const versions = await registry.versionNumbers(subject, { withDeleted: false, signal })
  return versions.length === 0
    ? null
    : `${subject} has versions, and only an empty subject can be set to IMPORT mode.`
}

/** Reads the mode of a subject, or of the registry if `subject` is null. Returns null if no mode is set there. */
async function readMode(
  { client }: RegistryReader,
  subject: string | null,
  signal: AbortSignal,
): Promise<string | null> {
  return (
    (await nullIfNotFound(client.request(ModeResponse, { path: modePath(subject), signal })))?.mode ?? null
  )
}

function buildModeRequest({ subject, mode }: SchemaMode) {
  const path = modePath(subject)
  return mode === null
    ? ({ method: 'DELETE', path } as const)
    : ({ method: 'PUT', path, body: { mode } } as const)
}

function modePath(subject: string | null): string {
  return subject === null ? 'mode' : `mode/${encodeURIComponent(subject)}`
}
