/**
 * Sends Fetch requests to partition leaders on dedicated connections.
 *
 * The client opens several fetch connections to each broker, and sends only one fetch at a time on each, so that a long
 * poll does not delay other fetches. Cancelling a fetch closes its connection. If the connection stayed open, the next
 * fetch would have to wait for the cancelled long poll.
 */

import { type FetchResponse, fetch } from '../protocol/generated/fetch.ts'
import { KafkaError } from '../protocol/index.ts'
import type { CallScope } from './call-scope.ts'
import type { ClientCore } from './client-core.ts'
import type { FetchedPartition, Isolation, TopicPartition } from './client-types.ts'
import { SHARED_CONNECTION } from './connection-pool.ts'
import { errorFromCode, throwIfError } from './failures.ts'
import { groupByTopic } from './send-items.ts'

/** Maximum number of concurrent fetches per broker. Further fetches are queued. */
const MAX_FETCHES_PER_BROKER = 16
/** Maximum number of queued fetches per broker. */
const MAX_WAITING_FETCHES = 256

/** Last Fetch version that identifies topics by name; later versions use topic ids. */
const LAST_VERSION_BY_NAME = 12
const READ_COMMITTED = 1

/** The partitions and limits of a fetch. */
export interface FetchQuery {
  readonly broker: number
  readonly partitions: readonly (TopicPartition & {
    readonly fetchOffset: number
    /** The caller needs no record from this offset on. Kafka has no such field, so only a wrapper of the client can use it. */
    readonly endOffset?: number
    readonly maxBytes: number
    readonly leaderEpoch?: number
    /** The expected topic id. Default: the id in the cached metadata. */
    readonly topicId?: string | null
  })[]
  /** Maximum time that the broker waits for `minBytes`. */
  readonly maxWaitMs: number
  readonly minBytes: number
  readonly maxBytes: number
  readonly isolation: Isolation
  /** If true, the fetch saves the round trips of a new connection, but delays the client's other requests to its broker. */
  readonly sharesConnection?: boolean | undefined
  /**
   * If true, the fetch follows the other such fetches of its broker on one connection, without waiting for their responses. That
   * keeps a slow link full. A fetch that is cancelled or times out closes the connection, and the others fail with it.
   */
  readonly isPipelined?: boolean | undefined
}

interface FetchSlots {
  readonly usedSlots: Set<number>
  readonly waitingFetches: (() => void)[]
}

/** The fetch connections of one client. */
export class FetchConnections {
  readonly #core: ClientCore
  readonly #slotsByBroker = new Map<number, FetchSlots>()

  constructor(core: ClientCore) {
    this.#core = core
  }

  /**
   * Sends one fetch. Partition errors are returned in the result. Rejects only if the whole request fails.
   */
  async fetch(query: FetchQuery, scope: CallScope): Promise<FetchedPartition[]> {
    if (query.sharesConnection)
      return sendFetch(this.#core, query, { scope, connectionName: SHARED_CONNECTION })
    if (query.isPipelined) return this.#fetchOn(`fetches-of-${query.broker}`, query, scope)
    const slots = this.#getOrCreateSlots(query.broker)
    const slot = await this.#acquireSlot(slots, scope)
    try {
      return await this.#fetchOn(`fetch-of-${query.broker}-${slot}`, query, scope)
    } finally {
      slots.usedSlots.delete(slot)
      slots.waitingFetches.shift()?.()
    }
  }

  async #fetchOn(connectionName: string, query: FetchQuery, scope: CallScope): Promise<FetchedPartition[]> {
    try {
      return await sendFetch(this.#core, query, { scope, connectionName })
    } catch (error) {
      // Close the connection, because this fetch is still pending on the broker and would delay the next fetch.
      if (scope.signal.aborted || scope.remainingMs <= 0) this.#core.pool.closeByName(connectionName)
      throw error
    }
  }

  #getOrCreateSlots(broker: number): FetchSlots {
    let slots = this.#slotsByBroker.get(broker)
    if (slots === undefined) {
      slots = { usedSlots: new Set(), waitingFetches: [] }
      this.#slotsByBroker.set(broker, slots)
    }
    return slots
  }

  async #acquireSlot(slots: FetchSlots, scope: CallScope): Promise<number> {
    while (slots.usedSlots.size >= MAX_FETCHES_PER_BROKER) {
      if (slots.waitingFetches.length >= MAX_WAITING_FETCHES) {
        throw new KafkaError('NETWORK_EXCEPTION', 'Too many fetches are queued for one broker')
      }
      const freeSlot = Promise.withResolvers<void>()
      slots.waitingFetches.push(freeSlot.resolve)
      try {
        await scope.race(freeSlot.promise, 'Waiting for a fetch connection')
      } catch (error) {
        const index = slots.waitingFetches.indexOf(freeSlot.resolve)
        if (index >= 0) slots.waitingFetches.splice(index, 1)
        else slots.waitingFetches.shift()?.() // a free slot was already offered to this fetch, so offer it to the next waiting fetch
        throw error
      }
    }
    let slot = 0
    while (slots.usedSlots.has(slot)) slot += 1
    slots.usedSlots.add(slot)
    return slot
  }
}

/** Sends one fetch on the connection with this name. */
export async function sendFetch(
  core: ClientCore,
  query: FetchQuery,
  options: { readonly scope: CallScope; readonly connectionName: string },
): Promise<FetchedPartition[]> {
  const topics = groupByTopic(query.partitions)
  const idByName = new Map(topics.map(([name]) => [name, core.peekTopic(name)?.topicId ?? null]))
  for (const { topic, topicId } of query.partitions) {
    if (typeof topicId === 'string') idByName.set(topic, topicId)
  }
  const hasAllIds = [...idByName.values()].every((id) => id !== null)
  const response = await core.request(
    fetch,
    (version) => ({
      maxWaitMs: query.maxWaitMs,
      minBytes: query.minBytes,
      maxBytes: query.maxBytes,
      isolationLevel: query.isolation === 'readCommitted' ? READ_COMMITTED : 0,
      sessionId: 0,
      sessionEpoch: -1,
      topics: topics.map(([name, partitions]) => ({
        topic: version <= LAST_VERSION_BY_NAME ? name : '',
        ...(version > LAST_VERSION_BY_NAME ? { topicId: idByName.get(name) ?? undefined } : {}),
        partitions: partitions.map(({ partition, fetchOffset, maxBytes, leaderEpoch }) => ({
          partition,
          fetchOffset,
          partitionMaxBytes: maxBytes,
          currentLeaderEpoch: leaderEpoch ?? -1,
        })),
      })),
    }),
    {
      broker: query.broker,
      scope: options.scope,
      connectionName: options.connectionName,
      waitMs: query.maxWaitMs,
      ...(hasAllIds ? {} : { maxVersion: LAST_VERSION_BY_NAME }),
    },
  )
  throwIfError(response.errorCode)
  const nameById = new Map([...idByName].map(([name, id]) => [id, name]))
  return toFetchedPartitions(response, (topic) =>
    topic.topic !== '' ? topic.topic : nameById.get(topic.topicId),
  )
}

const NO_RECORDS = Buffer.alloc(0)

function toFetchedPartitions(
  response: FetchResponse,
  resolveTopicName: (topic: FetchResponse['responses'][number]) => string | undefined,
): FetchedPartition[] {
  const fetchedPartitions: FetchedPartition[] = []
  for (const topic of response.responses) {
    const name = resolveTopicName(topic)
    if (name === undefined) continue // skip topics that were not requested
    for (const partitionData of topic.partitions) {
      fetchedPartitions.push({
        topic: name,
        partition: partitionData.partitionIndex,
        error: errorFromCode(partitionData.errorCode, null, 'Read'),
        highWatermark: partitionData.highWatermark,
        lastStableOffset: partitionData.lastStableOffset,
        logStartOffset: partitionData.logStartOffset,
        abortedTransactions: partitionData.abortedTransactions ?? [],
        records: partitionData.records ?? NO_RECORDS,
      })
    }
  }
  return fetchedPartitions
}
