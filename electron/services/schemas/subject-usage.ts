/** Where a subject is used: references in both directions, topics and groups. */
import { z } from 'zod'
import { AppError } from '#contract/errors'
import type { schemas } from '#contract/schemas'
import { inParallel } from '../in-parallel.ts'
import { orNull, type RegistryReader } from '../registry-reader.ts'
import { type LaggingGroupsOptions, readLaggingGroups } from './groups-behind.ts'
import { findTopicUses } from './topic-uses.ts'

/** Maximum number of parallel requests for references. */
const MAX_PARALLEL_REQUESTS = 8

type Usage = z.output<typeof schemas.usage.output>

export interface UsageOptions extends Pick<LaggingGroupsOptions, 'client' | 'runtime' | 'signal'> {
  readonly reader: RegistryReader
}

/** @throws AppError not-found. */
export async function readUsage(subject: string, options: UsageOptions): Promise<Usage> {
  const { reader, signal } = options
  const [active, all] = await Promise.all([
    reader.versionNumbers(subject, { withDeleted: false, signal }),
    reader.versionNumbers(subject, { withDeleted: true, signal }),
  ])
  const latest = active.at(-1) ?? all.at(-1)
  if (latest === undefined) throw new AppError('not-found', `The subject ${subject} does not exist.`)
  const [{ references }, referencedBy, uses] = await Promise.all([
    reader.version(subject, latest),
    readReferencedBy(reader, { subject, versions: active, signal }),
    findTopicUses(subject, options),
  ])
  return {
    references: [...references],
    referencedBy,
    topics: [...uses.topics],
    groups: await readLaggingGroups({ ...options, ...uses }),
  }
}

const SubjectVersions = z.array(z.object({ subject: z.string(), version: z.number().int() }))

/** Returns the schemas that refer to any of these versions, sorted by subject. */
async function readReferencedBy(
  reader: RegistryReader,
  wanted: { readonly subject: string; readonly versions: readonly number[]; readonly signal: AbortSignal },
): Promise<Usage['referencedBy']> {
  const { subject, versions, signal } = wanted
  const idsByVersion = await inParallel(versions, MAX_PARALLEL_REQUESTS, (version) =>
    reader.referencingIds(subject, version, signal),
  )
  const ids = [...new Set(idsByVersion.flat())]
  const found = await inParallel(ids, MAX_PARALLEL_REQUESTS, (id) =>
    orNull(reader.client.request(SubjectVersions, { path: `schemas/ids/${id}/versions`, signal })),
  )
  const unique = new Map(
    found.flatMap((some) => some ?? []).map((one) => [`${one.subject} ${one.version}`, one]),
  )
  return [...unique.values()].sort((a, b) => a.subject.localeCompare(b.subject) || b.version - a.version)
}
