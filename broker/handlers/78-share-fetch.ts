import type { BufferLease } from '../base/buffer-pool.ts'
import { MIB } from '../base/units.ts'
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
import {
  type ShareFetchRequest,
  type ShareFetchResponseInput,
  type ShareFetchResponsePartitionDataInput,
  shareFetch,
} from '../wire/generated/share-fetch.ts'
import { KafkaError } from '../wire/kafka-error.ts'
import { requireFeature } from './feature-check.ts'
import type { RequestContext } from './handler.ts'
import { type BrokerServices, brokerHandler } from './services.ts'
import { acknowledgeReadable, splitByReadAccess } from './share/access.ts'
import { memberOf, partitionsOf } from './share/member.ts'
import { byTopic, endpointsOfLeaders, leaderHint, NO_LEADER_HINT } from './share/partition-responses.ts'

type Context = RequestContext<BrokerServices>

/** Limit for the unsent responses of a broker, in bytes. Above this limit, a fetch returns only one batch. */
const MAX_UNSENT_FETCH_BYTES = 256 * MIB

/** The value of share.acquire.mode in requests that must not exceed the record limit. */
const RECORD_LIMIT_MODE = 1

/**
 * ShareFetch (key 78), v1-v2.
 *
 * This is a long poll that acquires records for a member of a share group. First, it applies the
 * acknowledgements in the request. A session stores the partitions of the member (KIP-932). v2 adds the
 * strict record limit (KIP-1206) and the renewal of locks (KIP-1222).
 *
 * There are two differences from Apache Kafka. An unknown topic id returns UNKNOWN_TOPIC_ID for its partition, whereas
 * Kafka ends the session. A null group or member returns INVALID_REQUEST, whereas Kafka returns UNKNOWN_SERVER_ERROR.
 */
export const shareFetchHandler = brokerHandler({
  api: shareFetch,
  versions: { min: 1, max: 2 },
  async handle(request, context) {
    const { services } = context
    requireFeature(services.image, 'share.version')
    const member = memberOf(request)
    context.session.require('READ', 'GROUP', member.groupId)
    const requestedPartitions = partitionsOf(request.topics)
    const acknowledged = requestedPartitions.filter(({ batches }) => batches.length > 0)
    checkRenewal(request)
    if (request.shareSessionEpoch === INITIAL_EPOCH && acknowledged.length > 0) {
      throw new KafkaError(
        'INVALID_REQUEST',
        'The first request of a session cannot contain acknowledgements',
      )
    }
    const session = sessionFor(request, { member, requestedPartitions }, context)
    const pendingAcknowledgements = acknowledgeReadable(context, {
      member,
      acknowledged,
      mayRenew: request.isRenewAck,
    })
    if (session === null) {
      const results = await pendingAcknowledgements
      await services.share.closeSession(member)
      return respond(member, { fetched: [], acknowledged: results, isFull: false }, context)
    }
    const lease = context.buffers.lease()
    context.onSent(lease.release)
    const [fetched, results] = await Promise.all([
      request.isRenewAck ? [] : acquireRecords(request, { session, lease }, context),
      pendingAcknowledgements,
    ])
    const isFull = request.shareSessionEpoch === INITIAL_EPOCH && request.maxRecords !== 0
    return respond(member, { fetched, acknowledged: results, isFull }, context)
  },
  fail: (error) => ({
    errorCode: error.code,
    errorMessage: error.message,
    acquisitionLockTimeoutMs: 0,
    responses: [],
    nodeEndpoints: [],
  }),
})

/** A request that renews locks must not read records. @throws KafkaError INVALID_REQUEST. */
function checkRenewal(request: ShareFetchRequest): void {
  const { isRenewAck, maxBytes, minBytes, maxRecords, maxWaitMs } = request
  if (isRenewAck && (maxBytes > 0 || minBytes > 0 || maxRecords > 0 || maxWaitMs > 0)) {
    throw new KafkaError('INVALID_REQUEST', 'A request that renews locks cannot read records')
  }
}

/**
 * Applies the request to the session and returns the session. Returns null if the request closes the session.
 * @throws KafkaError.
 */
function sessionFor(
  request: ShareFetchRequest,
  {
    member,
    requestedPartitions,
  }: { readonly member: SessionMember; readonly requestedPartitions: readonly SessionPartition[] },
  { services, session: clientSession }: Context,
): ShareSession | null {
  const { sessions } = services.share
  const added = requestedPartitions.map(({ topicId, partition }) => ({ topicId, partition }))
  switch (request.shareSessionEpoch) {
    case INITIAL_EPOCH:
      return sessions.open(member, added, clientSession)
    case FINAL_EPOCH:
      sessions.require(member)
      return null
    default: {
      const removed = request.forgottenTopicsData.flatMap(({ topicId, partitions }) =>
        partitions.map((partition) => ({ topicId, partition })),
      )
      return sessions.advance(member, request.shareSessionEpoch, { added, removed })
    }
  }
}

async function acquireRecords(
  request: ShareFetchRequest,
  { session, lease }: { readonly session: ShareSession; readonly lease: BufferLease },
  context: Context,
): Promise<ShareFetchResult[]> {
  const { services, buffers } = context
  const [readable, denied] = splitByReadAccess([...session.partitions.values()], context)
  // Each request starts with another partition, so that no partition is always last.
  const rotation = readable.length === 0 ? 0 : request.shareSessionEpoch % readable.length
  const limit = Math.min(request.maxBytes, services.configs.broker.fetchMaxBytes)
  const fetched = await services.share.fetch({
    member: session,
    partitions: [...readable.slice(rotation), ...readable.slice(0, rotation)],
    maxWaitMs: request.maxWaitMs,
    minBytes: request.minBytes,
    maxBytes: () => Math.min(limit, Math.max(0, MAX_UNSENT_FETCH_BYTES - buffers.leasedBytes)),
    maxRecords: request.maxRecords,
    batchSize: Math.max(1, request.batchSize),
    isRecordLimitMode: request.shareAcquireMode === RECORD_LIMIT_MODE,
    allocate: lease.take,
    signal: context.session.closed,
  })
  const error = new KafkaError('TOPIC_AUTHORIZATION_FAILED')
  return [...fetched, ...denied.map((partition) => ({ ...NO_RECORDS, partition, error }))]
}

/**
 * Creates one result per partition. It contains the acquired records, the result of the acknowledgements, or
 * both.
 */
function respond(
  member: SessionMember,
  results: {
    readonly fetched: readonly ShareFetchResult[]
    readonly acknowledged: readonly AcknowledgeResult[]
    /** True to include partitions without a result. */
    readonly isFull: boolean
  },
  context: Context,
): ShareFetchResponseInput {
  const { services } = context
  const outcomes = new Map(
    results.acknowledged.map((result) => [partitionKeyOf(result.partition), result] as const),
  )
  const leaders: ({ leaderId: number; leaderEpoch: number } | null)[] = []
  const partOf = (fetched: ShareFetchResult, outcome: AcknowledgeResult | undefined) => {
    const { partition, error, records, acquired } = fetched
    const leader = leaderHint(partition, error ?? outcome?.error ?? null, services)
    leaders.push(leader)
    const partitionResponse: ShareFetchResponsePartitionDataInput = {
      partitionIndex: partition.partition,
      errorCode: error?.code ?? 0,
      errorMessage: error?.message ?? null,
      acknowledgeErrorCode: outcome?.error?.code ?? 0,
      acknowledgeErrorMessage: outcome?.error?.message ?? null,
      currentLeader: leader ?? NO_LEADER_HINT,
      records,
      acquiredRecords: acquired.map(({ first, last, deliveryCount }) => ({
        firstOffset: first,
        lastOffset: last,
        deliveryCount,
      })),
    }
    return { partition, partitionResponse }
  }
  const parts = results.fetched.flatMap((fetched) => {
    const key = partitionKeyOf(fetched.partition)
    const outcome = outcomes.get(key)
    outcomes.delete(key)
    const isUnchanged = fetched.error === null && fetched.acquired.length === 0 && outcome === undefined
    return isUnchanged && !results.isFull ? [] : [partOf(fetched, outcome)]
  })
  for (const outcome of outcomes.values()) {
    parts.push(partOf({ ...NO_RECORDS, partition: outcome.partition, error: null }, outcome))
  }
  return {
    errorCode: 0,
    acquisitionLockTimeoutMs: services.share.config(member.groupId).recordLockDurationMs,
    responses: byTopic(parts),
    nodeEndpoints: endpointsOfLeaders(leaders, context),
  }
}
