import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { describeTopicPartitions } from '../../protocol/generated/describe-topic-partitions.ts'
import { listConfigResources } from '../../protocol/generated/list-config-resources.ts'
import { unregisterBroker } from '../../protocol/generated/unregister-broker.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'

let cluster: ClusterFixture

beforeAll(async () => {
  cluster = await ClusterFixture.start({ brokers: 2 })
  await cluster.topic('a', { partitions: 3 })
  await cluster.topic('b', { partitions: 2 })
})
afterAll(() => cluster.stop())

describe('DescribeTopicPartitions', () => {
  it('returns topics in pages sorted by name, and each partition exactly once', async () => {
    const returnedPartitions: string[] = []
    let cursor: { topicName: string; partitionIndex: number } | null = null
    for (let page = 0; page < 10; page += 1) {
      const response: {
        topics: readonly { name: string | null; partitions: readonly { partitionIndex: number }[] }[]
        nextCursor: { topicName: string; partitionIndex: number } | null
      } = await cluster.call(
        describeTopicPartitions,
        { topics: [], responsePartitionLimit: 2, cursor },
        { version: 0 },
      )
      for (const { name, partitions } of response.topics) {
        returnedPartitions.push(...partitions.map(({ partitionIndex }) => `${name}-${partitionIndex}`))
      }
      cursor = response.nextCursor
      if (cursor === null) break
    }
    expect(returnedPartitions).toEqual(['a-0', 'a-1', 'a-2', 'b-0', 'b-1'])
  })

  it('returns different errors for a missing topic and an invalid name', async () => {
    const { topics } = await cluster.call(
      describeTopicPartitions,
      { topics: [{ name: 'nope' }, { name: 'not legal' }] },
      { version: 0 },
    )
    expect(topics.map(({ name, errorCode }) => [name, errorNameOf(errorCode)])).toEqual([
      ['nope', 'UNKNOWN_TOPIC_OR_PARTITION'],
      ['not legal', 'INVALID_TOPIC_EXCEPTION'],
    ])
  })
})

describe('ListConfigResources', () => {
  it('lists topics and brokers by type and rejects unknown types', async () => {
    const listResources = (resourceTypes: number[]) =>
      cluster.call(listConfigResources, { resourceTypes }, { version: 1 })
    expect((await listResources([2])).configResources.map(({ resourceName }) => resourceName)).toEqual([
      'a',
      'b',
    ])
    expect((await listResources([4])).configResources.map(({ resourceName }) => resourceName)).toEqual([
      '1',
      '2',
    ])
    expect(errorNameOf((await listResources([99])).errorCode)).toBe('UNSUPPORTED_VERSION')
  })
})

describe('UnregisterBroker', () => {
  it('rejects a broker id that is not registered', async () => {
    const { errorCode } = await cluster.call(unregisterBroker, { brokerId: 77 }, { version: 0 })
    expect(errorNameOf(errorCode)).toBe('BROKER_ID_NOT_REGISTERED')
  })
})
