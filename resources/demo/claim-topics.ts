/** Creates the topics of the demo, and remembers their ids. A topic or subject that the demo did not create is the user's. */
import path from 'node:path'
import { z } from 'zod'
import { type KafkaClient, systemRuntime } from '#broker'
import { silentLogger } from '#broker/base/logger'
import { MIB } from '#broker/base/units'
import type { HttpEndpoint } from '#broker/http/http-client'
import { RegistryClient } from '#broker/registry-client/registry-client'
import { JsonStore } from '../../electron/store/json-store.ts'

const limitedRetention = (bytes: number) => ({
  'retention.bytes': String(bytes),
  'segment.bytes': String(Math.max(MIB, bytes / 4)),
})

interface TopicSpec {
  readonly name: string
  readonly partitionCount: number
  readonly configs: Readonly<Record<string, string>>
}

/** All topics together use at most about 140 MiB. */
const TOPICS: readonly TopicSpec[] = [
  { name: 'orders', partitionCount: 6, configs: limitedRetention(4 * MIB) },
  { name: 'payments', partitionCount: 3, configs: limitedRetention(4 * MIB) },
  { name: 'shipments', partitionCount: 3, configs: limitedRetention(4 * MIB) },
  { name: 'clicks', partitionCount: 6, configs: limitedRetention(8 * MIB) },
  {
    name: 'customers',
    partitionCount: 3,
    configs: { ...limitedRetention(4 * MIB), 'cleanup.policy': 'compact,delete', 'retention.ms': '-1' },
  },
  { name: 'orders.dead-letters', partitionCount: 1, configs: limitedRetention(4 * MIB) },
]

/** A cluster with fewer brokers gets one replica per broker. Replicas let the demo survive a broker failure. */
const MAX_REPLICATION_FACTOR = 3

const SERVICE_TOPIC = /^(__|_schemas$|_loupe-|connect-(configs|offsets|status)$)|ksql_processing_log$/

/** The id of each topic. It is null from just before the topic is created, so that a crash loses no topic. */
const TopicIds = z.record(z.string(), z.string().nullable())

export interface ClaimOptions {
  /** The data directory of the cluster, so that a snapshot contains the ids. */
  readonly directory: string
  /** If null, all record values are plain JSON. */
  readonly schemaRegistry: HttpEndpoint | null
  /** False if the demo starts by itself. */
  readonly isRequested: boolean
}

/**
 * Returns the topics that the demo may write, or null if it must not start. If all of them exist, it sends no
 * CreateTopics request, so the demo can start while the controller is down.
 */
export async function claimTopics(
  client: KafkaClient,
  { directory, schemaRegistry, isRequested }: ClaimOptions,
  signal: AbortSignal,
) {
  const file = path.join(directory, 'demo.json')
  const store = new JsonStore({
    file,
    schema: TopicIds.nullable(),
    initialValue: null,
    migrations: [],
    logger: silentLogger,
  })
  const { topics, brokers } = await client.metadata({ fresh: true, signal })
  const ids = { ...store.value }
  const unrecorded = TOPICS.filter(
    ({ name }) => topics.has(name) && (store.value === null || ids[name] === null),
  )
  const lookalikes = await findLookalikes(client, unrecorded, signal)
  // Earlier releases stored no ids. Their demo is known by the configs of most of its topics.
  if (store.value !== null || lookalikes.length > TOPICS.length / 2)
    for (const name of lookalikes) ids[name] = topics.get(name)?.topicId ?? null
  const existing = TOPICS.filter(({ name }) => topics.has(name) && topics.get(name)?.topicId === ids[name])
  const hasUserTopics = [...topics.keys()].some((name) => !SERVICE_TOPIC.test(name))
  if (!isRequested && existing.length === 0 && hasUserTopics) return null
  const subjects = await listSubjects(schemaRegistry, signal)
  if (!isRequested && Object.keys(ids).length === 0 && subjects.length > 0) return null
  const isUnused = (name: string) => !topics.has(name) && (name in ids || !subjects.includes(`${name}-value`))
  const missing = TOPICS.filter(({ name }) => isUnused(name))
  const ownTopics = new Set(existing.map(({ name }) => name))
  for (const { name } of TOPICS) if (topics.has(name) && !ownTopics.has(name)) delete ids[name]
  if (missing.length > 0) {
    store.save({ ...ids, ...Object.fromEntries(missing.map(({ name }) => [name, null])) })
    const replicationFactor = Math.min(MAX_REPLICATION_FACTOR, brokers.length)
    const results = await client.admin.createTopics(
      missing.map((topic) => ({
        ...topic,
        replicationFactor,
        configs: new Map(Object.entries(topic.configs)),
      })),
      { signal },
    )
    for (const { name, topicId, error } of results) {
      if (error !== null) throw error
      ids[name] = topicId
      ownTopics.add(name)
    }
  }
  if (JSON.stringify(ids) !== JSON.stringify(store.value)) store.save(ids)
  return { ownTopics, isNewShop: existing.length === 0 }
}

/** True if neither the topic nor its subject exists. */
export async function isNameFree(
  client: KafkaClient,
  { topic, schemaRegistry }: Pick<ClaimOptions, 'schemaRegistry'> & { readonly topic: string },
  signal: AbortSignal,
): Promise<boolean> {
  const { topics } = await client.metadata({ fresh: true, signal })
  return !topics.has(topic) && !(await listSubjects(schemaRegistry, signal)).includes(`${topic}-value`)
}

async function findLookalikes(
  client: KafkaClient,
  specs: readonly TopicSpec[],
  signal: AbortSignal,
): Promise<string[]> {
  if (specs.length === 0) return []
  const keys = ['retention.bytes', 'segment.bytes']
  const results = await client.admin.describeConfigs(
    specs.map(({ name }) => ({ type: 'topic', name, keys })),
    { signal },
  )
  return specs
    .filter(({ configs }, index) =>
      results[index]?.configs.some(({ name, value }) => configs[name] === value),
    )
    .map(({ name }) => name)
}

async function listSubjects(endpoint: HttpEndpoint | null, signal: AbortSignal): Promise<string[]> {
  if (endpoint === null) return []
  const registry = new RegistryClient(systemRuntime, endpoint)
  return registry.parse(z.array(z.string()), (await registry.send({ path: 'subjects', signal })).text)
}
