/** ksqlDB and Flink through the services. The local cluster's server stands in for ksqlDB, and a fake for Flink's gateway. */
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { basicAuthorization } from '#broker/system/http/http-client'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { ConnectionInput, type ConnectionSecurity, NO_CONNECTION_SECURITY } from '#contract/app/connections'
import type { KsqlEvent, RemoteEngine } from '#contract/kafka/ksql'
import { ConnectionId, LOCAL_CONNECTION_ID } from '#contract/values'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import { type FakeGateway, startFakeGateway } from '../../electron/testing/fake-gateway.ts'
import type { App } from '../../electron/wiring/create-app.ts'

const POLL = { timeout: WAIT_TIMEOUT_MS }
const PASSWORD = `it's "s3cret"`
const loupe = createCommandFixture()
const context = { signal: new AbortController().signal }
let app: App
let gateway: FakeGateway
let open: ConnectionId
let readOnly: ConnectionId
let settings: ConnectionInput

const scriptOf = (text: string, server: RemoteEngine | undefined, connectionId = open) =>
  ({ connectionId, server, text, start: 0, end: text.length, startAt: 'earliest' }) as const
const execute = (...script: Parameters<typeof scriptOf>) =>
  app.services.ksql.execute(scriptOf(...script), context)
const translate = (text: string, targetId = open) =>
  app.services.ksql.translate({ ...scriptOf(text, undefined, LOCAL_CONNECTION_ID), targetId }, context)
const jobs = (server: RemoteEngine, connectionId = open) =>
  app.services.ksql.jobs({ connectionId, server }, context)
const rowsOf = (events: readonly KsqlEvent[]) =>
  events.flatMap((event) => (event.type === 'rows' ? event.rows : []))

async function readActivity() {
  for await (const { entries } of app.services.activity.watch(
    { connectionId: null, search: '', show: 'all', sinceMs: null },
    context,
  ))
    return JSON.stringify(entries)
  return ''
}

async function read(
  script: Parameters<App['services']['ksql']['read']>[0],
  isEnough: (events: KsqlEvent[]) => boolean = () => false,
) {
  const events: KsqlEvent[] = []
  for await (const event of app.services.ksql.read(script, context))
    if (events.push(event) && isEnough(events)) break
  return events
}

async function save(
  name: string,
  security: Partial<ConnectionSecurity>,
  guard: 'open' | 'readOnly' = 'open',
) {
  const input = { ...settings, name, guard, security: { ...settings.security, ...security } }
  return ConnectionId.parse((await app.services.connections.save(input, context)).id)
}

beforeAll(async () => {
  app = await loupe.startApp()
  await app.startLocalCluster()
  gateway = await startFakeGateway(basicAuthorization('flink', 'gateway-password'))
  const [{ bootstrapServers } = {}] = await app.services.connections.list({}, context)
  const { ksql: ksqlDbUrl } = await app.services.localCluster.status({}, context)
  const security = { ...NO_CONNECTION_SECURITY, ksqlDbUrl, flinkUrl: gateway.url, flinkUsername: 'flink' }
  const secrets = { flinkPassword: 'gateway-password', password: PASSWORD }
  settings = ConnectionInput.parse({
    name: 'x',
    bootstrapServers,
    color: 1,
    environment: 'staging',
    guard: 'open',
    security,
    secrets,
  })
  open = await save('open', {})
  readOnly = await save('read-only', {}, 'readOnly')
  const { messages } = await execute(
    `DEFINE topic = 'sales';
    CREATE STREAM sales (shop STRING KEY, \`netPrice\` DECIMAL(20, 2), id BIGINT) WITH (KAFKA_TOPIC = '\${topic}', VALUE_FORMAT = 'JSON', PARTITIONS = 1);
    CREATE TABLE totals AS SELECT shop, SUM(\`netPrice\`) AS total FROM sales GROUP BY shop;
    INSERT INTO sales VALUES ('a', 12345678901234567.89, 9007199254740993);
    INSERT INTO sales VALUES ('a', 0.01, 2);`,
    'ksqlDb',
  )
  expect(messages).toHaveLength(4)
})
afterAll(async () => {
  await app.dispose()
  gateway.stop()
  loupe.remove()
})

it('tests both engines, and stores their passwords encrypted', async () => {
  const test = async (input: ConnectionInput) => {
    const lines = []
    for await (const { step, detail } of app.services.connections.test(input, context))
      lines.push(`${step}: ${detail}`)
    return lines.slice(-2).join('\n')
  }
  expect(await test(settings)).toMatch(/^ksqlDb: Version .*\nflink: Apache Flink 2.2.1$/)
  const security = { ...settings.security, ksqlDbUrl: gateway.url, flinkUrl: settings.security.ksqlDbUrl }
  expect(await test({ ...settings, security })).toMatch(/HTTP 401.*password.*\n.*Check the URL/)
  for (const file of ['connections.json', 'secrets.json'])
    expect(fs.readFileSync(path.join(loupe.dataDirectory, file), 'utf8')).not.toContain('gateway-password')
})

it.each(['ksqlDb', 'flink'] as const)(
  'sends no change to %s on a read-only connection, or as a read',
  async (server) => {
    const text = "SHOW TABLES; INSERT INTO sales VALUES ('x', 1, 1)"
    await expect(execute(text, server, readOnly)).rejects.toMatchObject({ code: 'read-only' })
    expect(await read(scriptOf(text, server, readOnly))).toMatchObject([{ type: 'problem', start: 13 }])
    expect(gateway.statements).toEqual([])
  },
)

describe('ksqlDB', () => {
  it('shows exact values, and replaces the rows of a table', async () => {
    const pull = await read(scriptOf('SELECT * FROM sales LIMIT 1', 'ksqlDb', readOnly))
    expect(rowsOf(pull)).toMatchObject([{ cells: ['a', '12345678901234567.89', '9007199254740993'] }])
    const keysOf = async (query: string, count: number) =>
      rowsOf(
        await read(
          scriptOf(`${query} EMIT CHANGES`, 'ksqlDb'),
          (events) =>
            rowsOf(events)
              .at(-1)
              ?.cells.includes(count === 2 ? '2' : '12345678901234567.90') === true,
        ),
      ).map(({ key }) => key)
    expect([...new Set(await keysOf('SELECT COUNT(*), s.shop FROM sales s GROUP BY shop', 2))]).toEqual([
      expect.stringMatching(/^0 ./),
    ])
    expect(await keysOf('SELECT * FROM totals', 1)).not.toContain('')
    expect(await keysOf('SELECT id FROM sales', 2)).toEqual(['', ''])
    await expect.poll(async () => (await jobs('ksqlDb')).length, POLL).toBe(1)
  })

  it('lists sources, answers SHOW and DESCRIBE, and names a mistake', async () => {
    const { sources } = await app.services.ksql.catalog({ connectionId: open, server: 'ksqlDb' }, context)
    expect(sources.find(({ name }) => name === 'TOTALS')?.columns).toEqual([
      { name: 'SHOP', type: 'STRING', isKey: true },
      { name: 'TOTAL', type: 'DECIMAL(20, 2)', isKey: false },
    ])
    const cells = rowsOf(await read(scriptOf('SHOW TABLES; DESCRIBE totals', 'ksqlDb'))).map((row) =>
      row.cells.join(),
    )
    expect(cells).toEqual([expect.stringContaining('TOTALS'), 'SHOP,STRING,key', 'TOTAL,DECIMAL(20, 2),'])
    expect(await read(scriptOf('SELECT nothing FROM sales EMIT CHANGES', 'ksqlDb'))).toMatchObject([
      { message: expect.stringContaining('NOTHING') },
    ])
  })
})

describe('Run on Flink', () => {
  it('writes the tables of a running query, and warns that two queries would write its topic', async () => {
    const { queries } = await app.services.ksql.catalog({ connectionId: LOCAL_CONNECTION_ID }, context)
    const { sql, warnings } = await translate(queries[0]?.sql ?? '')
    expect(sql).toMatch(
      /`netPrice` DECIMAL\(20, 2\).*'upsert-kafka',\s+'topic' = 'TOTALS'.*INSERT INTO `TOTALS`.*GROUP BY `SHOP`;$/s,
    )
    expect(warnings).toEqual([expect.stringContaining('writes the topic TOTALS too')])
  })

  it('names each construct that it cannot translate, with its place', async () => {
    const text =
      'SELECT shop, TOPK(id, 2), MAX(LEN(MASK(shop))) FROM sales WINDOW HOPPING (SIZE 5 SECONDS, ADVANCE BY 2 SECONDS) GROUP BY shop EMIT CHANGES'
    const { sql, problems } = await translate(text)
    expect([sql, ...problems.map(({ start, end }) => text.slice(start, end))]).toEqual([
      null,
      'MASK(shop)',
      expect.stringContaining('HOPPING'),
      'TOPK(id, 2)',
    ])
  })

  it('says how windows and late records differ', async () => {
    const { differences } = await translate(
      'SELECT shop, COUNT(*) FROM sales WINDOW TUMBLING (SIZE 1 MINUTE) GROUP BY shop EMIT CHANGES',
    )
    expect(differences.join()).toMatch(/watermark.* 5 s .*late.*24 hours/)
  })

  it('sends the password to the gateway, and shows it nowhere', async () => {
    const id = await save('secured', { protocol: 'SASL_PLAINTEXT', username: 'ada' })
    const sql = (await translate('CREATE STREAM copy AS SELECT * FROM sales', id)).sql ?? ''
    expect(await execute(sql, 'flink', id)).toEqual({
      messages: [expect.stringContaining('job1')],
      problem: null,
    })
    expect(gateway.statements.join()).toContain(String.raw`username="ada" password="it''s \"s3cret\"";'`)
    const tables = sql.replace(/INSERT INTO.*/s, '')
    const shown = [
      sql,
      await read(scriptOf(`${tables} SHOW CREATE TABLE copy`, 'flink', id)),
      await execute(sql.replace("'kafka'", "'wrong'"), 'flink', id),
      await execute(
        "INSERT INTO wrong SELECT 1; CREATE TABLE t (a INT) WITH ('password' = 's3cret')",
        'flink',
      ),
    ]
    await expect.poll(readActivity, POLL).toContain('Cannot run INSERT')
    expect(JSON.stringify(shown)).toContain('••••')
    expect(JSON.stringify([shown, await readActivity()])).not.toContain('s3cret')
    const elsewhere = await execute(
      sql.replaceAll(settings.bootstrapServers, 'other.example.org:9092'),
      'flink',
      id,
    )
    expect(elsewhere.problem?.message).toContain("the connection's addresses")
  })
})

describe('Flink', () => {
  it('repeats the definitions before the range, masks the rows, and closes its session', async () => {
    await app.services.settings.update(
      { isMasking: true, maskingRules: { fields: ['email'], patterns: [] } },
      context,
    )
    const text = 'CREATE TABLE t (a INT); INSERT INTO t SELECT 1; SELECT * FROM t;'
    const events = await read(
      { ...scriptOf(text, 'flink', readOnly), start: text.indexOf('SELECT *') },
      (all) => all.length === 2,
    )
    expect(rowsOf(events).map(({ key, cells }) => [key, ...cells].join())).toEqual([
      '0 0,••••,1',
      '0 0,••••,2',
    ])
    expect(gateway.statements.slice(-2)).toEqual(['CREATE TABLE t (a INT)', 'SELECT * FROM t'])
    expect(gateway.sessions.size).toBe(0)
  })

  it('shows only the cause of a long stack trace', async () => {
    expect(await read(scriptOf('SELECT wrong', 'flink'))).toMatchObject([
      { message: 'Cannot run SELECT wrong.' },
    ])
  })

  it('stops the job of a query whose session has expired, and lists jobs in a new session', async () => {
    await jobs('flink')
    const events = await read(
      scriptOf('SELECT 1', 'flink'),
      ({ length }) => (length === 2 && gateway.sessions.clear()) || false,
    )
    expect(events.at(-1)).toMatchObject({ type: 'problem', message: expect.stringContaining('expired') })
    expect((await jobs('flink')).find(({ id }) => id === 'query')).toMatchObject({
      state: 'CANCELED',
      stopStatement: null,
    })
  })

  it('says that a job may still run when the gateway goes down', async () => {
    const events = await read(
      scriptOf('SELECT 1', 'flink'),
      ({ length }) => (length === 2 && gateway.stop()) || false,
    )
    expect(events.at(-1)).toMatchObject({
      message: expect.stringMatching(/query may still run.*cannot be reached/),
    })
    await expect.poll(readActivity, POLL).toContain('Stop Flink job')
    await expect(jobs('flink')).rejects.toMatchObject({ code: 'not-connected' })
  })
})
