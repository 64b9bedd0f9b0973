/**
 * Reads many schemas with `GET /schemas`. Registries page this list, limit its pages, filter it by permission, return it
 * whole, or lack it. The result can therefore lack subjects, but a subject in it has all requested versions.
 */
import { z } from 'zod'
import { fieldsOf, MIB } from '../../base/index.ts'
import { findServiceError } from '../../system/index.ts'
import type { RegistryClient } from './registry-client.ts'
import { qualifyReferences } from './subject-name.ts'
import { type RegisteredVersion, VersionReply } from './whole-schema.ts'

/** The default limit of Confluent's registry. */
const PAGE_SIZE = 1_000
const MAX_PAGE_BYTES = 256 * MIB
const PARALLEL_PAGES = 4
const MAX_SCHEMAS = 200_000

/** Apicurio 3 answers with schemas that name no subject. */
const Page = z.array(z.looseObject({ subject: z.string(), version: z.int() }))
type Entry = z.infer<typeof Page>[number]

/** A version with its subject. Its references are qualified with the context of the subject. */
export interface SubjectVersion extends RegisteredVersion {
  readonly subject: string
}

/** Selects the versions of `listSchemas`. */
export interface SchemaSelection {
  /** The start of the subjects. `:*:` stands for all contexts. Default: none, which can mean only the default context. */
  readonly prefix?: string
  readonly latestOnly?: boolean
  /** The read ends soon after this number of schemas. Default: 200,000. */
  readonly maxCount?: number
  readonly signal?: AbortSignal | undefined
}

/**
 * Returns the active versions of each subject, oldest first. The caller must read a missing subject with single requests,
 * which also report why the registry has failed.
 */
export async function listSchemas(
  client: RegistryClient,
  selection: SchemaSelection,
): Promise<Map<string, SubjectVersion[]>> {
  const { entries, doubtfulSubjects, ignoresPaging } = await readPages(client, selection)
  if (ignoresPaging) {
    // Karapace, which has no paging, can invert the parameter `deleted`. A version in both lists is active in either case.
    const others = await readPage(client, { ...selection, withDeleted: true }, 0)
    const otherKeys = new Set(others?.map(toKey))
    for (const [key, { subject }] of entries) if (!otherKeys.has(key)) doubtfulSubjects.add(subject)
  }
  const versionsBySubject = new Map<string, SubjectVersion[]>()
  for (const entry of entries.values()) {
    const { subject } = entry
    const version = VersionReply.safeParse(entry).data
    if (version === undefined || fieldsOf(entry)['deleted'] === true) doubtfulSubjects.add(subject)
    else if (versionsBySubject.has(subject))
      versionsBySubject.get(subject)?.push(withSubject(version, subject))
    else versionsBySubject.set(subject, [withSubject(version, subject)])
  }
  for (const subject of doubtfulSubjects) versionsBySubject.delete(subject)
  for (const versions of versionsBySubject.values()) versions.sort((a, b) => a.version - b.version)
  return versionsBySubject
}

/** Adds the subject to a version, and the subject's context to its references. */
export function withSubject(version: RegisteredVersion, subject: string): SubjectVersion {
  return { ...version, subject, references: qualifyReferences(version.references, subject) }
}

/**
 * A short page does not prove the end, so the read ends with a page that adds nothing. Pages overlap by one schema. If two
 * do not, a deletion has shifted the list, and the subjects on both sides of the gap can lack versions.
 */
async function readPages(client: RegistryClient, selection: SchemaSelection) {
  const firstPage = (await readPage(client, selection, 0)) ?? []
  const entries = new Map(firstPage.map((entry) => [toKey(entry), entry]))
  const doubtfulSubjects = new Set<string>()
  let lastEntry = firstPage.at(-1)
  const finish = ({ isCut = false, ignoresPaging = false }) => {
    if (isCut && lastEntry !== undefined) doubtfulSubjects.add(lastEntry.subject)
    return { entries, doubtfulSubjects, ignoresPaging }
  }
  if (firstPage.length === 0) return finish({})
  // A registry that ignores the offset can still limit its answer.
  if (firstPage.length > PAGE_SIZE) return finish({ isCut: true, ignoresPaging: true })
  const step = Math.max(1, firstPage.length - 1)
  const maxCount = Math.min(selection.maxCount ?? MAX_SCHEMAS, MAX_SCHEMAS)
  let isLastPageFull = true
  let pageCount = firstPage.length === PAGE_SIZE ? PARALLEL_PAGES : 1
  for (let offset = step; offset < maxCount; offset += pageCount * step, pageCount = PARALLEL_PAGES) {
    const offsets = Array.from({ length: pageCount }, (_, index) => offset + index * step)
    for (const page of await Promise.all(offsets.map((each) => readPage(client, selection, each)))) {
      const [firstEntry] = page ?? []
      if (page === null || firstEntry === undefined) return finish({ isCut: page === null || isLastPageFull })
      isLastPageFull = page.length >= firstPage.length
      const previousCount = entries.size
      if (!entries.has(toKey(firstEntry)))
        doubtfulSubjects.add(firstEntry.subject).add(lastEntry?.subject ?? '')
      for (const entry of page) entries.set(toKey(entry), entry)
      if (entries.size === previousCount)
        return finish({ isCut: page.length > 1, ignoresPaging: page.length === firstPage.length })
      lastEntry = page.at(-1)
    }
  }
  return finish({ isCut: true })
}

async function readPage(
  client: RegistryClient,
  { prefix = '', latestOnly, withDeleted, signal }: SchemaSelection & { readonly withDeleted?: boolean },
  offset: number,
): Promise<Entry[] | null> {
  const parameters = [
    ...(prefix === '' ? [] : [`subjectPrefix=${encodeURIComponent(prefix)}`]),
    ...(latestOnly ? ['latestOnly=true'] : []),
    ...(withDeleted ? ['deleted=true'] : []),
    `offset=${offset}&limit=${PAGE_SIZE}`,
  ]
  const path = `schemas?${parameters.join('&')}`
  return nullIfFailed(client.request(Page, { path, signal, maxResponseBytes: MAX_PAGE_BYTES }))
}

/** For a route that only saves requests. Registries and their gateways refuse such a route in many ways. */
export function nullIfFailed<Value>(request: Promise<Value>): Promise<Value | null> {
  return request.catch((error: unknown) => {
    if (findServiceError(error) === null) throw error
    return null
  })
}

function toKey({ subject, version }: Entry): string {
  return `${version} ${subject}`
}
