/** Reads the rows of the subject list. If a subject cannot be read, its row contains the error. */
import { describeError } from '#broker/base'
import { listSubjects, MAX_PARALLEL_SUBJECTS, SubjectBatch, type SubjectVersion } from '#broker/client'
import { nullIfStatus } from '#broker/system'
import { AppError } from '#contract/errors'
import type { SubjectDetails, SubjectSummary } from '#contract/kafka/schemas'
import type { RegistryReader } from '../../engines/decode/index.ts'
import { inParallel } from '../../runtime/in-parallel.ts'
import { parseSchema, toVersionKey } from './parse-schema.ts'

/** The rows of one screen are refreshed often, so they are read singly instead of with the whole registry. */
const MAX_VISIBLE_ROWS = 100

interface ReadContext {
  readonly reader: RegistryReader
  readonly signal: AbortSignal
}

interface SummaryParts {
  readonly withVersionCount: boolean
  readonly withCompatibility: boolean
}

/** @throws AppError with code `not-connected` or `timeout` if the registry does not respond. */
export function readSummaries(
  subjects: readonly string[],
  context: ReadContext & SummaryParts,
): Promise<SubjectSummary[]> {
  const { reader, withVersionCount, signal } = context
  const batch = new SubjectBatch(reader.client, { subjects, latestOnly: !withVersionCount, signal })
  return readRows(subjects, { ...context, batch }, async (summary) => summary)
}

/** @throws AppError with code `not-connected` or `timeout` if the registry does not respond. */
export async function readDetails(
  subjects: readonly string[],
  context: ReadContext,
): Promise<Omit<SubjectDetails, 'topics'>[]> {
  const { reader, signal } = context
  // Any subject of the registry can reference these.
  const listing =
    subjects.length > MAX_VISIBLE_ROWS
      ? await nullIfStatus([403], listSubjects(reader.client, { withDeleted: false, signal }))
      : null
  const batch = new SubjectBatch(reader.client, { subjects: listing?.names ?? [], latestOnly: false, signal })
  const idsByVersion = listing?.gap === null ? await findReferencingIds(batch, listing.names) : null
  const countReferrers = async ({ subject, latestVersion: version }: SubjectSummary) =>
    idsByVersion === null
      ? (await reader.referencingIds(subject, version, signal)).length
      : (idsByVersion.get(toVersionKey({ subject, version }))?.size ?? 0)
  const parts = { withVersionCount: true, withCompatibility: true }
  return readRows(subjects, { ...context, ...parts, batch }, async (summary) => ({
    ...summary,
    versionCount: summary.versionCount ?? 0,
    referencedByCount: summary.latestVersion === 0 ? 0 : await countReferrers(summary),
  }))
}

/** Returns the ids of the schemas that reference each version, or null if the registry does not list all schemas. */
async function findReferencingIds(batch: SubjectBatch, subjects: readonly string[]) {
  const listedVersions = await batch.listVersions()
  if (!subjects.every((subject) => listedVersions.has(subject))) return null
  const idsByVersion = new Map<string, Set<number>>()
  for (const { id, references } of [...listedVersions.values()].flat())
    for (const key of references.map(toVersionKey))
      idsByVersion.set(key, (idsByVersion.get(key) ?? new Set<number>()).add(id))
  return idsByVersion
}

async function readRows<Row>(
  subjects: readonly string[],
  context: ReadContext & SummaryParts & { readonly batch: SubjectBatch },
  toRow: (summary: SubjectSummary) => Promise<Row>,
): Promise<Row[]> {
  const { reader, batch, withCompatibility, withVersionCount, signal } = context
  const globalLevel = withCompatibility ? reader.globalLevel(signal) : Promise.resolve(null)
  const readRow = async (subject: string) => {
    try {
      const [{ latest, versionCount, isDeleted }, { level, isInherited }] = await Promise.all([
        readLatest(subject, context),
        withCompatibility
          ? reader.level(subject, { globalLevel, batch, signal })
          : { level: null, isInherited: true },
      ])
      return await toRow({
        subject,
        type: latest.type,
        latestVersion: latest.version,
        latestId: latest.id,
        versionCount,
        compatibility: level,
        isCompatibilityInherited: isInherited,
        isDeleted,
        error: await findSchemaError(batch, latest),
      })
    } catch (error) {
      if (signal.aborted || isUnreachable(error)) throw error
      return toRow({
        subject,
        type: 'AVRO',
        latestVersion: 0,
        latestId: 0,
        versionCount: withVersionCount ? 0 : null,
        compatibility: await globalLevel,
        isCompatibilityInherited: true,
        isDeleted: false,
        error: describeError(error),
      })
    }
  }
  const [rows] = await Promise.all([inParallel(subjects, MAX_PARALLEL_SUBJECTS, readRow), globalLevel])
  return rows
}

async function readLatest(
  subject: string,
  { reader, batch, withVersionCount, signal }: ReadContext & SummaryParts & { readonly batch: SubjectBatch },
) {
  const latest = await batch.latest(subject)
  if (latest !== null) {
    const versionCount = withVersionCount ? (await batch.versionNumbers(subject)).length : null
    return { latest, versionCount, isDeleted: false }
  }
  const deletedNumbers = await reader.versionNumbers(subject, { withDeleted: true, signal })
  const number = deletedNumbers.at(-1)
  if (number === undefined) throw new AppError('not-found', `The subject ${subject} does not exist.`)
  const versionCount = withVersionCount ? deletedNumbers.length : null
  return { latest: await batch.version(subject, number), versionCount, isDeleted: true }
}

/** Returns the reason why a schema or its references cannot be read, or null. */
async function findSchemaError(batch: SubjectBatch, version: SubjectVersion): Promise<string | null> {
  try {
    await parseSchema(batch, version)
    return null
  } catch (error) {
    if (isUnreachable(error)) throw error
    return describeError(error)
  }
}

function isUnreachable(error: unknown): boolean {
  return error instanceof AppError && (error.code === 'not-connected' || error.code === 'timeout')
}
