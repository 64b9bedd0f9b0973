/**
 * The states of share partitions in one partition of `__share_group_state`. Only `replay` changes a state.
 * The `create…Record` methods validate a change and return the record to append, without applying it.
 *
 * Invariants: requests with an older leader epoch or state epoch are fenced; the start offset never decreases
 * within a state epoch.
 */
import { assert } from '../../base/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import { MAX_STATE_BATCHES, MAX_STATES_PER_PARTITION } from './limits.ts'
import { combineStateBatches } from './state-batches.ts'
import type { ShareSnapshot, ShareStateRecord, ShareUpdate } from './state-records.ts'
import {
  NO_EPOCH,
  NO_START_OFFSET,
  type SharePartitionKey,
  type StateChange,
  type StateSummary,
  type StoredState,
  toCoordinatorKey,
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

/** The share partition states of one share coordinator shard. */
export class StateTable {
  readonly #entries = new Map<string, StateEntry>()

  get size(): number {
    return this.#entries.size
  }

  keys(): SharePartitionKey[] {
    return [...this.#entries.values()].map(({ key }) => key)
  }

  /**
   * The lowest log offset among the latest snapshots of all share partitions, or null if the table is empty. Records
   * before this offset are not needed.
   */
  get oldestSnapshotOffset(): number | null {
    let oldestOffset: number | null = null
    for (const { snapshotOffset } of this.#entries.values()) {
      if (oldestOffset === null || snapshotOffset < oldestOffset) oldestOffset = snapshotOffset
    }
    return oldestOffset
  }

  /** Returns share partitions whose last snapshot is before `offset`, starting with the oldest snapshot. */
  keysWithSnapshotBefore(offset: number, limit: number): SharePartitionKey[] {
    return [...this.#entries.values()]
      .filter((entry) => entry.snapshotOffset < offset)
      .toSorted((a, b) => a.snapshotOffset - b.snapshotOffset)
      .slice(0, limit)
      .map(({ key }) => key)
  }

  /** Reads a state for a partition leader. @throws KafkaError FENCED_LEADER_EPOCH, INVALID_REQUEST. */
  read(key: SharePartitionKey, leaderEpoch: number): StoredState {
    const { state, leaderEpoch: highestLeaderEpoch } = this.#requireEntry(key, 'Read')
    if (highestLeaderEpoch > leaderEpoch) throw new KafkaError('FENCED_LEADER_EPOCH')
    return { stateEpoch: state.stateEpoch, startOffset: state.startOffset, batches: state.stateBatches }
  }

  /** Returns the record that stores a new leader epoch, or null if this epoch is already stored. */
  createLeaderEpochRecord(
    key: SharePartitionKey,
    leaderEpoch: number,
    rule: SnapshotRule,
  ): ShareStateRecord | null {
    const entry = this.#requireEntry(key, 'Read')
    if (leaderEpoch === NO_EPOCH || entry.leaderEpoch === leaderEpoch) return null
    return this.#createUpdateOrSnapshot(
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
    const state = this.#entries.get(toCoordinatorKey(key))?.state
    return {
      stateEpoch: state?.stateEpoch ?? 0,
      leaderEpoch: state?.leaderEpoch ?? 0,
      startOffset: state?.startOffset ?? NO_START_OFFSET,
      deliveryCompleteCount: state?.deliveryCompleteCount ?? UNKNOWN_COUNT,
    }
  }

  /**
   * Returns the record that stores a change. @throws KafkaError INVALID_REQUEST, FENCED_LEADER_EPOCH,
   * FENCED_STATE_EPOCH.
   */
  createChangeRecord(key: SharePartitionKey, change: StateChange, rule: SnapshotRule): ShareStateRecord {
    const entry = this.#requireEntry(key, 'Write')
    if (change.leaderEpoch !== NO_EPOCH && entry.leaderEpoch > change.leaderEpoch) {
      throw new KafkaError('FENCED_LEADER_EPOCH')
    }
    if (change.stateEpoch !== NO_EPOCH && entry.stateEpoch > change.stateEpoch) {
      throw new KafkaError('FENCED_STATE_EPOCH')
    }
    return this.#createUpdateOrSnapshot(entry, change, rule)
  }

  /**
   * Returns the snapshot record that creates or resets a state. @throws KafkaError FENCED_STATE_EPOCH;
   * COORDINATOR_NOT_AVAILABLE if `MAX_STATES_PER_PARTITION` is reached.
   */
  createInitializationRecord(
    key: SharePartitionKey,
    initialState: { readonly stateEpoch: number; readonly startOffset: number },
    nowMs: number,
  ): ShareStateRecord {
    const existingEntry = this.#entries.get(toCoordinatorKey(key))
    if (existingEntry === undefined && this.#entries.size >= MAX_STATES_PER_PARTITION) {
      throw new KafkaError('COORDINATOR_NOT_AVAILABLE', 'Too many share partitions')
    }
    if (existingEntry !== undefined && existingEntry.stateEpoch > initialState.stateEpoch) {
      throw new KafkaError('FENCED_STATE_EPOCH')
    }
    return {
      type: 'snapshot',
      key,
      snapshot: {
        snapshotEpoch: existingEntry === undefined ? 0 : existingEntry.state.snapshotEpoch + 1,
        stateEpoch: initialState.stateEpoch,
        leaderEpoch: 0,
        startOffset: initialState.startOffset,
        deliveryCompleteCount: initialState.startOffset === NO_START_OFFSET ? UNKNOWN_COUNT : 0,
        createTimestamp: nowMs,
        writeTimestamp: nowMs,
        stateBatches: [],
      },
    }
  }

  /** Returns the tombstone of a state, or null if the state does not exist. */
  createRemovalRecord(key: SharePartitionKey): ShareStateRecord | null {
    return this.#entries.has(toCoordinatorKey(key)) ? { type: 'removal', key } : null
  }

  /**
   * Returns a new snapshot record for a state. The snapshot replaces all earlier records of this state. Returns null if
   * the state does not exist.
   */
  createSnapshotRecord(key: SharePartitionKey, nowMs: number): ShareStateRecord | null {
    const state = this.#entries.get(toCoordinatorKey(key))?.state
    if (state === undefined) return null
    const snapshot = { ...state, snapshotEpoch: state.snapshotEpoch + 1, writeTimestamp: nowMs }
    return { type: 'snapshot', key, snapshot }
  }

  /** Applies one record. */
  replay(record: ShareStateRecord, offset: number): void {
    const coordinatorKey = toCoordinatorKey(record.key)
    const existingEntry = this.#entries.get(coordinatorKey)
    if (record.type === 'removal') {
      this.#entries.delete(coordinatorKey)
      return
    }
    if (record.type === 'snapshot') {
      const { snapshot: state } = record
      this.#entries.set(coordinatorKey, {
        key: record.key,
        state,
        leaderEpoch: Math.max(existingEntry?.leaderEpoch ?? 0, state.leaderEpoch),
        stateEpoch: Math.max(existingEntry?.stateEpoch ?? 0, state.stateEpoch),
        updateCount: 0,
        snapshotOffset: offset,
      })
      return
    }
    // Ignore an update whose snapshot was pruned. A newer snapshot or a tombstone follows later in the log.
    if (existingEntry === undefined) return
    this.#entries.set(coordinatorKey, {
      ...existingEntry,
      state: applyUpdate(existingEntry.state, record.update),
      leaderEpoch: Math.max(existingEntry.leaderEpoch, record.update.leaderEpoch),
      updateCount: existingEntry.updateCount + 1,
    })
  }

  #createUpdateOrSnapshot(entry: StateEntry, change: StateChange, rule: SnapshotRule): ShareStateRecord {
    const { key, state } = entry
    const update: ShareUpdate = {
      snapshotEpoch: state.snapshotEpoch,
      leaderEpoch: change.leaderEpoch,
      startOffset: change.startOffset,
      deliveryCompleteCount: change.deliveryCompleteCount,
      stateBatches: combineStateBatches([], change.batches, change.startOffset),
    }
    const updatedState = applyUpdate(state, update)
    if (updatedState.stateBatches.length > MAX_STATE_BATCHES) {
      throw new KafkaError('INVALID_REQUEST', 'The share partition state has too many offset ranges')
    }
    if (entry.updateCount < rule.updatesPerSnapshot) return { type: 'update', key, update }
    return {
      type: 'snapshot',
      key,
      snapshot: {
        ...updatedState,
        snapshotEpoch: state.snapshotEpoch + 1,
        stateEpoch: change.stateEpoch === NO_EPOCH ? state.stateEpoch : change.stateEpoch,
        writeTimestamp: rule.nowMs,
      },
    }
  }

  /** @throws KafkaError INVALID_REQUEST when the state does not exist. */
  #requireEntry(key: SharePartitionKey, operation: 'Read' | 'Write'): StateEntry {
    const entry = this.#entries.get(toCoordinatorKey(key))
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
    stateBatches: combineStateBatches(state.stateBatches, update.stateBatches, startOffset),
  }
}
