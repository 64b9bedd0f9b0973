/** Adds a version to a subject of the schema registry. */
import { z } from 'zod'
import type { ClusterChange } from '#contract/changes'
import { orNull, type RegistryReader, subjectPath } from '../registry-reader.ts'
import type { ChangeContext, ChangeHandler, ChangeText } from './change-handler.ts'
import { curlCommand, describeEach, registryOf, schemaBody } from './registry-change.ts'

type RegisterSchema = Extract<ClusterChange, { type: 'registerSchema' }>

const SameVersion = z.object({ version: z.number().int() })
const Compatibility = z.object({ is_compatible: z.boolean(), messages: z.array(z.string()).nullish() })

export const registerSchema: ChangeHandler<RegisterSchema> = {
  targetOf: ({ subject }) => `registerSchema/${subject}`,
  describe: (changes, context) =>
    describeEach(changes, context, {
      textOf: (change) => ({
        action: 'Register schema',
        objectName: change.subject,
        property: 'schema',
        before: null,
        after: 'next version',
        consequence: 'Producers and consumers can use the new version.',
        isPermanent: false,
        command: curlCommand(context, requestOf(change)),
        undo: null,
        problem: null,
      }),
      read: (change, registry) => readVersions(change, registry, context),
    }),
  apply: async (change, context) => {
    await registryOf(context).client.request(z.unknown(), { ...requestOf(change), signal: context.signal })
  },
  // Looks up the actual version number, because another client might have added a version since the preview.
  findUndo: async ({ subject, schema }, context) => {
    const { version } = await registryOf(context).client.request(SameVersion, {
      method: 'POST',
      path: subjectPath(subject),
      body: schemaBody(schema),
      signal: context.signal,
    })
    return { type: 'deleteSchema', subject, version, isPermanent: false }
  },
}

function requestOf({ subject, schema }: RegisterSchema) {
  return { method: 'POST', path: `${subjectPath(subject)}/versions`, body: schemaBody(schema) } as const
}

async function readVersions(
  change: RegisterSchema,
  registry: RegistryReader,
  { changes, signal }: ChangeContext,
): Promise<Partial<ChangeText>> {
  const { subject } = change
  const [active, all] = await Promise.all([
    registry.versionNumbers(subject, { withDeleted: false, signal }),
    registry.versionNumbers(subject, { withDeleted: true, signal }),
  ])
  const latest = active.at(-1)
  const next = (all.at(-1) ?? 0) + 1
  return {
    before: latest === undefined ? null : `version ${latest}`,
    after: `version ${next}`,
    undo: { type: 'deleteSchema', subject, version: next, isPermanent: false },
    problem: latest === undefined ? null : await problemOf(change, registry, { changes, signal }),
  }
}

/** Returns the reason why the registry would not add a version, or null. */
async function problemOf(
  change: RegisterSchema,
  { client }: RegistryReader,
  { changes, signal }: Pick<ChangeContext, 'changes' | 'signal'>,
): Promise<string | null> {
  const { subject, schema } = change
  const request = { method: 'POST', body: schemaBody(schema), signal } as const
  const identicalVersion = await orNull(
    client.request(SameVersion, { ...request, path: subjectPath(subject) }),
  )
  if (identicalVersion !== null) return `Version ${identicalVersion.version} already has this schema.`
  const isLevelChanged = changes
    .slice(0, changes.indexOf(change))
    .some((earlier) => earlier.type === 'schemaCompatibility' && earlier.subject === subject)
  if (isLevelChanged) return null // the registry checks the schema against the new level
  // Some registries lack this endpoint. They check the schema when the change is applied.
  const path = `compatibility/${subjectPath(subject)}/versions?verbose=true`
  const result = await orNull(client.request(Compatibility, { ...request, path }))
  if (result === null || result.is_compatible) return null
  const [reason = 'the registry gives no reason'] = result.messages ?? []
  return `The schema violates the subject's compatibility level: ${reason}`
}
