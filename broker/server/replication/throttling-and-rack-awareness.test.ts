/** Tests throttled replication (KIP-73) and reads from the closest replica (KIP-392). */
import { afterEach, describe, expect, it } from 'vitest'
import { describeLogDirs } from '../../protocol/generated/describe-log-dirs.ts'
import { fetch } from '../../protocol/generated/fetch.ts'
import { incrementalAlterConfigs } from '../../protocol/generated/incremental-alter-configs.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'

const SHORT_TIMEOUTS = {
  'broker.session.timeout.ms': '60000',
  'replica.lag.time.max.ms': '600',
  'replica.fetch.wait.max.ms': '50',
  'replica.fetch.backoff.ms': '50',
  'replication.quota.window.num': '2',
  // A small limit, so that a follower needs several fetches to catch up and throttling has an effect.
  'replica.fetch.max.bytes': '20000',
}
const RACK_AWARE_SELECTOR_CONFIG = {
  'replica.selector.class': 'org.apache.kafka.common.replica.RackAwareReplicaSelector',
}
const TOPIC_RESOURCE = 2
const BROKER_RESOURCE = 4
const SET_OPERATION = 0

let cluster: ClusterFixture | null = null

afterEach(async () => {
  for (const brokerId of cluster?.brokerIds ?? []) cluster?.reconnect(brokerId)
  await cluster?.stop()
  cluster = null
})

const batchOfSize = (bytes: number) => ({
  records: [{ timestampMs: 1, key: null, value: Buffer.alloc(bytes, 'v') }],
})

async function setConfigs(
  fixture: ClusterFixture,
  resourceType: number,
  resourceName: string,
  values: Record<string, string>,
) {
  const configs = Object.entries(values).map(([key, value]) => ({
    name: key,
    configOperation: SET_OPERATION,
    value,
  }))
  const { responses } = await fixture.call(
    incrementalAlterConfigs,
    { resources: [{ resourceType, resourceName, configs }], validateOnly: false },
    { version: 1, broker: Number(resourceName) || 1 },
  )
  expect(responses[0]?.errorCode).toBe(0)
}

const isInSync = async (fixture: ClusterFixture, brokerId: number) =>
  (await fixture.partition('orders', 0, 1)).isrNodes.includes(brokerId)

/** Returns the size of the `orders-0` replica on a broker, in bytes. */
async function replicaSizeOnBroker(fixture: ClusterFixture, broker: number): Promise<number> {
  const { results } = await fixture.call(
    describeLogDirs,
    { topics: [{ topic: 'orders', partitions: [0] }] },
    { version: 4, broker },
  )
  return results[0]?.topics[0]?.partitions[0]?.partitionSize ?? 0
}

/**
 * Starts a cluster with two brokers and a throttle of 1 byte/s. The follower is disconnected, out of sync and 200 kB
 * behind the leader.
 */
async function startWithLaggingFollower(
  topicConfigs: Record<string, string>,
  throttle: { readonly broker: string; readonly rateConfigName: string },
  brokerConfigs: Record<string, string> = {},
): Promise<ClusterFixture> {
  cluster = await ClusterFixture.start({ brokers: 2, configs: { ...SHORT_TIMEOUTS, ...brokerConfigs } })
  const fixture = cluster
  await setConfigs(fixture, BROKER_RESOURCE, throttle.broker, { [throttle.rateConfigName]: '1' })
  await fixture.topic('orders', { assignment: [[1, 2]], configs: topicConfigs })
  fixture.isolate(2)
  for (let index = 0; index < 20; index += 1)
    await fixture.produce('orders', batchOfSize(10_000), { acks: 1 })
  await fixture.until(async () => !(await isInSync(fixture, 2)))
  return fixture
}

describe('a throttled replica', () => {
  for (const role of ['leader', 'follower'] as const) {
    it(`is slowed by the ${role} throttle and catches up when the rate is raised`, async () => {
      const broker = role === 'leader' ? '1' : '2'
      const rateConfigName = `${role}.replication.throttled.rate`
      const fixture = await startWithLaggingFollower(
        { [`${role}.replication.throttled.replicas`]: '*' },
        { broker, rateConfigName },
      )
      fixture.reconnect(2)
      await fixture.until(async () => (await replicaSizeOnBroker(fixture, 2)) > 0)
      await new Promise((resolve) => setTimeout(resolve, 300))
      expect(await replicaSizeOnBroker(fixture, 2)).toBeLessThan(100_000)
      expect(await isInSync(fixture, 2)).toBe(false)
      await setConfigs(fixture, BROKER_RESOURCE, broker, { [rateConfigName]: '100000000' })
      await fixture.until(() => isInSync(fixture, 2))
    })
  }

  it('receives no records at the end of a long poll while the leader throttle is exceeded', async () => {
    const fixture = await startWithLaggingFollower(
      { 'leader.replication.throttled.replicas': '*' },
      { broker: '1', rateConfigName: 'leader.replication.throttled.rate' },
      { 'replication.quota.window.size.seconds': '600' },
    )
    const fetchSizeAsFollower = async () => {
      const topics = [
        { topic: 'orders', partitions: [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 20_000 }] },
      ]
      const request = { replicaId: 2, maxWaitMs: 20, minBytes: 1, sessionEpoch: -1, topics }
      const { responses } = await fixture.call(fetch, request, { version: 12, broker: 1 })
      return responses[0]?.partitions[0]?.records?.length
    }
    expect(await fetchSizeAsFollower()).toBeGreaterThan(10_000)
    expect(await fetchSizeAsFollower()).toBe(0)
  })

  it('replicates at full speed if `leader.replication.throttled.replicas` does not list the leader', async () => {
    const fixture = await startWithLaggingFollower(
      { 'leader.replication.throttled.replicas': '1:1,0:2' },
      { broker: '1', rateConfigName: 'leader.replication.throttled.rate' },
    )
    fixture.reconnect(2)
    await fixture.until(() => isInSync(fixture, 2))
  })

  it('replicates at full speed while it is in the ISR', async () => {
    cluster = await ClusterFixture.start({ brokers: 2, configs: SHORT_TIMEOUTS })
    const fixture = cluster
    await fixture.topic('orders', { assignment: [[1, 2]] })
    await setConfigs(fixture, TOPIC_RESOURCE, 'orders', {
      'leader.replication.throttled.replicas': '*',
      'follower.replication.throttled.replicas': '*',
    })
    for (const broker of ['1', '2'])
      await setConfigs(fixture, BROKER_RESOURCE, broker, {
        'leader.replication.throttled.rate': '1',
        'follower.replication.throttled.rate': '1',
      })
    for (let index = 0; index < 5; index += 1)
      expect(await fixture.produce('orders', batchOfSize(10_000))).toMatchObject({ errorCode: 0 })
  })
})

describe('a consumer with a rack id', () => {
  async function startRackCluster(configs: Record<string, string>): Promise<ClusterFixture> {
    cluster = await ClusterFixture.start({
      brokers: 3,
      racks: ['north', 'south', 'west'],
      configs: { ...SHORT_TIMEOUTS, ...configs },
    })
    await cluster.topic('orders', { assignment: [[1, 2]] })
    await cluster.produce('orders', batchOfSize(10))
    return cluster
  }

  async function fetchWithRackId(
    fixture: ClusterFixture,
    options: { rackId: string; broker?: number; fetchOffset?: number },
  ) {
    const partitions = [{ partition: 0, fetchOffset: options.fetchOffset ?? 0, partitionMaxBytes: 1_000_000 }]
    const response = await fixture.call(
      fetch,
      {
        maxWaitMs: 5_000,
        minBytes: 1,
        maxBytes: 1_000_000,
        sessionEpoch: -1,
        rackId: options.rackId,
        topics: [{ topic: 'orders', partitions }],
      },
      { version: 12, broker: options.broker ?? 1 },
    )
    return response.responses[0]?.partitions[0]
  }

  it('reads from the replica in the same rack after a redirect from the leader', async () => {
    const fixture = await startRackCluster(RACK_AWARE_SELECTOR_CONFIG)
    const redirectResponse = await fetchWithRackId(fixture, { rackId: 'south' })
    expect(redirectResponse).toMatchObject({ errorCode: 0, preferredReadReplica: 2 })
    expect(redirectResponse?.records?.length).toBe(0)
    const partitionResponse = await fetchWithRackId(fixture, { rackId: 'south', broker: 2 })
    expect(partitionResponse).toMatchObject({ errorCode: 0, preferredReadReplica: -1 })
    expect(partitionResponse?.records?.length).toBeGreaterThan(0)
  })

  it('reads from the leader if the leader is in its rack, or if its rack has no replica', async () => {
    const fixture = await startRackCluster(RACK_AWARE_SELECTOR_CONFIG)
    for (const rackId of ['north', 'west', 'nowhere', '']) {
      const partitionResponse = await fetchWithRackId(fixture, { rackId })
      expect(partitionResponse).toMatchObject({ errorCode: 0, preferredReadReplica: -1 })
      expect(partitionResponse?.records?.length).toBeGreaterThan(0)
    }
  })

  it('reads from the leader if the replica in the same rack is out of sync', async () => {
    const fixture = await startRackCluster({ ...RACK_AWARE_SELECTOR_CONFIG })
    fixture.isolate(2)
    await fixture.produce('orders', batchOfSize(10), { acks: 1 })
    await fixture.until(async () => !(await isInSync(fixture, 2)))
    expect(await fetchWithRackId(fixture, { rackId: 'south' })).toMatchObject({ preferredReadReplica: -1 })
  })

  it('reads from the leader if the rack-aware selector is not configured', async () => {
    const fixture = await startRackCluster({})
    expect(await fetchWithRackId(fixture, { rackId: 'south' })).toMatchObject({ preferredReadReplica: -1 })
  })
})
