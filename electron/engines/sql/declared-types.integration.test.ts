/** What a schema declares holds in SQL, in a small topic and in a large one, and an older record has the defaults of the latest version. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { openSchemaCodec } from '#broker/data/serde/open-schema-codec'
import type { RunningCluster } from '#broker/launch'
import { withSchemaFrame } from '#broker/protocol/schema-frame'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import type { RecordPreview, ScanInput, TopicsScan } from '#contract/kafka/messages'
import { readFieldCell } from '#logic/records/cells'
import { describeUnknownFields } from '#logic/records/unknown-fields'
import { parseFilters } from '../../cli/records/read-records.ts'
import { DEFAULT_SCAN_INPUT } from '../../testing/scan-fixture.ts'
import { CALL_CONTEXT, openSqlFixture, type SqlFixture } from '../../testing/sql-fixture.ts'

let cluster: RunningCluster
let small: SqlFixture
let large: SqlFixture

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1, schemaRegistry: true })
  small = await openSqlFixture(cluster)
  large = await openSqlFixture(cluster, { limits: { partialReadOffsets: 0 } })
  await call('PUT', 'config', { compatibility: 'NONE' })
})

afterAll(async () => {
  await small.close()
  await large.close()
  await cluster.stop()
})

const call = async (method: string, path: string, body: unknown) =>
  (await fetch(`${cluster.schemaRegistry}/${path}`, { method, body: JSON.stringify(body) })).json()

const decimal = (scale = 2) => ({ type: 'bytes', logicalType: 'decimal', precision: 12, scale })
const record = (name: string, fields: object, defaults: Record<string, unknown> = {}) => ({
  type: 'record',
  name,
  fields: Object.entries(fields).map(([field, type]) => ({ name: field, type, default: defaults[field] })),
})

/** Registers a version, and writes the values with it. */
async function write(
  topic: string,
  schema: unknown,
  values: readonly unknown[],
  referenced: { name: string }[] = [],
) {
  if (!(await small.client.metadata({ fresh: true })).topics.has(topic)) await small.createTopic(topic)
  for (const each of referenced)
    await call('POST', `subjects/${each.name}/versions`, { schema: JSON.stringify(each) })
  const text = JSON.stringify(schema)
  const references = referenced.map(({ name }) => ({ name, subject: name, version: 1 }))
  const { id } = (await call('POST', `subjects/${topic}-value/versions`, { schema: text, references })) as {
    id: number
  }
  const codec = openSchemaCodec({
    type: 'AVRO',
    text,
    references: referenced.map((each) => ({ name: each.name, text: JSON.stringify(each) })),
  })
  await small.produce(
    topic,
    values.map((value) => ({ value: withSchemaFrame(id, codec.encode(JSON.stringify(value))) })),
  )
}

async function ask(text: string) {
  await large.services.sql.deleteSnapshots({}, CALL_CONTEXT)
  const [result, other] = [await small.run(text), await large.run(text)].map(({ columns, rows, notes }) => ({
    columns,
    rows,
    notes,
  }))
  expect(other).toEqual(result)
  return result
}

describe('0.1 and 0.2 add up to 0.3', () => {
  const expectExactSum = async (sum: string, topic: string) => {
    expect(await ask(`SELECT (${sum}) = 0.3, typeof(${sum}) LIKE 'DECIMAL%' FROM ${topic}`)).toMatchObject({
      rows: [['true', 'true']],
      notes: [],
    })
  }

  it('in a union of event types, of which only those that occur have a column', async () => {
    const events = ['In', 'Out', 'Closed'].map((name) => record(name, { amount: decimal() }))
    await write('events', events, [{ Out: { amount: 0.1 } }, { In: { amount: 0.2 } }])
    await expectExactSum('sum("In".amount) + sum("Out".amount)', 'events')
    expect((await ask('FROM events'))?.columns.slice(0, 3).map(({ name }) => name)).toEqual([
      'Out',
      'In',
      '_key',
    ])
  })

  it('in a union of references, also if one of them has a double', async () => {
    const events = [record('bank.Paid', { amount: decimal() }), record('bank.Fee', { amount: 'double' })]
    await write(
      'referring',
      ['bank.Paid', 'bank.Fee'],
      [{ 'bank.Paid': { amount: 0.1 } }, { 'bank.Fee': { amount: 0.2 } }],
      events,
    )
    await expectExactSum('sum(amount)', 'referring')
  })

  it('in a record that can be null, and in a map', async () => {
    await write(
      'optional',
      ['null', record('Row', { amount: decimal() })],
      [{ amount: 0.1 }, { amount: 0.2 }],
    )
    await expectExactSum('sum(amount)', 'optional')
    await write('mapped', { type: 'map', values: decimal() }, [{ eur: 0.1 }, { eur: 0.2 }])
    await expectExactSum('sum(eur)', 'mapped')
  })

  it('in versions with other types', async () => {
    for (const [type, amount] of [
      ['double', 0.1],
      [decimal(1), 0.1],
      [['null', decimal(4)], 0.1],
      ['long', 0],
    ])
      await write('versions', record('Row', { amount: type }), [{ amount }])
    await expectExactSum('sum(amount)', 'versions')
  })

  it('in a record inside itself', async () => {
    const values = [0.1, 0.2].map((amount) => ({
      amount: 1,
      part: { amount: 1, part: { amount, part: null } },
    }))
    await write('parts', record('Part', { amount: decimal(), part: ['null', 'Part'] }), values)
    await expectExactSum('sum(part.part.amount)', 'parts')
  })

  it("in a map of Connect's envelope", async () => {
    const values = {
      type: 'bytes',
      name: 'org.apache.kafka.connect.data.Decimal',
      parameters: { scale: '1' },
    }
    const schema = {
      type: 'struct',
      fields: [{ field: 'prices', type: 'map', keys: { type: 'string' }, values }],
    }
    await small.createTopic('enveloped')
    await small.produce(
      'enveloped',
      ['AQ==', 'Ag=='].map((eur) => JSON.stringify({ schema, payload: { prices: { eur } } })),
    )
    await expectExactSum('sum(prices.eur)', 'enveloped')
  })
})

describe('a large topic gives the same result', () => {
  it('if its newest records are tombstones, or have their fields in another order', async () => {
    const event = (id: number, place: object) =>
      JSON.stringify({ after: { id, place }, source: { db: 'a' }, op: 'c' })
    await small.createTopic('deleted')
    await small.produce(
      'deleted',
      [...Array(201).keys()]
        .map((id) => (id === 100 ? event(1, { x: 1 }) : { value: null }))
        .concat(Array(200).fill({ value: null })),
    )
    expect((await ask('SELECT sum(id) FROM deleted'))?.rows).toEqual([['1']])
    await small.createTopic('reordered')
    await small.produce('reordered', [event(1, { x: 1, y: 2 }), ...Array(200).fill(event(2, { y: 2, x: 1 }))])
    expect((await ask('SELECT place::VARCHAR FROM reordered WHERE id = 1'))?.rows).toEqual([
      ["{'x': 1, 'y': 2}"],
    ])
  })

  it('for a number in a row whose old version has only nulls', async () => {
    const event = {
      before: { n: null, place: null },
      after: { n: 1, place: { floor: 2 } },
      source: {},
      op: 'u',
    }
    await small.createTopic('updated')
    await small.produce('updated', [JSON.stringify(event)])
    expect((await ask('SELECT n + place.floor FROM updated'))?.rows).toEqual([['3']])
  })

  it('for a path into a string that ends in a list in every record', async () => {
    await small.createTopic('retries')
    await small.produce('retries', [JSON.stringify({ details: '{"retries":[9,120,30]}' })])
    const select =
      'len(details.retries), details.retries[2], list_max(details.retries), details.retries::INT[]'
    expect((await ask(`SELECT ${select} FROM retries`))?.rows).toEqual([['3', '120', '120', '[9,120,30]']])
  })

  it('for a path into a string, in any letter case, through further strings, and with dots in names', async () => {
    const details = [
      { userId: { 'a/b': 1 } },
      { USERID: '{"a/b":2}' },
      { 'userid.a/b': 3 },
      { userid: null },
      [4],
    ]
    await small.createTopic('texts')
    await small.produce(
      'texts',
      [...details.map((each) => JSON.stringify(each)), '{no'].map((text) =>
        JSON.stringify({ details: text }),
      ),
    )
    expect((await ask('SELECT details.userid."a/b" FROM texts'))?.rows.flat()).toEqual([
      '1',
      '2',
      '3',
      null,
      null,
      null,
    ])
  })
})

it('says that no record has a field, also beside a record that cannot be decoded', async () => {
  await small.createTopic('logs')
  await small.produce('logs', [
    '{"log.level":"error"}',
    { value: withSchemaFrame(9_999, Buffer.from('unknown')) },
  ])
  const filters = parseFilters(['log.level = error and status=402'], false)
  const input = { ...DEFAULT_SCAN_INPUT, connectionId: small.connectionId, topic: 'logs', filters }
  const scan = (each: ScanInput | TopicsScan) => small.services.messages.scan(each, CALL_CONTEXT)
  expect(await describeUnknownFields(scan, { input, hasMatch: false })).toMatchObject([
    { message: 'No record that could be read has the field status.' },
  ])
})

describe('a default that older records lack', () => {
  const search = async (topic: string, condition: Partial<ScanInput>) => {
    const input = {
      ...DEFAULT_SCAN_INPUT,
      connectionId: small.connectionId,
      topic,
      limit: 1_000,
      ...condition,
    }
    const rows: RecordPreview[] = []
    for await (const event of small.services.messages.scan(input, CALL_CONTEXT))
      if (event.type === 'records') rows.push(...event.records)
      else if (event.type === 'progress') expect(event.caveats).toEqual([])
    return rows
  }
  const count = async (filter: string, topic = 'orders') =>
    (await search(topic, { filters: parseFilters([filter], false) })).length
  const expectRow = async (text: string, row: readonly unknown[]) => {
    for (const app of [small, large]) {
      const { rows, notes } = await app.run(text)
      expect([rows[0]?.map(String), notes]).toEqual([row.map(String), []])
    }
  }

  beforeAll(async () => {
    const place = (fields: object, defaults = {}) => record('Place', { city: 'string', ...fields }, defaults)
    const old = { id: 'o', place: { city: 'Gent' } }
    await write('orders', record('Order', { id: 'string', place: place({}) }), Array(300).fill(old))
    const added = { channel: 'string', memo: ['null', 'string'] }
    const defaults = { channel: 'web', memo: null, floor: 0 }
    const newer = { ...old, channel: 'shop', memo: null }
    await write('orders', record('Order', { id: 'string', place: place({}), ...added }, defaults), [
      newer,
      newer,
    ])
    await write(
      'orders',
      record('Order', { id: 'string', place: place({ floor: 'int' }, defaults), ...added }, defaults),
      [],
    )
  })

  it('is found by a filter and by JavaScript, although the bytes lack it', async () => {
    expect(await count('CHANNEL = web')).toBe(300)
    expect(await count('channel != web')).toBe(2)
    expect(await count('channel missing')).toBe(0)
    expect(await count('id = x or place.floor = 0')).toBe(302)
    expect(await count('memo = null')).toBe(302)
    expect(await search('orders', { predicate: "value.channel === 'web'" })).toHaveLength(300)
  })

  it('is in the columns of the table, and not in the stored text', async () => {
    const [row] = await search('orders', { readsWideValues: true, order: 'oldest' })
    expect(row?.value.text).toBe('{"id":"o","place":{"city":"Gent"}}')
    expect(readFieldCell(row?.value ?? { kind: 'null', text: '' }, ['channel']).text).toBe('web')
  })

  it('is in SQL, where a new version outdates the snapshot', async () => {
    await expectRow("SELECT count(*), max(place.floor) FROM orders WHERE channel = 'web'", [300, 0])
    const sale = (fields: object, defaults = {}) => record('Sale', { cents: 'long', ...fields }, defaults)
    await write('sales', sale({}), [{ cents: 100 }, { cents: 200 }])
    await write('sales', sale({ quantity: 'int' }, { quantity: 1 }), [{ cents: 10, quantity: 3 }])
    await expectRow('SELECT sum(cents * quantity) FROM sales', [330])
    await write('sales', sale({ quantity: 'int', fee: decimal() }, { quantity: 2, fee: '\u0005' }), [])
    await expectRow('SELECT sum(cents * quantity) FROM sales', [630])
    await expectRow('SELECT sum(fee), typeof(max(fee)) FROM sales', ['0.15', 'DECIMAL(12,2)'])
  })

  it('comes from the latest version of the same record type, and an alias gives the stored value', async () => {
    await write('events', record('Paid', { sum: 'int' }), [{ sum: 5 }])
    const fields = [
      { name: 'amount', aliases: ['sum'], type: 'int', default: 0 },
      { name: 'tip', type: 'int', default: 1 },
    ]
    await write('events', { type: 'record', name: 'Paid', fields }, [{ amount: 7, tip: 2 }])
    await write('events', record('Sent', { tip: 'int' }, { tip: 100 }), [])
    await expectRow('SELECT sum(amount), sum(tip) FROM events', [12, 3])
    expect(await count('amount = 5', 'events')).toBe(1)
  })

  it('is in Protobuf, unless the field only has a new name or can be absent', async () => {
    await small.createTopic('parcels')
    for (const [parcel, place, count] of [
      ['string name = 3;', '', 3],
      ['string title = 3; bool is_express = 4; optional int32 floor = 5;', 'int32 id = 2;', 1],
    ] as const) {
      const text = `syntax = "proto3"; message Parcel { int32 id = 1; Place place = 2; ${parcel} } message Place { string city = 1; ${place} }`
      const { id } = (await call('POST', 'subjects/parcels-value/versions', {
        schema: text,
        schemaType: 'PROTOBUF',
      })) as { id: number }
      const codec = openSchemaCodec({ type: 'PROTOBUF', text, references: [] })
      const value = withSchemaFrame(
        id,
        codec.encode(`{"id":1,"place":{"city":"Gent"},"${count > 1 ? 'name' : 'title'}":"box"}`),
      )
      await small.produce('parcels', Array(count).fill({ value }))
    }
    for (const filter of ['is_express = false', 'place.id = 0', 'title = box', 'floor missing'])
      expect(await count(filter, 'parcels'), filter).toBe(4)
    await expectRow(
      'SELECT count(title), count(place.id), count(floor) FROM parcels WHERE NOT is_express',
      [4, 4, 0],
    )
  })
})
