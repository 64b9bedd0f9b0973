/** Measures SQL over topics. The broker has its own process, so the CPU time and the memory are those of the app. */
import fs from 'node:fs'
import path from 'node:path'
import { DuckDBInstance } from '@duckdb/node-api'
import { startCluster } from '#broker'
import { assert } from '#broker/base/assert'
import { openSqlFixture, type SqlFixture } from '../electron/testing/sql-fixture.ts'
import type { Metric } from './metric.ts'

const WIDE_RECORDS = 100_000
const SMALL_RECORDS = 5_000_000
const BATCH_RECORDS = 5_000
const GROUPS = 1_000

export async function run(): Promise<readonly Metric[]> {
  const cluster = await startCluster({ brokers: 1, isolation: 'process' })
  const app = await openSqlFixture(cluster)
  try {
    await app.run('SELECT 1') // starts the thread
    return [...(await groupBy(app)), ...(await load(app)), await cancel(app)]
  } finally {
    await app.close()
    await cluster.stop()
  }
}

async function measure(task: () => Promise<unknown>) {
  const startMs = performance.now()
  const cpu = process.cpuUsage()
  await task()
  const { user, system } = process.cpuUsage(cpu)
  return { ms: performance.now() - startMs, cpuMs: (user + system) / 1_000 }
}

function order(id: number): string {
  const lines = Array.from({ length: 8 }, (_, line) => ({
    sku: `sku-${(id * 31 + line) % 9_973}`,
    label: `A product of the shop with the number ${id + line}`,
    quantity: line,
    price: (id % 5_000) / 100,
  }))
  const head = JSON.stringify({
    id,
    customer: `c-${id % GROUPS}`,
    placedAt: new Date(id * 1_000).toISOString(),
    lines,
    note: '',
  })
  return `${head.slice(0, -2).padEnd(1_022, 'x')}"}`
}

async function load(app: SqlFixture): Promise<Metric[]> {
  const file = path.join(app.dataDirectory, 'orders.ndjson')
  await app.createTopic('orders', 4)
  for (let at = 0; at < WIDE_RECORDS; at += BATCH_RECORDS) {
    const values = Array.from({ length: BATCH_RECORDS }, (_, index) => order(at + index))
    fs.appendFileSync(file, `${values.join('\n')}\n`)
    await app.produce('orders', values)
  }
  const instance = await DuckDBInstance.create()
  const connection = await instance.connect()
  const direct = await measure(() => connection.run(`CREATE TABLE orders AS FROM read_json('${file}')`))
  connection.closeSync()
  instance.closeSync()
  const query = 'SELECT customer, sum(id) FROM orders GROUP BY 1'
  const loaded = await measure(() => app.run(query))
  const cached = await measure(() => app.run(query, { scope: 'snapshot' }))
  return [
    { metric: 'load of 1 KiB JSON', unit: 'records/s', value: (WIDE_RECORDS * 1_000) / loaded.ms },
    {
      metric: 'load, speed relative to DuckDB with NDJSON',
      unit: '×',
      value: direct.ms / loaded.ms,
      budget: 0.5,
    },
    { metric: 'load, the same by CPU time', unit: '×', value: direct.cpuMs / loaded.cpuMs },
    { metric: 'query on a snapshot', unit: 'ms', value: cached.ms, budget: 200 },
    { metric: 'query on a snapshot, CPU time', unit: 'ms', value: cached.cpuMs },
  ]
}

async function groupBy(app: SqlFixture): Promise<Metric[]> {
  await app.createTopic('clicks', 4)
  const batch = Array.from({ length: BATCH_RECORDS }, (_, index) => ({
    value: Buffer.from(`{"page":"p-${index % GROUPS}","ms":${index}}`),
  }))
  for (let at = 0; at < SMALL_RECORDS; at += BATCH_RECORDS) await app.produce('clicks', batch)
  const query = async (scope: 'all' | 'snapshot') => {
    const { rows } = await app.run('SELECT page, count(*), avg(ms) FROM clicks GROUP BY 1', { scope })
    assert(
      rows.reduce((sum, row) => sum + Number(row[1]), 0) === SMALL_RECORDS,
      'the query counts all records',
    )
  }
  const first = await measure(() => query('all'))
  const cached = await measure(() => query('snapshot'))
  return [
    { metric: 'GROUP BY over 5,000,000 records', unit: 'ms', value: first.ms },
    { metric: 'GROUP BY, CPU time', unit: 'ms', value: first.cpuMs },
    { metric: 'GROUP BY on the snapshot, CPU time', unit: 'ms', value: cached.cpuMs },
    {
      metric: 'peak memory of the process',
      unit: 'MB',
      value: process.resourceUsage().maxRSS / 1_000,
      budget: 1_024,
    },
  ]
}

/** The next statement can start only after the engine has stopped the previous one. */
async function cancel(app: SqlFixture): Promise<Metric> {
  await Promise.allSettled([
    app.run('SELECT sum(a.range * b.range) FROM range(9999999) a, range(999999) b', {
      signal: AbortSignal.timeout(1_000),
    }),
  ])
  const { ms } = await measure(() => app.run('SELECT 1'))
  return { metric: 'from a cancellation to the next result', unit: 'ms', value: ms, budget: 300 }
}
