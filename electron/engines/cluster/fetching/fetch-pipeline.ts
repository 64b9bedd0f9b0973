/**
 * Puts the fetches of single partitions into requests, also those of different reads and topics. The requests to a broker follow
 * each other on one connection without waiting. So the link stays full while a response is decoded, and no login is repeated.
 */

import { type Clock, MIB, partitionKey } from '#broker/base'
import type { FetchedPartition, FetchQuery, RecordSource } from '#broker/client'
import { KafkaError } from '#broker/protocol'
import type { LinkShare } from './link-share.ts'

/** A response is decoded only when it is whole, so a request ends with the partition that reaches one of these. */
const REQUEST_LIMITS = { expectedBytes: MIB, partitionCount: 1_000 }
/** Limits a response whose size was misjudged. */
const MAX_RESPONSE_BYTES = 4 * MIB
/** For each broker. The bytes fill a link of 800 Mbit/s at 80 ms. */
const OPEN_LIMITS = { expectedBytes: 8 * MIB, requestCount: 16 }
/** A request that nobody waits for may take this long. After that, a new connection is faster than the rest of the old one. */
const ABANDON_AFTER_MS = 1_000

export type FetchTarget = FetchQuery['partitions'][number]

export interface PartitionFetch {
  readonly broker: number
  readonly target: FetchTarget
  readonly isolation: FetchQuery['isolation']
  readonly expectedBytes: number
  /** True to be the first partition of a request. Only that one gets a batch that is larger than its `maxBytes`. */
  readonly isFirst?: boolean
  /** True to go before the fetches that have not been sent yet. */
  readonly isUrgent?: boolean
  readonly maxWaitMs: number
  readonly timeoutMs: number
  readonly signal: AbortSignal
}

interface Waiter {
  readonly fetch: PartitionFetch
  readonly result: PromiseWithResolvers<FetchedPartition | null>
  /** Set while its request is open. */
  onAbort?: (() => void) | undefined
}

interface BrokerQueue {
  /** A read has at most one entry for each of its open partitions. */
  waiters: Waiter[]
  openCount: number
  openBytes: number
  /** A broker that throttles makes each request wait, so the last of many would time out. */
  isThrottled: boolean
  abandonedCount: number
}

export class FetchPipeline {
  readonly #client: Pick<RecordSource, 'fetchBatches'>
  readonly #clock: Clock
  readonly #findLeader: () => LinkShare | null
  readonly #queues = new Map<number, BrokerQueue>()
  #isDue = false

  /** `findLeader` returns the link of another connection to whose search the requests must yield. */
  constructor(
    client: Pick<RecordSource, 'fetchBatches'>,
    clock: Clock,
    findLeader: () => LinkShare | null = () => null,
  ) {
    this.#findLeader = findLeader
    this.#client = client
    this.#clock = clock
  }

  /** Returns null if the broker throttles the client. @throws KafkaError if the whole request fails. */
  fetch(fetch: PartitionFetch): Promise<FetchedPartition | null> {
    const { broker, signal } = fetch
    if (signal.aborted) return Promise.reject(signal.reason)
    const queue = this.#queues.get(broker) ?? {
      waiters: [],
      openCount: 0,
      openBytes: 0,
      isThrottled: false,
      abandonedCount: 0,
    }
    this.#queues.set(broker, queue)
    const waiter: Waiter = { fetch, result: Promise.withResolvers() }
    const onAbort = () => {
      waiter.result.reject(signal.reason)
      waiter.onAbort?.()
    }
    signal.addEventListener('abort', onAbort, { once: true })
    const index = fetch.isUrgent ? queue.waiters.findIndex((other) => !other.fetch.isUrgent) : -1
    queue.waiters.splice(index < 0 ? queue.waiters.length : index, 0, waiter)
    this.#sendSoon()
    return waiter.result.promise.finally(() => signal.removeEventListener('abort', onAbort))
  }

  /** Waits for the other fetches of this turn of the event loop. */
  #sendSoon(): void {
    if (this.#isDue) return
    this.#isDue = true
    setImmediate(() => {
      this.#isDue = false
      for (const queue of this.#queues.values()) {
        const maxCount = queue.isThrottled ? 1 : OPEN_LIMITS.requestCount
        queue.waiters = queue.waiters.filter(isWanted)
        while (
          queue.waiters.length > 0 &&
          queue.openCount < maxCount &&
          queue.openBytes < OPEN_LIMITS.expectedBytes
        )
          void this.#send(queue, takeRequest(queue))
      }
    })
  }

  async #send(queue: BrokerQueue, waiters: readonly Waiter[]): Promise<void> {
    const fetches = waiters.map(({ fetch }) => fetch)
    const [first] = fetches
    if (first === undefined) return
    const expectedBytes = fetches.reduce((sum, fetch) => sum + fetch.expectedBytes, 0)
    const { abandonedCount } = queue
    const controller = new AbortController()
    let cancelTimer = () => {}
    let wantedCount = waiters.length
    const onAbort = () => {
      wantedCount -= 1
      if (wantedCount > 0) return
      cancelTimer = this.#clock.after(ABANDON_AFTER_MS, () => {
        queue.abandonedCount += 1
        controller.abort()
      })
    }
    for (const waiter of waiters) waiter.onAbort = onAbort
    queue.openCount += 1
    queue.openBytes += expectedBytes
    const request = () =>
      this.#client.fetchBatches({
        broker: first.broker,
        isolation: first.isolation,
        partitions: fetches.map(({ target }) => target),
        maxWaitMs: Math.max(...fetches.map(({ maxWaitMs }) => maxWaitMs)),
        minBytes: 1,
        maxBytes: MAX_RESPONSE_BYTES,
        isPipelined: true,
        // The broker answers the earlier requests first. If it is away, the first of them closes the connection.
        timeoutMs: first.timeoutMs * queue.openCount,
        signal: controller.signal,
      })
    try {
      const responses = await (this.#findLeader()?.send(
        () => ({ expectedBytes, result: request() }),
        false,
      ) ?? request())
      queue.isThrottled = responses.length === 0
      const responseByPartition = new Map(responses.map((response) => [partitionKey(response), response]))
      for (const { fetch, result } of waiters) {
        const response = responseByPartition.get(partitionKey(fetch.target))
        if (response !== undefined || queue.isThrottled) result.resolve(response ?? null)
        else
          result.reject(
            new KafkaError('UNKNOWN_SERVER_ERROR', 'The response of the leader lacks the partition'),
          )
      }
    } catch (error) {
      // This class has closed the connection, so it is no failure of the broker.
      if (queue.abandonedCount > abandonedCount) queue.waiters.push(...waiters)
      else for (const { result } of waiters) result.reject(error)
    } finally {
      cancelTimer()
      for (const waiter of waiters) waiter.onAbort = undefined
      queue.openCount -= 1
      queue.openBytes -= expectedBytes
      this.#sendSoon()
    }
  }
}

const isWanted = ({ fetch }: Waiter) => !fetch.signal.aborted

/** A request has one isolation level, each partition once, and one id for each topic name. */
function takeRequest(queue: BrokerQueue): Waiter[] {
  const taken = new Map<string, Waiter>()
  const topicIds = new Map<string, FetchTarget['topicId']>()
  const isolation = queue.waiters[0]?.fetch.isolation
  let expectedBytes = 0
  queue.waiters = queue.waiters.filter((waiter) => {
    const { fetch } = waiter
    const { topic, topicId } = fetch.target
    const isLeft =
      expectedBytes >= REQUEST_LIMITS.expectedBytes ||
      taken.size >= REQUEST_LIMITS.partitionCount ||
      fetch.isolation !== isolation ||
      (fetch.isFirst === true && taken.size > 0) ||
      (topicIds.has(topic) && topicIds.get(topic) !== topicId) ||
      taken.has(partitionKey(fetch.target))
    if (isLeft) return true
    taken.set(partitionKey(fetch.target), waiter)
    topicIds.set(topic, topicId)
    expectedBytes += fetch.expectedBytes
    return false
  })
  return [...taken.values()]
}
