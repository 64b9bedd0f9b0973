/** What the database connectors cannot deliver right must fail the task, or give a warning with its name. */
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { skipUnless } from '../../../testing/requirements.ts'
import type { Finding } from '../plugin.ts'
import type { Config } from '../settings.ts'
import { type ConnectFixture, openConnectFixture, SOON } from '../testing/connect-fixture.ts'
import { readUntilSilence } from '../testing/read-until-silence.ts'
import { testMergedKeys, testUniqueKeys } from '../testing/sink-key-cases.ts'
import { testQueryResults } from '../testing/sink-result-cases.ts'
import { WORKLOAD_SERVERS, type WorkloadServer } from '../testing/workloads/workload-servers.ts'

const PLAIN_JSON = {
  'key.converter': 'JsonConverter',
  'value.converter': 'JsonConverter',
  'key.converter.schemas.enable': 'false',
  'value.converter.schemas.enable': 'false',
}
const TABLE = ['CREATE TABLE c (id int PRIMARY KEY, a int, b int)', 'INSERT INTO c VALUES (1, 1, 1)']

let connect: ConnectFixture
let server: WorkloadServer
let testCount = 0
/** The name of the test's schema or database, of its connector, and of its topic prefix. */
let space = ''

const run = (...statements: string[]) => server.run(space, statements)
const captureConfig = () => ({
  ...server.captureConfig(space, testCount),
  ...PLAIN_JSON,
  'topic.prefix': space,
})
const pollConfig = () => ({
  'connector.class': 'io.confluent.connect.jdbc.JdbcSourceConnector',
  'connection.url': server.jdbcUrl(space),
  mode: 'incrementing',
  'incrementing.column.name': 'id',
  'topic.prefix': space,
})
const readValues = async (topic = `${space}.${space}.c`) =>
  (await connect.read(topic)).map(({ value }) => JSON.parse(value ?? 'null'))
const expectFailure = (text: string) =>
  expect
    .poll(() => connect.task(space), SOON)
    .toMatchObject({ state: 'FAILED', trace: expect.stringContaining(text) })

async function prepare(statements: readonly string[]): Promise<void> {
  testCount += 1
  space = `t${testCount}`
  await server.createSpace(space)
  await run(...statements)
}

/** Resolves when the snapshot has ended. */
async function capture(statements: readonly string[], config: Config = {}): Promise<void> {
  await prepare(statements)
  await connect.put(space, { ...captureConfig(), ...config })
  await expect
    .poll(async () => (await connect.call(`GET /connectors/${space}/offsets`)).text, SOON)
    .toMatch(/COMMIT|log_id/)
}

async function expectWarnings(...texts: string[]): Promise<void> {
  const read = async () =>
    (await connect.call('GET /loupe/tasks')).body.flatMap(({ warnings }: { warnings: string[] }) => warnings)
  await expect
    .poll(read, SOON)
    .toEqual(expect.arrayContaining(texts.map((text) => expect.stringContaining(text.replace('@', space)))))
}

beforeAll(async () => {
  connect = await openConnectFixture()
})
afterAll(() => connect.close())

for (const { name, skipReason, start } of WORKLOAD_SERVERS)
  describe(name, skipUnless(skipReason === null, skipReason ?? ''), () => {
    beforeAll(async () => {
      server = await start()
    }, SOON.timeout * 4)
    afterEach(async () => {
      for (const each of (await connect.call('GET /connectors')).body)
        await connect.call(`DELETE /connectors/${each}`)
      await connect.call('POST /loupe/release', { config: captureConfig() })
    })
    afterAll(() => server.stop())
    testAnyServer(name)
    testIdlePatterns(name)
    testSnapshots()
    testNarrowColumns()
    const scene = { current: () => ({ connect, server, space }), prepare, run, expectFailure, expectWarnings }
    testUniqueKeys(name, scene)
    testMergedKeys(name, scene)
    testQueryResults(scene)
    testPolledTables(name)
    if (name === 'PostgreSQL') testPostgres()
    else testBinaryLog()
    if (name === 'MySQL') testMysql()
  })

function testIdlePatterns(product: string): void {
  const people = 'CREATE TABLE c (id int PRIMARY KEY, email text, passwd text)'
  /** In a pattern and in the results, `@` stands for the space. */
  const inspect = async (setting: string, pattern: string, settings: Config = {}) => {
    const config = { ...captureConfig(), ...settings, [setting]: pattern.replaceAll('@', space) }
    const { findings } = (await connect.call('POST /loupe/inspect', { config })).body
    return findings
      .filter(({ text }: Finding) => text.includes('hides nothing'))
      .map(({ isMistake, text }: Finding) => `${isMistake ? 'mistake' : 'warning'}: ${text}`)
      .join()
      .replaceAll(space, '@')
  }

  it('proves that a mask or an exclusion matches no column, and names the nearest one', async () => {
    await prepare([people, 'CREATE TABLE other (emials text)'])
    for (const [setting, pattern, expected] of [
      ['column.mask.with.8.chars', '@.c.emial', /^mistake: .* The nearest column is @.c.email.$/],
      ['column.truncate.to.2.chars', String.raw`.*\.e_mail`, /^mistake: .* is @.c.email.$/],
      // Only the server's own tables have such columns.
      ['column.mask.hash.v2.MD5.with.salt.s', '.*[.](rol)?password', /^mistake: .* is @.c.passwd.$/],
      ['column.blacklist', 'c.passwd', /^mistake: .* whole name, such as @.c.passwd.$/],
      ['column.exclude.list', '@.C.EMAIL', /^$/],
      ['table.exclude.list', 'other', /^mistake: .* whole name, such as @.other.$/],
      ['table.exclude.list', '.*_old', /^warning: /],
    ] as const) {
      const settings = setting.startsWith('table') ? { 'table.include.list': '' } : {}
      expect(await inspect(setting, pattern, settings)).toMatch(expected)
    }
  })

  if (product === 'PostgreSQL') return
  it('proves nothing about columns that the catalog can hide from the user', async () => {
    await prepare([people, 'CREATE TABLE c_open (id int)'])
    const user = `limited@'127.0.0.1'`
    await run(
      `CREATE USER ${user} IDENTIFIED BY 'limited-secret'`,
      `GRANT SELECT (id) ON c TO ${user}`,
      `GRANT SELECT ON c_open TO ${user}`,
    )
    const login = { 'database.user': 'limited', 'database.password': 'limited-secret' }
    const everywhere = { ...login, 'database.include.list': '', 'table.include.list': '' }
    const check = (pattern: string, settings: Config) => inspect('column.exclude.list', pattern, settings)
    for (const pattern of ['@.c.email', '.*[.]email', '@.c_open.email|@.c.email'])
      expect(await check(pattern, login)).toMatch(/^warning/)
    expect(await check('@.c_open.email', login)).toMatch(/^mistake/)
    await run(`GRANT SELECT ON ${space}.* TO ${user}`)
    expect(await check('.*[.]emial', login)).toMatch(/^mistake/)
    expect(await check('.*[.]emial', everywhere)).toMatch(/^warning/)
    await run(`GRANT SELECT ON *.* TO ${user}`)
    expect(await check('.*[.]emial', everywhere)).toMatch(/^mistake/)
  })
}

function testSnapshots(): void {
  it('reads single tables on a signal from a table or a topic, and on request', async () => {
    const signals = 'CREATE TABLE signals (id varchar(9) PRIMARY KEY, type varchar(32), data varchar(200))'
    await capture([...TABLE, 'INSERT INTO c VALUES (2, 2, 2), (3, 3, 3)', signals], {
      'snapshot.mode': 'no_data',
      'incremental.snapshot.chunk.size': '2',
      'signal.data.collection': `t${testCount + 1}.signals`,
      'signal.enabled.channels': 'source,kafka',
      'signal.kafka.topic': 'signals',
    })
    const data = { 'data-collections': [`${space}[.]c`, 'typo'] }
    const requests = [
      () => run(`INSERT INTO signals VALUES ('1', 'execute-snapshot', '${JSON.stringify(data)}')`),
      () =>
        connect.produce('signals', [
          { key: space, value: JSON.stringify({ type: 'execute-snapshot', data }) },
        ]),
      () => connect.call(`POST /connectors/${space}/snapshots`, { tables: ['c'] }),
    ]
    const readEvents = async () =>
      (await readValues()).map(({ op, after, source }) => `${op}${after.id} ${source.snapshot}`)
    for (const [index, request] of requests.entries()) {
      await request()
      const rows = Array.from({ length: 3 * (index + 1) }, (_, row) => `r${(row % 3) + 1} incremental`)
      await expect.poll(readEvents, SOON).toEqual(rows)
    }
    await expectWarnings('A signal asks for typo')
    expect((await connect.call(`POST /connectors/${space}/snapshots`, { tables: ['d'] })).text).toContain(
      'captures no table d',
    )
  })
}

function testNarrowColumns(): void {
  it('stores no rounded value unless the sink allows it', async () => {
    await prepare(['CREATE TABLE fees (id varchar(9) PRIMARY KEY, rate decimal(8,2))'])
    const fields = ['id', 'rate'].map((field) => ({ field, type: 'string' }))
    const toRecord = (id: string, rate: string) => ({
      value: JSON.stringify({ schema: { type: 'struct', fields }, payload: { id, rate } }),
    })
    await connect.produce(space, [toRecord('a', '1.2500'), toRecord('b', '0.004999')])
    const config = {
      'connector.class': 'io.confluent.connect.jdbc.JdbcSinkConnector',
      'connection.url': server.jdbcUrl(space),
      topics: space,
      'table.name.format': 'fees',
      'insert.mode': 'upsert',
      'pk.mode': 'record_value',
      'pk.fields': 'id',
    }
    await connect.put(space, config)
    await expectFailure('offset 1 of')
    await expectFailure('The column rate of fees')
    await connect.put(space, { ...config, 'loupe.rounding': 'warn' })
    await expectWarnings('loses digits after the point')
  })
}

function testPolledTables(product: string): void {
  it('names a polled table that is swapped during a pause, or that is gone', async () => {
    const create = (name: string, ids: string) => [
      `CREATE TABLE ${name} (id int PRIMARY KEY)`,
      `INSERT INTO ${name} VALUES ${ids}`,
    ]
    await prepare(['p_gone', 'p_kept', 'p_swapped'].flatMap((name) => create(name, '(2)')))
    const createdAtMs = Date.now()
    await connect.put(space, { ...pollConfig(), 'table.include.list': `(.*[.])?${space}[.]p_.*` })
    await expect
      .poll(async () => (await connect.call(`GET /connectors/${space}/offsets`)).text, SOON)
      .toContain('p_swapped')
    await connect.call(`PUT /connectors/${space}/pause`)
    // MySQL tells tables apart by the second of their creation, and the clock of files lags a little.
    if (product !== 'PostgreSQL') await expect.poll(Date.now, SOON).toBeGreaterThan(createdAtMs + 1_100)
    await expect.poll(() => connect.task(space), SOON).toMatchObject({ state: 'PAUSED' })
    await run(
      ...create('staging', '(1), (2), (3)'),
      'INSERT INTO p_kept VALUES (3)',
      'DROP TABLE p_gone, p_swapped',
      'ALTER TABLE staging RENAME TO p_swapped',
    )
    await connect.call(`PUT /connectors/${space}/resume`)
    await expectWarnings('@.p_swapped was replaced', '@.p_gone is no longer read')
    expect((await connect.call('GET /loupe/tasks')).body[0].warnings.join()).not.toContain('p_kept')
  })
}

function testAnyServer(product: string): void {
  it('fails if the log has lost the stored offset, and reads the tables again with when_needed', async () => {
    await capture(TABLE)
    await connect.call(`DELETE /connectors/${space}`)
    await connect.call('POST /loupe/release', { config: captureConfig() })
    const reset = product === 'MySQL' ? 'RESET BINARY LOGS AND GTIDS' : 'RESET MASTER'
    await run(
      'INSERT INTO c VALUES (2, 2, 2)',
      product === 'PostgreSQL'
        ? `SELECT pg_create_logical_replication_slot('slot${testCount}', 'pgoutput')`
        : reset,
    )
    // The new log grows past the stored position.
    await run(`CREATE TABLE filler AS SELECT repeat('x', 50000) AS x`)
    await connect.put(space, captureConfig())
    await expectFailure('so the changes since the stored offset are lost')
    await connect.put(space, { ...captureConfig(), 'snapshot.mode': 'when_needed' })
    await expectWarnings('so the tables were read again')
    await expect.poll(async () => (await readValues()).map(({ after }) => after.id), SOON).toEqual([1, 1, 2])
    for (const step of ['POST /restart?includeTasks=true', 'PUT /pause', 'PUT /resume'])
      await connect.call(step.replace('/', `/connectors/${space}/`))
    await expectWarnings('so the tables were read again')
    expect((await connect.read('connect-status')).map(({ key }) => key).join()).toContain('were read again')
    await connect.call(`DELETE /connectors/${space}/warnings`)
    expect((await connect.call('GET /loupe/tasks')).body).toMatchObject([{ warnings: [] }])
  })

  it('warns of deleted rows after a reset of the offsets, but not at the first start', async () => {
    await capture(TABLE)
    expect((await connect.call('GET /loupe/tasks')).body).toMatchObject([{ warnings: [] }])
    await connect.call(`PUT /connectors/${space}/stop`)
    await connect.call(`DELETE /connectors/${space}/offsets`)
    await connect.call('POST /loupe/release', { config: captureConfig() })
    await run('DELETE FROM c')
    await connect.call(`PUT /connectors/${space}/resume`)
    await expectWarnings('A copy can keep rows that were deleted')
  })

  it('reads the names of Debezium 1 with a note, and refuses a second reader of the same stream', async () => {
    const formerNames = { 'topic.prefix': '', 'database.server.name': product, 'column.blacklist': '.*[.]b' }
    await capture(TABLE, formerNames)
    expect((await readValues(`${product}.${space}.c`))[0].after).toEqual({ id: 1, a: 1 })
    const config: Config = { ...captureConfig(), ...formerNames, name: 'second' }
    const { text } = await connect.call(
      `PUT /connector-plugins/${config['connector.class']}/config/validate`,
      config,
    )
    expect(text).toContain('column.blacklist is an old name of column.exclude.list')
    expect(text).toContain(`The connector ${space} already uses`)
  })

  it('gives up a server that has gone silent', async () => {
    await prepare(TABLE)
    expect(await readUntilSilence(captureConfig(), connect.client)).toMatchObject({
      name: 'RetriableException',
      message: expect.stringContaining('no longer answers'),
    })
  })

  it('polls local times, and names the rows that it skips or cannot reach', async () => {
    await prepare([
      `CREATE TABLE p (id int PRIMARY KEY, changed ${server.dialect.localTimeType} NOT NULL, due date)`,
      `INSERT INTO p VALUES (1, '2024-07-01 09:00:00', '${product === 'PostgreSQL' ? 'infinity' : '0000-00-00'}'),
        (2, '2024-07-01 09:00:01', NULL), (3, '1960-01-01', NULL), (4, '2999-01-01', NULL), (5, '1970-01-01 01:00:00', NULL)`,
    ])
    await connect.put(space, {
      ...PLAIN_JSON,
      'connector.class': 'io.confluent.connect.jdbc.JdbcSourceConnector',
      'connection.url': server.jdbcUrl(space),
      mode: 'timestamp',
      'timestamp.column.name': 'changed',
      'table.whitelist': 'p',
      'topic.prefix': space,
      'db.timezone': 'Europe/Paris',
      'errors.tolerance': 'all',
    })
    await expect
      .poll(() => readValues(`${space}p`), SOON)
      .toEqual([{ id: 2, changed: Date.UTC(2024, 6, 1, 7, 0, 1), due: null }])
    await expectWarnings(
      '@.p cannot be read. The column due',
      'before 1970',
      'the start of 1970',
      'in the future',
    )
    await expect.poll(async () => (await connect.call('GET /loupe/tasks')).body[0].skippedCount, SOON).toBe(1)
    await connect.call(`POST /connectors/${space}/tasks/0/restart`)
    await expectWarnings('An earlier run has skipped')
  })
}

function testPostgres(): void {
  it('names the tables, columns and values that its events lack', async () => {
    await capture(
      [
        'CREATE TABLE c (id int PRIMARY KEY, twice int GENERATED ALWAYS AS (id * 2) STORED, q tsquery, n numeric, i interval, d int DEFAULT 1, grid int[])',
        'CREATE UNLOGGED TABLE c_fast (id int)',
        'CREATE TABLE c_parts (id int) PARTITION BY HASH (id); CREATE TABLE part PARTITION OF c_parts FOR VALUES WITH (MODULUS 1, REMAINDER 0)',
        'CREATE TABLE c_forgotten (id int); CREATE PUBLICATION few FOR TABLE c, c_parts; INSERT INTO c (id) VALUES (1)',
      ],
      { 'publication.name': 'few', 'errors.tolerance': 'all' },
    )
    await run(
      `INSERT INTO c (id, grid) VALUES (2, '{{1},{2}}')`,
      `INSERT INTO c (id, n, i, d) VALUES (3, 'NaN', '1 month', NULL)`,
    )
    await expectWarnings(
      'generated column twice of @.c',
      'q of @.c is left out',
      'n of @.c has a value',
      'i of @.c lose',
      'the field d in @.',
      'grid of @.c cannot be read',
      '@.c_fast is unlogged',
      '@.c_parts is published under',
      'few lacks @.c_forgotten',
    )
    await expect
      .poll(() => readValues(), SOON)
      .toMatchObject([{ after: { id: 1, twice: 2 } }, { after: { id: 3 } }])
  })

  it('notices values that a new file, a partition or a wrapped enum hides in the catalog', async () => {
    await capture(
      [
        ...TABLE,
        `CREATE TYPE mood AS ENUM ('x')`,
        'CREATE DOMAIN feeling AS mood',
        'CREATE TABLE c_enum (id int PRIMARY KEY, moods feeling[])',
        'CREATE TABLE c_root (id int PRIMARY KEY) PARTITION BY LIST (id)',
        'CREATE TABLE c_leaf PARTITION OF c_root DEFAULT',
      ],
      { 'publish.via.partition.root': 'true' },
    )
    await run(
      'ALTER TABLE c ADD n int DEFAULT 5',
      'VACUUM FULL c',
      `ALTER TYPE mood RENAME VALUE 'x' TO 'y'`,
      'ALTER TABLE c_root ADD n int DEFAULT 5',
      'ALTER TABLE c_root ALTER n DROP DEFAULT',
      'INSERT INTO c_root VALUES (1)',
    )
    await expectWarnings('@.c has a new', '@.c_enum has a new', '@.c_root has a new')
  })
  it('names a polled table with row-level security', async () => {
    await prepare([
      ...TABLE,
      `ALTER TABLE c ENABLE ROW LEVEL SECURITY; CREATE ROLE reader LOGIN PASSWORD 'reader-secret'`,
    ])
    await run(`GRANT USAGE ON SCHEMA ${space} TO reader; GRANT SELECT ON c TO reader`)
    const url = server.jdbcUrl(space).replace(/\?.*/, '?user=reader&password=reader-secret')
    await connect.put(space, { ...pollConfig(), 'connection.url': url, 'table.whitelist': 'c' })
    await expectWarnings('can hide rows of postgres.@.c')
  })

  it('fails at a delete without its key, after the changes before it', async () => {
    await capture(TABLE, { 'message.key.columns': '.*:a' })
    await run('INSERT INTO c VALUES (2, 2, 2); DELETE FROM c')
    await expectFailure('its replica identity lacks the key column a')
    expect(await readValues()).toMatchObject([{ op: 'r' }, { op: 'c' }])
  })

  it('unwraps a delete to a tombstone, and keeps a large value in spite of another placeholder', async () => {
    const avro = { 'key.converter': 'AvroConverter', 'value.converter': 'AvroConverter' }
    await capture(
      [
        'CREATE TABLE c (id int PRIMARY KEY, "a b" text); ALTER TABLE c ALTER "a b" SET STORAGE EXTERNAL',
        `INSERT INTO c SELECT generate_series(1, 3), repeat('x', 9000)`,
      ],
      {
        ...avro,
        'field.name.adjustment.mode': 'avro',
        'tombstones.on.delete': 'false',
        'unavailable.value.placeholder': 'same',
        transforms: 'u',
        'transforms.u.type': 'UnwrapFromEnvelope',
      },
    )
    await run('UPDATE c SET id = id; DELETE FROM c WHERE id = 2; UPDATE c SET id = 4 WHERE id = 3')
    await connect.put('sink', {
      ...avro,
      'connector.class': 'io.confluent.connect.jdbc.JdbcSinkConnector',
      'connection.url': server.jdbcUrl(space),
      topics: `${space}.${space}.c`,
      'table.name.format': 'target',
      'auto.create': 'true',
      'insert.mode': 'upsert',
      'pk.mode': 'record_key',
      'delete.enabled': 'true',
    })
    await expect
      .poll(async () => (await run('SELECT id, length(a_b) FROM target ORDER BY 1')).join(' '), SOON)
      .toBe('1,9000 4,9000')
  })

  it('writes the expanded JSON of an outbox as Avro', async () => {
    await capture(
      [
        'CREATE TABLE c (id int PRIMARY KEY, aggregatetype text, aggregateid text, payload jsonb)',
        `INSERT INTO c VALUES (1, 'sale', 's', '{"lines": [{"n": 1}, {"n": 2.5, "item": {"name": "bolt"}}], "note": null}')`,
      ],
      {
        'value.converter': 'AvroConverter',
        transforms: 'o',
        'transforms.o.type': 'EventRouter',
        'transforms.o.table.expand.json.payload': 'true',
      },
    )
    expect(await connect.read('outbox.event.sale')).toMatchObject([
      { value: expect.stringContaining('bolt') },
    ])
  })
}

function testBinaryLog(): void {
  it('reads each row of a table whose keys the server sorts only by their start', async () => {
    const rows = Array.from({ length: 40 }, (_, index) => `(concat(repeat('x', 1500), ${(index * 17) % 41}))`)
    await capture(
      [
        'CREATE TABLE c (url varchar(2000) CHARACTER SET latin1 NOT NULL UNIQUE, a int)',
        `INSERT INTO c (url) VALUES ${rows.join()}`,
      ],
      { 'snapshot.mode': 'no_data', 'incremental.snapshot.chunk.size': '7' },
    )
    await connect.call(`POST /connectors/${space}/snapshots`, { tables: ['c'] })
    await expect
      .poll(async () => new Set((await readValues()).map(({ after }) => after.url)).size, SOON)
      .toBe(40)
  })

  it('fails at a change that is not logged in full, or goes on with warnings', async () => {
    await capture([
      ...TABLE,
      'CREATE TABLE c_old (id int PRIMARY KEY, due date) PARTITION BY HASH (id) PARTITIONS 2',
    ])
    await run(
      'INSERT INTO c VALUES (2, 2, 2)',
      'SET binlog_row_image = MINIMAL',
      'UPDATE c SET a = 5',
      'DELETE FROM c WHERE id = 1',
    )
    await expectFailure(`A change of ${space}.c lacks the column b`)
    await run('SET binlog_format = STATEMENT', '/* all */ UPDATE c SET a = 6')
    await run(
      `XA START 'x'`,
      `INSERT INTO c_old VALUES (1, '0000-00-00')`,
      `XA END 'x'`,
      `XA PREPARE 'x'`,
      `XA ROLLBACK 'x'`,
      'ALTER TABLE c_old TRUNCATE PARTITION p0',
    )
    await connect.put(space, { ...captureConfig(), 'event.processing.failure.handling.mode': 'warn' })
    await expectWarnings(
      '@.c lacks the column b',
      'changes of @.c are missing',
      'due of @.c_old has a value',
      '@.c_old can show changes that were undone',
      '@.c_old had rows moved',
    )
    await expect
      .poll(() => readValues(), SOON)
      .toMatchObject([{ op: 'r' }, { op: 'c' }, { op: 'd', before: { id: 1 } }, null])
  })

  it('names the tables and columns that the user may not read', async () => {
    const names = ['c_listed', 'c_matched', 'c_part', 'c_empty']
    await prepare([...TABLE, ...names.map((name) => `CREATE TABLE ${name} LIKE c`)])
    const user = `reader@'127.0.0.1'`
    await run(
      'INSERT INTO c_part VALUES (1, 1, 1)',
      `CREATE USER ${user} IDENTIFIED BY 'reader-secret'`,
      `GRANT REPLICATION SLAVE, REPLICATION CLIENT ON *.* TO ${user}`,
      `GRANT SELECT ON c TO ${user}`,
      ...['c_part', 'c_empty'].map((name) => `GRANT SELECT (id, a) ON ${name} TO ${user}`),
    )
    await connect.put(space, {
      ...captureConfig(),
      'database.user': 'reader',
      'database.password': 'reader-secret',
      'snapshot.locking.mode': 'none',
      'table.include.list': `${space}.c_listed,${space}[.]c.*`,
    })
    await expectWarnings('needs SELECT on @.c_listed', 'only some columns of @.c_part')
    await run(...['c', 'c_matched', 'c_empty'].map((name) => `INSERT INTO ${name} VALUES (2, 2, 2)`))
    await expectWarnings('needs SELECT on @.c_matched', 'only some columns of @.c_empty')
    expect((await connect.call('GET /loupe/tasks')).body[0].warnings.join()).not.toMatch(/\.c\b/)
  })

  it('writes schema changes, and reads an event that is larger than a packet', async () => {
    await capture(TABLE, { 'include.schema.changes': 'true', 'column.exclude.list': '.*big' })
    await run('ALTER TABLE c ADD big longblob FIRST', `INSERT INTO c VALUES (repeat('x', 17000000), 2, 3, 4)`)
    await expect.poll(async () => (await readValues())[1]?.after, SOON).toEqual({ id: 2, a: 3, b: 4 })
    await expect
      .poll(() => readValues(space), SOON)
      .toMatchObject([
        { databaseName: space, tableChanges: [{ type: 'CREATE', table: { primaryKeyColumnNames: ['id'] } }] },
        {
          ddl: 'ALTER TABLE c ADD big longblob FIRST',
          tableChanges: [{ type: 'ALTER', id: `"${space}"."c"` }],
        },
      ])
  })
}

function testMysql(): void {
  it('takes no global lock with snapshot.locking.mode=none', async () => {
    const countFlushes = () => server.run('mysql', [`SHOW GLOBAL STATUS LIKE 'Com_flush'`])
    const before = await countFlushes()
    await capture(TABLE, { 'snapshot.locking.mode': 'none' })
    expect(await readValues()).toMatchObject([{ op: 'r' }])
    expect(await countFlushes()).toEqual(before)
  })

  it('applies partial updates of JSON', async () => {
    await capture([
      'CREATE TABLE c (id int PRIMARY KEY, other json, j json)',
      `INSERT INTO c VALUES (1, '[]', JSON_OBJECT('a b', JSON_ARRAY(1.0e0, 2, 'three', 12.50), 'gone', 1, 'padding', repeat('x', 500)))`,
    ])
    const changes = [
      `JSON_SET(j, '$."a b"[1]', 7)`,
      `JSON_REMOVE(j, '$.gone', '$."a b"[1]')`,
      `JSON_REPLACE(j, '$."a b"[last - 1]', 'x')`,
    ]
    const texts: string[] = []
    for (const change of changes)
      texts.push(
        String(
          await run(
            `SET binlog_row_value_options = 'PARTIAL_JSON'`,
            `UPDATE c SET j = ${change}`,
            'SELECT j FROM c',
          ),
        ),
      )
    await expect
      .poll(async () => (await readValues()).slice(1).map(({ after }) => after.j), SOON)
      .toEqual(texts)
  })
}
