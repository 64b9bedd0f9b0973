import { beforeEach, describe, expect, it } from 'vitest'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import {
  type ControllerFixture,
  createTopic,
  openController,
  registerAndUnfenceBroker,
  sendHeartbeat,
} from '../../testing/controller-fixture.ts'
import { alterConfigs, incrementalAlterConfigs } from './config-commands.ts'
import { createPartitions, createTopics, deleteTopics } from './topic-commands.ts'

let fixture: ControllerFixture
beforeEach(async () => {
  fixture = await openController()
  for (const brokerId of [1, 2, 3]) await registerAndUnfenceBroker(fixture.controller, brokerId)
})

const getErrorName = (result: { errorCode: number } | undefined) => errorNameOf(result?.errorCode ?? -1)

async function tryCreateTopic(topic: Parameters<typeof createTopic>[1]) {
  const [result] = await createTopic(fixture, topic)
  return result
}

function createTopicWithAssignments(
  name: string,
  assignments: readonly { partitionIndex: number; brokerIds: readonly number[] }[],
) {
  return fixture.controller.submit((image) =>
    createTopics(
      image,
      {
        topics: [{ name, numPartitions: -1, replicationFactor: -1, assignments, configs: [] }],
        timeoutMs: 1_000,
        validateOnly: false,
      },
      fixture.topicCreationSettings,
    ),
  )
}

describe('createTopics', () => {
  it('distributes leaders evenly over the brokers', async () => {
    await tryCreateTopic({ name: 'orders', partitions: 9, replicas: 3 })
    const partitions = fixture.controller.image.topics.get('orders')?.partitions ?? []
    const leaders = partitions.map(({ leaderId }) => leaderId)
    for (const brokerId of [1, 2, 3]) expect(leaders.filter((leader) => leader === brokerId)).toHaveLength(3)
    for (const { replicas } of partitions) expect(new Set(replicas).size).toBe(3)
  })

  it.each([
    ['an empty string', '', 'INVALID_TOPIC_EXCEPTION'],
    ['a dot', '.', 'INVALID_TOPIC_EXCEPTION'],
    ['two dots', '..', 'INVALID_TOPIC_EXCEPTION'],
    ['a space', 'my topic', 'INVALID_TOPIC_EXCEPTION'],
    ['a slash', '../escape', 'INVALID_TOPIC_EXCEPTION'],
    ['250 characters', 'x'.repeat(250), 'INVALID_TOPIC_EXCEPTION'],
  ])('rejects an invalid topic name: %s', async (_what, name, error) => {
    expect(getErrorName(await tryCreateTopic({ name }))).toBe(error)
    expect(fixture.controller.image.topics.count).toBe(0)
  })

  it('rejects a name that already exists or that differs from an existing name only in dots and underscores', async () => {
    await tryCreateTopic({ name: 'shop.orders' })
    expect(getErrorName(await tryCreateTopic({ name: 'shop.orders' }))).toBe('TOPIC_ALREADY_EXISTS')
    expect(getErrorName(await tryCreateTopic({ name: 'shop_orders' }))).toBe('INVALID_TOPIC_EXCEPTION')
  })

  it('rejects a partition count of 0, and a replication factor that is 0 or exceeds the broker count', async () => {
    expect(getErrorName(await tryCreateTopic({ name: 'a', partitions: 0 }))).toBe('INVALID_PARTITIONS')
    expect(getErrorName(await tryCreateTopic({ name: 'a', replicas: 0 }))).toBe('INVALID_REPLICATION_FACTOR')
    expect(getErrorName(await tryCreateTopic({ name: 'a', replicas: 4 }))).toBe('INVALID_REPLICATION_FACTOR')
  })

  it('rejects too many partitions in one request and creates no topic', async () => {
    for (const partitions of [10_000, 2_000_000_000])
      await expect(tryCreateTopic({ name: 'a', partitions })).rejects.toMatchObject({
        errorName: 'POLICY_VIOLATION',
      })
    expect(fixture.controller.image.topics.count).toBe(0)
  })

  it('rejects unknown configs and invalid values', async () => {
    expect(getErrorName(await tryCreateTopic({ name: 'a', configs: { 'no.such.config': '1' } }))).toBe(
      'INVALID_CONFIG',
    )
    expect(getErrorName(await tryCreateTopic({ name: 'a', configs: { 'retention.ms': 'soon' } }))).toBe(
      'INVALID_CONFIG',
    )
  })

  it('accepts a valid manual assignment and rejects an invalid one', async () => {
    const [validTopic] = await createTopicWithAssignments('a', [
      { partitionIndex: 1, brokerIds: [3, 1] },
      { partitionIndex: 0, brokerIds: [2, 3] },
    ])
    expect(validTopic).toMatchObject({ errorCode: 0, numPartitions: 2, replicationFactor: 2 })
    expect(fixture.controller.image.topics.get('a')?.partitions.map(({ leaderId }) => leaderId)).toEqual([
      2, 3,
    ])
    const invalidAssignments = [
      [{ partitionIndex: 0, brokerIds: [1, 1] }],
      [{ partitionIndex: 0, brokerIds: [9] }],
      [{ partitionIndex: 0, brokerIds: [] }],
      [{ partitionIndex: 1, brokerIds: [1] }],
      [
        { partitionIndex: 0, brokerIds: [1] },
        { partitionIndex: 1, brokerIds: [1, 2] },
      ],
    ]
    for (const assignments of invalidAssignments) {
      const [result] = await createTopicWithAssignments('b', assignments)
      expect(getErrorName(result)).toBe('INVALID_REPLICA_ASSIGNMENT')
    }
  })

  it('returns INVALID_REQUEST once for a topic that is in the request twice', async () => {
    const topicRequest = { name: 'a', numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] }
    const results = await fixture.controller.submit((image) =>
      createTopics(
        image,
        { topics: [topicRequest, topicRequest], timeoutMs: 1_000, validateOnly: false },
        fixture.topicCreationSettings,
      ),
    )
    expect(results.map(getErrorName)).toEqual(['INVALID_REQUEST'])
  })

  it('does not create the topic if `validateOnly` is set', async () => {
    const topicRequest = { name: 'a', numPartitions: 3, replicationFactor: 1, assignments: [], configs: [] }
    const [result] = await fixture.controller.submit((image) =>
      createTopics(
        image,
        { topics: [topicRequest], timeoutMs: 1_000, validateOnly: true },
        fixture.topicCreationSettings,
      ),
    )
    expect(result).toMatchObject({ errorCode: 0, numPartitions: 3 })
    expect(fixture.controller.image.topics.count).toBe(0)
  })
})

describe('deleteTopics', () => {
  const submitDeleteTopics = (
    topics: { name: string | null; topicId: string }[],
    topicNames: string[] = [],
  ) => fixture.controller.submit((image) => deleteTopics(image, { topics, topicNames, timeoutMs: 1_000 }))

  it('deletes topics by name and by id, and gives a re-created topic a new id', async () => {
    const originalTopic = await tryCreateTopic({ name: 'a' })
    await submitDeleteTopics([], ['a'])
    const recreatedTopic = await tryCreateTopic({ name: 'a' })
    expect(recreatedTopic?.topicId).not.toBe(originalTopic?.topicId)
    const [resultById] = await submitDeleteTopics([{ name: null, topicId: recreatedTopic?.topicId ?? '' }])
    expect(resultById).toMatchObject({ errorCode: 0, name: 'a' })
    expect(fixture.controller.image.topics.count).toBe(0)
  })

  it('deletes the configs of a deleted topic', async () => {
    await tryCreateTopic({ name: 'a', configs: { 'retention.ms': '1000' } })
    await submitDeleteTopics([], ['a'])
    await tryCreateTopic({ name: 'a' })
    expect(fixture.controller.image.configs.get(2, 'a').size).toBe(0)
  })

  it('rejects unknown topics', async () => {
    const [resultByName] = await submitDeleteTopics([], ['gone'])
    const [resultById] = await submitDeleteTopics([{ name: null, topicId: 'gone-gone-gone-gone-go' }])
    expect([resultByName, resultById].map(getErrorName)).toEqual([
      'UNKNOWN_TOPIC_OR_PARTITION',
      'UNKNOWN_TOPIC_ID',
    ])
  })
})

describe('replica placement with fenced brokers', () => {
  const partitionsOf = (topic: string) => fixture.controller.image.topics.get(topic)?.partitions ?? []

  async function shutDownBroker(brokerId: number): Promise<void> {
    const brokerEpoch = fixture.controller.image.brokers.get(brokerId)?.brokerEpoch ?? -1
    await sendHeartbeat(fixture.controller, brokerId, { brokerEpoch, wantShutDown: true })
    expect(fixture.controller.image.brokers.get(brokerId)?.isFenced).toBe(true)
  }

  it('uses no fenced broker if there are enough unfenced brokers', async () => {
    await shutDownBroker(2)
    await tryCreateTopic({ name: 'a', partitions: 6, replicas: 2 })
    expect(new Set(partitionsOf('a').flatMap(({ replicas }) => replicas))).toEqual(new Set([1, 3]))
  })

  it('distributes the remaining replicas over the fenced brokers, and keeps them out of the ISR', async () => {
    await shutDownBroker(1)
    await shutDownBroker(2)
    expect(getErrorName(await tryCreateTopic({ name: 'a', partitions: 2, replicas: 2 }))).toBe('NONE')
    expect(partitionsOf('a')).toMatchObject([
      { replicas: [3, 1], inSyncReplicas: [3], leaderId: 3 },
      { replicas: [3, 2], inSyncReplicas: [3], leaderId: 3 },
    ])
  })

  it('rejects a topic if all brokers are fenced', async () => {
    for (const brokerId of [1, 2, 3]) await shutDownBroker(brokerId)
    expect(getErrorName(await tryCreateTopic({ name: 'a', replicas: 1 }))).toBe('INVALID_REPLICATION_FACTOR')
  })
})

describe('createPartitions', () => {
  const addPartitions = (
    name: string,
    totalCount: number,
    assignments: { brokerIds: number[] }[] | null = null,
  ) =>
    fixture.controller.submit((image) =>
      createPartitions(
        image,
        { topics: [{ name, count: totalCount, assignments }], timeoutMs: 1_000, validateOnly: false },
        fixture.topicCreationSettings,
      ),
    )

  it('adds partitions and keeps the existing partitions', async () => {
    await tryCreateTopic({ name: 'a', partitions: 2 })
    const partitionsBefore = fixture.controller.image.topics.get('a')?.partitions
    expect(getErrorName((await addPartitions('a', 5))[0])).toBe('NONE')
    const partitionsAfter = fixture.controller.image.topics.get('a')?.partitions
    expect(partitionsAfter).toHaveLength(5)
    expect(partitionsAfter?.slice(0, 2)).toEqual(partitionsBefore)
  })

  it('rejects an unknown topic, and a partition count that is not higher than the current count', async () => {
    await tryCreateTopic({ name: 'a', partitions: 2 })
    expect(getErrorName((await addPartitions('a', 1))[0])).toBe('INVALID_PARTITIONS')
    expect(getErrorName((await addPartitions('a', 2))[0])).toBe('INVALID_PARTITIONS')
    expect(getErrorName((await addPartitions('b', 2))[0])).toBe('UNKNOWN_TOPIC_OR_PARTITION')
    expect(getErrorName((await addPartitions('a', 4, [{ brokerIds: [1] }]))[0])).toBe(
      'INVALID_REPLICA_ASSIGNMENT',
    )
  })
})

describe('config commands', () => {
  const alterIncrementally = (
    configs: { name: string; configOperation: number; value: string | null }[],
    name = 'a',
  ) =>
    fixture.controller.submit((image) =>
      incrementalAlterConfigs(
        image,
        { resources: [{ resourceType: 2, resourceName: name, configs }], validateOnly: false },
        fixture.controller.settings,
      ),
    )

  it('forgets the eligible leader replicas when min.insync.replicas changes', async () => {
    await tryCreateTopic({ name: 'a', replicas: 3, configs: { 'min.insync.replicas': '3' } })
    await sendHeartbeat(fixture.controller, 3, {
      brokerEpoch: fixture.controller.image.brokers.get(3)?.brokerEpoch ?? -1,
      wantShutDown: true,
    })
    const partition = () => fixture.controller.image.topics.get('a')?.partitions[0]
    await alterIncrementally([{ name: 'retention.ms', configOperation: 0, value: '1' }])
    expect(partition()?.eligibleLeaderReplicas).toEqual([3])
    await alterIncrementally([{ name: 'min.insync.replicas', configOperation: 0, value: '1' }])
    expect(partition()?.eligibleLeaderReplicas).toEqual([])
  })

  it('lets a broker change and remove a stored min.insync.replicas, but not set it again', async () => {
    const { controller } = fixture
    const config = { resourceType: 4, resourceName: '1', name: 'min.insync.replicas', value: '1' }
    await controller.submit(() => ({ records: [{ type: 'ConfigRecord', ...config }], response: null }))
    const errorNames: string[] = []
    for (const configOperation of [0, 1, 0]) {
      const request = {
        resources: [{ ...config, configs: [{ ...config, value: '2', configOperation }] }],
        validateOnly: false,
      }
      const [result] = await controller.submit((image) =>
        incrementalAlterConfigs(image, request, controller.settings),
      )
      errorNames.push(getErrorName(result))
    }
    expect(errorNames).toEqual(['NONE', 'NONE', 'INVALID_CONFIG'])
  })

  it('appends a value to a list config and deletes an override', async () => {
    await tryCreateTopic({ name: 'a', configs: { 'retention.ms': '1000' } })
    await alterIncrementally([
      { name: 'cleanup.policy', configOperation: 2, value: 'compact' },
      { name: 'retention.ms', configOperation: 1, value: null },
    ])
    expect([...fixture.controller.image.configs.get(2, 'a')]).toEqual([['cleanup.policy', 'delete,compact']])
  })

  it('replaces all overrides of a topic with AlterConfigs', async () => {
    await tryCreateTopic({ name: 'a', configs: { 'retention.ms': '1000' } })
    await fixture.controller.submit((image) =>
      alterConfigs(
        image,
        {
          resources: [
            { resourceType: 2, resourceName: 'a', configs: [{ name: 'segment.ms', value: '5000' }] },
          ],
          validateOnly: false,
        },
        fixture.controller.settings,
      ),
    )
    expect([...fixture.controller.image.configs.get(2, 'a')]).toEqual([['segment.ms', '5000']])
  })

  it('rejects unknown topics, unknown configs and invalid values, and changes no config', async () => {
    await tryCreateTopic({ name: 'a' })
    const createSetOperation = (name: string, value: string) => [{ name, configOperation: 0, value }]
    expect(getErrorName((await alterIncrementally(createSetOperation('retention.ms', '1'), 'b'))[0])).toBe(
      'UNKNOWN_TOPIC_OR_PARTITION',
    )
    expect(getErrorName((await alterIncrementally(createSetOperation('no.such', '1')))[0])).toBe(
      'INVALID_CONFIG',
    )
    expect(
      getErrorName(
        (
          await alterIncrementally([
            ...createSetOperation('segment.ms', '5'),
            ...createSetOperation('retention.ms', 'x'),
          ])
        )[0],
      ),
    ).toBe('INVALID_CONFIG')
    expect(fixture.controller.image.configs.get(2, 'a').size).toBe(0)
  })
})
