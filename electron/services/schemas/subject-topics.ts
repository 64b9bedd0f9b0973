/** Finds the topics that use a subject, for all three subject name strategies. */
import { findTopicOfSubject, type KafkaClient } from '#broker/client'
import type { SchemaIdOrGuid } from '#broker/protocol'
import { systemRuntime } from '#broker/system'
import { MAX_SAMPLED_TOPICS } from '#contract/kafka/schemas'
import { abortAfter } from '../../engines/cluster/index.ts'
import type { PayloadPart, RegistryReader } from '../../engines/decode/index.ts'
import { inParallel } from '../../runtime/in-parallel.ts'
import { readNewestPayloads } from './newest-payloads.ts'

/** Number of records that are read from each topic to find its schemas. */
const SAMPLE_RECORD_COUNT = 50
const MAX_PARALLEL_TOPICS = 8

/** Timeout for sampling all topics. Topics that are not read in time are skipped. */
const SAMPLE_TIMEOUT_MS = 3_000

/** How long the sampled schema ids are cached. All subjects share this cache. */
const SAMPLE_CACHE_TTL_MS = 60_000

export interface SubjectTopics {
  readonly topics: readonly string[]
  /**
   * With TopicNameStrategy, the part of the record that the subject describes: key or value. Null for the other
   * strategies, which let a topic mix several subjects. With those strategies, only a record's schema id shows whether
   * the record uses this subject.
   */
  readonly part: PayloadPart | null
  /** The versions of the subject by schema id and by GUID, including deleted versions. */
  readonly versionsByIdOrGuid: ReadonlyMap<SchemaIdOrGuid, number>
}

/**
 * Returns the topics that use a subject. With RecordNameStrategy, the subject name contains no topic name, so this
 * function looks for the schema ids of the subject in the newest records of each topic.
 */
export async function findSubjectTopics(
  subject: string,
  {
    client,
    reader,
    signal,
  }: { readonly client: KafkaClient; readonly reader: RegistryReader; readonly signal: AbortSignal },
  knownVersionNumbers?: readonly number[],
): Promise<SubjectTopics> {
  const readVersions = async () => {
    const numbers =
      knownVersionNumbers ?? (await reader.versionNumbers(subject, { withDeleted: true, signal }))
    await reader.revalidate(subject, numbers)
    return reader.versions(subject, numbers)
  }
  const [versions, getTopicsOfSubject] = await Promise.all([
    readVersions(),
    createSubjectTopicLookup(client, [subject], signal),
  ])
  const versionsByIdOrGuid = new Map<SchemaIdOrGuid, number>()
  for (const { id, guid, version } of versions) versionsByIdOrGuid.set(id, version).set(guid ?? id, version)
  const part = subject.endsWith('-key') ? 'key' : subject.endsWith('-value') ? 'value' : null
  const topicsInName = getTopicsOfSubject(subject)
  if (topicsInName.length > 0 || part !== null || versions.length === 0)
    return { topics: topicsInName, part, versionsByIdOrGuid }
  const topics = (await getSampledTopics(client))
    .filter(({ schemaIdsAndGuids }) => schemaIdsAndGuids.some((key) => versionsByIdOrGuid.has(key)))
    .map(({ topic }) => topic)
  return { topics, part, versionsByIdOrGuid }
}

/**
 * Returns a function that maps a subject to the topic in its name (TopicNameStrategy or TopicRecordNameStrategy), if
 * that topic exists.
 */
export async function createSubjectTopicLookup(
  client: KafkaClient,
  subjects: readonly string[],
  signal: AbortSignal,
): Promise<(subject: string) => readonly string[]> {
  const topicNames = [...new Set(subjects.flatMap((subject) => findTopicOfSubject(subject) ?? []))]
  // If the cluster does not respond, the subjects are listed without their topics.
  const topics =
    topicNames.length === 0
      ? null
      : await client.metadata({ topics: topicNames, fresh: true, signal }).then(
          (metadata) => metadata.topics,
          () => null,
        )
  return (subject) => {
    const topic = findTopicOfSubject(subject)
    return topic !== null && topics?.get(topic)?.error === null ? [topic] : []
  }
}

type SampledTopics = readonly {
  readonly topic: string
  readonly schemaIdsAndGuids: readonly SchemaIdOrGuid[]
}[]

const sampleCache = new WeakMap<
  KafkaClient,
  { readonly sample: Promise<SampledTopics>; readonly atMs: number }
>()

function getSampledTopics(client: KafkaClient): Promise<SampledTopics> {
  const atMs = systemRuntime.clock.monotonicMs()
  const cacheEntry = sampleCache.get(client)
  if (cacheEntry !== undefined && atMs - cacheEntry.atMs < SAMPLE_CACHE_TTL_MS) return cacheEntry.sample
  const sample = sampleTopics(client).catch(() => {
    sampleCache.delete(client) // failures are not cached, so that the next call retries
    return []
  })
  sampleCache.set(client, { sample, atMs })
  return sample
}

async function sampleTopics(client: KafkaClient): Promise<SampledTopics> {
  const signal = abortAfter(client, SAMPLE_TIMEOUT_MS)
  const metadata = await client.metadata({ fresh: true, signal })
  const topics = [...metadata.topics.keys()].filter((topic) => !topic.startsWith('_')).sort()
  return inParallel(topics.slice(0, MAX_SAMPLED_TOPICS), MAX_PARALLEL_TOPICS, async (topic) => {
    const schemaIdsAndGuids = new Set<SchemaIdOrGuid>()
    const options = {
      client,
      runtime: systemRuntime,
      topic,
      part: null,
      recordCount: SAMPLE_RECORD_COUNT,
      signal,
    }
    try {
      for await (const payloads of readNewestPayloads(options))
        for (const { schemaIdOrGuid } of payloads)
          if (schemaIdOrGuid !== null) schemaIdsAndGuids.add(schemaIdOrGuid)
    } catch {
      // Ignore a timeout or an authorization error for one topic, so that the other topics are still returned.
    }
    return { topic, schemaIdsAndGuids: [...schemaIdsAndGuids] }
  })
}
