/**
 * Tables are altered at random while they are captured, and some leave the list for a time. What their events add up to must
 * equal a new snapshot, or a warning must name the table. After the offered snapshots, only a lasting warning excuses more rows.
 */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { fieldsOf } from '../../../base/index.ts'
import { listSeeds } from '../../../testing/case-counts.ts'
import { skipUnless } from '../../../testing/requirements.ts'
import { type ConnectFixture, openConnectFixture, SOON } from '../testing/connect-fixture.ts'
import { generateAlterations } from '../testing/workloads/generate-alterations.ts'
import { WORKLOAD_SERVERS } from '../testing/workloads/workload-servers.ts'

const KINDS = ['harmless', 'round trip', 'any', 'any', 'any'] as const
const SEEDS = listSeeds(15)
/** Snapshots run one after the other, and on MySQL each waits for a second. */
const PATIENT = { timeout: SOON.timeout + SEEDS.length * 3_000, interval: 300 }
const SETTINGS = {
  'key.converter.schemas.enable': 'false',
  'value.converter.schemas.enable': 'false',
  'value.converter.replace.null.with.default': 'false',
  'decimal.handling.mode': 'string',
  'topic.creation.default.partitions': '1',
  'event.processing.failure.handling.mode': 'warn',
}

let connect: ConnectFixture
beforeAll(async () => {
  connect = await openConnectFixture()
})
afterAll(() => connect.close())

/** The server refuses a generated statement that does not fit its table. A lost connection has no such SQLSTATE. */
function expectRefusedStatement(error: unknown): void {
  const { sqlState, code } = fieldsOf(fieldsOf(error)['cause'] ?? error)
  expect(sqlState ?? code, String(error)).toMatch(/^(?!08|57)[\dH][\dA-Z]{4}$/)
}

for (const { name: product, skipReason, start } of WORKLOAD_SERVERS)
  it(`notices each change of a table in ${product}`, {
    ...skipUnless(skipReason === null, skipReason ?? ''),
    timeout: PATIENT.timeout * 4,
  }, async ({ onTestFinished }) => {
    const server = await start()
    const [space, full] = [product.toLowerCase().slice(0, 2), `full${product}`]
    const isPostgres = product === 'PostgreSQL'
    onTestFinished(async () => {
      for (const name of [space, full]) await connect.call(`DELETE /connectors/${name}`)
      await server.stop()
    })
    const tables = SEEDS.map((seed) =>
      generateAlterations(seed, {
        name: `c${seed % 10 === 5 ? 'x' : ''}${seed}z`,
        isPostgres,
        kind: KINDS[seed % KINDS.length] ?? 'any',
      }),
    )
    const config = { ...server.captureConfig(space, 1), ...SETTINGS, 'topic.prefix': space }
    const route = `/connectors/${space}/snapshots`
    const snapshot = async (names: readonly string[]) => {
      for (const name of names) await connect.call(`POST ${route}`, { tables: [name] })
      await expect
        .poll(
          async () => [(await connect.task(space))?.trace, (await connect.call(`GET ${route}`)).body.tables],
          PATIENT,
        )
        .toEqual([undefined, []])
    }
    // A snapshot waits until the stream has passed a listing of the tables.
    const catchUp = () => snapshot(['c_marks'])
    const runSequence = async (index: number) => {
      for (const sql of tables.flatMap(({ sequences }) => sequences[index] ?? []))
        await server
          .run(space, [...(isPostgres ? [] : [`SET sql_mode = ''`]), sql])
          .catch(expectRefusedStatement)
      await catchUp()
    }
    const waitForStream = (name: string) =>
      expect
        .poll(async () => (await connect.call(`GET /connectors/${name}/offsets`)).text, PATIENT)
        .toMatch(/COMMIT|log_id/)
    const readWarnings = async (): Promise<string[]> =>
      (await connect.call('GET /loupe/tasks')).body
        .find(({ connector }: { connector: string }) => connector === space)
        .warnings.filter((text: string) => !text.includes('On Java'))
    await server.createSpace(space)
    await server.run(space, [
      'CREATE TABLE c_marks (k int PRIMARY KEY)',
      ...tables.flatMap(({ setup }) => setup),
    ])
    await connect.put(space, config)
    await waitForStream(space)
    await runSequence(0)
    await connect.put(space, {
      ...config,
      'table.include.list': `${space}[.]c[^x].*`,
      'column.exclude.list': '.*7z[.]i',
    })
    await runSequence(1)
    await connect.put(space, config)
    await catchUp()
    await connect.put(full, { ...server.captureConfig(space, 2), ...SETTINGS, 'topic.prefix': full })
    await waitForStream(full)

    const compare = async (name: string) => {
      const rows = await readRows(`${full}.${space}.${name}`)
      const toTexts = (list: Row[]) => list.map((row) => toText(row, Object.keys(rows[0] ?? { k: 0 })))
      const [truth, copy] = [toTexts(rows), toTexts(await readRows(`${space}.${space}.${name}`))]
      return {
        lacking: truth.filter((row) => !copy.includes(row)),
        extra: copy.filter((row) => !truth.includes(row)),
      }
    }
    const ownOf = (warnings: string[], name: string) => warnings.filter((text) => text.includes(`.${name}`))
    const warnings = await readWarnings()
    const counts = { seeds: tables.length, different: 0, warned: 0, needless: 0 }
    for (const { name, kind, sequences } of tables) {
      const { lacking, extra } = await compare(name)
      const [isEqual, own] = [lacking.length + extra.length === 0, ownOf(warnings, name)]
      const story = `${name}: ${sequences.flat().join('; ')}`
      if (own.length === 0) expect.soft({ lacking, extra }, story).toEqual({ lacking: [], extra: [] })
      if (kind === 'harmless' && !name.startsWith('cx')) expect.soft(own, story).toEqual([])
      counts.different += Number(!isEqual)
      counts.warned += Number(own.length > 0)
      counts.needless += Number(own.length > 0 && isEqual)
    }
    process.stdout.write(`${product}: ${JSON.stringify(counts)}\n`)
    expect(counts.different).toBeGreaterThan(0)

    await snapshot([
      ...new Set(warnings.flatMap((text) => /take a snapshot of (.+)\.$/.exec(text)?.[1] ?? [])),
    ])
    const lasting = await readWarnings()
    for (const { name, sequences } of tables) {
      const { lacking, extra } = await compare(name)
      const own = ownOf(lasting, name)
      const story = `${name}: ${sequences.flat().join('; ')}`
      if (!own.some((text) => text.includes('does not publish'))) expect.soft(lacking, story).toEqual([])
      // A limit in the manual: a column that explains a rewrite hides a second one.
      const isHidden = story.includes('UNLOGGED') && ownOf(warnings, name).join().includes('changed column')
      if (own.length === 0 && !isHidden) expect.soft(extra, story).toEqual([])
    }
  })

type Row = Record<string, unknown>

/** Applies the events as an upsert does: a column that an event lacks keeps its value. */
async function readRows(topic: string): Promise<Row[]> {
  const rows = new Map<string, Row>()
  for (const record of await connect.read(topic)) {
    const event = JSON.parse(record.value ?? 'null')
    const key = record.key ?? String((event?.after ?? event?.before)?.k)
    if (event?.op === 't') rows.clear()
    else if (event?.after) rows.set(key, { ...rows.get(key), ...event.after })
    else rows.delete(key)
  }
  return [...rows.values()]
}

/** A wider type can show a number with more zeros. */
function toText(row: Row, columns: readonly string[]): string {
  return columns
    .map((name) => `${name}=${JSON.stringify(row[name] ?? null).replace(/(\.\d*?)0+"$/, '$1"')}`)
    .join(' ')
}
