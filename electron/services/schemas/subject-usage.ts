/**
 * Finds how a subject is used: the schemas that it references, the schemas that reference it, its topics, and their
 * consumer groups.
 */
import { z } from 'zod'
import { nullIfNotFound } from '#broker/http/service-error'
import { AppError } from '#contract/errors'
import type { schemas } from '#contract/schemas'
import type { RegistryReader } from '../shared/payloads/registry-reader.ts'
import { inParallel } from '../shared/runtime/in-parallel.ts'
import { type LaggingGroupsOptions, readLaggingGroups } from './lagging-groups.ts'
import { findSubjectTopics } from './subject-topics.ts'

/** Maximum number of parallel requests for references. */
const MAX_PARALLEL_REQUESTS = 8

type Usage = z.output<typeof schemas.usage.output>

export interface UsageOptions extends Pick<LaggingGroupsOptions, 'client' | 'runtime' | 'signal'> {
  readonly reader: RegistryReader
}

/** @throws AppError with code `not-found` if the subject does not exist. */
export async function readUsage(subject: string, options: UsageOptions): Promise<Usage> {
  const { reader, signal } = options
  const [activeVersions, allVersions] = await Promise.all([
    reader.versionNumbers(subject, { withDeleted: false, signal }),
    reader.versionNumbers(subject, { withDeleted: true, signal }),
  ])
  const latestVersion = activeVersions.at(-1) ?? allVersions.at(-1)
  if (latestVersion === undefined) throw new AppError('not-found', `The subject ${subject} does not exist.`)
  const [referencedBy, subjectTopics] = await Promise.all([
    readReferencedBy(reader, { subject, versions: activeVersions, signal }),
    findSubjectTopics(subject, options, allVersions),
  ])
  // The search for the topics has revalidated the cached versions.
  const { references } = await reader.version(subject, latestVersion)
  const { value: groups, caveats } = await readLaggingGroups({ ...options, ...subjectTopics })
  return {
    references: [...references],
    referencedBy,
    topics: [...subjectTopics.topics],
    groups,
    ...(caveats.length > 0 && { caveats: [...caveats] }),
  }
}

const SubjectVersions = z.array(z.object({ subject: z.string(), version: z.number().int() }))

/** Returns the schemas that refer to any of these versions, sorted by subject. */
async function readReferencedBy(
  reader: RegistryReader,
  options: { readonly subject: string; readonly versions: readonly number[]; readonly signal: AbortSignal },
): Promise<Usage['referencedBy']> {
  const { subject, versions, signal } = options
  const idsPerVersion = await inParallel(versions, MAX_PARALLEL_REQUESTS, (version) =>
    reader.referencingIds(subject, version, signal),
  )
  const ids = [...new Set(idsPerVersion.flat())]
  const versionsPerId = await inParallel(ids, MAX_PARALLEL_REQUESTS, (id) =>
    nullIfNotFound(reader.client.request(SubjectVersions, { path: `schemas/ids/${id}/versions`, signal })),
  )
  const uniqueVersions = new Map(
    versionsPerId
      .flatMap((subjectVersions) => subjectVersions ?? [])
      .map((subjectVersion) => [`${subjectVersion.subject} ${subjectVersion.version}`, subjectVersion]),
  )
  return [...uniqueVersions.values()].sort(
    (a, b) => a.subject.localeCompare(b.subject) || b.version - a.version,
  )
}
