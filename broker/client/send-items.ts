import { partitionKey } from '../base/index.ts'
import { KafkaError } from '../protocol/index.ts'
import type { CallScope } from './call-scope.ts'
import type { ClientCore } from './client-core.ts'
import { COORDINATOR_ERRORS, isKafkaError, showsStaleMetadata } from './failures.ts'
import { maxAttemptsForError, mayRepeat, waitBeforeRetry } from './retry.ts'

/**
 * The maximum age of metadata that names a leader that does not answer. The cluster can elect another leader at any time, and a
 * follower that has left the ISR would give an end offset that is too low.
 */
export const MAX_TROUBLED_AGE_MS = 1_000

/** How to route and send a list of items, such as partitions or group ids. */
export interface ItemHandlers<Item, Value> {
  /**
   * Returns the id of the target broker for each item, or an error if the item cannot be routed. If this function
   * rejects, the whole call fails.
   */
  readonly route: (items: readonly Item[]) => Promise<ReadonlyMap<Item, number | KafkaError>>
  /** Sends one request. An item that is missing from the returned map is treated as failed. */
  readonly sendRequest: (
    brokerId: number,
    items: readonly Item[],
  ) => Promise<ReadonlyMap<Item, Value | KafkaError>>
  /** Called for retriable errors, so that the handler can invalidate cached metadata. */
  readonly onFailure: (item: Item, error: KafkaError) => void
}

/**
 * Sends each item to its broker, with one request per broker, all in parallel. Retries temporary errors until the call
 * times out. The result contains a value or an error for each item, in the order of `items`. The whole call rejects
 * only if `route` rejects or the scope's signal aborts.
 */
export async function sendItems<Item, Value>(
  core: ClientCore,
  scope: CallScope,
  options: { readonly items: readonly Item[]; readonly handlers: ItemHandlers<Item, Value> },
): Promise<Map<Item, Value | KafkaError>> {
  const { items, handlers } = options
  const outcomeByItem = new Map<Item, Value | KafkaError>()
  let remainingItems = items
  for (let attempt = 0; remainingItems.length > 0; attempt += 1) {
    const outcomes = await sendOnce(scope, remainingItems, handlers)
    const failures: { item: Item; error: KafkaError }[] = []
    for (const [item, outcome] of outcomes) {
      outcomeByItem.set(item, outcome)
      if (outcome instanceof KafkaError && attempt + 1 < maxAttemptsForError(outcome)) {
        if (mayRepeat(scope, outcome)) failures.push({ item, error: outcome })
        handlers.onFailure(item, outcome)
      }
    }
    const [firstFailure] = failures
    if (firstFailure === undefined) break
    if (!(await waitBeforeRetry(core.runtime, scope, { error: firstFailure.error, attempt }))) break
    remainingItems = failures.map(({ item }) => item)
  }
  return new Map(items.map((item) => [item, outcomeByItem.get(item) as Value | KafkaError])) // every item has a result
}

async function sendOnce<Item, Value>(
  scope: CallScope,
  items: readonly Item[],
  handlers: ItemHandlers<Item, Value>,
): Promise<Map<Item, Value | KafkaError>> {
  const missingResult = missingResultError()
  const outcomes = new Map<Item, Value | KafkaError>(items.map((item) => [item, missingResult]))
  const itemsByBroker = new Map<number, Item[]>()
  for (const [item, brokerIdOrError] of await handlers.route(items)) {
    if (brokerIdOrError instanceof KafkaError) outcomes.set(item, brokerIdOrError)
    else if (itemsByBroker.has(brokerIdOrError)) itemsByBroker.get(brokerIdOrError)?.push(item)
    else itemsByBroker.set(brokerIdOrError, [item])
  }
  await Promise.all(
    [...itemsByBroker].map(async ([brokerId, brokerItems]) => {
      try {
        for (const [item, outcome] of await handlers.sendRequest(brokerId, brokerItems))
          outcomes.set(item, outcome)
      } catch (error) {
        scope.signal.throwIfAborted()
        if (!(error instanceof KafkaError)) throw error
        for (const item of brokerItems) outcomes.set(item, error)
      }
    }),
  )
  return outcomes
}

/** Returns handlers for `sendItems` that route each partition to its leader. */
export function leaderHandlers<Item extends { readonly topic: string; readonly partition: number }, Value>(
  core: ClientCore,
  scope: CallScope,
  sendRequest: ItemHandlers<Item, Value>['sendRequest'],
): ItemHandlers<Item, Value> {
  return {
    async route(items) {
      const topicNames = [...new Set(items.map(({ topic }) => topic))]
      const hasTroubledLeader = ({ topic, partition }: Item) =>
        core.monitor?.troubleOf(core.peekTopic(topic)?.partitions[partition]?.leaderId ?? -1) !== undefined
      const mayHaveMoved = core.monitor?.states.troubles.length && items.some(hasTroubledLeader)
      const query = { topics: topicNames, ...(mayHaveMoved && { maxAgeMs: MAX_TROUBLED_AGE_MS }) }
      const { topics } = await core.metadata(query, scope)
      return new Map<Item, number | KafkaError>(
        items.map((item) => {
          const topic = topics.get(item.topic)
          const partition = topic?.partitions[item.partition]
          if (topic?.error) return [item, topic.error]
          if (partition === undefined) return [item, missingPartitionError(item)]
          if (partition.leaderId < 0) return [item, new KafkaError('LEADER_NOT_AVAILABLE')]
          return [item, partition.leaderId]
        }),
      )
    },
    sendRequest,
    onFailure: (_item, error) => {
      if (showsStaleMetadata(error)) core.invalidateMetadata()
    },
  }
}

/** Returns handlers for `sendItems` that route each group to its coordinator. */
export function coordinatorHandlers<Value>(
  core: ClientCore,
  scope: CallScope,
  sendRequest: ItemHandlers<string, Value>['sendRequest'],
): ItemHandlers<string, Value> {
  return {
    route: (groupIds) => core.coordinators.find(groupIds, scope),
    sendRequest,
    onFailure: (groupId, error) => {
      if (isKafkaError(error, COORDINATOR_ERRORS)) core.coordinators.invalidate(groupId)
    },
  }
}

/** The error of an item that the broker left out of its response. */
export function missingResultError(): KafkaError {
  return new KafkaError('UNKNOWN_SERVER_ERROR', "The broker's response has no result for this item")
}

function missingPartitionError(item: { readonly topic: string; readonly partition: number }): KafkaError {
  return new KafkaError(
    'UNKNOWN_TOPIC_OR_PARTITION',
    `Partition ${item.topic}-${item.partition} does not exist`,
  )
}

/** Groups items by topic, as required by most requests. Topics keep the order in which they first occur. */
export function groupByTopic<Item extends { readonly topic: string }>(
  items: readonly Item[],
): [string, Item[]][] {
  return [...Map.groupBy(items, ({ topic }) => topic)]
}

/** Returns the partition results of a response by their `partitionKey`. */
export function indexByPartition<Result extends { readonly partitionIndex: number }>(
  topics: readonly { readonly name: string; readonly partitions: readonly Result[] }[],
): Map<string, Result> {
  const results = new Map<string, Result>()
  for (const { name, partitions } of topics)
    for (const result of partitions)
      results.set(partitionKey({ topic: name, partition: result.partitionIndex }), result)
  return results
}
