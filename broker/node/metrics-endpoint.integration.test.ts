/** The MBeans of a real cluster under a known load. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { silentLogger } from '../base/logger.ts'
import { type HttpServer, openHttpServer } from '../http/http-server.ts'
import { KafkaClient, type RunningCluster, startCluster, systemRuntime } from '../index.ts'

let cluster: RunningCluster
let client: KafkaClient
let collector: HttpServer
let pushed = ''

beforeAll(async () => {
  collector = await openHttpServer({
    port: 0,
    origins: 'none',
    logger: silentLogger,
    routes: [
      {
        method: 'POST',
        path: '/v1/metrics',
        handle: async (request) => {
          pushed = JSON.stringify(await request.json())
          return { body: '{}' }
        },
      },
    ],
  })
  cluster = await startCluster({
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

const url = () => cluster.supervisor.brokers[0]?.metricsUrl
const read = async (path: string): Promise<unknown> =>
  Reflect.get(Object(await (await fetch(`${url()}/jolokia/read/${path}`)).json()), 'value')
const topicCount = (name: string) =>
  read(`kafka.server:type=BrokerTopicMetrics,name=${name}PerSec,topic=orders/Count`)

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
  await expect(producer.send({ ...record, key: null })).rejects.toThrow()
  expect(await topicCount('MessagesIn')).toBe(50)
  expect(await topicCount('NoKeyCompactedTopicRecords')).toBe(1)
  expect(await topicCount('BytesIn')).toBe(
    Number(await read('kafka.log:type=Log,name=Size,topic=orders,partition=0/Value')),
  )
  const produce = 'kafka.network:type=RequestMetrics,request=Produce,name='
  expect(await read(`${produce}ErrorsPerSec,error=NONE/Count`)).toBe(50)
  expect(await read(`${produce}ErrorsPerSec,error=INVALID_RECORD/Count`)).toBe(1)
  let partsMs = 0
  for (const part of ['RequestQueue', 'Local', 'Remote', 'ResponseQueue', 'ResponseSend'])
    partsMs += Number(await read(`${produce}${part}TimeMs/Mean`))
  expect(partsMs).toBeGreaterThan(0)
  expect(await read(`${produce}TotalTimeMs/Mean`)).toBeCloseTo(partsMs)
  const text = await (await fetch(`${url()}/metrics`)).text()
  expect(text).toContain('kafka_server_brokertopicmetrics_messagesin_total{topic="orders"} 50\n')
  expect(text).toContain('kafka_controller_kafkacontroller_activecontrollercount 1\n')
  await client.admin.deleteTopics(['orders'])
  await expect.poll(() => topicCount('MessagesIn'), { timeout: 20_000 }).toBeUndefined()
})

it('measures the memory for the decompression of a batch', async () => {
  const configs = new Map([['cleanup.policy', 'compact']])
  await client.admin.createTopics([{ name: 'zipped', partitionCount: 1, replicationFactor: 1, configs }])
  const producer = client.producer({ compression: 'gzip' })
  const sendAndRead = async () => {
    await producer.send({ topic: 'zipped', partition: 0, key: Buffer.from('k'), value: Buffer.alloc(5_000) })
    return read('kafka.network:type=RequestMetrics,request=Produce,name=TemporaryMemoryBytes/Max')
  }
  await expect.poll(sendAndRead, { timeout: 20_000 }).toBe(5_010)
})

it('pushes with OTLP', async () => {
  await expect
    .poll(() => pushed, { timeout: 20_000 })
    .toContain(
      '"name":"kafka_server_kafkaserver_brokerstate","gauge":{"dataPoints":[{"attributes":[],"asDouble":3',
    )
})

it('rejects requests from web pages, invalid JSON and too many requests', async () => {
  expect((await fetch(`${url()}/metrics`, { headers: { origin: 'https://example.com' } })).status).toBe(403)
  for (const body of ['{', JSON.stringify(Array.from({ length: 501 }))])
    expect((await fetch(`${url()}/jolokia`, { method: 'POST', body })).status).toBe(400)
})
