/**
 * If neither `TOPIC-key` nor `TOPIC-value` has an id, Confluent's deserializers read it in the default context. Loupe first looks at the
 * subjects of the id in each context, because a dead letter or a record of TopicRecordNameStrategy can belong to another context.
 */
import { isDeepStrictEqual } from 'node:util'
import { formatNames } from '../../data/index.ts'
import type { SchemaIdOrGuid } from '../../protocol/index.ts'
import { findServiceError, nullIfNotFound, nullIfStatus } from '../../system/index.ts'
import { findSchemasOfId, type SchemaOfId, toDistinct } from './find-schemas-of-id.ts'
import { findSubject } from './find-subject.ts'
import type { IdLookup, RegistryClient } from './registry-client.ts'
import {
  containsTopicName,
  DEFAULT_CONTEXT,
  findTopicOfSubject,
  listTopicSubjects,
  parseSubject,
} from './subject-name.ts'

/** What frameworks add to the name of a topic for its dead letters and retries. */
const FAILURE_MARKER = /(?<![a-z])(dlq|dlt|dead[._-]?letter|retry|retries|errors?(?![a-z]))/i
const PARTS = ['value', 'key'] as const

/** Nothing shows which context has written the records with an id. */
export class AmbiguousIdError extends Error {
  constructor(id: number, topic: string, contexts: readonly string[]) {
    const names = contexts.map((context) => (context === DEFAULT_CONTEXT ? 'the default context' : context))
    super(
      `The id ${id} means different schemas in ${formatNames(names)}, and no subject shows which context ${topic} uses. To choose one, append /contexts/NAME to the registry URL. The name of the default context is ":.:".`,
    )
  }
}

/** The meaning of an id in the context of a subject. */
export interface Candidate extends SchemaOfId {
  readonly subject: string
}

/** Like `findSchemasOfId`, for the values and the keys of a topic. @throws AmbiguousIdError, and the client's error. */
export async function findSchemasInTopic(
  registry: RegistryClient,
  key: SchemaIdOrGuid,
  topic: string,
): ReturnType<typeof findSchemasOfId> {
  const whenFound = findSchemasOfId(registry, key, listTopicSubjects(topic))
  if (typeof key !== 'number') return whenFound
  const [found, mayHaveContexts] = await Promise.all([nullIfNotFound(whenFound), registry.mayHaveContexts()])
  if (!mayHaveContexts || registry.hasUrlContext || (found?.length ?? 0) > 1) return whenFound
  const subjects = found === null ? [] : await listSubjectsOfId(registry, key, { subject: found[0].subject })
  if (subjects.some((subject) => findTopicOfSubject(subject) === topic)) return whenFound
  const candidates = await listCandidates(registry, key)
  const rivals = candidates.filter(({ schema }) => !isDeepStrictEqual(schema, found?.[0].schema))
  if (rivals.length === 0) return whenFound
  const [chosen, ...rest] = chooseByName(candidates, topic)
  if (chosen !== undefined) return [chosen, ...rest]
  // Without the subjects of the default context, nothing contradicts its schema.
  if (subjects.length === 0) return whenFound
  const isOnlyFit =
    subjects.some((subject) => mayServe(subject, topic)) &&
    !rivals.some(({ subject }) => mayServe(subject, topic))
  if (isOnlyFit || (await hasOwnSubject(registry, topic))) return whenFound
  throw new AmbiguousIdError(key, topic, [DEFAULT_CONTEXT, ...rivals.map(contextOf)])
}

/**
 * Returns 0 unless the subject is named after the topic, or after a topic whose dead letters or retries the topic contains. A longer
 * name ranks higher, because `orders-eu.DLT` belongs to `orders-eu` rather than to `orders`.
 */
export function rankSubject(subject: string, topic: string): number {
  const origin = findTopicOfSubject(subject)
  if (origin === null || !containsTopicName(topic, origin)) return 0
  return origin === topic || FAILURE_MARKER.test(topic.replace(origin, '')) ? origin.length : 0
}

/** Returns the schema of the values, and that of the keys if it differs. The result is empty if the names do not decide. */
function chooseByName(candidates: readonly Candidate[], topic: string): SchemaOfId[] {
  const topRank = candidates.reduce((top, { subject }) => Math.max(top, rankSubject(subject, topic)), 1)
  const best = candidates.filter(({ subject }) => rankSubject(subject, topic) === topRank)
  const choices = ['-key', '-value'].map((otherSuffix) => {
    const ofPart = best.filter(({ subject }) => !subject.endsWith(otherSuffix))
    // The readers of the original topic prefer the default context too.
    const ofDefault = ofPart.filter((each) => contextOf(each) === DEFAULT_CONTEXT)
    return toDistinct(ofDefault.length > 0 ? ofDefault : ofPart)
  })
  return choices.some(({ length }) => length > 1) ? [] : toDistinct(choices.flat())
}

/** A subject of RecordNameStrategy can serve any topic, and a mirror such as `east.orders` uses the subjects of `orders`. */
function mayServe(subject: string, topic: string): boolean {
  // A shared dead letter topic can contain the records of any subject.
  if (FAILURE_MARKER.test(topic)) return true
  const origin = findTopicOfSubject(subject)
  return origin === null || containsTopicName(topic, origin)
}

/** True if the writers of the topic use the default context. Their subject can be an alias or an association. */
async function hasOwnSubject(registry: RegistryClient, topic: string): Promise<boolean> {
  for (const part of PARTS) {
    const subject = await nullIfStatus([422], findSubject(registry, { topic, part }))
    if (subject === null || parseSubject(subject).context !== DEFAULT_CONTEXT) continue
    if (await nullIfStatus([403, 404], registry.version(subject, 'latest'))) return true
  }
  return false
}

/** Returns one candidate for each subject that has the id, in any context that the login may read. */
export async function listCandidates(
  registry: RegistryClient,
  id: number,
  signal?: AbortSignal,
): Promise<Candidate[]> {
  const contexts = await registry.listContexts().catch((error: unknown) => {
    // A login that may not list the contexts reads as Confluent's deserializers do.
    if (findServiceError(error)?.isTemporary === false) return []
    throw error
  })
  const lookups = [undefined, ...contexts.map((context) => `:${context}:`)].map(async (prefix) => {
    const subjects = await listSubjectsOfId(registry, id, { subject: prefix, signal })
    const schema = subjects.length === 0 ? null : await nullIfStatus([403, 404], registry.schema(id, prefix))
    return schema === null ? [] : subjects.map((subject) => ({ subject, schema }))
  })
  return (await Promise.all(lookups)).flat()
}

async function listSubjectsOfId(registry: RegistryClient, id: number, lookup: IdLookup) {
  const request = registry.listSubjectVersions(id, { ...lookup, withDeleted: true })
  return (await nullIfStatus([403, 404], request))?.map((version) => version.subject) ?? []
}

function contextOf({ subject }: Candidate): string {
  return parseSubject(subject).context
}
