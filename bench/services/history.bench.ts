/**
 * Benchmarks the lag history of consumer groups. It measures the disk space that a month of samples needs, the time to
 * read a group's history, and the CPU time of sampling a cluster. The benchmark uses 200 groups with 1,000 partitions
 * in total. The clock is simulated.
 */
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { ManualClock } from '#broker/base/clock'
import { silentLogger } from '#broker/base/logger'
import { KafkaClient } from '#broker/client'
import { startCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import { ConnectionId } from '#contract/values'
import { createHistoryService } from '../../electron/services/history/history-service.ts'
import { HistoryStore } from '../../electron/services/history/history-store.ts'
import { type OffsetsSnapshot, readOffsetsSnapshot } from '../../electron/services/history/read-snapshot.ts'
import { SAMPLE_INTERVAL_MS } from '../../electron/services/history/sample-interval.ts'
import { computeSamples } from '../../electron/services/history/snapshot-samples.ts'
import { Database } from '../../electron/store/database.ts'
import type { Metric } from '../metric.ts'

const CONNECTION_ID = ConnectionId.parse('bench')
const GROUP_COUNT = 200
const PARTITIONS_PER_GROUP = 5
const TOPIC_COUNT = 100
const PARTITIONS_PER_TOPIC = 10
const START_SECONDS = 1_700_000_000 - (1_700_000_000 % 3_600)
const HOUR_SECONDS = 3_600
const DAY_SECONDS = 24 * HOUR_SECONDS
const DAY_COUNT = 30
/** Number of recent days whose samples are kept at full resolution. */
const DETAILED_DAY_COUNT = 7
const SUMMARY_INTERVAL_SECONDS = 60
const SAMPLE_INTERVAL_SECONDS = SAMPLE_INTERVAL_MS / 1_000
const READ_COUNT = 15
const SNAPSHOT_COUNT = 20
const IDLE_MS = 10_000

export async function run(): Promise<readonly Metric[]> {
  const dataDirectory = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-bench-'))
  const database = new Database({ dataDirectory, logger: silentLogger })
  try {
    const samplingMetric = await measureSampling(new HistoryStore(database))
    return [...(await measureMonth(database, dataDirectory)), samplingMetric]
  } finally {
    await database.close()
    fs.rmSync(dataDirectory, { recursive: true, force: true })
  }
}

const groupIdAt = (index: number) => `group-${index}`

/** Returns the partitions that a group consumes. */
function assignedPartitions(groupIndex: number) {
  return Array.from({ length: PARTITIONS_PER_GROUP }, (_, index) => {
    const partitionIndex = groupIndex * PARTITIONS_PER_GROUP + index
    return {
      topic: `topic-${partitionIndex % TOPIC_COUNT}`,
      partition: Math.floor(partitionIndex / TOPIC_COUNT) % PARTITIONS_PER_TOPIC,
    }
  })
}

function snapshotAt(timeMs: number): OffsetsSnapshot {
  const groups = Array.from({ length: GROUP_COUNT }, (_, groupIndex) => ({
    groupId: groupIdAt(groupIndex),
    members: [{ clientId: `client-${groupIndex}`, host: '127.0.0.1' }],
    partitions: assignedPartitions(groupIndex).map((partition) => ({ ...partition, lagRecords: 400 })),
  }))
  const endOffsets = new Map(
    groups.flatMap(({ partitions }) =>
      partitions.map(({ topic, partition }) => [`${topic}/${partition}`, timeMs / 10] as const),
    ),
  )
  return { timeMs, endOffsets, groups }
}

/** Stores a month of samples. Measures the database size, and the time to read the last hour of a group's history. */
async function measureMonth(database: Database, dataDirectory: string): Promise<readonly Metric[]> {
  const store = new HistoryStore(database)
  const firstSampleTimeMs = START_SECONDS * 1_000
  const samples = computeSamples(
    snapshotAt(firstSampleTimeMs - SAMPLE_INTERVAL_MS),
    snapshotAt(firstSampleTimeMs),
  )
  await store.add(CONNECTION_ID, { timeMs: firstSampleTimeMs, seconds: SAMPLE_INTERVAL_SECONDS, samples })
  const detailedStartSeconds = START_SECONDS + (DAY_COUNT - DETAILED_DAY_COUNT) * DAY_SECONDS
  for (let day = 0; day < DAY_COUNT; day++) {
    const dayStartSeconds = START_SECONDS + day * DAY_SECONDS
    await insertDay(
      database,
      dayStartSeconds,
      dayStartSeconds < detailedStartSeconds ? SUMMARY_INTERVAL_SECONDS : SAMPLE_INTERVAL_SECONDS,
    )
  }
  await database.run(`INSERT INTO history_summarized VALUES (${detailedStartSeconds})`)
  // Summarizes the oldest hour that is not summarized yet.
  await store.applyRetention((START_SECONDS + DAY_COUNT * DAY_SECONDS + HOUR_SECONDS) * 1_000)
  const nowMs = (START_SECONDS + DAY_COUNT * DAY_SECONDS) * 1_000
  const service = createHistoryService({
    store,
    clock: new ManualClock(nowMs),
    latestSnapshot: () => snapshotAt(nowMs - SAMPLE_INTERVAL_MS),
  })
  const durationsMs: number[] = []
  for (let index = 0; index < READ_COUNT; index++) {
    const startedAtMs = performance.now()
    const { points, stats } = await service.group(
      {
        connectionId: CONNECTION_ID,
        groupId: groupIdAt(index * 13),
        partition: null,
        fromMs: nowMs - HOUR_SECONDS * 1_000,
        toMs: nowMs,
        pointCount: 300,
      },
      { signal: new AbortController().signal },
    )
    durationsMs.push(performance.now() - startedAtMs)
    if (
      points.length < 100 ||
      points.some(({ lagRecords }) => lagRecords === null) ||
      stats?.delay.kind === 'unknown'
    )
      throw new TypeError('the history is incomplete')
  }
  const [oldestRow] = await database.run('SELECT min(time)::DOUBLE AS time FROM history_partitions')
  if (oldestRow?.['time'] !== START_SECONDS)
    throw new TypeError('the store has deleted samples to limit its size')
  const sizeBytes = fs
    .readdirSync(dataDirectory)
    .reduce((sum, name) => sum + fs.statSync(path.join(dataDirectory, name)).size, 0)
  const loadDescription = `${GROUP_COUNT} groups, ${GROUP_COUNT * PARTITIONS_PER_GROUP} partitions`
  return [
    { metric: `a month of samples of ${loadDescription}`, unit: 'MB', value: sizeBytes / 1e6 },
    {
      metric: 'history of a group in the last hour, slowest read',
      unit: 'ms',
      value: Math.max(...durationsMs),
    },
  ]
}

/**
 * Inserts the rows of one day in the order in which the store writes them. The values are pseudo-random, so that they
 * compress like real data.
 */
async function insertDay(
  database: Database,
  dayStartSeconds: number,
  intervalSeconds: number,
): Promise<void> {
  for (const [table, condition] of [
    ['history_totals', 'part < 0'],
    ['history_partitions', 'part >= 0'],
  ] as const) {
    // Insert one hour at a time, because sorting a whole day would exceed the memory limit of the database.
    for (
      let hourStartSeconds = dayStartSeconds;
      hourStartSeconds < dayStartSeconds + DAY_SECONDS;
      hourStartSeconds += HOUR_SECONDS
    ) {
      await database.run(
        `INSERT INTO ${table} SELECT time, ${intervalSeconds}, id, (hash(time + id) % 900)::BIGINT,
           ${80 * intervalSeconds} + (hash(time * 3 + id) % 400)::BIGINT, ${80 * intervalSeconds} + (hash(time * 7 + id) % 400)::BIGINT
         FROM range(${hourStartSeconds}, ${hourStartSeconds + HOUR_SECONDS}, ${intervalSeconds}) AS times(time),
           (SELECT id FROM history_series WHERE connection = '${CONNECTION_ID}' AND ${condition})
         ORDER BY time, id`,
      )
    }
  }
}

/** Measures the CPU time of sampling, for the brokers and the sampler together. */
async function measureSampling(store: HistoryStore): Promise<Metric> {
  const cluster = await startCluster({ brokers: 3 })
  const client = new KafkaClient({
    bootstrapServers: cluster.bootstrap.split(','),
    clientId: 'bench',
    runtime: systemRuntime,
  })
  const topics = Array.from({ length: TOPIC_COUNT }, (_, index) => ({
    name: `topic-${index}`,
    partitionCount: PARTITIONS_PER_TOPIC,
    replicationFactor: 1,
  }))
  await client.admin.createTopics(topics)
  for (let groupIndex = 0; groupIndex < GROUP_COUNT; groupIndex++) {
    const offsets = assignedPartitions(groupIndex).map((partition) => ({ ...partition, offset: 0 }))
    await client.admin.alterGroupOffsets(groupIdAt(groupIndex), offsets)
  }
  const connectionId = ConnectionId.parse('sampled')
  const signal = new AbortController().signal
  const takeSample = async (previous: OffsetsSnapshot | null) => {
    const current = await readOffsetsSnapshot(client, { nowMs: () => Date.now(), signal })
    if (current.groups.length !== GROUP_COUNT) throw new TypeError('groups are missing in the sample')
    await store.add(connectionId, {
      timeMs: current.timeMs,
      seconds: SAMPLE_INTERVAL_SECONDS,
      samples: computeSamples(previous, current),
    })
    return current
  }
  let lastSnapshot = await takeSample(null)
  const cpuUsageBeforeIdle = process.cpuUsage()
  await new Promise<void>((resolve) => void setTimeout(resolve, IDLE_MS))
  const idleCpuFraction = cpuMsSince(cpuUsageBeforeIdle) / IDLE_MS
  const cpuUsageBeforeSampling = process.cpuUsage()
  const startedAtMs = performance.now()
  for (let index = 0; index < SNAPSHOT_COUNT; index++) lastSnapshot = await takeSample(lastSnapshot)
  const cpuMs = cpuMsSince(cpuUsageBeforeSampling) - idleCpuFraction * (performance.now() - startedAtMs)
  await client.close()
  await cluster.stop()
  return {
    metric: `sampling ${GROUP_COUNT} groups on 3 brokers every ${SAMPLE_INTERVAL_SECONDS} s`,
    unit: 'CPU-ms/s',
    value: cpuMs / SNAPSHOT_COUNT / SAMPLE_INTERVAL_SECONDS,
  }
}

function cpuMsSince(start: NodeJS.CpuUsage): number {
  const { user, system } = process.cpuUsage(start)
  return (user + system) / 1_000
}
