/** Tests metrics and alerts with a real cluster, a real database, and broken endpoints. */
import { once } from 'node:events'
import fs from 'node:fs'
import http from 'node:http'
import net from 'node:net'
import path from 'node:path'
import { pipeline, Transform } from 'node:stream'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import { silentLogger as logger } from '#broker/base/logger'
import { parseAddress } from '#broker/client/connection/parse-address'
import type { RunningCluster } from '#broker/launch'
import type { HttpReply } from '#broker/system/http/http-reply'
import { type HttpServer, openHttpServer } from '#broker/system/http/http-server'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { scaleTimeout } from '#broker/testing/time-limits'
import type { MetricQuery } from '#contract/kafka/metrics'
import { ConnectionId } from '#contract/values'
import { createFileCipher } from '../../electron/platform/headless/file-cipher.ts'
import { Collector } from '../../electron/services/metrics/collector.ts'
import { createTimeGrid, MetricStore } from '../../electron/services/metrics/metric-store.ts'
import { createMetricsService } from '../../electron/services/metrics/metrics-service.ts'
import { createEndpointReader, mbeanSourcesFor } from '../../electron/services/metrics/scrape.ts'
import { Database } from '../../electron/store/database.ts'
import {
  createConnections,
  PLAINTEXT_SETTINGS,
  saveConnection,
} from '../../electron/testing/connections-fixture.ts'

const dataDirectory = createTemporaryFolder()
const context = { signal: new AbortController().signal }
const clock = new ManualClock()
const connections = createConnections(dataDirectory)
const database = new Database({ dataDirectory, logger })
const store = new MetricStore(database, { details: 1_000, summaries: 1_000, series: 1_000 })
const notifications: string[] = []
const platform = {
  dataDirectory,
  secretCipher: createFileCipher(dataDirectory),
  notify: ({ title }: { title: string }) => void notifications.push(title),
}
const collector = new Collector({ store, platform, clock, logger, connections, localNodes: () => [] })
const service = createMetricsService(collector, { watch: async function* () {} })
const webhookBodies: unknown[] = []
let nextReply: HttpReply | Promise<HttpReply> = { body: '' }
let cluster: RunningCluster
let server: HttpServer
let connectionId: ConnectionId

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1, combined: true })
  connectionId = await saveConnection(connections, cluster.bootstrap)
  server = await openHttpServer({
    port: 0,
    originPolicy: 'deny-all',
    logger,
    routes: [
      { method: 'GET', path: '/*', handle: () => nextReply },
      {
        method: 'POST',
        path: '/*',
        handle: async (request) => {
          webhookBodies.push(await request.json())
          return nextReply
        },
      },
    ],
  })
})
afterAll(async () => {
  await collector.dispose()
  await server.close()
  await connections.dispose()
  await database.close()
  await cluster.stop()
})

const fakeEndpointUrl = () => `http://127.0.0.1:${server.port}/secret-path`
const addEndpoint = (node: string, kind: 'jolokia' | 'prometheus', url: string) =>
  service.addEndpoint(
    { connectionId, endpoint: { node, kind, url }, login: { user: 'u', password: 'hunter2' } },
    context,
  )
async function takeNextSample() {
  clock.advance(10_000)
  await collector.sample(connectionId)
}
async function lastValues(query: MetricQuery, count: number) {
  const range = { fromMs: clock.nowMs() - 60_000, toMs: clock.nowMs() }
  const { results } = await service.series({ connectionId, queries: [query], ...range }, context)
  return results[0]?.lines.map(({ values }) => values.slice(-count))
}

describe('the collector', () => {
  it('gets the same metrics and rates from Jolokia and Prometheus', async () => {
    const url = cluster.supervisor.brokers[0]?.metricsUrl
    await addEndpoint('j', 'jolokia', `${url}/jolokia`)
    await addEndpoint('p', 'prometheus', `${url}/metrics`)
    const client = connections.client(connectionId)
    const configs = new Map([['remote.storage.enable', 'true']])
    await client.admin.createTopics([{ name: 'orders', partitionCount: 1, replicationFactor: 1, configs }])
    const producer = client.producer()
    for (const count of [1, 20]) {
      for (let index = 0; index < count; index += 1)
        await producer.send({ topic: 'orders', partition: 0, key: null, value: Buffer.alloc(32) })
      await takeNextSample()
    }
    // Each record is sent in its own 100-byte batch, so 20 records in 10 s are 200 bytes/s.
    expect(await lastValues({ metric: 'bytes_in', by: 'node' }, 2)).toEqual([
      [null, 200],
      [null, 200],
    ])
    expect(await lastValues({ metric: 'requests', by: 'none', item: 'Produce', nodes: ['p'] }, 1)).toEqual([
      [2],
    ])
    expect(await lastValues({ metric: 'leaders', by: 'node' }, 1)).toEqual([[1]])
    const { results } = await service.series(
      { connectionId, queries: [{ metric: 'topic_bytes_in', by: 'none' }], fromMs: 0, toMs: 1 },
      context,
    )
    expect(results).toMatchObject([{ current: 400, currentRange: { min: 200, max: 200 } }])
    const { rows } = await service.samples({ connectionId, fromMs: 0, toMs: clock.nowMs() }, context)
    expect(rows).toContainEqual([clock.nowMs(), 'topic_bytes_in', 'j', 'orders', 200])
    for (const node of ['j', 'p']) {
      const metricIds = collector
        .getOrCreateSampler(connectionId)
        .currentSamples.filter((sample) => sample.node === node)
        .map(({ metric }) => metric)
      expect(
        [...mbeanSourcesFor([]).keys()].filter((id) => !metricIds.includes(id) && id !== 'request_errors'),
      ).toEqual(['topic_bytes_out'])
      const {
        names: [mbean = ''],
      } = await service.searchMBeans({ connectionId, node, text: 'logendoffset orders' }, context)
      expect(await service.readMBean({ connectionId, node, mbean }, context)).toEqual([
        { attribute: 'Value', text: '21', isNumber: true },
      ])
      await service.removeEndpoint({ connectionId, node }, context)
    }
  })

  it('records an event for a config change, and leaves no gap between log size samples', async () => {
    const { admin } = connections.client(connectionId)
    await admin.alterConfigs({ type: 'topic', name: 'orders' }, [
      { name: 'retention.ms', operation: 'set', value: '777000' },
    ])
    const sampleAndReadEvents = async () => {
      await takeNextSample()
      const events = await service.events({ connectionId, fromMs: 0, toMs: clock.nowMs() }, context)
      return events.map(({ text }) => text)
    }
    await expect
      .poll(sampleAndReadEvents, { timeout: scaleTimeout(20_000) })
      .toEqual(['retention.ms changed for topic orders'])
    expect(await lastValues({ metric: 'broker_size', by: 'none' }, 1)).toEqual([[expect.any(Number)]])
  })

  it('reports an invalid, unreachable or slow endpoint', async () => {
    nextReply = { body: '<html>' }
    await expect(addEndpoint('x', 'jolokia', fakeEndpointUrl())).rejects.toMatchObject({
      code: 'broker-error',
      message: expect.stringContaining('Jolokia'),
    })
    await expect(addEndpoint('x', 'prometheus', fakeEndpointUrl())).rejects.toThrow('no Prometheus metrics')
    await expect(addEndpoint('x', 'prometheus', 'http://127.0.0.1:2')).rejects.toThrow('cannot be reached')
    nextReply = { body: 'up 1' }
    await expect(addEndpoint('x', 'prometheus', fakeEndpointUrl())).rejects.toMatchObject({
      code: 'invalid-input',
      message: expect.stringContaining('recognize'),
    })
    nextReply = { body: Buffer.alloc(17 << 20) }
    await expect(addEndpoint('x', 'jolokia', fakeEndpointUrl())).rejects.toThrow('more than 16 MiB')
    nextReply = new Promise(() => {})
    await expect(addEndpoint('x', 'jolokia', fakeEndpointUrl())).rejects.toThrow('did not respond in time')
  })

  it('reaches an endpoint through the proxy of the connection', async () => {
    const proxy = http.createServer().on('connect', ({ url }, socket) => {
      socket.write('HTTP/1.1 200 OK\r\n\r\n')
      const target =
        url === 'kafka-1.invalid:9404'
          ? new URL(`${cluster.supervisor.brokers[0]?.metricsUrl}`).host
          : `${url}`
      // The broker's endpoint accepts only a loopback name in the Host header.
      const rewriteHost = new Transform({
        transform: (chunk, _, done) =>
          done(null, Buffer.from(chunk.toString('latin1').replace('kafka-1.invalid', 'localhost'), 'latin1')),
      })
      pipeline(socket, rewriteHost, net.connect(parseAddress(target)), socket, () => {})
    })
    await once(proxy.listen(0, '127.0.0.1'), 'listening')
    onTestFinished(() => void proxy.close())
    const security = {
      ...PLAINTEXT_SETTINGS.security,
      proxy: `http://127.0.0.1:${(proxy.address() as net.AddressInfo).port}`,
    }
    const profile = {
      ...PLAINTEXT_SETTINGS,
      name: 'proxied',
      bootstrapServers: cluster.bootstrap,
      color: 1,
      environment: 'development',
      guard: 'open',
      security,
    } as const
    const proxiedId = (await connections.service.save(profile, context)).id as ConnectionId
    const endpoint = { node: '1', kind: 'jolokia', url: 'http://kafka-1.invalid:9404/jolokia' } as const
    await service.addEndpoint({ connectionId: proxiedId, endpoint, login: null }, context)
    const { names } = await service.searchMBeans(
      { connectionId: proxiedId, node: '1', text: 'BytesInPerSec' },
      context,
    )
    expect(names).toContain('kafka.server:name=BytesInPerSec,type=BrokerTopicMetrics')
    await connections.service.remove({ connectionId: proxiedId }, context)
  })

  it('reads a 64-bit attribute without losing precision', async () => {
    nextReply = { body: '[{"status":200,"value":{"Max":9223372036854775807,"Mean":0.1234567890123456}}]' }
    const reader = createEndpointReader(
      { node: 'x', kind: 'jolokia', url: fakeEndpointUrl(), authorization: null },
      context.signal,
    )
    expect(await reader.readAttributes('a:b=c')).toEqual([
      ['Max', '9223372036854775807'],
      ['Mean', 0.1234567890123456],
    ])
  })

  it('leaves a gap in the series of a failed endpoint, but not in other series', async () => {
    const body = 'jvm_memory_used_bytes{area="heap",} 5.0E1\n'
    nextReply = { body }
    await addEndpoint('x', 'prometheus', fakeEndpointUrl())
    for (const status of [200, 500, 200]) {
      nextReply = { status, body }
      await takeNextSample()
    }
    expect(await lastValues({ metric: 'heap_used', by: 'node', nodes: ['x'] }, 3)).toEqual([[50, null, 50]])
    expect(await lastValues({ metric: 'brokers', by: 'none' }, 3)).toEqual([[1, 1, 1]])
    const events = await service.events({ connectionId, fromMs: 0, toMs: clock.nowMs() }, context)
    expect(events.map(({ text }) => text).filter((text) => text.includes('node x'))).toEqual([
      'No metrics from node x',
      'Metrics of node x are back',
    ])
  })

  it('says that the rules miss a node whose endpoint fails or sends no Kafka metrics', async () => {
    const workingReply = nextReply
    for (const reply of [{ status: 500, body: '' }, { body: 'up 1' }, workingReply]) {
      nextReply = reply
      await takeNextSample()
      expect(collector.listAlertGaps(connectionId)).toEqual(
        reply === workingReply
          ? []
          : [
              expect.objectContaining({
                code: 'unreadable',
                message: expect.stringContaining('not checked for node x'),
              }),
            ],
      )
    }
  })

  it('sends an alert even if samples cannot be stored, and stores no secret in plain text', async () => {
    const alertsService = collector.alerts.service
    await alertsService.setWebhook({ connectionId, url: fakeEndpointUrl() }, context)
    await alertsService.saveRule(
      {
        connectionId,
        rule: {
          id: 'r',
          name: 'Few brokers',
          metric: 'brokers',
          item: '',
          comparison: 'below',
          threshold: 3,
          forMs: 0,
          severity: 'critical',
          isEnabled: true,
          silencedUntilMs: 0,
        },
      },
      context,
    )
    vi.spyOn(database, 'append').mockRejectedValueOnce(new Error('No space left on device'))
    await takeNextSample()
    expect((await service.status({ connectionId }, context)).storageProblem).toContain('No space')
    expect(notifications).toEqual(['Critical: Few brokers'])
    await expect.poll(() => webhookBodies.at(-1)).toMatchObject({ status: 'firing', value: 1 })
    await takeNextSample()
    expect(await lastValues({ metric: 'brokers', by: 'none' }, 3)).toEqual([[1, null, 1]])
    expect(JSON.stringify(collector.settings.get(connectionId).webhook)).not.toContain('secret-path')
    expect(fs.readFileSync(path.join(dataDirectory, 'metrics.json'), 'utf8')).not.toMatch(/hunter2|Basic /)
  })

  it('repeats a failed webhook message before it sends the next one of that rule', async () => {
    const check = (value: number) =>
      collector.alerts.check(connectionId, [{ metric: 'brokers', node: '', item: '', value }], clock.nowMs())
    webhookBodies.length = 0
    nextReply = { status: 503, body: '' }
    check(3)
    await expect.poll(() => webhookBodies, { timeout: scaleTimeout(20_000) }).toHaveLength(1)
    nextReply = { body: '' }
    check(1)
    const advanceAndRead = () => {
      clock.advance(500)
      return webhookBodies
    }
    await expect
      .poll(advanceAndRead, { timeout: scaleTimeout(20_000) })
      .toMatchObject(['resolved', 'resolved', 'firing'].map((status) => ({ status })))
  })
})

describe('the store', () => {
  it('runs other statements during a long query, and can cancel the long query', async () => {
    const abortController = new AbortController()
    const longQuery = database.scan(
      'SELECT sum(hash(range)) FROM range(1e13::BIGINT)',
      [],
      abortController.signal,
    )
    for (const value of [1, 2, 3]) expect(await database.run(`SELECT ${value} AS value`)).toEqual([{ value }])
    abortController.abort(new RangeError('cancelled'))
    await expect(longQuery).rejects.toThrow('cancelled')
  })

  it('can be queried again after a query has failed', async () => {
    const newStore = new MetricStore(database)
    for (const runQuery of [
      () => newStore.samples(connectionId, { fromMs: 0, toMs: 1 }),
      () => newStore.series(connectionId, { metric: 'group_lag' }),
    ]) {
      vi.spyOn(database, 'run').mockRejectedValueOnce(new TypeError('injected'))
      await expect(runQuery()).rejects.toThrow('injected')
      await expect(runQuery()).resolves.toBeDefined()
    }
  })

  it.each(['active_controllers', 'bytes_in'])(
    'counts %s once when it moves to another node',
    async (metric) => {
      const id = ConnectionId.parse('moving')
      const grid = createTimeGrid({ fromMs: clock.nowMs(), toMs: clock.nowMs() + 3_600_000 })
      for (const index of [0, 1]) {
        const samples = [{ metric, node: String(index), item: '', seconds: 10, value: 1 }]
        await store.add(id, { timeMs: (grid.fromSeconds + index * 10) * 1_000, samples, events: [] })
      }
      const { lines } = await store.querySeries(id, { metric, by: 'none' }, grid)
      expect(lines[0]?.values[0]).toBe(1)
    },
  )

  it('shows the peak of a total in a chart of a day, and not the sum of the peaks', async () => {
    const id = ConnectionId.parse('summarized')
    const grid = createTimeGrid({ fromMs: clock.nowMs(), toMs: clock.nowMs() + 86_400_000 })
    const metric = 'leaders'
    for (const [index, values] of [
      [5, 0],
      [1, 6],
      [0, 5],
    ].entries()) {
      const samples = values.map((value, node) => ({
        metric,
        node: String(node),
        item: '',
        seconds: 10,
        value,
      }))
      await store.add(id, { timeMs: (grid.fromSeconds + index * 10) * 1_000, samples, events: [] })
    }
    const newStore = new MetricStore(database)
    await newStore.cleanUp((grid.fromSeconds + 600) * 1_000)
    const { lines } = await newStore.querySeries(id, { metric, by: 'none' }, grid)
    expect(lines[0]?.values[0]).toBe(7)
  })

  it('downsamples when the row limit is exceeded, keeps peaks, and deletes data after 90 days', async () => {
    const id = ConnectionId.parse('other')
    const fromMs = clock.nowMs()
    for (let index = 0; index < 20; index += 1) {
      const samples = Array.from({ length: 100 }, (_, item) => ({
        metric: 'group_lag',
        node: '',
        item: `g${item}`,
        seconds: 120,
        value: index === 3 ? item : 0,
      }))
      await store.add(id, { timeMs: fromMs + index * 120_000, samples, events: [] })
    }
    await store.cleanUp(fromMs + 3_600_000)
    expect((await database.run('FROM metric_details')).length).toBeLessThanOrEqual(1_000)
    const { lines, lineCount } = await store.querySeries(
      id,
      { metric: 'group_lag', by: 'item' },
      createTimeGrid({ fromMs, toMs: fromMs + 19 * 120_000 }),
    )
    expect(lineCount).toBe(100)
    expect(lines.map(({ values }) => Math.max(...values.map(Number)))).toEqual(
      [...Array(100).keys()].reverse(),
    )
    expect(lines[0]?.values).not.toContain(null)
    const oneDayGrid = createTimeGrid({ fromMs, toMs: fromMs + 86_400_000 })
    const summarizedResult = await store.querySeries(id, { metric: 'group_lag', by: 'none' }, oneDayGrid)
    expect(summarizedResult.lines[0]?.values.filter(Boolean)).toEqual([4_950])
    await store.cleanUp(fromMs + 91 * 86_400_000)
    expect(await database.run('FROM metric_series')).toEqual([])
  })
})
