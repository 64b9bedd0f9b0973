/**
 * Reproducible test data for a large cluster: many topics and groups, a topic with millions of records, a huge record
 * value, and extreme numbers.
 */
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { SeededRandom } from '#broker/base/random'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { KCAT_PRODUCE_ARGS, runProcess } from './broker/kcat-load.ts'

export const TOPIC_COUNT = 10_000
export const GROUP_COUNT = 10_000
export const ORDERS_TOPIC = 'scale.orders'
export const ORDERS_RECORD_COUNT = 5_000_000
export const LARGE_VALUE_TOPIC = 'scale.large-value'
export const EXTREMES_TOPIC = 'scale.extremes'

const SEED = 1
const ORDERS_PARTITION_COUNT = 6
const LARGE_VALUE_BYTES = 20_000_000
/** The number of topics per CreateTopics request. */
const TOPICS_PER_REQUEST = 1_000
const CONCURRENT_OFFSET_COMMITS = 50
/** kcat produces the same input file several times, so that the file stays small. */
const LINES_PER_FILE = 500_000

/** Integers at the limits of int64, and ±(2^53 + 1), which a JavaScript number cannot represent exactly. */
const EXTREME_INTEGERS = [
  '9007199254740993',
  '-9007199254740993',
  '9223372036854775807',
  '-9223372036854775808',
]

/** Creates the topics, groups and records of the fixture. Requires kcat. */
export async function fillCluster(bootstrap: string): Promise<void> {
  const client = new KafkaClient({
    bootstrapServers: [bootstrap],
    clientId: 'scale-fixture',
    runtime: systemRuntime,
  })
  try {
    await createTopics(client)
    await commitOffsets(client)
    await produceOrders(bootstrap)
    await produceLargeAndExtremeValues(client)
  } finally {
    await client.close()
  }
}

const topicName = (index: number) => `scale.team-${index % 40}.topic-${index}`

async function createTopics(client: KafkaClient): Promise<void> {
  const singlePartition = { partitionCount: 1, replicationFactor: 1 }
  await client.admin.createTopics([
    { ...singlePartition, name: ORDERS_TOPIC, partitionCount: ORDERS_PARTITION_COUNT },
    {
      ...singlePartition,
      name: LARGE_VALUE_TOPIC,
      configs: new Map([['max.message.bytes', String(2 * LARGE_VALUE_BYTES)]]),
    },
    { ...singlePartition, name: EXTREMES_TOPIC },
  ])
  for (let start = 0; start < TOPIC_COUNT; start += TOPICS_PER_REQUEST) {
    const names = Array.from({ length: TOPICS_PER_REQUEST }, (_, index) => topicName(start + index))
    const results = await client.admin.createTopics(
      names.map((name) => ({ ...singlePartition, name })),
      { timeoutMs: 120_000 },
    )
    for (const { error } of results) if (error !== null) throw error
  }
}

async function commitOffsets(client: KafkaClient): Promise<void> {
  for (let start = 0; start < GROUP_COUNT; start += CONCURRENT_OFFSET_COMMITS) {
    const indexes = Array.from({ length: CONCURRENT_OFFSET_COMMITS }, (_, index) => start + index)
    await Promise.all(
      indexes.map((index) =>
        client.admin.alterGroupOffsets(`scale-group-${index}`, [
          { topic: topicName(index), partition: 0, offset: 0 },
        ]),
      ),
    )
  }
}

async function produceOrders(bootstrap: string): Promise<void> {
  const random = new SeededRandom(SEED)
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-scale-'))
  const file = path.join(folder, 'orders.txt')
  const lines = Array.from({ length: LINES_PER_FILE }, (_, index) => {
    const customer = `c-${random.below(9_999)}`
    return `${customer}|{"orderId":${index},"customer":"${customer}","totalCents":${random.below(90_000)},"currency":"EUR"}\n`
  })
  fs.writeFileSync(file, lines.join(''))
  const args = ['-P', '-K', '|', '-z', 'lz4', ...KCAT_PRODUCE_ARGS, '-b', bootstrap, '-t', ORDERS_TOPIC]
  for (let producedCount = 0; producedCount < ORDERS_RECORD_COUNT; producedCount += LINES_PER_FILE) {
    await runProcess('kcat', args, file)
  }
  fs.rmSync(folder, { recursive: true, force: true })
}

async function produceLargeAndExtremeValues(client: KafkaClient): Promise<void> {
  const producer = client.producer({ lingerMs: 0 })
  const items: string[] = []
  for (let sizeBytes = 0; sizeBytes < LARGE_VALUE_BYTES;) {
    const item = `{"sku":"sku-${items.length}","quantity":${items.length % 9}}`
    items.push(item)
    sizeBytes += item.length + 1
  }
  await producer.send({
    topic: LARGE_VALUE_TOPIC,
    key: null,
    value: Buffer.from(`{"items":[${items.join()}]}`),
  })
  for (const value of EXTREME_INTEGERS) {
    await producer.send({ topic: EXTREMES_TOPIC, key: null, value: Buffer.from(`{"value":${value}}`) })
  }
  await producer.close()
}
