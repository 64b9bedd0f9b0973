import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { deleteRecords } from '../../protocol/generated/delete-records.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'

const record = { timestampMs: Date.now(), key: Buffer.from('k'), value: Buffer.from('v') }

describe('DeleteRecords', () => {
  let cluster: ClusterFixture
  beforeAll(async () => {
    cluster = await ClusterFixture.start({ brokers: 2 })
    await cluster.topic('t', { assignment: [1, 2] })
    await cluster.topic('compacted', { assignment: [1], configs: { 'cleanup.policy': 'compact' } })
    for (let batchIndex = 0; batchIndex < 5; batchIndex += 1)
      await cluster.produce('t', { records: [record, record] })
  })
  afterAll(() => cluster.stop())

  const deleteRecordsBefore = async (offset: number, partitionOverrides: object = {}, version = 2) => {
    const { name, partitionIndex } = { name: 't', partitionIndex: 0, ...partitionOverrides }
    const { topics } = await cluster.call(
      deleteRecords,
      { topics: [{ name, partitions: [{ partitionIndex, offset }] }], timeoutMs: 1_000 },
      { version },
    )
    const response = topics[0]?.partitions[0]
    return response?.errorCode === 0 ? response.lowWatermark : errorNameOf(response?.errorCode ?? -1)
  }

  it('advances the log start offset in every API version, and never moves it back', async () => {
    expect(await deleteRecordsBefore(1, {}, 0)).toBe(1)
    expect(await deleteRecordsBefore(3, {}, 1)).toBe(3)
    expect(await deleteRecordsBefore(2, {}, 2)).toBe(3)
    expect(errorNameOf((await cluster.fetch('t', 2)).errorCode)).toBe('OFFSET_OUT_OF_RANGE')
    expect((await cluster.fetch('t', 3)).logStartOffset).toBe(3)
  })

  it.each([
    ['an offset above the high watermark', 11, {}, 'OFFSET_OUT_OF_RANGE'],
    ['a negative offset that is not -1', -2, {}, 'OFFSET_OUT_OF_RANGE'],
    ['a missing topic', 0, { name: 'nowhere' }, 'UNKNOWN_TOPIC_OR_PARTITION'],
    ['a missing partition', 0, { partitionIndex: 5 }, 'UNKNOWN_TOPIC_OR_PARTITION'],
    ['a partition that another broker leads', 0, { partitionIndex: 1 }, 'NOT_LEADER_OR_FOLLOWER'],
    ['an internal topic', 0, { name: '__consumer_offsets' }, 'INVALID_TOPIC_EXCEPTION'],
    ['a topic with cleanup.policy=compact', 0, { name: 'compacted' }, 'POLICY_VIOLATION'],
  ])('rejects %s', async (_what, offset, partitionOverrides, error) => {
    expect(await deleteRecordsBefore(offset, partitionOverrides)).toBe(error)
  })

  it('deletes all records up to the high watermark for offset -1', async () => {
    expect(await deleteRecordsBefore(-1)).toBe(10)
    expect(await cluster.fetch('t', 10)).toMatchObject({
      errorCode: 0,
      logStartOffset: 10,
      highWatermark: 10,
    })
  })
})
