/** Finds subjects by the names of their fields, or by a schema id. */
import { z } from 'zod'
import { AppError } from '#contract/errors'
import { orNull, type RegistryReader } from '../registry-reader.ts'
import { listFields } from './fields/compare-fields.ts'
import { parseSchema } from './parse-schema.ts'

/** Maximum number of results. */
const MAX_FOUND = 500

interface FoundSubject {
  readonly subject: string
  /** The field or the id. */
  readonly match: string
}

const SubjectVersions = z.array(z.object({ subject: z.string(), version: z.number().int() }))

export async function searchSubjects(
  reader: RegistryReader,
  text: string,
  signal: AbortSignal,
): Promise<FoundSubject[]> {
  const searchText = text.trim().toLowerCase()
  const [byId, latest] = await Promise.all([
    findId(reader, searchText, signal),
    reader.latestVersions(signal),
  ])
  const matchesBySubject = new Map(byId.map((one) => [one.subject, one]))
  for (const schema of latest) {
    if (matchesBySubject.size >= MAX_FOUND) break
    // A substring check first avoids parsing most schemas.
    if (matchesBySubject.has(schema.subject) || !schema.text.toLowerCase().includes(searchText)) continue
    const match = await findField(reader, schema, searchText)
    if (match !== null) matchesBySubject.set(schema.subject, { subject: schema.subject, match })
  }
  return [...matchesBySubject.values()]
}

async function findId(
  { client }: RegistryReader,
  text: string,
  signal: AbortSignal,
): Promise<readonly FoundSubject[]> {
  if (!/^\d{1,10}$/.test(text)) return []
  const path = `schemas/ids/${text}/versions`
  const versions = (await orNull(client.request(SubjectVersions, { path, signal }))) ?? []
  return versions.map(({ subject }) => ({ subject, match: `id ${text}` }))
}

/** Returns the first field whose name contains the text. Null for schemas that cannot be parsed. */
async function findField(
  reader: RegistryReader,
  schema: Parameters<typeof parseSchema>[1],
  wanted: string,
): Promise<string | null> {
  try {
    const fields = listFields(await parseSchema(reader, schema))
    const nameOf = (path: string) => path.slice(path.lastIndexOf('.') + 1)
    return fields.find(({ path }) => nameOf(path).toLowerCase().includes(wanted))?.path ?? null
  } catch (error) {
    if (error instanceof AppError && !error.isRetriable) return null
    throw error
  }
}
