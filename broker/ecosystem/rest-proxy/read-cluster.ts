/** Lookups that v2 and v3 share. Each rejects with an HttpError or a KafkaError. */
import { delay } from '../../base/index.ts'
import {
  type ConfigDescription,
  type PartitionMetadata,
  type TopicMetadata,
  type TopicPartition,
  throwFirstError,
} from '../../client/index.ts'
import type { CallContext } from './api-call.ts'
import { ProxyError } from './proxy-error.ts'

/** A broker creates a topic after it has answered the request that asked for it. */
const CREATION_ATTEMPTS = 8
const CREATION_WAIT_MS = 125

/** Returns the topic that the path names. */
export async function findTopic(
  { caller, request }: CallContext,
  name = request.param('topic'),
): Promise<TopicMetadata> {
  const { topics } = await caller.client.metadata({ topics: [checkTopicName(name)], fresh: true })
  return checkTopic(topics.get(name), name)
}

/** Like `findTopic`, but uses cached metadata if it has the partition, and lets the brokers create the topic. */
export async function findTopicToWrite(
  { caller, request, clock }: CallContext,
  partition: number,
): Promise<TopicMetadata> {
  const name = checkTopicName(request.param('topic'))
  for (let attempt = 0; ; attempt += 1) {
    const { topics } = await caller.client.metadata({
      topics: [name],
      fresh: attempt > 0,
      allowAutoTopicCreation: true,
    })
    const topic = topics.get(name)
    if (topic !== undefined && partition < topic.partitions.length) return topic
    if (attempt === 0) continue
    if (attempt === CREATION_ATTEMPTS || topic?.error?.isRetriable !== true) {
      const found = checkTopic(topic, name)
      partitionOf(found, String(partition))
      return found
    }
    await delay(clock, CREATION_WAIT_MS)
  }
}

/** Returns a partition by the text of its number. */
export function partitionOf({ name, partitions }: TopicMetadata, text: string): PartitionMetadata {
  const found = partitions.find(({ partition }) => String(partition) === text)
  if (found !== undefined) return found
  throw new ProxyError(
    'noPartition',
    `The topic ${name} has no partition ${text}. It has the partitions 0 to ${partitions.length - 1}.`,
  )
}

/** Returns the topics that the caller may describe, sorted by name. */
export async function listTopics({ caller }: CallContext): Promise<TopicMetadata[]> {
  const { topics } = await caller.client.metadata({ fresh: true })
  return [...topics.values()]
    .filter(({ isInternal }) => !isInternal)
    .toSorted((first, second) => (first.name < second.name ? -1 : 1))
}

/** Returns all configs of a topic. */
export async function readTopicConfigs(
  { caller }: CallContext,
  name: string,
): Promise<readonly ConfigDescription[]> {
  const [result] = throwFirstError(await caller.client.admin.describeConfigs([{ type: 'topic', name }]))
  return result?.configs ?? []
}

/** Returns the first or the end offset of each partition. */
export async function readOffsets(
  { caller }: CallContext,
  partitions: readonly TopicPartition[],
  end: 'first' | 'end',
): Promise<number[]> {
  const queries = partitions.map(({ topic, partition }) => ({
    topic,
    partition,
    timestampMs: end === 'end' ? -1 : -2,
  }))
  return throwFirstError(await caller.client.admin.listOffsets(queries)).map(({ offset }) => offset)
}

function checkTopicName(name: string): string {
  if (/^[\w.-]{1,249}$/.test(name)) return name
  throw new ProxyError(
    'noTopic',
    `No topic can have the name "${name.slice(0, 250)}". A name has up to 249 letters, digits, dots, dashes and underscores.`,
  )
}

function checkTopic(topic: TopicMetadata | undefined, name: string): TopicMetadata {
  if (topic === undefined || topic.error?.errorName === 'UNKNOWN_TOPIC_OR_PARTITION')
    throw new ProxyError('noTopic', `The topic ${name} does not exist.`)
  if (topic.error !== null) throw topic.error
  return topic
}
