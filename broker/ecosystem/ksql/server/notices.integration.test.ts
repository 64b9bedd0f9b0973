/** What a server does and says when records are lost, or results must be computed again. */

import fs from 'node:fs'
import http2 from 'node:http2'
import path from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { KafkaClient } from '../../../client/index.ts'
import type { RunningCluster } from '../../../launch/index.ts'
import { systemRuntime } from '../../../system/index.ts'
import { startTestCluster } from '../../../testing/start-test-cluster.ts'
import { createTemporaryFolder } from '../../../testing/temporary-folder.ts'

const SETTINGS = { 'auto.offset.reset': 'earliest', 'loupe.pull.catch.up.ms': 20_000, 'max.task.idle.ms': 50 }
let cluster: RunningCluster
let client: KafkaClient

const post = async (route: string, body: object) =>
  (await fetch(`${cluster.ksql}${route}`, { method: 'POST', body: JSON.stringify(body) })).text()
const SKIPPING = { ...SETTINGS, 'loupe.skip.records': 'true' }
const ksql = (text: string, streamsProperties = SETTINGS) => post('/ksql', { ksql: text, streamsProperties })
const create = async (text: string): Promise<string> =>
  JSON.parse(await ksql(text)).at(-1).commandStatus.queryId
const select = async (sql: string, properties = SETTINGS) =>
  (await post('/query-stream', { sql, properties })).trim().split('\n').slice(1).sort().join(' ')
const declare = (name: string, partitionCount = 1) =>
  `CREATE STREAM ${name} (k STRING KEY, n BIGINT) WITH (KAFKA_TOPIC = '${name}', VALUE_FORMAT = 'JSON', PARTITIONS = ${partitionCount});`
const send = (topic: string, partition: number, n: number) =>
  client.producer().send({ topic, partition, key: Buffer.from('a'), value: Buffer.from(`{"n":${n}}`) })

beforeAll(async () => {
  const functionFolder = createTemporaryFolder()
  fs.writeFileSync(path.join(functionFolder, 'tax.js'), 'export function (')
  cluster = await startTestCluster({
    brokers: 1,
    profile: 'fast',
    schemaRegistry: true,
    ksql: { functionFolder },
  })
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

it('has a processing log from the start, and tells of late and refused records', async () => {
  expect(
    await post('/query-stream', {
      sql: 'SELECT message->deserializationError->cause FROM ksql_processing_log;',
    }),
  ).toContain('ARRAY<STRING>')
  expect([...(await client.metadata({ fresh: true })).topics.keys()].join()).not.toContain('ksql')
  const entries = select(
    'SELECT level, message->type, record->offset FROM ksql_processing_log EMIT CHANGES LIMIT 2;',
  )
  await ksql(
    `${declare('taps').replace(');', ", TIMESTAMP = 'n');")}
    CREATE TABLE minutes AS SELECT k, COUNT(*) AS c FROM taps WINDOW TUMBLING (SIZE 1 MINUTE, GRACE PERIOD 0 SECONDS) GROUP BY k;`,
    SKIPPING,
  )
  const startMs = Math.floor(Date.now() / 60_000) * 60_000
  for (const timeMs of [startMs, startMs - 1, 2 * startMs, startMs]) await send('taps', 0, timeMs)
  expect(await entries).toBe('["ERROR",2,2] ["WARN",1,1]')
  expect(await select('SELECT c FROM minutes;')).toBe('[2]')
  expect(await ksql('DESCRIBE minutes EXTENDED;')).toContain('late-records: 1 skipped-records: 1')
  expect(await select('PRINT MINUTES FROM BEGINNING LIMIT 1;')).toContain(`[a@${startMs}/-]`)
})

it('logs the topic that a result did not fit', async () => {
  await ksql(
    `${declare('gaps')} CREATE STREAM lists WITH (VALUE_FORMAT = 'PROTOBUF_NOSR') AS SELECT k, ARRAY[NULLIF(n, n)] AS a FROM gaps;`,
  )
  await send('gaps', 0, 1)
  expect(
    await select(
      'SELECT message->serializationError->`topic` FROM ksql_processing_log WHERE message->type = 3 EMIT CHANGES LIMIT 1;',
    ),
  ).toBe('["LISTS"]')
})

it('stops a sum that overflows, and continues after either advice', async () => {
  const sum = (argument: string, where = '') =>
    `TABLE takings AS SELECT k, SUM(${argument}) AS n FROM tills ${where} GROUP BY k;`
  const id = await create(`${declare('tills').replace('BIGINT', 'DECIMAL(3, 0)')} CREATE ${sum('n')}`)
  for (const n of [600, 500, 1]) await send('tills', 0, n)
  await expect
    .poll(() => ksql(`EXPLAIN ${id};`))
    .toMatch(/offset 1 of tills-0: 1100 is out of range.*has stopped/)
  expect(await select('SELECT k, SUM(n) FROM tills GROUP BY k EMIT CHANGES;')).toContain('DECIMAL(15, 0)')
  await ksql(`CREATE OR REPLACE ${sum('n', 'WHERE n != 500')}`)
  expect(await select('SELECT n FROM takings;')).toBe('[601]')
  await ksql(`DROP TABLE takings; CREATE ${sum('CAST(n AS DECIMAL(15, 0))')}`)
  expect(await select('SELECT n FROM takings;')).toBe('[1101]')
})

it('computes a corrected query and those that follow it again', async () => {
  const id = await create(
    `${declare('sales')} CREATE STREAM large WITH (PARTITIONS = 3, RETENTION_MS = 123456789) AS SELECT * FROM sales WHERE n < 10;`,
  )
  await ksql('CREATE TABLE total AS SELECT k, SUM(n) AS n FROM large GROUP BY k;')
  for (const n of [1, 20, 300]) await send('sales', 0, n)
  expect(await select('SELECT n FROM total;')).toBe('[1]')
  expect(
    await ksql(
      `CREATE OR REPLACE STREAM large AS SELECT * FROM sales WHERE n > 10; REPROCESS ${id} DELETE TOPIC;`,
    ),
  ).toContain('LARGE, TOTAL are deleted')
  expect(await select('SELECT n FROM total;')).toBe('[320]')
  expect(await select('SELECT n FROM large;')).toBe('[20] [300]')
  expect((await client.metadata({ fresh: true })).topics.get('LARGE')?.partitions).toHaveLength(3)
  const described = await client.admin.describeConfigs(
    ['LARGE', 'TOTAL'].map((name) => ({ type: 'topic', name })),
  )
  expect(
    described.map(({ configs }) =>
      ['retention.ms', 'cleanup.policy'].map(
        (name) => [...configs.values()].find((config) => config.name === name)?.value,
      ),
    ),
  ).toEqual([
    ['123456789', 'delete'],
    [expect.any(String), 'compact'],
  ])
})

it('does not delete a topic that others write', async () => {
  const id = await create(`${declare('mine')} ${declare('theirs')} INSERT INTO theirs SELECT * FROM mine;`)
  expect(await ksql(`REPROCESS ${id} DELETE TOPIC;`)).toContain('records of other writers')
})

it('sums a key that is in two partitions after partitions were added', async () => {
  const id = await create(
    `${declare('grows')} CREATE TABLE sums AS SELECT k, SUM(n) AS n FROM grows GROUP BY k;`,
  )
  await send('grows', 0, 1)
  await client.admin.createPartitions('grows', 2)
  await expect.poll(() => ksql(`EXPLAIN ${id};`)).toContain('with REPROCESS')
  await client.metadata({ fresh: true })
  await send('grows', 1, 20)
  await ksql(`REPROCESS ${id} DELETE TOPIC;`)
  expect(await select('SELECT n FROM sums;')).toBe('[21]')
})

it('warns of a key that is in two partitions from the start, and repairs its sum', async () => {
  const id = await create(
    `${declare('split', 2)} CREATE TABLE parts AS SELECT k, SUM(n) AS n FROM split GROUP BY k;`,
  )
  await Promise.all([send('split', 0, 1), send('split', 1, 20)])
  await expect.poll(() => ksql(`EXPLAIN ${id};`)).toMatch(/occur in several partitions.*REPROCESS/)
  await ksql(`REPROCESS ${id} DELETE TOPIC;`)
  expect(await select('SELECT n FROM parts;')).toBe('[21]')
})

it('warns of a joined topic with another partitioner, and repairs the join', async () => {
  const id = await create(
    `${declare('l', 2)} ${declare('r', 2)} CREATE STREAM pairs AS SELECT l.k, l.n + r.n AS n FROM l JOIN r WITHIN 1 HOUR ON l.k = r.k;`,
  )
  await Promise.all([send('l', 0, 1), send('r', 1, 20)])
  await expect.poll(() => ksql(`EXPLAIN ${id};`)).toContain('not partitioned by murmur2')
  await ksql(`REPROCESS ${id} DELETE TOPIC;`)
  expect(await select('SELECT n FROM pairs;')).toBe('[21]')
})

it('warns of a joined table that lacks versions of its rows, and writes them all', async () => {
  const insert = (name: string, times: number[]) =>
    times
      .map(
        (n) => `INSERT INTO ${name} (ROWTIME, k, n) VALUES (${Date.now() - 100_000 + n * 1_000}, 'a', ${n});`,
      )
      .join('')
  const tableId =
    await create(`${declare('quotes')} ${declare('trades')} ${insert('quotes', [1, 3, 5])} ${insert('trades', [2, 4, 6])}
    CREATE TABLE prices AS SELECT k, MAX(n) AS price FROM quotes GROUP BY k;`)
  const id = await create(
    'CREATE STREAM priced AS SELECT t.k, n, price FROM trades t JOIN prices p ON t.k = p.k;',
  )
  const repair = `REPROCESS ${tableId} DELETE TOPIC`
  expect(await ksql(`EXPLAIN ${id};`)).toContain(repair)
  await ksql(`${repair};`)
  expect(await select('SELECT n, price FROM priced;')).toBe('[2,1] [4,3] [6,5]')
  await create('CREATE TABLE latest AS SELECT k, LATEST_BY_OFFSET(n) AS price FROM quotes GROUP BY k;')
  await create('CREATE STREAM at_once AS SELECT t.k, n, price FROM trades t JOIN latest p ON t.k = p.k;')
  expect(await select('SELECT n, price FROM at_once;')).toBe('[2,1] [4,3] [6,5]')
  expect(await ksql(`EXPLAIN ${id};`)).not.toContain(repair)
})

it('warns at once if a window reads a stream that several queries write', async () => {
  await ksql(
    `${declare('north')} ${declare('south')} CREATE STREAM both_ AS SELECT * FROM north; INSERT INTO both_ SELECT * FROM south;`,
  )
  const [answer] = JSON.parse(
    await ksql(
      'CREATE TABLE hours AS SELECT k, COUNT(*) AS c FROM both_ WINDOW TUMBLING (SIZE 1 HOUR) GROUP BY k;',
    ),
  )
  expect(answer.warnings).toEqual([{ message: expect.stringContaining('Several queries write BOTH_') }])
})

it('sends final counts from the cache, each row in its own frame', async () => {
  await ksql(declare('votes'))
  for (const n of [1, 1, 1, 2, 2]) await send('votes', 0, n)
  const session = http2.connect(cluster.ksql ?? '')
  const request = session.request({ ':method': 'POST', ':path': '/query-stream' })
  const chunks: string[] = []
  request.on('data', (chunk) => chunks.push(String(chunk)))
  request.end(
    JSON.stringify({
      sql: 'SELECT n, COUNT(*) FROM votes GROUP BY n EMIT CHANGES LIMIT 2;',
      properties: SETTINGS,
    }),
  )
  await expect.poll(() => chunks.slice(1)).toEqual(['[1,3]\n', '[2,2]\n'])
  session.close()
})

it('lets a pull query wait for a query that writes its topic under another name', async () => {
  const writerId = await create(
    `${declare('moves')} CREATE STREAM keyed WITH (KAFKA_TOPIC = 'keyed') AS SELECT * FROM moves;`,
  )
  await ksql(
    `CREATE SOURCE TABLE balances (k STRING PRIMARY KEY, n BIGINT) WITH (KAFKA_TOPIC = 'keyed', VALUE_FORMAT = 'JSON');`,
  )
  expect(writerId).toContain('KEYED')
  for (const n of [1, 2, 3]) {
    await send('moves', 0, n)
    expect(await select('SELECT n FROM balances;')).toBe(`[${n}]`)
  }
})

it('joins a live record with the first row of its key, and counts that', async () => {
  await ksql(`CREATE TABLE buyers (k STRING PRIMARY KEY, n BIGINT) WITH (KAFKA_TOPIC = 'buyers', VALUE_FORMAT = 'JSON', PARTITIONS = 1);
    ${declare('buys').replace(');', ", TIMESTAMP = 'n');")}`)
  const join = (name: string) =>
    ksql(`CREATE STREAM ${name} AS SELECT b.k, t.n AS n FROM buys b JOIN buyers t ON b.k = t.k;`)
  await join('live')
  await select('SELECT * FROM live;')
  const madeMs = Date.now() - 5_000
  for (const n of [1, 2]) await send('buyers', 0, n)
  await send('buys', 0, madeMs)
  expect(await select('SELECT n FROM live EMIT CHANGES LIMIT 1;')).toMatch(/^\[[12]\]$/)
  expect(await ksql('DESCRIBE live EXTENDED;')).toContain('missed-by-time: 0 joined-with-newer-row: 1')
  await join('backlog')
  await expect.poll(() => ksql('DESCRIBE backlog EXTENDED;')).toContain('the row is dated after them')
  const [advised = ''] = /CREATE TABLE undated [^;]+;/.exec(await ksql('DESCRIBE backlog EXTENDED;')) ?? []
  await ksql(advised.replace('your_table', 'buyers'))
  await expect.poll(() => select('SELECT n FROM undated;')).toBe('[2]')
  await ksql('CREATE STREAM repaired AS SELECT b.k, t.n AS n FROM buys b JOIN undated t ON b.k = t.k;')
  expect(await select('SELECT n FROM repaired EMIT CHANGES LIMIT 1;')).toBe('[2]')
})

it('skips a record from the future in a push query too if it is asked to, and pulls only final windows', async () => {
  const count = 'SELECT k, COUNT(*) AS c FROM ticks WINDOW TUMBLING (SIZE 1 MINUTE) GROUP BY k EMIT FINAL'
  await ksql(
    `${declare('ticks').replace(');', ", TIMESTAMP = 'n');")} CREATE TABLE closed AS ${count};`,
    SKIPPING,
  )
  const startMs = (Math.floor(Date.now() / 60_000) - 9) * 60_000
  for (const timeMs of [0, startMs, 1, 2, 60_000, 300_000]) await send('ticks', 0, startMs + timeMs)
  expect(await select('SELECT c FROM closed;')).toBe('[1] [3]')
  expect(await select(`${count} LIMIT 2;`, SKIPPING)).toBe('["a",1] ["a",3]')
  expect(await select(`${count} LIMIT 2;`)).toContain('wrong without the record at offset 1 of ticks-0')
})

it('keeps results and state as long as the input, whatever their time', async () => {
  const id = await create(`${declare('yearly').replace(');', ', RETENTION_MS = 31536000000);')}
    ${declare('dated').replace(');', ", TIMESTAMP = 'n');")}
    CREATE STREAM copied AS SELECT * FROM yearly;
    CREATE TABLE days AS SELECT n, COUNT(*) AS c FROM dated WINDOW TUMBLING (SIZE 1 DAY) GROUP BY n;`)
  const retentionOf = async (name: string) => {
    const [topic] = await client.admin.describeConfigs([{ type: 'topic', name }])
    return ['retention.ms', 'retention.bytes']
      .map((wanted) => topic?.configs.find((config) => config.name === wanted)?.value)
      .join()
  }
  expect(await retentionOf('COPIED')).toBe('31536000000,-1')
  const internal = [...(await client.metadata({ fresh: true })).topics.keys()].filter((name) =>
    name.includes(id),
  )
  expect(await Promise.all(['DAYS', ...internal].map(retentionOf))).toEqual(['-1,-1', '-1,-1', '-1,-1'])
  await ksql('INSERT INTO copied SELECT * FROM dated;')
  await expect.poll(() => retentionOf('COPIED')).toBe('-1,-1')
})

it('warns of results that are older than the retention of their topic', async () => {
  await ksql(`${declare('past').replace(');', ", TIMESTAMP = 'n');")}
    CREATE STREAM gone WITH (RETENTION_MS = 3600000) AS SELECT * FROM past;`)
  await send('past', 0, 1_000)
  await expect.poll(() => ksql('DESCRIBE gone EXTENDED;')).toContain('older than the retention.ms of GONE')
})

it('refuses Avro on a topic with JSON, and gives a statement that reads it', async () => {
  await client.admin.createTopics([{ name: 'plain', partitionCount: 1, replicationFactor: 1 }])
  await send('plain', 0, 7)
  const { message } = JSON.parse(
    await ksql("CREATE STREAM plain WITH (KAFKA_TOPIC = 'plain', VALUE_FORMAT = 'AVRO');"),
  )
  expect(message).toContain('are JSON')
  await ksql(message.slice(message.indexOf('CREATE ')))
  expect(await select('SELECT n FROM plain;')).toBe('[7]')
})

it('logs the bytes of a record that it cannot read', async () => {
  await ksql(`${declare('broken')} CREATE STREAM mended AS SELECT * FROM broken;`)
  await client.producer().send({ topic: 'broken', key: null, value: Buffer.from('{"n":') })
  expect(
    await select(
      "SELECT ENCODE(message->deserializationError->recordB64, 'base64', 'utf8') FROM ksql_processing_log WHERE message->type = 0 EMIT CHANGES LIMIT 1;",
    ),
  ).toBe(JSON.stringify(['{"n":']))
})

it('names the file that failed to load when a query calls an unknown function', async () => {
  await ksql(declare('taxed'))
  const text = 'SELECT tax(n) FROM taxed EMIT CHANGES;'
  expect(await post('/loupe/check', { text, start: 0, end: text.length, startAt: 'earliest' })).toContain(
    'tax.js',
  )
})
