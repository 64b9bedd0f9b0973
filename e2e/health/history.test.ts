/** Tests the history sampler against a real cluster. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import { silentLogger } from '#broker/base/logger'
import type { RunningCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import type { ConnectionId } from '#contract/values'
import { createHistoryService } from '../../electron/services/history/history-service.ts'
import { HistoryStore } from '../../electron/services/history/history-store.ts'
import { SAMPLE_INTERVAL_MS } from '../../electron/services/history/sample-interval.ts'
import { HistorySampler } from '../../electron/services/history/sampler.ts'
import { Database } from '../../electron/store/database.ts'
import { createConnections, saveConnection } from '../../electron/testing/connections-fixture.ts'

const dataDirectory = createTemporaryFolder()
const context = () => ({ signal: new AbortController().signal })

let cluster: RunningCluster
let connections: ReturnType<typeof createConnections>
let connectionId: ConnectionId
let database: Database

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1 })
  connections = createConnections(dataDirectory)
  connectionId = await saveConnection(connections, cluster.bootstrap)
  database = new Database({ dataDirectory, logger: silentLogger })
})
afterAll(async () => {
  await connections.dispose()
  await database.close()
  await cluster.stop()
})

describe('the sampler', () => {
  it('samples rates and lag of a connected cluster', async () => {
    const client = connections.client(connectionId)
    await client.admin.createTopics([{ name: 'orders', partitionCount: 1, replicationFactor: 1 }])
    await client.admin.alterGroupOffsets('billing', [{ topic: 'orders', partition: 0, offset: 0 }])
    const clock = new ManualClock(systemRuntime.clock.nowMs())
    const store = new HistoryStore(database)
    const sampler = new HistorySampler({
      store,
      clock,
      logger: silentLogger,
      connectedIds: () => [connectionId],
      client: () => client,
    })
    const service = createHistoryService({ store, clock, latestSnapshot: (id) => sampler.latestSnapshot(id) })
    const countSamples = async () =>
      (await database.run('SELECT * FROM history_partitions WHERE lag IS NOT NULL')).length
    clock.advance(SAMPLE_INTERVAL_MS)
    await expect.poll(countSamples).toBe(1)
    const producer = client.producer()
    for (let index = 0; index < 30; index += 1)
      await producer.send({ topic: 'orders', partition: 0, key: null, value: Buffer.from('x') })
    clock.advance(SAMPLE_INTERVAL_MS)
    await expect.poll(countSamples).toBe(2)
    const [billingStats] = await service.groups({ connectionId }, context())
    expect(billingStats).toMatchObject({
      groupId: 'billing',
      lag: { kind: 'exact', value: 30 },
      memberCount: 0,
      writtenPerSecond: 3,
    })
    const range = { fromMs: clock.nowMs() - 60_000, toMs: clock.nowMs() + 1_000, pointCount: 2 }
    const [ordersRates] = await service.topics({ connectionId, topics: ['orders'], ...range }, context())
    expect(Math.max(...(ordersRates ?? []).map(Number))).toBeGreaterThan(0)
    // Simulate one sample that takes 5 s. The sampler must not back off after a single slow sample: a backoff would
    // delay the next sample by 100 s.
    clock.advance(1.5 * SAMPLE_INTERVAL_MS)
    await expect.poll(countSamples).toBe(3)
    const slowSampleAtMs = clock.nowMs()
    const advanceAndCountSamples = () => {
      clock.advance(SAMPLE_INTERVAL_MS)
      return countSamples()
    }
    await expect.poll(advanceAndCountSamples, { interval: 1_000 }).toBeGreaterThan(3)
    expect(clock.nowMs() - slowSampleAtMs).toBeLessThan(95_000)
    sampler.dispose()
  })
})
