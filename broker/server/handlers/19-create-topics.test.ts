import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type CreateTopicsRequestTopicInput, createTopics } from '../../protocol/generated/create-topics.ts'
import { metadata } from '../../protocol/generated/metadata.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'

const SOURCE_DYNAMIC_TOPIC = 1
const SOURCE_DEFAULT = 5

describe('CreateTopics', () => {
  let cluster: ClusterFixture
  beforeAll(async () => {
    cluster = await ClusterFixture.start({ brokers: 2, configs: { 'num.partitions': '3' } })
    await cluster.topic('taken')
    await cluster.topic('dotted.name')
  })
  afterAll(() => cluster.stop())

  const withTopicDefaults = (
    topic: Partial<CreateTopicsRequestTopicInput>,
  ): CreateTopicsRequestTopicInput => ({
    name: 'fresh',
    numPartitions: 1,
    replicationFactor: 1,
    assignments: [],
    configs: [],
    ...topic,
  })
  const sendCreateTopics = (
    topics: readonly Partial<CreateTopicsRequestTopicInput>[],
    version = 7,
    validateOnly = false,
  ) =>
    cluster.call(
      createTopics,
      { topics: topics.map(withTopicDefaults), timeoutMs: 1_000, validateOnly },
      { version },
    )
  const createAndGetError = async (topic: Partial<CreateTopicsRequestTopicInput>) => {
    const { topics } = await sendCreateTopics([topic])
    return errorNameOf(topics[0]?.errorCode ?? -1)
  }

  it.each([2, 3, 4, 5, 6, 7])('returns a result for every topic of the request in v%i', async (version) => {
    const { topics } = await sendCreateTopics(
      [{ name: `a${version}` }, { name: 'taken' }, { name: `b${version}` }],
      version,
    )
    expect(topics.map(({ name, errorCode }) => [name, errorNameOf(errorCode)])).toEqual([
      [`a${version}`, 'NONE'],
      ['taken', 'TOPIC_ALREADY_EXISTS'],
      [`b${version}`, 'NONE'],
    ])
  })

  it.each([5, 6, 7])(
    'returns the partition count, the replication factor and all configs in v%i',
    async (version) => {
      const configs = [{ name: 'retention.ms', value: '1000' }]
      const { topics } = await sendCreateTopics(
        [{ name: `c${version}`, numPartitions: -1, replicationFactor: -1, configs }],
        version,
      )
      expect(topics[0]).toMatchObject({ errorCode: 0, numPartitions: 3, replicationFactor: 1 })
      const returnedConfigs = new Map((topics[0]?.configs ?? []).map((config) => [config.name, config]))
      expect(returnedConfigs.get('retention.ms')).toMatchObject({
        value: '1000',
        configSource: SOURCE_DYNAMIC_TOPIC,
      })
      expect(returnedConfigs.get('cleanup.policy')).toMatchObject({
        value: 'delete',
        configSource: SOURCE_DEFAULT,
      })
      expect(returnedConfigs.size).toBeGreaterThan(25)
    },
  )

  it.each([
    ['an empty name', { name: '' }, 'INVALID_TOPIC_EXCEPTION'],
    ['the name ".."', { name: '..' }, 'INVALID_TOPIC_EXCEPTION'],
    ['a name with a slash', { name: '../../etc' }, 'INVALID_TOPIC_EXCEPTION'],
    ['a name with 250 characters', { name: 'x'.repeat(250) }, 'INVALID_TOPIC_EXCEPTION'],
    ['a name that collides with an existing topic', { name: 'dotted_name' }, 'INVALID_TOPIC_EXCEPTION'],
    ['the metadata topic', { name: '__cluster_metadata' }, 'INVALID_REQUEST'],
    ['an existing name', { name: 'taken' }, 'TOPIC_ALREADY_EXISTS'],
    ['0 partitions', { numPartitions: 0 }, 'INVALID_PARTITIONS'],
    ['-2 partitions', { numPartitions: -2 }, 'INVALID_PARTITIONS'],
    ['2^31-1 partitions', { numPartitions: 2_147_483_647 }, 'POLICY_VIOLATION'],
    ['0 replicas', { replicationFactor: 0 }, 'INVALID_REPLICATION_FACTOR'],
    [
      'a replication factor above the number of brokers',
      { replicationFactor: 3 },
      'INVALID_REPLICATION_FACTOR',
    ],
    ['an unknown config', { configs: [{ name: 'no.such', value: '1' }] }, 'INVALID_CONFIG'],
    ['an invalid config value', { configs: [{ name: 'retention.ms', value: 'x' }] }, 'INVALID_CONFIG'],
    ['a null config value', { configs: [{ name: 'retention.ms', value: null }] }, 'INVALID_CONFIG'],
    [
      'a config value that is too long',
      { configs: [{ name: 'leader.replication.throttled.replicas', value: '1:1,'.repeat(9_000) }] },
      'INVALID_CONFIG',
    ],
    [
      'both a partition count and an assignment',
      { assignments: [{ partitionIndex: 0, brokerIds: [1] }] },
      'INVALID_REQUEST',
    ],
    [
      'an assignment with an unknown broker',
      { numPartitions: -1, replicationFactor: -1, assignments: [{ partitionIndex: 0, brokerIds: [9] }] },
      'INVALID_REPLICA_ASSIGNMENT',
    ],
    [
      'an assignment with a duplicate broker',
      { numPartitions: -1, replicationFactor: -1, assignments: [{ partitionIndex: 0, brokerIds: [1, 1] }] },
      'INVALID_REPLICA_ASSIGNMENT',
    ],
    [
      'an assignment that skips a partition index',
      { numPartitions: -1, replicationFactor: -1, assignments: [{ partitionIndex: 1, brokerIds: [1] }] },
      'INVALID_REPLICA_ASSIGNMENT',
    ],
  ] satisfies [string, Partial<CreateTopicsRequestTopicInput>, string][])(
    'rejects %s',
    async (_what, topic, errorName) => {
      expect(await createAndGetError(topic)).toBe(errorName)
    },
  )

  it('does not create the topic if `validateOnly` is set', async () => {
    const { topics } = await sendCreateTopics([{ name: 'checked' }], 7, true)
    expect(topics[0]).toMatchObject({ errorCode: 0, numPartitions: 1 })
    const metadataResponse = await cluster.call(metadata, { topics: [{ name: 'checked' }] }, { version: 12 })
    expect(errorNameOf(metadataResponse.topics[0]?.errorCode ?? 0)).toBe('UNKNOWN_TOPIC_OR_PARTITION')
  })

  it('rejects duplicate topic names, including very long names', async () => {
    for (const name of ['double', 'x'.repeat(32_000)]) {
      for (const version of [2, 4, 7]) {
        const { topics } = await sendCreateTopics([{ name }, { name }], version)
        expect(topics.map(({ errorCode }) => errorNameOf(errorCode))).toEqual(['INVALID_REQUEST'])
      }
    }
  })
})
