/**
 * The committed offsets and classic groups of one shard. They change only when a record is replayed. The shard replays
 * records when it loads its log, and after each append. `GroupsOfType.replay` replays the records of consumer and share
 * groups.
 */

import { assert, assertNever } from '../base/assert.ts'
import type { Int64 } from '../base/int64.ts'
import { type OffsetKey, OffsetTable } from './offset-table.ts'
import type { ClassicGroupOrOffsetRecord, StoredGroup } from './records.ts'

/** The committed offsets and classic groups of one shard. */
export class ShardState {
  readonly groups = new Map<string, StoredGroup>()
  readonly offsets = new OffsetTable()
  /** Records of open transactions by producer id, in log order. */
  readonly transactionRecords = new Map<Int64, ClassicGroupOrOffsetRecord[]>()
}

/** Stores a record that belongs to an open transaction. The record takes effect when the transaction commits. */
export function replayInTransaction(
  state: ShardState,
  producerId: Int64,
  record: ClassicGroupOrOffsetRecord,
): void {
  const records = state.transactionRecords.get(producerId)
  if (records === undefined) state.transactionRecords.set(producerId, [record])
  else records.push(record)
}

/** Applies the records of a committed transaction, or discards the records of an aborted transaction. */
export function endTransaction(state: ShardState, producerId: Int64, isCommit: boolean): void {
  const records = state.transactionRecords.get(producerId)
  if (records === undefined) return
  state.transactionRecords.delete(producerId)
  if (isCommit) for (const record of records) replay(state, record)
}

/** True when an open transaction may still change the committed offset. */
export function isUnstable(state: ShardState, key: OffsetKey): boolean {
  for (const records of state.transactionRecords.values()) {
    const hasOffset = records.some(
      (record) =>
        record.type === 'offset' &&
        record.group === key.group &&
        record.topic === key.topic &&
        record.partition === key.partition,
    )
    if (hasOffset) return true
  }
  return false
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
      if (record.value === null) state.offsets.remove(record)
      else state.offsets.put(record, record.value)
      return
    default:
      assertNever(record)
  }
}
