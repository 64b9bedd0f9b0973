/** A Java worker takes over the connectors of a killed Loupe worker, and gives them back, while their sources grow. */
import fs from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { KafkaClient } from '#broker/client'
import {
  POSTGRES_BIN,
  type PostgresServer,
  startPostgres,
} from '../../../broker/ecosystem/connect/testing/postgres-server.ts'
import { CheckFailure, expectEqual, expectText } from '../checks.ts'
import { withLoupeClient } from '../kafka-tools/tool.ts'
import type { Program, RunContext } from '../program.ts'
import { type StartedWorker, startJavaWorker, startLoupeWorker } from './connect-workers.ts'

const PROPERTIES = {
  'exactly.once.source.support': 'enabled',
  'key.converter.schemas.enable': 'false',
  'value.converter.schemas.enable': 'false',
}
/**
 * Each table has its own connector. When Loupe is killed, the offset of `idle` is the end of the snapshot, that of
 * `steady` is between small transactions, and the others are inside one large INSERT or COPY.
 */
const TABLES = ['idle', 'steady', 'inserted', 'copied'] as const
const LARGE_TABLES = ['inserted', 'copied'] as const
const SNAPSHOT_ROWS = 100
const LARGE_TRANSACTION_ROWS = 60_000
const WRITE_INTERVAL_MS = 100

type Source = (typeof TABLES)[number] | 'lines'

export const takeoverProgram: Program = {
  name: 'Connect takeover',
  toolchain: 'debezium',
  otherToolchains: ['java'],
  package: 'debezium',
  checksDescription:
    'a Java worker continues the file source and PostgreSQL change capture of a killed Loupe worker, and Loupe continues after it: no record is lost or repeated, and the second worker is refused',
  timeoutMs: 300_000,
  skipReason: () => (POSTGRES_BIN === null ? 'PostgreSQL is not installed' : null),
  run: async (run) => {
    const postgres = await startPostgres()
    await withLoupeClient(run, (client) => takeOver(run, { postgres, client })).finally(() => postgres.stop())
  },
}

async function takeOver(
  run: RunContext,
  { postgres, client }: { postgres: PostgresServer; client: KafkaClient },
) {
  const sources = new Sources(postgres, client, path.join(run.folder, 'lines.txt'))
  const loupe = await startLoupeWorker(run, PROPERTIES)
  await loupe.waitUntilHealthy()
  await sources.createConnectors(loupe)
  await sources.waitForRecords(loupe)

  const refusedWorker = await startJavaWorker(run, PROPERTIES)
  await sources.growWhile(() => refusedWorker.whenExited)
  expectText(refusedWorker.stderr(), 'InconsistentGroupProtocolException')

  for (const table of LARGE_TABLES) await loupe.call(`PUT /connectors/${table}/pause`)
  await sources.add('inserted', LARGE_TRANSACTION_ROWS)
  await sources.add('copied', LARGE_TRANSACTION_ROWS)
  const java = await sources.growWhile(async () => {
    await Promise.all(LARGE_TABLES.map((table) => loupe.call(`PUT /connectors/${table}/resume`)))
    for (const table of LARGE_TABLES)
      await loupe.waitUntil(async () =>
        (await loupe.call(`GET /connectors/${table}/offsets`)).includes('INSERT'),
      )
    await loupe.stop('SIGKILL')
    for (const table of LARGE_TABLES)
      expectEqual(`${table} was interrupted`, await sources.isComplete(table), false)
    // A Java worker exits if it starts before the session of the killed worker has expired.
    while ((await client.admin.describeGroups(['connect-cluster']))[0]?.members.length !== 0)
      await sleep(WRITE_INTERVAL_MS)
    const worker = await startJavaWorker(run, PROPERTIES)
    await worker.waitUntilHealthy()
    return worker
  })
  await sources.addToAll()
  await sources.waitForRecords(java)

  const refusedLoupe = await startLoupeWorker(run, PROPERTIES)
  await refusedLoupe.waitUntilHealthy()
  expectEqual(
    'a change while Java runs',
    (await refusedLoupe.send('PUT /connectors/lines/pause')).status,
    409,
  )
  await refusedLoupe.stop()

  await sources.growWhile(() => java.stop())
  const lastWorker = await startLoupeWorker(run, PROPERTIES)
  await lastWorker.waitUntilHealthy()
  await sources.addToAll()
  await sources.waitForRecords(lastWorker)
}

/** The file and the tables contain the numbers 1, 2, 3 and so on. So must their topics. */
class Sources {
  readonly #postgres: PostgresServer
  readonly #file: string
  readonly #writtenCounts = new Map<Source, number>()
  readonly #readCounts = new Map<Source, number>()
  readonly #readers
  #problem: string | null = null

  constructor(postgres: PostgresServer, client: KafkaClient, file: string) {
    this.#postgres = postgres
    this.#file = file
    const openReader = (source: Source) =>
      client.compactedTopicReader({
        topic: source === 'lines' ? source : `${source}.public.${source}`,
        isFollowing: false,
        onRecord: ({ value }) => {
          const event = JSON.parse(String(value))
          const number = source === 'lines' ? Number.parseInt(event, 10) : event.after.id
          const expected = (this.#readCounts.get(source) ?? 0) + 1
          if (number !== expected) this.#problem ??= `${source}: record ${expected} has the number ${number}`
          this.#readCounts.set(source, expected)
        },
      })
    this.#readers = new Map([...TABLES, 'lines' as const].map((source) => [source, openReader(source)]))
  }

  async createConnectors(worker: StartedWorker): Promise<void> {
    await this.add('lines', SNAPSHOT_ROWS)
    await worker.call('PUT /connectors/lines/config', {
      'connector.class': 'FileStreamSource',
      file: this.#file,
      topic: 'lines',
    })
    for (const table of TABLES) {
      await this.#postgres.query(`CREATE TABLE ${table} (id int PRIMARY KEY)`)
      await this.add(table, SNAPSHOT_ROWS)
      await worker.call(`PUT /connectors/${table}/config`, {
        ...this.#postgres.captureConfig('postgres'),
        'topic.prefix': table,
        'slot.name': table,
        'publication.name': table,
        'publication.autocreate.mode': 'filtered',
        'table.include.list': `public.${table}`,
      })
    }
  }

  async add(source: Source, count: number): Promise<void> {
    const first = (this.#writtenCounts.get(source) ?? 0) + 1
    const last = first + count - 1
    this.#writtenCounts.set(source, last)
    if (source === 'lines')
      fs.appendFileSync(
        this.#file,
        Array.from({ length: count }, (_, index) => `${first + index} line\n`).join(''),
      )
    else if (source === 'copied')
      await this.#postgres.query(`COPY copied FROM PROGRAM 'seq ${first} ${last}'`)
    else await this.#postgres.query(`INSERT INTO ${source} SELECT generate_series(${first}, ${last})`)
  }

  async addToAll(): Promise<void> {
    for (const source of this.#readers.keys()) await this.add(source, 3)
  }

  /** Adds to the file and to `steady` until `action` ends. */
  async growWhile<Result>(action: () => Promise<Result>): Promise<Result> {
    const end = new AbortController()
    const grow = async () => {
      while (!end.signal.aborted)
        await Promise.all([this.add('lines', 3), this.add('steady', 3), sleep(WRITE_INTERVAL_MS)])
    }
    const [result] = await Promise.all([action().finally(() => end.abort()), grow()])
    return result
  }

  /** @throws CheckFailure if a record is missing or repeated. */
  async isComplete(source: Source): Promise<boolean> {
    await this.#readers.get(source)?.catchUp()
    if (this.#problem !== null) throw new CheckFailure(this.#problem)
    return this.#readCounts.get(source) === this.#writtenCounts.get(source)
  }

  async waitForRecords(worker: StartedWorker): Promise<void> {
    for (const source of this.#readers.keys())
      await worker.waitUntil(async () => {
        const { text } = await worker.send(`GET /connectors/${source}/status`)
        if (text.includes('FAILED')) throw new CheckFailure(text.slice(0, 1_000))
        return this.isComplete(source)
      })
  }
}
