/** Runs the same connectors in Loupe and on Java, and judges each pair by the table of differences. */
import fs from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { withSettings } from '#logic/connect/connector-secrets'
import { checkConfig, toPortableConfig } from '../../../../broker/ecosystem/connect/checks/check-config.ts'
import {
  JAVA_DIFFERENCES,
  type JavaDifference,
} from '../../../../broker/ecosystem/connect/checks/java-differences.ts'
import { type Config, splitList } from '../../../../broker/ecosystem/connect/settings.ts'
import type { WorkloadServer } from '../../../../broker/ecosystem/connect/testing/workloads/workload-servers.ts'
import { scaleTimeout } from '../../../../broker/testing/time-limits.ts'
import { CheckFailure } from '../../checks.ts'
import { compareOutputs, type Output } from './compare-records.ts'
import { describeShop, SPACE, TABLES } from './shop-tables.ts'
import { SIDES, type Side, type WorkerPair } from './worker-pair.ts'

const POLL_INTERVAL_MS = 250
const WAIT_TIMEOUT_MS = scaleTimeout(60_000)
/** A warning that sums up several records comes a second after them, and the end of a transaction after its last row. */
const SETTLE_MS = 1_500

/** Java cannot do what Loupe does, so these fixes also change the records in Loupe. */
const CHANGING_FIXES = ['unwrappedNull', 'keptNull', 'outboxDefaults']

/** One config. Loupe runs it as it is, except for those fixes. */
export interface Pipeline {
  readonly name: string
  readonly config: Config
  /** If true, Java runs what Export writes. Otherwise it gets only what it needs to start. */
  readonly isExported: boolean
}

/** `named`: the records differ, and Loupe says so. `refused`: both sides refuse the config, or fail. `no judge`: only Loupe has a class. */
export interface Verdict {
  readonly name: string
  readonly outcome: 'equal' | 'named' | 'refused' | 'needs Java' | 'no judge' | 'unexplained'
  readonly recordCount: number
  readonly details: string
}

type Failures = Record<Side, string | null>

let runCount = 0

/** Runs change capture for all pipelines at the same time, on new tables. */
export async function compareCaptures(
  { pair, server, hasOddData }: { pair: WorkerPair; server: WorkloadServer; hasOddData: boolean },
  pipelines: readonly Pipeline[],
): Promise<Verdict[]> {
  const isMysql = server.jdbcUrl(SPACE).startsWith('jdbc:m')
  const shop = describeShop(isMysql, hasOddData)
  const query = async (sql: string) => (await server.run(SPACE, [sql])).map((row) => row.map(String))
  await server.createSpace(SPACE)
  await server.run(SPACE, shop.setup)
  // Connectors that start together would race for it.
  if (!isMysql)
    await server.run(SPACE, [
      'DROP PUBLICATION IF EXISTS dbz_publication',
      'CREATE PUBLICATION dbz_publication FOR ALL TABLES',
    ])
  const [[firstThread = '0'] = []] = isMysql ? await query('SELECT connection_id()') : []
  const runs = await startAll(pair, pipelines, (config, { id, name }) => ({
    'topic.prefix': config['database.server.name'] === undefined ? 'shop' : '',
    ...config,
    ...Object.fromEntries(
      Object.entries(server.captureConfig(SPACE, id)).filter(([each]) =>
        /^(connector|plugin|slot|database\.(?!include))/.test(each),
      ),
    ),
    ...(isMysql && {
      'database.include.list': SPACE,
      'database.allowPublicKeyRetrieval': 'true',
      'schema.history.internal.kafka.bootstrap.servers': pair.cluster.bootstrap,
      'schema.history.internal.kafka.topic': `history-${name}`,
    }),
    // Debezium waits for a minute if two connectors have the same name in JMX.
    'custom.metric.tags': `run=${name}`,
    transforms: [...splitList(config['transforms']), 'side'].join(),
    'transforms.side.type': 'org.apache.kafka.connect.transforms.RegexRouter',
    'transforms.side.regex': '(.+)',
    'transforms.side.replacement': `${name}.$1`,
  }))
  await waitFor('all connectors stream', async () => {
    const streams = await query(
      isMysql
        ? `SELECT id FROM information_schema.processlist WHERE command LIKE 'Binlog Dump%' AND id > ${firstThread}`
        : `SELECT pid FROM pg_stat_replication WHERE state = 'streaming'`,
    )
    return streams.length >= (await listLiving(pair, runs)).length
  })
  await server.run(SPACE, shop.changes)
  const positions: number[] = []
  for (const statement of shop.lastChanges) {
    const [row = []] = await query(
      isMysql ? 'SHOW BINARY LOG STATUS' : `SELECT '', pg_current_wal_insert_lsn() - '0/0'`,
    )
    positions.push(Number(row[1]))
    await query(statement)
  }
  await waitFor('all connectors are done', async () => {
    for (const { side, name, config } of await listLiving(pair, runs)) {
      const { offset } = (await pair.call(side, `GET /connectors/${name}/offsets`)).body.offsets?.[0] ?? {}
      // Loupe's connector reads the former names, so its last table can be an earlier one.
      const included =
        config['table.include.list'] ?? (side === 'loupe' ? config['table.whitelist'] : undefined) ?? '.*'
      const index = TABLES.findLastIndex((table) =>
        splitList(included).some((source) => `${SPACE}.${table}`.match(`^(${source})$`)),
      )
      if (!((offset?.lsn ?? offset?.pos) >= (positions[index] ?? 0))) return false
    }
    return true
  })
  const verdicts = await judgeAll(pair, runs, (name) => pair.readOutput(`${name}.`))
  await server.dropSpace(SPACE)
  if (!isMysql)
    await waitFor('the slots are free', async () => {
      await server.run('public', [
        'SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE NOT active',
      ])
      return (await server.run('public', ['SELECT FROM pg_replication_slots'])).length === 0
    })
  return verdicts
}

/** Runs file sinks on good and bad records. Their files and their dead letters are compared. */
export async function compareSinks(pair: WorkerPair, pipelines: readonly Pipeline[]): Promise<Verdict[]> {
  const schema = '{"type":"struct","fields":[{"field":"name","type":"string","optional":true}]}'
  const values = [
    `{"schema":${schema},"payload":{"name":"12"}}`,
    `{"schema":${schema},"payload":{"name":"Ann"}}`,
    '{"name":"7"}',
    'no JSON',
    '[1]',
  ]
  const topic = `input-${runCount}`
  await pair.produce(
    topic,
    values.map((value, index) => ({ key: `k${index}`, value })),
  )
  const fileOf = (name: string) => path.join(pair.folder, `${name}.txt`)
  const runs = await startAll(pair, pipelines, (config, { name }) => ({
    ...config,
    'connector.class': 'org.apache.kafka.connect.file.FileStreamSinkConnector',
    topics: topic,
    file: fileOf(name),
    'errors.deadletterqueue.topic.name': `${name}.dead`,
  }))
  await waitFor('all sinks are done', async () => {
    for (const { side, name } of await listLiving(pair, runs)) {
      const { offset } = (await pair.call(side, `GET /connectors/${name}/offsets`)).body.offsets?.[0] ?? {}
      if (offset?.kafka_offset !== values.length) return false
    }
    return true
  })
  return judgeAll(pair, runs, async (name) => {
    const lines = fs.existsSync(fileOf(name))
      ? fs.readFileSync(fileOf(name), 'utf8').split('\n').slice(0, -1)
      : []
    const output = [
      ...(await pair.readOutput(`${name}.`)),
      ['file', lines.map((value) => ({ key: null, value, headers: [] }))] as const,
    ]
    return new Map(output.filter(([, records]) => records.length > 0))
  })
}

interface Run {
  readonly pipeline: Pipeline
  readonly sides: Record<Side, { readonly name: string; readonly config: Config }>
  readonly failures: Failures
}

async function startAll(
  pair: WorkerPair,
  pipelines: readonly Pipeline[],
  complete: (config: Config, run: { id: number; name: string }) => Config,
): Promise<Run[]> {
  const runs = pipelines.map((pipeline): Run => {
    runCount += 1
    const [loupe, java] = [`loupe-${runCount}`, `java-${runCount}`]
    const { config, fixed } = toPortableConfig(
      complete(pipeline.config, { id: runCount * 2 + 1, name: java }),
      {},
      ({ id }) => pipeline.isExported || ['className', 'requiredSettings', 'formerSnapshotMode'].includes(id),
    )
    return {
      pipeline,
      sides: {
        loupe: {
          name: loupe,
          config: fixed
            .filter(({ id }) => CHANGING_FIXES.includes(id))
            .reduce(
              (own, { fix = {} }) => withSettings(own, fix),
              complete(pipeline.config, { id: runCount * 2, name: loupe }),
            ),
        },
        java: { name: java, config },
      },
      failures: { loupe: null, java: null },
    }
  })
  await pair.waitUntilHealthy()
  await Promise.all(
    SIDES.map(async (side) => {
      for (const { sides, failures } of runs)
        failures[side] = await pair.create(side, sides[side].name, {
          ...sides[side].config,
          name: sides[side].name,
        })
    }),
  )
  return runs
}

/** Notes the failures, and returns the other connectors. */
async function listLiving(pair: WorkerPair, runs: readonly Run[]) {
  for (const { sides, failures } of runs)
    for (const side of SIDES) failures[side] ??= await pair.readFailure(side, sides[side].name)
  return runs.flatMap(({ sides, failures }) =>
    SIDES.flatMap((side) => (failures[side] === null ? { side, ...sides[side] } : [])),
  )
}

async function judgeAll(
  pair: WorkerPair,
  runs: readonly Run[],
  read: (name: string) => Promise<Output>,
): Promise<Verdict[]> {
  await sleep(SETTLE_MS)
  await listLiving(pair, runs)
  const verdicts: Verdict[] = []
  for (const run of runs) {
    const { loupe, java } = run.sides
    const [ours, theirs] = [await read(loupe.name), await read(java.name)]
    const recordCount = [...ours.values()].flat().length
    verdicts.push({
      name: run.pipeline.name,
      recordCount,
      ...judge(run, compareOutputs(ours, theirs), await pair.readWarnings(loupe.name)),
    })
  }
  await Promise.all(
    SIDES.map(async (side) => {
      for (const { sides } of runs) await pair.call(side, `DELETE /connectors/${sides[side].name}`)
    }),
  )
  return verdicts
}

function judge(
  { pipeline, sides, failures }: Run,
  lines: readonly string[],
  warnings: readonly string[],
): Pick<Verdict, 'outcome' | 'details'> {
  const unexplained = (problems: readonly (string | null)[]) => ({
    outcome: 'unexplained' as const,
    details: [JSON.stringify(pipeline), ...problems.slice(0, 6).map((text) => text?.slice(0, 500))].join(
      '\n',
    ),
  })
  if (failures.loupe !== null && failures.java !== null)
    return { outcome: 'refused', details: failures.loupe }
  if (failures.loupe !== null)
    return /Loupe (does not support|has no plugin)|In Loupe/.test(failures.loupe)
      ? { outcome: 'needs Java', details: failures.loupe }
      : unexplained([failures.loupe])
  if (/Class io\.confluent\.\S+ could not be found/.test(failures.java ?? ''))
    return { outcome: 'no judge', details: '' }
  // What remains in the config that Java has run must be what Loupe has told its user.
  const remarks = checkConfig(sides.java.config).filter(
    ({ isAboutJava, level, message }) =>
      isAboutJava && (level === 'advice' || level === 'general' || warnings.includes(message)),
  )
  const causes = Object.entries<JavaDifference>(JAVA_DIFFERENCES).filter(
    ([id, { level, text }]) =>
      remarks.some((remark) => remark.id === id) ||
      (level === 'data' && warnings.some((each) => each.endsWith(text))),
  )
  const problems = failures.java === null ? lines : [`Java: ${failures.java}`]
  const explain = (line: string) =>
    causes.find(([, { matcher, level }]) => matcher?.test(line) ?? level === 'warning')?.[0]
  const rest = problems.filter((line) => explain(line) === undefined)
  if (rest.length > 0) return unexplained(rest)
  return {
    outcome: problems.length === 0 ? 'equal' : 'named',
    details: [...new Set(problems.map(explain))].join(),
  }
}

async function waitFor(description: string, isDone: () => Promise<boolean>): Promise<void> {
  const deadlineMs = performance.now() + WAIT_TIMEOUT_MS
  while (!(await isDone())) {
    if (performance.now() > deadlineMs) throw new CheckFailure(`timed out before ${description}`)
    await sleep(POLL_INTERVAL_MS)
  }
}
