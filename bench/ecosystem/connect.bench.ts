/**
 * Compares `loupe connect` with a Java worker and Debezium in the same run: change capture from one PostgreSQL into one
 * Loupe broker, as JSON with schemas. The first half of the snapshot, and of the stream, warms them up. Reads `/proc`,
 * so it needs Linux.
 */

import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { KafkaClient } from '#broker/client'
import { startCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import {
  POSTGRES_BIN,
  type PostgresServer,
  startPostgres,
} from '../../broker/ecosystem/connect/testing/postgres-server.ts'
import { CommandRunner } from '../../e2e/interop/commands.ts'
import {
  type StartedWorker,
  startJavaWorker,
  startLoupeWorker,
} from '../../e2e/interop/connect/connect-workers.ts'
import { CACHE_FOLDER, fetchAndBuild, findUnavailableReason } from '../../e2e/interop/toolchains.ts'
import { compareRounds, runInTurns } from '../in-turns.ts'
import { readCpuMs } from '../loupe-process.ts'
import { type Metric, median, readResidentMemoryMb } from '../metric.ts'
import {
  compareWarmRates,
  JAVA_ROUNDS,
  JAVA_WORKER_OPTIONS,
  LOUPE_SCRIPT,
  measureWarmRate,
  type Progress,
} from './java-comparison.ts'

const ROW_COUNT = 200_000
const ROWS_PER_TRANSACTION = 1_000
const TIMEOUT_MS = 900_000

interface Bench {
  readonly postgres: PostgresServer
  readonly folder: string
  readonly commands: CommandRunner
}

/** Returns null if PostgreSQL, Java or Maven is not installed. */
export async function run(): Promise<readonly Metric[] | null> {
  if (process.platform !== 'linux' || POSTGRES_BIN === null || findUnavailableReason('java') !== null)
    return null
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-bench-'))
  const commands = new CommandRunner(path.join(folder, 'commands.txt'))
  const postgres = await startPostgres()
  const timer = setTimeout(() => void commands.killAll('the benchmark timed out'), TIMEOUT_MS)
  try {
    for (const name of ['java', 'debezium'] as const) {
      fs.mkdirSync(path.join(CACHE_FOLDER, name), { recursive: true })
      await fetchAndBuild(name, commands, () => {})
    }
    const bench = { postgres, folder, commands }
    const rounds = await runInTurns(['loupe', 'java'], JAVA_ROUNDS, (side, round) =>
      measure(bench, { name: `${side}${round}`, snapshotRows: ROW_COUNT, streamRows: ROW_COUNT }),
    )
    const large = await measure(bench, { name: 'large', snapshotRows: 3 * ROW_COUNT, streamRows: 0 })
    const snapshotPeakMb = median(rounds.map(([loupe]) => loupe.snapshotPeakMb))
    return [
      compareRounds(rounds, (each) => each.firstRecordMs, {
        metric: 'time to the first record',
        unit: 'ms',
        budget: 1 / 4,
      }),
      ...compareWarmRates(rounds, (each) => each.snapshot, { metric: 'snapshot', budget: 1 }),
      ...compareWarmRates(rounds, (each) => each.stream, { metric: 'streaming', budget: 1 }),
      compareRounds(rounds, (each) => each.peakMb, {
        metric: 'peak resident memory',
        unit: 'MB',
        budget: 1 / 3,
      }),
      { metric: 'peak resident memory of the snapshot', unit: 'MB', value: snapshotPeakMb },
      { metric: 'the same with three times the rows', unit: 'MB', value: large.snapshotPeakMb },
    ]
  } finally {
    clearTimeout(timer)
    await commands.killAll('the benchmark has ended')
    await commands.close()
    await postgres.stop()
    fs.rmSync(folder, { recursive: true, force: true })
  }
}

/** Each measurement has its own cluster, database and worker. */
async function measure(
  { postgres, folder, commands }: Bench,
  { name, snapshotRows, streamRows }: { name: string; snapshotRows: number; streamRows: number },
) {
  await postgres.query(`CREATE DATABASE ${name}`)
  await postgres.query(
    'CREATE TABLE orders (id bigint PRIMARY KEY, customer text NOT NULL, quantity int, total numeric(12, 2), is_paid boolean, created timestamptz, note text)',
    name,
  )
  await postgres.query(insertRows(1, snapshotRows), name)
  const cluster = await startCluster({ brokers: 1 })
  const client = new KafkaClient({
    bootstrapServers: [cluster.bootstrap],
    clientId: 'bench',
    runtime: systemRuntime,
  })
  try {
    const topic = `${name}.public.orders`
    await client.admin.createTopics([{ name: topic, partitionCount: 1, replicationFactor: 1 }])
    const workerRun = { bootstrap: cluster.bootstrap, brokerCount: 1, folder, commands }
    const startedAtMs = performance.now()
    const worker = await (name.startsWith('java')
      ? startJavaWorker(workerRun, {}, JAVA_WORKER_OPTIONS)
      : startLoupeWorker(workerRun, {}, LOUPE_SCRIPT))
    const watcher = watchTopic(worker, { client, topic })
    await worker.waitUntilHealthy()
    await worker.call(`PUT /connectors/${name}/config`, {
      ...postgres.captureConfig(name),
      'topic.prefix': name,
      'slot.name': name,
    })
    const first = await watcher.waitFor(1)
    const snapshot = await measureWarmRate(watcher.waitFor, snapshotRows)
    const snapshotPeakMb = watcher.peakMb()
    // The changes are written while the connector is stopped, so that the writer neither limits nor disturbs it.
    await worker.call(`PUT /connectors/${name}/stop`)
    await worker.waitUntil(async () =>
      (await worker.call(`GET /connectors/${name}/status`)).includes('"tasks":[]'),
    )
    for (let count = 0; count < streamRows; count += ROWS_PER_TRANSACTION)
      await postgres.query(insertRows(snapshotRows + count + 1, ROWS_PER_TRANSACTION), name)
    await worker.call(`PUT /connectors/${name}/resume`)
    const stream = await measureWarmRate((count) => watcher.waitFor(snapshotRows + count), streamRows)
    await worker.stop('SIGKILL')
    return {
      firstRecordMs: first.timeMs - startedAtMs,
      snapshot,
      stream,
      snapshotPeakMb,
      peakMb: watcher.peakMb(),
    }
  } finally {
    await client.close()
    await cluster.stop()
  }
}

function insertRows(firstId: number, count: number): string {
  return `INSERT INTO orders SELECT id, 'customer ' || id % 1000, id % 10, id / 100.0, id % 2 = 0, now(), md5(id::text) FROM generate_series(${firstId}, ${firstId + count - 1}) id`
}

/** Samples the memory of the worker while it waits for the end offset of the topic. */
function watchTopic(worker: StartedWorker, { client, topic }: { client: KafkaClient; topic: string }) {
  let peakMb = 0
  return {
    peakMb: () => peakMb,
    waitFor: async (minimumCount: number): Promise<Progress> => {
      let recordCount = 0
      await worker.waitUntil(async () => {
        peakMb = Math.max(peakMb, readResidentMemoryMb(worker.pid) ?? Number.NaN)
        const [end] = await client.admin.listOffsets([{ topic, partition: 0, timestampMs: -1 }])
        recordCount = end?.offset ?? 0
        return recordCount >= minimumCount
      })
      return { timeMs: performance.now(), recordCount, cpuMs: readCpuMs(worker) }
    },
  }
}
