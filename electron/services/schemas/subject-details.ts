/** Reads the rows of the subject list. A subject that cannot be read has an error in its row. */
import { describeError } from '#broker/base/logger'
import { AppError } from '#contract/errors'
import type { CompatibilityLevel, SubjectDetails } from '#contract/schemas'
import { inParallel } from '../in-parallel.ts'
import type { RegisteredVersion, RegistryReader } from '../registry-reader.ts'
import { parseSchema } from './parse-schema.ts'

/** Maximum number of subjects that are read in parallel. Each of them has up to 3 parallel requests. */
const MAX_PARALLEL_SUBJECTS = 8

export interface DetailsContext {
  readonly reader: RegistryReader
  /** Returns the topics of a subject. */
  readonly topicsOf: (subject: string) => readonly string[]
  readonly signal: AbortSignal
}

/** @throws AppError not-connected, timeout when the registry does not respond. */
export async function readDetails(
  subjects: readonly string[],
  context: DetailsContext,
): Promise<SubjectDetails[]> {
  const defaultLevel = await context.reader.defaultLevel(context.signal)
  return inParallel(subjects, MAX_PARALLEL_SUBJECTS, async (subject) => {
    const empty: SubjectDetails = {
      subject,
      type: 'AVRO',
      latestVersion: 0,
      latestId: 0,
      versionCount: 0,
      compatibility: defaultLevel,
      isCompatibilityInherited: true,
      topics: [...context.topicsOf(subject)],
      referencedByCount: 0,
      isDeleted: false,
      error: null,
    }
    try {
      return await readSubject(empty, context)
    } catch (error) {
      if (context.signal.aborted || isUnreachable(error)) throw error
      return { ...empty, error: describeError(error) }
    }
  })
}

async function readSubject(
  empty: SubjectDetails,
  { reader, signal }: DetailsContext,
): Promise<SubjectDetails> {
  const { subject } = empty
  const [active, { level, isInherited }] = await Promise.all([
    reader.versionNumbers(subject, { withDeleted: false, signal }),
    levelOf(subject, { reader, signal, defaultLevel: empty.compatibility }),
  ])
  const isDeleted = active.length === 0
  const numbers = isDeleted ? await reader.versionNumbers(subject, { withDeleted: true, signal }) : active
  const last = numbers.at(-1)
  if (last === undefined) throw new AppError('not-found', `The subject ${subject} does not exist.`)
  const [latest, referencedBy] = await Promise.all([
    reader.version(subject, last),
    reader.referencingIds(subject, last, signal),
  ])
  return {
    ...empty,
    type: latest.type,
    latestVersion: latest.version,
    latestId: latest.id,
    versionCount: numbers.length,
    compatibility: level,
    isCompatibilityInherited: isInherited,
    referencedByCount: referencedBy.length,
    isDeleted,
    error: await findProblem(reader, latest),
  }
}

/** Subjects of the default context inherit the level of the registry, which is already known. */
async function levelOf(
  subject: string,
  {
    reader,
    signal,
    defaultLevel,
  }: {
    readonly reader: RegistryReader
    readonly signal: AbortSignal
    readonly defaultLevel: CompatibilityLevel
  },
): Promise<{ readonly level: CompatibilityLevel; readonly isInherited: boolean }> {
  if (subject.startsWith(':.')) return reader.level(subject, signal)
  const subjectLevel = await reader.ownLevel(subject, signal)
  return { level: subjectLevel ?? defaultLevel, isInherited: subjectLevel === null }
}

/** Returns the reason why a schema or its references cannot be read, or null. */
async function findProblem(reader: RegistryReader, version: RegisteredVersion): Promise<string | null> {
  try {
    await parseSchema(reader, version)
    return null
  } catch (error) {
    if (isUnreachable(error)) throw error
    return describeError(error)
  }
}

function isUnreachable(error: unknown): boolean {
  return error instanceof AppError && (error.code === 'not-connected' || error.code === 'timeout')
}
