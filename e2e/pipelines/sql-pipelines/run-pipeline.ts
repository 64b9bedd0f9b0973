/** Builds capture, queries and sinks for a generated shop, plays its history, and compares the results on the way. */
import { setTimeout as sleep } from 'node:timers/promises'
import { expect } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import type { Config } from '#broker/ecosystem/connect/settings'
import { callConnect } from '#broker/ecosystem/connect/testing/connect-fixture'
import { pick } from '#broker/ecosystem/connect/testing/workloads/dialect'
import type { WorkloadServer } from '#broker/ecosystem/connect/testing/workloads/workload-servers'
import { scaleTimeout } from '#broker/testing/time-limits'
import { compareResults } from './compare-results.ts'
import { generateQueries, type Query } from './generate-queries.ts'
import { generateShop, type ShopOptions, TABLES } from './generate-shop.ts'
import type { PipelineCluster } from './pipeline-cluster.ts'

/** What a user chooses. Every other setting is a default. */
export interface Pipeline extends Omit<ShopOptions, 'isPostgres'> {
  readonly seed: number
  /** Null for the default of the worker. */
  readonly converter: string | null
  /** True if the capture has `ExtractNewRecordState`. */
  readonly isFlat: boolean
  readonly sinkVendor: 'confluent' | 'debezium'
}

/** The Connect cluster that runs the capture and the sinks. */
export interface Worker {
  readonly isJava?: boolean
  url(): string
  create(name: string, config: Config): Promise<unknown>
  restart(name: string): Promise<unknown>
  /** Restarts all that can be restarted together. */
  restartAll(): Promise<unknown>
}

interface Servers {
  readonly server: WorkloadServer
  readonly cluster: PipelineCluster
  readonly worker: Worker
}

const POLL_INTERVAL_MS = 300
/** A wait ends when nothing has changed for this long. */
const STALL_TIMEOUT_MS = scaleTimeout(45_000)
const MAX_POLL_COUNT = 2_000
/** The results are compared after the snapshot, after every third step, and at the end. */
const STEPS_PER_COMPARISON = 3

export async function runPipeline(pipeline: Pipeline, { server, cluster, worker }: Servers): Promise<void> {
  const { seed } = pipeline
  const space = `shop${seed}`
  const isPostgres = server.jdbcUrl(space).startsWith('jdbc:postgresql')
  const shop = generateShop(seed, { ...pipeline, isPostgres })
  const { declarations, queries } = generateQueries(seed, {
    shop,
    topicPrefix: `db.${space}.`,
    isOnJava: worker.isJava === true,
  })
  const sinks = describeSinks(pipeline, { url: server.jdbcUrl(`${space}_copy`), queries })
  const run = (statements: readonly string[]) =>
    server.run(space, [...(isPostgres ? [] : [`SET time_zone = '+00:00'`]), ...statements])
  const expectSoon = async (moment: string, findProblems: () => Promise<string[]>) =>
    expect(await settle(findProblems, () => cluster.readFailures(worker.url())), moment).toEqual([])
  const compare = () => compareResults({ server, space, hasScale: shop.hasScale }, queries)

  await server.createSpace(space)
  await server.createSpace(`${space}_copy`)
  await run(shop.setup)
  await worker.create('capture', describeCapture(pipeline, server.captureConfig(space, seed), space))
  await expectSoon('the captured topics', async () => {
    const { text } = await callConnect(worker.url(), 'GET /connectors/capture/topics')
    return TABLES.filter((table) => !text.includes(`.${table}"`))
  })
  await cluster.loupe('ksql', [...declarations, ...queries.map(({ statement }) => statement)].join('\n'))
  for (const [name, config] of Object.entries(sinks)) await worker.create(name, config)
  await expectSoon('after the snapshot', compare)

  const random = new SeededRandom(seed)
  const restarts = [
    () => worker.restart('capture'),
    () => worker.restartAll(),
    () => worker.restart(pick(random, Object.keys(sinks))),
  ]
  for (const [index, statements] of shop.steps.entries()) {
    // The restart meets changes that are on their way.
    await run(statements)
    await restarts[(seed + index) % restarts.length]?.()
    const stepCount = index + 1
    if (stepCount % STEPS_PER_COMPARISON === 0 || stepCount === shop.steps.length)
      await expectSoon(`after step ${stepCount}`, compare)
  }
}

/** Returns the failures, or the problems that remain when nothing changes any more. */
async function settle(findProblems: () => Promise<string[]>, readFailures: () => Promise<string[]>) {
  let problems: string[] = []
  let changedAtMs = performance.now()
  for (let count = 0; count < MAX_POLL_COUNT; count += 1) {
    const [earlier, startedAtMs] = [problems.join(), performance.now()]
    problems = await findProblems()
    const failures = await readFailures()
    if (failures.length > 0 || problems.length === 0) return failures
    if (problems.join() !== earlier) changedAtMs = performance.now()
    if (performance.now() - changedAtMs > STALL_TIMEOUT_MS) break
    // A long comparison leaves the pipeline as much time as it takes.
    await sleep(Math.max(POLL_INTERVAL_MS, performance.now() - startedAtMs))
  }
  return problems
}

function describeConverters({ converter }: Pipeline): Config {
  return converter === null ? {} : { 'key.converter': converter, 'value.converter': converter }
}

function describeCapture(pipeline: Pipeline, serverConfig: Config, space: string): Config {
  const address = Object.entries(serverConfig).filter(([name]) => /^(connector|database|slot)\./.test(name))
  return {
    ...Object.fromEntries(address),
    ...describeConverters(pipeline),
    'topic.prefix': 'db',
    'table.include.list': TABLES.map((table) => `${space}.${table}`).join(),
    ...(pipeline.isFlat && {
      transforms: 'flat',
      'transforms.flat.type': 'io.debezium.transforms.ExtractNewRecordState',
    }),
  }
}

/** One sink writes the tables, and one the streams. For a windowed table, the user follows the advice of the error. */
function describeSinks(pipeline: Pipeline, { url, queries }: { url: string; queries: readonly Query[] }) {
  const isDebezium = pipeline.sinkVendor === 'debezium'
  const login = new URL(url.replace(/^jdbc:/, '')).searchParams
  const shared = {
    ...describeConverters(pipeline),
    'connection.url': url,
    ...(isDebezium
      ? {
          'connector.class': 'io.debezium.connector.jdbc.JdbcSinkConnector',
          'connection.username': login.get('user') ?? '',
          'connection.password': login.get('password') ?? '',
          'schema.evolution': 'basic',
        }
      : { 'connector.class': 'io.confluent.connect.jdbc.JdbcSinkConnector', 'auto.create': 'true' }),
  }
  const key = isDebezium ? 'primary.key' : 'pk'
  const tables = queries.filter(({ valueKey, isStream }) => valueKey === undefined && !isStream)
  const streams = queries.filter(({ isStream }) => isStream)
  const sinks: Record<string, Config> = {
    tables: { ...shared, topics: tables.map(({ name }) => name).join() },
    streams: { ...shared, topics: streams.map(({ name }) => name).join() },
  }
  for (const { name, valueKey } of queries)
    if (valueKey !== undefined)
      sinks[name.toLowerCase()] = {
        ...shared,
        topics: name,
        'key.converter': 'org.apache.kafka.connect.converters.ByteArrayConverter',
        'delete.enabled': 'false',
        [`${key}.mode`]: 'record_value',
        [`${key}.fields`]: valueKey.join(),
      }
  return sinks
}
