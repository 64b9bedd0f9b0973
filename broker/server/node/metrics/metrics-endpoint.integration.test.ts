/** Tests the MBeans of a real cluster under a known load. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { silentLogger } from '../../../base/logger.ts'
import { KafkaClient } from '../../../client/index.ts'
import type { RunningCluster } from '../../../launch/index.ts'
import { type HttpServer, openHttpServer } from '../../../system/http/http-server.ts'
import { systemRuntime } from '../../../system/index.ts'
import { startTestCluster } from '../../../testing/start-test-cluster.ts'
import { scaleTimeout } from '../../../testing/time-limits.ts'

let cluster: RunningCluster
let client: KafkaClient
let collector: HttpServer
let lastPushedBody = ''

beforeAll(async () => {
  collector = await openHttpServer({
    port: 0,
    originPolicy: 'deny-all',
    logger: silentLogger,
    routes: [
      {
        method: 'POST',
        path: '/v1/metrics',
        handle: async (request) => {
          lastPushedBody = JSON.stringify(await request.json())
          return { body: '{}' }
        },
      },
    ],
  })
  cluster = await startTestCluster({
    brokers: 1,
    combined: true,
    otlp: `http://127.0.0.1:${collector.port}/v1/metrics`,
  })
  client = new KafkaClient({
    bootstrapServers: [cluster.bootstrap],
    clientId: 'test',
    runtime: systemRuntime,
  })
})
afterAll(async () => {
  await client.close()
  await cluster.stop()
  await collector.close()
})

const metricsUrl = () => cluster.supervisor.brokers[0]?.metricsUrl
const readMBean = async (path: string): Promise<unknown> =>
  Reflect.get(Object(await (await fetch(`${metricsUrl()}/jolokia/read/${path}`)).json()), 'value')
const readTopicMeterCount = (name: string) =>
  readMBean(`kafka.server:type=BrokerTopicMetrics,name=${name}PerSec,topic=orders/Count`)

it('counts records, bytes, requests and errors exactly, and removes the metrics of a deleted topic', async () => {
  await client.admin.createTopics([
    {
      name: 'orders',
      partitionCount: 1,
      replicationFactor: 1,
      configs: new Map([['cleanup.policy', 'compact']]),
    },
  ])
  const producer = client.producer()
  const record = { topic: 'orders', partition: 0, key: Buffer.from('k'), value: Buffer.alloc(100) }
  for (let index = 0; index < 50; index += 1) await producer.send(record)
  await expect(producer.send({ ...record, key: null })).rejects.toMatchObject({ errorName: 'INVALID_RECORD' })
  expect(await readTopicMeterCount('MessagesIn')).toBe(50)
  expect(await readTopicMeterCount('NoKeyCompactedTopicRecords')).toBe(1)
  expect(await readTopicMeterCount('BytesIn')).toBe(
    Number(await readMBean('kafka.log:type=Log,name=Size,topic=orders,partition=0/Value')),
  )
  const produceMBeanPrefix = 'kafka.network:type=RequestMetrics,request=Produce,name='
  expect(await readMBean(`${produceMBeanPrefix}ErrorsPerSec,error=NONE/Count`)).toBe(50)
  expect(await readMBean(`${produceMBeanPrefix}ErrorsPerSec,error=INVALID_RECORD/Count`)).toBe(1)
  let phaseSumMs = 0
  for (const phase of ['RequestQueue', 'Local', 'Remote', 'ResponseQueue', 'ResponseSend'])
    phaseSumMs += Number(await readMBean(`${produceMBeanPrefix}${phase}TimeMs/Mean`))
  expect(phaseSumMs).toBeGreaterThan(0)
  expect(await readMBean(`${produceMBeanPrefix}TotalTimeMs/Mean`)).toBeCloseTo(phaseSumMs)
  const prometheusText = await (await fetch(`${metricsUrl()}/metrics`)).text()
  expect(prometheusText).toContain('kafka_server_brokertopicmetrics_messagesin_total{topic="orders"} 50\n')
  expect(prometheusText).toContain('kafka_controller_kafkacontroller_activecontrollercount 1\n')
  await client.admin.deleteTopics(['orders'])
  await expect
    .poll(() => readTopicMeterCount('MessagesIn'), { timeout: scaleTimeout(20_000) })
    .toBeUndefined()
})

it('reports the memory that is used to decompress a batch', async () => {
  const configs = new Map([['cleanup.policy', 'compact']])
  await client.admin.createTopics([{ name: 'zipped', partitionCount: 1, replicationFactor: 1, configs }])
  const producer = client.producer({ compression: 'gzip' })
  await producer.send({ topic: 'zipped', partition: 0, key: Buffer.from('k'), value: Buffer.alloc(5_000) })
  const name = 'kafka.network:type=RequestMetrics,request=Produce,name=TemporaryMemoryBytes/Max'
  await expect.poll(() => readMBean(name), { timeout: scaleTimeout(20_000) }).toBe(5_010)
})

it('pushes metrics to an OTLP collector', async () => {
  await expect
    .poll(() => lastPushedBody, { timeout: scaleTimeout(20_000) })
    .toContain(
      '"name":"kafka_server_kafkaserver_brokerstate","gauge":{"dataPoints":[{"attributes":[],"asDouble":3',
    )
})

it('rejects cross-origin requests, invalid JSON and oversized Jolokia bulk requests', async () => {
  expect(
    (await fetch(`${metricsUrl()}/metrics`, { headers: { origin: 'https://example.com' } })).status,
  ).toBe(403)
  for (const body of ['{', JSON.stringify(Array.from({ length: 501 }))])
    expect((await fetch(`${metricsUrl()}/jolokia`, { method: 'POST', body })).status).toBe(400)
})
