/** Measures the rates of clients that try to exceed their quotas. Each rate should be within 10 % of its quota. */
import { setTimeout as sleep } from 'node:timers/promises'
import { z } from 'zod'
import { KafkaClient, type Producer, startCluster, systemRuntime } from '#broker'
import { ClientConnection } from '#broker/net/client-connection'
import { parseAddress } from '#broker/net/parse-address'
import { apiVersions } from '#broker/wire/generated/api-versions'
import { fetch } from '#broker/wire/generated/fetch'
import { produce as produceApi } from '#broker/wire/generated/produce'
import { encodeBatch } from '#broker/wire/record-batch-records'
import type { Metric } from './metric.ts'

/**
 * A client can use a whole window's quota in one burst. So the measurement starts between two bursts and covers whole
 * windows.
 */
const WINDOW_MS = 11_000
const WARM_UP_MS = 1.5 * WINDOW_MS
const MEASURED_MS = 12 * WINDOW_MS
const RETRY_DELAY_MS = 50
const VALUE = Buffer.alloc(100_000)
const TOPIC = { name: 'load', partitionCount: 1, replicationFactor: 1 }

/** 1 % of a second, the unit of request_percentage. */
const PERCENT_MS = 10
/** A small request that keeps the broker busy, because it must compress the records with the codec of the topic. */
const EXPENSIVE_BATCH = encodeBatch({
  compression: 'gzip',
  records: Array.from({ length: 4_000 }, () => ({
    key: null,
    value: VALUE.subarray(0, 500),
    timestampMs: Date.now(),
    headers: [],
  })),
})

interface Clients {
  readonly client: KafkaClient
  readonly producer: Producer
  readonly bootstrap: string
  readonly metricsUrl: string
}

interface Load {
  readonly key: string
  readonly perSecond: number
  /** The compression.type of the topic. */
  readonly codec?: string
  /** Performs one operation, and returns its cost in the unit of the quota. */
  readonly step: (clients: Clients) => Promise<number>
}

const LOADS: readonly Load[] = [
  { key: 'producer_byte_rate', perSecond: 1_000_000, step: produce },
  { key: 'consumer_byte_rate', perSecond: 1_000_000, step: consume },
  { key: 'request_percentage', perSecond: 5, step: keepBusy, codec: 'zstd' },
  { key: 'controller_mutation_rate', perSecond: 4, step: createAndDelete },
  { key: 'connection_creation_rate', perSecond: 5, step: connect },
]

export function run(): Promise<readonly Metric[]> {
  return Promise.all(LOADS.map(measure))
}

async function measure({ key, perSecond, step, codec = 'producer' }: Load): Promise<Metric> {
  const cluster = await startCluster({ brokers: 1, combined: true })
  const client = new KafkaClient({
    bootstrapServers: [cluster.bootstrap],
    clientId: 'bench',
    runtime: systemRuntime,
  })
  const clients = {
    client,
    producer: client.producer(),
    bootstrap: cluster.bootstrap,
    metricsUrl: cluster.supervisor.brokers[0]?.metricsUrl ?? '',
  }
  const rateDuring = async (durationMs: number) => {
    const startMs = performance.now()
    let used = 0
    while (performance.now() - startMs < durationMs) {
      const amount = await step(clients)
      if (amount === 0) await sleep(RETRY_DELAY_MS)
      used += amount
    }
    return (used * 1_000) / (performance.now() - startMs)
  }
  try {
    await client.admin.createTopics([{ ...TOPIC, configs: new Map([['compression.type', codec]]) }])
    await produce(clients)
    const entityType = key === 'connection_creation_rate' ? 'ip' : 'user'
    await client.admin.alterQuota({ entity: [{ entityType, entityName: null }], key, value: perSecond })
    await rateDuring(WARM_UP_MS)
    return {
      metric: `rate relative to ${key}`,
      unit: '×',
      value: (await rateDuring(MEASURED_MS)) / perSecond,
    }
  } finally {
    await client.close()
    await cluster.stop()
  }
}

async function produce({ producer }: Clients): Promise<number> {
  await producer.send({ topic: TOPIC.name, key: null, value: VALUE })
  return VALUE.length
}

async function consume({ client }: Clients): Promise<number> {
  const topicId = (await client.metadata({ topics: [TOPIC.name] })).topics.get(TOPIC.name)?.topicId ?? ''
  const partitions = [{ partition: 0, fetchOffset: 0, partitionMaxBytes: VALUE.length }]
  const { responses } = await client.send(
    fetch,
    { maxWaitMs: 0, minBytes: 0, sessionEpoch: -1, topics: [{ topicId, partitions }] },
    { broker: 'any' },
  )
  return responses[0]?.partitions[0]?.records?.length ?? 0
}

async function keepBusy({ client, metricsUrl }: Clients): Promise<number> {
  const topicId = (await client.metadata({ topics: [TOPIC.name] })).topics.get(TOPIC.name)?.topicId ?? ''
  const topicData = [{ topicId, partitionData: [{ index: 0, records: EXPENSIVE_BATCH }] }]
  const beforeMs = await produceTimeMs(metricsUrl)
  await client.send(
    produceApi,
    { transactionalId: null, acks: 1, timeoutMs: WINDOW_MS, topicData },
    { broker: 'any' },
  )
  return ((await produceTimeMs(metricsUrl)) - beforeMs) / PERCENT_MS
}

/**
 * The total time for which the broker has processed Produce requests. This metric is independent of the broker's quota
 * accounting.
 */
async function produceTimeMs(metricsUrl: string): Promise<number> {
  const response = await globalThis.fetch(
    `${metricsUrl}/jolokia/read/kafka.network:type=RequestMetrics,name=LocalTimeMs,request=Produce`,
  )
  const { value } = z
    .object({ value: z.object({ Count: z.number(), Mean: z.number() }) })
    .parse(await response.json())
  return value.Count * value.Mean
}

async function createAndDelete({ client: { admin } }: Clients): Promise<number> {
  const created = await admin.createTopics([{ ...TOPIC, name: 'temporary' }])
  const deleted = await admin.deleteTopics(['temporary'])
  return [...created, ...deleted].filter(({ error }) => error === null).length
}

async function connect({ bootstrap }: Clients): Promise<number> {
  const options = { ...parseAddress(bootstrap), clientId: 'bench', connectTimeoutMs: WINDOW_MS }
  const connection = await ClientConnection.open(systemRuntime, options)
  const sent = connection.send(apiVersions, {}, { version: 0, timeoutMs: WINDOW_MS })
  // Above the quota, the broker closes the connection.
  return sent
    .then(
      () => 1,
      () => 0,
    )
    .finally(() => connection.close())
}
