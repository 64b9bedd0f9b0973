/** A table is captured, copied with a mask or a hash on its columns, and written to another table. PostgreSQL says which values are valid. */

import { afterAll, beforeAll, expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import {
  type ConnectFixture,
  openConnectFixture,
  SOON,
} from '#broker/ecosystem/connect/testing/connect-fixture'
import {
  POSTGRES_BIN,
  POSTGRES_PASSWORD,
  type PostgresServer,
  startPostgres,
} from '#broker/ecosystem/connect/testing/postgres-server'
import { pickSeed } from '#broker/testing/case-counts'
import { IS_FULL_RUN } from '#broker/testing/full-run'
import { skipUnless } from '#broker/testing/requirements'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { scaleTimeout } from '#broker/testing/time-limits'
import type { CopyRule, CopySpecInput } from '#contract/kafka/copy'
import type { ConnectionId } from '#contract/values'
import { type CopyFixture, openCopyFixture, wholeTopic } from '../../electron/testing/copy-fixture.ts'

const LONG_TEST = {
  timeout: scaleTimeout(120_000),
  ...skipUnless(POSTGRES_BIN !== null, 'PostgreSQL is not installed'),
}
const random = new SeededRandom(pickSeed())
const LARGE_TEXT = "(select string_agg(md5(n::text), ' ') from generate_series(1, 300) n)"

/** Each column with its type, and its value in row `id`. Loupe's converter for Protobuf writes no logical name for the last ones. */
const COLUMNS = {
  small: ['smallint', '-30000 + id'],
  price: ['numeric(6,2)', '1234.5 + id'],
  born: ['date', "date '1987-03-10' + id"],
  opens: ['time', "time '09:30' + id * interval '1 s'"],
  placed: ['timestamp', "timestamp '2026-03-01 09:00' + id * interval '1 h'"],
  seen: ['timestamptz', "timestamptz '2026-03-01 09:00Z' + id * interval '1 h'"],
  photo: ['bytea', `convert_to(${LARGE_TEXT}, 'UTF8')`],
  body: ['text', LARGE_TEXT],
  device: ['uuid', 'md5(id::text)::uuid'],
  prefs: ['jsonb', "jsonb_build_object('lang', 'de', 'isOn', true, 'n', id)"],
  tier: ['tier', "'silver'"],
} as const
const NAMED_IN_PROTOBUF = ['price', 'born', 'opens', 'placed', 'seen', 'photo', 'body']

const CONVERTERS = {
  envelope: 'org.apache.kafka.connect.json.JsonConverter',
  avro: 'io.confluent.connect.avro.AvroConverter',
  schema: 'io.confluent.connect.json.JsonSchemaConverter',
  protobuf: 'io.confluent.connect.protobuf.ProtobufConverter',
}

let postgres: PostgresServer
let connect: ConnectFixture
let copies: CopyFixture
let connectionId: ConnectionId

beforeAll(async () => {
  if (POSTGRES_BIN === null) return
  ;[postgres, connect, copies] = await Promise.all([
    startPostgres(),
    openConnectFixture(),
    openCopyFixture(createTemporaryFolder()),
  ])
  connectionId = await copies.connect('Shop', connect.cluster)
  await postgres.query("create type tier as enum ('gold', 'silver', 'bronze')")
}, LONG_TEST.timeout)

afterAll(() => Promise.all([copies?.app.dispose(), connect?.close().then(() => postgres.stop())]))

const convertersOf = (converter: string) => ({
  'key.converter': converter,
  'value.converter': converter,
})

async function capture(table: string, converter: string): Promise<string> {
  await connect.put(table, {
    ...postgres.captureConfig('postgres'),
    ...convertersOf(converter),
    'topic.prefix': table,
    'slot.name': table,
    'publication.name': table,
    'table.include.list': `public.${table}`,
  })
  const streams = `select count(*) from pg_replication_slots join pg_stat_replication on pid = active_pid where slot_name = '${table}'`
  await expect.poll(async () => (await postgres.query(streams)).flat(), SOON).toEqual(['1'])
  return `${table}.public.${table}`
}

const toSpec = (topic: string, target: string, rules: CopyRule[]) => ({
  source: wholeTopic(connectionId, topic),
  rules,
  target: {
    type: 'topic',
    connectionId,
    topic: target,
    partitioning: 'same',
  } as const,
})

// The gate tests the binary formats, and the release tier the others.
it.for(
  Object.entries(CONVERTERS).filter(([format]) => ['avro', 'protobuf'].includes(format) !== IS_FULL_RUN),
)('gives each column a value that its type takes: %s', LONG_TEST, async ([format, converter]) => {
  const columns = Object.entries(COLUMNS).filter(
    ([name]) => format !== 'protobuf' || NAMED_IN_PROTOBUF.includes(name),
  )
  const definition = `(id int primary key, state text, ${columns.map(([name, [type]]) => `${name} ${type}`).join()})`
  const table = `in_${format}`
  await postgres.query(`create table ${table} ${definition};
    insert into ${table} select id, 'open', ${columns.map(([, [, value]]) => value).join()} from generate_series(1, 3) id`)
  const topic = await capture(table, converter)
  // PostgreSQL leaves the large values out of this update.
  await postgres.query(`update ${table} set state = 'closed' where id = 2`)
  await expect.poll(() => connect.read(topic), SOON).toHaveLength(4)
  const isMasked = columns.map(() => random.below(2) === 0)
  for (const target of [`${format}_1`, `${format}_2`]) {
    const rules = columns.map(
      ([name], index): CopyRule => ({
        action: isMasked[index] === target.endsWith('1') ? 'mask' : 'hash',
        target: { type: 'field', path: [name] },
      }),
    )
    // `prefs` repeats the id, which the comparison below needs unchanged.
    const spec: CopySpecInput = { ...toSpec(topic, target, rules), allow: ['readable-copies'] }
    // A narrow integer gets a hash of its own, which the plan must say.
    const expected =
      /^(No rule masks|These fields show|The usual hash does not fit the type of \w+ \((int16|decimal)\))/
    expect((await copies.plan(spec)).warnings.filter((text) => !expected.test(text))).toEqual([])
    expect(await copies.run(spec)).toMatchObject({ state: 'done', skipped: [] })
    await postgres.query(`create table ${target} ${definition}`)
    await connect.put(target, {
      ...convertersOf(converter),
      'connector.class': 'io.debezium.connector.jdbc.JdbcSinkConnector',
      'connection.url': `jdbc:postgresql://127.0.0.1:${postgres.port}/postgres`,
      'connection.username': 'postgres',
      'connection.password': POSTGRES_PASSWORD,
      'insert.mode': 'upsert',
      'primary.key.mode': 'record_key',
      topics: target,
    })
    const readState = async () =>
      (await connect.task(target))?.trace ??
      (await postgres.query(`select state from ${target} order by id`)).join()
    await expect.poll(readState, SOON).toMatch(/^open,closed,open$|Exception/)
    expect(await readState()).toBe('open,closed,open')
    const isSame = columns.flatMap(([name]) => (name === 'tier' ? [] : `a.${name} = b.${name}`)).join(' or ')
    const counts =
      await postgres.query(`select count(*) filter (where ${isSame}), count(distinct a.body), count(distinct a.photo)
      from ${target} a join ${table} b using (id)`)
    expect(counts).toEqual([['0', '1', '1']])
  }
})

it('refuses a type whose values it cannot check', LONG_TEST, async () => {
  await postgres.query(
    "create table shop (id int primary key, place point); insert into shop values (1, '(1,2)')",
  )
  const topic = await capture('shop', CONVERTERS.avro)
  await expect.poll(() => connect.read(topic), SOON).toHaveLength(1)
  const spec = toSpec(topic, 'shops', [{ action: 'hash', target: { type: 'field', path: ['place'] } }])
  await expect(copies.plan(spec)).rejects.toThrow('valid for io.debezium.data.geometry.Point')
})
