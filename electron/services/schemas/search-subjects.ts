/** Finds subjects by the names of their fields, or by a schema id. */
import { z } from 'zod'
import { matchesFilter } from '#broker/data'
import { nullIfNotFound } from '#broker/system'
import { AppError } from '#contract/errors'
import type { RegistryReader } from '../../engines/decode/index.ts'
import { listFields } from './fields/compare-fields.ts'
import { parseSchema } from './parse-schema.ts'

/** Maximum number of results. */
const MAX_RESULTS = 500

interface FoundSubject {
  readonly subject: string
  /** What matched the search: a field path, or a text such as `id 7`. */
  readonly match: string
}

const SubjectVersions = z.array(z.object({ subject: z.string(), version: z.number().int() }))

export async function searchSubjects(
  reader: RegistryReader,
  text: string,
  signal: AbortSignal,
): Promise<FoundSubject[]> {
  const searchText = text.trim().toLowerCase()
  const textFilter = searchText.includes('*') ? `*${searchText}*` : searchText
  const [schemaIdMatches, latestVersions] = await Promise.all([
    findBySchemaId(reader, searchText, signal),
    reader.latestVersions(signal),
  ])
  const matchesBySubject = new Map(
    schemaIdMatches.map((subjectMatch) => [subjectMatch.subject, subjectMatch]),
  )
  for (const schema of latestVersions) {
    if (matchesBySubject.size >= MAX_RESULTS) break
    // Check for the substring first, so that most schemas do not need to be parsed.
    if (matchesBySubject.has(schema.subject) || !matchesFilter(schema.text, textFilter)) continue
    const match = await findFieldPath(reader, schema, searchText)
    if (match !== null) matchesBySubject.set(schema.subject, { subject: schema.subject, match })
  }
  return [...matchesBySubject.values()]
}

async function findBySchemaId(
  { client }: RegistryReader,
  text: string,
  signal: AbortSignal,
): Promise<readonly FoundSubject[]> {
  if (!/^\d{1,10}$/.test(text)) return []
  const path = `schemas/ids/${text}/versions`
  const versions = (await nullIfNotFound(client.request(SubjectVersions, { path, signal }))) ?? []
  return versions.map(({ subject }) => ({ subject, match: `id ${text}` }))
}

/**
 * Returns the path of the first field whose name matches `searchText`. Returns null if there is no such field, or if
 * the schema cannot be parsed.
 */
async function findFieldPath(
  reader: RegistryReader,
  schema: Parameters<typeof parseSchema>[1],
  searchText: string,
): Promise<string | null> {
  try {
    const fields = listFields(await parseSchema(reader, schema))
    const nameOf = (path: string) => path.slice(path.lastIndexOf('.') + 1)
    return fields.find(({ path }) => matchesFilter(nameOf(path), searchText))?.path ?? null
  } catch (error) {
    if (error instanceof AppError && !error.isRetriable) return null
    throw error
  }
}
