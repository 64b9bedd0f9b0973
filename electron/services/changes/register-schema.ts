/** Adds a version to a subject of the schema registry. */

import { z } from 'zod'
import { nullIfNotFound } from '#broker/http/service-error'
import { subjectPath } from '#broker/registry-client/registry-client'
import type { ClusterChange } from '#contract/changes'
import { AppError } from '#contract/errors'
import type { ChangeContext, ChangeDescription, ChangeHandler } from '../shared/cluster/change-handler.ts'
import { APPLIED } from '../shared/cluster/outcome.ts'
import type { RegistryReader } from '../shared/payloads/registry-reader.ts'
import {
  createRegistryReader,
  curlCommand,
  describeRegistryChanges,
  findVersion,
  toSchemaRequestBody,
  toVersionIdentity,
  toVersionState,
} from './registry-change.ts'

type RegisterSchema = Extract<ClusterChange, { type: 'registerSchema' }>

const CompatibilityResponse = z.object({
  is_compatible: z.boolean(),
  messages: z.array(z.string()).nullish(),
})

export const registerSchema: ChangeHandler<RegisterSchema> = {
  targetOf: ({ subject }) => `registerSchema/${subject}`,
  describe: (changes, context) =>
    describeRegistryChanges(changes, context, {
      createBaseDescription: (change) => ({
        action: 'Register schema',
        objectName: change.subject,
        property: 'schema',
        before: null,
        after: 'next version',
        consequence: 'Producers and consumers can use the new version.',
        isPermanent: false,
        command: curlCommand(context, buildRegisterRequest(change)),
        undo: null,
        problem: null,
      }),
      readCurrentValues: (change, registry) => describeVersions(change, registry, context),
    }),
  apply: async (change, context) => {
    await createRegistryReader(context).client.request(z.unknown(), {
      ...buildRegisterRequest(change),
      signal: context.signal,
    })
    return APPLIED
  },
  readBack: async (change, context) =>
    (await findVersion(createRegistryReader(context), { ...change, signal: context.signal }))
      ? 'applied'
      : 'unchanged',
  // Looks up the actual version number, because another client might have added a version since the preview.
  completeUndo: async ({ subject, schema }, context) => {
    const found = await findVersion(createRegistryReader(context), {
      subject,
      schema,
      signal: context.signal,
    })
    if (found === null) throw new AppError('not-found', `${subject} does not have this schema.`)
    const { version } = found
    const leftAs = toVersionState(subject, { before: [], after: [version] }).after
    return {
      type: 'deleteSchema',
      subject,
      version,
      isPermanent: false,
      leftAs,
      boundTo: toVersionIdentity(subject, [found]),
    }
  },
}

function buildRegisterRequest({ subject, schema }: RegisterSchema) {
  return {
    method: 'POST',
    path: `${subjectPath(subject)}/versions`,
    body: toSchemaRequestBody(schema),
  } as const
}

async function describeVersions(
  change: RegisterSchema,
  registry: RegistryReader,
  { changes, signal }: ChangeContext,
): Promise<Partial<ChangeDescription>> {
  const { subject } = change
  const [activeVersions, allVersions] = await Promise.all([
    registry.versionNumbers(subject, { withDeleted: false, signal }),
    registry.versionNumbers(subject, { withDeleted: true, signal }),
  ])
  const latestVersion = activeVersions.at(-1)
  const nextVersion = (allVersions.at(-1) ?? 0) + 1
  return {
    before: latestVersion === undefined ? null : `version ${latestVersion}`,
    identity: toVersionIdentity(subject, await registry.versions(subject, activeVersions.slice(-1))),
    after: `version ${nextVersion}`,
    undo: { type: 'deleteSchema', subject, version: nextVersion, isPermanent: false },
    problem:
      latestVersion === undefined ? null : await validateRegistration(change, registry, { changes, signal }),
  }
}

/** Returns the reason why the registry would not add a version, or null. */
async function validateRegistration(
  change: RegisterSchema,
  registry: RegistryReader,
  { changes, signal }: Pick<ChangeContext, 'changes' | 'signal'>,
): Promise<string | null> {
  const { subject, schema } = change
  const earlierChanges = changes.slice(0, changes.indexOf(change))
  // The registry cannot read the schema before an earlier change has added the version that it references.
  const registersReference = (other: ClusterChange) =>
    other.type === 'registerSchema' &&
    schema.references.some((reference) => reference.subject === other.subject)
  if (earlierChanges.some(registersReference)) return null
  const request = { method: 'POST', body: toSchemaRequestBody(schema), signal } as const
  const identicalVersion = await findVersion(registry, { subject, schema, signal })
  if (identicalVersion !== null) return `Version ${identicalVersion.version} already has this schema.`
  const isLevelChanged = earlierChanges.some(
    (earlierChange) => earlierChange.type === 'schemaCompatibility' && earlierChange.subject === subject,
  )
  if (isLevelChanged) return null // skip the check, because the registry would use the current compatibility level, and an earlier change in this call replaces that level
  // Some registries lack the compatibility endpoint. Such a registry checks the schema only when the change is applied.
  const path = `compatibility/${subjectPath(subject)}/versions?verbose=true`
  const compatibilityResponse = await nullIfNotFound(
    registry.client.request(CompatibilityResponse, { ...request, path }),
  )
  if (compatibilityResponse === null || compatibilityResponse.is_compatible) return null
  const [reason = 'the registry gives no reason'] = compatibilityResponse.messages ?? []
  return `The schema violates the subject's compatibility level: ${reason}`
}
