/** A sink that does not apply a record says so, and says nothing of one that it applies. */
import path from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { type ConnectFixture, openConnectFixture, SOON } from '../testing/connect-fixture.ts'

let connect: ConnectFixture

beforeAll(async () => {
  connect = await openConnectFixture()
  const database = new DatabaseSync(path.join(connect.folder, 'shop.db'))
  database.exec('CREATE TABLE client (id INTEGER PRIMARY KEY, name TEXT)')
  database.close()
})
afterAll(() => connect.close())

const struct = (fields: object[]) => ({ type: 'struct', optional: true, fields })
const text = (field: string) => ({ field, type: 'string' })
const ID = { field: 'id', type: 'int32' }
const key = (id: number) => JSON.stringify({ schema: struct([ID]), payload: { id } })
const event = (op: string, id: number) => ({
  key: key(id),
  value: JSON.stringify({
    schema: struct([
      ...['before', 'after'].map((field) => ({ field, ...struct([ID, text('name')]) })),
      { field: 'source', ...struct([text('table')]) },
      text('op'),
    ]),
    payload: { [op === 'd' ? 'before' : 'after']: { id, name: 'Ann' }, source: { table: 'client' }, op },
  }),
})
const tombstone = (id: number) => ({ key: key(id), value: null })

const JDBC = {
  'connector.class': 'io.debezium.connector.jdbc.JdbcSinkConnector',
  'connection.url': 'jdbc:sqlite:shop.db',
  'insert.mode': 'upsert',
  'primary.key.mode': 'record_key',
  'delete.enabled': 'true',
  'collection.name.format': '${source.table}',
}
/** A tombstone causes no request, so the address is that of the test's own worker. */
const http = () => ({
  'connector.class': 'io.confluent.connect.http.HttpSinkConnector',
  'http.api.url': String(connect.cluster.connect),
})
const search = () => ({
  'connector.class': 'io.confluent.connect.elasticsearch.ElasticsearchSinkConnector',
  'connection.url': String(connect.cluster.connect),
  'key.ignore': 'true',
  'behavior.on.null.values': 'delete',
})

it.for([
  ['deleted', () => JDBC, [event('c', 1), event('d', 1), tombstone(1)], null],
  ['no-event', () => JDBC, [event('c', 2), tombstone(2)], 'no source to name its table'],
  ['came-back', () => JDBC, [event('d', 3), event('c', 3), tombstone(3)], 'no source to name its table'],
  ['no-row', () => ({ ...JDBC, 'insert.mode': 'update' }), [event('u', 4)], 'no row with its key'],
  ['http', http, [tombstone(1)], 'was not sent'],
  ['accepted', () => ({ ...http(), 'behavior.on.null.values': 'ignore' }), [tombstone(1)], null],
  ['search', search, [tombstone(1)], 'do not come from the key'],
] as const)('warns only of a record that it has left out: %s', async ([name, config, records, warning]) => {
  await connect.produce(name, records)
  const converters = { 'key.converter': 'JsonConverter', 'value.converter': 'JsonConverter' }
  await connect.put(name, { ...config(), ...converters, topics: name })
  const readOffset = async () =>
    (await connect.call(`GET /connectors/${name}/offsets`)).body.offsets?.[0]?.offset
  await expect.poll(readOffset, SOON).toEqual({ kafka_offset: records.length })
  const tasks: { connector: string; warnings: string[] }[] = (await connect.call('GET /loupe/tasks')).body
  expect(tasks.find(({ connector }) => connector === name)?.warnings).toEqual(
    warning === null ? [] : [expect.stringContaining(warning)],
  )
  await connect.call(`DELETE /connectors/${name}`)
})
