/**
 * Compares searches of the `loupe` command with `kcat | grep`, as whole processes, on the company's cluster of
 * `electron/testing/company/`. Each search reads a whole topic, and each result is checked. The broker is Apache Kafka if
 * `LOUPE_KAFKA_CLASSPATH` is set, and otherwise Loupe's. `LOUPE_BENCH_RECORDS` sets the records of each large topic.
 */
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import { assert } from '#broker/base/assert'
import { KafkaClient } from '#broker/client'
import { startCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import { COMPANY_SIZES, fillCompany } from '../../electron/testing/company/company.ts'
import { drawFacts, orderIdAt } from '../../electron/testing/company/facts.ts'
import {
  countLargeRecords,
  LARGE_PARTITION_COUNT,
  LARGE_TOPICS,
  type LargeFormat,
} from '../../electron/testing/company/large-topics.ts'
import { startApacheListeners } from '../../electron/testing/rights/apache-listeners.ts'
import { type Cost, compareCosts, quote, type Round, timeCommand } from '../in-turns.ts'
import { type Build, withBuild } from '../loupe-process.ts'
import type { Metric } from '../metric.ts'
import { reportProgress } from '../progress.ts'

const RECORD_COUNT = Number(process.env['LOUPE_BENCH_RECORDS'] ?? COMPANY_SIZES.large.recordCount)
const ROUND_COUNT = Math.min(3, Number(process.env['LOUPE_BENCH_ROUNDS'] ?? 3))
/** The memory is measured on a topic with so many copies of the JSON records. */
const COPY_COUNT = 10
/** Each topic has this record, also the shorter one of change events. */
const WANTED_INDEX = Math.floor(RECORD_COUNT / 8)
const ID = orderIdAt(WANTED_INDEX)
/** About one record in 3,000 is heavier, so that the time is that of the search, and not of printing. */
const WEIGHT_KG = 29.98

const FORMATS: readonly { format: LargeFormat; label: string; parent: string; storedParent: string }[] = [
  { format: 'json', label: 'nested JSON', parent: 'data.', storedParent: 'data.' },
  { format: 'avro', label: 'Avro', parent: '', storedParent: '' },
  { format: 'protobuf', label: 'Protobuf', parent: '', storedParent: '' },
  { format: 'debezium', label: "Debezium's JSON", parent: '', storedParent: 'payload.after.' },
]

interface Setup extends Build {
  readonly bootstrap: string
  readonly registry: string
  readonly client: KafkaClient
}

/** Returns null if kcat is not installed. */
export async function run(): Promise<readonly Metric[] | null> {
  if (spawnSync('kcat', ['-V']).status !== 0) return null
  return withBuild(async (build) => {
    const cluster = await startCluster({ brokers: 1, schemaRegistry: true })
    const kafka = process.env['LOUPE_KAFKA_CLASSPATH'] ? await startApacheListeners() : null
    const bootstrap = kafka?.open ?? cluster.bootstrap
    const registry = cluster.schemaRegistry ?? ''
    const openClient = (clientId: string) =>
      new KafkaClient({ bootstrapServers: [bootstrap], clientId, runtime: systemRuntime })
    const client = openClient('bench')
    try {
      reportProgress('filling the cluster')
      await fillCompany(
        { openClient, registry, hasAcls: false },
        { ...COMPANY_SIZES.large, recordCount: RECORD_COUNT },
      )
      const setup = { ...build, bootstrap, registry, client }
      const metrics: Metric[] = []
      for (const topic of FORMATS) metrics.push(...(await compareSearches(setup, topic)))
      metrics.push(...(await compareTrace(setup, kafka === null ? "Loupe's broker" : 'Apache Kafka')))
      return [...metrics, ...(await measureMemory(setup))]
    } finally {
      await client.close()
      await kafka?.stop()
      await cluster.stop()
    }
  })
}

function toLoupe(
  { checkout, bootstrap, registry }: Setup,
  args: readonly string[],
  dataFolder = 'data',
): string[] {
  const cluster = ['-b', bootstrap, '--schema-registry', registry, '--data-dir', dataFolder]
  return [process.execPath, path.join(checkout, 'dist/main/loupe.js'), ...args, ...cluster]
}

/** By default, the last fetch of kcat waits 500 ms. */
function toKcat({ bootstrap }: Setup, topic: string): string {
  return `kcat -C -q -e -X fetch.wait.max.ms=10 -b ${bootstrap} -t ${quote(topic)}`
}

/** Runs a command that prints a number, and checks that number. */
async function timeCount({ folder }: Setup, command: string, expectedCount: number): Promise<Cost> {
  const cost = await timeCommand(`${command} > count`, folder)
  const count = Number(fs.readFileSync(path.join(folder, 'count'), 'utf8'))
  assert(count === expectedCount, 'a search finds its records', { command, count, expectedCount })
  return cost
}

async function compareSearches(
  setup: Setup,
  { format, label, parent, storedParent }: (typeof FORMATS)[number],
) {
  const topic = LARGE_TOPICS[format]
  let heavyCount = 0
  for (let index = 0; index < countLargeRecords(format, RECORD_COUNT); index += 1)
    heavyCount += Number(drawFacts(index, 0).weightKg > WEIGHT_KG)
  const toLine = (args: readonly string[], dataFolder?: string) =>
    toLoupe(setup, args, dataFolder).map(quote).join(' ')
  const consume = (...flags: string[]) => `${toLine(['consume', topic, '--format', 'raw', ...flags])} | wc -l`
  const statement = `SELECT count(*) FROM "${topic}" WHERE ${parent}weightKg > ${WEIGHT_KG}`
  const searches = [
    { name: 'a text', goal: 1.5, count: 1, command: consume('--filter', ID) },
    {
      name: 'a field equals a text',
      goal: 1.5,
      count: 1,
      command: consume('--filter', `${parent}orderId = "${ID}"`),
    },
    {
      name: 'a field is greater',
      goal: 3,
      count: heavyCount,
      command: consume('--filter', `${parent}weightKg > ${WEIGHT_KG}`),
    },
    {
      name: 'JavaScript',
      goal: 5,
      count: heavyCount,
      command: consume('--where', `value.${storedParent}weightKg > ${WEIGHT_KG}`),
    },
    // A new data directory has no snapshot.
    {
      name: 'the first SQL query',
      goal: 5,
      count: heavyCount,
      command: `rm -rf sql; ${toLine(['sql', statement, '--format', 'csv'], 'sql')} | tail -1`,
    },
  ].map((search) => ({ ...search, rounds: [] as Round<Cost>[] })) // the cast only names the type of the items
  const timeKcat = () => timeCount(setup, `${toKcat(setup, topic)} | grep -ac ${ID}`, 1)
  await timeKcat() // warms the broker up
  for (let round = 0; round < ROUND_COUNT; round += 1) {
    reportProgress(`${label}, round ${round + 1} of ${ROUND_COUNT}`)
    const peer = await timeKcat()
    for (const { command, count, rounds } of searches)
      rounds.push([await timeCount(setup, command, count), peer])
  }
  return searches.flatMap(({ name, goal, rounds }) => compareCosts(rounds, `${label}: ${name}`, goal))
}

/** kcat reads one topic in each process. It is spared the empty topics, as the trace spares itself. */
async function compareTrace(setup: Setup, brokerName: string): Promise<Metric[]> {
  reportProgress('the trace')
  const topics = [...(await setup.client.metadata({ fresh: true })).topics.values()].filter(
    ({ name }) => !name.startsWith('_'),
  )
  const partitions = topics.flatMap(({ name, partitions: own }) =>
    own.map(({ partition }) => ({ topic: name, partition, timestampMs: -1 })),
  )
  const ends = await setup.client.admin.listOffsets(partitions)
  const filledTopics = new Set(
    partitions.filter((_, index) => (ends[index]?.offset ?? 0) > 0).map(({ topic }) => topic),
  )
  const script = [...filledTopics].map((topic) => toKcat(setup, topic)).join('\n')
  fs.writeFileSync(path.join(setup.folder, 'topics.sh'), script)
  const trace = toLoupe(setup, ['trace', ID, '--format', 'csv']).map(quote).join(' ')
  const round: Round<Cost> = [
    await timeCount(setup, `${trace} | tail -n +2 | wc -l`, FORMATS.length),
    await timeCount(setup, `bash topics.sh | grep -ac ${ID}`, FORMATS.length),
  ]
  return compareCosts([round], `a trace of all ${topics.length} topics, on ${brokerName}`, 1.5)
}

/** Returns the peak memory of a text search and of a condition, on ten times the records. */
async function measureMemory(setup: Setup): Promise<Metric[]> {
  reportProgress('the memory')
  const { client, bootstrap, folder } = setup
  const topic = 'many-shipments'
  await client.admin.createTopics([
    { name: topic, partitionCount: LARGE_PARTITION_COUNT, replicationFactor: 1 },
  ])
  await timeCommand(`${toKcat(setup, LARGE_TOPICS.json)} > shipments`, folder)
  for (let copy = 0; copy < COPY_COUNT; copy += 1)
    await timeCommand(`kcat -P -q -z lz4 -b ${bootstrap} -t ${topic} < shipments`, folder)
  const metrics: Metric[] = []
  for (const [name, filter] of [
    ['a text', ID],
    ['a field is greater', `data.weightKg > ${WEIGHT_KG}`],
  ] as const) {
    const [program = '', ...args] = toLoupe(setup, ['consume', topic, '--filter', filter])
    const child = spawn(program, args, { cwd: folder, stdio: 'ignore' })
    let peakMb = 0
    const timer = setInterval(() => (peakMb = Math.max(peakMb, readPeakMemoryMb(child.pid))), 50)
    const [status] = await once(child, 'exit')
    clearInterval(timer)
    assert(status === 0, 'a measured command succeeds', { filter })
    const metric = `peak memory with ${(COPY_COUNT * RECORD_COUNT).toLocaleString('en')} records: ${name}`
    metrics.push({ metric, unit: 'MB', value: peakMb, budget: 500 })
  }
  return metrics
}

function readPeakMemoryMb(pid: number | undefined): number {
  try {
    return (
      (Number(/VmHWM:\s+(\d+) kB/.exec(fs.readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1] ?? 0) * 1_024) /
      1_000_000
    )
  } catch {
    return 0 // the process has just ended
  }
}
