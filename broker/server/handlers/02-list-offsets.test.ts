import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { listOffsets } from '../../protocol/generated/list-offsets.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'

const BASE_TIMESTAMP_MS = Date.now() - 60_000

describe('ListOffsets', () => {
  let cluster: ClusterFixture
  beforeAll(async () => {
    cluster = await ClusterFixture.start()
    await cluster.topic('t', { partitions: 2 })
    // The record with the highest timestamp (500) is in the middle of the log. The records with timestamps 300 and 400
    // follow it.
    for (const timestampDeltasMs of [[0, 100], [500, 300], [400]]) {
      await cluster.produce('t', {
        records: timestampDeltasMs.map((ms) => ({
          timestampMs: BASE_TIMESTAMP_MS + ms,
          key: null,
          value: Buffer.from('v'),
        })),
      })
    }
  })
  afterAll(() => cluster.stop())

  const lookUpOffset = async (timestamp: number, version: number, partitionFields: object = {}) => {
    const { topics } = await cluster.call(
      listOffsets,
      {
        replicaId: -1,
        topics: [{ name: 't', partitions: [{ partitionIndex: 0, timestamp, ...partitionFields }] }],
      },
      { version },
    )
    const response = topics[0]?.partitions[0]
    return response?.errorCode === 0 ? response.offset : errorNameOf(response?.errorCode ?? -1)
  }

  it.each([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11])('finds offsets by timestamp in v%i', async (version) => {
    expect(await lookUpOffset(-1, version)).toBe(5)
    expect(await lookUpOffset(-2, version)).toBe(0)
    expect(await lookUpOffset(BASE_TIMESTAMP_MS + 1, version)).toBe(1)
    expect(await lookUpOffset(BASE_TIMESTAMP_MS + 100, version)).toBe(1)
    expect(await lookUpOffset(BASE_TIMESTAMP_MS + 101, version)).toBe(2)
    expect(await lookUpOffset(BASE_TIMESTAMP_MS + 501, version)).toBe(-1)
  })

  it('refuses a partition that is named twice, and an unknown isolation level', async () => {
    const partitions = [0, 1, 0].map((partitionIndex) => ({ partitionIndex, timestamp: -1 }))
    const ask = async (isolationLevel: number) => {
      const request = { replicaId: -1, isolationLevel, topics: [{ name: 't', partitions }] }
      const { topics } = await cluster.call(listOffsets, request, { version: 7 })
      return topics[0]?.partitions.map(({ errorCode }) => errorNameOf(errorCode))
    }
    expect(await ask(0)).toEqual(['INVALID_REQUEST', 'NONE'])
    expect(await ask(2)).toEqual(['INVALID_REQUEST', 'INVALID_REQUEST'])
  })

  it.each([
    [-3, 7, 2],
    [-4, 8, 0],
    [-5, 9, -1],
    [-6, 11, -1],
  ])(
    'supports the special timestamp %i in v%i, but not in the previous version',
    async (timestamp, firstVersion, offset) => {
      expect(await lookUpOffset(timestamp, firstVersion)).toBe(offset)
      expect(await lookUpOffset(timestamp, firstVersion - 1)).toBe('UNSUPPORTED_VERSION')
    },
  )

  it('rejects a negative timestamp that has no special meaning', async () => {
    expect(await lookUpOffset(-7, 11)).toBe('UNSUPPORTED_VERSION')
  })

  it('rejects a missing partition and an unknown leader epoch', async () => {
    expect(await lookUpOffset(-1, 7, { partitionIndex: 9 })).toBe('UNKNOWN_TOPIC_OR_PARTITION')
    expect(await lookUpOffset(-1, 7, { currentLeaderEpoch: 3 })).toBe('UNKNOWN_LEADER_EPOCH')
  })

  it('returns offset -1 for a timestamp search in an empty partition', async () => {
    expect(await lookUpOffset(BASE_TIMESTAMP_MS, 7, { partitionIndex: 1 })).toBe(-1)
    expect(await lookUpOffset(-3, 7, { partitionIndex: 1 })).toBe(-1)
  })
})
