import { describe, expect, it } from 'vitest'
import { splitBatches } from '../../protocol/record-batch.ts'
import { decodeRecords } from '../../protocol/record-batch-records.ts'
import { decodeShareStateRecord, encodeShareStateRecord, type ShareStateRecord } from './state-records.ts'
import type { StateChange } from './state-store.ts'
import { StateTable } from './state-table.ts'

const KEY = { groupId: 'g', topicId: 'AAECAwQFBgcICQoLDA0ODw', partition: 3 }
const SNAPSHOT_OPTIONS = { updatesPerSnapshot: 2, nowMs: 7 }

function stateChange(options: Partial<StateChange> = {}): StateChange {
  return {
    stateEpoch: 1,
    leaderEpoch: 0,
    startOffset: 0,
    deliveryCompleteCount: 0,
    batches: [],
    ...options,
  }
}

/** Wraps a `StateTable`. Every record is encoded and decoded before it is replayed into the table. */
class RoundTripTable {
  readonly table = new StateTable()
  nextOffset = 0

  apply(record: ShareStateRecord | null): ShareStateRecord['type'] | 'none' {
    if (record === null) return 'none'
    const bytes = encodeShareStateRecord(record, 1)
    const [header] = splitBatches(bytes, 'strict')
    if (header === undefined) throw new TypeError('the encoded record contains no batch')
    for (const { key, value } of decodeRecords(bytes, header)) {
      const decodedRecord = decodeShareStateRecord(key ?? Buffer.alloc(0), value)
      if (decodedRecord !== null) this.table.replay(decodedRecord, this.nextOffset)
      this.nextOffset += 1
      return decodedRecord?.type ?? 'none'
    }
    return 'none'
  }

  initialize(stateEpoch = 1, startOffset = 0) {
    return this.apply(this.table.createInitializationRecord(KEY, { stateEpoch, startOffset }, 5))
  }

  write(options: Partial<StateChange> = {}) {
    return this.apply(this.table.createChangeRecord(KEY, stateChange(options), SNAPSHOT_OPTIONS))
  }
}

const errorNamed = (errorName: string) => expect.objectContaining({ errorName })

describe('states of share partitions', () => {
  it('cannot be read or written before they are initialized', () => {
    const { table } = new RoundTripTable()
    expect(() => table.read(KEY, 0)).toThrow(errorNamed('INVALID_REQUEST'))
    expect(() => table.createChangeRecord(KEY, stateChange(), SNAPSHOT_OPTIONS)).toThrow(
      errorNamed('INVALID_REQUEST'),
    )
    expect(table.summary(KEY)).toEqual({
      stateEpoch: 0,
      leaderEpoch: 0,
      startOffset: -1,
      deliveryCompleteCount: -1,
    })
    expect(table.createRemovalRecord(KEY)).toBeNull()
  })

  it('are stored as updates, with a snapshot after `updatesPerSnapshot` updates', () => {
    const table = new RoundTripTable()
    expect(table.initialize()).toBe('snapshot')
    expect([table.write(), table.write(), table.write(), table.write()]).toEqual([
      'update',
      'update',
      'snapshot',
      'update',
    ])
    expect(table.table.oldestSnapshotOffset).toBe(3)
  })

  it('fence an older leader after a newer leader has read the state', () => {
    const table = new RoundTripTable()
    table.initialize()
    expect(table.apply(table.table.createLeaderEpochRecord(KEY, 4, SNAPSHOT_OPTIONS))).toBe('update')
    expect(table.table.createLeaderEpochRecord(KEY, 4, SNAPSHOT_OPTIONS)).toBeNull()
    expect(() => table.write({ leaderEpoch: 3 })).toThrow(errorNamed('FENCED_LEADER_EPOCH'))
    expect(() => table.table.read(KEY, 3)).toThrow(errorNamed('FENCED_LEADER_EPOCH'))
    expect(table.write({ leaderEpoch: 4 })).toBe('update')
  })

  it('fence changes with an old state epoch', () => {
    const table = new RoundTripTable()
    table.initialize(1)
    table.initialize(2, 50)
    expect(() => table.write({ stateEpoch: 1 })).toThrow(errorNamed('FENCED_STATE_EPOCH'))
    expect(() => table.initialize(1)).toThrow(errorNamed('FENCED_STATE_EPOCH'))
    expect(table.table.read(KEY, 0)).toEqual({ stateEpoch: 2, startOffset: 50, batches: [] })
  })

  it('never decrease the start offset within a state epoch', () => {
    const table = new RoundTripTable()
    table.initialize()
    table.write({ startOffset: 10 })
    table.write({ startOffset: 5 })
    expect(table.table.read(KEY, 0).startOffset).toBe(10)
  })

  it('are the same whether they are built from updates or from a snapshot', () => {
    const fromUpdates = new RoundTripTable()
    fromUpdates.initialize()
    const batches = [{ firstOffset: 2, lastOffset: 4, deliveryState: 2, deliveryCount: 1 }]
    fromUpdates.write({ startOffset: 1, deliveryCompleteCount: 3, batches, leaderEpoch: 2 })
    const fromSnapshot = new RoundTripTable()
    fromSnapshot.apply(fromUpdates.table.createSnapshotRecord(KEY, 9))
    expect(fromSnapshot.table.read(KEY, 2)).toEqual(fromUpdates.table.read(KEY, 2))
    expect(fromSnapshot.table.summary(KEY)).toEqual(fromUpdates.table.summary(KEY))
    expect(() => fromSnapshot.table.read(KEY, 1)).toThrow(errorNamed('FENCED_LEADER_EPOCH'))
  })

  it('can be initialized with a lower state epoch after they were removed', () => {
    const table = new RoundTripTable()
    table.initialize(5)
    table.apply(table.table.createRemovalRecord(KEY))
    expect(table.table.size).toBe(0)
    expect(table.initialize(1)).toBe('snapshot')
  })
})
