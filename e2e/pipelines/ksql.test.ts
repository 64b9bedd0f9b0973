/** Streaming SQL through the services and the command. Saved connections reach the local cluster as a remote one. */
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { ConnectionInput, NO_CONNECTION_SECURITY } from '#contract/app/connections'
import { ConnectionId, LOCAL_CONNECTION_ID } from '#contract/values'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import type { App } from '../../electron/wiring/create-app.ts'

const POLL = { timeout: WAIT_TIMEOUT_MS }
const loupe = createCommandFixture()
const context = { signal: new AbortController().signal }
let app: App

const scriptOf = (text: string, connectionId: ConnectionId) =>
  ({ connectionId, text, start: 0, end: text.length, startAt: 'earliest' }) as const
const execute = (text: string, connectionId = LOCAL_CONNECTION_ID) =>
  app.services.ksql.execute(scriptOf(text, connectionId), context)
const read = async (text: string, connectionId = LOCAL_CONNECTION_ID) => {
  const events = []
  for await (const event of app.services.ksql.read(scriptOf(text, connectionId), context)) events.push(event)
  return events
}
const select = async (text: string, connectionId = LOCAL_CONNECTION_ID) =>
  (await read(text, connectionId)).flatMap((event) =>
    event.type === 'rows'
      ? event.rows.map(({ cells }) => cells.join())
      : event.type === 'problem'
        ? event.message
        : [],
  )
const listTopics = async () =>
  (await app.services.topics.list({ connectionId: LOCAL_CONNECTION_ID }, context))
    .map(({ name }) => name)
    .sort()

async function saveRemote(name: string, guard: string, id?: string) {
  const [{ bootstrapServers } = {}] = await app.services.connections.list({}, context)
  const security = NO_CONNECTION_SECURITY
  const input = ConnectionInput.parse({
    id,
    name,
    bootstrapServers,
    color: 1,
    environment: 'staging',
    guard,
    security,
  })
  return ConnectionId.parse((await app.services.connections.save(input, context)).id)
}

beforeAll(async () => {
  app = await loupe.startApp()
  await app.startLocalCluster()
})
afterAll(async () => {
  await app.dispose()
  loupe.remove()
})

it('creates no topic before the first statement, and none for a script with a mistake', async () => {
  const before = await listTopics()
  const text = `CREATE STREAM a (n INT) WITH (KAFKA_TOPIC = 'a', VALUE_FORMAT = 'JSON', PARTITIONS = 1);\nCREATE STREAM b AS SELECT m FROM a;`
  const { problem } = await execute(text)
  expect(text.slice(problem?.start, problem?.end)).toBe('m')
  expect(await listTopics()).toEqual(before)
})

it('runs a script from a Windows editor, and keeps its table over a restart of the cluster', async () => {
  const script = `CREATE STREAM sales (shop STRING KEY, id BIGINT, price DECIMAL(20, 2))
      WITH (KAFKA_TOPIC = '\${topic}', VALUE_FORMAT = 'JSON', PARTITIONS = 2);
    CREATE TABLE totals WITH (VALUE_FORMAT = 'AVRO') AS SELECT shop, SUM(price) AS total, MAX(id) AS id FROM sales GROUP BY shop;
    INSERT INTO sales VALUES ('a', 9007199254740993, 12345678901234567.89);
    INSERT INTO sales VALUES ('a', 1, 0.01);
    SELECT * FROM totals WHERE shop = 'a';`
  fs.writeFileSync(path.join(loupe.dataDirectory, 'sales.sql'), `\ufeff${script.replaceAll('\n', '\r\n')}`)
  const args = ['ksql', '--file', 'sales.sql', '--define', 'topic=sales', '--format', 'json']
  expect(await loupe.run(args)).toMatchObject({ status: 3 })
  expect(await loupe.run([...args, '--yes'])).toMatchObject({
    status: 0,
    stdout: '{"SHOP":"a","TOTAL":12345678901234567.90,"ID":9007199254740993}\n',
  })
  await app.services.localCluster.stop({}, context)
  await app.services.localCluster.start({}, context)
  await execute(`INSERT INTO sales VALUES ('a', 2, 1)`)
  await expect.poll(() => select('SELECT total FROM totals'), POLL).toEqual(['12345678901234568.90'])
})

it('writes the statement for a topic with JSON, and for one with a schema', async () => {
  const infer = async (topic: string) =>
    (await app.services.ksql.infer({ connectionId: LOCAL_CONNECTION_ID, topic }, context)).text
  expect(await infer('sales')).toMatch(/SALES_2 \(\s+ROWKEY STRING KEY,\s+ID BIGINT,\s+PRICE /)
  const row = JSON.stringify(Object.fromEntries('abcdefghij'.split('').map((name) => [`column_${name}`, 1])))
  await execute(`CREATE STREAM changes (v STRING) WITH (KAFKA_TOPIC = 'changes', VALUE_FORMAT = 'KAFKA', PARTITIONS = 1);
    INSERT INTO changes VALUES ('{"before":null,"after":${row}}');`)
  expect(await infer('changes')).toContain('  BEFORE STRUCT<\n    COLUMN_A BIGINT,\n')
  expect(await execute(await infer('TOTALS'))).toMatchObject({ problem: null })
  expect(await select('SELECT rowkey, id FROM totals_2 LIMIT 1')).toEqual([
    expect.stringMatching(/^a,9007199254740993$/),
  ])
})

it('reads a read-only connection without writing to it', async () => {
  const id = await saveRemote('production', 'readOnly')
  const before = await listTopics()
  const declaration = `CREATE STREAM s (id BIGINT) WITH (KAFKA_TOPIC = 'sales', VALUE_FORMAT = 'JSON');`
  expect(await select(`${declaration} SELECT id FROM s WHERE id = 2;`, id)).toEqual(['2'])
  await expect(execute('INSERT INTO s VALUES (1)', id)).rejects.toMatchObject({ code: 'read-only' })
  expect(await select('INSERT INTO s VALUES (1)', id)).toEqual([
    expect.stringContaining('changes the cluster'),
  ])
  const creation = `CREATE STREAM t (id INT) WITH (KAFKA_TOPIC = 'new', VALUE_FORMAT = 'JSON', PARTITIONS = 1)`
  expect(await select(creation, id)).toEqual([expect.stringContaining('read-only')])
  expect(await listTopics()).toEqual(before)
})

it('runs queries on a remote connection until it becomes read-only', async () => {
  const connectionId = await saveRemote('staging', 'open')
  const declaration = `CREATE STREAM s (id BIGINT) WITH (KAFKA_TOPIC = 'sales', VALUE_FORMAT = 'JSON');`
  expect(
    await execute(`${declaration} CREATE STREAM small AS SELECT * FROM s WHERE id < 2;`, connectionId),
  ).toMatchObject({ problem: null })
  await expect.poll(() => select('SELECT * FROM small', connectionId), POLL).toEqual(['1'])
  await saveRemote('staging', 'readOnly', connectionId)
  expect((await app.services.ksql.catalog({ connectionId }, context)).queries).toMatchObject([
    { sink: 'SMALL', state: 'stopped' },
  ])
})

it('runs test scripts without a cluster', async () => {
  const script = (expected: number) => `--@test: expects ${expected}
    CREATE STREAM a (n INT) WITH (KAFKA_TOPIC = 'a', VALUE_FORMAT = 'JSON', PARTITIONS = 1);
    CREATE STREAM b AS SELECT n * 2 AS n FROM a;
    INSERT INTO a VALUES (2);
    ASSERT VALUES b (n) VALUES (${expected});\n`
  fs.writeFileSync(path.join(loupe.dataDirectory, 'double.sql'), script(4) + script(5))
  const { status, stdout } = await loupe.run(['ksql', 'test', 'double.sql'])
  expect([status, stdout]).toEqual([
    1,
    expect.stringMatching(/FAILED double.sql expects 5: Line 10.*\n1 passed, 1 failed\n$/),
  ])
  expect((await loupe.run(['ksql', 'test', '.'])).stdout).toContain('FAILED double.sql expects 5')
})

it('says that a stream on the topic of a table with the cache lacks updates', async () => {
  const { messages } = await execute(`
    CREATE STREAM clicks (ip STRING KEY, url STRING) WITH (KAFKA_TOPIC = 'clicks', VALUE_FORMAT = 'JSON', PARTITIONS = 1);
    CREATE TABLE cached AS SELECT ip, COUNT(*) AS n FROM clicks GROUP BY ip;
    CREATE STREAM some (n BIGINT) WITH (KAFKA_TOPIC = 'CACHED', VALUE_FORMAT = 'JSON');
    SET 'cache.max.bytes.buffering' = '0';
    CREATE TABLE uncached AS SELECT ip, COUNT(*) AS n FROM clicks GROUP BY ip;
    CREATE STREAM updates (n BIGINT) WITH (KAFKA_TOPIC = 'UNCACHED', VALUE_FORMAT = 'JSON');`)
  expect(messages.filter((text) => text.includes('every update'))).toEqual([
    expect.stringContaining('create CACHED after SET'),
  ])
  expect(messages.at(-1)).toContain('Stream created')
})
