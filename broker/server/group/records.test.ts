import { describe, expect, it } from 'vitest'
import { ZERO_UUID } from '../../protocol/reader.ts'
import { splitBatches } from '../../protocol/record-batch.ts'
import { decodeRecords } from '../../protocol/record-batch-records.ts'
import { decideCommit, decideGroupOffsetsRemoval, decideTopicOffsetsRemoval } from './offsets.ts'
import {
  type ClassicGroupOrOffsetRecord,
  type CoordinatorRecord,
  decodeRecord,
  encodeRecords,
  isClassicGroupOrOffsetRecord,
} from './records.ts'
import { replay, ShardState } from './replay.ts'

function roundTrip(records: readonly CoordinatorRecord[]): (CoordinatorRecord | null)[] {
  const bytes = encodeRecords(records, 1_700_000_000_000)
  return splitBatches(bytes, 'strict').flatMap((header) =>
    decodeRecords(bytes, header).map(({ key, value }) => (key === null ? null : decodeRecord(key, value))),
  )
}

function createOffsetRecord(
  partition: number,
  value: Partial<{ offset: number; expireTimestamp: number }> | null,
): ClassicGroupOrOffsetRecord {
  const defaults = {
    offset: 1,
    leaderEpoch: -1,
    metadata: 'm',
    commitTimestamp: 5,
    expireTimestamp: -1,
    topicId: ZERO_UUID,
  }
  return {
    type: 'offset',
    group: 'shop',
    topic: 'orders',
    partition,
    value: value === null ? null : { ...defaults, ...value },
  }
}

const GROUP_METADATA_RECORD: ClassicGroupOrOffsetRecord = {
  type: 'group',
  group: 'shop',
  value: {
    protocolType: 'consumer',
    generation: 3,
    protocol: 'range',
    leader: 'a',
    currentStateTimestamp: 7,
    members: [
      {
        memberId: 'a',
        groupInstanceId: 'till-1',
        clientId: 'app',
        clientHost: '/10.0.0.1',
        rebalanceTimeout: 60_000,
        sessionTimeout: 10_000,
        subscription: Buffer.from('s'),
        assignment: Buffer.from('p0'),
      },
    ],
  },
}

describe('records', () => {
  it('are the same after encoding and decoding, including tombstones and expiry times', () => {
    const records = [
      GROUP_METADATA_RECORD,
      createOffsetRecord(0, {}),
      createOffsetRecord(1, { expireTimestamp: 99 }),
      createOffsetRecord(0, null),
      { ...GROUP_METADATA_RECORD, value: null },
    ]
    expect(roundTrip(records)).toEqual(records)
  })

  it('are split into batches of limited size', () => {
    const records = Array.from({ length: 10_000 }, (_, partition) => createOffsetRecord(partition, {}))
    expect(splitBatches(encodeRecords(records, 1), 'strict').length).toBeGreaterThan(1)
    expect(roundTrip(records)).toEqual(records)
  })

  it('are ignored if their type is unknown', () => {
    expect(decodeRecord(Buffer.from([0, 99, 0, 1, 65]), null)).toBeNull()
  })

  it('are rejected if they are truncated', () => {
    expect(() => decodeRecord(Buffer.from([0, 1, 0, 9, 65]), null)).toThrow(
      expect.objectContaining({ name: 'KafkaError' }),
    )
  })
})

describe('replay', () => {
  it('builds the same state from the original records and from records that were encoded and decoded', () => {
    const records = [
      GROUP_METADATA_RECORD,
      createOffsetRecord(0, { offset: 1 }),
      createOffsetRecord(0, { offset: 2 }),
      createOffsetRecord(1, {}),
      createOffsetRecord(1, null),
    ]
    const incrementalState = new ShardState()
    for (const record of records) replay(incrementalState, record)
    const loadedState = new ShardState()
    for (const record of roundTrip(records))
      if (record !== null && isClassicGroupOrOffsetRecord(record)) replay(loadedState, record)
    expect(loadedState).toEqual(incrementalState)
    expect(incrementalState.offsets.offsetCountOf('shop')).toBe(1)
    expect([...incrementalState.offsets.topics()]).toEqual(['orders'])
  })

  it('ignores tombstones of unknown keys', () => {
    const state = new ShardState()
    replay(state, createOffsetRecord(0, null))
    replay(state, { ...GROUP_METADATA_RECORD, value: null })
    expect(state).toEqual(new ShardState())
  })

  it('removes all state of a group when it replays the tombstones of the group and its offsets', () => {
    for (const createTombstones of [
      (state: ShardState) => [
        ...decideGroupOffsetsRemoval(state, 'shop'),
        { ...GROUP_METADATA_RECORD, value: null },
      ],
      (state: ShardState) => [
        ...decideTopicOffsetsRemoval(state, 'orders'),
        { ...GROUP_METADATA_RECORD, value: null },
      ],
    ]) {
      const state = new ShardState()
      for (const record of [GROUP_METADATA_RECORD, createOffsetRecord(0, {}), createOffsetRecord(1, {})])
        replay(state, record)
      for (const record of createTombstones(state)) replay(state, record)
      expect(state).toEqual(new ShardState())
    }
  })
})

describe('decideCommit', () => {
  it('changes no state and returns results in the order of the request', () => {
    const state = new ShardState()
    const offsetFields = { topic: 'orders', offset: 1, leaderEpoch: 4, metadata: '' }
    const { records, outcomes } = decideCommit(state, {
      group: 'shop',
      offsets: [
        { ...offsetFields, partition: 0 },
        { ...offsetFields, partition: 1, metadata: 'long' },
        { ...offsetFields, partition: 2 },
      ],
      retentionTimeMs: -1,
      nowMs: 10,
      maxMetadataBytes: 3,
      findRefusal: () => null,
    })
    expect(outcomes).toEqual(['NONE', 'OFFSET_METADATA_TOO_LARGE', 'NONE'])
    expect(records).toMatchObject([
      { partition: 0, value: { commitTimestamp: 10, expireTimestamp: -1, leaderEpoch: 4 } },
      { partition: 2 },
    ])
    expect(state).toEqual(new ShardState())
  })
})
