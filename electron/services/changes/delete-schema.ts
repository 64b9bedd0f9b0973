/** Deletes versions of a subject of the schema registry. */
import { z } from 'zod'
import { type ClusterChange, MAX_RESTORED_VERSIONS } from '#contract/changes'
import { inParallel } from '../in-parallel.ts'
import { type RegistryReader, subjectPath } from '../registry-reader.ts'
import type { ChangeContext, ChangeHandler, ChangeText } from './change-handler.ts'
import { curlCommand, describeEach, registryOf } from './registry-change.ts'

type DeleteSchema = Extract<ClusterChange, { type: 'deleteSchema' }>

/** Maximum number of parallel `referencedby` requests. */
const MAX_PARALLEL_REQUESTS = 8

export const deleteSchema: ChangeHandler<DeleteSchema> = {
  targetOf: ({ subject, version }) => `deleteSchema/${subject}/${version ?? 'all'}`,
  describe: (changes, context) =>
    describeEach(changes, context, {
      textOf: (change) => ({
        action: change.isPermanent ? 'Delete schema permanently' : 'Delete schema',
        objectName: change.subject,
        property: 'versions',
        before: null,
        after: null,
        consequence: change.isPermanent
          ? 'Consumers can no longer decode records with this schema.'
          : 'Producers can no longer use the schema. Consumers still can.',
        isPermanent: change.isPermanent,
        command: curlCommand(context, requestOf(change)),
        undo: null,
        problem: null,
      }),
      read: (change, registry) => readVersions(change, registry, context),
    }),
  apply: async (change, context) => {
    await registryOf(context).client.request(z.unknown(), { ...requestOf(change), signal: context.signal })
  },
}

function requestOf({ subject, version, isPermanent }: DeleteSchema) {
  const path = version === null ? subjectPath(subject) : `${subjectPath(subject)}/versions/${version}`
  return { method: 'DELETE', path: isPermanent ? `${path}?permanent=true` : path } as const
}

async function readVersions(
  { subject, version, isPermanent }: DeleteSchema,
  registry: RegistryReader,
  { signal }: ChangeContext,
): Promise<Partial<ChangeText>> {
  const [active, all] = await Promise.all([
    registry.versionNumbers(subject, { withDeleted: false, signal }),
    registry.versionNumbers(subject, { withDeleted: true, signal }),
  ])
  const deletable = isPermanent ? all.filter((number) => !active.includes(number)) : active
  const versions = version === null ? deletable : deletable.filter((number) => number === version)
  const canRestore = !isPermanent && versions.length > 0 && versions.length <= MAX_RESTORED_VERSIONS
  return {
    before: versions.join(', '),
    undo: canRestore ? { type: 'restoreSchema', subject, versions: [...versions] } : null,
    problem:
      problemOf({ subject, version, isPermanent }, { active, all }) ??
      (await findReferences(registry, { subject, versions, signal })),
  }
}

/** Returns an error message if references from other schemas prevent the deletion, or null. */
async function findReferences(
  registry: RegistryReader,
  wanted: {
    readonly subject: string
    readonly versions: readonly number[]
    readonly signal: AbortSignal
  },
): Promise<string | null> {
  const { subject, versions, signal } = wanted
  const referencesByVersion = await inParallel(versions, MAX_PARALLEL_REQUESTS, async (version) => ({
    version,
    ids: await registry.referencingIds(subject, version, signal),
  }))
  const referencedVersion = referencesByVersion.find(({ ids }) => ids.length > 0)
  return referencedVersion === undefined
    ? null
    : `Other schemas refer to version ${referencedVersion.version}: ${referencedVersion.ids.map((id) => `id ${id}`).join(', ')}.`
}

function problemOf(
  { subject, version, isPermanent }: Omit<DeleteSchema, 'type'>,
  { active, all }: { readonly active: readonly number[]; readonly all: readonly number[] },
): string | null {
  const name = version === null ? `Subject ${subject}` : `Version ${version} of ${subject}`
  const isIn = (numbers: readonly number[]) =>
    version === null ? numbers.length > 0 : numbers.includes(version)
  if (!isIn(all)) return `${name} does not exist.`
  if (isPermanent)
    return isIn(active) ? `${name} is in use. Delete it first, then delete it permanently.` : null
  return isIn(active) ? null : `${name} is already deleted.`
}
