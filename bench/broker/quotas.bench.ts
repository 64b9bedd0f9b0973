/** Measures the rates of clients that try to exceed their quotas. Each rate should be within 10 % of its quota. */
import { setTimeout as sleep } from 'node:timers/promises'
import { z } from 'zod'
import { KafkaClient, type Producer } from '#broker/client'
import { ClientConnection } from '#broker/client/connection/client-connection'
import { parseAddress } from '#broker/client/connection/parse-address'
import { startCluster } from '#broker/launch'
import { apiVersions } from '#broker/protocol/generated/api-versions'
import { fetch } from '#broker/protocol/generated/fetch'
import { produce as produceApi } from '#broker/protocol/generated/produce'
import { encodeBatch } from '#broker/protocol/record-batch-records'
import { systemRuntime } from '#broker/system'
import type { Metric } from '../metric.ts'

/**
 * The length of the broker's quota window. A client can use a whole window's quota in one burst. To avoid counting part
 * of a burst, the measurement starts between two bursts and covers whole windows.
 */
const WINDOW_MS = 11_000
const WARM_UP_MS = 1.5 * WINDOW_MS
const MEASUREMENT_MS = 12 * WINDOW_MS
const RETRY_DELAY_MS = 50
const VALUE = Buffer.alloc(100_000)
const TOPIC = { name: 'load', partitionCount: 1, replicationFactor: 1 }

/** One unit of the `request_percentage` quota is 10 ms of request processing time per second. */
const MS_PER_PERCENT = 10
/**
 * A small batch that is expensive for the broker, because the broker must recompress the records with the codec of the
 * topic.
 */
const EXPENSIVE_BATCH = encodeBatch({
  compression: 'gzip',
  records: Array.from({ length: 4_000 }, () => ({
    key: null,
    value: VALUE.subarray(0, 500),
    timestampMs: Date.now(),
    headers: [],
  })),
})

interface WorkloadContext {
  readonly client: KafkaClient
  readonly producer: Producer
  readonly bootstrap: string
  readonly metricsUrl: string
}

interface Workload {
  readonly quotaKey: string
  readonly quotaPerSecond: number
  /** The `compression.type` of the topic. */
  readonly codec?: string
  /** Performs one operation, and returns its cost in the unit of the quota. */
  readonly runOperation: (context: WorkloadContext) => Promise<number>
}

const WORKLOADS: readonly Workload[] = [
  { quotaKey: 'producer_byte_rate', quotaPerSecond: 1_000_000, runOperation: produce },
  { quotaKey: 'consumer_byte_rate', quotaPerSecond: 1_000_000, runOperation: consume },
  { quotaKey: 'request_percentage', quotaPerSecond: 5, runOperation: sendExpensiveRequest, codec: 'zstd' },
  { quotaKey: 'controller_mutation_rate', quotaPerSecond: 4, runOperation: createAndDeleteTopic },
  { quotaKey: 'connection_creation_rate', quotaPerSecond: 5, runOperation: connect },
]

export function run(): Promise<readonly Metric[]> {
  return Promise.all(WORKLOADS.map(measureWorkload))
}

async function measureWorkload({
  quotaKey,
  quotaPerSecond,
  runOperation,
  codec = 'producer',
}: Workload): Promise<Metric> {
  const cluster = await startCluster({ brokers: 1, combined: true })
  const client = new KafkaClient({
    bootstrapServers: [cluster.bootstrap],
    clientId: 'bench',
    runtime: systemRuntime,
  })
  const context = {
    client,
    producer: client.producer(),
    bootstrap: cluster.bootstrap,
    metricsUrl: cluster.supervisor.brokers[0]?.metricsUrl ?? '',
  }
  const measureRate = async (durationMs: number) => {
    const startMs = performance.now()
    let totalCost = 0
    while (performance.now() - startMs < durationMs) {
      const cost = await runOperation(context)
      if (cost === 0) await sleep(RETRY_DELAY_MS)
      totalCost += cost
    }
    return (totalCost * 1_000) / (performance.now() - startMs)
  }
  try {
    await client.admin.createTopics([{ ...TOPIC, configs: new Map([['compression.type', codec]]) }])
    await produce(context)
    const entityType = quotaKey === 'connection_creation_rate' ? 'ip' : 'user'
    await client.admin.alterQuota({
      entity: [{ entityType, entityName: null }],
      key: quotaKey,
      value: quotaPerSecond,
    })
    await measureRate(WARM_UP_MS)
    return {
      metric: `rate relative to ${quotaKey}`,
      unit: '×',
      value: (await measureRate(MEASUREMENT_MS)) / quotaPerSecond,
    }
  } finally {
    await client.close()
    await cluster.stop()
  }
}

async function produce({ producer }: WorkloadContext): Promise<number> {
  await producer.send({ topic: TOPIC.name, key: null, value: VALUE })
  return VALUE.length
}

async function consume({ client }: WorkloadContext): Promise<number> {
  const topicId = (await client.metadata({ topics: [TOPIC.name] })).topics.get(TOPIC.name)?.topicId ?? ''
  const partitions = [{ partition: 0, fetchOffset: 0, partitionMaxBytes: VALUE.length }]
  const { responses } = await client.send(
    fetch,
    { maxWaitMs: 0, minBytes: 0, sessionEpoch: -1, topics: [{ topicId, partitions }] },
    { broker: 'any' },
  )
  return responses[0]?.partitions[0]?.records?.length ?? 0
}

async function sendExpensiveRequest({ client, metricsUrl }: WorkloadContext): Promise<number> {
  const topicId = (await client.metadata({ topics: [TOPIC.name] })).topics.get(TOPIC.name)?.topicId ?? ''
  const topicData = [{ topicId, partitionData: [{ index: 0, records: EXPENSIVE_BATCH }] }]
  const initialProduceTimeMs = await readTotalProduceTimeMs(metricsUrl)
  await client.send(
    produceApi,
    { transactionalId: null, acks: 1, timeoutMs: WINDOW_MS, topicData },
    { broker: 'any' },
  )
  return ((await readTotalProduceTimeMs(metricsUrl)) - initialProduceTimeMs) / MS_PER_PERCENT
}

/**
 * Returns the total time that the broker has spent processing Produce requests. The broker measures this time
 * separately from its quota accounting.
 */
async function readTotalProduceTimeMs(metricsUrl: string): Promise<number> {
  const response = await globalThis.fetch(
    `${metricsUrl}/jolokia/read/kafka.network:type=RequestMetrics,name=LocalTimeMs,request=Produce`,
  )
  const { value } = z
    .object({ value: z.object({ Count: z.number(), Mean: z.number() }) })
    .parse(await response.json())
  return value.Count * value.Mean
}

async function createAndDeleteTopic({ client: { admin } }: WorkloadContext): Promise<number> {
  const createResults = await admin.createTopics([{ ...TOPIC, name: 'temporary' }])
  const deleteResults = await admin.deleteTopics(['temporary'])
  return [...createResults, ...deleteResults].filter(({ error }) => error === null).length
}

async function connect({ bootstrap }: WorkloadContext): Promise<number> {
  const options = { ...parseAddress(bootstrap), clientId: 'bench', connectTimeoutMs: WINDOW_MS }
  const connection = await ClientConnection.open(systemRuntime, options)
  const pendingResponse = connection.send(apiVersions, {}, { version: 0, timeoutMs: WINDOW_MS })
  // If the quota is exceeded, the broker closes the connection, and the attempt does not count.
  return pendingResponse
    .then(
      () => 1,
      () => 0,
    )
    .finally(() => connection.close())
}
