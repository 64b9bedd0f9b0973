import { describe, expect, it } from 'vitest'
import { apiVersions } from '../protocol/generated/api-versions.ts'
import { describeCluster } from '../protocol/generated/describe-cluster.ts'
import { describeConfigs } from '../protocol/generated/describe-configs.ts'
import { describeQuorum } from '../protocol/generated/describe-quorum.ts'
import { listOffsets } from '../protocol/generated/list-offsets.ts'
import { metadata } from '../protocol/generated/metadata.ts'
import { errorCode, KafkaError } from '../protocol/kafka-error.ts'
import { CLOSE_CONNECTION, FakeBroker, NO_RESPONSE } from '../testing/fake-broker.ts'
import { KafkaClient } from './kafka-client.ts'
import { createTestClient, KAFKA_2_1, runPendingWork, serveMetadata } from './testing/client-fixture.ts'

const expectKafkaError = (promise: Promise<unknown>): Promise<KafkaError> =>
  promise.then(
    () => expect.fail('expected an error'),
    (error: unknown) => {
      expect(error).toBeInstanceOf(KafkaError)
      return error as KafkaError // The `expect` above checks the type.
    },
  )

describe('bootstrap servers', () => {
  it.each(['', 'host:', 'host:0', 'host:70000', 'a b:1', '[::1:9092', 'x:y'])('rejects "%s"', (server) => {
    expect(() => createTestClient([], { bootstrapServers: [server] })).toThrow(KafkaError)
  })

  it('accepts IPv6 addresses and addresses without a port', () => {
    expect(() => createTestClient([], { bootstrapServers: ['[::1]:9092', 'host'] })).not.toThrow()
  })
})

describe('a client', () => {
  it('tries the next bootstrap server when a connection is refused', async () => {
    const brokers = [new FakeBroker({ brokerId: 1 }), new FakeBroker({ brokerId: 2 })]
    serveMetadata(brokers, { t: [2] })
    brokers[0]?.goDown()
    const { client, runWithClock } = createTestClient(brokers)
    const cluster = await runWithClock(client.metadata())
    expect(cluster.topics.get('t')?.partitions[0]?.leaderId).toBe(2)
    await client.close()
  })

  it('rejects immediately with the list of bootstrap servers if all of them are down', async () => {
    const brokers = [new FakeBroker({ brokerId: 1 }), new FakeBroker({ brokerId: 2 })]
    for (const broker of brokers) broker.goDown()
    const { client, clock } = createTestClient(brokers)
    const error = await expectKafkaError(client.metadata())
    expect(error.errorName).toBe('BROKER_NOT_AVAILABLE')
    expect(error.message).toContain('broker-1:9092 refused')
    expect(error.message).toContain('broker-2:9092 refused')
    expect(clock.pendingCount).toBe(0)
    await client.close()
  })

  it('sends a metadata request to another broker when the connection breaks', async () => {
    const brokers = [new FakeBroker({ brokerId: 1 }), new FakeBroker({ brokerId: 2 })]
    serveMetadata(brokers, { t: [2] })
    const { client, runWithClock } = createTestClient(brokers)
    let remainingFailures = 1
    brokers[0]?.on(metadata, () => {
      if (remainingFailures > 0) brokers[0]?.goDown()
      remainingFailures -= 1
      return CLOSE_CONNECTION
    })
    expect((await runWithClock(client.metadata())).topics.size).toBe(1)
    await client.close()
  })

  it('sends a metadata request to another broker when the first one does not respond', async () => {
    const brokers = [new FakeBroker({ brokerId: 1 }), new FakeBroker({ brokerId: 2 })]
    serveMetadata(brokers, { t: [2] })
    brokers[0]?.on(metadata, () => {
      brokers[0]?.on(apiVersions, () => NO_RESPONSE)
      return NO_RESPONSE
    })
    const { client, runWithClock } = createTestClient(brokers, {
      requestTimeoutMs: 1_000,
      connectTimeoutMs: 500,
    })
    expect((await runWithClock(client.metadata())).topics.size).toBe(1)
    expect(brokers[1]?.requestsForApi(metadata)).toHaveLength(1)
    await client.close()
  })

  it('merges identical concurrent metadata requests into one, and caches the response', async () => {
    const broker = new FakeBroker({ brokerId: 1 })
    serveMetadata([broker], { t: [1] })
    const { client, clock, runWithClock } = createTestClient([broker])
    await runWithClock(Promise.all([client.metadata(), client.metadata(), client.metadata()]))
    await client.metadata()
    await client.metadata({ topics: ['t'] })
    expect(broker.requestsForApi(metadata)).toHaveLength(1)
    await runWithClock(client.metadata({ fresh: true }))
    expect(broker.requestsForApi(metadata)).toHaveLength(2)
    clock.advance(31_000)
    await runWithClock(client.metadata())
    expect(broker.requestsForApi(metadata)).toHaveLength(3)
    await client.close()
  })

  it('returns an error for a missing topic, and does not cache that error', async () => {
    const broker = new FakeBroker({ brokerId: 1 })
    serveMetadata([broker], {})
    const { client, runWithClock } = createTestClient([broker])
    const { topics } = await runWithClock(client.metadata({ topics: ['gone'] }))
    expect(topics.get('gone')?.error?.errorName).toBe('UNKNOWN_TOPIC_OR_PARTITION')
    await runWithClock(client.metadata({ topics: ['gone'] }))
    expect(broker.requestsForApi(metadata)).toHaveLength(2)
    await client.close()
  })

  it('rejects an aborted call with the abort reason, and leaves no pending timers', async () => {
    const broker = new FakeBroker({ brokerId: 1 })
    serveMetadata([broker], {})
    broker.on(describeCluster, () => NO_RESPONSE)
    const { client, clock } = createTestClient([broker])
    const abortController = new AbortController()
    const call = client.admin.describeCluster({ signal: abortController.signal })
    call.catch(() => {})
    await runPendingWork()
    const reason = new Error('enough')
    abortController.abort(reason)
    await expect(call).rejects.toBe(reason)
    await runPendingWork()
    expect(clock.pendingCount).toBe(0)
    await client.close()
  })

  it('closes the connection to a broker that does not respond within the request timeout', async () => {
    const broker = new FakeBroker({ brokerId: 1 })
    serveMetadata([broker], {})
    broker.on(describeConfigs, () => NO_RESPONSE)
    const { client, runWithClock } = createTestClient([broker], { requestTimeoutMs: 1_000 })
    const [resourceResult] = await runWithClock(
      client.admin.describeConfigs([{ type: 'topic', name: 't' }], { timeoutMs: 1_500 }),
    )
    expect(resourceResult?.error?.errorName).toBe('REQUEST_TIMED_OUT')
    expect((await runWithClock(client.metadata({ fresh: true }))).brokers).toHaveLength(1)
    await client.close()
  })

  it('rejects pending calls and new calls after `close`', async () => {
    const broker = new FakeBroker({ brokerId: 1 })
    serveMetadata([broker], { t: [1] })
    broker.on(listOffsets, () => NO_RESPONSE)
    const { client, clock } = createTestClient([broker])
    const calls = [
      client.admin.listOffsets([{ topic: 't', partition: 0, timestampMs: -1 }]),
      client.consumer({}).poll({ maxWaitMs: 60_000 }),
    ].map((call) => expectKafkaError(call))
    await runPendingWork()
    await client.close()
    for (const error of await Promise.all(calls)) expect(error.message).toContain('closed')
    expect((await expectKafkaError(client.metadata())).message).toContain('closed')
    expect(() => client.producer()).toThrow('closed')
    await runPendingWork()
    expect(clock.pendingCount).toBe(0)
    expect(broker.connections.size).toBe(0)
  })

  it('retries a request on the new leader after NOT_LEADER_OR_FOLLOWER', async () => {
    const brokers = [new FakeBroker({ brokerId: 1 }), new FakeBroker({ brokerId: 2 })]
    const leaders = { t: [1] }
    serveMetadata(brokers, leaders)
    brokers[0]?.on(listOffsets, () => {
      leaders.t = [2]
      return {
        topics: [
          { name: 't', partitions: [{ partitionIndex: 0, errorCode: errorCode('NOT_LEADER_OR_FOLLOWER') }] },
        ],
      }
    })
    brokers[1]?.on(listOffsets, () => ({
      topics: [{ name: 't', partitions: [{ partitionIndex: 0, errorCode: 0, offset: 42 }] }],
    }))
    const { client, runWithClock } = createTestClient(brokers)
    const [result] = await runWithClock(
      client.admin.listOffsets([{ topic: 't', partition: 0, timestampMs: -1 }]),
    )
    expect(result).toMatchObject({ offset: 42, error: null })
    await client.close()
  })

  it('returns the error of one partition together with the results of the other partitions', async () => {
    const broker = new FakeBroker({ brokerId: 1 })
    serveMetadata([broker], { t: [1, -1] })
    broker.on(listOffsets, () => ({
      topics: [{ name: 't', partitions: [{ partitionIndex: 0, errorCode: 0, offset: 7 }] }],
    }))
    const { client, runWithClock } = createTestClient([broker])
    const queries = [0, 1, 5].map((partition) => ({ topic: 't', partition, timestampMs: -1 }))
    const results = await runWithClock(client.admin.listOffsets(queries, { timeoutMs: 2_000 }))
    expect(results.map(({ offset, error }) => error?.errorName ?? offset)).toEqual([
      7,
      'LEADER_NOT_AVAILABLE',
      'UNKNOWN_TOPIC_OR_PARTITION',
    ])
    await client.close()
  })
})

describe('version negotiation', () => {
  it.each(['answer', 'hangUp'] as const)(
    'falls back to ApiVersions v0 if the broker does not support v3 (broker behavior: `%s`)',
    async (brokerBehavior) => {
      const broker = new FakeBroker({ brokerId: 1, versionRanges: KAFKA_2_1 })
      broker.unsupportedApiVersionsBehavior = brokerBehavior
      serveMetadata([broker], { t: [1] })
      const { client, runWithClock } = createTestClient([broker])
      expect((await runWithClock(client.metadata())).topics.get('t')?.topicId).toBeNull()
      expect(broker.requestsForApi(metadata)[0]?.version).toBe(7)
      expect(broker.requests[0]).toMatchObject({ api: 'ApiVersions', version: 0 })
      await client.close()
    },
  )

  it('uses the highest version that the client and the broker support', async () => {
    const broker = new FakeBroker({ brokerId: 1 })
    serveMetadata([broker], {})
    const { client, runWithClock } = createTestClient([broker])
    await runWithClock(client.metadata())
    expect(broker.requests.map(({ api, version }) => `${api} ${version}`)).toEqual([
      'ApiVersions 3',
      `Metadata ${metadata.maxVersion}`,
    ])
    await client.close()
  })

  it('names the API in the error message if the broker does not support that API', async () => {
    const broker = new FakeBroker({ brokerId: 1, versionRanges: { ApiVersions: [0, 2], Metadata: [20, 30] } })
    const { client, runWithClock } = createTestClient([broker])
    const error = await expectKafkaError(runWithClock(client.metadata()))
    expect(error.errorName).toBe('UNSUPPORTED_VERSION')
    expect(error.message).toContain('Metadata in versions 20 to 30')
    const missingApiError = await expectKafkaError(
      runWithClock(client.send(describeConfigs, { resources: [] }, { broker: 'any' })),
    )
    expect(missingApiError.message).toContain('does not support DescribeConfigs')
    await client.close()
  })

  it('falls back to Metadata to describe a cluster that is older than Kafka 2.8', async () => {
    const broker = new FakeBroker({ brokerId: 1, versionRanges: KAFKA_2_1 })
    serveMetadata([broker], {})
    const { client, runWithClock } = createTestClient([broker])
    const cluster = await runWithClock(client.admin.describeCluster())
    expect(cluster.clusterId).toBe('fake')
    expect(cluster.brokers).toEqual([
      { brokerId: 1, host: 'broker-1', port: 9092, rack: null, isFenced: false },
    ])
    await client.close()
  })

  it('finds the controller in the metadata if the cluster uses ZooKeeper', async () => {
    const broker = new FakeBroker({ brokerId: 7, versionRanges: KAFKA_2_1 })
    serveMetadata([broker], {})
    const { client, runWithClock } = createTestClient([broker])
    expect(await runWithClock(client.admin.findController())).toBe(7)
    await client.close()
  })

  it('uses the quorum leader as the controller, and ignores the controller id in the Metadata response', async () => {
    const broker = new FakeBroker({ brokerId: 1 })
    serveMetadata([broker], {})
    let leaderId = 101
    broker.on(describeQuorum, () => ({
      errorCode: 0,
      topics: [
        {
          topicName: '__cluster_metadata',
          partitions: [
            {
              partitionIndex: 0,
              errorCode: 0,
              leaderId,
              leaderEpoch: 3,
              highWatermark: 9,
              currentVoters: [],
              observers: [],
            },
          ],
        },
      ],
    }))
    const { client, runWithClock } = createTestClient([broker])
    expect(await runWithClock(client.admin.findController())).toBe(101)
    leaderId = -1
    expect(await runWithClock(client.admin.findController())).toBeNull()
    await client.close()
  })

  it('does not connect before the first call', async () => {
    const { client, network } = createTestClient([new FakeBroker({ brokerId: 1 })])
    await runPendingWork()
    expect(network.connectionAttempts).toEqual([])
    await client.close()
    expect(client).toBeInstanceOf(KafkaClient)
  })
})
