/** Tests a cluster that advertises an older release of Kafka. */
import { afterEach, describe, expect, it } from 'vitest'
import type { KafkaRelease } from '../base/kafka-releases.ts'
import { ClusterFixture } from '../testing/cluster-fixture.ts'
import { apiVersions } from '../wire/generated/api-versions.ts'
import { consumerGroupHeartbeat } from '../wire/generated/consumer-group-heartbeat.ts'
import { errorNameOf } from '../wire/kafka-error.ts'

let cluster: ClusterFixture | null = null

afterEach(async () => {
  await cluster?.stop()
  cluster = null
})

async function send(release: KafkaRelease, version = 3) {
  cluster = await ClusterFixture.start({ release, brokers: 2 })
  const request = { clientSoftwareName: 'test', clientSoftwareVersion: '1' }
  const response = await cluster.call(apiVersions, request, { version })
  const range = (key: number) => {
    const found = response.apiKeys.find(({ apiKey }) => apiKey === key)
    return found === undefined ? null : `${found.minVersion}-${found.maxVersion}`
  }
  const levels = (features: readonly { readonly name: string; readonly maxVersionLevel: number }[]) =>
    Object.fromEntries(features.map(({ name, maxVersionLevel }) => [name, maxVersionLevel]))
  return { fixture: cluster, response, range, levels: levels(response.finalizedFeatures) }
}

describe('a cluster that advertises an older release', () => {
  it('advertises the versions of the release, and no features before 3.3', async () => {
    const { range, response } = await send('2.8')
    expect([range(0), range(1), range(3), range(10), range(75)]).toEqual(['0-9', '4-12', '0-11', '0-3', null])
    expect(response.supportedFeatures).toEqual([])
    expect(response.finalizedFeatures).toEqual([])
  })

  it('advertises the feature levels of the release', async () => {
    const { range, levels, response } = await send('3.7')
    expect([range(0), range(68), range(69)]).toEqual(['0-10', '0-0', null])
    expect(levels).toEqual({ 'metadata.version': 19 })
    expect(response.supportedFeatures).toEqual([{ name: 'metadata.version', minVersion: 7, maxVersion: 19 }])
  })

  it('uses transaction protocol v1 before Kafka 4.0, and v2 from 4.0 on', async () => {
    const { levels } = await send('4.0', 4)
    expect(levels).toEqual({ 'metadata.version': 25, 'transaction.version': 2, 'group.version': 1 })
  })

  it('returns the versions of the release after an ApiVersions request with an unknown version', async () => {
    const { fixture } = await send('2.8')
    const client = await fixture.connect()
    const response = await client.send(apiVersions, {}, { version: 0, timeoutMs: 5_000 })
    expect(response.apiKeys.find(({ apiKey }) => apiKey === 1)).toMatchObject({ maxVersion: 12 })
  })

  it('replicates records, because its own nodes can still use all API versions', async () => {
    const { fixture } = await send('2.8')
    await fixture.topic('orders', { assignment: [[1, 2]] })
    const batch = { records: [{ timestampMs: 1, key: null, value: Buffer.from('v') }] }
    expect(await fixture.produce('orders', batch, { version: 9 })).toMatchObject({ errorCode: 0 })
    expect((await fixture.partition('orders', 0, 1)).isrNodes).toEqual([1, 2])
  })

  it('does not support groups with the consumer protocol', async () => {
    const { fixture } = await send('3.9')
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
