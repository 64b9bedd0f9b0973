/**
 * The cached metadata of the cluster: brokers, topics, leaders. Entries expire; topics with an error are not
 * cached. Identical concurrent requests are merged into one.
 */

import type { Clock } from '../base/index.ts'
import type {
  MetadataResponse,
  MetadataResponsePartition,
  MetadataResponseTopic,
} from '../protocol/generated/metadata.ts'
import { KafkaError, ZERO_UUID } from '../protocol/index.ts'
import type { BrokerAddress, ClusterMetadata, PartitionMetadata, TopicMetadata } from './client-types.ts'
import { errorFromCode } from './failures.ts'

/** Maximum age of cached metadata. Older metadata is requested again. */
export const METADATA_MAX_AGE_MS = 30_000
/** Maximum number of cached topics; the oldest are removed first. */
const MAX_CACHED_TOPICS = 20_000

/** Placeholder id for an unknown controller. */
const UNKNOWN_CONTROLLER = -1

/** The requested topics. If `topics` is undefined, all topics are requested. */
export interface MetadataQuery {
  readonly topics?: readonly string[]
  readonly allowAutoTopicCreation: boolean
}

interface MetadataSource {
  /** Sends one request. Several callers can share it, so it has its own timeout and cannot be cancelled. */
  readonly send: (query: MetadataQuery) => Promise<MetadataResponse>
  /** Called when `brokers` has the brokers of a new response. */
  readonly onRefresh?: () => void
}

interface CachedTopic {
  readonly metadata: TopicMetadata
  readonly cachedAtMs: number
  readonly generation: number
}

/** Caches brokers, topics and leaders of one cluster. */
export class MetadataCache {
  readonly #clock: Clock
  readonly #expectedClusterId: string | undefined
  readonly #send: MetadataSource['send']
  readonly #onRefresh: MetadataSource['onRefresh']
  readonly #pendingRequests = new Map<string, Promise<ClusterMetadata>>()
  #topics = new Map<string, CachedTopic>()
  #cluster: Omit<ClusterMetadata, 'topics'> = {
    clusterId: null,
    controllerId: UNKNOWN_CONTROLLER,
    brokers: [],
  }
  #allTopicsCachedAtMs: number | null = null
  /** Increases with every `invalidate`. The response to a request from an earlier generation is treated as outdated. */
  #generation = 0

  constructor(clock: Clock, { send, onRefresh }: MetadataSource, expectedClusterId?: string) {
    this.#expectedClusterId = expectedClusterId
    this.#clock = clock
    this.#send = send
    this.#onRefresh = onRefresh
  }

  /** The brokers of the last response; empty before the first response. */
  get brokers(): readonly BrokerAddress[] {
    return this.#cluster.brokers
  }

  get controllerId(): number {
    return this.#cluster.controllerId
  }

  /** Returns the cached metadata of a topic, even if it has expired, or undefined if the topic is not cached. */
  peek(topic: string): TopicMetadata | undefined {
    return this.#topics.get(topic)?.metadata
  }

  /** Returns the cached entries if they are recent enough. Otherwise, requests new metadata. */
  async get(query: MetadataQuery, maxAgeMs: number): Promise<ClusterMetadata> {
    if (maxAgeMs > 0) {
      const metadata = this.#readCache(query, maxAgeMs)
      if (metadata !== null) return metadata
    }
    const key = JSON.stringify([query.topics ?? null, query.allowAutoTopicCreation, this.#generation])
    const pendingRequest = this.#pendingRequests.get(key)
    if (pendingRequest !== undefined) return pendingRequest
    const request = this.#refresh(query, this.#generation).finally(() => this.#pendingRequests.delete(key))
    this.#pendingRequests.set(key, request)
    return request
  }

  /**
   * Marks the cache as outdated, so that the next `get` sends a request. Clears the controller id. Keeps the brokers,
   * because the client needs their addresses.
   */
  invalidate(): void {
    this.#generation += 1
    this.#cluster = { ...this.#cluster, controllerId: UNKNOWN_CONTROLLER }
    this.#allTopicsCachedAtMs = null
  }

  /** Adds a broker that was reported by an API other than Metadata, for example by FindCoordinator. */
  addBroker(broker: BrokerAddress): void {
    if (this.#cluster.brokers.some((cachedBroker) => cachedBroker.brokerId === broker.brokerId)) return
    this.#cluster = { ...this.#cluster, brokers: [...this.#cluster.brokers, broker] }
  }

  #readCache(query: MetadataQuery, maxAgeMs: number): ClusterMetadata | null {
    const expiryCutoffMs = this.#clock.monotonicMs() - maxAgeMs
    const topics = new Map<string, TopicMetadata>()
    if (query.topics === undefined) {
      if (this.#allTopicsCachedAtMs === null || this.#allTopicsCachedAtMs <= expiryCutoffMs) return null
      for (const [name, { metadata }] of this.#topics) topics.set(name, metadata)
    }
    for (const name of query.topics ?? []) {
      const entry = this.#topics.get(name)
      if (entry?.generation !== this.#generation || entry.cachedAtMs <= expiryCutoffMs) return null
      topics.set(name, entry.metadata)
    }
    if (this.#cluster.brokers.length === 0) return null
    return { ...this.#cluster, topics }
  }

  #checkClusterId({ clusterId }: Pick<ClusterMetadata, 'clusterId'>): void {
    if (this.#expectedClusterId === undefined || clusterId === this.#expectedClusterId) return
    this.invalidate()
    throw new KafkaError(
      'INCONSISTENT_CLUSTER_ID',
      `Another cluster answers at this address: its id is ${clusterId}, not ${this.#expectedClusterId}`,
    )
  }

  async #refresh(query: MetadataQuery, generation: number): Promise<ClusterMetadata> {
    // The request itself would create a topic in the wrong cluster.
    if (query.allowAutoTopicCreation && this.#expectedClusterId !== undefined)
      this.#checkClusterId(await this.#send({ topics: [], allowAutoTopicCreation: false }))
    const clusterMetadata = toClusterMetadata(await this.#send(query))
    this.#checkClusterId(clusterMetadata)
    const { topics, ...cluster } = clusterMetadata
    this.#cluster = cluster
    this.#onRefresh?.()
    const cachedAtMs = this.#clock.monotonicMs()
    if (query.topics === undefined) {
      this.#topics = new Map()
      this.#allTopicsCachedAtMs = generation === this.#generation ? cachedAtMs : null
    }
    for (const [name, metadata] of topics) {
      this.#topics.delete(name)
      if (metadata.error === null) this.#topics.set(name, { metadata, cachedAtMs, generation })
    }
    for (const name of this.#topics.keys()) {
      if (this.#topics.size <= MAX_CACHED_TOPICS) break
      this.#topics.delete(name)
      this.#allTopicsCachedAtMs = null
    }
    return clusterMetadata
  }
}

/**
 * Converts a response to the client's types. Skips topics without a name, which occur only in responses to requests by
 * topic id.
 */
export function toClusterMetadata(response: MetadataResponse): ClusterMetadata {
  const topics = new Map<string, TopicMetadata>()
  for (const topic of response.topics) {
    if (topic.name !== null) topics.set(topic.name, toTopicMetadata(topic.name, topic))
  }
  return {
    clusterId: response.clusterId,
    controllerId: response.controllerId,
    brokers: response.brokers
      .map(({ nodeId, host, port, rack }) => ({ brokerId: nodeId, host, port, rack }))
      .sort((a, b) => a.brokerId - b.brokerId),
    topics,
  }
}

function toTopicMetadata(name: string, topic: MetadataResponseTopic): TopicMetadata {
  return {
    name,
    topicId: topic.topicId === ZERO_UUID ? null : topic.topicId,
    isInternal: topic.isInternal,
    error: errorFromCode(topic.errorCode, null, 'Describe'),
    ...toAuthorizedOperations(topic.topicAuthorizedOperations),
    partitions: topic.partitions.map(toPartitionMetadata).sort((a, b) => a.partition - b.partition),
  }
}

/** Returns the field `authorizedOperations`, or no field if the broker has not reported the operations. */
export function toAuthorizedOperations(bits: number): { readonly authorizedOperations?: number } {
  return bits > 0 ? { authorizedOperations: bits } : {}
}

function toPartitionMetadata(partition: MetadataResponsePartition): PartitionMetadata {
  // Azure Event Hubs names a leader, but no replicas. A leader is always a replica that is in sync.
  const onlyLeader =
    partition.replicaNodes.length === 0 && partition.leaderId >= 0 ? [partition.leaderId] : null
  return {
    partition: partition.partitionIndex,
    leaderId: partition.leaderId,
    leaderEpoch: partition.leaderEpoch,
    replicas: onlyLeader ?? partition.replicaNodes,
    inSyncReplicas: onlyLeader ?? partition.isrNodes,
    offlineReplicas: partition.offlineReplicas,
    error: errorFromCode(partition.errorCode),
  }
}
