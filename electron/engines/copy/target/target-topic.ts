/** Looks up the target topic and its cluster, and creates the topic. */

import { randomUUID } from 'node:crypto'
import type { KafkaClient } from '#broker/client'
import { KafkaError } from '#broker/protocol'
import { findCoordinator } from '#broker/protocol/generated/find-coordinator'
import { systemRuntime } from '#broker/system'
import { COPY_ID_PREFIX } from '#contract/kafka/copy'
import type { TopicConfigs } from '#contract/types/write-plan'
import {
  addOfflineCoordinators,
  OFFSETS_TOPIC,
  TRANSACTIONS_TOPIC,
  waitForLeaders,
} from '../../cluster/index.ts'
import { readConfigs } from '../../write/index.ts'
import { cannotResume } from '../cannot-resume.ts'

/** Maximum number of partitions that a file can make Loupe create. */
export const MAX_NEW_PARTITIONS = 1_000
const MAX_REPLICATION_FACTOR = 3
const COORDINATOR_NOT_AVAILABLE = 15
const MAX_TRIED_IDS = 24
const FIRST_VERSION_FOR_SEVERAL_KEYS = 4
/** The broker config that is the default of each limit of a topic. */
const BROKER_LIMITS = {
  'max.message.bytes': 'message.max.bytes',
  'retention.bytes': 'log.retention.bytes',
  'segment.bytes': 'log.segment.bytes',
  'message.timestamp.type': 'log.message.timestamp.type',
  'message.timestamp.before.max.ms': 'log.message.timestamp.before.max.ms',
  'message.timestamp.after.max.ms': 'log.message.timestamp.after.max.ms',
}

export interface TopicFacts {
  readonly topicId: string | null
  readonly partitionCount: number
  /** Empty if the user may not read them. */
  readonly configs: TopicConfigs
}

/** Returns null if the topic does not exist. @throws KafkaError. */
export async function describeTopic(
  client: KafkaClient,
  name: string,
  signal: AbortSignal,
): Promise<TopicFacts | null> {
  const topic = (await client.metadata({ topics: [name], fresh: true, signal })).topics.get(name)
  if (topic === undefined || topic.error?.errorName === 'UNKNOWN_TOPIC_OR_PARTITION') return null
  if (topic.error !== null) throw topic.error
  const configs = await readConfigs(client, { type: 'topic', name }, signal)
  return { topicId: topic.topicId, partitionCount: topic.partitions.length, configs }
}

/** Returns the limits that a new topic gets from the broker, as far as the user may read them. @throws KafkaError. */
export async function readDefaultLimits(client: KafkaClient, signal: AbortSignal): Promise<TopicConfigs> {
  const { brokers } = await client.metadata({ topics: [], signal })
  const configs = await readConfigs(client, { type: 'broker', name: String(brokers[0]?.brokerId) }, signal)
  return Object.fromEntries(
    Object.entries(BROKER_LIMITS).flatMap(([name, brokerName]) => {
      const value = configs[brokerName]
      return value === undefined ? [] : [[name, value]]
    }),
  )
}

/** Does nothing if an earlier attempt has created the topic. @throws KafkaError. */
export async function createTopic(
  client: KafkaClient,
  { name, partitionCount, configs }: Omit<TopicFacts, 'topicId'> & { readonly name: string },
  signal: AbortSignal,
): Promise<void> {
  const { brokers } = await client.metadata({ topics: [], signal })
  const replicationFactor = Math.min(MAX_REPLICATION_FACTOR, brokers.length)
  const topic = { name, partitionCount, replicationFactor, configs: new Map(Object.entries(configs)) }
  const [result] = await client.admin.createTopics([topic], { signal })
  if (result?.error && result.error.errorName !== 'TOPIC_ALREADY_EXISTS') throw result.error
  await waitForLeaders(client, name, { clock: systemRuntime.clock, signal })
}

/**
 * Returns whether the cluster can run the transactions of a copy. The id of a copy determines its coordinators, so
 * it also returns an id whose coordinators are not on a dead broker. @throws KafkaError.
 */
export async function planTransactions(client: KafkaClient, signal: AbortSignal) {
  for (let attempt = 1; ; attempt += 1) {
    const copyId = randomUUID()
    const state = await checkCoordinators(client, COPY_ID_PREFIX + copyId, signal)
    if (state !== 'unavailable') return { copyId, hasTransactions: state === 'ready' }
    if (attempt < MAX_TRIED_IDS) continue
    const topics = [OFFSETS_TOPIC, TRANSACTIONS_TOPIC]
    const metadata = await client.metadata({ topics, fresh: true, signal })
    const isDown = topics.some(
      (topic) => addOfflineCoordinators({ failedBrokers: [] }, metadata, topic).failedBrokers.length > 0,
    )
    // Otherwise, the coordinators' topic is just being created, and will be there when the copy starts.
    return { copyId, hasTransactions: !isDown }
  }
}

async function checkCoordinators(client: KafkaClient, key: string, signal: AbortSignal) {
  const { brokers } = await client.metadata({ topics: [], signal })
  let isAvailable = true
  const checks = [
    { keyType: 1, config: 'transaction.state.log.replication.factor' },
    { keyType: 0, config: 'offsets.topic.replication.factor' },
  ]
  const find = ({ keyType }: (typeof checks)[number]) => {
    const createRequest = (version: number) =>
      version >= FIRST_VERSION_FOR_SEVERAL_KEYS ? { keyType, coordinatorKeys: [key] } : { keyType, key }
    return client.send(findCoordinator, createRequest, { broker: 'any', signal }).catch((error: unknown) => {
      if (error instanceof KafkaError && error.errorName === 'UNSUPPORTED_VERSION') return null
      throw error
    })
  }
  const responses = await Promise.all(checks.map(find))
  for (const [index, { config }] of checks.entries()) {
    const response = responses[index]
    if (!response) return 'refused'
    const { errorCode } = response.coordinators[0] ?? response
    if (errorCode === 0) continue
    if (errorCode !== COORDINATOR_NOT_AVAILABLE) return 'refused'
    // The first request creates the coordinator's topic, unless the cluster has too few brokers for it.
    const configs = await readConfigs(client, { type: 'broker', name: String(brokers[0]?.brokerId) }, signal)
    if (Number(configs[config]) > brokers.length) return 'refused'
    isAvailable = false
  }
  return isAvailable ? 'ready' : 'unavailable'
}

/** @throws AppError with code `not-found` if the topic is gone, or is another one with the same name. */
export function requireSameTopic(
  facts: TopicFacts | null,
  { name, topicId }: { readonly name: string; readonly topicId: string | null },
): TopicFacts {
  if (facts !== null && (topicId === null || facts.topicId === topicId)) return facts
  throw cannotResume(
    'not-found',
    `The target topic ${name} was deleted, and with it the records that were copied.`,
  )
}
