/** Reads the partitions of a fetch plan within the byte limits, and creates the response. */

import { SLICE_MS } from '../../../base/index.ts'
import type {
  FetchResponsePartitionInput,
  FetchResponseTopicInput,
} from '../../../protocol/generated/fetch.ts'
import { type Allocate, errorCode, KafkaError, splitBatches } from '../../../protocol/index.ts'
import { CLUSTER_RESOURCE_NAME } from '../../../security/index.ts'
import { EMPTY_READ_RESULT } from '../../log/segments/segment-reads.ts'
import type { FollowerFetch } from '../../replication/followers.ts'
import type { IsolationLevel, Partition } from '../../replication/partition.ts'
import { endpointOf } from '../03-metadata.ts'
import type { RequestContext } from '../handler.ts'
import type { BrokerServices } from '../services.ts'
import type { Session } from '../session.ts'
import { splitBy } from '../split-by.ts'
import { type FetchPartition, type FetchPlan, NO_SESSION_ID } from './sessions.ts'

/** The limits of a fetch request, and information about the consumer or follower that sent it. */
export interface ReadOptions {
  /** Maximum size of all records in bytes. The first batch is returned even if it exceeds this limit. */
  readonly maxBytes: number
  /** Null if the request has an unknown isolation level. */
  readonly isolation: IsolationLevel | null
  /** The follower that sent the fetch, or null for a consumer. */
  readonly follower: Pick<FollowerFetch, 'brokerId' | 'brokerEpoch'> | null
  /**
   * True for the first read of a long poll. The leader updates a follower's replication progress only during this read.
   */
  readonly isFirstRead: boolean
  /** The consumer's rack, if the broker may redirect the consumer to a replica in that rack; otherwise null. */
  readonly rack: string | null
  /** True if a follower replica can serve this request. This applies to consumers from v11 onwards (KIP-392). */
  readonly allowsFetchFromFollower: boolean
  /** True from v13 onwards. */
  readonly usesTopicIds: boolean
  /** True if an error names the current leader, from v16 onwards (KIP-951). */
  readonly namesLeader: boolean
  /** Allocates the memory for records. */
  readonly allocate: Allocate
  /** The connection's session, for authorization. This is not the fetch session. */
  readonly session: Session
  readonly refusalOf?: RequestContext<BrokerServices>['refusalOf']
}

/** The options of the request, and the limits for one of its partitions. */
interface PartitionReadOptions {
  readonly options: ReadOptions
  readonly maxBytes: number
  readonly minOneMessage: boolean
}

/** The result for one partition. */
export interface PartitionReadResult {
  readonly fetchPartition: FetchPartition
  readonly partition: Partition | null
  readonly partitionResponse: FetchResponsePartitionInput
  readonly sizeBytes: number
  /** True if a consumer reads from the remote tier. */
  readonly isRemote?: boolean
}

/**
 * Reads the partitions of the plan in order. After `maxBytes` is reached, the remaining partitions return no records.
 * While the broker is opening replicas, each new partition of a follower can take long. Those that exceed one time slice
 * are postponed to the next fetch of the session.
 */
export function readPartitions(
  plan: FetchPlan,
  options: ReadOptions,
  services: BrokerServices,
): { readonly results: PartitionReadResult[]; readonly hasPostponed: boolean } {
  let remainingBytes = options.maxBytes
  let hasRecords = false
  let hasPostponed = false
  const mayPostpone =
    options.follower !== null && plan.sessionId !== NO_SESSION_ID && !services.replicas.isUpToDate
  let deadlineMs: number | null = null
  const results: PartitionReadResult[] = []
  for (const fetchPartition of Array.from(plan.fetchPartitions)) {
    if (mayPostpone && fetchPartition.lastHighWatermark < 0) {
      deadlineMs ??= services.runtime.clock.monotonicMs() + SLICE_MS
      hasPostponed ||= services.runtime.clock.monotonicMs() > deadlineMs
      if (hasPostponed) continue
    }
    const result = readPartition(fetchPartition, services, {
      options,
      maxBytes: Math.max(0, Math.min(remainingBytes, fetchPartition.request.partitionMaxBytes)),
      minOneMessage: !hasRecords,
    })
    remainingBytes -= result.sizeBytes
    hasRecords ||= result.sizeBytes > 0
    results.push(result)
  }
  return { results, hasPostponed }
}

function readPartition(
  fetchPartition: FetchPartition,
  services: BrokerServices,
  { options, maxBytes, minOneMessage }: PartitionReadOptions,
): PartitionReadResult {
  const { request } = fetchPartition
  let isRemote = false
  try {
    const topic = options.usesTopicIds
      ? resolveTopicName(fetchPartition, services, options)
      : fetchPartition.topic
    requireReadPermission(topic, options)
    if (options.isolation === null)
      throw new KafkaError('INVALID_REQUEST', 'The isolation level must be 0 or 1')
    const refusal = options.refusalOf?.(topic, request.partition)
    if (refusal) throw refusal
    const partition = services.replicas.get(topic, request.partition)
    const leaderEpoch = Math.max(NO_EPOCH, request.currentLeaderEpoch)
    if (options.allowsFetchFromFollower) partition.checkEpoch(leaderEpoch)
    else partition.checkLeadership(leaderEpoch)
    const divergingEpochFields = findDivergingEpoch(partition, fetchPartition)
    if (divergingEpochFields !== null)
      return {
        fetchPartition,
        partition,
        sizeBytes: 0,
        partitionResponse: { ...successResponse(partition), ...divergingEpochFields },
      }
    if (options.follower !== null && options.isFirstRead) {
      const { fetchOffset, logStartOffset } = request
      services.replicas.handleFollowerFetch(partition, { ...options.follower, fetchOffset, logStartOffset })
    }
    if (options.rack !== null && partition.isLeader) {
      const preferredReplicaId = partition.preferredReplica(options.rack, request.fetchOffset)
      if (preferredReplicaId !== null) {
        const partitionResponse = { ...successResponse(partition), preferredReadReplica: preferredReplicaId }
        return { fetchPartition, partition, sizeBytes: 0, partitionResponse }
      }
    }
    const isThrottled =
      options.follower !== null &&
      partition.isThrottledAsLeader &&
      !partition.isInSync(options.follower.brokerId) &&
      services.replicas.leaderQuota.isExceeded
    // An offset outside of the log is an error even if the response is full.
    const isOutsideLog =
      request.fetchOffset < partition.log.logStartOffset || request.fetchOffset > partition.log.logEndOffset
    const mayRead = !isThrottled && (maxBytes > 0 || minOneMessage || isOutsideLog)
    isRemote = options.follower === null && partition.log.tiers.isRemote(request.fetchOffset)
    const { records, abortedTransactions: remoteAborted } = mayRead
      ? partition.read({
          fetchOffset: request.fetchOffset,
          maxBytes,
          minOneMessage,
          isolation: options.isolation,
          allocate: options.allocate,
        })
      : EMPTY_READ_RESULT
    const isReadCommitted = options.isolation === 'readCommitted'
    const abortedTransactions = isReadCommitted
      ? (remoteAborted ?? abortedTransactionsIn(partition, request.fetchOffset, records))
      : null
    const partitionResponse = successResponse(partition, records, abortedTransactions)
    return { fetchPartition, partition, sizeBytes: records.length, partitionResponse, isRemote }
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    return {
      fetchPartition,
      partition: null,
      isRemote,
      sizeBytes: 0,
      partitionResponse: errorResponse(fetchPartition, error, options.namesLeader ? services : null),
    }
  }
}

const NO_EPOCH = -1
const NO_RECORDS = Buffer.alloc(0)

/** @throws KafkaError TOPIC_AUTHORIZATION_FAILED. */
function requireReadPermission(
  topic: string,
  { session, follower }: Pick<ReadOptions, 'session' | 'follower'>,
): void {
  if (follower === null) return session.require('READ', 'TOPIC', topic)
  if (session.authorize('CLUSTER_ACTION', 'CLUSTER', CLUSTER_RESOURCE_NAME)) return
  throw new KafkaError('TOPIC_AUTHORIZATION_FAILED')
}

/** The aborted transactions that `read_committed` consumers must skip in `records`. */
function abortedTransactionsIn(partition: Partition, fetchOffset: number, records: Buffer) {
  if (!partition.log.hasAbortedTransactions) return []
  const lastOffset = splitBatches(records, 'tolerant').at(-1)?.lastOffset
  if (lastOffset === undefined) return []
  return partition.log
    .abortedTransactions(fetchOffset, lastOffset + 1)
    .map(({ producerId, firstOffset }) => ({ producerId, firstOffset }))
}

/**
 * Returns the name of a topic id. @throws KafkaError
 * UNKNOWN_TOPIC_ID, or another error if the topic was deleted during a consumer's session.
 */
function resolveTopicName(
  fetchPartition: FetchPartition,
  services: BrokerServices,
  options: ReadOptions,
): string {
  const name = services.replicas.topicName(fetchPartition.topicId)
  if (name !== undefined) {
    fetchPartition.knownName = name
    return name
  }
  const { knownName } = fetchPartition
  if (knownName === undefined || options.follower !== null) throw new KafkaError('UNKNOWN_TOPIC_ID')
  requireReadPermission(knownName, options)
  const isRecreated =
    services.image.topics.get(knownName)?.partitions[fetchPartition.request.partition] !== undefined
  throw new KafkaError(isRecreated ? 'INCONSISTENT_TOPIC_ID' : 'UNKNOWN_TOPIC_OR_PARTITION')
}

/**
 * Returns the epoch and offset where the fetching replica's log diverges from the leader's log (KIP-595). Returns null
 * if the logs match, or if the request does not contain `lastFetchedEpoch`.
 */
function findDivergingEpoch(
  partition: Partition,
  { request }: FetchPartition,
): Pick<FetchResponsePartitionInput, 'divergingEpoch'> | null {
  if (request.lastFetchedEpoch < 0) return null
  const epochEnd = partition.log.endOffsetForEpoch(request.lastFetchedEpoch)
  if (epochEnd.leaderEpoch < 0)
    throw new KafkaError('OFFSET_OUT_OF_RANGE', 'The epoch is unknown to this broker')
  if (request.fetchOffset < partition.log.logStartOffset) throw new KafkaError('OFFSET_OUT_OF_RANGE')
  if (epochEnd.leaderEpoch === request.lastFetchedEpoch && epochEnd.endOffset >= request.fetchOffset)
    return null
  return { divergingEpoch: { epoch: epochEnd.leaderEpoch, endOffset: epochEnd.endOffset } }
}

/**
 * Returns true if the sender of the fetch must truncate its log or switch to another replica before it can read
 * records.
 */
export function needsImmediateResponse({
  divergingEpoch,
  preferredReadReplica,
}: FetchResponsePartitionInput): boolean {
  return divergingEpoch !== undefined || (preferredReadReplica ?? NO_REPLICA) !== NO_REPLICA
}

const NO_REPLICA = -1

const REFUSALS: ReadonlySet<number | undefined> = new Set(
  (['UNKNOWN_TOPIC_ID', 'UNKNOWN_TOPIC_OR_PARTITION', 'TOPIC_AUTHORIZATION_FAILED'] as const).map(errorCode),
)

function successResponse(
  partition: Partition,
  records: Buffer = NO_RECORDS,
  abortedTransactions: FetchResponsePartitionInput['abortedTransactions'] = null,
): FetchResponsePartitionInput {
  return {
    partitionIndex: partition.partition,
    errorCode: 0,
    highWatermark: partition.highWatermark,
    lastStableOffset: partition.log.lastStableOffset,
    logStartOffset: partition.log.logStartOffset,
    abortedTransactions,
    records,
  }
}

function errorResponse(
  fetchPartition: FetchPartition,
  error: KafkaError,
  services: BrokerServices | null,
): FetchResponsePartitionInput {
  const baseResponse: FetchResponsePartitionInput = {
    partitionIndex: fetchPartition.request.partition,
    errorCode: error.code,
    highWatermark: -1,
    lastStableOffset: -1,
    logStartOffset: -1,
    abortedTransactions: [],
    records: NO_RECORDS,
  }
  if (
    services === null ||
    (error.errorName !== 'NOT_LEADER_OR_FOLLOWER' && error.errorName !== 'FENCED_LEADER_EPOCH')
  )
    return baseResponse
  const topic =
    services.image.topics.get(fetchPartition.topic) ?? services.image.topics.getById(fetchPartition.topicId)
  const partitionImage = topic?.partitions[fetchPartition.request.partition]
  if (partitionImage === undefined) return baseResponse
  return {
    ...baseResponse,
    currentLeader: { leaderId: partitionImage.leaderId, leaderEpoch: partitionImage.leaderEpoch },
  }
}

/**
 * Groups neighbouring results by topic, in read order. As in Kafka, refused partitions come last. Stores the reported offsets and error codes in the fetch session. An
 * incremental response contains only the partitions that have changed.
 */
export function buildTopicResponses(
  plan: FetchPlan,
  results: readonly PartitionReadResult[],
  { isFollower }: { readonly isFollower: boolean },
): FetchResponseTopicInput[] {
  const topicResponses: FetchResponseTopicInput[] = []
  let partitions: FetchResponsePartitionInput[] = []
  const [refusedResults, otherResults] = splitBy(results, ({ partitionResponse }) =>
    REFUSALS.has(partitionResponse.errorCode),
  )
  for (const result of [...otherResults, ...refusedResults]) {
    if (!mustIncludeInResponse(plan, result)) continue
    storeSentState(result, isFollower)
    if (result.sizeBytes > 0 && plan.isIncremental) plan.moveToEnd(result.fetchPartition)
    const { topic, topicId } = result.fetchPartition
    const previous = topicResponses.at(-1)
    if (previous?.topic !== topic || previous.topicId !== topicId) {
      partitions = []
      topicResponses.push({ topic, topicId, partitions })
    }
    partitions.push(result.partitionResponse)
  }
  return topicResponses
}

function mustIncludeInResponse(
  plan: FetchPlan,
  { fetchPartition, partitionResponse, sizeBytes }: PartitionReadResult,
): boolean {
  if (!plan.isIncremental || sizeBytes > 0 || partitionResponse.errorCode !== 0) return true
  if (needsImmediateResponse(partitionResponse) || fetchPartition.lastErrorCode !== 0) return true
  return (
    fetchPartition.lastHighWatermark !== partitionResponse.highWatermark ||
    fetchPartition.lastLogStartOffset !== partitionResponse.logStartOffset
  )
}

function storeSentState(
  { fetchPartition, partitionResponse }: PartitionReadResult,
  isFollower: boolean,
): void {
  // A follower that must truncate ignores the high watermark, so the next response has to repeat it.
  fetchPartition.lastHighWatermark =
    isFollower && partitionResponse.divergingEpoch !== undefined ? -1 : partitionResponse.highWatermark
  fetchPartition.lastLogStartOffset = partitionResponse.logStartOffset ?? -1
  fetchPartition.lastErrorCode = partitionResponse.errorCode
}

/** Returns the endpoints of the current leaders that the partition errors refer to (KIP-951). */
export function leaderEndpoints(
  results: readonly {
    readonly partitionResponse: {
      readonly currentLeader?: { readonly leaderId?: number | undefined } | undefined
    }
  }[],
  services: BrokerServices,
  { listener }: Session,
) {
  if (results.every(({ partitionResponse }) => partitionResponse.currentLeader === undefined)) return []
  const leaderIds = new Set(
    results.flatMap(({ partitionResponse }) => partitionResponse.currentLeader?.leaderId ?? []),
  )
  return [...leaderIds].flatMap((leaderId) => {
    const broker = services.image.brokers.get(leaderId)
    return broker === undefined ? [] : [endpointOf(broker, listener)]
  })
}
