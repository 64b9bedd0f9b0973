import { beforeEach, expect, it } from 'vitest'
import { withSchemaFrame } from '../../../protocol/schema-frame.ts'
import { findMessage } from '../formats/protobuf.ts'
import { parseStatement } from '../language/parse-statement.ts'
import { isCatalogStatement, KsqlEngine } from './ksql-engine.ts'
import { MemoryCluster } from './memory-cluster.ts'

const SCHEMA = {
  type: 'PROTOBUF',
  text: `syntax = "proto3"; import "google/protobuf/timestamp.proto"; import "google/type/timeofday.proto";
    message Sale { string shop = 1; google.protobuf.Timestamp sold_at = 2; google.protobuf.Timestamp due = 3; Shift shift = 4; }
    message Shift { string clerk = 1; repeated google.type.TimeOfDay breaks = 2; }`,
  references: [],
} as const
const SALE = {
  shop: 'a',
  sold_at: { seconds: 1, nanos: 123_456_000 },
  due: { seconds: 2, nanos: 123_000_000 },
  shift: { clerk: 'ada', breaks: [{ hours: 9, nanos: 1 }] },
}
const WITH = "WITH (KAFKA_TOPIC = 'sales', VALUE_FORMAT = 'PROTOBUF')"

let engine: KsqlEngine

async function run(sql: string, properties = {}) {
  const { statement, text } = parseStatement(sql)
  return isCatalogStatement(statement)
    ? engine.execute({ statement, text }, properties)
    : expect.unreachable()
}

beforeEach(async () => {
  const cluster = new MemoryCluster()
  engine = new KsqlEngine(cluster)
  const id = await cluster.registry.register('sales-value', SCHEMA)
  const { message } = findMessage(SCHEMA, undefined)
  const value = withSchemaFrame(
    id,
    Buffer.concat([Buffer.of(0), message.encode(message.fromObject(SALE)).finish()]),
  )
  await cluster.createTopic({ name: 'sales', partitionCount: 1, replicationFactor: 1, configs: {} })
  for (const each of [value, Buffer.from('broken')])
    await cluster.produce({ topic: 'sales', key: null, value: each, timestampMs: 0 })
  await run(`CREATE STREAM sales ${WITH}`)
  await run(`CREATE STREAM declared (sold_at TIMESTAMP) ${WITH}`)
  await run('CREATE STREAM times AS SELECT sold_at FROM declared')
})

it.each([
  ['CREATE STREAM b AS SELECT * FROM sales', 'SOLD_AT'],
  ['CREATE STREAM b AS SELECT shift FROM sales', 'BREAKS'],
  ['CREATE STREAM b AS SELECT shift->breaks[1] AS pause FROM sales', 'BREAKS'],
  ['CREATE STREAM b AS SELECT CAST(sold_at AS STRING) AS sold FROM sales', 'SOLD_AT'],
  ['CREATE TABLE b AS SELECT shop, MAX(sold_at) AS sold FROM sales GROUP BY shop', 'SOLD_AT'],
  ['INSERT INTO times SELECT sold_at FROM sales', 'SOLD_AT'],
])('refuses to write a truncated time, unless the user asks for it: %s', async (sql, name) => {
  await expect(run(sql)).rejects.toThrow(`${name} of SALES has digits below a millisecond`)
  await run(sql, { 'loupe.truncate.times': 'true' })
})

it.each([
  'shop, due, shift->clerk FROM sales WHERE sold_at < due',
  "CAST(sold_at AS DATE) AS sold, FORMAT_TIMESTAMP(sold_at, 'HH:mm') AS clock FROM sales",
  '* FROM declared',
])('accepts SELECT %s', async (query) => {
  expect((await run(`CREATE STREAM b AS SELECT ${query}`)).message).toContain('Created query')
})

it('checks only the columns that a replacement adds', async () => {
  await run('CREATE STREAM b AS SELECT sold_at FROM sales', { 'loupe.truncate.times': 'true' })
  await run('CREATE OR REPLACE STREAM b AS SELECT sold_at, shop FROM sales')
  await expect(run('CREATE OR REPLACE STREAM b AS SELECT sold_at, shop, shift FROM sales')).rejects.toThrow(
    'BREAKS',
  )
})
