/** Deletes one or all versions of a schema registry subject. */

import { z } from 'zod'
import { NO_SETTINGS, readSubjectSettings, subjectPath } from '#broker/client'
import { type ClusterChange, MAX_RESTORED_VERSIONS } from '#contract/kafka/changes'
import {
  APPLIED,
  type ChangeContext,
  type ChangeDescription,
  type ChangeHandler,
  combineReadings,
  REGISTRY_KEY,
} from '../../../engines/change/index.ts'
import type { RegistryReader } from '../../../engines/decode/index.ts'
import { inParallel } from '../../../runtime/in-parallel.ts'
import {
  createRegistryReader,
  curlCommand,
  describeRegistryChanges,
  predictReadOnly,
  readAlias,
  readVersionIdentity,
  toVersionState,
} from './registry-change.ts'

type DeleteSchema = Extract<ClusterChange, { type: 'deleteSchema' }>

/** Any other answer, such as the sign-in page of a gateway, proves nothing. */
const DeletedVersions = z.union([z.int(), z.array(z.int())])

/** Maximum number of parallel `referencedby` requests. */
const MAX_PARALLEL_REQUESTS = 8

export const deleteSchema: ChangeHandler<DeleteSchema> = {
  targetOf: ({ subject, version }) => `deleteSchema/${subject}/${version ?? 'all'}`,
  describe: (changes, context) =>
    describeRegistryChanges(changes, context, {
      createBaseDescription: (change) => ({
        action: change.isPermanent ? 'Delete schema permanently' : 'Delete schema',
        objectName: change.subject,
        property: 'versions',
        before: null,
        after: null,
        consequence: change.isPermanent
          ? `Consumers can no longer decode records with this schema.${change.version === null ? ' The registry may also delete the settings of the subject.' : ''}`
          : 'Producers can no longer use the schema. Consumers can still decode records with it.',
        isPermanent: change.isPermanent,
        command: curlCommand(context, buildDeleteRequest(change)),
        undo: null,
        problem: null,
      }),
      readCurrentValues: (change, registry) => describeVersions(change, registry, context),
    }),
  apply: async (change, context) => {
    await createRegistryReader(context).client.request(DeletedVersions, {
      ...buildDeleteRequest(change),
      signal: context.signal,
    })
    return APPLIED
  },
  readBack: async ({ subject, isPermanent, boundTo = {} }, context) => {
    const registry = createRegistryReader(context)
    const numbers = await registry.versionNumbers(subject, {
      withDeleted: isPermanent,
      signal: context.signal,
    })
    const current = await readVersionIdentity(registry, subject, numbers)
    return combineReadings(
      Object.entries(boundTo).flatMap(([key, id]) => {
        if (key === REGISTRY_KEY) return []
        return current[key] === id ? 'unchanged' : 'applied'
      }),
    )
  },
}

function buildDeleteRequest({ subject, version, isPermanent }: DeleteSchema) {
  const path = version === null ? subjectPath(subject) : `${subjectPath(subject)}/versions/${version}`
  return { method: 'DELETE', path: isPermanent ? `${path}?permanent=true` : path } as const
}

async function describeVersions(
  change: DeleteSchema,
  registry: RegistryReader,
  context: ChangeContext,
): Promise<Partial<ChangeDescription>> {
  const { subject, version, isPermanent } = change
  const { changes, signal } = context
  // An undo takes back a registration that went the same way.
  const alias = change.leftAs === undefined ? await readAlias(registry, subject, signal) : null
  if (alias !== null)
    return {
      problem: `${subject} is an alias, so the registry would delete ${alias}. To do that, name ${alias} itself.`,
    }
  // An earlier deletion may remove the references. If it does not, the registry refuses this change.
  const followsDeletion = changes
    .slice(0, Math.max(0, changes.indexOf(change)))
    .some((other) => other.type === 'deleteSchema' && other.subject !== subject)
  const [activeVersions, allVersions] = await Promise.all([
    registry.versionNumbers(subject, { withDeleted: false, signal }),
    registry.versionNumbers(subject, { withDeleted: true, signal }),
  ])
  const deletableVersions = isPermanent
    ? allVersions.filter((versionNumber) => !activeVersions.includes(versionNumber))
    : activeVersions
  const versions =
    version === null
      ? deletableVersions
      : deletableVersions.filter((versionNumber) => versionNumber === version)
  const canRestore = !isPermanent && versions.length > 0 && versions.length <= MAX_RESTORED_VERSIONS
  const remainingVersions = activeVersions.filter((each) => !versions.includes(each))
  // The registry deletes the settings of a subject with its last version.
  const { level, others } =
    canRestore && remainingVersions.length === 0
      ? await readSubjectSettings(registry.client, { subject, signal })
      : NO_SETTINGS
  const identity = await readVersionIdentity(registry, subject, versions)
  return {
    identity,
    state: toVersionState(subject, { before: activeVersions, after: remainingVersions }),
    before: versions.join(', '),
    ...(!isPermanent &&
      versions.length > MAX_RESTORED_VERSIONS && {
        risk: `Loupe cannot undo this, because it restores at most ${MAX_RESTORED_VERSIONS} versions of a subject.`,
      }),
    undo: canRestore
      ? {
          type: 'restoreSchema',
          subject,
          versions: [...versions],
          boundTo: identity,
          ...(level && { level }),
          ...(Object.keys(others).length > 0 && { settings: others }),
        }
      : null,
    problem:
      checkVersionState({ subject, version, isPermanent }, { activeVersions, allVersions }) ??
      (await predictReadOnly(registry, change, context)) ??
      (followsDeletion ? null : await checkNoReferences(registry, { subject, versions, signal })),
  }
}

/** Returns an error message if references from other schemas prevent the deletion, or null. */
async function checkNoReferences(
  registry: RegistryReader,
  lookup: {
    readonly subject: string
    readonly versions: readonly number[]
    readonly signal: AbortSignal
  },
): Promise<string | null> {
  const { subject, versions, signal } = lookup
  const referencesByVersion = await inParallel(versions, MAX_PARALLEL_REQUESTS, async (version) => ({
    version,
    ids: await registry.referencingIds(subject, version, signal),
  }))
  const referencedVersion = referencesByVersion.find(({ ids }) => ids.length > 0)
  return referencedVersion === undefined
    ? null
    : `Other schemas refer to version ${referencedVersion.version}: ${referencedVersion.ids.map((id) => `id ${id}`).join(', ')}.`
}

function checkVersionState(
  { subject, version, isPermanent }: Omit<DeleteSchema, 'type'>,
  {
    activeVersions,
    allVersions,
  }: { readonly activeVersions: readonly number[]; readonly allVersions: readonly number[] },
): string | null {
  const name = version === null ? `Subject ${subject}` : `Version ${version} of ${subject}`
  const containsVersion = (numbers: readonly number[]) =>
    version === null ? numbers.length > 0 : numbers.includes(version)
  if (!containsVersion(allVersions)) return `${name} does not exist.`
  if (isPermanent)
    return containsVersion(activeVersions)
      ? `${name} is still active. Soft-delete it before you delete it permanently.`
      : null
  return containsVersion(activeVersions) ? null : `${name} is already deleted.`
}
