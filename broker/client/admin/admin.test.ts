import { describe, expect, it } from 'vitest'
import { alterConfigs } from '../../protocol/generated/alter-configs.ts'
import { createTopics } from '../../protocol/generated/create-topics.ts'
import { deleteTopics } from '../../protocol/generated/delete-topics.ts'
import { describeConfigs } from '../../protocol/generated/describe-configs.ts'
import { findCoordinator } from '../../protocol/generated/find-coordinator.ts'
import { incrementalAlterConfigs } from '../../protocol/generated/incremental-alter-configs.ts'
import { listGroups } from '../../protocol/generated/list-groups.ts'
import { listOffsets } from '../../protocol/generated/list-offsets.ts'
import { metadata } from '../../protocol/generated/metadata.ts'
import { offsetFetch } from '../../protocol/generated/offset-fetch.ts'
import { unregisterBroker } from '../../protocol/generated/unregister-broker.ts'
import { errorCode, KafkaError } from '../../protocol/kafka-error.ts'
import { CLOSE_CONNECTION, FakeBroker } from '../../testing/fake-broker.ts'
import { createTestClient, KAFKA_2_1, serveMetadata } from '../testing/client-fixture.ts'

const newTopicSpec = (name: string) => ({ name, partitionCount: 1, replicationFactor: 1 })

/** Creates two brokers whose Metadata responses name `controllerId()` as the controller. */
function twoBrokersWithController(controllerId: () => number): FakeBroker[] {
  const brokers = [new FakeBroker({ brokerId: 1 }), new FakeBroker({ brokerId: 2 })]
  serveMetadata(brokers, {})
  for (const broker of brokers) {
    broker.on(metadata, () => ({
      brokers: brokers.map(({ brokerId, host, port }) => ({ nodeId: brokerId, host, port })),
      controllerId: controllerId(),
      topics: [],
    }))
  }
  return brokers
}

describe('creating and deleting topics', () => {
  it('sends the request to the active controller, even after an election', async () => {
    let controllerId = 1
    const brokers = twoBrokersWithController(() => controllerId)
    for (const broker of brokers) {
      broker.on(createTopics, () => {
        const isController = broker.brokerId === 2
        controllerId = 2
        return { topics: [{ name: 't', errorCode: isController ? 0 : errorCode('NOT_CONTROLLER') }] }
      })
    }
    const { client, runWithClock } = createTestClient(brokers)
    const [result] = await runWithClock(client.admin.createTopics([newTopicSpec('t')]))
    expect(result?.error).toBeNull()
    expect(brokers.map((broker) => broker.requestsForApi(createTopics).length)).toEqual([1, 1])
    await client.close()
  })

  it('does not retry a CreateTopics request if the response was lost', async () => {
    const broker = new FakeBroker({ brokerId: 1 })
    serveMetadata([broker], {})
    broker.on(createTopics, () => CLOSE_CONNECTION)
    const { client, runWithClock } = createTestClient([broker])
    await expect(runWithClock(client.admin.createTopics([newTopicSpec('t')]))).rejects.toMatchObject({
      errorName: 'NETWORK_EXCEPTION',
    })
    expect(broker.requestsForApi(createTopics)).toHaveLength(1)
    await client.close()
  })

  it('rejects the default partition count (-1) and deletes topics by name if the broker is older than Kafka 2.4', async () => {
    const broker = new FakeBroker({ brokerId: 1, versionRanges: KAFKA_2_1 })
    serveMetadata([broker], {})
    broker.on(deleteTopics, (request) => ({
      responses: request.topicNames.map((name) => ({ name, errorCode: 0 })),
    }))
    const { client, runWithClock } = createTestClient([broker])
    const attempt = client.admin.createTopics([{ name: 't', partitionCount: -1, replicationFactor: 1 }])
    await expect(runWithClock(attempt)).rejects.toThrow('older than Kafka 2.4')
    expect(await runWithClock(client.admin.deleteTopics(['a', 'b']))).toEqual([
      { name: 'a', error: null },
      { name: 'b', error: null },
    ])
    await client.close()
  })
})

describe('unregistering a broker', () => {
  it('sends the request to the new controller if the previous controller is down', async () => {
    let controllerId = 1
    const brokers = twoBrokersWithController(() => controllerId)
    for (const broker of brokers) broker.on(unregisterBroker, () => ({ errorCode: 0 }))
    const { client, runWithClock } = createTestClient(brokers)
    await runWithClock(client.admin.unregisterBroker(3))
    brokers[0]?.goDown()
    controllerId = 2
    await runWithClock(client.admin.unregisterBroker(1))
    expect(brokers.map((broker) => broker.requestsForApi(unregisterBroker).length)).toEqual([1, 1])
    await client.close()
  })
})

describe('changing configs', () => {
  const serveDescribeConfigs = (broker: FakeBroker) =>
    broker.on(describeConfigs, (request) => ({
      results: request.resources.map(({ resourceType, resourceName }) => ({
        errorCode: 0,
        resourceType,
        resourceName,
        configs: [
          {
            name: 'retention.ms',
            value: '5',
            readOnly: false,
            isSensitive: false,
            configSource: 1,
            synonyms: [],
          },
          {
            name: 'cleanup.policy',
            value: 'delete',
            readOnly: false,
            isSensitive: false,
            configSource: 5,
            synonyms: [],
          },
          {
            name: 'segment.ms',
            value: '9',
            readOnly: false,
            isSensitive: false,
            configSource: 1,
            synonyms: [],
          },
        ],
      })),
    }))

  it('falls back to AlterConfigs and resends the existing overrides if the broker is older than Kafka 2.3', async () => {
    const broker = new FakeBroker({ brokerId: 1, versionRanges: KAFKA_2_1 })
    serveMetadata([broker], {})
    serveDescribeConfigs(broker)
    broker.on(alterConfigs, (request) => ({
      responses: request.resources.map(({ resourceType, resourceName }) => ({
        errorCode: 0,
        resourceType,
        resourceName,
      })),
    }))
    const { client, runWithClock } = createTestClient([broker])
    await runWithClock(
      client.admin.alterConfigs({ type: 'topic', name: 't' }, [
        { name: 'segment.ms', operation: 'delete', value: null },
        { name: 'cleanup.policy', operation: 'append', value: 'compact' },
        { name: 'max.message.bytes', operation: 'set', value: '77' },
      ]),
    )
    expect(broker.requestsForApi(alterConfigs)[0]?.request.resources[0]?.configs).toEqual([
      { name: 'retention.ms', value: '5' },
      { name: 'cleanup.policy', value: 'delete,compact' },
      { name: 'max.message.bytes', value: '77' },
    ])
    await client.close()
  })

  it('does not delete sensitive configs or copy cluster defaults when it falls back to AlterConfigs', async () => {
    const broker = new FakeBroker({ brokerId: 1, versionRanges: KAFKA_2_1 })
    serveMetadata([broker], {})
    const resource = { errorCode: 0, resourceType: 4, resourceName: '1' }
    const configs = [
      { name: 'ssl.key.password', value: null, isSensitive: true, configSource: 2 },
      { name: 'log.retention.ms', value: '5', isSensitive: false, configSource: 3 },
    ].map((config) => ({ ...config, readOnly: false, synonyms: [] }))
    broker.on(describeConfigs, () => ({ results: [{ ...resource, configs }] }))
    broker.on(alterConfigs, () => ({ responses: [resource] }))
    const { client, runWithClock } = createTestClient([broker])
    const setConfigs = (...names: string[]) =>
      runWithClock(
        client.admin.alterConfigs(
          { type: 'broker', name: '1' },
          names.map((name) => ({ name, operation: 'set', value: '8' })),
        ),
      )
    await expect(setConfigs('num.io.threads')).rejects.toThrow('would delete ssl.key.password')
    await setConfigs('num.io.threads', 'ssl.key.password')
    expect(broker.requestsForApi(alterConfigs).map(({ request }) => request.resources[0]?.configs)).toEqual([
      [
        { name: 'num.io.threads', value: '8' },
        { name: 'ssl.key.password', value: '8' },
      ],
    ])
    await client.close()
  })

  it('rejects with the error message from the broker if a config value is invalid', async () => {
    const broker = new FakeBroker({ brokerId: 1 })
    serveMetadata([broker], {})
    broker.on(incrementalAlterConfigs, () => ({
      responses: [
        {
          errorCode: errorCode('INVALID_CONFIG'),
          errorMessage: 'value not allowed',
          resourceType: 2,
          resourceName: 't',
        },
      ],
    }))
    const { client, runWithClock } = createTestClient([broker])
    const change = client.admin.alterConfigs({ type: 'topic', name: 't' }, [
      { name: 'x', operation: 'set', value: 'y' },
    ])
    await expect(runWithClock(change)).rejects.toThrow('value not allowed')
    await client.close()
  })
})

describe('listing and describing groups', () => {
  it('returns the groups of the brokers that respond and the errors of the other brokers', async () => {
    const brokers = [new FakeBroker({ brokerId: 1 }), new FakeBroker({ brokerId: 2 })]
    serveMetadata(brokers, {})
    brokers[0]?.on(listGroups, () => ({
      errorCode: 0,
      groups: [{ groupId: 'g', protocolType: 'consumer', groupState: 'Stable', groupType: 'classic' }],
    }))
    const { client, runWithClock } = createTestClient(brokers)
    await runWithClock(client.metadata())
    brokers[1]?.goDown()
    const { groups, failedBrokers } = await runWithClock(client.admin.listGroups())
    expect(groups).toEqual([
      { groupId: 'g', state: 'Stable', protocolType: 'consumer', groupType: 'classic', coordinatorId: 1 },
    ])
    expect(failedBrokers.map(({ brokerId, error }) => [brokerId, error.errorName])).toEqual([
      [2, 'NETWORK_EXCEPTION'],
    ])
    await client.close()
  })

  it.each([
    ['with one request per group on Kafka 2.1', KAFKA_2_1, 3],
    ['with one request for all groups on newer brokers', undefined, 1],
  ] as const)('reads committed offsets %s', async (_how, versionRanges, requestCount) => {
    const broker = new FakeBroker({ brokerId: 1, ...(versionRanges === undefined ? {} : { versionRanges }) })
    serveMetadata([broker], {})
    const topicOffsets = [
      { name: 't', partitions: [{ partitionIndex: 0, committedOffset: 5, metadata: null, errorCode: 0 }] },
    ]
    broker.on(offsetFetch, (request, version) =>
      version >= 8
        ? { groups: request.groups.map(({ groupId }) => ({ groupId, errorCode: 0, topics: topicOffsets })) }
        : { errorCode: 0, topics: topicOffsets },
    )
    const { client, runWithClock } = createTestClient([broker])
    const offsets = await runWithClock(client.admin.listGroupOffsets(['a', 'b', 'c']))
    expect(offsets.map(({ groupId, partitions }) => [groupId, partitions[0]?.offset])).toEqual([
      ['a', 5],
      ['b', 5],
      ['c', 5],
    ])
    expect(broker.requestsForApi(offsetFetch)).toHaveLength(requestCount)
    expect(broker.requestsForApi(findCoordinator)).toHaveLength(requestCount)
    await client.close()
  })
})

describe('listing offsets', () => {
  it('returns an error per partition if the broker does not support `MAX_TIMESTAMP` (-3)', async () => {
    const broker = new FakeBroker({ brokerId: 1, versionRanges: KAFKA_2_1 })
    serveMetadata([broker], { t: [1] })
    const { client, runWithClock } = createTestClient([broker])
    const [partitionResult] = await runWithClock(
      client.admin.listOffsets([{ topic: 't', partition: 0, timestampMs: -3 }]),
    )
    expect(partitionResult?.error?.errorName).toBe('UNSUPPORTED_VERSION')
    await client.close()
  })

  it('names the remote tier as a possible cause of a storage error', async () => {
    const broker = new FakeBroker({ brokerId: 1 })
    serveMetadata([broker], { t: [1] })
    broker.on(listOffsets, () => ({
      topics: [{ name: 't', partitions: [{ partitionIndex: 0, errorCode: 56 }] }],
    }))
    const { client, runWithClock } = createTestClient([broker])
    const [result] = await runWithClock(
      client.admin.listOffsets([{ topic: 't', partition: 0, timestampMs: 5 }], { timeoutMs: 400 }),
    )
    expect(result?.error?.message).toContain('remote tier')
    await client.close()
  })

  it('returns the results in the requested order, even if a partition is requested twice', async () => {
    const broker = new FakeBroker({ brokerId: 1 })
    serveMetadata([broker], { t: [1, 1] })
    broker.on(listOffsets, (request) => ({
      topics: request.topics.map(({ name, partitions }) => ({
        name,
        partitions: partitions.map(({ partitionIndex, timestamp }) => ({
          partitionIndex,
          errorCode: 0,
          offset: partitionIndex * 100 - Number(timestamp),
        })),
      })),
    }))
    const { client, runWithClock } = createTestClient([broker])
    const queries = [
      [1, -1],
      [0, -2],
      [1, -2],
      [1, -1],
    ] as const
    const offsets = await runWithClock(
      client.admin.listOffsets(
        queries.map(([partition, timestampMs]) => ({ topic: 't', partition, timestampMs })),
      ),
    )
    expect(offsets.map(({ offset }) => offset)).toEqual([101, 2, 102, 101])
    await client.close()
  })

  it('rejects if the caller aborts, but returns an error per partition after a timeout', async () => {
    const broker = new FakeBroker({ brokerId: 1 })
    serveMetadata([broker], { t: [-1] })
    const { client, runWithClock } = createTestClient([broker])
    const abortController = new AbortController()
    const call = client.admin.listOffsets([{ topic: 't', partition: 0, timestampMs: -1 }], {
      signal: abortController.signal,
    })
    abortController.abort(new Error('enough'))
    await expect(runWithClock(call)).rejects.toThrow('enough')
    const [partitionResult] = await runWithClock(
      client.admin.listOffsets([{ topic: 't', partition: 0, timestampMs: -1 }], { timeoutMs: 400 }),
    )
    expect(partitionResult?.error).toBeInstanceOf(KafkaError)
    await client.close()
  })
})
