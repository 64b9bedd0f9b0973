import { MIB } from '../../base/index.ts'
import {
  type ShareFetchRequest,
  type ShareFetchResponseInput,
  type ShareFetchResponsePartitionDataInput,
  shareFetch,
} from '../../protocol/generated/share-fetch.ts'
import { type BufferLease, KafkaError } from '../../protocol/index.ts'
import type { ShareFetchResult } from '../share/share-fetch.ts'
import { NO_RECORDS } from '../share/share-partition.ts'
import type { AcknowledgeResult } from '../share/share-service.ts'
import {
  FINAL_EPOCH,
  INITIAL_EPOCH,
  partitionKeyOf,
  type SessionMember,
  type SessionPartition,
  type ShareSession,
} from '../share/share-sessions.ts'
import { requireFeature } from './feature-check.ts'
import type { RequestContext } from './handler.ts'
import { type BrokerServices, brokerHandler } from './services.ts'
import { acknowledgeAuthorizedPartitions, splitByReadAccess } from './share/access.ts'
import { parseRequestedPartitions, parseSessionMember } from './share/member.ts'
import {
  endpointsOfLeaders,
  groupByTopicId,
  leaderHint,
  NO_LEADER_HINT,
} from './share/partition-responses.ts'

type Context = RequestContext<BrokerServices>

/**
 * Maximum total size of a broker's unsent responses, in bytes. Above this limit, a fetch returns only one
 * batch.
 */
const MAX_UNSENT_FETCH_BYTES = 256 * MIB

/** The wire value for `share.acquire.mode=record_limit`, in which the broker acquires at most `maxRecords` records. */
const RECORD_LIMIT_MODE = 1

/**
 * ShareFetch (key 78), v1-v2.
 *
 * This is a long poll that acquires records for a member of a share group. First, it applies the
 * acknowledgements in the request. A share session stores the partitions that the member fetches (KIP-932). v2 adds the
 * `record_limit` acquire mode (KIP-1206) and lock renewal (KIP-1222).
 *
 * There are two differences from Apache Kafka. For an unknown topic id, this broker returns UNKNOWN_TOPIC_ID for the
 * partition, whereas Kafka closes the session. For an empty group id, it returns INVALID_REQUEST.
 */
export const shareFetchHandler = brokerHandler({
  api: shareFetch,
  versions: { min: 1, max: 2 },
  async handle(request, context) {
    const { services } = context
    requireFeature(services.image, 'share.version')
    const member = parseSessionMember(request, context.session)
    const requestedPartitions = parseRequestedPartitions(request.topics)
    const hasAcknowledgements = requestedPartitions.some(({ batches }) => batches.length > 0)
    checkLockRenewal(request)
    if (request.shareAcquireMode < 0 || request.shareAcquireMode > RECORD_LIMIT_MODE)
      throw new KafkaError('INVALID_REQUEST', 'The acquire mode must be 0 or 1')
    if (request.shareSessionEpoch === INITIAL_EPOCH && hasAcknowledgements) {
      throw new KafkaError(
        'INVALID_REQUEST',
        'The first request of a session cannot contain acknowledgements',
      )
    }
    const session = openOrUpdateSession(request, { member, requestedPartitions }, context)
    const pendingAcknowledgements = acknowledgeAuthorizedPartitions(context, {
      member,
      requestedPartitions: hasAcknowledgements ? requestedPartitions : [],
      allowsRenew: request.isRenewAck,
    })
    if (session === null) {
      const acknowledgeResults = await pendingAcknowledgements
      await services.share.closeSession(member)
      return buildResponse(member, { fetched: [], acknowledgeResults, unreportedKeys: new Set() }, context)
    }
    const lease = context.buffers.lease()
    context.onSent(lease.release)
    const [fetched, acknowledgeResults] = await Promise.all([
      request.isRenewAck ? [] : acquireRecords(request, { session, lease }, context),
      pendingAcknowledgements,
    ])
    const unreportedKeys =
      request.maxRecords === 0 || request.maxBytes <= 0 ? new Set<string>() : session.unreportedKeys
    return buildResponse(member, { fetched, acknowledgeResults, unreportedKeys }, context)
  },
  fail: (error) => ({
    errorCode: error.code,
    errorMessage: error.message,
    acquisitionLockTimeoutMs: 0,
    responses: [],
    nodeEndpoints: [],
  }),
})

/** Checks that the request does not both renew locks and fetch records. @throws KafkaError INVALID_REQUEST. */
function checkLockRenewal(request: ShareFetchRequest): void {
  const { isRenewAck, maxBytes, minBytes, maxRecords, maxWaitMs } = request
  if (isRenewAck && [maxBytes, minBytes, maxRecords, maxWaitMs].some((limit) => limit !== 0)) {
    throw new KafkaError('INVALID_REQUEST', 'A request that renews locks cannot fetch records')
  }
}

/**
 * Opens or updates the share session and returns it. Returns null if the request closes the session.
 * @throws KafkaError.
 */
function openOrUpdateSession(
  request: ShareFetchRequest,
  {
    member,
    requestedPartitions,
  }: { readonly member: SessionMember; readonly requestedPartitions: readonly SessionPartition[] },
  { services, session: clientSession }: Context,
): ShareSession | null {
  const { sessions } = services.share
  const addedPartitions = requestedPartitions.map(({ topicId, partition }) => ({ topicId, partition }))
  switch (request.shareSessionEpoch) {
    case INITIAL_EPOCH:
      return sessions.open(member, addedPartitions, clientSession)
    case FINAL_EPOCH:
      sessions.require(member)
      return null
    default: {
      const removedPartitions = request.forgottenTopicsData.flatMap(({ topicId, partitions }) =>
        partitions.map((partition) => ({ topicId, partition })),
      )
      return sessions.update(member, request.shareSessionEpoch, { addedPartitions, removedPartitions })
    }
  }
}

async function acquireRecords(
  request: ShareFetchRequest,
  { session, lease }: { readonly session: ShareSession; readonly lease: BufferLease },
  context: Context,
): Promise<ShareFetchResult[]> {
  const { services, buffers } = context
  const [readablePartitions, deniedPartitions] = splitByReadAccess([...session.partitions.values()], context)
  // Rotate the partition order with each request, so that no partition is always read last.
  const rotation = readablePartitions.length === 0 ? 0 : request.shareSessionEpoch % readablePartitions.length
  const maxResponseBytes = Math.min(request.maxBytes, services.configs.broker.fetchMaxBytes)
  const fetchResults = await services.share.fetch({
    member: session,
    partitions: [...readablePartitions.slice(rotation), ...readablePartitions.slice(0, rotation)],
    maxWaitMs: request.maxWaitMs,
    minBytes: request.minBytes,
    maxBytes: () => Math.min(maxResponseBytes, Math.max(0, MAX_UNSENT_FETCH_BYTES - buffers.leasedBytes)),
    maxRecords: request.maxBytes > 0 ? request.maxRecords : 0,
    batchSize: Math.max(1, request.batchSize),
    isRecordLimitMode: request.shareAcquireMode === RECORD_LIMIT_MODE,
    allocate: lease.allocate,
    signal: context.session.closed,
  })
  const error = new KafkaError('TOPIC_AUTHORIZATION_FAILED')
  return [...fetchResults, ...deniedPartitions.map((partition) => ({ ...NO_RECORDS, partition, error }))]
}

/**
 * Builds the response with one result per partition. Each result contains the acquired records, the result of the
 * acknowledgements, or both.
 */
function buildResponse(
  member: SessionMember,
  results: {
    readonly fetched: readonly ShareFetchResult[]
    readonly acknowledgeResults: readonly AcknowledgeResult[]
    /** The partitions to include even without records, an error or acknowledgements. This function updates the set. */
    readonly unreportedKeys: Set<string>
  },
  context: Context,
): ShareFetchResponseInput {
  const { services } = context
  const acknowledgeResultsByPartition = new Map(
    results.acknowledgeResults.map((result) => [partitionKeyOf(result.partition), result] as const),
  )
  const leaders: ({ leaderId: number; leaderEpoch: number } | null)[] = []
  const toPartitionEntry = (
    fetchResult: ShareFetchResult,
    acknowledgeResult: AcknowledgeResult | undefined,
  ) => {
    const { partition, error, records, acquiredRanges } = fetchResult
    const leader = leaderHint(partition, error ?? acknowledgeResult?.error ?? null, services)
    leaders.push(leader)
    const partitionResponse: ShareFetchResponsePartitionDataInput = {
      partitionIndex: partition.partition,
      errorCode: error?.code ?? 0,
      errorMessage: error?.message ?? null,
      acknowledgeErrorCode: acknowledgeResult?.error?.code ?? 0,
      acknowledgeErrorMessage: acknowledgeResult?.error?.message ?? null,
      currentLeader: leader ?? NO_LEADER_HINT,
      records,
      acquiredRecords: acquiredRanges.map(({ first, last, deliveryCount }) => ({
        firstOffset: first,
        lastOffset: last,
        deliveryCount,
      })),
    }
    return { partition, partitionResponse }
  }
  const partitionEntries = results.fetched.flatMap((fetchResult) => {
    const key = partitionKeyOf(fetchResult.partition)
    const acknowledgeResult = acknowledgeResultsByPartition.get(key)
    acknowledgeResultsByPartition.delete(key)
    const hasNothingToReport =
      fetchResult.error === null && fetchResult.acquiredRanges.length === 0 && acknowledgeResult === undefined
    const isUnreported = results.unreportedKeys.delete(key)
    if (fetchResult.error !== null) results.unreportedKeys.add(key)
    return hasNothingToReport && !isUnreported ? [] : [toPartitionEntry(fetchResult, acknowledgeResult)]
  })
  for (const acknowledgeResult of acknowledgeResultsByPartition.values()) {
    partitionEntries.push(
      toPartitionEntry(
        { ...NO_RECORDS, partition: acknowledgeResult.partition, error: null },
        acknowledgeResult,
      ),
    )
  }
  return {
    errorCode: 0,
    acquisitionLockTimeoutMs: services.share.getGroupConfig(member.groupId).recordLockDurationMs,
    responses: groupByTopicId(partitionEntries),
    nodeEndpoints: endpointsOfLeaders(leaders, context),
  }
}
