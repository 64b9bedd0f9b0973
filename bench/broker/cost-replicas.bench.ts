/** Three brokers with many replicas: their idle CPU time, their restart, and a producer's delay while they are created. */
import fs from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { KafkaClient } from '#broker/client'
import {
  type Build,
  type LoupeProcess,
  measureCpuRate,
  readCpuMs,
  withBuild,
  withLoupe,
} from '../loupe-process.ts'
import type { Metric } from '../metric.ts'
import { measureLongestDelayMs } from './produce-delay.ts'

const COMMAND = 'cluster --port 0'
const PARTITIONS_PER_TOPIC = 100
/** Kafka accepts 10,000 new topics and partitions in one request. */
const TOPICS_PER_REQUEST = 50
const CALL = { timeoutMs: 300_000 }
const MEASUREMENT_MS = 10_000
/** How long the brokers get to start replicating after they have created the last folder. */
const SETTLE_MS = 3_000

export function run(): Promise<readonly Metric[] | null> {
  return withBuild(async ({ checkout, folder }) => [
    ...(await measureIdleAndRestart({ checkout, folder: path.join(folder, 'idle') })),
    await measureCreation({ checkout, folder: path.join(folder, 'creation') }),
  ])
}

async function measureIdleAndRestart(build: Build): Promise<readonly Metric[]> {
  const topics = listTopics(5_000)
  const cpuRate = await withLoupe(build, COMMAND, async (loupe) => {
    await createTopics(loupe, build, topics)
    await writeToEveryTopic(loupe.openClient(), topics)
    await sleep(MEASUREMENT_MS / 2)
    return measureCpuRate(loupe, MEASUREMENT_MS)
  })
  const startedAtMs = performance.now()
  return withLoupe(build, COMMAND, async (loupe) => {
    const readyMs = performance.now() - startedAtMs
    await writeToEveryTopic(loupe.openClient(), topics)
    return [
      { metric: '15,000 replicas, idle', unit: 'CPU-ms/s', value: cpuRate, budget: 50 },
      { metric: 'their restart, until the JSON line', unit: 'ms', value: readyMs, budget: 3_000 },
      {
        metric: 'their restart, until each topic has taken a record',
        unit: 'ms',
        value: performance.now() - startedAtMs,
      },
      { metric: 'their restart, CPU time until then', unit: 'ms', value: readCpuMs(loupe) },
    ]
  })
}

function measureCreation(build: Build): Promise<Metric> {
  return withLoupe(build, COMMAND, async (loupe) => {
    const client = loupe.openClient()
    await client.admin.createTopics([{ name: 'busy', partitionCount: 1, replicationFactor: 3 }])
    const value = await measureLongestDelayMs(client, () => createTopics(loupe, build, listTopics(10_000)))
    if (loupe.pid !== undefined) process.kill(loupe.pid, 'SIGKILL') // a clean stop would only take time
    return {
      metric: 'longest produce delay while 30,000 replicas are created',
      unit: 'ms',
      value,
      budget: 300,
    }
  })
}

function listTopics(partitionCount: number): readonly string[] {
  return Array.from({ length: partitionCount / PARTITIONS_PER_TOPIC }, (_, index) => `topic-${index}`)
}

async function createTopics(loupe: LoupeProcess, { folder }: Build, names: readonly string[]): Promise<void> {
  const topics = names.map((name) => ({ name, partitionCount: PARTITIONS_PER_TOPIC, replicationFactor: 3 }))
  const { admin } = loupe.openClient()
  for (let start = 0; start < topics.length; start += TOPICS_PER_REQUEST)
    for (const { error } of await admin.createTopics(topics.slice(start, start + TOPICS_PER_REQUEST), CALL))
      if (error !== null) throw error
  const signal = AbortSignal.timeout(CALL.timeoutMs)
  // A broker creates the topics in order.
  const lastName = `${names.at(-1)}-${PARTITIONS_PER_TOPIC - 1}`
  for (const nodeId of [1, 2, 3])
    while (!fs.existsSync(path.join(folder, 'cluster', `node-${nodeId}`, lastName)))
      await sleep(100, null, { signal })
  await sleep(SETTLE_MS)
}

async function writeToEveryTopic(client: KafkaClient, topics: readonly string[]): Promise<void> {
  const producer = client.producer()
  await Promise.all(
    topics.map((topic) => producer.send({ topic, partition: 0, key: null, value: Buffer.from('x') }, CALL)),
  )
  await producer.close()
}
