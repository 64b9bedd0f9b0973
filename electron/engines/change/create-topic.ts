/** Creates topics, for the `createTopic` change and for the topic of the roles. */

import { type Clock, waitUntil } from '#broker/base'
import type { KafkaClient } from '#broker/client'
import { KafkaError } from '#broker/protocol'
import { inParallel } from '../../runtime/in-parallel.ts'
import { waitForLeaders } from '../cluster/index.ts'

/** A count of null selects the default of the brokers. */
interface NewTopic {
  readonly name: string
  readonly partitionCount: number | null
  readonly replicationFactor: number | null
  readonly configs: Readonly<Record<string, string>>
}

/** A KRaft controller refuses a request that needs more than 10,000 metadata records. */
const MAX_RECORDS_PER_REQUEST = 5_000
const ASSUMED_PARTITION_COUNT = 50
/** A broker answers the requests of a connection in order, so more requests could exceed their timeouts. */
const MAX_PARALLEL_REQUESTS = 2
const DELETION_TIMEOUT_MS = 15_000
const DELETION_POLL_MS = 250

/** Returns the errors by topic, and the ids of the other topics when they have leaders. With `validateOnly`, creates nothing. */
export async function createTopics(
  client: KafkaClient,
  topics: readonly NewTopic[],
  options: { readonly clock: Clock; readonly signal: AbortSignal; readonly validateOnly?: boolean },
): Promise<{ readonly errors: Map<string, KafkaError>; readonly topicIds: Map<string, string> }> {
  const { signal, validateOnly = false } = options
  const recordCounts = topics.map(
    ({ partitionCount, configs }) =>
      1 + (partitionCount ?? ASSUMED_PARTITION_COUNT) + Object.keys(configs).length,
  )
  const topicsPerRequest = Math.ceil(MAX_RECORDS_PER_REQUEST / Math.max(...recordCounts))
  const errors = new Map<string, KafkaError>()
  const topicIds = new Map<string, string>()
  const starts = [...topics.keys()].filter((index) => index % topicsPerRequest === 0)
  await inParallel(starts, MAX_PARALLEL_REQUESTS, async (start) => {
    const batch = topics
      .slice(start, start + topicsPerRequest)
      .map(({ name, partitionCount, replicationFactor, configs }) => ({
        name,
        partitionCount: partitionCount ?? -1,
        replicationFactor: replicationFactor ?? -1,
        configs: new Map(Object.entries(configs)),
      }))
    const results = await client.admin
      .createTopics(batch, { signal, validateOnly, isSentOnce: !validateOnly })
      .catch((error: unknown) => {
        if (error instanceof KafkaError) return batch.map(({ name }) => ({ name, error, topicId: null }))
        throw error
      })
    for (const { name, error, topicId } of results)
      if (error !== null) errors.set(name, error)
      else if (topicId !== null) topicIds.set(name, topicId)
  })
  const createdNames = topics.map(({ name }) => name).filter((name) => !errors.has(name))
  if (!validateOnly && createdNames.length > 0)
    await waitForLeaders(client, createdNames, options).catch(() => {}) // the topics exist anyway
  return { errors, topicIds }
}

/** Returns the errors that creating the topics would have. With ZooKeeper, a deleted topic keeps its name for a while, so this waits for such names. */
export async function validateTopics(
  client: KafkaClient,
  topics: readonly NewTopic[],
  { clock, signal }: { readonly clock: Clock; readonly signal: AbortSignal },
): Promise<Map<string, KafkaError>> {
  let errors = new Map<string, KafkaError>()
  const isSettled = async () => {
    ;({ errors } = await createTopics(client, topics, { clock, signal, validateOnly: true }))
    const names = [...errors].flatMap(([name, { errorName }]) =>
      errorName === 'TOPIC_ALREADY_EXISTS' ? name : [],
    )
    if (names.length === 0) return true
    const metadata = await client.metadata({ topics: names, fresh: true, signal })
    return names.every((name) => metadata.topics.get(name)?.error?.errorName !== 'UNKNOWN_TOPIC_OR_PARTITION')
  }
  // After the timeout, the errors name the topics.
  await waitUntil(isSettled, { clock, signal, timeoutMs: DELETION_TIMEOUT_MS, intervalMs: DELETION_POLL_MS })
  return errors
}

/** Returns the equivalent command, without `--bootstrap-server`. */
export function createTopicCommand({ name, partitionCount, replicationFactor, configs }: NewTopic): string[] {
  return [
    'kafka-topics.sh',
    '--create',
    '--topic',
    name,
    ...(partitionCount === null ? [] : ['--partitions', String(partitionCount)]),
    ...(replicationFactor === null ? [] : ['--replication-factor', String(replicationFactor)]),
    ...Object.entries(configs).flatMap(([config, value]) => ['--config', `${config}=${value}`]),
  ]
}
