/**
 * Sends requests to the share coordinators, on this broker or on other brokers. It batches requests to the same broker,
 * and retries while a coordinator moves. To preserve order, at most one request is in flight per broker, group and API.
 */
import type { Clock } from '../base/clock.ts'
import type { BrokerChannels } from '../net/broker-channels.ts'
import { KafkaError } from '../wire/kafka-error.ts'
import type { ErrorName } from '../wire/schema/errors.ts'
import {
  MAX_PENDING_PERSISTS,
  MAX_PERSIST_ATTEMPTS,
  MAX_PERSIST_BACKOFF_MS,
  MAX_PERSIST_BATCH,
  MAX_PERSIST_RANGES,
  PERSIST_BACKOFF_MS,
  PERSIST_TIMEOUT_MS,
} from './limits.ts'
import { STATE_RPCS, type StateRpc, type StateRpcItem } from './state-rpcs.ts'
import {
  coordinatorKeyOf,
  NO_EPOCH,
  type SharePartitionKey,
  type ShareStateStore,
  type StateChange,
  type StateSummary,
  type StoredState,
} from './state-store.ts'

/** Dependencies of the client. */
export interface ShareStateClientOptions {
  readonly brokerId: number
  readonly clock: Clock
  readonly channels: BrokerChannels
  /** The coordinator on this broker. */
  readonly local: ShareStateStore
  /** The share coordinator of a key, or null if there is none. */
  readonly coordinatorOf: (coordinatorKey: string) => number | null
}

/** Errors after which the client retries: the coordinator is moving, loading or not reachable. */
const RETRIABLE: ReadonlySet<ErrorName> = new Set([
  'NOT_COORDINATOR',
  'COORDINATOR_NOT_AVAILABLE',
  'COORDINATOR_LOAD_IN_PROGRESS',
  'BROKER_NOT_AVAILABLE',
  'NETWORK_EXCEPTION',
  'REQUEST_TIMED_OUT',
])

interface WaitingRequest {
  readonly item: StateRpcItem<unknown>
  /** Number of offset ranges in the item. It counts towards `MAX_PERSIST_RANGES`. */
  readonly rangeCount: number
  readonly resolve: (value: unknown) => void
  readonly reject: (error: Error) => void
}

/** An operation in two forms: a direct call for the local coordinator, and a request for a remote one. */
interface StateOperation<Part, Value> {
  readonly local: (store: ShareStateStore) => Promise<Value>
  readonly rpc: StateRpc<Part, Value>
  /** The part of the request that belongs to this share partition. */
  readonly part: NoInfer<Part>
  readonly rangeCount?: number
}

/** The queued requests for one combination of API, broker and group. */
interface RequestQueue {
  readonly waiting: WaitingRequest[]
  isBusy: boolean
}

/** Access to the states of all share partitions in the cluster. */
export class ShareStateClient implements ShareStateStore {
  readonly #options: ShareStateClientOptions
  readonly #queues = new Map<string, RequestQueue>()
  readonly #closed = new AbortController()
  #pendingCount = 0

  constructor(options: ShareStateClientOptions) {
    this.#options = options
  }

  read(key: SharePartitionKey, leaderEpoch: number): Promise<StoredState> {
    return this.#call(key, {
      local: (store) => store.read(key, leaderEpoch),
      rpc: STATE_RPCS.read,
      part: { partition: key.partition, leaderEpoch },
    })
  }

  write(key: SharePartitionKey, change: StateChange): Promise<void> {
    const { batches, ...rest } = change
    return this.#call(key, {
      local: (store) => store.write(key, change),
      rpc: STATE_RPCS.write,
      part: { partition: key.partition, ...rest, stateBatches: batches },
      rangeCount: batches.length,
    })
  }

  initialize(
    key: SharePartitionKey,
    start: { readonly stateEpoch: number; readonly startOffset: number },
  ): Promise<void> {
    return this.#call(key, {
      local: (store) => store.initialize(key, start),
      rpc: STATE_RPCS.initialize,
      part: { partition: key.partition, ...start },
    })
  }

  remove(key: SharePartitionKey): Promise<void> {
    return this.#call(key, {
      local: (store) => store.remove(key),
      rpc: STATE_RPCS.remove,
      part: { partition: key.partition },
    })
  }

  summarize(key: SharePartitionKey): Promise<StateSummary> {
    return this.#call(key, {
      local: (store) => store.summarize(key),
      rpc: STATE_RPCS.summarize,
      part: { partition: key.partition, leaderEpoch: NO_EPOCH },
    })
  }

  /** Cancels all retries. */
  close(): void {
    this.#closed.abort(new KafkaError('COORDINATOR_NOT_AVAILABLE', 'This broker is stopping'))
  }

  async #call<Part, Value>(key: SharePartitionKey, call: StateOperation<Part, Value>): Promise<Value> {
    if (this.#pendingCount >= MAX_PENDING_PERSISTS) {
      throw new KafkaError('COORDINATOR_NOT_AVAILABLE', 'Too many requests to share coordinators')
    }
    const { brokerId, clock, coordinatorOf, local } = this.#options
    const coordinatorKey = coordinatorKeyOf(key)
    const deadlineMs = clock.monotonicMs() + PERSIST_TIMEOUT_MS
    let backoffMs = PERSIST_BACKOFF_MS
    this.#pendingCount += 1
    try {
      for (let attempt = 1; ; attempt += 1) {
        try {
          const coordinator = coordinatorOf(coordinatorKey)
          if (coordinator === null) throw new KafkaError('COORDINATOR_NOT_AVAILABLE')
          if (coordinator === brokerId) return await call.local(local)
          return await this.#send(coordinator, key, call)
        } catch (error) {
          if (!(error instanceof KafkaError) || !RETRIABLE.has(error.errorName)) throw error
          const isLast = attempt >= MAX_PERSIST_ATTEMPTS || clock.monotonicMs() + backoffMs > deadlineMs
          if (isLast || this.#closed.signal.aborted) throw error
        }
        await this.#pause(backoffMs)
        backoffMs = Math.min(backoffMs * 2, MAX_PERSIST_BACKOFF_MS)
      }
    } finally {
      this.#pendingCount -= 1
    }
  }

  #send<Part, Value>(
    brokerId: number,
    key: SharePartitionKey,
    { rpc, part, rangeCount = 0 }: StateOperation<Part, Value>,
  ): Promise<Value> {
    const queueKey = `${rpc.name}/${brokerId}/${key.groupId}`
    const queue = this.#queues.get(queueKey) ?? { waiting: [], isBusy: false }
    this.#queues.set(queueKey, queue)
    return new Promise((resolve, reject) => {
      // The cast is safe, because a queue contains only one type of request.
      queue.waiting.push({
        item: { key, part },
        rangeCount,
        resolve: resolve as (value: unknown) => void,
        reject,
      })
      if (queue.isBusy) return
      queue.isBusy = true
      // Waits for the end of the current tick, so that requests from the same tick are sent together.
      queueMicrotask(() => void this.#sendQueued(brokerId, rpc, { queue, queueKey }))
    })
  }

  async #sendQueued(
    brokerId: number,
    rpc: StateRpc<unknown, unknown>,
    { queue, queueKey }: { readonly queue: RequestQueue; readonly queueKey: string },
  ): Promise<void> {
    while (queue.waiting.length > 0) {
      const batch = takeBatch(queue.waiting)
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
    queue.isBusy = false
    this.#queues.delete(queueKey)
  }

  #pause(delayMs: number): Promise<void> {
    const { signal } = this.#closed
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

/** Removes the requests for the next batch, with at most one change per share partition. */
function takeBatch(requests: WaitingRequest[]): WaitingRequest[] {
  const batch: WaitingRequest[] = []
  const keys = new Set<string>()
  let ranges = 0
  while (batch.length < MAX_PERSIST_BATCH) {
    const next = requests[0]
    if (next === undefined) break
    const key = coordinatorKeyOf(next.item.key)
    ranges += 1 + next.rangeCount
    if (keys.has(key) || (batch.length > 0 && ranges > MAX_PERSIST_RANGES)) break
    keys.add(key)
    batch.push(next)
    requests.shift()
  }
  return batch
}
