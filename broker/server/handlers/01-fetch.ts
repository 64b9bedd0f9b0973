import { delay, MIB } from '../../base/index.ts'
import { type FetchRequest, type FetchResponseInput, fetch } from '../../protocol/generated/fetch.ts'
import { type BufferLease, errorCode } from '../../protocol/index.ts'
import type { IsolationLevel, Partition } from '../replication/partition.ts'
import { PartitionReaders } from '../replication/partition-readers.ts'
import {
  buildTopicResponses,
  leaderEndpoints,
  needsImmediateResponse,
  type PartitionReadResult,
  readPartitions,
} from './fetch/read.ts'
import { type FetchPlan, NO_SESSION_ID } from './fetch/sessions.ts'
import type { RequestContext } from './handler.ts'
import { type BrokerServices, brokerHandler } from './services.ts'

const READ_COMMITTED = 1

/** Keeps a client that ignores the throttle time from fetching in a tight loop. */
const REJOIN_PAUSE_MS = 100

/** As in Kafka, only unexpected errors count as failed fetches. */
const FAILED_READ_ERRORS: ReadonlySet<number> = new Set([
  errorCode('CORRUPT_MESSAGE'),
  errorCode('UNKNOWN_SERVER_ERROR'),
])

/** Maximum total size of a broker's unsent responses, in bytes. Above this limit, a fetch returns only one batch. */
const MAX_UNSENT_FETCH_BYTES = 256 * MIB

/** First version in which consumers can read from a follower (KIP-392). */
const FIRST_VERSION_WITH_FOLLOWER_FETCH = 11

const FIRST_VERSION_WITH_TOPIC_IDS = 13
const FIRST_VERSION_WITH_LEADER_HINT = 16

/** First version whose clients support KAFKA_STORAGE_ERROR. */
const FIRST_VERSION_WITH_STORAGE_ERROR = 6

/**
 * Fetch (key 1), v4-v18.
 *
 * This is a long poll: the broker responds when enough records are available, or when `maxWaitMs` has passed.
 * As in Kafka, the size limits can cut off the last batch. The broker returns the first batch even if that batch
 * exceeds the limits (KIP-74). The broker sends records in their stored format.
 *
 * A request with a replica id comes from a follower. The follower reads up to the log end offset. The leader uses the
 * fetch offset to track which records the follower has replicated. From v11 onwards, consumers can also read from
 * followers, up to the follower's high watermark (KIP-392).
 */
export const fetchHandler = brokerHandler({
  api: fetch,
  versions: { min: 4, max: 18 },
  handle(request, context) {
    const quotaResponse = throttledResponse(request, context)
    if (quotaResponse !== null) return quotaResponse
    if (mustRejoinFirst(request, context))
      return delay(context.services.runtime.clock, REJOIN_PAUSE_MS).then(() =>
        emptyResponse(request, context, REJOIN_PAUSE_MS),
      )
    const plan = context.services.fetchSessions.plan(request, context.version)
    const firstAttempt = attemptFetch(request, plan, context, { isFirst: true })
    if (firstAttempt.followerId === null) addReader(firstAttempt, context)
    if (canRespond(request, plan, firstAttempt)) return respond(plan, firstAttempt, context)
    const watchedPartitions = firstAttempt.results.flatMap(({ partition }) =>
      partition === null ? [] : [partition],
    )
    const estimateAppendedBytes = trackAppendedBytes(watchedPartitions, isolationOf(request))
    const hasLeaderChanged = trackLeadership(watchedPartitions)
    const firstAttemptSizeBytes = totalSizeBytes(firstAttempt.results)
    const readsRemote = firstAttempt.results.some(({ isRemote }) => isRemote)
    const maxWaitMs = Math.max(
      request.maxWaitMs,
      readsRemote ? context.services.configs.broker.remoteFetchMaxWaitMs : 0,
    )
    firstAttempt.lease.release()
    return new Promise<FetchResponseInput>((resolve) => {
      let readyAttempt: FetchAttempt | null = null
      const endWait = context.services.replicas.wait(
        {
          canComplete: () => {
            const shouldRead =
              readsRemote ||
              firstAttemptSizeBytes + estimateAppendedBytes() >= request.minBytes ||
              hasLeaderChanged()
            if (!shouldRead) return false
            const latestAttempt = attemptFetch(request, plan, context)
            if (canRespond(request, plan, latestAttempt)) readyAttempt = latestAttempt
            else latestAttempt.lease.release()
            return readyAttempt !== null
          },
          complete: () =>
            resolve(respond(plan, readyAttempt ?? attemptFetch(request, plan, context), context)),
        },
        { partitions: watchedPartitions, maxWaitMs, signal: context.session.closed },
      )
      plan.idlePartitions?.onResumed(endWait)
    })
  },
  fail: (error) => ({ errorCode: error.code, sessionId: NO_SESSION_ID, responses: [] }),
})

/**
 * Returns an empty response if the consumer exceeds its quota, and null otherwise. Reconnecting does not reset the
 * quota. Unlike Kafka, Loupe still sends the first response that exceeds the quota, so that a batch larger than the
 * quota cannot block the consumer.
 */
function throttledResponse(
  request: FetchRequest,
  context: RequestContext<BrokerServices>,
): FetchResponseInput | null {
  const { services, session, clientId } = context
  if (!services.quotas.isActive || followerOf(request) !== null) return null
  const throttleTimeMs = services.quotas.recordUsage(
    'consumer_byte_rate',
    { user: session.principal.name, clientId },
    0,
  )
  return throttleTimeMs === 0 ? null : emptyResponse(request, context, throttleTimeMs)
}

/** Kafka has no snapshots. After a restore, Loupe gives a former member no records until it has joined its group again. */
function mustRejoinFirst(
  request: FetchRequest,
  { services, session, clientId }: RequestContext<BrokerServices>,
): boolean {
  if (services.image.restore.record.members.length === 0 || followerOf(request) !== null) return false
  const nowMs = services.runtime.clock.nowMs()
  return services.groups.formerMembers.mustRejoin(services.image, session.describeCommitter(clientId), nowMs)
}

/** Clients expect a response without partitions only with a throttle time. */
function emptyResponse(
  request: FetchRequest,
  { services, version }: RequestContext<BrokerServices>,
  throttleTimeMs: number,
): FetchResponseInput {
  // An existing session continues with its next epoch. A throttled fetch does not create a new session.
  const sessionId =
    request.sessionEpoch > 0 ? services.fetchSessions.plan(request, version).sessionId : NO_SESSION_ID
  return { throttleTimeMs, errorCode: 0, sessionId, responses: [] }
}

/**
 * The result of reading all requested partitions once, with the pooled buffers that hold the records. The buffers are
 * released after the response is sent. If no response is sent, they are released immediately.
 */
interface FetchAttempt {
  readonly results: readonly PartitionReadResult[]
  readonly hasPostponed: boolean
  readonly lease: BufferLease
  /** Null for a consumer. */
  readonly followerId: number | null
}

function attemptFetch(
  request: FetchRequest,
  plan: FetchPlan,
  { services, version, buffers, session, clientId, refusalOf }: RequestContext<BrokerServices>,
  { isFirst }: { readonly isFirst: boolean } = { isFirst: false },
): FetchAttempt {
  const lease = buffers.lease()
  const follower = followerOf(request)
  const quotaBytes =
    follower === null && services.quotas.isActive
      ? services.quotas.maxFetchBytes({ user: session.principal.name, clientId })
      : Number.POSITIVE_INFINITY
  const { results, hasPostponed } = readPartitions(
    plan,
    {
      maxBytes: Math.min(
        request.maxBytes,
        quotaBytes,
        services.configs.broker.fetchMaxBytes,
        Math.max(0, MAX_UNSENT_FETCH_BYTES - buffers.leasedBytes),
      ),
      isolation:
        request.isolationLevel < 0 || request.isolationLevel > READ_COMMITTED ? null : isolationOf(request),
      follower,
      isFirstRead: isFirst,
      rack: follower === null ? rackForReplicaSelection(request, services) : null,
      allowsFetchFromFollower: follower === null && version >= FIRST_VERSION_WITH_FOLLOWER_FETCH,
      usesTopicIds: version >= FIRST_VERSION_WITH_TOPIC_IDS,
      namesLeader: follower === null && version >= FIRST_VERSION_WITH_LEADER_HINT,
      allocate: lease.allocate,
      refusalOf,
      session,
    },
    services,
  )
  return {
    results: version < FIRST_VERSION_WITH_STORAGE_ERROR ? results.map(convertForOldClient) : results,
    hasPostponed,
    lease,
    followerId: follower?.brokerId ?? null,
  }
}

function addReader(
  { results }: FetchAttempt,
  { session, clientId, services }: RequestContext<BrokerServices>,
): void {
  const nowMs = services.runtime.clock.nowMs()
  const reader = {
    clientId: clientId ?? '',
    softwareName: session.software.name,
    lastCorrelationId: session.lastCorrelationId,
  }
  for (const { partition } of results) {
    if (partition === null) continue
    partition.readers ??= new PartitionReaders()
    partition.readers.add(session.closed, reader, nowMs)
  }
}

/** The follower that sent the request, or null for a consumer. */
export function followerOf({ replicaId, replicaState }: FetchRequest) {
  const brokerId = replicaState.replicaId >= 0 ? replicaState.replicaId : replicaId
  return brokerId < 0 ? null : { brokerId, brokerEpoch: replicaState.replicaEpoch }
}

/** The rack of a consumer, if the broker selects replicas by rack; otherwise null. */
function rackForReplicaSelection({ rackId }: FetchRequest, { configs }: BrokerServices): string | null {
  return rackId !== '' && configs.broker.isReplicaSelectorRackAware ? rackId : null
}

function isolationOf(request: FetchRequest): IsolationLevel {
  if (followerOf(request) !== null) return 'logEnd'
  return request.isolationLevel === READ_COMMITTED ? 'readCommitted' : 'readUncommitted'
}

/**
 * Returns true if the broker can respond immediately: `maxWaitMs` is 0; or `minBytes` are available; or a partition has
 * an error, a preferred read replica or a diverging epoch. A fetch from the remote tier waits for any records, even
 * after an error there, because clients would retry without a pause.
 */
function canRespond(
  request: FetchRequest,
  plan: FetchPlan,
  { results, hasPostponed }: FetchAttempt,
): boolean {
  if (hasPostponed || (results.length === 0 && (plan.idlePartitions?.isEmpty ?? true))) return true
  if (
    results.some(
      ({ partitionResponse, isRemote }) =>
        (partitionResponse.errorCode !== 0 && isRemote !== true) || needsImmediateResponse(partitionResponse),
    )
  )
    return true
  if (results.some(({ isRemote }) => isRemote)) return totalSizeBytes(results) > 0
  return request.maxWaitMs <= 0 || totalSizeBytes(results) >= request.minBytes
}

function totalSizeBytes(results: readonly PartitionReadResult[]): number {
  return results.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0)
}

/**
 * Starts tracking the partitions. The returned function estimates how many bytes have since become readable at this
 * isolation level. A long poll uses it to avoid reading the log before `minBytes` are available.
 */
function trackAppendedBytes(partitions: readonly Partition[], isolation: IsolationLevel): () => number {
  const initialStates = partitions.map((partition) => ({
    sizeBytes: partition.log.sizeBytes,
    visibleEndOffset: partition.visibleEndOffset(isolation),
    // The size of the records above the high watermark or the last stable offset is unknown. When these records become
    // visible, the estimate is infinite, which forces a read.
    hasHiddenRecords: partition.visibleEndOffset(isolation) < partition.log.logEndOffset,
  }))
  return () => {
    let bytes = 0
    partitions.forEach((partition, index) => {
      const initialState = initialStates[index]
      if (
        initialState === undefined ||
        partition.visibleEndOffset(isolation) <= initialState.visibleEndOffset
      )
        return
      bytes += initialState.hasHiddenRecords
        ? Number.POSITIVE_INFINITY
        : Math.max(1, partition.log.sizeBytes - initialState.sizeBytes)
    })
    return bytes
  }
}

/** Saves the current leader epochs. The returned function checks whether any of them has changed. */
function trackLeadership(partitions: readonly Partition[]): () => boolean {
  const initialLeaderEpochs = partitions.map(({ leaderEpoch }) => leaderEpoch)
  return () => partitions.some(({ leaderEpoch }, index) => leaderEpoch !== initialLeaderEpochs[index])
}

function respond(
  plan: FetchPlan,
  { results, lease, followerId }: FetchAttempt,
  context: RequestContext<BrokerServices>,
): FetchResponseInput {
  const { services, onSent, session } = context
  context.outcome = results
  onSent(lease.release)
  const { metrics, leaderQuota } = services.replicas
  for (const { fetchPartition, partition, sizeBytes, partitionResponse } of results) {
    const isAtEnd = fetchPartition.request.fetchOffset === partition?.log.logEndOffset
    if (
      followerId !== null &&
      isAtEnd &&
      partitionResponse.errorCode === 0 &&
      !needsImmediateResponse(partitionResponse)
    )
      plan.idlePartitions?.addIfIdle(fetchPartition, partition, followerId)
    const topic = partition?.topic ?? null
    metrics.topics.meters.TotalFetchRequests.mark(topic)
    if (FAILED_READ_ERRORS.has(partitionResponse.errorCode ?? 0))
      metrics.topics.meters.FailedFetchRequests.mark(topic)
    if (followerId !== null && partition?.isThrottledAsLeader) leaderQuota.record(sizeBytes)
    if (partition === null || sizeBytes === 0) continue
    if (followerId === null) metrics.topics.meters.BytesOut.mark(topic, sizeBytes)
    else metrics.countReplication('Out', sizeBytes, partition.image.addingReplicas.includes(followerId))
  }
  return {
    errorCode: 0,
    sessionId: plan.sessionId,
    responses: buildTopicResponses(plan, results, { isFollower: followerId !== null }),
    nodeEndpoints: leaderEndpoints(results, services, session),
  }
}

/** Clients before v6 do not know KAFKA_STORAGE_ERROR. */
function convertForOldClient(result: PartitionReadResult): PartitionReadResult {
  const { partitionResponse } = result
  if (partitionResponse.errorCode !== errorCode('KAFKA_STORAGE_ERROR')) return result
  return {
    ...result,
    partitionResponse: { ...partitionResponse, errorCode: errorCode('NOT_LEADER_OR_FOLLOWER') },
  }
}
