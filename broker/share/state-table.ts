/**
 * The states of share partitions in one partition of `__share_group_state`. Only `replay` changes a state.
 * The other methods return the records for a change.
 *
 * Invariants: requests with an older leader epoch or state epoch are fenced; the start offset never decreases
 * within a state epoch.
 */
import { assert } from '../base/assert.ts'
import { KafkaError } from '../wire/kafka-error.ts'
import { MAX_STATE_BATCHES, MAX_STATES_PER_PARTITION } from './limits.ts'
import { combine } from './state-batches.ts'
import type { ShareSnapshot, ShareStateRecord, ShareUpdate } from './state-records.ts'
import {
  coordinatorKeyOf,
  NO_EPOCH,
  NO_START_OFFSET,
  type SharePartitionKey,
  type StateChange,
  type StateSummary,
  type StoredState,
  UNKNOWN_COUNT,
} from './state-store.ts'

/** The state of one share partition. */
interface StateEntry {
  readonly key: SharePartitionKey
  readonly state: ShareSnapshot
  /** The highest leader epoch and state epoch so far. */
  readonly leaderEpoch: number
  readonly stateEpoch: number
  /** Number of updates since the last snapshot. */
  readonly updateCount: number
  /** Log offset of the last snapshot. */
  readonly snapshotOffset: number
}

/** Determines when a change is stored as a snapshot instead of an update. */
export interface SnapshotRule {
  readonly updatesPerSnapshot: number
  readonly nowMs: number
}

/** The states of one shard. */
export class StateTable {
  readonly #entries = new Map<string, StateEntry>()

  get size(): number {
    return this.#entries.size
  }

  keys(): SharePartitionKey[] {
    return [...this.#entries.values()].map(({ key }) => key)
  }

  /** Offset of the oldest current snapshot, or null if there is none. Records before it are not needed. */
  get oldestSnapshotOffset(): number | null {
    let oldestOffset: number | null = null
    for (const { snapshotOffset } of this.#entries.values()) {
      if (oldestOffset === null || snapshotOffset < oldestOffset) oldestOffset = snapshotOffset
    }
    return oldestOffset
  }

  /** Returns share partitions whose last snapshot is before `offset`, starting with the oldest snapshot. */
  snapshotsBefore(offset: number, limit: number): SharePartitionKey[] {
    return [...this.#entries.values()]
      .filter((entry) => entry.snapshotOffset < offset)
      .toSorted((a, b) => a.snapshotOffset - b.snapshotOffset)
      .slice(0, limit)
      .map(({ key }) => key)
  }

  /** Reads a state for a partition leader. @throws KafkaError FENCED_LEADER_EPOCH, INVALID_REQUEST. */
  read(key: SharePartitionKey, leaderEpoch: number): StoredState {
    const { state, leaderEpoch: highestEpoch } = this.#require(key, 'Read')
    if (highestEpoch > leaderEpoch) throw new KafkaError('FENCED_LEADER_EPOCH')
    return { stateEpoch: state.stateEpoch, startOffset: state.startOffset, batches: state.stateBatches }
  }

  /** Returns the record that stores a new leader epoch, or null if it is already stored. */
  recordOfLeaderEpoch(
    key: SharePartitionKey,
    leaderEpoch: number,
    rule: SnapshotRule,
  ): ShareStateRecord | null {
    const entry = this.#require(key, 'Read')
    if (leaderEpoch === NO_EPOCH || entry.leaderEpoch === leaderEpoch) return null
    return this.#recordOf(
      entry,
      {
        stateEpoch: NO_EPOCH,
        leaderEpoch,
        startOffset: NO_START_OFFSET,
        deliveryCompleteCount: entry.state.deliveryCompleteCount,
        batches: [],
      },
      rule,
    )
  }

  summary(key: SharePartitionKey): StateSummary {
    const state = this.#entries.get(coordinatorKeyOf(key))?.state
    return {
      stateEpoch: state?.stateEpoch ?? 0,
      leaderEpoch: state?.leaderEpoch ?? 0,
      startOffset: state?.startOffset ?? NO_START_OFFSET,
      deliveryCompleteCount: state?.deliveryCompleteCount ?? UNKNOWN_COUNT,
    }
  }

  /** @throws KafkaError INVALID_REQUEST, FENCED_LEADER_EPOCH, FENCED_STATE_EPOCH. */
  recordOfChange(key: SharePartitionKey, change: StateChange, rule: SnapshotRule): ShareStateRecord {
    const entry = this.#require(key, 'Write')
    if (change.leaderEpoch !== NO_EPOCH && entry.leaderEpoch > change.leaderEpoch) {
      throw new KafkaError('FENCED_LEADER_EPOCH')
    }
    if (change.stateEpoch !== NO_EPOCH && entry.stateEpoch > change.stateEpoch) {
      throw new KafkaError('FENCED_STATE_EPOCH')
    }
    return this.#recordOf(entry, change, rule)
  }

  /** @throws KafkaError FENCED_STATE_EPOCH, COORDINATOR_NOT_AVAILABLE when `MAX_STATES_PER_PARTITION` is reached. */
  recordOfInitialization(
    key: SharePartitionKey,
    start: { readonly stateEpoch: number; readonly startOffset: number },
    nowMs: number,
  ): ShareStateRecord {
    const existing = this.#entries.get(coordinatorKeyOf(key))
    if (existing === undefined && this.#entries.size >= MAX_STATES_PER_PARTITION) {
      throw new KafkaError('COORDINATOR_NOT_AVAILABLE', 'Too many share partitions')
    }
    if (existing !== undefined && existing.stateEpoch > start.stateEpoch) {
      throw new KafkaError('FENCED_STATE_EPOCH')
    }
    return {
      type: 'snapshot',
      key,
      snapshot: {
        snapshotEpoch: existing === undefined ? 0 : existing.state.snapshotEpoch + 1,
        stateEpoch: start.stateEpoch,
        leaderEpoch: 0,
        startOffset: start.startOffset,
        deliveryCompleteCount: UNKNOWN_COUNT,
        createTimestamp: nowMs,
        writeTimestamp: nowMs,
        stateBatches: [],
      },
    }
  }

  /** Returns the tombstone of a state, or null if the state does not exist. */
  recordOfRemoval(key: SharePartitionKey): ShareStateRecord | null {
    return this.#entries.has(coordinatorKeyOf(key)) ? { type: 'removal', key } : null
  }

  /**
   * Returns a new snapshot of a state, so that earlier records are no longer needed. Returns null if the
   * state does not exist.
   */
  recordOfSnapshot(key: SharePartitionKey, nowMs: number): ShareStateRecord | null {
    const state = this.#entries.get(coordinatorKeyOf(key))?.state
    if (state === undefined) return null
    const snapshot = { ...state, snapshotEpoch: state.snapshotEpoch + 1, writeTimestamp: nowMs }
    return { type: 'snapshot', key, snapshot }
  }

  /** Applies one record. */
  replay(record: ShareStateRecord, offset: number): void {
    const id = coordinatorKeyOf(record.key)
    const existing = this.#entries.get(id)
    if (record.type === 'removal') {
      this.#entries.delete(id)
      return
    }
    if (record.type === 'snapshot') {
      const { snapshot: state } = record
      this.#entries.set(id, {
        key: record.key,
        state,
        leaderEpoch: Math.max(existing?.leaderEpoch ?? 0, state.leaderEpoch),
        stateEpoch: Math.max(existing?.stateEpoch ?? 0, state.stateEpoch),
        updateCount: 0,
        snapshotOffset: offset,
      })
      return
    }
    // Ignore an update whose snapshot was pruned. A newer snapshot or a tombstone follows later in the log.
    if (existing === undefined) return
    this.#entries.set(id, {
      ...existing,
      state: applyUpdate(existing.state, record.update),
      leaderEpoch: Math.max(existing.leaderEpoch, record.update.leaderEpoch),
      updateCount: existing.updateCount + 1,
    })
  }

  #recordOf(entry: StateEntry, change: StateChange, rule: SnapshotRule): ShareStateRecord {
    const { key, state } = entry
    const update: ShareUpdate = {
      snapshotEpoch: state.snapshotEpoch,
      leaderEpoch: change.leaderEpoch,
      startOffset: change.startOffset,
      deliveryCompleteCount: change.deliveryCompleteCount,
      stateBatches: combine([], change.batches, change.startOffset),
    }
    const complete = applyUpdate(state, update)
    if (complete.stateBatches.length > MAX_STATE_BATCHES) {
      throw new KafkaError('INVALID_REQUEST', 'The state has too many ranges')
    }
    if (entry.updateCount < rule.updatesPerSnapshot) return { type: 'update', key, update }
    return {
      type: 'snapshot',
      key,
      snapshot: {
        ...complete,
        snapshotEpoch: state.snapshotEpoch + 1,
        stateEpoch: change.stateEpoch === NO_EPOCH ? state.stateEpoch : change.stateEpoch,
        writeTimestamp: rule.nowMs,
      },
    }
  }

  /** @throws KafkaError INVALID_REQUEST when the state does not exist. */
  #require(key: SharePartitionKey, operation: 'Read' | 'Write'): StateEntry {
    const entry = this.#entries.get(coordinatorKeyOf(key))
    if (entry === undefined) {
      throw new KafkaError(
        'INVALID_REQUEST',
        `${operation} operation on uninitialized share partition not allowed.`,
      )
    }
    return entry
  }
}

/** Applies a change to a state. */
function applyUpdate(state: ShareSnapshot, update: ShareUpdate): ShareSnapshot {
  const startOffset = Math.max(state.startOffset, update.startOffset)
  assert(startOffset >= state.startOffset, 'the start offset does not decrease')
  return {
    ...state,
    leaderEpoch: update.leaderEpoch === NO_EPOCH ? state.leaderEpoch : update.leaderEpoch,
    startOffset,
    deliveryCompleteCount: update.deliveryCompleteCount,
    stateBatches: combine(state.stateBatches, update.stateBatches, startOffset),
  }
}
