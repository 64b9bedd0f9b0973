/** Creates the topics of the demo, and remembers their ids. A topic or subject that the demo did not create is the user's. */

import { z } from 'zod'
import { MIB, MINUTE_MS } from '#broker/base'
import { type KafkaClient, RegistryClient, throwFirstError } from '#broker/client'
import type { ClusterServices } from '#broker/launch'
import { type HttpEndpoint, systemRuntime } from '#broker/system'
import { DEMO_RETENTION_MINUTES } from '#logic/demo-shop'
import { readDemoFile, updateDemoFile } from './demo-store.ts'

/** Retention deletes whole segments, and runs every 5 minutes, so a topic stops growing after half an hour. */
export const AGE_LIMITS = {
  'retention.ms': String(DEMO_RETENTION_MINUTES * MINUTE_MS),
  'segment.ms': String(5 * MINUTE_MS),
}

const limitedRetention = (bytes: number) => ({
  ...AGE_LIMITS,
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

export interface ClaimOptions {
  /** The data directory of the cluster, so that a snapshot contains the ids. */
  readonly directory: string
  /** If null, all record values are plain JSON. */
  readonly schemaRegistry: HttpEndpoint | null
  /** False if the demo starts by itself. */
  readonly isRequested: boolean
}

/** What the connectors and the query of the demo need. */
export interface ServiceContext extends Omit<ClaimOptions, 'isRequested'> {
  readonly client: KafkaClient
  readonly services: Pick<ClusterServices, 'connect' | 'ksql'> | null
  /** The folder for the demo's files, directly inside Connect's first allowed folder. */
  readonly folder: string
  readonly signal: AbortSignal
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
  const { topics, brokers, ids } = await readClaims(client, directory, signal)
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
    updateDemoFile(directory, {
      topicIds: { ...ids, ...Object.fromEntries(missing.map(({ name }) => [name, null])) },
    })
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
  if (JSON.stringify(ids) !== JSON.stringify(readDemoFile(directory).topicIds))
    updateDemoFile(directory, { topicIds: ids })
  for (const name of ownTopics)
    if (readDemoFile(directory).givenTopicIds.includes(ids[name] ?? '')) ownTopics.delete(name)
  return { ownTopics, isNewShop: existing.length === 0 }
}

/** Returns the metadata, the topic ids of the demo, and the names of its topics that exist. */
export async function readClaims(client: KafkaClient, directory: string, signal: AbortSignal) {
  const { topics, brokers } = await client.metadata({ fresh: true, signal })
  const { topicIds } = readDemoFile(directory)
  const ids = { ...topicIds }
  const unrecorded = TOPICS.filter(
    ({ name }) => topics.has(name) && (topicIds === null || ids[name] === null),
  )
  const lookalikes = await findLookalikes(client, unrecorded, signal)
  // Earlier releases stored no ids. Their demo is known by the configs of most of its topics.
  if (topicIds !== null || lookalikes.length > TOPICS.length / 2)
    for (const name of lookalikes) ids[name] = topics.get(name)?.topicId ?? null
  return {
    topics,
    brokers,
    ids,
    ownNames: Object.keys(ids).filter((name) => topics.get(name)?.topicId === ids[name]),
  }
}

/** Creates the topic of a connector or query. Returns false if the user has the name. */
export async function claimOutputTopic(
  { client, directory, schemaRegistry, signal }: ServiceContext,
  name: string,
): Promise<boolean> {
  const { topics, brokers, ids, ownNames } = await readClaims(client, directory, signal)
  if (topics.has(name)) return ownNames.includes(name)
  if (!(name in ids) && (await listSubjects(schemaRegistry, signal)).includes(`${name}-value`)) return false
  const replicationFactor = Math.min(MAX_REPLICATION_FACTOR, brokers.length)
  const configs = new Map(Object.entries(AGE_LIMITS))
  // Without the signal, so that a stop does not lose the id.
  for (const { topicId, error } of await client.admin.createTopics([
    { name, partitionCount: 1, replicationFactor, configs },
  ])) {
    if (error !== null) throw error
    updateDemoFile(directory, { topicIds: { ...ids, [name]: topicId } })
  }
  return true
}

/** Limits a topic that a service has created for the demo. */
export function limitAge({ client, signal }: ServiceContext, topic: string): Promise<void> {
  const changes = Object.entries(AGE_LIMITS).map(([name, value]) => ({
    name,
    value,
    operation: 'set' as const,
  }))
  return client.admin.alterConfigs({ type: 'topic', name: topic }, changes, { signal })
}

/** Removes the limits that the demo has set on a topic, so that the user's records get the retention of the cluster. */
export async function liftLimits({ admin }: KafkaClient, topic: string, signal: AbortSignal): Promise<void> {
  const resource = { type: 'topic', name: topic } as const
  const limits: TopicSpec['configs'] = TOPICS.find(({ name }) => name === topic)?.configs ?? AGE_LIMITS
  const [description] = throwFirstError(await admin.describeConfigs([resource], { signal }))
  const changes = (description?.configs ?? [])
    .filter(({ name, value }) => limits[name] === value && name !== 'cleanup.policy' && value !== '-1')
    .map(({ name }) => ({ name, value: null, operation: 'delete' as const }))
  if (changes.length > 0) await admin.alterConfigs(resource, changes, { signal })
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
