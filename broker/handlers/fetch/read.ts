/** Reads the partitions of a fetch plan within the byte limits, and creates the response. */
import type { Allocate } from '../../base/buffer-pool.ts'
import type { FollowerFetch } from '../../replication/followers.ts'
import type { IsolationLevel, Partition } from '../../replication/partition.ts'
import { CLUSTER_NAME } from '../../security/acl.ts'
import type { FetchResponsePartitionInput, FetchResponseTopicInput } from '../../wire/generated/fetch.ts'
import { KafkaError } from '../../wire/kafka-error.ts'
import { splitBatches } from '../../wire/record-batch.ts'
import { endpointOf } from '../03-metadata.ts'
import type { BrokerServices } from '../services.ts'
import type { Session } from '../session.ts'
import type { FetchPlan, FetchTarget } from './sessions.ts'

/** The limits of a fetch, and the client or follower that sent it. */
export interface ReadLimits {
  /** Maximum size of all records in bytes. The first batch is always returned completely. */
  readonly maxBytes: number
  readonly isolation: IsolationLevel
  /** The follower that sent the fetch; null for a consumer. */
  readonly follower: Pick<FollowerFetch, 'brokerId' | 'brokerEpoch'> | null
  /** The rack of a consumer that can read from a closer replica; otherwise null. */
  readonly rack: string | null
  /** True if a follower can serve this request: for consumers from v11 onwards (KIP-392). */
  readonly mayReadFollower: boolean
  /** Allocates the memory for records. */
  readonly allocate: Allocate
  /** The client that sends the fetch. */
  readonly session: Session
  /** True if a follower sends the fetch. */
  readonly isFromFollower: boolean
}

/** The result for one partition. */
export interface TargetResult {
  readonly target: FetchTarget
  readonly partition: Partition | null
  readonly partitionResponse: FetchResponsePartitionInput
  readonly sizeBytes: number
}

/** Reads all partitions in order, until the limit is reached. */
export function readTargets(plan: FetchPlan, limits: ReadLimits, services: BrokerServices): TargetResult[] {
  let remainingBytes = limits.maxBytes
  let hasRecords = false
  return plan.targets.map((target) => {
    const result = readTarget(target, services, {
      ...limits,
      maxBytes: Math.max(0, Math.min(remainingBytes, target.request.partitionMaxBytes)),
      minOneMessage: !hasRecords,
    })
    remainingBytes -= result.sizeBytes
    hasRecords ||= result.sizeBytes > 0
    return result
  })
}

function readTarget(
  target: FetchTarget,
  services: BrokerServices,
  options: ReadLimits & { readonly minOneMessage: boolean },
): TargetResult {
  const { request } = target
  try {
    const topic = nameOf(target, services)
    requireReadable(topic, options)
    const partition = services.replicas.get(topic, request.partition)
    if (options.mayReadFollower) partition.checkEpoch(request.currentLeaderEpoch)
    else partition.checkLeadership(request.currentLeaderEpoch)
    const diverging = divergence(partition, target)
    if (diverging !== null)
      return {
        target,
        partition,
        sizeBytes: 0,
        partitionResponse: { ...emptyResponse(partition), ...diverging },
      }
    if (options.follower !== null) {
      const { fetchOffset, logStartOffset } = request
      services.replicas.recordFetch(partition, { ...options.follower, fetchOffset, logStartOffset })
    }
    if (options.rack !== null && partition.isLeader) {
      const preferred = partition.preferredReplica(options.rack, request.fetchOffset)
      if (preferred !== null) {
        const partitionResponse = { ...emptyResponse(partition), preferredReadReplica: preferred }
        return { target, partition, sizeBytes: 0, partitionResponse }
      }
    }
    const isThrottled =
      options.follower !== null &&
      partition.isThrottledAsLeader &&
      !partition.isInSync(options.follower.brokerId) &&
      services.replicas.leaderQuota.isExceeded
    const mayRead = !isThrottled && (options.maxBytes > 0 || options.minOneMessage)
    const records = mayRead
      ? partition.read({
          fetchOffset: request.fetchOffset,
          maxBytes: options.maxBytes,
          minOneMessage: options.minOneMessage,
          isolation: options.isolation,
          allocate: options.allocate,
        }).records
      : NO_RECORDS
    const isCommittedOnly = options.isolation === 'readCommitted'
    const abortedTransactions = isCommittedOnly
      ? abortedTransactionsIn(partition, request.fetchOffset, records)
      : null
    const partitionResponse = { ...emptyResponse(partition), records, abortedTransactions }
    return { target, partition, sizeBytes: records.length, partitionResponse }
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    return {
      target,
      partition: null,
      sizeBytes: 0,
      partitionResponse: errorResponse(target, error, services),
    }
  }
}

const NO_RECORDS = Buffer.alloc(0)

/** @throws KafkaError TOPIC_AUTHORIZATION_FAILED. */
function requireReadable(
  topic: string,
  { session, isFromFollower }: Pick<ReadLimits, 'session' | 'isFromFollower'>,
): void {
  if (!isFromFollower) return session.require('READ', 'TOPIC', topic)
  if (session.authorize('CLUSTER_ACTION', 'CLUSTER', CLUSTER_NAME)) return
  throw new KafkaError('TOPIC_AUTHORIZATION_FAILED')
}

/** The aborted transactions that `read_committed` consumers must skip in `records`. */
function abortedTransactionsIn(partition: Partition, fetchOffset: number, records: Buffer) {
  if (!partition.log.hasAbortedTransactions) return []
  const end = splitBatches(records, 'tolerant').at(-1)?.lastOffset
  if (end === undefined) return []
  return partition.log
    .abortedTransactions(fetchOffset, end + 1)
    .map(({ producerId, firstOffset }) => ({ producerId, firstOffset }))
}

/** The name of the topic; from v13 onwards, the request contains its id. @throws KafkaError UNKNOWN_TOPIC_ID. */
function nameOf(target: FetchTarget, services: BrokerServices): string {
  if (target.topic !== '') return target.topic
  const name = services.replicas.topicName(target.topicId)
  if (name === undefined) throw new KafkaError('UNKNOWN_TOPIC_ID')
  return name
}

/**
 * Returns the offset where the log of the replica diverges from the leader's log (KIP-595). Returns null if
 * the logs match, or if the request does not contain the last epoch of the replica.
 */
function divergence(
  partition: Partition,
  { request }: FetchTarget,
): Pick<FetchResponsePartitionInput, 'divergingEpoch'> | null {
  if (request.lastFetchedEpoch < 0) return null
  const leaderEnd = partition.log.endOffsetForEpoch(request.lastFetchedEpoch)
  if (leaderEnd.leaderEpoch < 0)
    throw new KafkaError('OFFSET_OUT_OF_RANGE', 'The epoch is unknown to this broker')
  if (leaderEnd.leaderEpoch === request.lastFetchedEpoch && leaderEnd.endOffset >= request.fetchOffset)
    return null
  return { divergingEpoch: { epoch: leaderEnd.leaderEpoch, endOffset: leaderEnd.endOffset } }
}

/**
 * True if the client must first truncate its log or switch to another replica. The response is then sent immediately.
 */
export function isRedirect({ divergingEpoch, preferredReadReplica }: FetchResponsePartitionInput): boolean {
  return divergingEpoch !== undefined || (preferredReadReplica ?? NO_REPLICA) !== NO_REPLICA
}

const NO_REPLICA = -1

function emptyResponse(partition: Partition): FetchResponsePartitionInput {
  return {
    partitionIndex: partition.partition,
    errorCode: 0,
    highWatermark: partition.highWatermark,
    lastStableOffset: partition.log.lastStableOffset,
    logStartOffset: partition.log.logStartOffset,
    abortedTransactions: null,
    records: NO_RECORDS,
  }
}

function errorResponse(
  target: FetchTarget,
  error: KafkaError,
  services: BrokerServices,
): FetchResponsePartitionInput {
  const base: FetchResponsePartitionInput = {
    partitionIndex: target.request.partition,
    errorCode: error.code,
    highWatermark: -1,
    lastStableOffset: -1,
    logStartOffset: -1,
    abortedTransactions: [],
    records: NO_RECORDS,
  }
  if (error.errorName !== 'NOT_LEADER_OR_FOLLOWER' && error.errorName !== 'FENCED_LEADER_EPOCH') return base
  const topic = services.image.topics.get(target.topic) ?? services.image.topics.getById(target.topicId)
  const image = topic?.partitions[target.request.partition]
  if (image === undefined) return base
  return { ...base, currentLeader: { leaderId: image.leaderId, leaderEpoch: image.leaderEpoch } }
}

/**
 * Groups the results by topic in the order of reading. In a session, the response contains only changed
 * partitions.
 */
export function groupResponses(plan: FetchPlan, results: readonly TargetResult[]): FetchResponseTopicInput[] {
  const topics = new Map<
    string,
    { topic: string; topicId: string; partitions: FetchResponsePartitionInput[] }
  >()
  for (const result of results) {
    if (!hasChanged(plan, result)) continue
    storeSentState(result)
    if (result.sizeBytes > 0) plan.moveToEnd(result.target)
    const key = `${result.target.topic}/${result.target.topicId}`
    const entry = topics.get(key) ?? {
      topic: result.target.topic,
      topicId: result.target.topicId,
      partitions: [],
    }
    entry.partitions.push(result.partitionResponse)
    topics.set(key, entry)
  }
  return [...topics.values()]
}

function hasChanged(plan: FetchPlan, { target, partitionResponse, sizeBytes }: TargetResult): boolean {
  if (!plan.isIncremental || sizeBytes > 0 || partitionResponse.errorCode !== 0) return true
  if (isRedirect(partitionResponse) || target.lastErrorCode !== 0) return true
  return (
    target.lastHighWatermark !== partitionResponse.highWatermark ||
    target.lastLogStartOffset !== partitionResponse.logStartOffset
  )
}

function storeSentState({ target, partitionResponse }: TargetResult): void {
  target.lastHighWatermark = partitionResponse.highWatermark
  target.lastLogStartOffset = partitionResponse.logStartOffset ?? -1
  target.lastErrorCode = partitionResponse.errorCode
}

/** The addresses of the leaders in error responses (KIP-951). */
export function endpointsOf(
  results: readonly TargetResult[],
  services: BrokerServices,
  { listener }: Session,
) {
  const leaderIds = new Set(
    results.flatMap(({ partitionResponse }) => partitionResponse.currentLeader?.leaderId ?? []),
  )
  return [...leaderIds].flatMap((leaderId) => {
    const broker = services.image.brokers.get(leaderId)
    return broker === undefined ? [] : [endpointOf(broker, listener)]
  })
}
