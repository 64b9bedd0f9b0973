import { afterAll, beforeAll, expect, it } from 'vitest'
import type { RunningCluster } from '#broker/launch'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { listMessages } from '#contract/caveat'
import type { SqlProduceOptions } from '#contract/kafka/sql'
import { getFormatsStorageKey, type PayloadFormats } from '#contract/payload-formats'
import { addTopic } from '../../testing/changes-fixture.ts'
import { CALL_CONTEXT, openSqlFixture, type SqlFixture } from '../../testing/sql-fixture.ts'

let cluster: RunningCluster
let app: SqlFixture

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1, schemaRegistry: true })
  app = await openSqlFixture(cluster)
})

afterAll(async () => {
  await app.close()
  await cluster.stop()
})

async function register(subject: string, schemaType: string, schema: string | object): Promise<number> {
  const response = await fetch(`${cluster.schemaRegistry}/subjects/${subject}/versions`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({
      schemaType,
      schema: typeof schema === 'string' ? schema : JSON.stringify(schema),
    }),
  })
  return Number(Reflect.get(Object(await response.json()), 'id'))
}

async function inputFor(text: string, topic: string, options?: SqlProduceOptions) {
  return { runId: (await app.run(text)).runId, connectionId: app.connectionId, topic, options }
}

async function produce(text: string, topic: string, options?: SqlProduceOptions) {
  const { jobId } = await app.services.sql.produce(await inputFor(text, topic, options), CALL_CONTEXT)
  for await (const jobs of app.services.jobs.watch({}, CALL_CONTEXT)) {
    const job = jobs.find(({ id }) => id === jobId)
    if (job !== undefined && job.state !== 'running') return expect(job).toMatchObject({ state: 'done' })
  }
}

function selectFormats(topic: string, formats: PayloadFormats) {
  const values = { [getFormatsStorageKey(app.connectionId, topic)]: JSON.stringify(formats) }
  return app.services.workspace.write({ values }, CALL_CONTEXT)
}

async function readRecord(topic: string, offset = 0) {
  const { key, value, headers, timestampMs } = await app.services.messages.get(
    { connectionId: app.connectionId, topic, topicId: null, partition: 0, offset },
    CALL_CONTEXT,
  )
  return { key, value, headers, timestampMs }
}

it('copies keys, values, headers, timestamps and tombstones unchanged', async () => {
  const headers = [
    { key: 'trace', value: Buffer.from('first') },
    { key: 'trace', value: Buffer.from('last') },
    { key: 'digest', value: Buffer.from([0xde, 0xad, 0xff]) },
    { key: 'none', value: null },
  ]
  const json =
    '{"id":9007199254740993,"_offset":1,"at":"2024-03-04T10:00:00.5Z","log":[{"at":"2024-03-04T10:00:00Z"}]}'
  const records = [
    { key: Buffer.from('k'), value: Buffer.from(json), headers },
    { key: Buffer.from([0, 0, 0, 42]), value: null },
    { value: Buffer.from('plain text') },
    { value: Buffer.from([0xff, 0xfe, 0xfd]) },
  ].map((record, index) => ({ ...record, timestampMs: 1_700_000_000_123 + index }))
  for (const topic of ['source', 'target']) await app.createTopic(topic)
  await app.produce('source', records)
  await produce('FROM source ORDER BY _offset', 'target')
  for (const offset of records.keys())
    expect(await readRecord('target', offset)).toEqual(await readRecord('source', offset))
})

it('can write hex keys as text, and rows without values as objects', async () => {
  await app.createTopic('options')
  await produce("SELECT '0xff00' AS _key, NULL::INT AS n, 0 AS _offset", 'options', {
    writesTombstones: false,
    writesHexAsBytes: false,
  })
  expect(await readRecord('options')).toMatchObject({
    key: { text: '0xff00' },
    value: { text: '{"n":null}' },
  })
})

it.each([
  [
    'AVRO',
    {
      type: 'record',
      name: 'Order',
      fields: [
        { name: 'id', type: 'int' },
        { name: 'placed', type: { type: 'long', logicalType: 'timestamp-millis' } },
        { name: 'city', type: 'string', default: '' },
      ],
    },
  ],
  [
    'PROTOBUF',
    'syntax = "proto3"; import "google/protobuf/timestamp.proto"; message Order { int32 id = 1; google.protobuf.Timestamp placed = 2; string city = 3; }',
  ],
  [
    'JSON',
    {
      type: 'object',
      properties: {
        id: { type: 'integer' },
        placed: { type: 'string', format: 'date-time' },
        city: { type: 'string' },
      },
    },
  ],
])(
  'encodes with the %s schema of the topic, and writes nothing if a row does not fit',
  async (type, schema) => {
    const topic = `orders_${type}`
    await app.createTopic(topic)
    const keyId = await register(`${topic}-key`, 'AVRO', { type: 'string', doc: topic })
    const valueId = await register(`${topic}-value`, type, schema)
    const select = (id: string) =>
      `SELECT '42' AS _key, ${id} AS id, TIMESTAMP '2024-03-04 10:00:00.125' AS placed, NULL::VARCHAR AS city, 7 AS _offset FROM range(2)`
    await expect(produce(select("['1', '\"x\"'][range + 1]::JSON"), topic)).rejects.toThrow(
      /^Row 2: .*"id": "x".*Nothing was written/,
    )
    await produce(select('range + 5'), topic)
    const { key, value } = await readRecord(topic)
    expect(key).toMatchObject({ text: '"42"', schema: { key: keyId } })
    expect(value.schema?.key).toBe(valueId)
    expect(JSON.parse(value.text ?? '')).toMatchObject({ id: 5, placed: '2024-03-04T10:00:00.125Z' })
  },
)

it('encodes in the format that is selected for the topic', async () => {
  await app.createTopic('counts')
  await selectFormats('counts', { key: 'int64', value: 'int32' })
  await produce('SELECT 42 AS _key, 7 AS _value', 'counts')
  const { key, value } = await readRecord('counts')
  expect([key, value].map(({ base64 }) => Buffer.from(base64 ?? '', 'base64').toString('hex'))).toEqual([
    '000000000000002a',
    '00000007',
  ])
})

it('warns if Long keys become text, until the target has the format', async () => {
  for (const topic of ['longs', 'empty']) await app.createTopic(topic)
  await app.produce('longs', [{ key: Buffer.from('000000000000002a', 'hex'), value: Buffer.from('a') }])
  await selectFormats('longs', { key: 'int64', value: 'auto' })
  const input = await inputFor('SELECT _key, _value FROM longs', 'empty')
  expect(listMessages((await app.services.sql.planProduce(input, CALL_CONTEXT)).caveats)).toEqual([
    expect.stringContaining('The keys of longs are encoded as Long, but empty gets text.'),
  ])
  await selectFormats('empty', { key: 'int64', value: 'auto' })
  expect(await app.services.sql.planProduce(input, CALL_CONTEXT)).toMatchObject({ key: 'Long', caveats: [] })
})

it('writes _bytes unchanged if they are valid in the format of the topic', async () => {
  await app.createTopic('packed')
  await selectFormats('packed', { key: 'auto', value: 'messagepack' })
  await expect(produce("SELECT '0x9201' AS _bytes", 'packed')).rejects.toThrow('WHERE _bytes IS NULL')
  await produce("SELECT '0x920102' AS _bytes", 'packed')
  expect((await readRecord('packed')).value.base64).toBe(Buffer.from('920102', 'hex').toString('base64'))
})

it('uses the schema of the newest record if the topic has no subject', async () => {
  await app.createTopic('events')
  const id = await register('shop.Event', 'AVRO', {
    type: 'record',
    name: 'Event',
    fields: [{ name: 'n', type: 'int' }],
  })
  await app.produce('events', [{ value: Buffer.from([0, 0, 0, 0, id, 2]) }])
  await produce('SELECT 9 AS n', 'events')
  expect((await readRecord('events', 1)).value).toMatchObject({ text: '{"n":9}', schema: { key: id } })
})

it('describes the records, and applies the rules of the topic before it writes', async () => {
  await addTopic(app.services.changes, {
    connectionId: app.connectionId,
    name: 'strict',
    partitionCount: 1,
    replicationFactor: 1,
    configs: { 'cleanup.policy': 'compact,delete', 'max.message.bytes': '1000' },
  })
  const plan = async (text: string) =>
    app.services.sql.planProduce(await inputFor(text, 'strict'), CALL_CONTEXT)
  await expect(
    plan("SELECT 'k' AS _key, 1 AS n, TIMESTAMP '2020-01-01' AS _timestamp"),
  ).rejects.toMatchObject({ choices: [{ option: 'allow', value: 'expired' }] })
  expect(
    await plan(`SELECT 'k' AS _key, 1 AS n, ${Date.now()} AS _timestamp, 0 AS _partition`),
  ).toMatchObject({
    key: 'UTF-8 text',
    value: 'JSON',
    example: '{"n":1}',
    timestamp: 'column',
    caveats: [],
    problem: null,
  })
  expect((await plan('SELECT 1 AS n')).problem).toContain('needs a key')
  expect((await plan("SELECT 'k' AS _key, repeat('x', 1000) AS n")).problem).toContain('max.message.bytes')
  expect((await plan("SELECT 'k' AS _key, 'soon' AS _timestamp")).problem).toContain('_timestamp must be')
  expect((await plan("SELECT 'k' AS _key, 'a' AS _headers")).problem).toContain('_headers must be')
})
