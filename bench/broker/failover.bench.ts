/**
 * Measures two failover times with the `fast` profile. Controller failover lasts from killing the active controller to
 * the next successful metadata change. Leader failover lasts from killing a partition leader to the next acknowledged
 * record.
 */
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { openLocalCluster } from '../../broker/launch/start-cluster.ts'
import { type Metric, median } from '../metric.ts'

const RUN_COUNT = 7
const POLL_INTERVAL_MS = 10
const CREATE_TOPIC_TIMEOUT_MS = 30_000
const PAUSE_AFTER_RESTART_MS = 4_000

export async function run(): Promise<readonly Metric[]> {
  const dataDir = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-bench-failover-'))
  const cluster = openLocalCluster({
    brokers: 3,
    controllers: 3,
    port: 0,
    isPortStrict: true,
    dataDir,
    ephemeral: true,
    profile: 'fast',
    isolation: 'process',
    logLevel: 'error',
  })
  await cluster.start()
  const controllerFailoverTimesMs: number[] = []
  const leaderFailoverTimesMs: number[] = []
  try {
    const client = createClient(cluster.bootstrapServers.split(','))
    await client.admin.createTopics([{ name: 'failover', partitionCount: 1, replicationFactor: 3 }])
    for (let index = 0; index < RUN_COUNT; index += 1) {
      const { leaderId } = await client.admin.describeQuorum()
      controllerFailoverTimesMs.push(
        await measureMs(async () => {
          await cluster.act(leaderId, 'kill')
          await waitUntil(() => tryCreateTopic(client, `after-${index}`))
        }),
      )
      await cluster.act(leaderId, 'start')
      await sleep(PAUSE_AFTER_RESTART_MS)
    }
    await client.close()
    for (let index = 0; index < RUN_COUNT; index += 1)
      leaderFailoverTimesMs.push(await measureLeaderFailoverMs(cluster))
  } finally {
    await cluster.dispose()
  }
  return [
    {
      metric: 'controller killed, time to the next created topic (median of 7)',
      unit: 'ms',
      value: median(controllerFailoverTimesMs),
    },
    {
      metric: 'controller killed, time to the next created topic (longest of 7)',
      unit: 'ms',
      value: Math.max(...controllerFailoverTimesMs),
    },
    {
      metric: 'leader killed, time to the next acknowledged record (median of 7)',
      unit: 'ms',
      value: median(leaderFailoverTimesMs),
    },
    {
      metric: 'leader killed, time to the next acknowledged record (longest of 7)',
      unit: 'ms',
      value: Math.max(...leaderFailoverTimesMs),
    },
  ]
}

/**
 * Kills the partition leader, and returns the time until an already connected producer receives its next
 * acknowledgement.
 */
async function measureLeaderFailoverMs(cluster: ReturnType<typeof openLocalCluster>): Promise<number> {
  const client = createClient(cluster.bootstrapServers.split(','))
  const producer = client.producer({ lingerMs: 0 })
  const send = () => producer.send({ topic: 'failover', partition: 0, key: null, value: Buffer.from('x') })
  await send()
  const { topics } = await client.metadata({ topics: ['failover'], fresh: true })
  const leaderId = topics.get('failover')?.partitions[0]?.leaderId ?? 1
  const elapsedMs = await measureMs(async () => {
    await cluster.act(leaderId, 'kill')
    await send()
  })
  await producer.close()
  await client.close()
  await cluster.act(leaderId, 'start')
  await sleep(PAUSE_AFTER_RESTART_MS)
  return elapsedMs
}

const createClient = (bootstrapServers: readonly string[]) =>
  new KafkaClient({ bootstrapServers, clientId: 'bench', runtime: systemRuntime })

const sleep = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms))

async function tryCreateTopic(client: KafkaClient, name: string): Promise<boolean> {
  const [result] = await client.admin
    .createTopics([{ name, partitionCount: 1, replicationFactor: 1 }], { timeoutMs: CREATE_TOPIC_TIMEOUT_MS })
    .catch(() => [])
  return result !== undefined && (result.error === null || result.error.errorName === 'TOPIC_ALREADY_EXISTS')
}

async function waitUntil(isDone: () => Promise<boolean>): Promise<void> {
  while (!(await isDone())) await sleep(POLL_INTERVAL_MS)
}

async function measureMs(action: () => Promise<void>): Promise<number> {
  const startedAtMs = performance.now()
  await action()
  return performance.now() - startedAtMs
}
