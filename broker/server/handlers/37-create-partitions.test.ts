import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { createPartitions } from '../../protocol/generated/create-partitions.ts'
import { metadata } from '../../protocol/generated/metadata.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'

describe('CreatePartitions', () => {
  let cluster: ClusterFixture
  beforeAll(async () => {
    cluster = await ClusterFixture.start({ brokers: 2 })
    await cluster.topic('t', { partitions: 2 })
    await cluster.topic('u')
  })
  afterAll(() => cluster.stop())

  const increasePartitions = async (
    topics: readonly {
      readonly name: string
      readonly count: number
      readonly assignments?: { brokerIds: number[] }[]
    }[],
    version = 3,
  ) => {
    const { results } = await cluster.call(
      createPartitions,
      {
        topics: topics.map((topic) => ({ assignments: null, ...topic })),
        timeoutMs: 1_000,
        validateOnly: false,
      },
      { version },
    )
    return results.map(({ name, errorCode }) => [name, errorNameOf(errorCode)])
  }
  const fetchPartitionCount = async (name: string) => {
    const { topics } = await cluster.call(metadata, { topics: [{ name }] }, { version: 12 })
    return topics[0]?.partitions.length
  }

  it.each([0, 1, 2, 3])('returns a result for every topic of the request in v%i', async (version) => {
    const name = `v${version}`
    await cluster.topic(name)
    expect(
      await increasePartitions(
        [
          { name, count: 3 },
          { name: 'nowhere', count: 3 },
        ],
        version,
      ),
    ).toEqual([
      [name, 'NONE'],
      ['nowhere', 'UNKNOWN_TOPIC_OR_PARTITION'],
    ])
    await expect.poll(() => fetchPartitionCount(name)).toBe(3)
  })

  it.each([
    ['the current partition count', { count: 2 }, 'INVALID_PARTITIONS'],
    ['a lower partition count', { count: 1 }, 'INVALID_PARTITIONS'],
    ['a count of 0', { count: 0 }, 'INVALID_PARTITIONS'],
    ['a negative count', { count: -5 }, 'INVALID_PARTITIONS'],
    ['a count of 2^31-1', { count: 2_147_483_647 }, 'POLICY_VIOLATION'],
    [
      'an assignment that does not match the number of new partitions',
      { count: 4, assignments: [{ brokerIds: [1] }] },
      'INVALID_REPLICA_ASSIGNMENT',
    ],
    [
      'an assignment with an unknown broker',
      { count: 3, assignments: [{ brokerIds: [8] }] },
      'INVALID_REPLICA_ASSIGNMENT',
    ],
    [
      'an assignment with a different replication factor than the topic',
      { count: 3, assignments: [{ brokerIds: [1, 2] }] },
      'INVALID_REPLICA_ASSIGNMENT',
    ],
    ['an empty assignment', { count: 3, assignments: [{ brokerIds: [] }] }, 'INVALID_REPLICA_ASSIGNMENT'],
  ])('rejects %s', async (_what, topicFields, error) => {
    expect(await increasePartitions([{ name: 't', ...topicFields }])).toEqual([['t', error]])
    expect(await fetchPartitionCount('t')).toBe(2)
  })

  it('limits the total number of new partitions in one request', async () => {
    expect(
      await increasePartitions([
        { name: 't', count: 10_003 },
        { name: 'u', count: 10_002 },
      ]),
    ).toEqual([
      ['t', 'POLICY_VIOLATION'],
      ['u', 'POLICY_VIOLATION'],
    ])
  })

  it('rejects a topic that is in the request twice', async () => {
    expect(
      await increasePartitions([
        { name: 't', count: 5 },
        { name: 't', count: 6 },
      ]),
    ).toEqual([['t', 'INVALID_REQUEST']])
  })
})
