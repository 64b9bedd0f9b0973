/**
 * Fetch sessions (KIP-227). The broker caches which partitions a client fetches, so that requests and
 * responses contain only changes. The number of sessions is limited. If the cache is full, a new session can evict the
 * least recently used session.
 */
import { assert, type Clock, MINUTE_MS, type Random } from '../../../base/index.ts'
import type { FetchRequest, FetchRequestPartition } from '../../../protocol/generated/fetch.ts'
import { KafkaError, type Uuid } from '../../../protocol/index.ts'
import { IdlePartitions } from './idle-partitions.ts'

/** Maximum number of partitions per session. The broker creates no session for a request with more partitions. */
export const MAX_SESSION_PARTITIONS = 100_000

/** A session can be evicted only after it has been idle for this long. */
const EVICTABLE_AFTER_MS = 2 * MINUTE_MS

/** Special session epochs in requests: 0 creates a session, and -1 closes it. */
const INITIAL_EPOCH = 0
const FINAL_EPOCH = -1

/** The session id if there is no session. */
export const NO_SESSION_ID = 0

const FIRST_VERSION_WITH_SESSIONS = 7
const FIRST_VERSION_WITH_TOPIC_IDS = 13

/** One partition of a fetch, with the offsets and the error code that the last response reported for it. */
export interface FetchPartition {
  /** The topic name in the request. It is empty from v13 onwards. */
  readonly topic: string
  readonly topicId: Uuid
  /** The name that the topic id had at an earlier fetch of the session. */
  knownName?: string
  request: FetchRequestPartition
  lastHighWatermark: number
  lastLogStartOffset: number
  lastErrorCode: number
}

/** The partitions to read for one request, and its session. */
export interface FetchPlan {
  readonly sessionId: number
  /** True if the response contains only changed partitions. */
  readonly isIncremental: boolean
  /** In read order, without the idle partitions. */
  readonly fetchPartitions: Iterable<FetchPartition>
  /** Null without a session. */
  readonly idlePartitions: IdlePartitions<FetchPartition> | null
  /**
   * Moves a partition to the end of the session's read order. If not all partitions fit in a response, the next
   * response starts with those that were left out.
   */
  readonly moveToEnd: (fetchPartition: FetchPartition) => void
}

class FetchSession {
  readonly id: number
  readonly usesTopicIds: boolean
  readonly fetchPartitions = new Map<string, FetchPartition>()
  readonly activePartitions = new Set<FetchPartition>()
  readonly idlePartitions = new IdlePartitions(this.activePartitions)
  nextEpoch = 1
  lastUsedMs: number

  constructor(id: number, usesTopicIds: boolean, nowMs: number) {
    this.id = id
    this.usesTopicIds = usesTopicIds
    this.lastUsedMs = nowMs
  }

  /** Adds, changes and removes partitions as the request specifies. */
  update(request: FetchRequest): void {
    for (const fetchPartition of requestedPartitions(request)) {
      const key = partitionKey(fetchPartition, fetchPartition.request.partition)
      const entry = this.fetchPartitions.get(key) ?? fetchPartition
      entry.request = fetchPartition.request
      this.fetchPartitions.set(key, entry)
      this.idlePartitions.resume(entry)
      this.activePartitions.add(entry)
    }
    for (const topic of request.sessionEpoch === INITIAL_EPOCH ? [] : request.forgottenTopicsData) {
      for (const partition of topic.partitions) this.#remove(partitionKey(topic, partition))
    }
    this.idlePartitions.beginFetch(request.replicaState.replicaEpoch, this.lastUsedMs)
  }

  moveToEnd(fetchPartition: FetchPartition): void {
    if (this.activePartitions.delete(fetchPartition)) this.activePartitions.add(fetchPartition)
  }

  #remove(key: string): void {
    const entry = this.fetchPartitions.get(key)
    if (entry === undefined) return
    this.idlePartitions.resume(entry)
    this.activePartitions.delete(entry)
    this.fetchPartitions.delete(key)
  }
}

/** The fetch sessions of one broker. */
export class FetchSessionCache {
  readonly #clock: Clock
  readonly #random: Random
  readonly #maxSessions: number
  readonly #sessions = new Map<number, FetchSession>()

  /** @param maxSessions The value of `max.incremental.fetch.session.cache.slots`. 0 disables sessions. */
  constructor(runtime: { readonly clock: Clock; readonly random: Random }, maxSessions: number) {
    this.#maxSessions = maxSessions
    this.#clock = runtime.clock
    this.#random = runtime.random
  }

  get count(): number {
    return this.#sessions.size
  }

  /** Returns the partitions of a session, or none if it does not exist. */
  partitionsOf(sessionId: number): FetchPartition[] {
    return [...(this.#sessions.get(sessionId)?.fetchPartitions.values() ?? [])]
  }

  /**
   * Applies the request to its session and returns the partitions to read.
   * @throws KafkaError FETCH_SESSION_ID_NOT_FOUND, INVALID_FETCH_SESSION_EPOCH, FETCH_SESSION_TOPIC_ID_ERROR.
   */
  plan(request: FetchRequest, version: number): FetchPlan {
    const { sessionId, sessionEpoch } = request
    if (version < FIRST_VERSION_WITH_SESSIONS || sessionEpoch === FINAL_EPOCH) {
      if (sessionId !== NO_SESSION_ID) this.#sessions.delete(sessionId)
      return planWithoutSession(request)
    }
    if (sessionEpoch === INITIAL_EPOCH) {
      if (sessionId !== NO_SESSION_ID) this.#sessions.delete(sessionId)
      return this.#createSession(request, version >= FIRST_VERSION_WITH_TOPIC_IDS)
    }
    return this.#continueSession(request, version >= FIRST_VERSION_WITH_TOPIC_IDS)
  }

  #createSession(request: FetchRequest, usesTopicIds: boolean): FetchPlan {
    if (!this.#ensureFreeSlot()) return planWithoutSession(request)
    const session = new FetchSession(this.#newId(), usesTopicIds, this.#clock.monotonicMs())
    session.update(request)
    if (session.fetchPartitions.size > MAX_SESSION_PARTITIONS) return planWithoutSession(request)
    this.#sessions.set(session.id, session)
    return planWithSession(session, false)
  }

  #continueSession(request: FetchRequest, usesTopicIds: boolean): FetchPlan {
    const session = this.#sessions.get(request.sessionId)
    if (session === undefined) throw new KafkaError('FETCH_SESSION_ID_NOT_FOUND')
    if (request.sessionEpoch !== session.nextEpoch) throw new KafkaError('INVALID_FETCH_SESSION_EPOCH')
    if (session.usesTopicIds !== usesTopicIds) throw new KafkaError('FETCH_SESSION_TOPIC_ID_ERROR')
    session.nextEpoch = session.nextEpoch === MAX_EPOCH ? 1 : session.nextEpoch + 1
    session.lastUsedMs = this.#clock.monotonicMs()
    this.#sessions.delete(session.id)
    this.#sessions.set(session.id, session) // Re-inserting the session keeps the map in least-recently-used order.
    session.update(request)
    if (session.fetchPartitions.size > MAX_SESSION_PARTITIONS) {
      this.#sessions.delete(session.id)
      throw new KafkaError('FETCH_SESSION_ID_NOT_FOUND', 'The session has too many partitions')
    }
    if (session.fetchPartitions.size > 0) return planWithSession(session, true)
    this.#sessions.delete(session.id)
    return planWithoutSession(request)
  }

  #ensureFreeSlot(): boolean {
    if (this.#sessions.size < this.#maxSessions) return true
    if (this.#maxSessions === 0) return false
    const leastRecentlyUsed = this.#sessions.values().next().value
    assert(leastRecentlyUsed !== undefined, 'a full cache must contain at least one session')
    if (this.#clock.monotonicMs() - leastRecentlyUsed.lastUsedMs < EVICTABLE_AFTER_MS) return false
    this.#sessions.delete(leastRecentlyUsed.id)
    return true
  }

  #newId(): number {
    for (;;) {
      const id = 1 + this.#random.below(MAX_EPOCH - 1)
      if (!this.#sessions.has(id)) return id
    }
  }
}

const MAX_EPOCH = 0x7fff_ffff

function planWithoutSession(request: FetchRequest): FetchPlan {
  return {
    sessionId: NO_SESSION_ID,
    isIncremental: false,
    fetchPartitions: withoutRepeats(requestedPartitions(request)),
    idlePartitions: null,
    moveToEnd: () => {},
  }
}

function planWithSession(session: FetchSession, isIncremental: boolean): FetchPlan {
  return {
    sessionId: session.id,
    isIncremental,
    fetchPartitions: session.activePartitions,
    idlePartitions: session.idlePartitions,
    moveToEnd: (fetchPartition) => session.moveToEnd(fetchPartition),
  }
}

function requestedPartitions(request: FetchRequest): FetchPartition[] {
  const fetchPartitions: FetchPartition[] = []
  for (const { topic, topicId, partitions } of request.topics) {
    for (const partition of partitions)
      fetchPartitions.push({
        topic,
        topicId,
        request: partition,
        lastHighWatermark: -1,
        lastLogStartOffset: -1,
        lastErrorCode: 0,
      })
  }
  return fetchPartitions
}

/** If a request repeats a partition, its last entry counts. */
function withoutRepeats(fetchPartitions: readonly FetchPartition[]): readonly FetchPartition[] {
  if (fetchPartitions.length < 2) return fetchPartitions
  return [
    ...new Map(fetchPartitions.map((each) => [partitionKey(each, each.request.partition), each])).values(),
  ]
}

function partitionKey(topic: { readonly topic: string; readonly topicId: Uuid }, partition: number): string {
  return `${topic.topic}/${topic.topicId}/${partition}`
}
