/** The commands see the same value inside bytes and inside an `Any` whose type only the registry has. */
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { RunningCluster } from '#broker/launch'
import { withSchemaFrame } from '#broker/protocol/schema-frame'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { readPartitions } from '../testing/copy-fixture.ts'
import {
  anyField,
  avroEvent,
  ENVELOPE_AVRO,
  ENVELOPE_PROTO,
  protoEvent,
  protoField,
  SHIPMENT_PROTO,
  uuidBytes,
  varint,
} from '../testing/inner-samples.ts'
import { CALL_CONTEXT, openSqlFixture, type SqlFixture } from '../testing/sql-fixture.ts'

const UUID = '7c9e6679-7425-40de-944b-e07fc1f90ae7'
const SECRETS = '{"password":"made-up-1","city":"Zürich"}'
let cluster: RunningCluster
let app: SqlFixture

const shipment = (orderId: string, grams: number, email = 'ann@example.org') =>
  anyField('acme.Shipment', protoField(1, orderId), Buffer.of(0x18), varint(grams), protoField(4, email))
const EVENTS = [
  protoEvent('e1', protoField(2, SECRETS), shipment('ORD-2027-00058', 9)),
  protoEvent('e2', protoField(2, 'PAID'), shipment('ORD-2', 120)),
  protoEvent('e3', protoField(2, uuidBytes(UUID))),
]

async function register(
  subject: string,
  schema: string,
  references: readonly object[] = [],
): Promise<number> {
  const body = JSON.stringify({
    schemaType: schema.startsWith('{') ? 'AVRO' : 'PROTOBUF',
    schema,
    references,
  })
  const response = await fetch(`${cluster.schemaRegistry}/subjects/${subject}/versions`, {
    method: 'POST',
    body,
  })
  return Number(Reflect.get(Object(await response.json()), 'id'))
}

async function fill(topic: string, payloads: readonly Buffer[], schema = ENVELOPE_PROTO) {
  const id = await register(`${topic}-value`, schema)
  await app.fillTopic(
    topic,
    payloads.map((payload) => ({ value: withSchemaFrame(id, payload) })),
  )
}

const run = (...words: string[]) => app.command(words)
const find = async (topic: string, filter: string) =>
  (await run('consume', topic, '--filter', filter, '--print', '%o')).stdout
const readPayloads = async (topic: string) =>
  (await readPartitions(app.client, topic)).flat().map(({ value }) => value?.subarray(5))

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1, schemaRegistry: true })
  app = await openSqlFixture(cluster)
  await register('shipments-value', SHIPMENT_PROTO)
  await register('acme.Credit', 'syntax = "proto3"; package acme; message Credit { int32 cents = 1; }')
  await fill('events', EVENTS)
  // A later version gives conditions another codec.
  await register('events-value', ENVELOPE_PROTO.replace('string id = 1;', 'string id = 1; bool is_late = 5;'))
  await fill(
    'avro',
    [avroEvent('e1', SECRETS, uuidBytes(UUID)), avroEvent('e2', 'Zürich', Buffer.alloc(16))],
    ENVELOPE_AVRO,
  )
  await fill('unknown', [
    protoEvent('e1', anyField('acme.Refund', protoField(1, 'REF-4711'), protoField(2, protoField(1, 'EUR')))),
  ])
  await register('avro-value', ENVELOPE_AVRO.replace(/]}$/, ',{"name":"tag","type":"int","default":0}]}'))
  await app.fillTopic('plain', [
    { key: uuidBytes(UUID) },
    { headers: [{ key: 'id', value: uuidBytes(UUID) }] },
  ])
})

afterAll(async () => {
  await app.close()
  await cluster.stop()
})

it.each([
  ['events', 'ORD-2027-00058', '0'],
  ['events', 'protoData.grams > 10', '1'],
  ['events', 'proto_data.order_id = ORD-2', '1'],
  ['events', 'data.city = Zürich', '0'],
  ['events', 'data = PAID', '1'],
  ['events', UUID, '2'],
  ['avro', 'Zürich', '01'],
  ['avro', `parcel = ${UUID}`, '0'],
  ['plain', UUID, '01'],
  ['unknown', 'REF-4711', '0'],
])('finds in %s: %s', async (topic, filter, offsets) => {
  expect((await find(topic, filter)).replaceAll('\n', '')).toBe(offsets)
})

it('traces a UUID in fields, a key and a header, and an id in an Any without a schema', async () => {
  const { stdout } = await run('trace', UUID)
  for (const place of ['field data', 'field parcel', 'As the key', 'header id'])
    expect(stdout).toContain(place)
  expect((await run('trace', 'REF-4711')).stdout).toContain('unknown')
})

it('gives SQL the strings of bytes, and the types inside an Any', async () => {
  const rowsOf = async (text: string) => (await app.run(text)).rows
  expect(await rowsOf('SELECT max(protoData.grams), min(protoData.order_id) FROM events')).toEqual([
    ['120', 'ORD-2'],
  ])
  expect(await rowsOf('SELECT data FROM events ORDER BY id')).toEqual([[SECRETS], ['PAID'], [UUID]])
  expect(await rowsOf('SELECT data, parcel FROM avro ORDER BY id')).toEqual([
    [SECRETS, UUID],
    ['Zürich', '00000000-0000-0000-0000-000000000000'],
  ])
})

it('writes the strings of a query as the bytes that they came from, and refuses one with two meanings', async () => {
  const plan = async (source: string, data: string) => {
    const { runId } = await app.run(`SELECT id, ${data} AS data FROM ${source} ORDER BY _offset`)
    const input = { runId, connectionId: app.connectionId, topic: 'events' }
    return (await app.services.sql.planProduce(input, CALL_CONTEXT)).problem
  }
  await fill('mixed', [
    protoEvent('m1', protoField(2, 'PAID')),
    protoEvent('m2', protoField(2, Buffer.of(0xff, 0))),
  ])
  expect(await plan('events', 'data')).toBeNull()
  expect(await plan('mixed', 'data')).toContain("{'@utf8': …}")
  expect(await plan('mixed', "{'@utf8': data}")).toBeNull()
})

it('writes the rows of events whose Any has several types', async () => {
  await fill('kinds', [EVENTS[1] ?? Buffer.of(), protoEvent('k2', anyField('acme.Credit', Buffer.of(8, 5)))])
  const { runId } = await app.run('SELECT * FROM kinds')
  const input = { runId, connectionId: app.connectionId, topic: 'kinds' }
  expect((await app.services.sql.planProduce(input, CALL_CONTEXT)).problem).toBeNull()
})

it('imports an export to the same bytes, and encodes its edits', async () => {
  const file = path.join(app.dataDirectory, 'events.ndjson')
  expect(await run('export-records', 'events', file)).toMatchObject({ status: 0 })
  fs.writeFileSync(
    file,
    fs.readFileSync(file, 'utf8').replace('"ORD-2"', '"ORD-3"').replace('"PAID"', '"OPEN"'),
  )
  await fill('imported', [])
  expect(await run('import', file, 'imported', '--yes')).toMatchObject({ status: 0 })
  expect(await readPayloads('imported')).toEqual(
    EVENTS.with(1, protoEvent('e2', protoField(2, 'OPEN'), shipment('ORD-3', 120))),
  )
})

it('applies the rules of a copy inside, and refuses an Any that they cannot search', async () => {
  const copy = (topic: string, ...flags: string[]) => run('copy', topic, `${topic}-copy`, '--yes', ...flags)
  expect(await copy('events', '--mask', 'email', '--mask', 'password')).toMatchObject({ status: 0 })
  const copied = await readPayloads('events-copy')
  expect(copied.join()).not.toMatch(/ann@|made-up/)
  expect(copied[1]).toEqual(protoEvent('e2', protoField(2, 'PAID'), shipment('ORD-2', 120, '••••')))
  expect((await copy('unknown', '--mask', 'email')).stderr).toContain('has no schema')
})

it('reports an Any without a schema, until its type is registered', async () => {
  const query = async () => app.run('SELECT protoData FROM unknown')
  const undecoded = expect.objectContaining({
    code: 'undecoded',
    message: expect.stringContaining('acme.Refund'),
  })
  expect((await query()).caveats).toContainEqual(undecoded)
  expect((await run('consume', 'unknown', '--filter', 'protoData.id = REF-4711')).caveats).toContainEqual(
    undecoded,
  )
  await register('money', 'syntax = "proto3"; package acme; message Money { string currency = 1; }')
  await register(
    'refunds-value',
    'syntax = "proto3"; package acme; import "money.proto"; message Refund { string id = 1; Money money = 2; }',
    [{ name: 'money.proto', subject: 'money', version: 1 }],
  )
  await expect
    .poll(async () => (await query()).rows.join(), { timeout: 20_000, interval: 500 })
    .toContain('"currency":"EUR"')
})
