import { execFile } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { RunningCluster } from '#broker/launch'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { commandScript } from '../../testing/command-script.ts'
import { CALL_CONTEXT, openSqlFixture, type SqlFixture } from '../../testing/sql-fixture.ts'
import { KAFKA_TABLES } from './kafka-tables.ts'
import { readRanges } from './topics/read-ranges.ts'

const START_MS = Date.UTC(2024, 0, 1)
const EVENT_COUNT = 12_000

let cluster: RunningCluster
let app: SqlFixture
const queryRows = async (text: string) => (await app.run(text)).rows

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1, schemaRegistry: true })
  app = await openSqlFixture(cluster, { limits: { resultRows: 15_000 } })
  await app.fillTopic('orders', ['{"id":1,"city":"Gent"}', '{"id":2,"city":"Wien, \\"AT\\""}'])
  await app.fillTopic(
    'events',
    Array.from({ length: EVENT_COUNT }, (_, n) => ({
      key: Buffer.from(`k${n % 100}`),
      value: Buffer.from(`{"n":${n}}`),
      timestampMs: START_MS + n * 1_000,
    })),
    3,
  )
})

afterAll(async () => {
  await app.close()
  await cluster.stop()
})

describe('reading topics', () => {
  it.each([
    ['SELECT count(n) FROM events e WHERE e._partition IN (0, 2) AND _offset BETWEEN 5 AND 9', '10', 10],
    ['SELECT count(n) FROM events WHERE 3 > _offset AND _partition > 0', '6', 6],
    [
      "SELECT count(n) FROM events WHERE _timestamp >= TIMESTAMP '2024-01-01' + INTERVAL 11990 SECOND",
      '10',
      10,
    ],
    ['SELECT count(n) FROM events WHERE _timestamp > current_date - 1', '0', 0],
    ['SELECT count(n) FROM (FROM events LIMIT 7)', '7', 7],
    ['SELECT count(m) FROM (SELECT abs(n) + 1 AS m FROM events LIMIT 7 OFFSET 2)', '7', 9],
    ['SELECT count(m) FROM (SELECT if(n > 1, 1, 2) AS m FROM events LIMIT 1_0)', '10', 10],
    ['SELECT count(*) FROM (SELECT 1 FROM events LIMIT 10%)', '1200', EVENT_COUNT],
    [
      'SELECT count(*) FROM (SELECT 1) JOIN events e APPROX NEAREST 1 BY DISTANCE e._offset WHERE e._offset > 5',
      '0',
      EVENT_COUNT,
    ],
    ['SELECT count(*) OVER () FROM events LIMIT 1', '12000', EVENT_COUNT],
    ['SELECT count(*) FROM events LIMIT 1', '12000', EVENT_COUNT],
    ['SELECT count(*) FROM events WHERE _offset < 1.4 AND (_offset = 0 OR _partition = 1)', '4', EVENT_COUNT],
    ['SELECT count(*) FROM events a, events b WHERE a._offset = 0 AND b._offset = 1', '9', EVENT_COUNT],
  ])('%s', async (text, count, readRecords) => {
    expect(await app.run(text)).toMatchObject({ rows: [[count]], readRecords })
  })

  it('finds a key in a partition into which the usual producers do not write it', async () => {
    const key = Buffer.from('k7')
    const values = Array.from({ length: EVENT_COUNT }, (_, n) => ({
      key: Buffer.from(`k${n % 100}`),
      value: Buffer.from('{"n":1}'),
    }))
    await app.fillTopic('stray', values.slice(0, 6_000), 3)
    const producer = app.client.producer()
    for (const partition of [0, 1, 2])
      await producer.send({ topic: 'stray', partition, key, value: Buffer.from('{"n":1}') })
    await producer.close()
    await app.produce('stray', values.slice(6_000))
    const result = await app.run('SELECT count(n) FROM stray WHERE _key = :key', {
      parameters: { key: 'k7' },
    })
    expect(result).toMatchObject({ rows: [['123']], notes: [] })
  })

  it('reads past the end of a time range, unless the broker sets the timestamps', async () => {
    const timesMs = Array.from({ length: EVENT_COUNT }, (_, n) => START_MS + (n === 3_000 ? 5 : n) * 1_000)
    await app.fillTopic(
      'late',
      timesMs.map((timestampMs) => ({ timestampMs })),
    )
    const text = "SELECT count(*) FROM late WHERE _timestamp < '2024-01-01 00:01:00'"
    expect(await app.run(text)).toMatchObject({ rows: [['61']], readRecords: EVENT_COUNT, notes: [] })
    const configs = new Map([['message.timestamp.type', 'LogAppendTime']])
    await app.client.admin.createTopics([
      { name: 'stamped', partitionCount: 1, replicationFactor: 1, configs },
    ])
    await app.produce(
      'stamped',
      timesMs.map((timestampMs) => ({ timestampMs })),
    )
    const statement = {
      connectionId: app.connectionId,
      text: text.replace('late', 'stamped'),
      parameters: {},
    }
    expect(await app.run(statement.text)).toMatchObject({ rows: [['0']], readRecords: 0, notes: [] })
    expect(await app.services.sql.explain(statement, CALL_CONTEXT)).toMatchObject([
      { skippedCount: EVENT_COUNT, textOffset: statement.text.indexOf('_timestamp') },
    ])
  })

  it('refuses a read that would exceed its time limit, and names the choices', async () => {
    await app.fillTopic('slow', Array<string>(40).fill(`{"text":"${'x'.repeat(500_000)}"}`))
    await expect(
      app.run('SELECT count(text) FROM slow', { limits: { readTimeoutMs: 1 } }),
    ).rejects.toMatchObject({
      code: 'refused',
      message: expect.stringContaining('up to 40 records of slow'),
    })
  })

  it('adds a note if a query with the scope `newest` reads only part of the topic', async () => {
    expect(await app.run('SELECT count(*), max(n) FROM events', { scope: 'newest' })).toMatchObject({
      rows: [['10000', '11999']],
      caveats: [{ code: 'sampled', message: expect.stringContaining('10,000 of 12,000') }],
    })
  })

  it('refreshes a snapshot when records are added, a column type changes, records are deleted or the topic is recreated', async () => {
    const text = 'SELECT sum(n) FROM growing'
    await app.fillTopic('growing', ['{"n":1}', '{"n":2}'])
    await app.run(text)
    await app.produce('growing', ['{"n":4}'])
    expect(
      await app.services.sql.explain({ connectionId: app.connectionId, text, parameters: {} }, CALL_CONTEXT),
    ).toMatchObject([{ recordCount: 1, snapshot: { newerCount: 1 } }])
    expect(await app.run(text, { scope: 'snapshot' })).toMatchObject({
      rows: [['3']],
      readRecords: 0,
      snapshotAtMs: expect.any(Number),
    })
    expect(await app.run(text)).toMatchObject({ rows: [['7']], readRecords: 1, readBytes: 7 })
    await app.produce('growing', ['{"n":0.5}'])
    expect(await queryRows(text)).toEqual([['7.5']])
    await app.client.admin.deleteRecords('growing', [{ partition: 0, offset: 2 }])
    expect(await queryRows(text)).toEqual([['4.5']])
    await app.client.admin.deleteTopics(['growing'])
    await app.createTopic('growing')
    expect((await app.run('FROM growing', { scope: 'snapshot' })).rows).toEqual([])
  })

  it('fails if the topic is deleted during the read', async () => {
    await app.fillTopic('deleted', Array<string>(8).fill('x'.repeat(700_000)))
    let isDeleted = false
    const recreateTopic = async () => {
      await app.client.admin.deleteTopics(['deleted'])
      await app.createTopic('deleted')
      isDeleted = true
    }
    await expect(
      readRanges({
        ...CALL_CONTEXT,
        client: app.client,
        topic: 'deleted',
        topicId: null,
        ranges: [{ partition: 0, from: 0, to: 8 }],
        visit: () => (isDeleted ? null : recreateTopic()),
      }),
    ).rejects.toMatchObject({ code: 'not-found', message: expect.stringContaining('created again') })
  })

  it('exposes cluster metadata as tables', async () => {
    // The call waits for the first sample.
    const status = await app.services.metrics.status({ connectionId: app.connectionId }, CALL_CONTEXT)
    expect(status).toMatchObject({ clusterProblem: null, storageProblem: null })
    expect(
      await queryRows("SELECT DISTINCT value::INT, unit FROM kafka.metrics WHERE metric = 'brokers'"),
    ).toEqual([['1', 'count']])
    const hasRowsByTable = await queryRows(
      KAFKA_TABLES.map(({ name }) => `SELECT '${name}', count(t) > 0 FROM kafka.${name} t`).join(
        ' UNION ALL ',
      ),
    )
    expect(Object.fromEntries(hasRowsByTable)).toMatchObject({
      topics: 'true',
      configs: 'true',
      brokers: 'true',
      acls: 'false',
    })
    expect(await queryRows("SELECT sum(end_offset) FROM kafka.partitions WHERE topic = 'events'")).toEqual([
      ['12000'],
    ])
  })

  it('distinguishes topics from CTE names, and supports SHOW TABLES', async () => {
    expect(
      await queryRows(
        'WITH RECURSIVE r(n) AS (SELECT 1 UNION SELECT n + 1 FROM r WHERE n < 2) FROM (WITH orders AS (FROM Orders WHERE id = 2) SELECT n FROM orders JOIN r ON id = n); -- end',
      ),
    ).toEqual([['2']])
    expect((await queryRows('show tables;')).flat()).toContain('orders')
  })

  it.each([
    ['DESCRIBE orders', 'id BIGINT'],
    ['show "orders"', 'id BIGINT'],
    ['DESC TABLE Shop.orders', 'id BIGINT'],
    ["SELECT column_name, max AS table FROM (SUMMARIZE orders) WHERE 'é' > ''", 'id 2'],
    ['WITH orders AS (TABLE orders) TABLE orders ORDER BY id DESC', '2 Wien, "AT"'],
  ])('finds the topic in %s', async (text, firstCells) => {
    expect((await queryRows(text))[0]?.slice(0, 2).join(' ')).toBe(firstCells)
  })
})

describe('results', () => {
  it('exports large integers without rounding, and joins files with a topic of another connection', async () => {
    await app.saveConnection('Other shop', 'open')
    const { runId } = await app.run('SELECT 1 AS id, 9007199254740993::HUGEINT AS total')
    for (const format of ['csv', 'json', 'ndjson', 'parquet'] as const)
      await app.services.sql.export({ runId, format, file: `out.${format}` }, CALL_CONTEXT)
    expect(
      await queryRows(
        `SELECT city, total FROM "Other shop".orders NATURAL JOIN 'out.parquet' NATURAL JOIN read_csv('out.csv') NATURAL JOIN 'out.json' a NATURAL JOIN 'out.ndjson' b`,
      ),
    ).toEqual([['Gent', '9007199254740993']])
    await expect(
      app.services.sql.export({ runId, format: 'csv', file: 'out.csv' }, CALL_CONTEXT),
    ).rejects.toMatchObject({ code: 'already-exists' })
  })

  it('produces the result rows to a topic, unless the connection is read-only', async () => {
    await app.createTopic('copy')
    const { runId } = await app.run("SELECT 'k' AS _key, [9007199254740993] AS ids")
    await expect(
      app.services.sql.produce(
        { runId, topic: 'copy', connectionId: await app.saveConnection('Locked', 'readOnly') },
        CALL_CONTEXT,
      ),
    ).rejects.toMatchObject({ code: 'read-only' })
    await app.services.sql.produce({ runId, topic: 'copy', connectionId: app.connectionId }, CALL_CONTEXT)
    await expect.poll(() => queryRows('SELECT _key, ids FROM "copy"')).toEqual([['k', '[9007199254740993]']])
  })

  it('applies masking to records, snapshots and stored results', async () => {
    const { settings, sql } = app.services
    await app.fillTopic('people', [
      {
        key: Buffer.from('a@example.com'),
        value: Buffer.from('{"id":1,"phone":"123"}'),
        headers: [{ key: 'token', value: Buffer.from('t') }],
      },
    ])
    const text = "SELECT id, phone AS moved, _key, _headers['token'] FROM people"
    const { runId, rows } = await app.run(text)
    expect(rows).toEqual([['1', '123', 'a@example.com', 't']])
    await settings.update({ isMasking: true }, CALL_CONTEXT)
    const maskedResult = await app.run(text, { scope: 'snapshot' })
    expect(maskedResult).toMatchObject({
      rows: [['1', ...Array(3).fill(expect.stringMatching(/^••••[\w-]{12}$/))]],
      caveats: [{ code: 'masked' }],
    })
    await expect(sql.rows({ runId, offset: 0 }, CALL_CONTEXT)).rejects.toThrow('masking')
    await expect(sql.export({ runId, format: 'csv', file: 'people.csv' }, CALL_CONTEXT)).rejects.toThrow(
      'masking',
    )
    await settings.update({ isMasking: false }, CALL_CONTEXT)
    await expect(
      sql.produce(
        { runId: maskedResult.runId, connectionId: app.connectionId, topic: 'people' },
        CALL_CONTEXT,
      ),
    ).rejects.toThrow('masked values')
    expect(await queryRows(text)).toEqual(rows)
  })

  it('says whether masking has changed this result', async () => {
    const row = {
      data: { email: 'a@example.com', amount: 4, pin: 7 },
      service: { name: 'shop' },
      user: { name: 'Ann' },
    }
    const value = Buffer.from(JSON.stringify({ before: null, after: row, source: {}, op: 'c' }))
    await app.fillTopic('accounts', [{ key: null, value, headers: [] }])
    await app.services.settings.update({ isMasking: true }, CALL_CONTEXT)
    const findCaveat = async (columns: string) =>
      (await app.run(`SELECT ${columns} FROM accounts a`)).caveats.find(({ code }) => code === 'masked')
        ?.message
    for (const columns of ['sum(data.amount)', 'count(*)', 'a.after.data.amount', 'service.name'])
      expect(await findCaveat(columns), columns).toBeUndefined()
    for (const columns of ['count(DISTINCT data.email)', 'a.data.email', 'after', "data['email']", '*'])
      expect(await findCaveat(columns), columns).toContain('after.data.email')
    await expect(findCaveat('sum(data.pin)')).rejects.toThrow(
      /^(?!.*TRY_CAST).*Masking hides values in after.data.pin/s,
    )
    await app.services.settings.update({ isMasking: false }, CALL_CONTEXT)
  })

  it('prints only the result rows to stdout for a command-line query', async () => {
    const args = [
      commandScript('loupe'),
      'sql',
      'SELECT id, city FROM orders',
      '--format',
      'csv',
      '--connection',
      'Shop',
      '--data-dir',
      app.dataDirectory,
    ]
    expect((await promisify(execFile)(process.execPath, args)).stdout).toBe(
      'id,city\n1,Gent\n2,"Wien, ""AT"""\n',
    )
  })

  it('runs a command-line query in the running app', async () => {
    await app.openCommandEndpoint()
    const text = "SELECT city, repeat('é', 100000) AS long FROM orders JOIN 'ids.csv' USING (id)"
    fs.writeFileSync(path.join(app.dataDirectory, 'ids.csv'), 'id\n1\n')
    const env = { ...process.env, LOUPE_HOME: app.dataDirectory }
    const args = [commandScript('loupe'), 'sql', text, '--format=csv', '--connection=Shop']
    expect((await promisify(execFile)(process.execPath, args, { env, cwd: app.dataDirectory })).stdout).toBe(
      `city,long\nGent,${'é'.repeat(100_000)}\n`,
    )
    expect((await app.services.sql.history({}, CALL_CONTEXT))[0]?.text).toBe(text)
  })
})

describe('bad input', () => {
  // In each statement, `^` marks the expected position of the error.
  it.each([
    ["SELECT '🙂é' FROM ^WHERE", 'Expected a topic'],
    ['SELECT (1 + 2^', 'closing parenthesis'],
    ['FROM dead^-letters', 'double quotes'],
    ["SELECT 'é', :p FROM ^ordres", 'Did you mean orders?'],
    ["/* a */ SELECT 'é', :p FROM orders WHERE ^ctiy = 1", 'Did you mean city?'],
    ['SELECT ^o.citi FROM orders o', 'Did you mean city?'],
    ["FROM ^enable_logging(storage = 'file', storage_path = '/log')", 'not available'],
    ["SELECT (FROM ^query('SELECT 1'))", 'not available'],
    ['^SHOW DATABASES', 'SHOW TABLES'],
    ['FROM ^order-events', '"order-events"'],
    ['SELECT * ^form orders', 'Did you mean FROM?'],
    ['SELECT ^:other', 'needs a value'],
    ["^COPY (SELECT 1) TO 'x.csv'", 'Only SELECT'],
    ["^WITH c AS (COPY (SELECT 1) TO 'x.csv') FROM c", 'Only SELECT'],
    ['^WITH d AS (DELETE FROM orders RETURNING *) FROM d', 'Only SELECT'],
    ['DESCRIBE ^ordres', 'Did you mean orders?'],
    ["FROM ^read_single_csv_file('a.csv')", 'not available'],
    ['SELECT 1; ^INSTALL httpfs', 'one statement'],
  ])('%s', async (text, message) => {
    const runPromise = app.run(text.replace('^', ''), { parameters: { p: "it's long" } })
    await expect(runPromise).rejects.toThrow(message)
    await expect(runPromise).rejects.toMatchObject({ detail: { offset: text.indexOf('^') } })
    expect((await app.services.sql.history({}, CALL_CONTEXT))[0]?.error).toContain(message)
  })

  it('refuses to read files outside the SQL files folder', async () => {
    const secretFile = path.join(app.dataDirectory, 'connections.json')
    fs.symlinkSync(
      secretFile,
      path.join((await app.services.sql.catalog({}, CALL_CONTEXT)).filesFolder, 'link.json'),
    )
    for (const table of [
      "'../../connections.json'",
      "'link.json'",
      `read_json("${secretFile}")`,
      "glob('../../*')",
      "read_blob(['../../connections.json'])",
      `read_text('' || '${secretFile}')`,
      "'http://127.0.0.1:1/a.csv'",
    ])
      await expect(app.run(`FROM ${table}`), table).rejects.toMatchObject({
        code: 'invalid-input',
        message: expect.stringContaining('files in'),
      })
  })

  const ENDLESS_QUERY = 'SELECT sum(a.range * b.range) FROM range(9999999) a, range(999999) b'

  it('cancels a query, and truncates a cross join at the row limit', async () => {
    const abortController = new AbortController()
    await expect(
      app.run(ENDLESS_QUERY, {
        signal: abortController.signal,
        onProgress: ({ step }) => step === 'Running the query' && abortController.abort(),
      }),
    ).rejects.toMatchObject({ code: 'cancelled' })
    const queryResult = await app.run('SELECT a.n FROM events a, events b, events c')
    expect(queryResult).toMatchObject({ rowCount: 15_000, caveats: [{ code: 'limited' }] })
    expect(
      await app.services.sql.rows({ runId: queryResult.runId, offset: 14_998 }, CALL_CONTEXT),
    ).toHaveLength(2)
  })

  it('spills to disk at the memory limit, and fails if the query still needs too much memory or disk space', async () => {
    const memoryBytes = 32 * 1024 ** 2
    const largeQuery =
      'WITH t AS MATERIALIZED (SELECT range AS n FROM range(6000000)) SELECT max(n), min(n) FROM t WHERE n <= (SELECT max(n) FROM t)'
    const appWithDiskSpace = await openSqlFixture(cluster, { limits: { memoryBytes } })
    await expect(appWithDiskSpace.run('SELECT list(range) FROM range(50000000)')).rejects.toThrow(
      'more memory',
    )
    expect((await appWithDiskSpace.run(largeQuery)).rows).toEqual([['5999999', '0']])
    await appWithDiskSpace.close()
    const appWithLittleDiskSpace = await openSqlFixture(cluster, {
      limits: { memoryBytes, diskBytes: 1_000_000 },
    })
    await expect(appWithLittleDiskSpace.run(largeQuery)).rejects.toThrow('more memory')
    await appWithLittleDiskSpace.close()
  })

  it('fails a query that exceeds the time limit or the disk space limit', async () => {
    const limitedApp = await openSqlFixture(cluster, { limits: { timeoutMs: 200, diskBytes: 100_000 } })
    await expect(limitedApp.run(ENDLESS_QUERY)).rejects.toThrow('time limit')
    await expect(limitedApp.run('FROM events')).rejects.toThrow('disk space')
    await limitedApp.close()
  })
})

it('loses no row of a Parquet dictionary to a COALESCE of constant columns, in a topic or a file', async () => {
  const { runId } = await app.run("SELECT range AS n, 'k' || range % 100 AS _key FROM range(12000)")
  await app.services.sql.export({ runId, format: 'parquet', file: 'own.parquet' }, CALL_CONTEXT)
  for (const table of ['events', "'own.parquet'"]) {
    const rows = await queryRows(`SELECT count(*) FROM (SELECT *, NULL AS a, 'x' AS b FROM ${table})
      WHERE CASE WHEN n IN (1, 99, 198, 70) THEN _key || coalesce(a::VARCHAR, b) = _key || 'x' ELSE true END`)
    expect(rows, table).toEqual([[String(EVENT_COUNT)]])
  }
})
