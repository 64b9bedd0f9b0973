/** Finds the topics that use a subject, for all three subject name strategies. */
import { type KafkaClient, systemRuntime } from '#broker'
import type { SchemaKey } from '#broker/serde/schema-frame'
import { MAX_SAMPLED_TOPICS } from '#contract/schemas'
import { inParallel } from '../in-parallel.ts'
import type { RegistryReader } from '../registry-reader.ts'
import type { PayloadPart } from '../schema-payload.ts'
import { readNewestPayloads } from './newest-payloads.ts'

/** Number of records that are read from each topic to find its schemas. */
const SAMPLE_RECORDS = 50
const MAX_PARALLEL_TOPICS = 8

/** Topics that are not read in this time are left out. */
const SAMPLE_TIMEOUT_MS = 3_000

/** The sampled schema ids of all topics are cached for this time, and shared by all subjects. */
const SAMPLE_LIFETIME_MS = 60_000

export interface TopicUses {
  readonly topics: readonly string[]
  /**
   * The part of the records that the subject describes (TopicNameStrategy). Null for the other strategies: their topics
   * also contain records of other subjects, so only the schema id shows which records belong to this subject.
   */
  readonly part: PayloadPart | null
  /** The versions of the subject by schema id and by GUID, including deleted versions. */
  readonly versionsByKey: ReadonlyMap<SchemaKey, number>
}

/**
 * With RecordNameStrategy, the subject name contains no topic. The topics are then found by the schema ids in their
 * newest records.
 */
export async function findTopicUses(
  subject: string,
  {
    client,
    reader,
    signal,
  }: { readonly client: KafkaClient; readonly reader: RegistryReader; readonly signal: AbortSignal },
): Promise<TopicUses> {
  const numbers = await reader.versionNumbers(subject, { withDeleted: true, signal })
  const versionsByKey = new Map<SchemaKey, number>()
  for (const { id, guid, version } of await reader.versions(subject, numbers))
    versionsByKey.set(id, version).set(guid ?? id, version)
  const part = subject.endsWith('-key') ? 'key' : subject.endsWith('-value') ? 'value' : null
  const topicsInName = (await topicsBySubject(client, [subject], signal))(subject)
  if (topicsInName.length > 0 || part !== null || numbers.length === 0)
    return { topics: topicsInName, part, versionsByKey }
  const topics = (await sampleOf(client))
    .filter(({ schemaKeys }) => schemaKeys.some((key) => versionsByKey.has(key)))
    .map(({ topic }) => topic)
  return { topics, part, versionsByKey }
}

/** Maps each subject to the topic in its name (TopicNameStrategy or TopicRecordNameStrategy), if that topic exists. */
export async function topicsBySubject(
  client: KafkaClient,
  subjects: readonly string[],
  signal: AbortSignal,
): Promise<(subject: string) => readonly string[]> {
  const names = [...new Set(subjects.flatMap((subject) => topicOf(subject) ?? []))]
  // If the cluster does not respond, the subjects are listed without their topics.
  const topics =
    names.length === 0
      ? null
      : await client.metadata({ topics: names, fresh: true, signal }).then(
          (metadata) => metadata.topics,
          () => null,
        )
  return (subject) => {
    const topic = topicOf(subject)
    return topic !== null && topics?.get(topic)?.error === null ? [topic] : []
  }
}

/** The topic in a subject name such as `orders-value`, `orders-shop.Order` or `:.staging:orders-value`. */
function topicOf(subject: string): string | null {
  return /^(?::\.[^:]*:)?(.+)-[A-Za-z_][\w.]*$/s.exec(subject)?.[1] ?? null
}

type Sample = readonly { readonly topic: string; readonly schemaKeys: readonly SchemaKey[] }[]

const samples = new WeakMap<KafkaClient, { readonly sample: Promise<Sample>; readonly atMs: number }>()

function sampleOf(client: KafkaClient): Promise<Sample> {
  const atMs = systemRuntime.clock.monotonicMs()
  const cached = samples.get(client)
  if (cached !== undefined && atMs - cached.atMs < SAMPLE_LIFETIME_MS) return cached.sample
  const sample = readSample(client).catch(() => {
    samples.delete(client) // the cluster does not respond, so the next request tries again
    return []
  })
  samples.set(client, { sample, atMs })
  return sample
}

async function readSample(client: KafkaClient): Promise<Sample> {
  const signal = AbortSignal.timeout(SAMPLE_TIMEOUT_MS)
  const metadata = await client.metadata({ fresh: true, signal })
  const topics = [...metadata.topics.keys()].filter((topic) => !topic.startsWith('_')).sort()
  return inParallel(topics.slice(0, MAX_SAMPLED_TOPICS), MAX_PARALLEL_TOPICS, async (topic) => {
    const schemaKeys = new Set<SchemaKey>()
    const options = { client, runtime: systemRuntime, topic, part: null, recordCount: SAMPLE_RECORDS, signal }
    try {
      for await (const payloads of readNewestPayloads(options))
        for (const { schemaKey } of payloads) if (schemaKey !== null) schemaKeys.add(schemaKey)
    } catch {
      // A topic that is slow or forbidden must not hide the other topics.
    }
    return { topic, schemaKeys: [...schemaKeys] }
  })
}
