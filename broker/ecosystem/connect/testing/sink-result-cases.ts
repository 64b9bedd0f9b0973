/** The tests of a JDBC sink that receives the results of streaming SQL. They run beside those of `sink-key-cases.ts`. */
import { describe, expect, it } from 'vitest'
import type { Config } from '../settings.ts'
import { SOON } from './connect-fixture.ts'
import type { Scene } from './sink-key-cases.ts'

type Fields = Readonly<Record<string, string | number | null>>

/** A null value is a tombstone. */
type Change = readonly [key: Fields | string, value: Fields | null]

const CREATES = { 'auto.create': 'true', 'schema.evolution': 'basic' }
/** The group of NULL is inserted, updated and deleted beside another group. */
const GROUPS: readonly Change[] = [
  [{ label: 'a', id: 1 }, { n: 1 }],
  [{ label: null, id: 1 }, { n: 2 }],
  [{ label: null, id: null }, { n: 3 }],
  [{ label: null, id: 1 }, { n: 4 }],
  [{ label: null, id: 1 }, { n: 4 }],
  [{ label: null, id: null }, null],
  [{ label: 'A', id: 1 }, { n: 5 }],
]
const STORED_GROUPS = 'a,1,1 ,1,4 A,1,5'

/** Declares the tests for Confluent's and Debezium's sink. */
export function testQueryResults({ current, prepare, run, expectFailure }: Scene): void {
  const send = (changes: readonly Change[]) =>
    current().connect.produce(
      current().space,
      changes.map(([key, value]) => ({
        key: typeof key === 'string' ? key : toEnvelope(key),
        value: value && toEnvelope(value),
      })),
    )
  const expectRows = (sql: string, rows: string) =>
    expect.poll(async () => (await run(sql)).join(' '), SOON).toBe(rows)
  const restart = () => current().connect.call(`POST /connectors/${current().space}/tasks/0/restart`)
  const followAdvice = async () => {
    const { trace } = await current().connect.task(current().space)
    await run(/restart the task: ([^;]+)/.exec(trace)?.[1] ?? '')
    await restart()
  }

  describe.each([
    ['io.confluent.connect', 'pk'],
    ['io.debezium.connector', 'primary.key'],
  ])('the sink of %s', (namespace, keyPrefix) => {
    const byKey = { 'insert.mode': 'upsert', [`${keyPrefix}.mode`]: 'record_key', 'delete.enabled': 'true' }
    const sink = async (changes: readonly Change[], settings: Config) => {
      const { connect, server, space } = current()
      const login = new URL(server.jdbcUrl(space).replace(/^jdbc:/, '')).searchParams
      const config = {
        name: space,
        'connector.class': `${namespace}.jdbc.JdbcSinkConnector`,
        'connection.url': server.jdbcUrl(space),
        'connection.username': login.get('user') ?? '',
        topics: space,
        'table.name.format': 'result',
        ...settings,
      }
      await send(changes)
      const { additions } = (await connect.call('POST /loupe/complete', { config })).body
      await connect.put(
        space,
        Object.assign(config, ...additions.map((each: { settings: Config }) => each.settings)),
      )
    }

    it('keeps the key columns of a stream, and all rows that share a key', async () => {
      await prepare([])
      await sink(
        [1, 2].map((n) => [{ id: 7 }, { n }]),
        CREATES,
      )
      await expectRows('SELECT id, n FROM result ORDER BY n', '7,1 7,2')
    })

    it.each([
      ['record_key', {}],
      ['label', { [`${keyPrefix}.fields`]: 'label' }],
    ])('writes a key without a name to the column %s', async (column, settings) => {
      await prepare([])
      await sink([['a', { n: 1 }]], { ...CREATES, ...settings, 'key.converter': 'StringConverter' })
      await expectRows(`SELECT ${column}, n FROM result`, 'a,1')
    })

    it('asks whether a key without a name belongs in a column that would stay empty', async () => {
      await prepare(['CREATE TABLE result (id serial, label varchar(9), n int)'])
      await sink([['a', { n: 1 }]], { 'key.converter': 'StringConverter' })
      await expectFailure(`${keyPrefix}.fields=label`)
      await run('ALTER TABLE result DROP COLUMN label')
      await restart()
      await expectRows('SELECT n FROM result', '1')
    })

    it('does not restore from the key what a transform has removed', async () => {
      await prepare([])
      await sink(
        [
          [
            { id: 7, label: 'secret' },
            { label: 'secret', n: 1 },
          ],
        ],
        {
          ...CREATES,
          transforms: 'hide',
          'transforms.hide.type': 'ReplaceField$Value',
          'transforms.hide.exclude': 'label',
        },
      )
      await expectRows('SELECT * FROM result', '7,1')
    })

    it('writes to the table and the columns whose names differ only in letter case', async () => {
      await prepare(['CREATE TABLE result (id int PRIMARY KEY, n int)'])
      const changes = [1, 2].map((N): Change => [{ ID: 7 }, { N }])
      await sink(changes, { ...byKey, ...CREATES, 'auto.evolve': 'true', 'table.name.format': 'RESULT' })
      await expectRows('SELECT * FROM result', '7,2')
    })

    it('stores a NULL group in a table that it creates', async () => {
      await prepare([])
      await sink(GROUPS, { ...byKey, ...CREATES })
      await expectRows('SELECT label, id, n FROM result ORDER BY n', STORED_GROUPS)
    })

    it('leaves the primary key of an existing table, and stores a NULL group after the statement that it names', async () => {
      await prepare(['CREATE TABLE result (label varchar(9), id int, n int, PRIMARY KEY (label, id))'])
      await sink([...GROUPS.slice(0, 2), ...GROUPS.slice(3, 5)], { ...byKey, ...CREATES })
      await expectFailure('COALESCE')
      await followAdvice()
      await expectRows('SELECT label, id, n FROM result ORDER BY n', 'a,1,1 ,1,4')
    })

    it('stops at a topic that was created again until the old rows are deleted', async () => {
      await prepare([])
      await sink(
        [1, 2].map((id) => [{ id }, { n: id }]),
        { ...byKey, ...CREATES },
      )
      await expectRows('SELECT id, n FROM result ORDER BY n', '1,1 2,2')
      await current().connect.client.admin.deleteTopics([current().space])
      await send([[{ id: 2 }, { n: 3 }]])
      await expectFailure('can contain outdated rows')
      await followAdvice()
      await expectRows('SELECT id, n FROM result', '2,3')
    })
  })
}

/** Streaming SQL declares every field as optional. */
function toEnvelope(payload: Fields): string {
  const fields = Object.keys(payload).map((field) => ({
    field,
    type: field === 'label' ? 'string' : 'int32',
    optional: true,
  }))
  return JSON.stringify({ schema: { type: 'struct', fields }, payload })
}
