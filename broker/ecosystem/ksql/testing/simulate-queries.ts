/** Runs a generated case on the real runner and real brokers, under virtual time, with slow links, kills and a second process. */
import type { KafkaClient, Producer } from '../../../client/index.ts'
import { findUnhealthyPart } from '../../../testing/simulation/checks/final-checks.ts'
import { chooseScenario } from '../../../testing/simulation/scenario.ts'
import { SimulatedCluster } from '../../../testing/simulation/simulated-cluster.ts'
import { ClientMachine } from '../../../testing/simulation/workloads/client-machine.ts'
import { SimulatedDisk } from '../../../testing/simulation/world/simulated-disk.ts'
import type { World } from '../../../testing/simulation/world/world.ts'
import { type RunMetrics, type RunOptions, StreamsRunner, type Topology } from '../../streams/index.ts'
import type { Properties } from '../engine/index.ts'
import { isCatalogStatement, KsqlEngine, MemoryCluster } from '../engine/index.ts'
import { parseStatement } from '../language/parse-statement.ts'
import { REPARTITION_SETTING } from '../plan/plan-source.ts'
import { describeOrderLimits } from '../server/order-limits.ts'
import { QueryLinks } from '../server/query-links.ts'
import { type CaseRow, type QueryCase, TOPICS } from './query-cases.ts'

const MAX_RUN_MS = 120_000
/** With a late side, the result often stays different. */
const MAX_LATE_RUN_MS = 15_000
/** Longer than a record waits for a partition that is caught up. */
const LATE_PAUSE_MS = 1_500
/** The timestamp of records whose time is a column. */
const UPLOAD_MS = 1_799_999_000_000
/** After the expected result has appeared, this much time is left for a wrong row to follow. */
const AFTERMATH_MS = 700

interface Run {
  readonly expectedRows: readonly string[]
  readonly isLive: boolean
  /** For a case with a late side. No process is killed then, because counts start with their run. */
  readonly onCounts?: (metrics: readonly RunMetrics[]) => void
}

/** Returns the sorted rows of the result, once they are the expected ones or the time is over. Live, the queries start before their input. */
export async function simulateQueries(
  world: World,
  queryCase: QueryCase,
  { expectedRows, isLive, onCounts }: Run,
): Promise<string[]> {
  const scenario = {
    ...chooseScenario(world.dice.fork()),
    brokerCount: world.dice.pick([1, 1, 1, 3]),
    controllerCount: 1,
    isCombined: true,
    storage: 'keep',
    syncsEveryWrite: false,
    replicaFetchBytes: 1_000_000,
  } as const
  const cluster = new SimulatedCluster(world, scenario)
  const { partitionCount } = queryCase
  const isScattered = world.dice.chance(0.15)
  const topologies = listQueries(await compile(queryCase, isScattered ? { [REPARTITION_SETTING]: 3 } : {}))
  let rows: string[] | null = null
  world.director.spawn(async () => {
    for (const node of cluster.nodes) node.start()
    await cluster.eventually('the cluster starts', () => findUnhealthyPart(cluster))
    // The checks of the brokers after each event would take most of the time.
    for (const node of cluster.nodes) node.inspect = () => {}
    const client = cluster.connect(world.director)
    const names = new Set(
      topologies.flatMap(({ topology }) => [
        ...topology.describe().sourceTopics,
        ...topology.describe().sinkTopics,
      ]),
    )
    await client.admin.createTopics(
      [...names].map((name) => ({ name, partitionCount, replicationFactor: 1 })),
    )
    const loads = queryCase.loads.map((load) => load.filter(({ topic }) => names.has(topic)))
    const writing = { ...queryCase, isScattered, isTransactional: world.dice.chance(0.25) }
    if (!isLive) await write(client, loads.flat(), writing)
    const writeLive = async () => {
      for (const load of isLive ? loads : []) {
        await world.director.sleep(world.dice.below(1_500) + (onCounts === undefined ? 0 : LATE_PAUSE_MS))
        await write(client, load, writing)
      }
    }
    const machines = createMachines(cluster, topologies, onCounts !== undefined)
    await Promise.all([writeLive(), ...machines.map(({ disturb }) => disturb())])
    const result = await readResult(world, client, {
      expectedRows,
      maxMs: onCounts === undefined ? MAX_RUN_MS : MAX_LATE_RUN_MS,
      isTable: queryCase.statements.at(-1)?.startsWith('CREATE TABLE') === true,
    })
    onCounts?.(machines.flatMap(({ readMetrics }) => readMetrics()))
    for (const { machine } of machines) machine.end()
    await client.close()
    for (const node of cluster.nodes) node.stop({ checksLeaks: false })
    await cluster.eventually(
      'a clean stop ends',
      () => cluster.nodes.find(({ isStopping }) => isStopping)?.host,
    )
    rows = result
  })
  await world.scheduler.runUntil(() => rows !== null)
  return rows ?? []
}

interface CompiledQuery {
  readonly topology: Topology
  readonly mayCache: boolean
}

/** Returns an engine that has the sources and the queries of a case. */
export async function compile(
  { statements, partitionCount, timeIn }: QueryCase,
  properties: Properties = {},
): Promise<KsqlEngine> {
  const engine = new KsqlEngine(new MemoryCluster())
  const sources = TOPICS.map(
    (
      name,
    ) => `CREATE ${name < 't' ? `STREAM ${name} (id STRING` : `TABLE ${name} (id STRING PRIMARY`} KEY, g STRING, v INT, ts BIGINT)
      WITH (KAFKA_TOPIC='${name}', VALUE_FORMAT='JSON', PARTITIONS=${partitionCount}
      ${name === 'a' && timeIn === 'source column' ? ", TIMESTAMP='ts'" : ''})`,
  )
  for (const { statement, text } of [...sources, ...statements].map((sql) => parseStatement(sql)))
    if (isCatalogStatement(statement)) await engine.execute({ statement, text }, properties)
  return engine
}

/** Returns what the statements have said about the limits of their order. */
export function listWarnings({ catalog }: KsqlEngine): string[] {
  return [...catalog.queries.values()].flatMap(({ plan }) =>
    plan === null ? [] : describeOrderLimits(catalog, plan, 'persistent'),
  )
}

/** Returns the record of a row. */
export function toRecord({ topic, id, g, v, ts }: CaseRow, timeIn: QueryCase['timeIn']) {
  return {
    topic,
    key: Buffer.from(id),
    value: g === null ? null : Buffer.from(JSON.stringify({ g, v, ts })),
    timestampMs: topic === 'a' && timeIn !== 'record' ? UPLOAD_MS : ts,
  }
}

function listQueries({ catalog }: KsqlEngine): CompiledQuery[] {
  return [...catalog.queries.values()].flatMap((query) =>
    query.plan === null
      ? []
      : { topology: query.plan.topology, mayCache: query.properties['cache.max.bytes.buffering'] !== 0 },
  )
}

interface Writing extends Pick<QueryCase, 'partitionCount' | 'timeIn'> {
  /** If true, the partitions of the streams have nothing to do with their keys. */
  readonly isScattered: boolean
  /** If true, an aborted transaction with other times comes first. */
  readonly isTransactional: boolean
}

/** Small batches let the size of a fetch matter. */
async function write(client: KafkaClient, rows: readonly CaseRow[], writing: Writing): Promise<void> {
  const sendAll = (producer: Pick<Producer, 'send'>, all: readonly CaseRow[]) =>
    Promise.all(
      all.map((row) =>
        producer.send({
          ...toRecord(row, writing.timeIn),
          ...(writing.isScattered &&
            row.topic < 't' && { partition: Math.abs(row.v) % writing.partitionCount }),
        }),
      ),
    )
  if (!writing.isTransactional) {
    const producer = client.producer({ batchBytes: 600 })
    await sendAll(producer, rows)
    return producer.close()
  }
  const producer = client.transactionalProducer({ batchBytes: 600, transactionalId: 'input' })
  await producer.init()
  await producer.begin()
  await sendAll(
    producer,
    rows.slice(0, 20).map((row) => ({ ...row, ts: row.ts + 900_000 })),
  )
  await producer.abort()
  await producer.begin()
  await sendAll(producer, rows)
  await producer.commit()
  await producer.close()
}

/** A chain runs in one process, as on a server. A transient run, like a push query, does not survive a restart. */
function createMachines(cluster: SimulatedCluster, topologies: readonly CompiledQuery[], isLate: boolean) {
  const { world } = cluster
  const { dice, director, network } = world
  const isTransient = topologies.length === 1 && dice.chance(isLate ? 0.4 : 0.15)
  const hosts = ['app-1', 'app-2'].slice(
    0,
    isTransient || isLate || topologies.length > 1 ? 1 : dice.pick([1, 2, 2]),
  )
  const options = {
    commitIntervalMs: dice.pick([20, 100, 300]),
    isCacheEnabled: dice.chance(0.7),
    sessionTimeoutMs: 1_500,
    replicationFactor: 1,
    stateDirectory: '/state',
    takesFirstRow: isLate,
    ...(isTransient && { transient: {} }),
  } satisfies Partial<RunOptions>
  return hosts.map((host) => {
    for (const broker of cluster.brokers) {
      const maxDelayMs = dice.pick([0, 10, 80])
      network.addFault({
        affects: (from, to) => from === broker.host && to === host,
        delayMs: () => dice.next() * maxDelayMs,
      })
    }
    const disk = new SimulatedDisk()
    let runners: StreamsRunner[] = []
    const machine = new ClientMachine(cluster, host, async ({ client, owner }) => {
      const openConsumer = client.consumer.bind(client)
      const partitionFetchMaxBytes = dice.pick([700, 700, 3_000, 1_000_000])
      client.consumer = (consumerOptions) => openConsumer({ ...consumerOptions, partitionFetchMaxBytes })
      const links = new QueryLinks()
      runners = topologies.map(({ topology, mayCache }, index) =>
        links.join(
          topology,
          (linkOptions) =>
            new StreamsRunner(topology, {
              ...options,
              ...linkOptions,
              // Nothing reads the last query, so a user may turn its cache on.
              isCacheEnabled: options.isCacheEnabled && (mayCache || index === topologies.length - 1),
              client,
              applicationId: `query-${index}`,
              instanceId: host,
              runtime: { clock: owner, random: owner.dice, disk: disk.viewOf(owner) },
              logger: world.loggerOf(owner),
              onStateChange: (_, error) => error && owner.onUncaught(error),
            }),
        ),
      )
      await Promise.all(runners.map((runner) => runner.start()))
      await new Promise(() => {})
    })
    const disturb = async () => {
      await director.sleep(dice.pick([0, 0, 600]))
      machine.start()
      for (let count = isTransient || isLate ? 0 : dice.below(3); count > 0; count -= 1) {
        await director.sleep(dice.spread(150, 2_500))
        if (dice.chance(0.3)) await Promise.all(runners.map((runner) => runner.stop()))
        machine.kill()
        await director.sleep(dice.spread(10, 2_500))
        machine.start()
      }
    }
    return { machine, disturb, readMetrics: () => runners.map((runner) => runner.metrics()) }
  })
}

async function readResult(
  world: World,
  client: KafkaClient,
  {
    expectedRows,
    isTable,
    maxMs,
  }: Pick<Run, 'expectedRows'> & { readonly isTable: boolean; readonly maxMs: number },
): Promise<string[]> {
  const rows = new Map<string | number | undefined, string>()
  const consumer = client.consumer({ isolation: 'readCommitted' })
  const partitions = (await client.metadata({ topics: ['RESULT'] })).topics.get('RESULT')?.partitions ?? []
  consumer.assign(partitions.map(({ partition }) => ({ topic: 'RESULT', partition, offset: 'earliest' })))
  for (let endMs = world.nowMs + maxMs, changedAtMs = world.nowMs; world.nowMs < endMs;) {
    for (const { key, value } of await consumer.poll({ maxWaitMs: 200 })) {
      const id = isTable ? key?.toString('hex') : rows.size
      if (value === null) rows.delete(id)
      else rows.set(id, Object.values(JSON.parse(value.toString())).join())
      changedAtMs = world.nowMs
    }
    if (
      world.nowMs - changedAtMs > AFTERMATH_MS &&
      [...rows.values()].sort().join(' ') === expectedRows.join(' ')
    )
      break
  }
  return [...rows.values()].sort()
}
