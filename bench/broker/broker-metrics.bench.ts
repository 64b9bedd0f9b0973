/**
 * Measures the CPU time that a broker spends on metrics, and compares the latency percentiles that the broker reports
 * with those that a client measures.
 */

import { spawnSync } from 'node:child_process'
import { randomInt } from 'node:crypto'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { ManualClock } from '#broker/base/clock'
import { silentLogger } from '#broker/base/logger'
import { fieldsOf } from '#broker/base/objects'
import { KafkaClient } from '#broker/client'
import { type RunningCluster, startCluster } from '#broker/launch'
import { fetch as fetchApi } from '#broker/protocol/generated/fetch'
import { systemRuntime } from '#broker/system'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { createFileCipher } from '../../electron/platform/headless/file-cipher.ts'
import { Collector } from '../../electron/services/metrics/collector.ts'
import { MetricStore } from '../../electron/services/metrics/metric-store.ts'
import { Database } from '../../electron/store/database.ts'
import type { Metric } from '../metric.ts'
import { profileWorker, RETENTION_CONFIGS, shareOfProfile } from '../profile-worker.ts'
import { runProcess, writeRecordFile } from './kcat-load.ts'

const METRICS_SOURCE_PATTERN = /broker\/metrics\/|request-timing|replica-metrics|mbeans|perf\/observe/
const SAMPLE_COUNT = 36
/**
 * The duration of one run of a workload. Each workload runs twice: first to warm up V8, and then under the profiler.
 */
const WORKLOAD_DURATION_MS = 8_000
const WORKLOADS = [
  { name: 'one record per request', recordCount: 40_000, kcatArgs: ['-X', 'batch.num.messages=1'] },
  { name: 'default batches', recordCount: 200_000, kcatArgs: [] },
]

export async function run(): Promise<readonly Metric[] | null> {
  if (spawnSync('kcat', ['-V']).status !== 0) return null
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-bench-'))
  const cluster = await startCluster({ brokers: 1, combined: true, configs: RETENTION_CONFIGS })
  try {
    const metrics = [
      ...(await comparePercentiles(cluster)),
      ...(await compareSampledPercentiles(cluster)),
      await measureCollectorCpu(cluster, folder),
    ]
    for (const { name, recordCount, kcatArgs } of WORKLOADS) {
      const { file } = writeRecordFile(folder, 1_000, recordCount)
      const generateLoad = async () => {
        const endMs = performance.now() + WORKLOAD_DURATION_MS
        while (performance.now() < endMs)
          await runProcess('kcat', ['-P', '-b', cluster.bootstrap, '-t', 'load', ...kcatArgs], file)
      }
      await generateLoad()
      metrics.push({
        metric: `metrics in the CPU profile of a broker, ${name}`,
        unit: '%',
        value: shareOfProfile(await profileWorker(generateLoad), ({ url }) =>
          METRICS_SOURCE_PATTERN.test(url),
        ),
        budget: 1,
      })
    }
    return metrics
  } finally {
    await cluster.stop()
    fs.rmSync(folder, { recursive: true, force: true })
  }
}

/**
 * Compares the Produce latency percentiles that the broker reports with those that the client measures. Simulates a
 * slow disk, so that broker latency dominates the client's own overhead.
 */
async function comparePercentiles({ bootstrap, supervisor }: RunningCluster): Promise<Metric[]> {
  const client = new KafkaClient({ bootstrapServers: [bootstrap], clientId: 'bench', runtime: systemRuntime })
  await client.admin.createTopics([{ name: 'load', partitionCount: 1, replicationFactor: 1 }])
  const producer = client.producer({ lingerMs: 0 })
  const durationsMs: number[] = []
  for (let index = 0; index < 100; index += 1) {
    supervisor.slowDisk(1, 100 + ((index * 37) % 100))
    const startedAtMs = performance.now()
    await producer.send({ topic: 'load', partition: 0, key: null, value: Buffer.from('x') })
    durationsMs.push(performance.now() - startedAtMs)
  }
  supervisor.slowDisk(1, 0)
  await client.close()
  return readPercentileRatios(supervisor, 'Produce', durationsMs)
}

/**
 * Sends about 300 long polls per second with random wait times. At this rate, the broker measures the latency of only a
 * sample of the requests.
 */
async function compareSampledPercentiles({ bootstrap, supervisor }: RunningCluster): Promise<Metric[]> {
  const durationsMs: number[] = []
  const endMs = performance.now() + 20_000
  const poll = async () => {
    const client = new KafkaClient({
      bootstrapServers: [bootstrap],
      clientId: 'bench',
      runtime: systemRuntime,
    })
    const topicId = (await client.metadata()).topics.get('load')?.topicId ?? ''
    const topics = [
      { topic: 'load', topicId, partitions: [{ partition: 0, fetchOffset: 100, partitionMaxBytes: 1 }] },
    ]
    while (performance.now() < endMs) {
      const startedAtMs = performance.now()
      await client.send(fetchApi, { maxWaitMs: randomInt(50, 250), minBytes: 1, topics }, { broker: 1 })
      durationsMs.push(performance.now() - startedAtMs)
    }
    await client.close()
  }
  await Promise.all(Array.from({ length: 45 }, poll))
  return readPercentileRatios(supervisor, 'FetchConsumer', durationsMs)
}

async function readPercentileRatios(
  { brokers }: RunningCluster['supervisor'],
  api: string,
  durationsMs: readonly number[],
): Promise<Metric[]> {
  const response = await fetch(
    `${brokers[0]?.metricsUrl}/jolokia/read/kafka.network:type=RequestMetrics,name=TotalTimeMs,request=${api}`,
  )
  const value = fieldsOf(fieldsOf(await response.json())['value'])
  const sortedDurationsMs = durationsMs.toSorted((a, b) => a - b)
  const createRatioMetric = (attribute: string, expected = Number.NaN): Metric => ({
    metric: `${api} time, ${attribute}, broker ÷ client`,
    unit: '×',
    value: Number(value[attribute]) / expected,
  })
  return [
    createRatioMetric('Count', sortedDurationsMs.length),
    ...[50, 95, 99].map((percentile) =>
      createRatioMetric(
        `${percentile}thPercentile`,
        sortedDurationsMs[Math.ceil((percentile * sortedDurationsMs.length) / 100) - 1],
      ),
    ),
  ]
}

/**
 * Measures the cost of collecting one node's metrics every 10 seconds. The result is the CPU time that the app and the
 * node together use per second.
 */
async function measureCollectorCpu(
  { bootstrap, supervisor }: RunningCluster,
  dataDirectory: string,
): Promise<Metric> {
  const client = new KafkaClient({ bootstrapServers: [bootstrap], clientId: 'bench', runtime: systemRuntime })
  const database = new Database({ dataDirectory, logger: silentLogger })
  const clock = new ManualClock()
  const collector = new Collector({
    store: new MetricStore(database),
    platform: { dataDirectory, secretCipher: createFileCipher(dataDirectory), notify: null },
    clock,
    logger: silentLogger,
    connections: {
      profiles: () => [],
      connectedIds: () => [],
      client: () => client,
      address: () => ({ access: null }),
      profileOf: (name) => ({ name }),
    },
    localNodes: () => supervisor.nodes,
  })
  let cpuUsageBefore = process.cpuUsage()
  for (let index = -SAMPLE_COUNT; index < SAMPLE_COUNT; index += 1) {
    if (index === 0) cpuUsageBefore = process.cpuUsage()
    clock.advance(10_000)
    await collector.sample(LOCAL_CONNECTION_ID)
  }
  const { user, system } = process.cpuUsage(cpuUsageBefore)
  await collector.dispose()
  await database.close()
  await client.close()
  return {
    metric: 'sample and store the metrics of one node',
    unit: 'CPU-ms/s',
    value: (user + system) / SAMPLE_COUNT / 10_000,
  }
}
