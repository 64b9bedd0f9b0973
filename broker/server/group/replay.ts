/**
 * The committed offsets and classic groups of one shard. They change only when a record is replayed. The shard replays
 * records when it loads its log, and after each append. `GroupsOfType.replay` replays the records of consumer and share
 * groups.
 */

import { assert, assertNever } from '../../base/index.ts'
import type { Int64 } from '../../protocol/index.ts'
import { type OffsetKey, OffsetTable } from './offset-table.ts'
import type { ClassicGroupOrOffsetRecord, StoredGroup, StoredOffset } from './records.ts'

/** The committed offsets and classic groups of one shard. */
export class ShardState {
  readonly groups = new Map<string, StoredGroup>()
  readonly offsets = new OffsetTable()
  /** Records of open transactions by producer id, in log order. */
  readonly transactionRecords = new Map<Int64, ClassicGroupOrOffsetRecord[]>()
  /** The order in the log of the offsets that were written while a transaction was open. */
  readonly positions = new WeakMap<StoredOffset, number>()
  nextPosition = 1
}

/** Stores a record that belongs to an open transaction. The record takes effect when the transaction commits. */
export function replayInTransaction(
  state: ShardState,
  producerId: Int64,
  record: ClassicGroupOrOffsetRecord,
): void {
  if (record.type === 'offset' && record.value !== null)
    state.positions.set(record.value, state.nextPosition++)
  state.transactionRecords.getOrInsert(producerId, []).push(record)
}

/** Applies the records of a committed transaction, or discards the records of an aborted transaction. */
export function endTransaction(state: ShardState, producerId: Int64, isCommit: boolean): void {
  const records = state.transactionRecords.get(producerId)
  if (records === undefined) return
  state.transactionRecords.delete(producerId)
  if (!isCommit) return
  const positionOf = (offset?: StoredOffset) =>
    offset === undefined ? 0 : (state.positions.get(offset) ?? 0)
  for (const record of records) {
    if (record.type !== 'offset' || record.value === null) replay(state, record)
    // The later record wins, as it does when the log is compacted.
    else if (positionOf(record.value) > positionOf(state.offsets.get(record)))
      state.offsets.put(record, record.value)
  }
}

/** True when an open transaction may still change the committed offset. */
export function isUnstable(state: ShardState, key: OffsetKey): boolean {
  for (const records of state.transactionRecords.values())
    if (records.some((record) => hasKey(record, key))) return true
  return false
}

/** Returns the offsets that open transactions have written. */
export function listUnstableOffsets(state: ShardState): OffsetKey[] {
  return [...state.transactionRecords.values()].flat().filter((record) => record.type === 'offset')
}

function hasKey(record: ClassicGroupOrOffsetRecord, { group, topic, partition }: OffsetKey): boolean {
  return (
    record.type === 'offset' &&
    record.group === group &&
    record.topic === topic &&
    record.partition === partition
  )
}

/** Applies one record. */
export function replay(state: ShardState, record: ClassicGroupOrOffsetRecord): void {
  switch (record.type) {
    case 'group':
      if (record.value === null) {
        state.groups.delete(record.group)
        state.offsets.removeGroup(record.group)
      } else state.groups.set(record.group, record.value)
      assert(
        state.groups.has(record.group) === (record.value !== null),
        'the group matches the replayed record',
      )
      return
    case 'offset':
      if (record.value === null) {
        state.offsets.remove(record)
        for (const [producerId, records] of state.transactionRecords)
          state.transactionRecords.set(
            producerId,
            records.filter((each) => !hasKey(each, record)),
          )
        return
      }
      if (state.transactionRecords.size > 0) state.positions.set(record.value, state.nextPosition++)
      state.offsets.put(record, record.value)
      return
    default:
      assertNever(record)
  }
}
