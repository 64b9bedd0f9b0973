/** ksqlDB's REST API, against a real cluster. */
import { once } from 'node:events'
import fs from 'node:fs'
import http2 from 'node:http2'
import path from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { KafkaClient } from '../../../client/index.ts'
import type { RunningCluster } from '../../../launch/index.ts'
import { readLines } from '../../../system/http/read-lines.ts'
import { systemRuntime } from '../../../system/index.ts'
import { startTestCluster } from '../../../testing/start-test-cluster.ts'
import { createTemporaryFolder } from '../../../testing/temporary-folder.ts'
import { WAIT_TIMEOUT_MS } from '../../../testing/time-limits.ts'

const POLL = { timeout: WAIT_TIMEOUT_MS }
const SETTINGS = { 'auto.offset.reset': 'earliest', 'loupe.pull.catch.up.ms': 20_000 }
const folder = createTemporaryFolder()
let cluster: RunningCluster
let client: KafkaClient

const post = (route: string, body: object, signal?: AbortSignal) =>
  fetch(`${cluster.ksql}${route}`, { method: 'POST', body: JSON.stringify(body), signal: signal ?? null })
const ksql = async (text: string) =>
  JSON.parse(await (await post('/ksql', { ksql: text, streamsProperties: SETTINGS })).text())
const select = async (sql: string) =>
  (await (await post('/query-stream', { sql, properties: SETTINGS })).text()).trim().split('\n').slice(1)
const declare = (name: string, columns: string) =>
  `CREATE STREAM ${name} (${columns}) WITH (KAFKA_TOPIC = '${name}', VALUE_FORMAT = 'JSON', PARTITIONS = 1);`
const produce = (topic: string, values: readonly string[]) =>
  client.producer().sendBatch(
    topic,
    values.map((value) => ({ key: null, value: Buffer.from(value) })),
  )
const listQueries = async (): Promise<{ id: string; queryType: string; state: string; sinks: string[] }[]> =>
  (await ksql('SHOW QUERIES;'))[0].queries

beforeAll(async () => {
  const options = { connect: { allowedFolders: [folder] }, ksql: { maxStateBytes: 200_000 } }
  cluster = await startTestCluster({ brokers: 1, profile: 'fast', schemaRegistry: true, ...options })
  client = new KafkaClient({
    bootstrapServers: [cluster.bootstrap],
    clientId: 'test',
    runtime: systemRuntime,
  })
})
afterAll(async () => {
  await client.close()
  await cluster.stop()
})

it('answers statements, their status and the health check in the shapes of ksqlDB', async () => {
  const [created, streams, described] = await ksql(
    `${declare('plays', 'song STRING KEY, time TIMESTAMP, n BIGINT')} SHOW STREAMS; DESCRIBE plays;`,
  )
  expect(created).toMatchObject({
    '@type': 'currentStatus',
    commandId: 'stream/`PLAYS`/create',
    commandStatus: { status: 'SUCCESS' },
  })
  expect(streams.streams).toMatchObject([
    { name: 'KSQL_PROCESSING_LOG' },
    { name: 'PLAYS', topic: 'plays', valueFormat: 'JSON' },
  ])
  expect(described.sourceDescription.fields[0]).toMatchObject({
    name: 'SONG',
    type: 'KEY',
    schema: { type: 'STRING' },
  })
  const get = async (route: string) => (await fetch(`${cluster.ksql}${route}`)).json()
  expect(await get('/status/stream/PLAYS/create')).toMatchObject({ status: 'SUCCESS' })
  expect(await get('/healthcheck')).toMatchObject({ isHealthy: true })
  expect(await get('/info')).toMatchObject({ KsqlServerInfo: { kafkaClusterId: cluster.clusterId } })
  expect(await ksql('DESCRIBE play;')).toMatchObject({
    error_code: 40_001,
    message: expect.stringContaining('Did you mean PLAYS?'),
  })
  expect(await ksql(`SET 'auto.ofset.reset' = 'earliest';`)).toMatchObject({
    message: expect.stringContaining('auto.offset.reset'),
  })
})

it('acknowledges each inserted row over HTTP/2 before the request has ended', async () => {
  const session = http2.connect(cluster.ksql ?? '')
  const request = session.request({ ':method': 'POST', ':path': '/inserts-stream' })
  const acks = readLines(request, 1_000)
  request.write('{"target":"plays"}\n{"song":"a","time":"2024-02-29T13:14:15.123","n":9007199254740993}\n')
  expect((await acks.next()).value).toBe('{"status":"ok","seq":0}')
  request.end('{"sung":"b"}\n')
  expect((await acks.next()).value).toMatch(/"status":"error","seq":1.*Did you mean SONG/)
  session.destroy()
  await once(session, 'close')
  expect(await select('SELECT * FROM plays;')).toEqual(['["a","2024-02-29T13:14:15.123",9007199254740993]'])
})

it('joins new records with the rows that a table had before', async () => {
  await ksql(`CREATE TABLE songs (id STRING PRIMARY KEY, title STRING) WITH (KAFKA_TOPIC = 'songs', VALUE_FORMAT = 'JSON', PARTITIONS = 1);
    INSERT INTO songs VALUES ('a', 'Aria');`)
  const sql = 'SELECT n, title FROM plays JOIN songs ON song = id EMIT CHANGES LIMIT 1;'
  const response = await post('/query-stream', { sql })
  await ksql(`INSERT INTO plays (ROWTIME, song, n) VALUES (UNIX_TIMESTAMP() + 1000, 'a', 2);`)
  expect(await response.text()).toMatch(/\n\[2,"Aria"\]\n$/)
})

it('logs a record that does not decode and a division by zero, and goes on', async () => {
  await ksql(`${declare('sums', 'n INT')} CREATE STREAM shares AS SELECT 10 / n AS share FROM sums;`)
  await produce('sums', ['{"n":5}', '{"n":', '{"n":0}', '{"n":1}'])
  expect(await select('SELECT * FROM shares;')).toEqual(['[2]', '[null]', '[10]'])
  await expect
    .poll(
      () =>
        select(
          "SELECT message->type, record->offset, FROM_BYTES(record->value, 'utf8') FROM ksql_processing_log;",
        ),
      POLL,
    )
    .toEqual(['[0,1,"{\\"n\\":"]', '[1,2,"{\\"n\\":0}"]'])
})

it('stops only the query whose state is too large, and the one whose topic is deleted', async () => {
  await ksql(`${declare('many', 'n INT')} CREATE TABLE counts AS SELECT n, COUNT(*) AS c FROM many GROUP BY n;
    ${declare('doomed', 'n INT')} CREATE STREAM heirs AS SELECT * FROM doomed;`)
  await produce(
    'many',
    Array.from({ length: 10_000 }, (_, n) => `{"n":${n}}`),
  )
  await client.admin.deleteTopics(['doomed'])
  const readStates = async () => (await listQueries()).map(({ sinks, state }) => `${sinks.join()} ${state}`)
  await expect.poll(readStates, POLL).toEqual(['SHARES RUNNING', 'COUNTS ERROR', 'HEIRS ERROR'])
  const failures =
    'SELECT message->kafkaStreamsThreadError->threadName FROM ksql_processing_log WHERE message->type = 4;'
  await expect
    .poll(async () => (await select(failures)).toSorted(), POLL)
    .toEqual([expect.stringContaining('HEIRS'), expect.stringContaining('COUNTS')])
  expect(await (await post('/query', { ksql: 'SELECT * FROM counts;' })).text()).toMatch(
    /does not run: .*state/,
  )
  await ksql('DROP TABLE counts DELETE TOPIC;')
  expect(
    [...(await client.metadata({ fresh: true })).topics.keys()].filter((name) => name.includes('COUNTS')),
  ).toEqual([])
})

it('holds a push query back for a slow reader, and ends it when the reader is gone', async () => {
  const recordCount = 60_000
  await ksql(declare('wide', 'n INT'))
  await produce(
    'wide',
    Array.from({ length: recordCount }, (_, n) => `{"n":${n}}`),
  )
  const controller = new AbortController()
  const text = `SELECT n, LPAD('', 1000, 'x') FROM wide EMIT CHANGES;`
  const response = await post(
    '/loupe/run',
    { text, start: 0, end: text.length, startAt: 'earliest' },
    controller.signal,
  )
  const events = readLines(response.body ?? new ReadableStream(), 10_000_000)
  let [rowCount, leadCount] = [0, 0]
  for (let line = await events.next(); line.done !== true && leadCount === 0; line = await events.next()) {
    const event = JSON.parse(line.value)
    rowCount += event.rows?.length ?? 0
    if (event.type === 'progress') leadCount = event.readCount - rowCount + 1
    await new Promise((resolve) => setTimeout(resolve, 100)) // the slow reader
  }
  expect(leadCount).toBeLessThan(recordCount / 2)
  const countPushQueries = async () =>
    (await listQueries()).filter(({ queryType }) => queryType === 'PUSH').length
  expect(await countPushQueries()).toBe(1)
  controller.abort()
  await expect.poll(countPushQueries, POLL).toBe(0)
})

it('passes connectors on to Connect, and prints their topic', async () => {
  fs.writeFileSync(path.join(folder, 'in.txt'), 'first\n')
  const [created] =
    await ksql(`CREATE SOURCE CONNECTOR lines WITH ('connector.class' = 'FileStreamSource', file = 'in.txt', topic = 'lines',
    'value.converter' = 'StringConverter'); ASSERT TOPIC lines TIMEOUT 30 SECONDS;`)
  expect(created).toMatchObject({ '@type': 'connector_info' })
  expect(await select('PRINT lines FROM BEGINNING LIMIT 1;')).toEqual([
    expect.stringContaining('"first",0,0]'),
  ])
  expect(await ksql('DROP CONNECTOR lines; SHOW CONNECTORS;')).toMatchObject([
    { connectorName: 'LINES' },
    { connectors: [] },
  ])
})

it('completes a connector, and asks what to do with the offsets of a dropped one', async () => {
  fs.writeFileSync(path.join(folder, 'again.txt'), 'first\n')
  const create = (choice = '') =>
    ksql(
      `CREATE SOURCE CONNECTOR again WITH ('connector.class' = 'FileStreamSource', file = 'again.txt', topic = 'again'${choice});`,
    )
  const [created] = await create()
  expect(created).toMatchObject({
    info: { config: { 'value.converter.replace.null.with.default': 'false' } },
  })
  await ksql('ASSERT TOPIC again TIMEOUT 30 SECONDS;')
  await select('PRINT again FROM BEGINNING LIMIT 1;')
  await ksql('DROP CONNECTOR again;')
  expect((await create()).message).toContain("add 'loupe.offsets' = 'start-over'")
  expect((await create(", 'loupe.offsets' = 'reset'")).message).toContain(
    "must be 'continue' or 'start-over'",
  )
  expect(JSON.stringify(await create(", 'loupe.offsets' = 'start-over'"))).not.toContain('"loupe.offsets"')
  expect(await select('PRINT again FROM BEGINNING LIMIT 2;')).toEqual([
    expect.stringContaining('first'),
    expect.stringContaining('first'),
  ])
  await ksql('DROP CONNECTOR again;')
})

it('tells the editor if a pull query reads a table that is behind', async () => {
  await ksql(
    `${declare('taps', 'k STRING KEY, n INT')} CREATE TABLE tap_counts AS SELECT k, COUNT(*) n FROM taps GROUP BY k;`,
  )
  const pull = async () => {
    await ksql("INSERT INTO taps VALUES ('a', 1);")
    const text = "SET 'loupe.pull.catch.up.ms' = '20000'; SELECT * FROM tap_counts;"
    const range = { start: text.indexOf('SELECT'), end: text.length }
    return (await post('/loupe/run', { text, ...range, startAt: 'earliest' })).text()
  }
  expect(await pull()).not.toContain('incomplete')
  const id = (await listQueries()).find(({ sinks }) => sinks.includes('TAP_COUNTS'))?.id
  await ksql(`PAUSE ${id};`)
  expect(await pull()).toContain(`incomplete, because ${id}`)
  await ksql('DROP TABLE tap_counts; DROP STREAM taps;')
})

it('waits for the markers in the topic of a stream before a pull query reads it', async () => {
  await ksql(`${declare('knocks', 'n INT')} CREATE STREAM echoes AS SELECT n FROM knocks;`)
  // An open transaction holds readers back in the same way as a marker that is not written yet.
  const transaction = client.transactionalProducer({ transactionalId: 'slow' })
  await transaction.init()
  await transaction.begin()
  await transaction.sendBatch('ECHOES', [{ key: null, value: Buffer.from('{"n":1}') }])
  const text = "SET 'loupe.pull.catch.up.ms' = '1000'; SELECT * FROM echoes;"
  const range = { start: text.indexOf('SELECT'), end: text.length }
  expect(await (await post('/loupe/run', { text, ...range, startAt: 'earliest' })).text()).toContain(
    'incomplete',
  )
  const rows = select('SELECT * FROM echoes;')
  await transaction.commit()
  expect(await rows).toEqual(['[1]'])
})
