/**
 * Measures the time from `loupe local-copy --exact` to a running cluster, Start again, and the memory for 100 MB and for
 * 1 GB, all with the built bundles. `LOUPE_BENCH_MB` replaces the larger size, of which the smaller is a tenth.
 */
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import { KafkaClient } from '#broker/client'
import { startCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import { ConnectionId } from '#contract/values'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import { timeTask } from '../in-turns.ts'
import { type Build, connectToApp, withBuild, withLoupe } from '../loupe-process.ts'
import { type Metric, median } from '../metric.ts'

const LARGE_MB = Number(process.env['LOUPE_BENCH_MB'] ?? 1_000)
const SAMPLE_INTERVAL_MS = 50
const ROUND_COUNT = 5

export function run(): Promise<readonly Metric[] | null> {
  return withBuild(measureCopies)
}

async function measureCopies(build: Build): Promise<readonly Metric[]> {
  const loupe = createCommandFixture(path.join(build.checkout, 'dist/main/loupe.js'))
  const source = await startCluster({ brokers: 1 })
  const kafka = new KafkaClient({
    bootstrapServers: [source.bootstrap],
    clientId: 'bench',
    runtime: systemRuntime,
  })
  /** Runs a command until its first line of output. The memory is that of the process in this line, or of the command. */
  const measure = async (line: string) => {
    const startedAtMs = performance.now()
    const { child, output, result } = loupe.start(line.split(' '))
    let peakMb = 0
    const timer = setInterval(() => (peakMb = readPeakMb(child.pid) ?? peakMb), SAMPLE_INTERVAL_MS)
    await Promise.race([once(child.stdout, 'data'), result])
    const ms = performance.now() - startedAtMs
    clearInterval(timer)
    peakMb = readPeakMb(Number(/"pid":(\d+)/.exec(output.stdout)?.[1])) ?? peakMb
    if (output.stdout === '') throw new TypeError(output.stderr)
    child.kill()
    await result
    return { ms, peakMb }
  }
  try {
    await fill(kafka, { topic: 'orders', count: 10_000, createValue: createOrder })
    await kafka.admin.alterGroupOffsets(
      'billing',
      [0, 1, 2, 3].map((partition) => ({ topic: 'orders', partition, offset: 0 })),
    )
    const copy = `local-copy ${source.bootstrap} --exact`
    const copyOrders = `${copy} --group billing --after 2500`
    await loupe.run(`${copyOrders} --to-file orders.loupe`.split(' '))
    const file = path.join(loupe.dataDirectory, 'orders.loupe')
    const metrics: Metric[] = [
      {
        metric: '10,000 masked records: from the command to a running cluster',
        unit: 'ms',
        value: await findMedian(async () => (await measure(`${copyOrders} --port 0`)).ms),
        budget: 3_000,
      },
      {
        metric: 'Their file',
        unit: 'kB',
        value: fs.statSync(file).size / 1_000,
      },
      { metric: 'Start again', unit: 'ms', value: await measureStartAgain(build, file), budget: 1_000 },
    ]
    for (const sizeMb of [LARGE_MB / 10, LARGE_MB]) {
      const topic = `mb${sizeMb}`
      const value = randomBytes(10_000)
      await fill(kafka, { topic, count: sizeMb * 100, createValue: () => value })
      const written = await measure(`${copy} --whole ${topic} --no-masking --to-file large.loupe --overwrite`)
      await kafka.admin.deleteTopics([topic])
      const loaded = await measure('cluster --port 0 --from large.loupe')
      metrics.push(
        { metric: `${sizeMb} MB to a file`, unit: 'MB/s', value: (1_000 * sizeMb) / written.ms },
        { metric: `${sizeMb} MB to a file: peak memory`, unit: 'MB', value: written.peakMb },
        { metric: `${sizeMb} MB from a file`, unit: 'ms', value: loaded.ms },
        { metric: `${sizeMb} MB from a file: peak memory`, unit: 'MB', value: loaded.peakMb },
      )
    }
    return metrics
  } finally {
    await kafka.close()
    await source.stop()
    loupe.remove()
  }
}

async function measureStartAgain(build: Build, file: string): Promise<number> {
  return withLoupe(
    build,
    'headless --headless --port=0 --cluster-port=0 --brokers=1 --no-demo',
    async (app) => {
      const client = await connectToApp(app)
      const connectionId = ConnectionId.parse((await client.exactCopy.open({ path: file })).connectionId)
      return findMedian(
        async () => (await timeTask(() => client.exactCopy.startAgain({ connectionId }))).elapsedMs,
      )
    },
  )
}

/** The first round fills the code caches, and is left out. */
async function findMedian(measureMs: () => Promise<number>): Promise<number> {
  const times: number[] = []
  for (let round = 0; round <= ROUND_COUNT; round += 1) times.push(await measureMs())
  return median(times.slice(1))
}

async function fill(
  kafka: KafkaClient,
  { topic, count, createValue }: { topic: string; count: number; createValue: (index: number) => Buffer },
) {
  await kafka.admin.createTopics([{ name: topic, partitionCount: 4, replicationFactor: 1 }])
  const producer = kafka.producer()
  for (let done = 0; done < count; done += 500)
    await producer.sendBatch(
      topic,
      Array.from({ length: 500 }, (_, index) => ({
        partition: index % 4,
        key: Buffer.from(`c-${done + index}`),
        value: createValue(done + index),
      })),
    )
  await producer.close()
}

function createOrder(id: number): Buffer {
  const customer = { name: `Customer ${id}`, email: `c${id}@example.com` }
  return Buffer.from(
    JSON.stringify({
      id,
      customer,
      totalCents: id * 37,
      status: 'PAID',
      note: `Leave parcel ${id} at the gate`,
    }),
  )
}

function readPeakMb(pid: number | undefined): number | null {
  try {
    return Number(/VmHWM:\s*(\d+)/.exec(fs.readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) / 1_000 || null
  } catch {
    return null // the process has ended
  }
}
