import { beforeEach, expect, it } from 'vitest'
import { describeError } from '../../../base/logger.ts'
import { withSchemaFrame } from '../../../protocol/schema-frame.ts'
import { parseStatement } from '../language/parse-statement.ts'
import { isCatalogStatement, KsqlEngine } from './ksql-engine.ts'
import { MemoryCluster } from './memory-cluster.ts'

const GUEST = '{"type":"record","name":"Guest","fields":[{"name":"city","type":"string"}]}'
const AVRO_VALUE = withSchemaFrame(1, Buffer.from('\x08Oslo'))
const JSON_VALUE = Buffer.from('{"city":"Oslo"}')
const RECORDS = {
  json: [Buffer.from('{"id":1}'), JSON_VALUE],
  keyless: [null, JSON_VALUE],
  avro: [Buffer.from('ada'), AVRO_VALUE],
  // Its schema is registered under another subject.
  foreign: [null, AVRO_VALUE],
} as const

let cluster: MemoryCluster
let engine: KsqlEngine

async function run(sql: string) {
  const { statement, text } = parseStatement(sql)
  return isCatalogStatement(statement) ? engine.execute({ statement, text }) : expect.unreachable()
}

beforeEach(async () => {
  cluster = new MemoryCluster()
  engine = new KsqlEngine(cluster)
  await cluster.registry.register('avro-value', { type: 'AVRO', text: GUEST, references: [] })
  for (const [topic, [key, value]] of Object.entries(RECORDS)) {
    await cluster.createTopic({ name: topic, partitionCount: 1, replicationFactor: 1, configs: {} })
    await cluster.produce({ topic, key, value, timestampMs: 0 })
  }
})

it.each([
  ['STREAM s', 'json', "VALUE_FORMAT = 'AVRO'", 'values in json are JSON'],
  ['STREAM s (city STRING)', 'json', "VALUE_FORMAT = 'AVRO'", 'value.converter'],
  ['TABLE s', 'json', "FORMAT = 'PROTOBUF'", 'keys in json are JSON'],
  ['TABLE s', 'keyless', "VALUE_FORMAT = 'JSON_SR'", 'only a stream can read them'],
  ['STREAM s', 'json', "VALUE_FORMAT = 'JSON'", 'needs a list of columns'],
  ['STREAM s', 'avro', "VALUE_FORMAT = 'JSON'", 'needs a list of columns'],
  ['STREAM s', 'avro', "FORMAT = 'AVRO'", 'keys in avro have no schema id'],
  ['STREAM s', 'avro', "VALUE_FORMAT = 'PROTOBUF'", 'schema of the type AVRO'],
  ['TABLE s', 'avro', "VALUE_FORMAT = 'AVRO'", 'needs a key column'],
  ['STREAM s', 'foreign', "VALUE_FORMAT = 'AVRO'", 'no subject foreign-value'],
  ['STREAM s', 'foreign', "FORMAT = 'AVRO'", 'no subject foreign-key'],
])('refuses %s on %s with %s, and gives a statement that works', async (head, topic, formats, cause) => {
  const message = await run(`CREATE ${head} WITH (KAFKA_TOPIC = '${topic}', ${formats})`).then(
    () => '',
    describeError,
  )
  expect(message).toContain(cause)
  await run(message.slice(message.indexOf('CREATE ')))
  await run(
    `CREATE ${engine.catalog.sources.get('S')?.kind} r WITH (VALUE_FORMAT = 'JSON') AS SELECT * FROM s`,
  )
  await cluster.settle()
  expect(cluster.recordsOf('R').map(({ value }) => String(value))).toEqual(['{"CITY":"Oslo"}'])
})

it('advises to wait or to list the columns if the topic is empty', async () => {
  const create = (columns: string) =>
    run(`CREATE STREAM s ${columns} WITH (KAFKA_TOPIC = 'empty', VALUE_FORMAT = 'AVRO', PARTITIONS = 1)`)
  await expect(create('')).rejects.toThrow('Wait until a producer has written AVRO values')
  expect((await create('(city STRING)')).message).toBe('Stream created')
})

it('says how to avoid the name of an inferred column', async () => {
  const create = (key: string) =>
    run(`CREATE TABLE s (${key} STRING PRIMARY KEY) WITH (KAFKA_TOPIC = 'avro', VALUE_FORMAT = 'AVRO')`)
  await expect(create('city')).rejects.toThrow('PRIMARY KEY, CITY STRING)')
  expect((await create('city_key')).message).toBe('Table created')
})
