/** Tests a cluster that advertises an older release of Kafka. */
import { afterEach, describe, expect, it } from 'vitest'
import type { KafkaRelease } from '../../model/kafka-releases.ts'
import { apiVersions } from '../../protocol/generated/api-versions.ts'
import { consumerGroupHeartbeat } from '../../protocol/generated/consumer-group-heartbeat.ts'
import { createTopics } from '../../protocol/generated/create-topics.ts'
import { describeConfigs } from '../../protocol/generated/describe-configs.ts'
import { listOffsets } from '../../protocol/generated/list-offsets.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'

let cluster: ClusterFixture | null = null

afterEach(async () => {
  await cluster?.stop()
  cluster = null
})

async function startAndGetApiVersions(release: KafkaRelease, version = 3) {
  cluster = await ClusterFixture.start({ release, brokers: 2 })
  const request = { clientSoftwareName: 'test', clientSoftwareVersion: '1' }
  const response = await cluster.call(apiVersions, request, { version })
  const versionRange = (key: number) => {
    const api = response.apiKeys.find(({ apiKey }) => apiKey === key)
    return api === undefined ? null : `${api.minVersion}-${api.maxVersion}`
  }
  const levels = (features: readonly { readonly name: string; readonly maxVersionLevel: number }[]) =>
    Object.fromEntries(features.map(({ name, maxVersionLevel }) => [name, maxVersionLevel]))
  return { fixture: cluster, response, versionRange, levels: levels(response.finalizedFeatures) }
}

describe('a cluster that advertises an older release', () => {
  it('advertises the API versions of the release, and no features if the release is older than 3.3', async () => {
    const { versionRange, response } = await startAndGetApiVersions('2.8')
    expect([versionRange(0), versionRange(1), versionRange(3), versionRange(10), versionRange(75)]).toEqual([
      '0-9',
      '4-12',
      '0-11',
      '0-3',
      null,
    ])
    expect(response.supportedFeatures).toEqual([])
    expect(response.finalizedFeatures).toEqual([])
  })

  it('advertises the feature levels of the release', async () => {
    const { versionRange, levels, response } = await startAndGetApiVersions('3.7')
    expect([versionRange(0), versionRange(68), versionRange(69)]).toEqual(['0-10', '0-0', null])
    expect(levels).toEqual({ 'metadata.version': 19 })
    expect(response.supportedFeatures).toEqual([{ name: 'metadata.version', minVersion: 7, maxVersion: 19 }])
  })

  it('enables transaction protocol v2 and the consumer protocol for Kafka 4.0', async () => {
    const { levels } = await startAndGetApiVersions('4.0', 4)
    expect(levels).toEqual({ 'metadata.version': 25, 'transaction.version': 2, 'group.version': 1 })
  })

  it('returns the API versions of the release in ApiVersions v0', async () => {
    const { fixture } = await startAndGetApiVersions('2.8')
    const client = await fixture.connect()
    const response = await client.send(apiVersions, {}, { version: 0, timeoutMs: 5_000 })
    expect(response.apiKeys.find(({ apiKey }) => apiKey === 1)).toMatchObject({ maxVersion: 12 })
  })

  it('replicates records, because its own nodes can still use all API versions', async () => {
    const { fixture } = await startAndGetApiVersions('2.8')
    await fixture.topic('orders', { assignment: [[1, 2]] })
    const batch = { records: [{ timestampMs: 1, key: null, value: Buffer.from('v') }] }
    expect(await fixture.produce('orders', batch, { version: 9 })).toMatchObject({ errorCode: 0 })
    expect((await fixture.partition('orders', 0, 1)).isrNodes).toEqual([1, 2])
  })

  it('answers the versions that Kafka 4 has removed, unless it acts as Kafka 4', async () => {
    const { fixture, versionRange } = await startAndGetApiVersions('3.9')
    const oldest = { version: 0 }
    expect([2, 8, 19, 32].map(versionRange)).toEqual(['0-9', '0-9', '0-7', '0-4'])
    const configs = [{ name: 'retention.ms', value: '1000' }]
    const assignments = [{ partitionIndex: 0, brokerIds: [1] }]
    const topic = { name: 'old', numPartitions: -1, replicationFactor: -1, assignments, configs }
    expect(await fixture.call(createTopics, { topics: [topic] }, oldest)).toMatchObject({
      topics: [{ errorCode: 0 }],
    })
    // The controller can answer before the broker knows the topic.
    const batch = { records: [{ timestampMs: Date.now(), key: null, value: null }] }
    await expect.poll(() => fixture.fetch('old', 0, { version: 4 })).toMatchObject({ errorCode: 0 })
    expect(await fixture.produce('old', batch, { version: 3 })).toMatchObject({ errorCode: 0 })
    const partitions = [{ partitionIndex: 0, timestamp: -1 }]
    expect(
      await fixture.call(listOffsets, { replicaId: -1, topics: [{ name: 'old', partitions }] }, oldest),
    ).toMatchObject({
      topics: [{ partitions: [{ oldStyleOffsets: [1] }] }],
    })
    await fixture.stop()
    const { fixture: newer } = await startAndGetApiVersions('4.0')
    await expect(newer.call(describeConfigs, { resources: [] }, { version: 0 })).rejects.toMatchObject({
      errorName: 'NETWORK_EXCEPTION',
    })
  })

  it('rejects the consumer group protocol (KIP-848) for Kafka 3.9', async () => {
    const { fixture } = await startAndGetApiVersions('3.9')
    const response = await fixture.call(
      consumerGroupHeartbeat,
      {
        groupId: 'shop',
        memberId: 'member',
        memberEpoch: 0,
        rebalanceTimeoutMs: 1_000,
        subscribedTopicNames: ['orders'],
        topicPartitions: [],
      },
      { version: 0 },
    )
    expect(errorNameOf(response.errorCode)).toBe('UNSUPPORTED_VERSION')
  })
})
