/**
 * Leaves the app running with the demo at full speed, its connectors, its query, a mirror and clients that come and go,
 * and reports what grows, and the parts of the resident memory. It prints each period, with each thread.
 * `LOUPE_BENCH_MINUTES` sets the length. `LOUPE_BENCH_SNAPSHOTS` names a folder for heap snapshots.
 */
import { spawnSync } from 'node:child_process'
import path from 'node:path'
import { finished, Readable } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { findFreePorts } from '#broker/system/ports/free-ports'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import type { Backend } from '../../electron/cli/call.ts'
import {
  BASELINE,
  type Build,
  connectToApp,
  type LoupeProcess,
  withBuild,
  withLoupe,
} from '../loupe-process.ts'
import { type Metric, median, readResidentMemoryMb } from '../metric.ts'
import { listResidentParts, readMappings } from './resident-parts.ts'
import { ThreadHeaps } from './thread-heaps.ts'

const RUN_MINUTES = Number(process.env['LOUPE_BENCH_MINUTES'] ?? 180)
const PERIOD_MINUTES = Math.min(10, RUN_MINUTES)
const PERIOD_COUNT = Math.floor(RUN_MINUTES / PERIOD_MINUTES)
const COMPARED_PERIOD = 2
const RESIDENT_GOAL_MB = 570
const SNAPSHOT_FOLDER = process.env['LOUPE_BENCH_SNAPSHOTS']
const PERIODS_PER_SNAPSHOT = 3
const SAMPLES_PER_MINUTE = 3
/** The demo gives up a topic to which another client writes. */
const VISITS_TOPIC = 'visits'
const LOCAL = { connectionId: LOCAL_CONNECTION_ID }

/** A baseline runs at the same time, so that both share whatever else the machine does. */
export function run(): Promise<readonly Metric[] | null> {
  return withBuild(async ({ checkout, folder }) => {
    const measureIn = (source: string, name: string, periodCount: number) =>
      measure({ checkout: source, folder: path.join(folder, name) }, periodCount)
    const [metrics, baselineMetrics] = await Promise.all([
      measureIn(checkout, 'own', PERIOD_COUNT),
      BASELINE === undefined ? [] : measureIn(BASELINE, 'baseline', Math.min(PERIOD_COUNT, COMPARED_PERIOD)),
    ])
    return metrics.map((own) => {
      const value = baselineMetrics.find(
        ({ metric }) => metric === own.metric && metric.startsWith('minute'),
      )?.value
      return value === undefined ? own : { ...own, baseline: { value, ratio: own.value / value } }
    })
  })
}

async function measure(build: Build, periodCount: number): Promise<Metric[]> {
  const [inspectorPort = 0] = await findFreePorts('127.0.0.1', 1)
  const nodeFlags = [`--inspect=127.0.0.1:${inspectorPort}`]
  return withLoupe({ ...build, nodeFlags }, 'headless --headless --port=0 --cluster-port=0', async (app) => {
    const client = await connectToApp(app)
    const mirror = await startWork(client)
    const readMirroredCount = async () =>
      (await client.mirror.status(mirror)).topics
        .flatMap(({ partitions }) => partitions)
        .reduce((sum, { remoteEndOffset }) => sum + (remoteEndOffset ?? 0), 0)
    const { bootstrapServers } = await client.localCluster.status(LOCAL)
    const metrics: Metric[] = []
    for (let period = 1; period <= periodCount; period += 1) {
      const results = await samplePeriod(app, { folder: build.folder, bootstrapServers })
      const minute = period * PERIOD_MINUTES
      const inspector = await ThreadHeaps.open(inspectorPort)
      const mappings = readMappings(app.pid)
      const isSnapshotDue = period % PERIODS_PER_SNAPSHOT === 0 || period === periodCount
      const heaps = await inspector.read(
        isSnapshotDue && SNAPSHOT_FOLDER ? path.join(SNAPSHOT_FOLDER, String(minute)) : undefined,
      )
      inspector.close()
      const keptMb = heaps.reduce((sum, { liveMb, externalMb }) => sum + liveMb + externalMb, 0)
      results.push(
        { metric: 'objects and buffers after a garbage collection', unit: 'MB', value: keptMb },
        { metric: 'mirrored records', unit: 'items', value: await readMirroredCount() },
      )
      const rows = results.map((each) => ({ ...each, metric: `minute ${minute}: ${each.metric}` }))
      const parts = describeParts(listResidentParts(mappings, heaps), heaps.length)
      metrics.push(...rows)
      if (period === periodCount) metrics.push(...parts)
      for (const { metric, value } of [...rows, ...parts])
        process.stderr.write(`  ${path.basename(build.folder)}, ${metric}: ${value.toFixed(0)}\n`)
      for (const { name, ...sizes } of heaps)
        process.stderr.write(
          `    ${name}: ${Object.entries(sizes)
            .map(([part, mb]) => `${part} ${mb.toFixed(1)}`)
            .join(', ')}\n`,
        )
    }
    return metrics
  })
}

function describeParts(parts: ReturnType<typeof listResidentParts>, threadCount: number): Metric[] {
  const totalMb = parts.reduce((sum, [, sizeMb]) => sum + sizeMb, 0)
  return [
    { metric: `resident memory at the end, in ${threadCount} threads`, unit: 'MB', value: totalMb },
    ...parts.map(([name, value]): Metric => ({ metric: `of which ${name}`, unit: 'MB', value })),
  ]
}

async function startWork(client: Backend['client']) {
  await client.localCluster.demo({ ...LOCAL, isEnabled: true })
  // The stream stands for a visible window. It fails when the app stops.
  finished(Readable.from(client.workspace.watchWhileVisible({})).resume(), () => {})
  const { connectionId } = await client.localCluster.create({
    name: 'west',
    brokerCount: 1,
    kafkaVersion: '4.4',
    isSecured: false,
  })
  await client.localCluster.start({ connectionId })
  await client.localCluster.startDemoServices({ ...LOCAL, services: ['connect', 'ksql'] })
  const { connector } = await client.mirror.create({
    connectionId,
    name: 'shop',
    sourceId: LOCAL_CONNECTION_ID,
    targetId: connectionId,
    sourceAlias: 'east',
    targetAlias: 'west',
    topics: 'clicks,payments',
    groups: '.*',
    keepsTopicNames: true,
    isExactlyOnce: false,
    syncsGroupOffsets: true,
    readsSourceOnly: false,
    settings: '',
    acceptsPlainSecrets: false,
  })
  return { connectionId, connector }
}

/** Returns medians, because garbage collection and retention make each figure rise and fall. */
async function samplePeriod(
  { pid }: LoupeProcess,
  { folder, bootstrapServers }: Readonly<Record<'folder' | 'bootstrapServers', string>>,
): Promise<Metric[]> {
  const memory: number[] = []
  const files: number[] = []
  const sockets: number[] = []
  const disk: number[] = []
  while (memory.length < PERIOD_MINUTES * SAMPLES_PER_MINUTE) {
    await Promise.all([sleep(60_000 / SAMPLES_PER_MINUTE), visit(bootstrapServers)])
    memory.push(readResidentMemoryMb(pid) ?? Number.NaN)
    const targets = String(spawnSync('ls', ['-l', `/proc/${pid}/fd`]).stdout).split('\n')
    files.push(targets.filter((line) => line.includes('-> /')).length)
    sockets.push(targets.filter((line) => line.includes('-> socket:')).length)
    disk.push(Number.parseFloat(String(spawnSync('du', ['-sB1', folder]).stdout)) / 1e6)
  }
  return [
    { metric: 'resident memory', unit: 'MB', value: median(memory), budget: RESIDENT_GOAL_MB },
    { metric: 'open files', unit: 'items', value: median(files) },
    { metric: 'open sockets', unit: 'items', value: median(sockets) },
    { metric: 'data directory', unit: 'MB', value: median(disk) },
  ]
}

/** A client with a new id, like a restarted pod, reads the next records in its group and leaves. */
async function visit(bootstrapServers: string): Promise<void> {
  const client = new KafkaClient({
    bootstrapServers: bootstrapServers.split(','),
    clientId: `visitor-${Date.now()}`,
    runtime: systemRuntime,
  })
  try {
    const consumer = client.consumer({ groupId: 'visitors', autoOffsetReset: 'earliest' })
    await consumer.subscribe(['orders'])
    await consumer.poll({ maxWaitMs: 10_000 })
    await consumer.commit()
    await consumer.close()
    await client.producer().send({ topic: VISITS_TOPIC, key: null, value: Buffer.from('{}') })
  } catch (error) {
    process.stderr.write(`  A visitor failed: ${String(error)}\n`)
  } finally {
    await client.close()
  }
}
