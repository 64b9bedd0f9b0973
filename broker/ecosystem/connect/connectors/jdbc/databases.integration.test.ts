import path from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { SeededRandom } from '../../../../base/random.ts'
import { skipUnless } from '../../../../testing/requirements.ts'
import { type ConnectFixture, openConnectFixture, SOON } from '../../testing/connect-fixture.ts'
import { HAS_MARIADB, type MysqlServer, startMysql } from '../../testing/mysql-server.ts'
import {
  POSTGRES_BIN,
  POSTGRES_PASSWORD,
  type PostgresServer,
  startPostgres,
} from '../../testing/postgres-server.ts'

const AVRO = { 'key.converter': 'AvroConverter', 'value.converter': 'AvroConverter' }
const PLAIN_JSON = {
  'key.converter': 'JsonConverter',
  'value.converter': 'JsonConverter',
  'key.converter.schemas.enable': 'false',
  'value.converter.schemas.enable': 'false',
}
const REPLICA = {
  'connector.class': 'io.debezium.connector.jdbc.JdbcSinkConnector',
  'insert.mode': 'upsert',
  'primary.key.mode': 'record_key',
  'delete.enabled': 'true',
  'schema.evolution': 'basic',
  'quote.identifiers': 'true',
}

describe(
  'the connectors for databases',
  skipUnless(POSTGRES_BIN !== null && HAS_MARIADB, 'PostgreSQL or MariaDB is not installed'),
  () => {
    let postgres: PostgresServer
    let maria: MysqlServer
    let connect: ConnectFixture
    const sqlite = (sql: string) => {
      const database = new DatabaseSync(path.join(connect.folder, 'shop.db'), { timeout: 5_000 })
      try {
        return database
          .prepare(sql)
          .all()
          .map((row) => Object.values(row))
      } finally {
        database.close()
      }
    }
    const databases = {
      postgres: () => ({
        config: {
          'connection.url': `jdbc:postgresql://127.0.0.1:${postgres.port}/postgres?user=postgres`,
          'connection.password': POSTGRES_PASSWORD,
        },
        query: (sql: string) => postgres.query(sql),
      }),
      mariadb: () => ({
        config: maria.jdbcConfig,
        query: (sql: string) => maria.query(`SET sql_mode = 'ANSI_QUOTES', time_zone = '+00:00'`, sql),
      }),
      sqlite: () => ({
        config: { 'connection.url': 'jdbc:sqlite:shop.db' },
        query: async (sql: string) => sqlite(sql),
      }),
    }
    const NAMES = ['postgres', 'mariadb', 'sqlite'] as const
    const readValues = async (topic: string) =>
      (await connect.read(topic)).map(({ value }) => JSON.parse(value ?? 'null'))
    const readWarnings = async (name: string) => {
      const tasks: { connector: string; warnings: string[] }[] = (await connect.call('GET /loupe/tasks')).body
      return tasks.flatMap(({ connector, warnings }) => (connector === name ? warnings : [])).join()
    }
    beforeAll(async () => {
      ;[postgres, maria, connect] = await Promise.all([
        startPostgres(),
        startMysql('MariaDb'),
        openConnectFixture(),
      ])
    })
    afterAll(async () => {
      await connect.close()
      await Promise.all([postgres.stop(), maria.stop()])
    })

    it('stores a NULL key once in SQLite, even if the table has no other column', async () => {
      const schema = { type: 'struct', fields: [{ field: 'id', type: 'int32', optional: true }] }
      const rows = [null, 1, null, 2].map((id) => JSON.stringify({ schema, payload: { id } }))
      await connect.produce(
        'ids',
        rows.map((row) => ({ key: row, value: row })),
      )
      await connect.put('ids', { ...REPLICA, ...databases.sqlite().config, topics: 'ids' })
      await expect.poll(() => sqlite('SELECT id FROM ids ORDER BY id'), SOON).toEqual([[null], [1], [2]])
    })

    const WAITING_SOURCE = {
      ...PLAIN_JSON,
      'connector.class': 'io.confluent.connect.jdbc.JdbcSourceConnector',
      'incrementing.column.name': 'id',
      'timestamp.column.name': 'at',
      'poll.interval.ms': '20',
      'loupe.open.transactions': 'wait',
    }

    it.concurrent.for([
      ['postgres', 'incrementing'],
      ['postgres', 'timestamp'],
      ['mariadb', 'timestamp+incrementing'],
    ] as const)(
      'polls each row of %s once in the mode %s, however late it commits',
      async ([server, mode], { expect }) => {
        const name = `late_${server}_${mode.replace('+', '_')}`
        const run = (...statements: string[]) =>
          server === 'postgres' ? postgres.query(statements.join(';')) : maria.query(...statements)
        const insert = `INSERT INTO ${name} (at) VALUES (now())`
        await run(`CREATE TABLE ${name} (id serial PRIMARY KEY, at timestamp(0) NOT NULL)`, insert)
        await connect.put(name, {
          ...WAITING_SOURCE,
          ...databases[server]().config,
          mode,
          'table.whitelist': name,
        })
        const countRecords = async () => (await connect.read(name)).length
        await expect.poll(countRecords, SOON).toBe(1)
        const random = new SeededRandom(7)
        const pause = (maxSeconds: number) =>
          `SELECT ${server === 'postgres' ? 'pg_sleep' : 'sleep'}(${random.next() * maxSeconds})`
        const writers = [1.5, 1.5, 0.4, 0.4, 0.1].map((maxSeconds) =>
          Array.from({ length: Math.round(1.5 / maxSeconds) }, () => [
            ['BEGIN', pause(maxSeconds / 4), insert, pause(maxSeconds)],
            random.next() < 0.2 ? 'ROLLBACK' : 'COMMIT',
          ]).flat(2),
        )
        await Promise.all(writers.map((statements) => run(...statements)))
        const [[rowCount] = []] = await run(`SELECT count(*) FROM ${name}`)
        await expect.poll(countRecords, SOON).toBe(Number(rowCount))
        expect(new Set((await connect.read(name)).map(({ value }) => value)).size).toBe(Number(rowCount))
        await connect.call(`DELETE /connectors/${name}`)
      },
    )

    it.concurrent('waits for the writer of SQLite, whose row can have the time of a committed row', async ({
      expect,
    }) => {
      const writer = new DatabaseSync(path.join(connect.folder, 'late.db'), { timeout: 5_000 })
      const countRecords = async () => (await connect.read('late')).length
      writer.exec(`PRAGMA journal_mode = WAL; CREATE TABLE late (id INTEGER PRIMARY KEY, at TIMESTAMP NOT NULL);
        INSERT INTO late (at) VALUES (datetime('now', '-1 minute'))`)
      await connect.put('late', {
        ...WAITING_SOURCE,
        'connection.url': 'jdbc:sqlite:late.db',
        mode: 'timestamp',
      })
      await expect.poll(countRecords, SOON).toBe(1)
      writer.exec(`INSERT INTO late (at) VALUES (datetime('now', '+1 second'));
        BEGIN; INSERT INTO late (at) SELECT max(at) FROM late`)
      // A source that waits shows no event. After two seconds, a source that does not wait reads the committed row.
      await sleep(2_500)
      writer.exec('COMMIT')
      writer.close()
      await expect.poll(countRecords, SOON).toBe(3)
      await connect.call('DELETE /connectors/late')
    })

    const validate = async (config: object) => {
      const body = { ...WAITING_SOURCE, name: 'replica', mode: 'incrementing', ...config }
      return (await connect.call(`PUT /connector-plugins/${body['connector.class']}/config/validate`, body))
        .text
    }

    it.for([
      ['SET GLOBAL read_only = 1', 'SET GLOBAL read_only = 0'],
      [`CHANGE MASTER TO master_host = '127.0.0.1', master_port = PORT;START SLAVE SQL_THREAD`, 'STOP SLAVE'],
    ] as const)('refuses to wait on a replica of MariaDB: %s', async ([start, stop]) => {
      await maria.query(...start.replace('PORT', maria.captureConfig['database.port']).split(';'))
      const refusal = await validate(maria.jdbcConfig)
      const ignoring = await validate({ ...maria.jdbcConfig, 'loupe.open.transactions': 'ignore' })
      await maria.query(stop)
      expect(refusal).toContain('is a replica')
      expect(ignoring).toContain('"error_count":0')
    })

    it('refuses to wait on a standby of PostgreSQL, and for a table of a subscription', async () => {
      const server = await startPostgres()
      onTestFinished(server.stop)
      const config = {
        ...databases.postgres().config,
        'connection.url': `jdbc:postgresql://127.0.0.1:${server.port}/copy?user=postgres`,
      }
      await server.query('CREATE DATABASE copy')
      await server.query('CREATE TABLE sale (id int); CREATE PUBLICATION sales FOR TABLE sale')
      await server.query(`SELECT pg_create_logical_replication_slot('sales', 'pgoutput')`)
      await server.query('CREATE TABLE sale (id int); CREATE TABLE own (id int)', 'copy')
      await server.query(
        `CREATE SUBSCRIPTION sales CONNECTION 'host=127.0.0.1 port=${server.port} dbname=postgres user=postgres password=${POSTGRES_PASSWORD}'
          PUBLICATION sales WITH (create_slot = false, enabled = false)`,
        'copy',
      )
      const own = { ...config, 'table.whitelist': 'own' }
      expect(await validate(config)).toContain('is a replica')
      expect(
        await validate({ ...config, query: 'SELECT * FROM public.sale', 'topic.prefix': 'sale' }),
      ).toContain('is a replica')
      expect(await validate(own)).toContain('"error_count":0')
      await server.restartAsStandby()
      expect(await validate(own)).toContain('is a replica')
    })

    it('refuses to wait for transactions that the user may not list', async () => {
      await maria.query(
        `CREATE USER plain@'127.0.0.1' IDENTIFIED BY 'p'`,
        `GRANT SELECT ON shop.* TO plain@'127.0.0.1'`,
      )
      const login = { ...maria.jdbcConfig, 'connection.user': 'plain', 'connection.password': 'p' }
      const config = { ...WAITING_SOURCE, ...login, mode: 'incrementing' }
      expect((await connect.call('PUT /connectors/plain/config', config)).text).toContain('GRANT PROCESS')
    })

    it('keeps a copy of a table in each database, with exact values and odd names', async () => {
      const odd = `"Ö ""x""; --\`?"`
      await postgres.query(`CREATE TABLE items (id bigint PRIMARY KEY, ${odd} text, price numeric(30,4), at timestamp(6), big text);
      ALTER TABLE items ALTER big SET STORAGE EXTERNAL;
      INSERT INTO items VALUES (9007199254740993, 'a''\\😀', 12345678901234567890.1234, '2024-02-29 13:14:15.123456', repeat('x', 9000)), (2, 'b', 1, null, null)`)
      await connect.put('items', {
        ...postgres.captureConfig('postgres'),
        'topic.prefix': 'pg',
        'table.include.list': 'public.items',
      })
      for (const name of NAMES) {
        const { 'connection.user': user = '', ...config } = Object(databases[name]().config)
        await connect.put(`to-${name}`, {
          ...REPLICA,
          ...config,
          'connection.username': user,
          topics: 'pg.public.items',
        })
      }
      await expect.poll(() => connect.read('pg.public.items'), SOON).toHaveLength(2)
      await postgres.query(`UPDATE items SET price = price + 1; DELETE FROM items WHERE id = 2;
      ALTER TABLE items ADD paid boolean; INSERT INTO items (id, paid) VALUES (3, true)`)
      for (const name of NAMES) {
        const sql = `SELECT concat(id, ''), ${odd}, price, "at", length(big), CASE WHEN paid THEN 'yes' END FROM pg_public_items ORDER BY id DESC`
        await expect
          .poll(async () => (await databases[name]().query(sql)).map((row) => row.map(String)), {
            ...SOON,
            message: name,
          })
          .toEqual([
            [
              '9007199254740993',
              "a'\\😀",
              '12345678901234567891.1234',
              '2024-02-29 13:14:15.123456',
              '9000',
              'null',
            ],
            ['3', 'null', 'null', 'null', 'null', 'yes'],
          ])
      }
      await expect
        .poll(() => readWarnings('to-postgres'), SOON)
        .toMatch(/column big .*On Java.*REPLICA IDENTITY FULL/)
    })

    it('says that Java refuses MySqlConnector for MariaDB', async () => {
      await connect.put('other-class', {
        ...maria.captureConfig,
        'database.server.id': '4711',
        'connector.class': 'MySqlConnector',
        'topic.prefix': 'other',
        'snapshot.mode': 'initial_only',
      })
      await expect.poll(() => readWarnings('other-class'), SOON).toContain('MariaDbConnector')
      await connect.call('DELETE /connectors/other-class')
    })

    it.concurrent.for(NAMES)(
      'sends the rows that %s refuses to the dead letter topic, and writes the others',
      async (name, { expect }) => {
        const { config, query } = databases[name]()
        await query('CREATE TABLE checked (id int CHECK (id > 0))')
        const schema = '{"type":"struct","fields":[{"field":"id","type":"int32"}]}'
        await connect.produce(
          `checked-${name}`,
          [1, -2, 3].map((id) => ({ value: `{"schema":${schema},"payload":{"id":${id}}}` })),
        )
        const sink = {
          'connector.class': 'io.confluent.connect.jdbc.JdbcSinkConnector',
          ...config,
          topics: `checked-${name}`,
          'table.name.format': 'checked',
        }
        await connect.put(`checked-${name}`, sink)
        await expect
          .poll(async () => (await connect.task(`checked-${name}`))?.trace, SOON)
          .toMatch(/constraint/i)
        expect(await query('SELECT id FROM checked')).toEqual([])
        await connect.put(`checked-${name}`, {
          ...sink,
          'errors.tolerance': 'all',
          'errors.deadletterqueue.topic.name': `dead-${name}`,
        })
        await expect.poll(() => readValues(`dead-${name}`), SOON).toMatchObject([{ payload: { id: -2 } }])
        expect((await query('SELECT id FROM checked ORDER BY id')).map(String)).toEqual(['1', '3'])
      },
    )

    it.concurrent.for(NAMES)(
      'polls %s for new and changed rows, and continues after a restart',
      async (name, { expect }) => {
        const { config, query } = databases[name]()
        await query(
          `CREATE TABLE polled (id int NOT NULL PRIMARY KEY, changed ${name === 'postgres' ? 'timestamp' : 'datetime'}(6) NOT NULL, total decimal(10,2))`,
        )
        await query(
          `INSERT INTO polled VALUES (1, '2024-01-01 10:00:00.000123', 1.5), (2, '2024-01-01 10:00:00.000123', null)`,
        )
        const modes = ['incrementing', 'timestamp', 'timestamp+incrementing']
        for (const [index, mode] of modes.entries())
          await connect.put(`${name}${index}`, {
            'connector.class': 'io.confluent.connect.jdbc.JdbcSourceConnector',
            ...config,
            ...PLAIN_JSON,
            mode,
            ...(index === 2
              ? { query: 'SELECT * FROM polled WHERE id > 0;', 'topic.prefix': `${name}2-polled` }
              : { 'table.whitelist': 'polled', 'topic.prefix': `${name}${index}-` }),
            'incrementing.column.name': 'id',
            'timestamp.column.name': 'changed',
            'numeric.mapping': 'best_fit',
            'batch.max.rows': '1',
            'poll.interval.ms': '200',
          })
        const readIds = () =>
          Promise.all(
            modes.map(async (_, index) =>
              (await readValues(`${name}${index}-polled`)).map(({ id }) => id).join(''),
            ),
          )
        await expect.poll(readIds, SOON).toEqual(['12', '12', '12'])
        expect((await readValues(`${name}0-polled`))[0]).toEqual({
          id: 1,
          changed: Date.UTC(2024, 0, 1, 10),
          total: 1.5,
        })
        for (const index of modes.keys())
          await connect.call(`POST /connectors/${name}${index}/tasks/0/restart`)
        await query(`UPDATE polled SET changed = '2024-01-02 00:00:00' WHERE id = 1`)
        await query(`INSERT INTO polled VALUES (3, '2024-01-03 00:00:00', 0)`)
        await expect.poll(readIds, SOON).toEqual(['123', '1213', '1213'])
        for (const index of modes.keys()) await connect.call(`DELETE /connectors/${name}${index}`)
      },
    )

    it('refuses a wrong password, another driver and a file outside the folders', async () => {
      const refuse = async (config: object) =>
        (
          await connect.call('PUT /connectors/bad/config', {
            'connector.class': 'io.aiven.connect.jdbc.JdbcSinkConnector',
            topics: 'a',
            ...config,
          })
        ).text
      expect(await refuse({ ...maria.jdbcConfig, 'connection.password': 'wrong-one' })).toContain(
        'Access denied',
      )
      expect(await refuse({ 'connection.url': 'jdbc:oracle:thin:@db' })).toContain('no other drivers')
      expect(await refuse({ 'connection.url': 'jdbc:sqlite:../other.db' })).toContain('outside the folders')
    })

    it('gives a row of MariaDB the same values in the snapshot and in the log', async () => {
      const columns = `t tinyint, u bigint unsigned, f float, d decimal(30,4), b bit(1), bits bit(12), day date, zero date, span time(6), local datetime(6),
      stamp timestamp(3) null, y year, e enum('a,b','c''d'), s set('x','y'), j json, l varchar(9) character set latin1, bin binary(3), id2 uuid, txt text`
      const values = `-1, 18446744073709551615, 1.2345678, -12345678901234567890.1234, 1, 258, '1969-12-31', '0000-00-00', '-12:00:01.5', '2024-02-29 13:14:15.123456',
      '2024-02-29 13:14:15.120', 2024, 'c''d', 'x,y', '{"a": 1}', 'é', x'01', '123e4567-e89b-12d3-a456-426614174000', '😀'`
      const insert = (id: number) =>
        maria.query(`SET time_zone = '+00:00'`, `INSERT INTO types VALUES (${id}, ${values})`)
      await maria.query(`CREATE TABLE types (id int PRIMARY KEY, ${columns})`)
      await insert(1)
      await connect.put('types', {
        ...maria.captureConfig,
        ...PLAIN_JSON,
        'topic.prefix': 'm',
        'database.server.id': '100',
        'table.include.list': 'shop.types',
        'decimal.handling.mode': 'string',
        'bigint.unsigned.handling.mode': 'precise',
        'skipped.operations': 'none',
      })
      await expect.poll(() => readValues('m.shop.types'), SOON).toHaveLength(1)
      await insert(2)
      await maria.query(
        'ALTER TABLE types DROP t',
        'UPDATE types SET id = 3 WHERE id = 2',
        'TRUNCATE `shop`.types',
      )
      await expect
        .poll(async () => (await readValues('m.shop.types')).map((event) => event?.op ?? '-').join(''), SOON)
        .toBe('rcd-ct')
      const [read, created, deleted] = await readValues('m.shop.types')
      expect(read.after).toEqual({
        id: 1,
        t: -1,
        u: '18446744073709551615',
        f: 1.2345678,
        d: '-12345678901234567890.1234',
        b: true,
        bits: 'AgE=',
        day: -1,
        zero: null,

        span: -43_201_500_000,
        local: 1_709_212_455_123_456,
        stamp: '2024-02-29T13:14:15.120Z',
        y: 2024,
        e: "c'd",
        s: 'x,y',
        j: '{"a": 1}',
        l: 'é',
        bin: 'AQAA',
        id2: '123e4567-e89b-12d3-a456-426614174000',
        txt: '😀',
      })
      expect(created.after).toEqual({ ...read.after, id: 2 })
      expect(deleted.before).not.toHaveProperty('t')
    })

    it('has each change of MariaDB once, although the task and the server stop inside large transactions', async () => {
      await maria.query(
        'CREATE TABLE many (id int PRIMARY KEY, n int)',
        'INSERT INTO many SELECT seq, 0 FROM seq_1_to_5000',
      )
      const config = {
        ...maria.captureConfig,
        ...AVRO,
        'topic.prefix': 'm',
        'database.server.id': '101',
        'table.include.list': 'shop.many',
      }
      await connect.put('many', { ...config, 'exactly.once.support': 'required' })
      await expect.poll(() => connect.read('m.shop.many'), SOON).toHaveLength(5_000)
      await maria.query('BEGIN', ...Array(6).fill('UPDATE many SET n = n + 1'), 'COMMIT')
      await connect.call('POST /connectors/many/tasks/0/restart')
      await maria.query('FLUSH LOGS', 'UPDATE many SET n = n + 1')
      await maria.kill()
      await maria.start()
      await maria.query('DELETE FROM many WHERE id = 1')
      await expect.poll(async () => (await connect.read('m.shop.many')).at(-1)?.value, SOON).toBeNull()
      expect(await connect.read('m.shop.many')).toHaveLength(8 * 5_000 + 2)
      await maria.query('SET GLOBAL binlog_row_metadata = MINIMAL')
      expect((await connect.call('PUT /connectors/other/config', config)).text).toContain(
        'SET GLOBAL binlog_row_metadata = FULL',
      )
    })
  },
)
