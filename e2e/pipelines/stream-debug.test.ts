/** The query page and dry runs, through the services. */
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { KafkaClient } from '#broker/client'
import { runTestScript } from '#broker/ecosystem/ksql/engine/run-test-script'
import { systemRuntime } from '#broker/system'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { ConnectionInput, NO_CONNECTION_SECURITY } from '#contract/app/connections'
import { SqlRun } from '#contract/kafka/sql'
import type { DryRunItem, DryRunRequest, Field, InputStart } from '#contract/kafka/stream-debug'
import type { DropType } from '#contract/types/query-stages'
import { ConnectionId, LOCAL_CONNECTION_ID } from '#contract/values'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import type { App } from '../../electron/wiring/create-app.ts'

const POLL = { timeout: WAIT_TIMEOUT_MS }
const T0 = Math.floor(Date.now() / 60_000) * 60_000 - 3_600_000
const loupe = createCommandFixture()
const context = { signal: new AbortController().signal }
const local = { connectionId: LOCAL_CONNECTION_ID }
let app: App
let bootstrapServers: string
let client: KafkaClient

const revenue = (grace: number) => `CREATE OR REPLACE TABLE revenue AS
  SELECT c.city, COUNT(*) AS orders, SUM(p.amount) AS total
  FROM payments p JOIN customers c ON p.customer = c.id
  WINDOW TUMBLING (SIZE 1 MINUTE, GRACE PERIOD ${grace} SECONDS)
  WHERE p.amount > 0 GROUP BY c.city;`
const textOf = (fields: readonly Field[] | null | undefined) =>
  fields?.map(({ name, value }) => `${name}=${value}`).join(' ')

async function execute(text: string) {
  const script = { ...local, text, start: 0, end: text.length, startAt: 'earliest' } as const
  expect((await app.services.ksql.execute(script, context)).problem).toBeNull()
}

async function produce(
  topic: string,
  records: readonly (readonly [string, string | null, number, number?])[],
) {
  const producer = client.producer()
  for (const [key, value, second, partition] of records)
    await producer.sendBatch(topic, [
      {
        key: Buffer.from(key),
        value: value === null ? null : Buffer.from(value),
        timestampMs: T0 + second * 1_000,
        ...(partition !== undefined && { partition }),
      },
    ])
  await producer.close()
}

async function dryRun(text: string, options: Partial<DryRunRequest & typeof local> = {}) {
  const controller = new AbortController()
  const defaults = { ...local, text, recordCount: 1_000, ranges: [], advances: [] }
  const request = { ...defaults, start: { type: 'earliest' } as const, ...options }
  const events = app.services.streamDebug.dryRun(request, controller)[Symbol.asyncIterator]()
  const close = async () => {
    controller.abort()
    await events.return?.().catch(() => {})
  }
  onTestFinished(close)
  const items: DryRunItem[] = []
  for (let step = await events.next(); !step.done; step = await events.next()) {
    const event = step.value
    if (event.type === 'items') items.push(...event.items)
    if (event.type === 'problem')
      throw new TypeError(`${text.slice(event.start, event.end)}: ${event.message}`)
    if (event.type !== 'ready') continue
    const at = (index: number) => ({ connectionId: request.connectionId, runId: event.runId, index })
    const show = (index: number) => app.services.streamDebug.item(at(index), context)
    const test = (index: number, scope: 'all' | 'related' = 'all') =>
      app.services.streamDebug.test({ ...at(index), scope, name: 'saved' }, context)
    return { ...event, items, show, test, close }
  }
  throw new TypeError('the dry run ended early')
}

beforeAll(async () => {
  app = await loupe.startApp()
  await app.startLocalCluster()
  bootstrapServers = (await app.services.connections.list({}, context))[0]?.bootstrapServers ?? ''
  client = new KafkaClient({
    bootstrapServers: bootstrapServers.split(','),
    clientId: 'test',
    runtime: systemRuntime,
  })
  const topic = (name: string) => `WITH (KAFKA_TOPIC = '${name}', VALUE_FORMAT = 'JSON', PARTITIONS = 2);`
  await execute(`CREATE STREAM payments (customer STRING KEY, amount DECIMAL(20, 2)) ${topic('payments')}
    CREATE TABLE customers (id STRING PRIMARY KEY, city STRING, pin STRING) ${topic('customers')}`)
  const porto = '{"city":"Porto","pin":"4711"}'
  await produce('customers', [
    ['ann', porto, -9, 0],
    ['BOB ', porto, -9, 0],
    ['eve', porto, -9, 1],
    ['gil', porto, -9, 0],
    ['gil', null, -8, 0],
    ['dan', porto, 200, 0],
  ])
  await produce('payments', [
    ['ann', '{"amount":12345678901234567.89}', 1, 0],
    ['ann', '{"amount":0}', 2, 0],
    ['ann', '{"amount":', 3, 0],
    ['bob', '{"amount":1}', 4, 0],
    ['dan', '{"amount":1}', 5, 0],
    ['eve', '{"amount":1}', 6, 0],
    ['fay', '{"amount":1}', 7, 0],
    ['gil', '{"amount":1}', 8, 0],
    ['ann', '{"amount":2}', 75, 0],
    ['ann', '{"amount":0.01}', 50, 0],
  ])
  await execute(`SET 'loupe.skip.records' = 'true'; ${revenue(10)}`)
})
afterAll(async () => {
  await client.close()
  await app.dispose()
  loupe.remove()
})

describe('a running query', () => {
  const query = { ...local, queryId: 'CTAS_REVENUE_2' }
  const report = () => app.services.streamDebug.query({ ...query, periodMs: null }, context)
  const drops = (type: DropType) => app.services.streamDebug.drops({ ...query, type }, context)

  it('counts the records of each stage, and says what its open window waits for', async () => {
    await expect.poll(async () => (await report()).stages.at(-1)?.outCount, POLL).toBe(2)
    const {
      stages,
      openWindows,
      query: { sql },
    } = await report()
    expect(stages.map(({ title, inCount, dropCounts }) => [title, inCount, dropCounts])).toEqual([
      ['PAYMENTS', 10, { undecodable: 1 }],
      ['CUSTOMERS', 6, {}],
      ['Join', 9, { 'no-match': 5 }],
      ['Filter', 4, { filtered: 1 }],
      ['Repartition', 3, {}],
      ['Window', 3, { late: 1 }],
      ['REVENUE', 2, {}],
    ])
    expect(sql.slice(stages[3]?.span.start, stages[3]?.span.end)).toBe('p.amount > 0')
    expect(stages.every(({ nsPerRecord }) => Number(nsPerRecord) > 0)).toBe(true)
    expect(openWindows?.oldest).toMatchObject([{ closesAtMs: T0 + 130_000, streamTimeMs: T0 + 75_000 }])
  })

  it('links a late record to its source, across the repartition topic', async () => {
    expect(await drops('late')).toMatchObject([
      {
        late: { windowEndMs: T0 + 60_000, graceMs: 10_000, streamTimeMs: T0 + 75_000 },
        record: {
          value: [{ name: 'P.AMOUNT', value: '0.01' }],
          origins: [{ topic: 'payments', partition: 0, offset: 9 }],
        },
      },
    ])
    expect(await drops('undecodable')).toMatchObject([{ record: { origins: [{ offset: 2 }] } }])
  })

  it('explains why a join found nothing', async () => {
    const causes: Record<string, unknown> = {}
    for (const { id, record } of await drops('no-match'))
      causes[String(record.key[0]?.value)] = (
        await app.services.streamDebug.miss({ ...query, dropId: id }, context)
      ).miss?.cause
    expect(causes).toEqual({
      bob: 'other-key-bytes',
      dan: 'later',
      eve: 'other-partition',
      fay: 'no-key',
      gil: 'no-key',
    })
  })

  it('shows its state by key, and as an exact table for snapshot SQL', async () => {
    const store = { ...local, subject: { queryId: query.queryId }, store: 'table-CUSTOMERS' }
    const read = (input: { key: string; store?: string }) =>
      app.services.streamDebug.state({ ...store, ...input }, context)
    expect((await read({ key: 'eve' })).rows).toMatchObject([{ partition: 1 }])
    expect(await read({ key: 'Lyon', store: 'aggregate' })).toEqual({ rows: [], caveats: [] })
    expect(textOf((await read({ key: 'Porto', store: 'aggregate' })).rows[0]?.record.value)).toBe(
      'ORDERS=1 TOTAL=2.00',
    )
    const { text } = await app.services.streamDebug.exportState({ ...store, store: 'aggregate' }, context)
    let last: unknown
    for await (last of app.services.sql.run({ ...local, text, scope: 'all', parameters: {} }, context));
    const run = SqlRun.parse(last)
    expect(run.result?.columns.slice(1, 4).map(({ type }) => type)).toEqual([
      'BIGINT',
      'DECIMAL(20,2)',
      'TIMESTAMP',
    ])
    expect((await app.services.sql.rows({ runId: run.id, offset: 0 }, context)).at(-1)?.slice(0, 3)).toEqual([
      'Porto',
      '1',
      '2.00',
    ])
  })
})

describe('a dry run', () => {
  it('steps through records with the state before and after, in any order, and compares with the running version', async () => {
    const run = await dryRun(revenue(30))
    expect(run.items.map(({ outcome }) => outcome).join(' ')).toBe(
      'written filtered undecodable no-match no-match no-match no-match no-match written written stored',
    )
    const window = (await run.show(9)).traces.find(({ changes }) => changes.length > 0)
    expect([textOf(window?.changes[0]?.before), textOf(window?.changes[0]?.after.value)]).toEqual([
      'ORDERS=1 TOTAL=12345678901234567.89',
      'ORDERS=2 TOTAL=12345678901234567.90',
    ])
    const causes = []
    for (const index of [7, 3, 4, 5, 6]) causes.push((await run.show(index)).traces.at(-1)?.miss?.cause)
    expect(causes).toEqual(['deleted', 'other-key-bytes', 'later', 'other-partition', 'no-key'])
    expect(run).toMatchObject({
      tableRecordCount: 5,
      effect: { problem: null, isReplacement: true, newTopics: [] },
      comparison: { differenceCount: 1, differences: [{ index: 9 }] },
    })
  })

  it('closes a window when stream time is moved by hand, and saves that as a test that can fail', async () => {
    const text = `SELECT customer, COUNT(*) AS n FROM payments WINDOW TUMBLING (SIZE 1 HOUR) GROUP BY customer EMIT FINAL;`
    const first = await dryRun(text, { recordCount: 2 })
    const closesAtMs = first.openWindows?.oldest[0]?.closesAtMs ?? 0
    const run = await dryRun(text, {
      recordCount: 2,
      ranges: first.ranges,
      advances: [{ index: 2, timeMs: closesAtMs }],
    })
    expect((await run.show(2)).rows.map(({ value }) => textOf(value))).toEqual(['CUSTOMER=ann N=2'])
    const test = await run.test(2)
    expect(test).toMatchObject({ recordCount: 2, failure: null, caveats: [] })
    expect(await runTestScript(test.text.replace(/--@stream.time.*/, ''))).toMatchObject([
      { failure: expect.stringContaining('does not exist') },
    ])
  })

  it('saves only what a late record needs, with stand-ins for masked values', async () => {
    await app.services.settings.update(
      { isMasking: true, maskingRules: { fields: ['pin'], patterns: [] } },
      context,
    )
    onTestFinished(async () => {
      await app.services.settings.update({ isMasking: false }, context)
    })
    const run = await dryRun(revenue(10))
    const test = await run.test(9, 'related')
    expect(test).toMatchObject({ recordCount: 5, failure: null })
    expect(JSON.stringify([test, await run.show(0)])).not.toMatch(/\b4711\b/)
    expect(await runTestScript(test.text.replace('GRACE PERIOD 10', 'GRACE PERIOD 30'))).toMatchObject([
      { failure: expect.stringContaining('has 3 records instead of 2') },
    ])
  })

  it('saves values of every type exactly', async () => {
    const columns = `k INT KEY, s STRING, b BYTES, d DOUBLE, n BIGINT, t TIME, day DATE, at_ TIMESTAMP, z DECIMAL(30, 0),
      a ARRAY<DOUBLE>, e ARRAY<INT>, m MAP<STRING, INT>, o MAP<STRING, INT>, r STRUCT<x BIGINT, y ARRAY<STRING>>`
    await execute(
      `CREATE STREAM kinds (${columns}) WITH (KAFKA_TOPIC = 'kinds', FORMAT = 'JSON', PARTITIONS = 1);`,
    )
    const value = String.raw`{"s":"it's\n--@test: x ${'$'}{v}","b":"/wA=","d":1e-9,"n":-9223372036854775808,"t":1234,"day":20000,"at_":1700000000123,
      "z":123456789012345678901234567890,"a":[0.1,null,3,1e300],"e":[],"m":{"a'":1,"b":null},"o":{},"r":{"x":9007199254740993,"y":null}}`
    await produce('kinds', [['7', value, 0]])
    const run = await dryRun('SELECT * FROM kinds;')
    const test = await run.test(0)
    expect(test).toMatchObject({ recordCount: 1, failure: null, caveats: [] })
    for (const literal of [
      '-9223372036854775808',
      '9007199254740993',
      '123456789012345678901234567890.',
      'FROM_UNIXTIME(1234)',
    ])
      expect(test.text.split(literal)).toHaveLength(3)
  })

  it('tells the records of two streams that wait from those that never match', async () => {
    await execute(
      `CREATE STREAM refunds (customer STRING KEY, n INT) WITH (KAFKA_TOPIC = 'refunds', VALUE_FORMAT = 'JSON', PARTITIONS = 2);`,
    )
    await produce('refunds', [
      ['bob', '{"n":1}', 6, 0],
      ['fay', '{"n":1}', 40, 0],
    ])
    const run = await dryRun(
      `SELECT p.customer, r.n FROM payments p JOIN refunds r WITHIN 5 SECONDS ON p.customer = r.customer EMIT CHANGES;`,
    )
    const indexOf = (key: string) => run.items.findIndex((item) => item.key[0]?.value === key)
    expect([run.items[indexOf('bob')]?.outcome, run.items[indexOf('fay')]?.outcome]).toEqual([
      'waits',
      'no-match',
    ])
    expect((await run.show(indexOf('fay'))).traces.at(-1)?.miss).toMatchObject({
      cause: 'outside-window',
      partner: { origin: { topic: 'refunds', offset: 1 } },
    })
  })

  it('starts at a time or an offset, or ends at one record or the newest', async () => {
    const offsetsFrom = async (start: InputStart) =>
      (await dryRun('SELECT * FROM payments;', { start, recordCount: 2 })).items.map(
        ({ origin }) => origin?.offset,
      )
    expect(await offsetsFrom({ type: 'newest' })).toEqual([8, 9])
    const origin = { topic: 'payments', partition: 0, offset: 5 }
    expect(await offsetsFrom({ type: 'record', origin, timestampMs: T0 })).toEqual([4, 5])
    expect(await offsetsFrom({ type: 'offset', offset: 4 })).toEqual([4, 5])
    expect(await offsetsFrom({ type: 'timestamp', timestampMs: T0 + 7_000 })).toEqual([6, 7])
  })

  it('creates nothing on a read-only connection, and ends with its stream', async () => {
    const input = {
      name: 'production',
      bootstrapServers,
      color: 1,
      environment: 'production',
      guard: 'readOnly',
      security: NO_CONNECTION_SECURITY,
    }
    const connectionId = ConnectionId.parse(
      (await app.services.connections.save(ConnectionInput.parse(input), context)).id,
    )
    const listNames = async () => [
      [...(await client.metadata({ fresh: true })).topics.keys()],
      await client.admin.listGroups(),
    ]
    const before = await listNames()
    const text = `CREATE STREAM p (amount DOUBLE) WITH (KAFKA_TOPIC = 'payments', VALUE_FORMAT = 'JSON');
      CREATE TABLE by_amount AS SELECT amount, COUNT(*) AS n FROM p GROUP BY amount;`
    const run = await dryRun(text, { connectionId })
    expect(run.effect?.newTopics).toEqual([
      'BY_AMOUNT',
      expect.stringMatching(/repartition$/),
      expect.stringMatching(/changelog$/),
    ])
    expect((await run.show(9)).rows).toHaveLength(5)
    expect(await listNames()).toEqual(before)
    await run.close()
    await expect.poll(() => run.show(0).catch(({ code }) => code), POLL).toBe('not-found')
  })

  it('names the place of a mistake, and a replacement that would not fit the state', async () => {
    await expect(dryRun('SELECT amont FROM payments;')).rejects.toThrow(/^amont: .*AMOUNT/)
    expect((await dryRun(revenue(10).replace('1 MINUTE', '2 MINUTES'))).effect?.problem).toContain(
      'cannot be replaced',
    )
  })
})
