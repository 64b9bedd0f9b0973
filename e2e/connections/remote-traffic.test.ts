import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { KafkaClient } from '#broker/client'
import type { RunningCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { scaleTimeout } from '#broker/testing/time-limits'
import type { AppClient } from '#contract'
import { openBackend } from '../../electron/cli/connection/backend.ts'
import { readRecords } from '../../electron/cli/records/text-records.ts'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import { startCountingProxy, sumBytes } from '../../electron/testing/counting-proxy.ts'
import { saveConnection } from '../../electron/testing/rights/shared-cluster.ts'

const BATCH_BYTES = 10_000
const SAMPLE_INTERVAL_MS = 1_000
/** A connection rests after it has been idle for 30 seconds. */
const IDLE_MS = 31_000
const resources = new AsyncDisposableStack()
let cluster: RunningCluster
let client: AppClient
let owner: KafkaClient

async function connect(name: string) {
  const proxy = resources.adopt(await startCountingProxy(cluster.bootstrap), (each) => each.close())
  return { proxy, connectionId: await saveConnection(client, name, proxy) }
}

/** Moves the monotonic clock of this thread forward, until the end of the file. */
function skipTime(durationMs: number): void {
  const readNow = performance.now.bind(performance)
  const now = vi.spyOn(performance, 'now').mockImplementation(() => readNow() + durationMs)
  resources.defer(() => now.mockRestore())
}

beforeAll(async () => {
  cluster = resources.adopt(await startTestCluster({ brokers: 1 }), (each) => each.stop())
  const options = { bootstrapServers: [cluster.bootstrap], clientId: 'owner', runtime: systemRuntime }
  owner = resources.adopt(new KafkaClient(options), (each) => each.close())
  await owner.admin.createTopics([
    { name: 'orders', partitionCount: 2, replicationFactor: 1 },
    { name: 'wide', partitionCount: 200, replicationFactor: 1 },
  ])
  const producer = owner.producer({ lingerMs: 0 })
  const records = Array.from({ length: 20 }, (_, index) => ({
    partition: index % 2,
    key: null,
    value: Buffer.alloc(BATCH_BYTES / 10, 'x'),
  }))
  for (let batch = 0; batch < 100; batch += 1) await producer.sendBatch('orders', records)
  const loupe = resources.adopt(createCommandFixture(), (each) => each.remove())
  resources.adopt(await loupe.startApp(undefined, SAMPLE_INTERVAL_MS), (each) => each.dispose())
  client = resources.adopt(await openBackend(loupe.dataDirectory, 'read'), async (each) => {
    await each.close()
  }).client
})

afterAll(() => resources.disposeAsync())

it.each(['oldest', 'newest'] as const)('fetches little more than the %s page', async (order) => {
  const { proxy, connectionId } = await connect(order)
  const range = {
    from: { type: 'earliest' },
    to: { type: 'latest' },
    order,
    limit: 40,
    readLimit: null,
  } as const
  const context = { client, connectionId, options: { signal: new AbortController().signal } }
  const { records } = await readRecords(context, { ...range, topic: 'orders', partitions: [], filters: [] })
  expect(records).toHaveLength(40)
  // Four batches hold the page, and each of the two partitions may cost one more.
  expect(sumBytes(proxy.take().filter(({ api }) => api === 'Fetch'))).toBeLessThan(
    1.1 * (2 * 4 + 2) * BATCH_BYTES,
  )
})

it('shares one read of all topics among the polls of a round', async () => {
  const { proxy, connectionId } = await connect('Rounds')
  await client.topics.list({ connectionId })
  proxy.take()
  for (let poll = 0; poll < 5; poll += 1) await client.topics.list({ connectionId, isPoll: true })
  // A round can end between two polls.
  expect(
    proxy.take().filter(({ api, sizeBytes }) => api === 'Metadata' && sizeBytes > 2_000).length,
  ).toBeLessThan(2)
})

it('lets an unused or hidden connection rest, unless it keeps its history', async () => {
  // A hidden window closes only the stream of its traffic.
  const hidden = await connect('Hidden')
  const input = { connectionId: hidden.connectionId }
  const traffic = client.connections.traffic(input)[Symbol.asyncIterator]()
  await traffic.next()
  await client.brokers.map(input)[Symbol.asyncIterator]().next()
  void client.brokers
    .events(input)
    [Symbol.asyncIterator]()
    .next()
    .catch(() => {}) // it ends with the app
  await client.history.groups(input)
  await expect.poll(hidden.proxy.countSockets).toBeGreaterThan(0)
  await traffic.return?.()
  const [unused, kept] = [await connect('Unused'), await connect('Kept')]
  await client.connections.keepHistory({ connectionId: kept.connectionId, isOn: true })
  for (const { connectionId } of [unused, kept]) await client.topics.list({ connectionId })
  skipTime(IDLE_MS)
  await expect.poll(unused.proxy.countSockets, { timeout: scaleTimeout(60_000) }).toBe(0)
  await expect.poll(hidden.proxy.countSockets, { timeout: scaleTimeout(60_000) }).toBe(0)
  hidden.proxy.take()
  expect(unused.proxy.take().map(({ api }) => api)).not.toContain('ListOffsets')
  kept.proxy.take()
  const takeKeptApis = () => kept.proxy.take().map(({ api }) => api)
  // The idle connections would have been sampled in one of these rounds.
  for (let round = 0; round < 2; round += 1)
    await expect
      .poll(takeKeptApis, { timeout: scaleTimeout(60_000), interval: SAMPLE_INTERVAL_MS })
      .toContain('ListOffsets')
  expect([...unused.proxy.take(), ...hidden.proxy.take()]).toEqual([])
  expect(await client.topics.list({ connectionId: unused.connectionId })).toHaveLength(2)
})

it('plans with the groups and topics of this moment, not with those of the round', async () => {
  const { connectionId } = await connect('Plans')
  const preview = () =>
    client.changes.preview({ connectionId, changes: [{ type: 'deleteTopic', topic: 'wide' }] })
  await owner.admin.alterGroupOffsets('early', [{ topic: 'orders', partition: 0, offset: 0 }])
  await client.topics.list({ connectionId })
  await preview()
  await owner.admin.alterGroupOffsets('late', [{ topic: 'wide', partition: 0, offset: 0 }])
  expect((await preview())[0]?.consequence).toContain('read by late')

  await client.topics.list({ connectionId })
  await owner.admin.createTopics([{ name: 'late', partitionCount: 1, replicationFactor: 1 }])
  await expect.poll(async () => (await owner.metadata({ fresh: true })).topics.has('late')).toBe(true)
  const exported = await client.configFiles.export({
    connectionId,
    scopes: [{ kind: 'topic', pattern: '*' }],
  })
  expect(exported.text).toContain('name: late')
})

it('connects at its start to a cluster with an alert of the user, and to no other', async () => {
  const loupe = resources.adopt(createCommandFixture(), (each) => each.remove())
  const startProxy = async () =>
    resources.adopt(await startCountingProxy(cluster.bootstrap), (each) => each.close())
  const [plain, watched] = [await startProxy(), await startProxy()]
  const app = await loupe.startApp()
  const backend = await openBackend(loupe.dataDirectory, 'save')
  await saveConnection(backend.client, 'Plain', plain)
  const connectionId = await saveConnection(backend.client, 'Watched', watched)
  for (const rule of (await backend.client.metrics.listAlerts({ connectionId })).rules)
    await backend.client.metrics.saveRule({ connectionId, rule: { ...rule, threshold: 7 } })
  await backend.close()
  await app.dispose()
  for (const proxy of [plain, watched]) proxy.take()
  resources.adopt(await loupe.startApp(undefined, SAMPLE_INTERVAL_MS), (each) => each.dispose())
  await expect
    .poll(() => watched.take().map(({ api }) => api), { timeout: scaleTimeout(30_000) })
    .toContain('ListOffsets')
  expect(plain.take()).toEqual([])
})
