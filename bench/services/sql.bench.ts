/**
 * Measures the speed of SQL queries on topics. The broker runs in its own process, so the CPU time and memory results
 * include only the app.
 */
import { execFile, spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { promisify } from 'node:util'
import { DuckDBInstance } from '@duckdb/node-api'
import { z } from 'zod'
import { assert } from '#broker/base/assert'
import { startCluster } from '#broker/launch'
import { CALL_CONTEXT, openSqlFixture, type SqlFixture } from '../../electron/testing/sql-fixture.ts'
import { type Metric, median } from '../metric.ts'

const LARGE_RECORD_COUNT = 100_000
const SMALL_RECORD_COUNT = 5_000_000
const RECORDS_PER_BATCH = 5_000
const DISTINCT_KEY_COUNT = 1_000
/** Short measurements are repeated this many times, and the median is reported. */
const ROUNDS = 5
const LOAD_ROUNDS = 11
const PYTHON_TIMEOUT_MS = 120_000

const Times = z.object({ ms: z.number(), cpuMs: z.number() })
type Times = z.infer<typeof Times>

export async function run(): Promise<readonly Metric[]> {
  const cluster = await startCluster({ brokers: 1, isolation: 'process' })
  const app = await openSqlFixture(cluster)
  try {
    await app.run('SELECT 1') // Starts the SQL engine thread.
    return [
      ...(await measureGroupBy(app, cluster.bootstrap)),
      ...(await measureLoad(app, cluster.bootstrap)),
      await measureCancellation(app),
    ]
  } finally {
    await app.close()
    await cluster.stop()
  }
}

async function measureTimes(task: () => Promise<unknown>) {
  const startMs = performance.now()
  const cpuUsageBefore = process.cpuUsage()
  await task()
  const { user, system } = process.cpuUsage(cpuUsageBefore)
  return { ms: performance.now() - startMs, cpuMs: (user + system) / 1_000 }
}

async function repeatAndTakeMedian(task: () => Promise<Times>, rounds = ROUNDS): Promise<Times> {
  const runs: Times[] = []
  while (runs.length < rounds) runs.push(await task())
  return medianTimes(runs)
}

function medianTimes(runs: readonly Times[]): Times {
  return { ms: median(runs.map(({ ms }) => ms)), cpuMs: median(runs.map(({ cpuMs }) => cpuMs)) }
}

/**
 * Runs `sql-python.py` with `args`, and compares its times with Loupe's times for the same query. Returns no metrics if
 * a Python package is missing.
 */
async function compareWithPython(
  name: string,
  loupeTimes: Times,
  { args, rounds }: { args: string[]; rounds: number },
): Promise<Metric[]> {
  if (spawnSync('python3', ['-c', 'import confluent_kafka, duckdb, pyarrow']).status !== 0) {
    process.stdout.write(`  SKIPPED: ${name} with Python needs confluent-kafka, pyarrow and duckdb\n`)
    return []
  }
  const pythonTimes = await repeatAndTakeMedian(async () => {
    const script = path.join(import.meta.dirname, 'sql-python.py')
    const { stdout } = await promisify(execFile)('python3', [script, ...args], { timeout: PYTHON_TIMEOUT_MS })
    return Times.extend({ rowCount: z.literal(DISTINCT_KEY_COUNT) }).parse(JSON.parse(stdout))
  }, rounds)
  return [
    { metric: `${name}, speed relative to Python`, unit: '×', value: pythonTimes.ms / loupeTimes.ms },
    {
      metric: `${name}, speed relative to Python by CPU time`,
      unit: '×',
      value: pythonTimes.cpuMs / loupeTimes.cpuMs,
    },
  ]
}

function createOrderJson(id: number): string {
  const lines = Array.from({ length: 8 }, (_, line) => ({
    sku: `sku-${(id * 31 + line) % 9_973}`,
    label: `A product of the shop with the number ${id + line}`,
    quantity: line,
    price: (id % 5_000) / 100,
  }))
  const unpaddedJson = JSON.stringify({
    id,
    customer: `c-${id % DISTINCT_KEY_COUNT}`,
    placedAt: new Date(id * 1_000).toISOString(),
    lines,
    note: '',
  })
  return `${unpaddedJson.slice(0, -2).padEnd(1_022, 'x')}"}`
}

async function measureLoad(app: SqlFixture, bootstrap: string): Promise<Metric[]> {
  const file = path.join(app.dataDirectory, 'orders.ndjson')
  await app.createTopic('orders', 4)
  for (let producedCount = 0; producedCount < LARGE_RECORD_COUNT; producedCount += RECORDS_PER_BATCH) {
    const values = Array.from({ length: RECORDS_PER_BATCH }, (_, index) =>
      createOrderJson(producedCount + index),
    )
    fs.appendFileSync(file, `${values.join('\n')}\n`)
    await app.produce('orders', values)
  }
  const loadFile = async () => {
    const instance = await DuckDBInstance.create()
    const connection = await instance.connect()
    const times = await measureTimes(() => connection.run(`CREATE TABLE orders AS FROM read_json('${file}')`))
    connection.closeSync()
    instance.closeSync()
    return times
  }
  const query = 'SELECT customer, sum(id) FROM orders GROUP BY 1'
  // Alternate between the DuckDB baseline and Loupe, so that a change in the machine's speed affects both equally.
  const baselineRuns: Times[] = []
  const loadTimes = await repeatAndTakeMedian(async () => {
    baselineRuns.push(await loadFile())
    await app.services.sql.deleteSnapshots({}, CALL_CONTEXT)
    return measureTimes(() => app.run(query))
  }, LOAD_ROUNDS)
  const duckDbBaseline = medianTimes(baselineRuns)
  const snapshotTimes = await repeatAndTakeMedian(() =>
    measureTimes(() => app.run(query, { scope: 'snapshot' })),
  )
  return [
    { metric: 'load of 1 KiB JSON', unit: 'records/s', value: (LARGE_RECORD_COUNT * 1_000) / loadTimes.ms },
    {
      metric: 'load, speed relative to DuckDB with NDJSON',
      unit: '×',
      value: duckDbBaseline.ms / loadTimes.ms,
      budget: 0.5,
    },
    {
      metric: 'load, speed relative to DuckDB by CPU time',
      unit: '×',
      value: duckDbBaseline.cpuMs / loadTimes.cpuMs,
    },
    ...(await compareWithPython('load', loadTimes, {
      args: [bootstrap, 'orders', String(LARGE_RECORD_COUNT), query],
      rounds: ROUNDS,
    })),
    { metric: 'query on a snapshot', unit: 'ms', value: snapshotTimes.ms, budget: 200 },
    { metric: 'query on a snapshot, CPU time', unit: 'ms', value: snapshotTimes.cpuMs },
  ]
}

async function measureGroupBy(app: SqlFixture, bootstrap: string): Promise<Metric[]> {
  await app.createTopic('clicks', 4)
  const batch = Array.from({ length: RECORDS_PER_BATCH }, (_, index) => ({
    value: Buffer.from(`{"page":"p-${index % DISTINCT_KEY_COUNT}","ms":${index}}`),
  }))
  for (let producedCount = 0; producedCount < SMALL_RECORD_COUNT; producedCount += RECORDS_PER_BATCH)
    await app.produce('clicks', batch)
  const statement = 'SELECT page, count(*), avg(ms) FROM clicks GROUP BY 1'
  const runQuery = async (scope: 'all' | 'snapshot') => {
    const { rows } = await app.run(statement, { scope })
    assert(
      rows.reduce((sum, row) => sum + Number(row[1]), 0) === SMALL_RECORD_COUNT,
      'the query counts all records',
    )
  }
  const firstRunTimes = await measureTimes(() => runQuery('all'))
  const snapshotTimes = await repeatAndTakeMedian(() => measureTimes(() => runQuery('snapshot')))
  return [
    { metric: 'GROUP BY over 5,000,000 records', unit: 'ms', value: firstRunTimes.ms },
    { metric: 'GROUP BY, CPU time', unit: 'ms', value: firstRunTimes.cpuMs },
    ...(await compareWithPython('GROUP BY', firstRunTimes, {
      args: [bootstrap, 'clicks', String(SMALL_RECORD_COUNT), statement],
      rounds: 1,
    })),
    { metric: 'GROUP BY on the snapshot', unit: 'ms', value: snapshotTimes.ms },
    { metric: 'GROUP BY on the snapshot, CPU time', unit: 'ms', value: snapshotTimes.cpuMs },
    {
      metric: 'peak memory of the process',
      unit: 'MB',
      value: process.resourceUsage().maxRSS / 1_000,
      budget: 1_024,
    },
  ]
}

/**
 * Measures how long it takes to cancel a statement. It times the next statement, which cannot start until the cancelled
 * statement has stopped.
 */
async function measureCancellation(app: SqlFixture): Promise<Metric> {
  await Promise.allSettled([
    app.run('SELECT sum(a.range * b.range) FROM range(9999999) a, range(999999) b', {
      signal: AbortSignal.timeout(1_000),
    }),
  ])
  const { ms } = await measureTimes(() => app.run('SELECT 1'))
  return { metric: 'from a cancellation to the next result', unit: 'ms', value: ms, budget: 300 }
}
