/**
 * Sends requests to the share coordinators, on this broker or on other brokers. The client batches requests to the same
 * broker, and retries while a coordinator is moving to another broker. To preserve order, at most one request is in
 * flight per broker, group and API.
 */
import type { Clock } from '../../base/index.ts'
import { type ErrorName, KafkaError } from '../../protocol/index.ts'
import type { BrokerChannels } from '../net/broker-channels.ts'
import {
  MAX_PARTITIONS_PER_PERSIST,
  MAX_PENDING_PERSIST_REQUESTS,
  MAX_PERSIST_ATTEMPTS,
  MAX_PERSIST_BACKOFF_MS,
  MAX_PERSIST_RANGES,
  PERSIST_BACKOFF_MS,
  PERSIST_TIMEOUT_MS,
} from './limits.ts'
import { STATE_RPCS, type StateRpc, type StateRpcItem } from './state-rpcs.ts'
import {
  NO_EPOCH,
  type SharePartitionKey,
  type ShareStateStore,
  type StateChange,
  type StateSummary,
  type StoredState,
  toCoordinatorKey,
} from './state-store.ts'

/** Dependencies of the client. */
export interface ShareStateClientOptions {
  readonly brokerId: number
  readonly clock: Clock
  readonly channels: BrokerChannels
  /** The coordinator on this broker. */
  readonly localCoordinator: ShareStateStore
  /** Returns the broker id of the share coordinator for a key, or null if there is no coordinator. */
  readonly findCoordinator: (coordinatorKey: string) => number | null
}

/** Errors after which the client retries: the coordinator is moving, loading or not reachable. */
const RETRIABLE_ERRORS: ReadonlySet<ErrorName> = new Set([
  'NOT_COORDINATOR',
  'COORDINATOR_NOT_AVAILABLE',
  'COORDINATOR_LOAD_IN_PROGRESS',
  'BROKER_NOT_AVAILABLE',
  'NETWORK_EXCEPTION',
  'REQUEST_TIMED_OUT',
])

interface QueuedRequest {
  readonly item: StateRpcItem<unknown>
  /** Number of offset ranges in this request. They count towards `MAX_PERSIST_RANGES`. */
  readonly rangeCount: number
  readonly resolve: (value: unknown) => void
  readonly reject: (error: Error) => void
}

/** An operation in two forms: a direct call for the local coordinator, and a request for a remote one. */
interface StateOperation<PartitionData, Value> {
  readonly callLocal: (store: ShareStateStore) => Promise<Value>
  readonly rpc: StateRpc<PartitionData, Value>
  /** The entry for this share partition in the request body. */
  readonly partitionData: NoInfer<PartitionData>
  readonly rangeCount?: number
}

/** The queued requests for one combination of API, broker and group. */
interface RequestQueue {
  readonly queuedRequests: QueuedRequest[]
  isSending: boolean
}

/** Reads and writes the state of any share partition in the cluster. */
export class ShareStateClient implements ShareStateStore {
  readonly #options: ShareStateClientOptions
  readonly #queues = new Map<string, RequestQueue>()
  readonly #closeController = new AbortController()
  #pendingCount = 0

  constructor(options: ShareStateClientOptions) {
    this.#options = options
  }

  read(key: SharePartitionKey, leaderEpoch: number): Promise<StoredState> {
    return this.#call(key, {
      callLocal: (store) => store.read(key, leaderEpoch),
      rpc: STATE_RPCS.read,
      partitionData: { partition: key.partition, leaderEpoch },
    })
  }

  write(key: SharePartitionKey, change: StateChange): Promise<void> {
    const { batches, ...otherFields } = change
    return this.#call(key, {
      callLocal: (store) => store.write(key, change),
      rpc: STATE_RPCS.write,
      partitionData: { partition: key.partition, ...otherFields, stateBatches: batches },
      rangeCount: batches.length,
    })
  }

  initialize(
    key: SharePartitionKey,
    initialState: { readonly stateEpoch: number; readonly startOffset: number },
  ): Promise<void> {
    return this.#call(key, {
      callLocal: (store) => store.initialize(key, initialState),
      rpc: STATE_RPCS.initialize,
      partitionData: { partition: key.partition, ...initialState },
    })
  }

  remove(key: SharePartitionKey): Promise<void> {
    return this.#call(key, {
      callLocal: (store) => store.remove(key),
      rpc: STATE_RPCS.remove,
      partitionData: { partition: key.partition },
    })
  }

  summarize(key: SharePartitionKey): Promise<StateSummary> {
    return this.#call(key, {
      callLocal: (store) => store.summarize(key),
      rpc: STATE_RPCS.summarize,
      partitionData: { partition: key.partition, leaderEpoch: NO_EPOCH },
    })
  }

  /** Stops retrying failed requests. */
  close(): void {
    this.#closeController.abort(new KafkaError('COORDINATOR_NOT_AVAILABLE', 'This broker is stopping'))
  }

  async #call<PartitionData, Value>(
    key: SharePartitionKey,
    operation: StateOperation<PartitionData, Value>,
  ): Promise<Value> {
    if (this.#pendingCount >= MAX_PENDING_PERSIST_REQUESTS) {
      throw new KafkaError('COORDINATOR_NOT_AVAILABLE', 'Too many requests to share coordinators')
    }
    const { brokerId, clock, findCoordinator, localCoordinator } = this.#options
    const coordinatorKey = toCoordinatorKey(key)
    const deadlineMs = clock.monotonicMs() + PERSIST_TIMEOUT_MS
    let backoffMs = PERSIST_BACKOFF_MS
    this.#pendingCount += 1
    try {
      for (let attempt = 1; ; attempt += 1) {
        try {
          const coordinatorId = findCoordinator(coordinatorKey)
          if (coordinatorId === null) throw new KafkaError('COORDINATOR_NOT_AVAILABLE')
          if (coordinatorId === brokerId) return await operation.callLocal(localCoordinator)
          return await this.#send(coordinatorId, key, operation)
        } catch (error) {
          if (!(error instanceof KafkaError) || !RETRIABLE_ERRORS.has(error.errorName)) throw error
          const isLastAttempt =
            attempt >= MAX_PERSIST_ATTEMPTS || clock.monotonicMs() + backoffMs > deadlineMs
          if (isLastAttempt || this.#closeController.signal.aborted) throw error
        }
        await this.#sleep(backoffMs)
        backoffMs = Math.min(backoffMs * 2, MAX_PERSIST_BACKOFF_MS)
      }
    } finally {
      this.#pendingCount -= 1
    }
  }

  #send<PartitionData, Value>(
    brokerId: number,
    key: SharePartitionKey,
    { rpc, partitionData, rangeCount = 0 }: StateOperation<PartitionData, Value>,
  ): Promise<Value> {
    const queueKey = `${rpc.name}/${brokerId}/${key.groupId}`
    const queue = this.#queues.get(queueKey) ?? { queuedRequests: [], isSending: false }
    this.#queues.set(queueKey, queue)
    return new Promise((resolve, reject) => {
      // The cast is safe, because a queue contains only one type of request.
      queue.queuedRequests.push({
        item: { key, partitionData },
        rangeCount,
        resolve: resolve as (value: unknown) => void,
        reject,
      })
      if (queue.isSending) return
      queue.isSending = true
      // Send in a microtask, so that requests from the same tick are sent together.
      queueMicrotask(() => void this.#sendQueued(brokerId, rpc, { queue, queueKey }))
    })
  }

  async #sendQueued(
    brokerId: number,
    rpc: StateRpc<unknown, unknown>,
    { queue, queueKey }: { readonly queue: RequestQueue; readonly queueKey: string },
  ): Promise<void> {
    while (queue.queuedRequests.length > 0) {
      const batch = takeBatch(queue.queuedRequests)
      try {
        const outcomes = await rpc.send(
          this.#options.channels,
          brokerId,
          batch.map(({ item }) => item),
        )
        batch.forEach(({ resolve, reject }, index) => {
          const outcome = outcomes[index]
          if (outcome === undefined)
            reject(
              new KafkaError('UNKNOWN_SERVER_ERROR', 'The response has no result for the share partition'),
            )
          else if (outcome.ok) resolve(outcome.value)
          else reject(outcome.error)
        })
      } catch (error) {
        const failure = error instanceof Error ? error : new KafkaError('UNKNOWN_SERVER_ERROR')
        for (const { reject } of batch) reject(failure)
      }
    }
    queue.isSending = false
    this.#queues.delete(queueKey)
  }

  #sleep(delayMs: number): Promise<void> {
    const { signal } = this.#closeController
    return new Promise((resolve) => {
      const cancel = this.#options.clock.after(delayMs, () => {
        signal.removeEventListener('abort', onAbort)
        resolve()
      })
      const onAbort = () => {
        cancel()
        resolve()
      }
      signal.addEventListener('abort', onAbort, { once: true })
    })
  }
}

/**
 * Removes the next batch of requests from the queue and returns it. A batch has at most one request per share
 * partition.
 */
function takeBatch(requests: QueuedRequest[]): QueuedRequest[] {
  const batch: QueuedRequest[] = []
  const keys = new Set<string>()
  let totalRangeCount = 0
  while (batch.length < MAX_PARTITIONS_PER_PERSIST) {
    const nextRequest = requests[0]
    if (nextRequest === undefined) break
    const key = toCoordinatorKey(nextRequest.item.key)
    totalRangeCount += 1 + nextRequest.rangeCount
    if (keys.has(key) || (batch.length > 0 && totalRangeCount > MAX_PERSIST_RANGES)) break
    keys.add(key)
    batch.push(nextRequest)
    requests.shift()
  }
  return batch
}
