/**
 * Compares streaming SQL on the streams library with Java's Kafka Streams, in the same run and on the same broker. Reads
 * `/proc`, so it needs Linux. LOUPE_STREAMS_EVENTS sets the number of events, and LOUPE_STREAMS_QUERIES selects queries.
 */
import fs from 'node:fs'
import path from 'node:path'
import { build } from 'vite'
import { KafkaClient, startCluster, systemRuntime } from '#broker'
import { CommandRunner } from '../e2e/interop/commands.ts'
import { CACHE_FOLDER, fetchAndBuild, findUnavailableReason, javaCommand } from '../e2e/interop/toolchains.ts'
import { externalPackages } from '../scripts/entries.ts'
import { type Metric, median } from './metric.ts'
import { writeEvents } from './streams/events.ts'
import { LIVE_QUERIES, QUERIES, type QueryName } from './streams/queries.ts'
import { QueryProcess, type Round, summarizeResult } from './streams/query-process.ts'

const EVENT_COUNT = Number(process.env['LOUPE_STREAMS_EVENTS'] ?? 2_000_000)
const MEASURED_ROUND_COUNT = 3
/** Inside the project, so that the bundle finds the packages that it does not contain. */
const FOLDER = path.join(CACHE_FOLDER, 'streams-bench')

type Command = ConstructorParameters<typeof QueryProcess>[1]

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
  const names = (process.env['LOUPE_STREAMS_QUERIES']?.split(',') ?? Object.keys(QUERIES)) as QueryName[]
  const metrics: Metric[] = []
  const speedRatios: number[] = []
  try {
    await writeEvents(client, 'all-', EVENT_COUNT)
    for (const name of names) {
      const java = await measure(client, commands.java, name)
      const loupe = await measure(client, commands.loupe, name)
      if (loupe.result !== java.result)
        throw new TypeError(`${name}: Loupe has ${loupe.result}, but Java has ${java.result}`)
      const compare = (
        label: string,
        key: Exclude<keyof typeof java, 'result'>,
        { unit, ...goal }: Pick<Metric, 'unit' | 'budget'>,
      ) =>
        metrics.push(
          { metric: `${name} ${QUERIES[name].title}: ${label}, Loupe`, unit, value: loupe[key] },
          { metric: '  Java', unit, value: java[key] },
          { metric: '  ratio', unit: '×', value: loupe[key] / java[key], ...goal },
        )
      compare('speed', 'rate', { unit: 'records/s', budget: 1 })
      compare('peak memory', 'peakMb', { unit: 'MB', budget: 1 / 2 })
      if (name === 'restore') continue
      compare('CPU time per record', 'cpuNs', { unit: 'ns' })
      compare('time to the first result', 'firstResultMs', { unit: 'ms', budget: 1 / 4 })
      speedRatios.push(loupe.rate / java.rate)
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
    metrics.push(...(await compareLatency(client, commands)))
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

/** One process runs a round to warm up, and then the measured rounds. To measure the restore, it starts the same application again. */
async function measure(client: KafkaClient, command: Command, name: QueryName) {
  const worker = new QueryProcess(client, command)
  const id = `${path.basename(command.file)}-${name}`
  try {
    const warmUp = await worker.runRound(name, id, 'all-')
    const rounds: Round[] = []
    for (let round = 0; round < MEASURED_ROUND_COUNT; round += 1)
      rounds.push(await worker.runRound(name, name === 'restore' ? id : `${id}.${round}`, 'all-'))
    const durationMs = median(rounds.map((round) => (name === 'restore' ? round.startMs : round.durationMs)))
    return {
      rate: (warmUp.inputCount * 1_000) / durationMs,
      cpuNs: (median(rounds.map(({ cpuMs }) => cpuMs)) * 1_000_000) / warmUp.inputCount,
      firstResultMs: warmUp.firstResultMs,
      peakMb: worker.peakMb,
      result: await summarizeResult(client, id, QUERIES[name].kind),
    }
  } finally {
    await worker.close()
    const { topics } = await client.metadata({ fresh: true })
    await client.admin.deleteTopics([...topics.keys()].filter((topic) => topic.startsWith(id)))
  }
}

async function compareLatency(
  client: KafkaClient,
  commands: Record<'java' | 'loupe', Command>,
): Promise<Metric[]> {
  const metrics: Metric[] = []
  for (const name of ['rekey', 'count'] as const) {
    const measureMs = async (peer: keyof typeof commands) => {
      const worker = new QueryProcess(client, commands[peer])
      return median(await worker.measureLatency(name, `${peer}-${name}`).finally(() => worker.close()))
    }
    const javaMs = await measureMs('java')
    const loupeMs = await measureMs('loupe')
    metrics.push(
      { metric: `${LIVE_QUERIES[name].title}: median latency, Loupe`, unit: 'ms', value: loupeMs },
      { metric: '  Java', unit: 'ms', value: javaMs },
      { metric: '  ratio', unit: '×', value: loupeMs / javaMs, budget: 1 },
    )
  }
  return metrics
}

async function measureGrowth(client: KafkaClient, command: Command): Promise<Metric[]> {
  await writeEvents(client, 'tenth-', EVENT_COUNT / 10)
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
