/** Measures the requests of a listener, and calculates the throttle time for clients that exceed a quota. */
import type { Clock } from '../../base/index.ts'
import { addPartitionsToTxn } from '../../protocol/generated/add-partitions-to-txn.ts'
import { type CreatePartitionsRequest, createPartitions } from '../../protocol/generated/create-partitions.ts'
import { type CreateTopicsRequest, createTopics } from '../../protocol/generated/create-topics.ts'
import { type DeleteTopicsRequest, deleteTopics } from '../../protocol/generated/delete-topics.ts'
import { fetch } from '../../protocol/generated/fetch.ts'
import { produce } from '../../protocol/generated/produce.ts'
import { shareFetch } from '../../protocol/generated/share-fetch.ts'
import { writeTxnMarkers } from '../../protocol/generated/write-txn-markers.ts'
import { KafkaError } from '../../protocol/index.ts'
import { CLUSTER_RESOURCE_NAME } from '../../security/index.ts'
import type { Session } from '../handlers/session.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import type { ClientQuotaName, ClientQuotas } from '../quota/client-quotas.ts'

/** A request whose size and time are measured. */
export interface MeasuredRequest {
  readonly key: number
  readonly version: number
  readonly clientId: string
  readonly session: Session
  readonly request: unknown
  readonly sizeBytes: number
}

/** Measures one request. */
export interface QuotaMeasurement {
  /**
   * Checks the `controller_mutation_rate` quota. Call this before the handler runs. @throws KafkaError
   * THROTTLING_QUOTA_EXCEEDED.
   */
  admit(): void
  /**
   * Runs `step` and adds its duration to the processing time of the request. Time spent waiting for a promise is not
   * counted.
   */
  time<Result>(step: () => Result): Result
  /** Records the quota usage of the request. Returns the throttle time in milliseconds, or 0. */
  end(responseBytes: number): number
}

/** For each API key, the first version that supports THROTTLING_QUOTA_EXCEEDED (KIP-599). */
const STRICT_QUOTA_VERSIONS: ReadonlyMap<number, number> = new Map([
  [createTopics.key, 6],
  [deleteTopics.key, 5],
  [createPartitions.key, 3],
])

/** APIs that only brokers call. The keys 83 to 87 are the share group state APIs. */
const INTER_BROKER_API_KEYS: ReadonlySet<number> = new Set([writeTxnMarkers.key, 83, 84, 85, 86, 87])

const FIRST_INTER_BROKER_ADD_PARTITIONS_VERSION = 4

/** One unit of `request_percentage` is 1 % of a second. */
const MS_PER_PERCENT = 10

/** Applies a broker's quotas to its requests. */
export class RequestQuotas {
  readonly #quotas: ClientQuotas
  readonly #clock: Pick<Clock, 'monotonicMs'>
  readonly #image: ClusterImage

  constructor(quotas: ClientQuotas, clock: Pick<Clock, 'monotonicMs'>, image: ClusterImage) {
    this.#quotas = quotas
    this.#clock = clock
    this.#image = image
  }

  /** True if at least one quota is configured. */
  get isActive(): boolean {
    return this.#quotas.isActive
  }

  /** Starts to measure a request. Returns null for inter-broker requests, which are exempt from quotas. */
  begin(measuredRequest: MeasuredRequest): QuotaMeasurement | null {
    const { key, version, session, clientId } = measuredRequest
    if (
      isFromBroker(measuredRequest) &&
      session.authorize('CLUSTER_ACTION', 'CLUSTER', CLUSTER_RESOURCE_NAME)
    )
      return null
    const client = { user: session.principal.name, clientId }
    const recordUsage = (name: ClientQuotaName, value: number) =>
      this.#quotas.recordUsage(name, client, value)
    const firstStrictVersion = STRICT_QUOTA_VERSIONS.get(key)
    let partitionCount = 0
    let busyMs = 0
    return {
      admit: () => {
        if (firstStrictVersion === undefined) return
        if (version >= firstStrictVersion && recordUsage('controller_mutation_rate', 0) > 0)
          throw new KafkaError('THROTTLING_QUOTA_EXCEEDED', 'The quota controller_mutation_rate is exceeded')
        partitionCount = countMutatedPartitions(measuredRequest, this.#image) // count the partitions before the request changes the metadata
      },
      time: (step) => {
        const startedMs = this.#clock.monotonicMs()
        try {
          return step()
        } finally {
          busyMs += this.#clock.monotonicMs() - startedMs
        }
      },
      end: (responseBytes) =>
        Math.max(
          recordUsage('request_percentage', busyMs / MS_PER_PERCENT),
          key === produce.key ? recordUsage('producer_byte_rate', measuredRequest.sizeBytes) : 0,
          key === fetch.key || key === shareFetch.key ? recordUsage('consumer_byte_rate', responseBytes) : 0,
          firstStrictVersion === undefined ? 0 : recordUsage('controller_mutation_rate', partitionCount),
        ),
    }
  }
}

/** Detects inter-broker requests by their content, because brokers can use the same listener as clients. */
function isFromBroker({ key, version, request }: MeasuredRequest): boolean {
  if (INTER_BROKER_API_KEYS.has(key)) return true
  if (key === addPartitionsToTxn.key) return version >= FIRST_INTER_BROKER_ADD_PARTITIONS_VERSION
  const { replicaId, replicaState } = request as {
    readonly replicaId?: number
    readonly replicaState?: { readonly replicaId: number }
  } // requests without these fields are from clients
  return (replicaId ?? -1) >= 0 || (replicaState?.replicaId ?? -1) >= 0
}

/** Returns how many partitions a request creates or deletes. The API key determines the request type. */
function countMutatedPartitions({ key, request }: MeasuredRequest, { topics }: ClusterImage): number {
  const sum = (counts: readonly number[]) => counts.reduce((total, count) => total + Math.max(0, count), 0)
  const currentPartitionCount = (name: string | null, topicId?: string) =>
    ((name === null ? undefined : topics.get(name)) ?? topics.getById(topicId ?? ''))?.partitions.length ?? 0
  if (key === createTopics.key) {
    const { topics: newTopics } = request as CreateTopicsRequest
    return sum(
      newTopics.map(({ numPartitions, assignments }) => Math.max(1, numPartitions, assignments.length)),
    )
  }
  if (key === createPartitions.key) {
    const { topics: expandedTopics } = request as CreatePartitionsRequest
    return sum(expandedTopics.map(({ name, count }) => count - currentPartitionCount(name)))
  }
  const { topics: deletedTopics, topicNames } = request as DeleteTopicsRequest
  return sum([
    ...deletedTopics.map(({ name, topicId }) => currentPartitionCount(name, topicId)),
    ...topicNames.map((name) => currentPartitionCount(name)),
  ])
}
