import type { BufferLease } from '../base/buffer-pool.ts'
import { MIB } from '../base/units.ts'
import type { IsolationLevel, Partition } from '../replication/partition.ts'
import { type FetchRequest, type FetchResponseInput, fetch } from '../wire/generated/fetch.ts'
import { errorCode } from '../wire/kafka-error.ts'
import { endpointsOf, groupResponses, isRedirect, readTargets, type TargetResult } from './fetch/read.ts'
import { type FetchPlan, NO_SESSION_ID } from './fetch/sessions.ts'
import type { RequestContext } from './handler.ts'
import { type BrokerServices, brokerHandler } from './services.ts'

const READ_COMMITTED = 1

/** As in Kafka, only unexpected errors count as failed fetches. */
const FAILED_READ_ERRORS: ReadonlySet<number> = new Set([
  errorCode('CORRUPT_MESSAGE'),
  errorCode('UNKNOWN_SERVER_ERROR'),
])

/** Limit for the unsent responses of a broker, in bytes. Above this limit, a fetch returns only one batch. */
const MAX_UNSENT_FETCH_BYTES = 256 * MIB

/** First version in which consumers can read from a follower (KIP-392). */
const FIRST_VERSION_WITH_FOLLOWER_FETCH = 11

/** First version whose clients can decompress zstd (KIP-110). */
const FIRST_VERSION_WITH_ZSTD = 10

/** First version whose clients support KAFKA_STORAGE_ERROR. */
const FIRST_VERSION_WITH_STORAGE_ERROR = 6

/**
 * Fetch (key 1), v4-v18.
 *
 * This is a long poll: the broker responds when enough records are available, or when the requested time has passed.
 * Batches are always complete, and the first batch may exceed all limits (KIP-74). The broker sends records in their
 * stored format. Requests before v10 get an error for topics with `compression.type=zstd` (KIP-110).
 *
 * A request with a replica id comes from a follower. The follower reads up to the log end offset. Its fetch offset
 * shows the leader which records the follower has. From v11 onwards, consumers can also read from followers, up to the
 * high watermark that the follower knows (KIP-392).
 */
export const fetchHandler = brokerHandler({
  api: fetch,
  versions: { min: 4, max: 18 },
  handle(request, context) {
    const throttled = throttledResponse(request, context)
    if (throttled !== null) return throttled
    const plan = context.services.fetchSessions.plan(request, context.version)
    const first = attemptFetch(request, plan, context, { isFirst: true })
    if (canRespond(request, first.results)) return respond(plan, first, context)
    const watched = first.results.flatMap(({ partition }) => (partition === null ? [] : [partition]))
    const appendedBytes = trackAppendedBytes(watched, isolationOf(request))
    const hasLeaderChanged = trackLeadership(watched)
    const firstBytes = bytesOf(first.results)
    first.lease.release()
    return new Promise<FetchResponseInput>((resolve) => {
      let sufficientRead: FetchAttempt | null = null
      context.services.replicas.wait(
        {
          check: () => {
            const shouldRead = firstBytes + appendedBytes() >= request.minBytes || hasLeaderChanged()
            if (!shouldRead) return false
            const latest = attemptFetch(request, plan, context)
            if (canRespond(request, latest.results)) sufficientRead = latest
            else latest.lease.release()
            return sufficientRead !== null
          },
          complete: () =>
            resolve(respond(plan, sufficientRead ?? attemptFetch(request, plan, context), context)),
        },
        { partitions: watched, maxWaitMs: request.maxWaitMs, signal: context.session.closed },
      )
    })
  },
  fail: (error) => ({ errorCode: error.code, sessionId: NO_SESSION_ID, responses: [] }),
})

/**
 * Returns an empty response if the consumer exceeds its quota, even on a new connection. Otherwise, returns null. Kafka
 * also discards the response that first exceeds the quota. Loupe sends it, so that a batch larger than the quota cannot
 * block the consumer.
 */
function throttledResponse(
  request: FetchRequest,
  { services, session, clientId, version }: RequestContext<BrokerServices>,
): FetchResponseInput | null {
  if (!services.quotas.isActive || followerOf(request) !== null) return null
  const throttleTimeMs = services.quotas.record(
    'consumer_byte_rate',
    { user: session.principal.name, clientId },
    0,
  )
  if (throttleTimeMs === 0) return null
  // An existing session continues with its next epoch. A throttled fetch does not create a new session.
  const sessionId =
    request.sessionEpoch > 0 ? services.fetchSessions.plan(request, version).sessionId : NO_SESSION_ID
  return { throttleTimeMs, errorCode: 0, sessionId, responses: [] }
}

/**
 * The result of one read, with its pooled buffers. The buffers are released after the response is sent. If no response
 * is sent, they are released immediately.
 */
interface FetchAttempt {
  readonly results: readonly TargetResult[]
  readonly lease: BufferLease
  /** Null for a consumer. */
  readonly followerId: number | null
}

function attemptFetch(
  request: FetchRequest,
  plan: FetchPlan,
  { services, version, buffers, session, clientId }: RequestContext<BrokerServices>,
  { isFirst }: { readonly isFirst: boolean } = { isFirst: false },
): FetchAttempt {
  const lease = buffers.lease()
  const follower = followerOf(request)
  const quotaBytes =
    follower === null && services.quotas.isActive
      ? services.quotas.maxFetchBytes({ user: session.principal.name, clientId })
      : Number.POSITIVE_INFINITY
  const results = readTargets(
    plan,
    {
      maxBytes: Math.min(
        request.maxBytes,
        quotaBytes,
        services.configs.broker.fetchMaxBytes,
        Math.max(0, MAX_UNSENT_FETCH_BYTES - buffers.leasedBytes),
      ),
      isolation: isolationOf(request),
      follower: isFirst ? follower : null,
      rack: follower === null ? rackOf(request, services) : null,
      mayReadFollower: follower === null && version >= FIRST_VERSION_WITH_FOLLOWER_FETCH,
      allocate: lease.take,
      session,
      isFromFollower: follower !== null,
    },
    services,
  )
  return {
    results:
      version < FIRST_VERSION_WITH_ZSTD
        ? results.map((result) => convertForOldClient(result, version))
        : results,
    lease,
    followerId: follower?.brokerId ?? null,
  }
}

/** The follower that sent the request, or null for a consumer. */
export function followerOf({ replicaId, replicaState }: FetchRequest) {
  const brokerId = replicaState.replicaId >= 0 ? replicaState.replicaId : replicaId
  return brokerId < 0 ? null : { brokerId, brokerEpoch: replicaState.replicaEpoch }
}

/** The rack of a consumer, if the broker selects replicas by rack; otherwise null. */
function rackOf({ rackId }: FetchRequest, { configs }: BrokerServices): string | null {
  return rackId !== '' && configs.broker.isReplicaSelectorRackAware ? rackId : null
}

function isolationOf(request: FetchRequest): IsolationLevel {
  if (followerOf(request) !== null) return 'logEnd'
  return request.isolationLevel === READ_COMMITTED ? 'readCommitted' : 'readUncommitted'
}

/**
 * Returns true if the broker can respond immediately: after an error, if the maximum wait time is 0, or when the
 * requested number of bytes is available.
 */
function canRespond(request: FetchRequest, results: readonly TargetResult[]): boolean {
  if (request.maxWaitMs <= 0 || results.length === 0) return true
  if (
    results.some(
      ({ partitionResponse }) => partitionResponse.errorCode !== 0 || isRedirect(partitionResponse),
    )
  )
    return true
  return bytesOf(results) >= request.minBytes
}

function bytesOf(results: readonly TargetResult[]): number {
  return results.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0)
}

/**
 * Returns a function that estimates how many bytes have become readable at this isolation level since this call. A long
 * poll uses it to avoid reading the log before `minBytes` are available.
 */
function trackAppendedBytes(partitions: readonly Partition[], isolation: IsolationLevel): () => number {
  const before = partitions.map((partition) => ({
    sizeBytes: partition.log.sizeBytes,
    visibleEnd: partition.visibleEnd(isolation),
    // Records above the high watermark or the last stable offset have an unknown size. When they become visible, only a
    // read can measure them.
    hasHidden: partition.visibleEnd(isolation) < partition.log.logEndOffset,
  }))
  return () => {
    let bytes = 0
    partitions.forEach((partition, index) => {
      const previous = before[index]
      if (previous === undefined || partition.visibleEnd(isolation) <= previous.visibleEnd) return
      bytes += previous.hasHidden
        ? Number.POSITIVE_INFINITY
        : Math.max(1, partition.log.sizeBytes - previous.sizeBytes)
    })
    return bytes
  }
}

/** Returns a function that checks whether a partition has a new leader epoch since this call. */
function trackLeadership(partitions: readonly Partition[]): () => boolean {
  const before = partitions.map(({ leaderEpoch }) => leaderEpoch)
  return () => partitions.some(({ leaderEpoch }, index) => leaderEpoch !== before[index])
}

function respond(
  plan: FetchPlan,
  { results, lease, followerId }: FetchAttempt,
  { services, onSent, session }: RequestContext<BrokerServices>,
): FetchResponseInput {
  onSent(lease.release)
  const { metrics, leaderQuota } = services.replicas
  for (const { partition, sizeBytes, partitionResponse } of results) {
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
    responses: groupResponses(plan, results),
    nodeEndpoints: endpointsOf(results, services, session),
  }
}

/** Converts the result for requests before v10. */
function convertForOldClient(result: TargetResult, version: number): TargetResult {
  const { partitionResponse, partition } = result
  if (partition?.log.config.compressionType === 'zstd') {
    const unsupported = { errorCode: errorCode('UNSUPPORTED_COMPRESSION_TYPE'), records: Buffer.alloc(0) }
    return { ...result, partitionResponse: { ...partitionResponse, ...unsupported }, sizeBytes: 0 }
  }
  if (
    version >= FIRST_VERSION_WITH_STORAGE_ERROR ||
    partitionResponse.errorCode !== errorCode('KAFKA_STORAGE_ERROR')
  )
    return result
  return {
    ...result,
    partitionResponse: { ...partitionResponse, errorCode: errorCode('NOT_LEADER_OR_FOLLOWER') },
  }
}
