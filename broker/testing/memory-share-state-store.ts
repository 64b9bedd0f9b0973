/** An in-memory `ShareStateStore` that replaces the share coordinators in tests of the group coordinator. */

import { KafkaError } from '../protocol/kafka-error.ts'
import { combineStateBatches } from '../server/share/state-batches.ts'
import {
  NO_START_OFFSET,
  type SharePartitionKey,
  type ShareStateStore,
  type StateChange,
  type StateSummary,
  type StoredState,
  toCoordinatorKey,
  UNKNOWN_COUNT,
} from '../server/share/state-store.ts'

/** Stores share-partition states in a map. */
export class MemoryShareStateStore implements ShareStateStore {
  readonly #states = new Map<string, StoredState & { deliveryCompleteCount: number; leaderEpoch: number }>()
  /** If set, every method except `has` and `summarize` rejects with this error. */
  failure: KafkaError | null = null

  has(key: SharePartitionKey): boolean {
    return this.#states.has(toCoordinatorKey(key))
  }

  async read(key: SharePartitionKey, leaderEpoch: number): Promise<StoredState> {
    const state = this.#requireState(key)
    if (state.leaderEpoch > leaderEpoch) throw new KafkaError('FENCED_LEADER_EPOCH')
    this.#states.set(toCoordinatorKey(key), { ...state, leaderEpoch })
    return state
  }

  async write(key: SharePartitionKey, change: StateChange): Promise<void> {
    const state = this.#requireState(key)
    if (state.leaderEpoch > change.leaderEpoch) throw new KafkaError('FENCED_LEADER_EPOCH')
    if (state.stateEpoch > change.stateEpoch) throw new KafkaError('FENCED_STATE_EPOCH')
    const startOffset = Math.max(state.startOffset, change.startOffset)
    this.#states.set(toCoordinatorKey(key), {
      ...state,
      startOffset,
      deliveryCompleteCount: change.deliveryCompleteCount,
      batches: combineStateBatches(state.batches, change.batches, startOffset),
    })
  }

  async initialize(
    key: SharePartitionKey,
    initialState: { readonly stateEpoch: number; readonly startOffset: number },
  ): Promise<void> {
    if (this.failure !== null) throw this.failure
    this.#states.set(toCoordinatorKey(key), {
      ...initialState,
      leaderEpoch: 0,
      deliveryCompleteCount: UNKNOWN_COUNT,
      batches: [],
    })
  }

  async remove(key: SharePartitionKey): Promise<void> {
    if (this.failure !== null) throw this.failure
    this.#states.delete(toCoordinatorKey(key))
  }

  async summarize(key: SharePartitionKey): Promise<StateSummary> {
    const state = this.#states.get(toCoordinatorKey(key))
    return {
      stateEpoch: state?.stateEpoch ?? 0,
      leaderEpoch: state?.leaderEpoch ?? 0,
      startOffset: state?.startOffset ?? NO_START_OFFSET,
      deliveryCompleteCount: state?.deliveryCompleteCount ?? UNKNOWN_COUNT,
    }
  }

  #requireState(key: SharePartitionKey) {
    if (this.failure !== null) throw this.failure
    const state = this.#states.get(toCoordinatorKey(key))
    if (state === undefined) throw new KafkaError('INVALID_REQUEST')
    return state
  }
}
