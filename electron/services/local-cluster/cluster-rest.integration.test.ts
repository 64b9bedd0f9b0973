import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import { KafkaClient } from '#broker/client'
import { openLocalCluster } from '#broker/launch'
import type { LocalCluster } from '#broker/server'
import { systemRuntime } from '#broker/system'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { ClusterRest } from './cluster-rest.ts'

const SOON = { timeout: WAIT_TIMEOUT_MS }
const clock = new ManualClock()
let cluster: LocalCluster
let own: KafkaClient
let isNeeded = false
const rest = new ClusterRest({ clock, rest: { isNeeded: () => isNeeded, client: () => own } })

const openClient = (clientId: string) =>
  new KafkaClient({ bootstrapServers: cluster.bootstrapServers.split(','), clientId, runtime: systemRuntime })

async function checkLater(): Promise<boolean> {
  clock.advance(20_000)
  await rest.check(cluster)
  return rest.isResting
}

beforeAll(async () => {
  cluster = openLocalCluster({
    brokers: 2,
    port: 0,
    dataDir: createTemporaryFolder(),
    isPortStrict: false,
    ephemeral: true,
    profile: 'kafka',
    configs: {
      'log.retention.check.interval.ms': '1000',
      'log.initial.task.delay.ms': '0',
      'group.initial.rebalance.delay.ms': '0',
      'offsets.topic.num.partitions': '2',
    },
  })
  cluster.onChange(() => rest.wake())
  await cluster.start()
  own = openClient('loupe')
})
afterAll(async () => {
  await own.close()
  await cluster.dispose()
})

it('replicates and applies retention while it rests, and wakes for a client', async () => {
  const configs = new Map([['retention.ms', '1']])
  await own.admin.createTopics([{ name: 'short', partitionCount: 1, replicationFactor: 2, configs }])
  await expect.poll(checkLater, SOON).toBe(true)
  const { offset } = await own.producer().send({ topic: 'short', key: null, value: Buffer.from('a') })
  const readStart = async () =>
    (await own.admin.listOffsets([{ topic: 'short', partition: 0, timestampMs: -2 }]))[0]?.offset
  await expect.poll(readStart, { timeout: 2 * WAIT_TIMEOUT_MS, interval: 500 }).toBe(offset + 1)
  expect(rest.isResting).toBe(true)

  const guest = openClient('billing')
  onTestFinished(() => guest.close())
  const { topics } = await guest.metadata({ topics: ['short'] })
  expect(topics.get('short')?.partitions[0]).toMatchObject({ leaderEpoch: 0 })
  await expect.poll(() => rest.isResting, SOON).toBe(false)
  await expect.poll(() => cluster.nodes.flatMap(({ clientIds }) => clientIds), SOON).toContain('billing')
  expect(await checkLater()).toBe(false)
})

it('wakes for a reader of the metrics, and for a window', async () => {
  await expect.poll(checkLater, SOON).toBe(true)
  await (await fetch(`${cluster.brokers[0]?.metricsUrl}/metrics`)).text()
  await expect.poll(() => rest.isResting, SOON).toBe(false)
  await expect.poll(checkLater, SOON).toBe(true)
  isNeeded = true
  expect(await checkLater()).toBe(false)
  isNeeded = false
})

it('stays awake while the session of a member that has gone runs out', async () => {
  const guest = openClient('billing')
  await own.admin.createTopics([{ name: 'orders', partitionCount: 1, replicationFactor: 2 }])
  // A static member does not leave its group.
  const consumer = guest.consumer({ groupId: 'billing', groupInstanceId: 'a', sessionTimeoutMs: 300_000 })
  await consumer.subscribe(['orders'])
  const countMembers = async () => (await own.admin.describeGroups(['billing']))[0]?.members.length
  await expect.poll(() => consumer.poll({ maxWaitMs: 100 }).then(countMembers), SOON).toBe(1)
  await guest.close()
  await expect.poll(() => cluster.nodes.flatMap(({ clientIds }) => clientIds), SOON).not.toContain('billing')
  expect(await checkLater()).toBe(false)
  expect(await checkLater()).toBe(false)
})
