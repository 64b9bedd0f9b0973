/** The tests of the JDBC sink's keys. They run on the servers of `database-problems.integration.test.ts`. */
import { expect, it } from 'vitest'
import type { Config } from '../settings.ts'
import { type ConnectFixture, SOON } from './connect-fixture.ts'
import type { WorkloadServer } from './workloads/workload-servers.ts'

/** What the tests need from the file that runs them. */
export interface Scene {
  /** `prepare` starts another space, which also names the connector and its topic. */
  readonly current: () => { connect: ConnectFixture; server: WorkloadServer; space: string }
  readonly prepare: (statements: readonly string[]) => Promise<void>
  readonly run: (...statements: string[]) => ReturnType<WorkloadServer['run']>
  readonly expectFailure: (text: string) => Promise<void>
  readonly expectWarnings: (...texts: string[]) => Promise<void>
}

/** Declares the tests of tables whose unique keys do not fit the records. */
export function testUniqueKeys(product: string, { current, prepare, run, expectFailure }: Scene): void {
  const sink = async (columns: string, ...rows: [string, string][]) => {
    await prepare([`CREATE TABLE users (${columns})`])
    const schema = { type: 'struct', fields: ['id', 'email'].map((field) => ({ field, type: 'string' })) }
    await current().connect.produce(
      current().space,
      rows.map(([id, email]) => ({ value: JSON.stringify({ schema, payload: { id, email } }) })),
    )
    await current().connect.put(current().space, {
      'connector.class': 'io.confluent.connect.jdbc.JdbcSinkConnector',
      'connection.url': current().server.jdbcUrl(current().space),
      topics: current().space,
      'table.name.format': 'users',
      'insert.mode': 'upsert',
      'pk.mode': 'record_value',
      'pk.fields': 'id',
    })
  }
  it('lets no upsert change a row with another key', async () => {
    await sink('id int PRIMARY KEY, email varchar(9) UNIQUE', ['1', 'a'], ['1', 'b'], ['2', 'b'])
    await expectFailure('offset 2 of')
    await expectFailure(product === 'PostgreSQL' ? 'users' : 'users as a row with another id')
  })
  it('names a table that lacks the key of an upsert', async () => {
    await sink('n serial PRIMARY KEY, id int, email varchar(9)', ['1', 'a'])
    await expectFailure('users has no primary key or unique index on id')
    expect(await run('SELECT id FROM users')).toEqual([])
    await run('CREATE UNIQUE INDEX by_id ON users (id)')
    const { connect, space } = current()
    expect(await connect.call(`POST /connectors/${space}/tasks/0/restart`)).toMatchObject({ status: 204 })
    const read = async () => {
      const { state, trace } = await connect.task(space)
      return { state, trace, rows: (await run('SELECT id, email FROM users')).join() }
    }
    await expect.poll(read, SOON).toEqual({ state: 'RUNNING', rows: '1,a' })
  })
  it('names a table that lacks the new key of its records', async () => {
    await prepare(['CREATE TABLE users (id int, region int, PRIMARY KEY (id, region))'])
    const struct = (payload: Record<string, number>) => {
      const fields = Object.keys(payload).map((field) => ({ field, type: 'int32' }))
      return JSON.stringify({ schema: { type: 'struct', fields }, payload })
    }
    await current().connect.produce(current().space, [
      { key: struct({ id: 1, region: 1 }), value: struct({ id: 1, region: 1 }) },
      { key: struct({ id: 1 }), value: struct({ id: 1, region: 2 }) },
    ])
    await current().connect.put(current().space, {
      'connector.class': 'io.confluent.connect.jdbc.JdbcSinkConnector',
      'connection.url': current().server.jdbcUrl(current().space),
      topics: current().space,
      'table.name.format': 'users',
      'insert.mode': 'upsert',
      'pk.mode': 'record_key',
    })
    await expectFailure('users has no primary key or unique index on id')
  })
}

/** Declares the tests of collations that treat different keys as equal. */
export function testMergedKeys(
  product: string,
  { current, prepare, run, expectFailure, expectWarnings }: Scene,
): void {
  const looseText = product === 'PostgreSQL' ? 'varchar(40) COLLATE loose' : 'varchar(40)'
  const createTable = (...statements: string[]) =>
    prepare([
      ...(product === 'PostgreSQL'
        ? [`CREATE COLLATION loose (provider = icu, locale = 'und-u-ks-level1', deterministic = false)`]
        : []),
      `CREATE TABLE users (region int, id ${looseText}, n int, PRIMARY KEY (region, id))`,
      ...statements,
    ])
  const struct = (payload: Record<string, number | string>) => {
    const fields = Object.keys(payload).map((field) => ({ field, type: field === 'id' ? 'string' : 'int32' }))
    return JSON.stringify({ schema: { type: 'struct', fields }, payload })
  }
  /** A row without `n` is a tombstone. */
  const sink = async (rows: [region: number, id: string, n?: number][], config: Config = {}) => {
    await current().connect.produce(
      current().space,
      rows.map(([region, id, n]) => ({
        key: struct({ region, id }),
        value: n === undefined ? null : struct({ n }),
      })),
    )
    await current().connect.put(current().space, {
      'connector.class': 'io.confluent.connect.jdbc.JdbcSinkConnector',
      'connection.url': current().server.jdbcUrl(current().space),
      topics: current().space,
      'table.name.format': 'users',
      'insert.mode': 'upsert',
      'pk.mode': 'record_key',
      'delete.enabled': 'true',
      ...config,
    })
  }
  const readRows = async () => (await run('SELECT region, id, n FROM users ORDER BY n')).join(' ')

  it('fails at a key that the collation merges, and continues after the statement that it names', async () => {
    await createTable()
    await sink([
      [1, 'a', 1],
      [2, 'A', 2],
      [1, 'A', 3],
    ])
    await expectFailure('offset 2 of')
    await expectFailure('treats the key region, id of the record as equal to a different key')
    expect(await readRows()).toBe('')
    const [statement = ''] =
      /ALTER TABLE [^;]+/.exec((await current().connect.task(current().space)).trace) ?? []
    await run(statement)
    await current().connect.call(`POST /connectors/${current().space}/tasks/0/restart`)
    await expect.poll(readRows, SOON).toBe('1,a,1 2,A,2 1,A,3')
  })

  it.each([
    ['a delete', undefined, 'upsert'],
    ['an update', 2, 'update'],
  ])('lets %s change no row whose key only the collation makes equal', async (_, n, mode) => {
    await createTable(`INSERT INTO users VALUES (1, 'e', 1)`)
    await sink([n === undefined ? [1, 'é'] : [1, 'é', n]], { 'insert.mode': mode })
    await expectFailure('as equal to a different key')
    expect(await readRows()).toBe('1,e,1')
  })

  it('accepts such a collation for numbers, UUIDs in either case, and a key that replaces a deleted one', async () => {
    const uuid = '0B9F6C1E-7A52-4D0C-9E3B-5F1A2C3D4E5F'
    await createTable(`INSERT INTO users VALUES (1, '${uuid}', 0)`)
    await sink([
      [1, uuid.toLowerCase(), 1],
      [1, '7', 0],
      [1, '7', 2],
      [1, 'a', 0],
      [1, 'a'],
      [1, 'A', 3],
    ])
    await expect.poll(readRows, SOON).toBe(`1,${uuid},1 1,7,2 1,A,3`)
  })

  if (product !== 'PostgreSQL')
    it('writes through a view, whose indexes it cannot check', async () => {
      await createTable('CREATE VIEW people AS SELECT * FROM users')
      await sink(
        [
          [1, 'a', 1],
          [1, 'a', 2],
        ],
        { 'table.name.format': 'people' },
      )
      await expect.poll(readRows, SOON).toBe('1,a,2')
      await expectWarnings('people is a view')
    })

  it('creates a table that keeps similar keys apart', async () => {
    await prepare([])
    await sink(
      ['e', 'E', 'é', 'e '].map((id, n) => [1, id, n]),
      { 'auto.create': 'true' },
    )
    await expect.poll(readRows, SOON).toBe('1,e,0 1,E,1 1,é,2 1,e ,3')
  })
}
