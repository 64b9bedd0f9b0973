/**
 * Finds how a subject is used: the schemas that it references, the schemas that reference it, its topics, and their
 * consumer groups.
 */
import type { z } from 'zod'
import { DEFAULT_CONTEXT, parseSubject } from '#broker/client'
import { nullIfNotFound } from '#broker/system'
import { incomplete } from '#contract/caveat'
import { AppError } from '#contract/errors'
import type { schemas } from '#contract/kafka/schemas'
import type { RegistryReader } from '../../engines/decode/index.ts'
import { inParallel } from '../../runtime/in-parallel.ts'
import { type LaggingGroupsOptions, readLaggingGroups } from './lagging-groups.ts'
import { toVersionKey } from './parse-schema.ts'
import { findSubjectTopics } from './subject-topics.ts'

/** Maximum number of parallel requests for references. */
const MAX_PARALLEL_REQUESTS = 8

const MAX_IMPORTERS = 200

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
  const [importers, own] = await Promise.all([
    readImporters(reader, { subject, versions: activeVersions, signal }),
    findSubjectTopics(subject, options, allVersions),
  ])
  // The search for the topics has revalidated the cached versions.
  const { references } = await reader.version(subject, latestVersion)
  // The records of an importer contain the types of this subject.
  const followed = importers.slice(0, MAX_IMPORTERS)
  const indirect = await inParallel(
    [...new Set(followed.map((each) => each.subject))],
    MAX_PARALLEL_REQUESTS,
    (name) => findSubjectTopics(name, options),
  )
  const topics = [...new Set([own, ...indirect].flatMap((each) => each.topics))]
  const lagging = await readLaggingGroups({
    ...options,
    topics,
    part: topics.length > own.topics.length ? null : own.part,
    versionsByIdOrGuid: new Map([
      ...followed.map((each) => [each.id, each.importedVersion] as const),
      ...own.versionsByIdOrGuid,
    ]),
  })
  const limit = `More than ${MAX_IMPORTERS} versions import this subject, so topics and groups may be missing.`
  const caveats = [
    ...lagging.caveats,
    ...(importers.length > MAX_IMPORTERS ? [incomplete('limited', limit)] : []),
  ]
  return {
    references: [...references],
    referencedBy: importers
      .flatMap(({ subject: name, version, isDirect }) => (isDirect ? { subject: name, version } : []))
      .sort((a, b) => a.subject.localeCompare(b.subject) || b.version - a.version),
    topics,
    groups: lagging.value,
    ...(caveats.length > 0 && { caveats }),
  }
}

type Place = Usage['referencedBy'][number]

/** A version that imports a subject, directly or through others. */
interface Importer extends Place {
  readonly id: number
  /** The version of the subject that it imports. */
  readonly importedVersion: number
  readonly isDirect: boolean
}

/** Returns the direct importers first. It follows the imports of at most `MAX_IMPORTERS` versions. */
async function readImporters(
  reader: RegistryReader,
  options: { readonly subject: string; readonly versions: readonly number[]; readonly signal: AbortSignal },
): Promise<Importer[]> {
  const { subject, versions, signal } = options
  const importers = new Map<string, Importer>()
  const read = async (place: Place & Pick<Importer, 'importedVersion'>, isDirect: boolean) => {
    const ids = await reader.referencingIds(place.subject, place.version, signal)
    const { context } = parseSubject(place.subject)
    const lookup = { subject: context === DEFAULT_CONTEXT ? undefined : `:${context}:`, signal }
    const found = await inParallel(ids, MAX_PARALLEL_REQUESTS, async (id) => {
      const places = (await nullIfNotFound(reader.client.listSubjectVersions(id, lookup))) ?? []
      return places.map((each) => ({ ...each, id, importedVersion: place.importedVersion, isDirect }))
    })
    return found.flat()
  }
  let places = versions.map((version) => ({ subject, version, importedVersion: version }))
  for (let isDirect = true; places.length > 0 && importers.size <= MAX_IMPORTERS; isDirect = false) {
    const found = await inParallel(places, MAX_PARALLEL_REQUESTS, (place) => read(place, isDirect))
    places = []
    for (const importer of found.flat()) {
      if (importers.has(toVersionKey(importer))) continue
      importers.set(toVersionKey(importer), importer)
      places.push(importer)
    }
  }
  return [...importers.values()]
}
