/**
 * Generated tables change their columns, names and topics while they are copied to another kind of database. The test
 * takes each snapshot that a warning offers. Then the copy must equal the source, or a warning must explain how it differs.
 */
import path from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { SeededRandom } from '../../../base/random.ts'
import { listSeeds } from '../../../testing/case-counts.ts'
import { skipUnless } from '../../../testing/requirements.ts'
import type { Config } from '../settings.ts'
import { type ConnectFixture, openConnectFixture, SOON } from '../testing/connect-fixture.ts'
import { pick } from '../testing/workloads/dialect.ts'
import {
  CHANGE_STEPS,
  type ChangingTable,
  generateChanges,
  type ValueKind,
} from '../testing/workloads/generate-changes.ts'
import { WORKLOAD_SERVERS, type WorkloadServer } from '../testing/workloads/workload-servers.ts'

/** The seeds of a round share their databases, converter, connectors and disturbances. */
const ROUND_SEEDS = 15
const SEEDS = listSeeds(2 * ROUND_SEEDS)
const PAIRS = [
  'PostgreSQL MariaDB',
  'MariaDB PostgreSQL',
  'MySQL SQLite',
  'PostgreSQL MySQL',
  'PostgreSQL SQLite',
  'MySQL PostgreSQL',
  'MariaDB MySQL',
]
const CONVERTERS = ['JsonConverter', 'AvroConverter', 'ProtobufConverter', 'JsonSchemaConverter']
/** Snapshots run one after the other, and the last ones of a round can take over a minute. */
const PATIENT = { timeout: SOON.timeout * 6, interval: 1_000 }
/** After these, a copy can also lack rows. After other warnings, it can only have rows that the source no longer has. */
const LOSS_WARNING = /deleted and created again|has several partitions/

type Database = Pick<WorkloadServer, 'run' | 'jdbcUrl' | 'createSpace'>

let connect: ConnectFixture
const servers = new Map<string, WorkloadServer>()

beforeAll(async () => {
  connect = await openConnectFixture()
  // A widened column is no compatible change.
  await fetch(`${connect.cluster.schemaRegistry}/config`, {
    method: 'PUT',
    headers: { 'content-type': 'application/json' },
    body: '{"compatibility":"NONE"}',
  })
})
afterAll(async () => {
  await connect.close()
  for (const server of servers.values()) await server.stop()
})

for (const round of new Set(SEEDS.map(toRound))) {
  const [from = '', to = ''] = PAIRS[round % PAIRS.length]?.split(' ') ?? []
  const skipReason = WORKLOAD_SERVERS.find(
    (each) => [from, to].includes(each.name) && each.skipReason,
  )?.skipReason
  it(`copies ${from} to ${to} in the round from seed ${round * ROUND_SEEDS + 1}`, {
    ...skipUnless(!skipReason, skipReason ?? ''),
    timeout: PATIENT.timeout * 4,
  }, async ({ onTestFinished }) => {
    const random = new SeededRandom(round)
    const [source, target] = [await openServer(from), to === 'SQLite' ? openSqlite() : await openServer(to)]
    const space = `s${round}`
    const tables = SEEDS.filter((seed) => toRound(seed) === round).flatMap((seed) =>
      [false, true].map((isPolled) => generateChanges(seed, { isPostgres: from === 'PostgreSQL', isPolled })),
    )
    const collation = from === 'MySQL' ? 'utf8mb4_0900_bin' : 'utf8mb4_nopad_bin'
    const run = (statements: readonly string[]) =>
      source.run(
        space,
        statements.map((sql) => sql.replace('EXACT_COLLATION', collation)),
      )
    const configs = describeConnectors({ source, target, round })
    const names = Object.keys(configs).map((role) => role + round)
    const capture = `capture${round}`
    onTestFinished(async () => {
      await Promise.all(names.map((name) => connect.call(`DELETE /connectors/${name}`)))
      await connect.call('POST /loupe/release', { config: configs.capture })
    })
    await Promise.all([source.createSpace(space), target.createSpace(`${space}_copy`)])
    await run(['CREATE TABLE c_marks (k int PRIMARY KEY)', ...tables.flatMap(({ setup }) => setup)])
    for (const [role, config] of Object.entries(configs)) await connect.put(role + round, config)

    const readFailures = async () => (await readTasks(round)).flatMap(({ failure }) => failure?.message ?? [])
    const resumeAll = () => Promise.all(names.map((name) => connect.call(`PUT /connectors/${name}/resume`)))
    const passMark = async (mark: number) => {
      await resumeAll()
      await run([`INSERT INTO c_marks VALUES (${mark})`])
      const readMark = () =>
        target.run(`${space}_copy`, [`SELECT 1 FROM c_marks WHERE k = ${mark}`]).catch((error: unknown) => {
          if (/does not exist|doesn't exist|no such table/.test(String(error))) return [] // the sink creates the table
          throw error
        })
      await expect
        .poll(async () => ((await readMark()).length > 0 ? 'passed' : readFailures()), {
          ...PATIENT,
          interval: 200,
        })
        .toBe('passed')
    }
    const disturbances = [
      () => connect.call(`PUT /connectors/${pick(random, names)}/pause`),
      () => connect.call(`POST /connectors/${capture}/tasks/0/restart`),
      () =>
        connect.put(`apply${round}`, {
          ...configs.apply,
          'tasks.max': String(1 + random.below(2)),
          'batch.size': '7',
        }),
      () => source.dropConnections(),
    ]
    await passMark(-1)
    for (let step = 0; step < CHANGE_STEPS; step += 1) {
      await run(tables.flatMap(({ steps }) => steps[step]?.statements ?? []))
      for (const name of tables.flatMap(({ steps }) => steps[step]?.recreatesTopicOf ?? []))
        await recreateTopic(`${space}.${space}.${name}`)
      if (step === 3)
        await connect.put(capture, { ...configs.capture, 'table.include.list': `${space}[.][cl].*` })
      if (step % 3 === 1) await pick(random, disturbances)()
      if (step % 3 !== 2) continue
      await passMark(step)
      // These snapshots meet the next changes.
      await takeOfferedSnapshots(round)
    }
    await passMark(CHANGE_STEPS)

    const findProblems = async () => {
      const problems = [...(await readFailures()), ...(await takeOfferedSnapshots(round))]
      const warnings = (await readTasks(round))
        .flatMap((task) => task.warnings)
        .filter((text) => !text.includes('On Java'))
      for (const table of problems.length > 0 ? [] : tables) {
        const rows = await readRows(source, { space, table })
        const copiedRows = await readRows(target, { space: `${space}_copy`, table })
        const ownWarnings = warnings.filter((text) => new RegExp(`\\b${table.name}\\b`).test(text))
        const lacking = rows.filter((row) => !copiedRows.includes(row))
        const extra = copiedRows.filter((row) => !rows.includes(row))
        if (ownWarnings.some((text) => LOSS_WARNING.test(text))) continue
        if (lacking.length > 0 || (extra.length > 0 && ownWarnings.length === 0))
          problems.push(
            `${table.name} lacks ${lacking.join()} and has ${extra.join()}. ${ownWarnings.join(' ')}`,
          )
      }
      return problems
    }
    await expect.poll(findProblems, PATIENT).toEqual([])
  })
}

function toRound(seed: number): number {
  return Math.floor((seed - 1) / ROUND_SEEDS)
}

async function openServer(name: string): Promise<WorkloadServer> {
  const server = servers.get(name) ?? (await WORKLOAD_SERVERS.find((each) => each.name === name)?.start())
  if (server === undefined) throw new RangeError(`There is no server ${name}.`)
  servers.set(name, server)
  return server
}

function openSqlite(): Database {
  const fileOf = (space: string) => path.join(connect.folder, `${space}.db`)
  return {
    createSpace: async () => {},
    jdbcUrl: (space) => `jdbc:sqlite:${fileOf(space)}`,
    run: async (space, [sql = '']) => {
      const database = new DatabaseSync(fileOf(space), { timeout: SOON.timeout })
      try {
        return database.prepare(sql).all().map(Object.values)
      } finally {
        database.close()
      }
    },
  }
}

function describeConnectors({
  source,
  target,
  round,
}: {
  source: WorkloadServer
  target: Database
  round: number
}) {
  const space = `s${round}`
  const converter = CONVERTERS[round % CONVERTERS.length] ?? ''
  const shared = {
    'key.converter': converter,
    'value.converter': converter,
    'value.converter.replace.null.with.default': 'false',
    'errors.retry.delay.max.ms': '1000',
  }
  const partitionCount = round % 3 === 1 ? '3' : '1'
  const sources = { ...shared, 'topic.creation.default.partitions': partitionCount }
  const sinks = { ...shared, 'connection.url': target.jdbcUrl(`${space}_copy`), 'insert.mode': 'upsert' }
  return {
    capture: {
      ...sources,
      ...source.captureConfig(space, round),
      'topic.prefix': space,
      'incremental.snapshot.chunk.size': '3',
      'snapshot.locking.mode': round % 2 === 0 ? 'none' : '',
      'exactly.once.support': round % 5 === 3 ? 'required' : 'requested',
    },
    apply: {
      ...sinks,
      'connector.class': 'io.debezium.connector.jdbc.JdbcSinkConnector',
      'tasks.max': partitionCount === '1' ? '1' : '2',
      'topics.regex': `${space}[.].*`,
      'collection.name.format': '${source.table}',
      'primary.key.mode': 'record_key',
      'schema.evolution': 'basic',
      'delete.enabled': 'true',
      'truncate.enabled': 'true',
    },
    poll: {
      ...sources,
      'connector.class': 'io.confluent.connect.jdbc.JdbcSourceConnector',
      'connection.url': source.jdbcUrl(space),
      'table.include.list': `(.*\\.)?${space}\\.p.*`,
      mode: 'incrementing',
      'incrementing.column.name': 'n',
      'poll.interval.ms': '1000',
      transforms: 'key',
      'transforms.key.type': 'ValueToKey',
      'transforms.key.fields': 'k',
    },
    store: {
      ...sinks,
      'connector.class': 'io.confluent.connect.jdbc.JdbcSinkConnector',
      'topics.regex': `p(${SEEDS.filter((seed) => toRound(seed) === round).join('|')})_`,
      'pk.mode': 'record_key',
      'auto.create': 'true',
      'auto.evolve': 'true',
    },
  } satisfies Record<string, Config>
}

async function readTasks(round: number) {
  const tasks: { connector: string; warnings: string[]; failure: { message: string } | null }[] = (
    await connect.call('GET /loupe/tasks')
  ).body
  return tasks.filter(({ connector }) => connector.replace(/\D+/, '') === String(round))
}

/** Returns the tables whose snapshot is not done. */
async function takeOfferedSnapshots(round: number): Promise<string[]> {
  const route = `/connectors/capture${round}/snapshots`
  const pending: string[] = (await connect.call(`GET ${route}`)).body.tables
  const offered = (await readTasks(round))
    .flatMap(({ warnings }) => warnings)
    .flatMap((text) => /take a snapshot of (.+)\.$/.exec(text)?.[1] ?? [])
  // A table can be gone by now, so each has its own request.
  for (const table of new Set(offered))
    if (!pending.includes(table)) await connect.call(`POST ${route}`, { tables: [table] })
  return [...pending, ...offered]
}

async function recreateTopic(name: string): Promise<void> {
  const { admin } = connect.client
  const [deletion] = await admin.deleteTopics([name])
  if (deletion?.error === null) await admin.createTopics([{ name, partitionCount: 1, replicationFactor: 1 }])
}

/** The database makes the texts. A table or column that no record has reached yet does not exist. */
async function readRows(
  database: Database,
  { space, table }: { space: string; table: ChangingTable },
): Promise<string[]> {
  const isSqlite = !('dialect' in database)
  const listing = isSqlite
    ? `SELECT name FROM pragma_table_info('${table.name}')`
    : `SELECT column_name FROM information_schema.columns WHERE table_schema = '${space}' AND table_name = '${table.name}'`
  const existing = (await database.run(space, [listing])).map(String)
  if (existing.length === 0) return []
  const isMysql = database.jdbcUrl(space).startsWith('jdbc:m')
  const columns = table.columns.map(({ name }) => {
    const value = existing.includes(name) ? name : 'NULL'
    const text = `CAST(${value} AS ${isMysql ? 'char' : 'text'})`
    // SQLite's text of a real can have 17 digits, which is not the shortest one.
    return `${isSqlite ? `iif(typeof(${value}) = 'real', ${value}, ${text})` : text} AS ${name}`
  })
  const rows = await database.run(space, [`SELECT ${columns.join(', ')} FROM ${table.name}`])
  return rows.map((row) =>
    JSON.stringify(table.columns.map(({ kind }, index) => normalize(row[index], kind))),
  )
}

function normalize(value: unknown, kind: ValueKind): unknown {
  const text = typeof value === 'number' ? String(value) : value
  if (typeof text !== 'string' || kind === 'text') return text
  return text
    .replace(/(\.\d*?)0+$/, '$1')
    .replace(/\.$/, '')
    .replace(' 00:00:00', '')
}
