/**
 * Compares streaming SQL on the streams library with Java's Kafka Streams, in the same run and on the same broker. Reads
 * `/proc`, so it needs Linux. LOUPE_STREAMS_EVENTS sets the number of events, and LOUPE_STREAMS_QUERIES selects queries
 * and leaves out the latency.
 *
 * The queries have the shape of Nexmark, Java has 2 GiB of heap, and both sides must give the same result. The join reads only
 * 4 of every 50 events, so it has its own topics. Its last records wait for `maxIdleMs`, which Kafka Streams does not do by
 * default, so a small input favours Java.
 */

import fs from 'node:fs'
import path from 'node:path'
import { build } from 'vite'
import { KafkaClient } from '#broker/client'
import { startCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import { CommandRunner } from '../../e2e/interop/commands.ts'
import {
  CACHE_FOLDER,
  fetchAndBuild,
  findUnavailableReason,
  javaCommand,
} from '../../e2e/interop/toolchains.ts'
import { externalPackages } from '../../scripts/entries.ts'
import { compareOnce, compareRates, compareRounds, runInTurns } from '../in-turns.ts'
import { type Metric, median } from '../metric.ts'
import { reportProgress } from '../progress.ts'
import { writeEvents } from './streams/events.ts'
import { LIVE_QUERIES, QUERIES, type QueryName } from './streams/queries.ts'
import { QueryProcess, summarizeResult } from './streams/query-process.ts'

const EVENT_COUNT = Number(process.env['LOUPE_STREAMS_EVENTS'] ?? 300_000)
/** The join reads only persons and auctions, 4 of 50 events. It has topics of its own, with `EVENT_COUNT` of them. */
const JOIN_EVENTS = { eventCount: (EVENT_COUNT * 50) / 4, topics: QUERIES.q8.topics }
const SELECTED_NAMES = process.env['LOUPE_STREAMS_QUERIES']?.split(',')
const MEASURED_ROUND_COUNT = 3
/** A side needs over 20 s for one round, whose result is already the median of 100 records. */
const LATENCY_ROUNDS = { roundCount: 1, warmUpCount: 0 }
/** Inside the project, so that the bundle finds the packages that it does not contain. */
const FOLDER = path.join(CACHE_FOLDER, 'streams-bench')

type Command = ConstructorParameters<typeof QueryProcess>[1]

interface Side {
  readonly id: string
  readonly worker: QueryProcess
}

/** Returns null if Java or Maven is not installed. */
export async function run(): Promise<readonly Metric[] | null> {
  if (process.platform !== 'linux' || findUnavailableReason('java') !== null) return null
  await buildWorkers()
  const cluster = await startCluster({ brokers: 1, port: 0 })
  const client = new KafkaClient({
    bootstrapServers: [cluster.bootstrap],
    clientId: 'bench',
    runtime: systemRuntime,
  })
  const commands = {
    loupe: { file: process.execPath, args: [path.join(FOLDER, 'sql-worker.js'), cluster.bootstrap] },
    java: javaCommand('BenchStreams', [cluster.bootstrap, path.join(FOLDER, 'state')], ['-Xmx2G']),
  }
  // The keys of QUERIES are its names.
  const names = (SELECTED_NAMES ?? Object.keys(QUERIES)) as QueryName[]
  const metrics: Metric[] = []
  const speedRatios: number[] = []
  try {
    if (names.some((name) => name !== 'q8')) await writeEvents(client, 'all-', { eventCount: EVENT_COUNT })
    if (names.includes('q8')) await writeEvents(client, 'join-', JOIN_EVENTS)
    for (const name of names) {
      const rows = await compareQuery(client, commands, name)
      metrics.push(...rows)
      process.stderr.write(`  ${name} is done, ${names.indexOf(name) + 1} of ${names.length} queries\n`)
      if (name !== 'restore') speedRatios.push(rows[0]?.peer?.ratio ?? Number.NaN)
    }
    const geometricMean = speedRatios.reduce(
      (product, ratio) => product * ratio ** (1 / speedRatios.length),
      1,
    )
    metrics.push({
      metric: 'speed relative to Java, geometric mean of the queries',
      unit: '×',
      value: geometricMean,
      budget: 1.5,
    })
    if (SELECTED_NAMES === undefined) metrics.push(...(await compareLatency(client, commands)))
    return names.includes('q5') ? [...metrics, ...(await measureGrowth(client, commands.loupe))] : metrics
  } finally {
    await client.close()
    await cluster.stop()
    fs.rmSync(FOLDER, { recursive: true, force: true })
  }
}

async function buildWorkers(): Promise<void> {
  await build({
    configFile: false,
    logLevel: 'error',
    ssr: { noExternal: true, external: [...externalPackages] },
    build: {
      ssr: path.join(import.meta.dirname, 'streams/sql-worker.ts'),
      outDir: FOLDER,
      emptyOutDir: true,
      minify: false,
    },
  })
  const commands = new CommandRunner(path.join(FOLDER, 'build.txt'))
  fs.mkdirSync(path.join(CACHE_FOLDER, 'java'), { recursive: true })
  await fetchAndBuild('java', commands, () => {}).finally(() => commands.close())
}

/**
 * Each side is one process, which runs a round to warm up, and then the measured rounds. To measure the restore, it starts
 * the same application again. The first row is the speed.
 */
async function compareQuery(
  client: KafkaClient,
  commands: Record<'java' | 'loupe', Command>,
  name: QueryName,
): Promise<Metric[]> {
  const sides: Side[] = []
  const { title, kind } = QUERIES[name]
  const isRestore = name === 'restore'
  const prefix = name === 'q8' ? 'join-' : 'all-'
  const start = async (peer: keyof typeof commands) => {
    const side = { id: `${peer}-${name}`, worker: new QueryProcess(client, commands[peer]) }
    sides.push(side)
    reportProgress(`${side.id} warms up`)
    const warmUp = await side.worker.runRound(name, side.id, prefix)
    return { ...side, warmUp, result: await summarizeResult(client, side.id, kind) }
  }
  try {
    const [loupe, java] = [await start('loupe'), await start('java')]
    if (loupe.result !== java.result)
      throw new TypeError(`${name}: Loupe has ${loupe.result}, but Java has ${java.result}`)
    const rounds = await runInTurns(
      [loupe, java],
      { roundCount: MEASURED_ROUND_COUNT, warmUpCount: 0 },
      async ({ id, worker }, round) => {
        const { startMs, durationMs, cpuMs } = await worker.runRound(
          name,
          isRestore ? id : `${id}.${round}`,
          prefix,
        )
        return { elapsedMs: isRestore ? startMs : durationMs, cpuMs }
      },
    )
    const label = isRestore ? title : `${name} ${title}`
    const rates = compareRates(rounds, label, {
      recordCount: loupe.warmUp.inputCount,
      budget: name === 'q8' ? 1.2 : 1,
    })
    const memory = compareOnce([loupe.worker.peakMb, java.worker.peakMb], {
      metric: `${label}, peak memory`,
      unit: 'MB',
      budget: 1 / 2,
    })
    // The CPU time of a round starts after its restore.
    if (isRestore) return [...rates.slice(0, 1), memory]
    const firstResult = compareOnce([loupe.warmUp.firstResultMs, java.warmUp.firstResultMs], {
      metric: `${label}, time to the first result`,
      unit: 'ms',
      budget: 1 / 4,
    })
    return [...rates, memory, firstResult]
  } finally {
    for (const { worker } of sides) await worker.close()
    const { topics } = await client.metadata({ fresh: true })
    await client.admin.deleteTopics(
      [...topics.keys()].filter((topic) => sides.some(({ id }) => topic.startsWith(id))),
    )
  }
}

async function compareLatency(
  client: KafkaClient,
  commands: Record<'java' | 'loupe', Command>,
): Promise<Metric[]> {
  const metrics: Metric[] = []
  for (const name of ['rekey', 'count'] as const) {
    const rounds = await runInTurns(['loupe', 'java'] as const, LATENCY_ROUNDS, async (peer, round) => {
      const worker = new QueryProcess(client, commands[peer])
      return median(
        await worker.measureLatency(name, `${peer}-${name}-${round}`).finally(() => worker.close()),
      )
    })
    const metric = `${LIVE_QUERIES[name].title}, median latency of a live record`
    metrics.push(compareRounds(rounds, (latencyMs) => latencyMs, { metric, unit: 'ms', budget: 1 }))
  }
  return metrics
}

async function measureGrowth(client: KafkaClient, command: Command): Promise<Metric[]> {
  await writeEvents(client, 'tenth-', { eventCount: EVENT_COUNT / 10 })
  const worker = new QueryProcess(client, command)
  try {
    await worker.runRound('q5', 'growth.0', 'tenth-')
    const small = await worker.runRound('q5', 'growth.1', 'tenth-')
    const large = await worker.runRound('q5', 'growth.2', 'all-')
    return [
      {
        metric: 'q5 with ten times the records: time',
        unit: '×',
        value: large.durationMs / small.durationMs,
        budget: 12,
      },
      {
        metric: 'q5 with ten times the records: state at the end',
        unit: '×',
        value: large.stateBytes / small.stateBytes,
        budget: 1,
      },
    ]
  } finally {
    await worker.close()
  }
}
