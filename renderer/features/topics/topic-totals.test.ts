import { describe, expect, it } from 'vitest'
import type { PartitionDetail, TopicDetail } from '#contract/kafka/topics'
import { calculateTopicTotals, describeTopicHealth, relativeSize } from './topic-totals.ts'

const partition = (index: number, overrides: Partial<PartitionDetail> = {}): PartitionDetail => ({
  partition: index,
  leaderId: 1,
  leaderEpoch: 0,
  replicas: [1, 2, 3],
  inSyncReplicas: [1, 2, 3],
  offlineReplicas: [],
  startOffset: 10,
  endOffset: 30,
  sizeBytes: 100,
  error: null,
  ...overrides,
})
const topic = (...partitions: PartitionDetail[]): TopicDetail => ({
  name: 't',
  caveats: [],
  readAtMs: 0,
  topicId: null,
  isInternal: false,
  replicationFactor: 3,
  cleanupPolicy: 'delete',
  partitions,
})

describe('calculateTopicTotals', () => {
  it('returns the sums over all partitions', () => {
    expect(calculateTopicTotals(topic(partition(0), partition(1)))).toMatchObject({
      records: { kind: 'exact', value: 40 },
      size: { kind: 'exact', value: 200 },
    })
  })

  it('marks a sum as partial if the value for one partition is unknown', () => {
    const totals = calculateTopicTotals(topic(partition(0), partition(1, { endOffset: null })))
    expect(totals.records).toMatchObject({ kind: 'atLeast', roughValue: 20 })
    expect(calculateTopicTotals(topic(partition(0, { sizeBytes: null }))).size.kind).toBe('unknown')
  })
})

describe('describeTopicHealth', () => {
  it.each([
    ['2/2 partitions have a leader, all replicas in sync', [partition(0), partition(1)]],
    [
      '2/2 partitions have a leader, 1 under-replicated, out of sync on broker 3',
      [partition(0), partition(1, { inSyncReplicas: [1, 2] })],
    ],
    [
      '1/2 partitions have a leader, 1 partition without a leader',
      [partition(0), partition(1, { leaderId: -1, inSyncReplicas: [] })],
    ],
  ])('returns "%s"', (text, partitions) => {
    expect(describeTopicHealth(topic(...partitions)).text).toBe(text)
  })
})

describe('relativeSize', () => {
  it('returns the partition size and the average size as fractions of the largest size', () => {
    const partitions = [partition(0, { sizeBytes: 300 }), partition(1, { sizeBytes: 100 })]
    expect(relativeSize(100, partitions)).toEqual({ ratio: 1 / 3, averageRatio: 2 / 3 })
  })

  it('leaves a partition of unknown size out of the average', () => {
    expect(relativeSize(100, [{ sizeBytes: 100 }, { sizeBytes: null }])).toEqual({
      ratio: 1,
      averageRatio: 1,
    })
  })
})
