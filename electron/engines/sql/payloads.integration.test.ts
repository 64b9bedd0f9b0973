/** SQL, the message browser and Produce agree on payloads, with a real cluster and its schema registry. */
import http from 'node:http'
import type { AddressInfo } from 'node:net'
import { Kafka, logLevel, Partitioners } from 'kafkajs'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { openSchemaCodec } from '#broker/data/serde/open-schema-codec'
import type { RunningCluster } from '#broker/launch'
import { withSchemaFrame } from '#broker/protocol/schema-frame'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import type { RecordPreview, ScanInput } from '#contract/kafka/messages'
import type { PayloadInput } from '#contract/kafka/producing'
import { getFormatsStorageKey } from '#contract/payload-formats'
import { createSearchFilter } from '#contract/types/record-filter'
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

const fromHex = (hex: string) => Buffer.from(hex, 'hex')
const queryRows = async (text: string) => (await app.run(text)).rows

async function createTopic(topic: string, records: Parameters<SqlFixture['produce']>[1] = []) {
  await app.createTopic(topic)
  await app.produce(topic, records)
}

async function register(subject: string, schema: unknown) {
  const text = JSON.stringify(schema)
  const response = await fetch(`${cluster.schemaRegistry}/subjects/${subject}/versions`, {
    method: 'POST',
    body: JSON.stringify({ schema: text }),
  })
  const { id } = (await response.json()) as { id: number }
  const codec = openSchemaCodec({ type: 'AVRO', text, references: [] })
  return { id, encode: (json: string) => withSchemaFrame(id, codec.encode(json)) }
}

const recordOf = (name: string, fields: object) => ({
  type: 'record',
  name,
  fields: Object.entries(fields).map(([field, type]: [string, unknown]) => ({ name: field, type })),
})

async function scan(topic: string, overrides: Partial<ScanInput> = {}) {
  const input: ScanInput = {
    connectionId: app.connectionId,
    topic,
    from: { type: 'earliest' },
    to: { type: 'latest' },
    order: 'oldest',
    partitions: [],
    limit: 100,
    readLimit: null,
    filters: [],
    predicate: '',
    isolation: 'readCommitted',
    ...overrides,
  }
  const rows: RecordPreview[] = []
  for await (const event of app.services.messages.scan(input, CALL_CONTEXT))
    if (event.type === 'records') rows.push(...event.records)
  return rows
}

describe('decimals', () => {
  it('keep their declared precision', async () => {
    const decimal = (precision: number, scale: number) => ({
      type: 'bytes',
      logicalType: 'decimal',
      precision,
      scale,
    })
    const free = recordOf('io.debezium.data.VariableScaleDecimal', { scale: 'int', value: 'bytes' })
    const { encode } = await register(
      'trades-value',
      recordOf('Trade', { rate: decimal(24, 16), fee: decimal(64, 2), free }),
    )
    await createTopic('trades', [{ value: encode('{"rate":1.25,"fee":1,"free":12.34}') }])
    const { columns } = await app.run('SELECT rate, fee, free FROM trades')
    expect(columns.map(({ type }) => type)).toEqual(['DECIMAL(24,16)', 'DECIMAL(38,2)', 'DECIMAL(38,2)'])
    const [row] = await queryRows('SELECT rate * 1000, rate + 99, free FROM trades')
    expect(row?.map(Number)).toEqual([1_250, 100.25, 12.34])
  })

  it('and times of a Connect envelope have their types, and can be searched', async () => {
    const parameters = { scale: '2', 'connect.decimal.precision': '9' }
    const fields = [
      { field: 'amount', type: 'bytes', name: 'org.apache.kafka.connect.data.Decimal', parameters },
      { field: 'day', type: 'int32', name: 'io.debezium.time.Date' },
    ]
    await createTopic('cdc', [
      JSON.stringify({ schema: { type: 'struct', fields }, payload: { amount: 'BNI=', day: 19_782 } }),
    ])
    expect(await app.run('SELECT payload.amount, payload.day FROM cdc')).toMatchObject({
      columns: [{ type: 'DECIMAL(9,2)' }, { type: 'DATE' }],
      rows: [['12.34', '2024-02-29']],
    })
    expect(await scan('cdc', { filters: [createSearchFilter('12.34')] })).toHaveLength(1)
  })
})

describe('formats', () => {
  it('that the bytes identify are decoded for filters and SQL', async () => {
    await createTopic('counts', [
      { key: fromHex('610000018bcfe56800'), value: fromHex('82a371747903a3736b75a24142') },
    ])
    expect(await queryRows("SELECT _key ->> 'key', qty, sku FROM counts")).toEqual([['a', '3', 'AB']])
    for (const text of ['2023-11-14', '"qty":3'])
      expect(await scan('counts', { filters: [createSearchFilter(text)] })).toMatchObject([
        { key: { format: 'time-window' }, value: { format: 'messagepack' } },
      ])
  })

  it('that the user has selected apply to SQL', async () => {
    await createTopic('latin', [{ value: Buffer.from('{"city":"Köln"}', 'latin1') }])
    const values = {
      [getFormatsStorageKey(app.connectionId, 'latin')]: '{"key":"auto","value":"iso-8859-1"}',
    }
    await app.services.workspace.write({ values }, CALL_CONTEXT)
    expect(await queryRows('SELECT city FROM latin')).toEqual([['Köln']])
  })

  it('of the coordinators follow from the name of the topic', async () => {
    await createTopic('invoices')
    const kafka = new Kafka({ brokers: cluster.bootstrap.split(','), logLevel: logLevel.NOTHING })
    const producer = kafka.producer({
      transactionalId: 'billing-1',
      createPartitioner: Partitioners.DefaultPartitioner,
    })
    await producer.connect()
    await producer.transaction()
    await producer.disconnect()
    await app.client.admin.alterGroupOffsets('billing', [{ topic: 'invoices', partition: 0, offset: 7 }])
    expect(
      await queryRows(`SELECT _key ->> 'group', "offset" FROM __consumer_offsets WHERE "offset" > 0`),
    ).toEqual([['billing', '7']])
    const [row] = await scan('__transaction_state', {
      filters: [createSearchFilter('billing'), createSearchFilter('"transactionStatus":"Empty"')],
    })
    expect(row?.key.text).toBe('{"type":"TransactionLog","transactionalId":"billing-1"}')
  })

  it('do not take a Long for the id of another topic’s schema', async () => {
    const { encode } = await register('names-key', 'string')
    await createTopic('balances', [{ key: encode('"ab"'), value: Buffer.from('{"a":1}') }])
    const [row] = await scan('balances')
    expect(row?.key).toEqual({ kind: 'binary', sizeBytes: 8, text: expect.any(String), isTruncated: false })
    expect(await app.run('SELECT _key FROM balances')).toMatchObject({
      rows: [[`0x${encode('"ab"').toString('hex')}`]],
      notes: [expect.stringContaining('_key::BIGINT')],
    })
  })
})

describe('SQL sees', () => {
  it('fields that cannot be columns', async () => {
    await createTopic('cases', ['\ufeff{"id":1}', '{"id":2,"ID":3,"":4}'])
    expect(await queryRows("SELECT id, _value ->> 'ID' FROM cases ORDER BY id")).toEqual([
      ['1', null],
      ['2', '3'],
    ])
  })

  it('all fields of a wide record', async () => {
    const names = Array.from({ length: 600 }, (_, index) => `f${index}`)
    const { encode } = await register(
      'wide-value',
      recordOf('Wide', Object.fromEntries(names.map((name) => [name, 'string']))),
    )
    await createTopic('wide', [
      { value: encode(JSON.stringify(Object.fromEntries(names.map((name) => [name, name])))) },
    ])
    expect(await queryRows('SELECT f599 FROM wide')).toEqual([['f599']])
  })

  it('a field that only old records have', async () => {
    await createTopic('rare', ['{"id":0,"old":"a"}', ...Array.from({ length: 500 }, () => '{"id":1}')])
    expect(await queryRows('SELECT count(old) FROM rare WHERE _offset > 100')).toEqual([['0']])
    expect(await queryRows('SELECT count(old) FROM rare')).toEqual([['1']])
  })

  it('binary values and repeated headers', async () => {
    const headers = ['a', 'b'].map((text) => ({ key: 'hop', value: Buffer.from(text) }))
    await createTopic('blobs', [{ value: fromHex('00ff'), headers }, '{"id":1}'])
    expect(
      await app.run("SELECT _bytes, _headers['hop#1'], _headers['hop'] FROM blobs WHERE id IS NULL"),
    ).toMatchObject({
      rows: [['0x00ff', 'a', 'b']],
      notes: [expect.stringMatching(/^1 value of blobs cannot be decoded\..* offset 0: The value is binary/)],
    })
  })
})

it('reports the records that a refusing registry leaves undecoded, and does not reuse that snapshot', async () => {
  const { encode } = await register('stock-key', 'string')
  await createTopic('stock', [{ key: encode('"lamp"'), value: Buffer.from('{"n":1}') }])
  const value = (await register('prices-value', recordOf('Price', { cents: 'int' }))).encode('{"cents":5}')
  await createTopic('prices', [{ value }])
  const gateway = http.createServer((_, response) => response.writeHead(403).end())
  await new Promise<void>((resolve) => gateway.listen(0, '127.0.0.1', resolve))
  const schemaRegistry = `http://127.0.0.1:${(gateway.address() as AddressInfo).port}`
  const failingApp = await openSqlFixture({ ...cluster, schemaRegistry })
  try {
    const notes = [expect.stringMatching(/^1 key of stock cannot be decoded\..*403/)]
    expect(await failingApp.run('FROM stock')).toMatchObject({ notes })
    await failingApp.produce('stock', ['{"n":2}'])
    expect(await failingApp.run('SELECT sum(n) FROM stock', { scope: 'snapshot' })).toMatchObject({
      rows: [['3']],
      notes,
    })
    await expect(failingApp.run('SELECT cents FROM prices')).rejects.toThrow(
      /^1 value of prices cannot be decoded/,
    )
  } finally {
    await failingApp.close()
    gateway.close()
  }
})

describe('Produce', () => {
  const common = { partition: 0, headers: [], compression: 'none' as const }
  const send = (topic: string, key: PayloadInput, value: PayloadInput) =>
    app.services.producing.send(
      { ...common, connectionId: app.connectionId, topic, key, value, timestampMs: null },
      CALL_CONTEXT,
    )

  it('encodes a key and a value in their formats, and names a text that does not fit', async () => {
    await createTopic('sent')
    const value = { type: 'text', text: '{"a":1}', format: 'cbor' } as const
    await send('sent', { type: 'text', text: '42', format: 'int64' }, value)
    const rows = await scan('sent', { formats: { key: 'hex', value: 'hex' } })
    expect(rows).toMatchObject([{ key: { text: '00 00 00 00 00 00 00 2a' }, value: { text: 'a1 61 61 01' } }])
    await expect(send('sent', { type: 'text', text: 'abc', format: 'int32' }, value)).rejects.toMatchObject({
      code: 'invalid-input',
      message:
        'The text “abc” does not match the format. An Integer is a whole number from -2147483648 to 2147483647.',
    })
  })

  it('encodes the keys of a run with their schema', async () => {
    await createTopic('bulk')
    const { id } = await register('bulk-key', recordOf('Key', { id: 'long' }))
    const target = { connectionId: app.connectionId, topic: 'bulk' }
    await app.services.producing.startRun(
      {
        ...common,
        ...target,
        ratePerSecond: 1_000,
        total: 2,
        seed: 1,
        keys: { distribution: 'inTurn', count: 100, prefix: 'key-' },
        keyPattern: { type: 'text', text: '{"id":{{number}}}', schema: { id, message: null } },
        value: { type: 'text', text: '7', format: 'int16' },
        fillsTemplates: true,
      },
      CALL_CONTEXT,
    )
    for await (const run of app.services.producing.watchRun(target, CALL_CONTEXT))
      if (run?.state !== 'running') break
    const rows = await scan('bulk')
    expect(rows.map(({ key, value }) => [key.text, value.text])).toEqual([
      ['{"id":1}', '00 07'],
      ['{"id":2}', '00 07'],
    ])
  })
})

describe('values that are text where the query expects another type', () => {
  it('says that an object with names that differ only in case is JSON, if the query uses it', async () => {
    const values = ['{"n":1,"p":{"name":"abc","type":1}}', '{"n":2,"p":{"name":"abd","Type":2,"type":"x"}}']
    await createTopic(
      'trail',
      values.map((value) => ({ key: null, value: Buffer.from(value) })),
    )
    expect(
      await app.run("SELECT count(*) FROM trail WHERE p.name LIKE 'ab%' AND p.name <> 'x'"),
    ).toMatchObject({
      rows: [['2']],
      notes: [expect.stringMatching(/^trail\.p .* is JSON/)],
    })
    expect(await queryRows("SELECT count(*) FROM trail WHERE p ->> 'name' LIKE 'ab%'")).toEqual([['2']])
    expect((await app.run('SELECT sum(n) FROM trail')).caveats).toEqual([])
  })

  it('suggests a cast for the amount in quotation marks', async () => {
    await createTopic('shop', ['{"amount":"409.94","n":1,"mixed":1}', '{"mixed":"a","amount":"n/a"}'])
    for (const query of [
      'sum(amount) FROM shop',
      'mixed, n * amount FROM shop',
      '1 FROM shop WHERE amount > 100',
      'n FROM shop WHERE n + 1 < amount',
    ])
      await expect(app.run(`SELECT ${query}`)).rejects.toThrow(
        /^.{0,150}The value is text.*TRY_CAST\(amount AS/,
      )
  })
})

it('opens the envelope of Connect in a key, unless the query names it', async () => {
  const schema = {
    type: 'struct',
    fields: [{ type: 'int32', optional: false, field: 'id' }],
    optional: false,
  }
  const withKey = (key: object) => [{ key: Buffer.from(JSON.stringify(key)), value: Buffer.from('{"n":1}') }]
  await createTopic('wrapped_keys', withKey({ schema, payload: { id: 1 } }))
  await createTopic('plain_keys', withKey({ id: 1 }))
  for (const condition of [
    "_key ->> 'id' = '1'",
    `_key = '{"id":1}'`,
    "json_extract(t._key, '$.id') = 1",
    "(_key::JSON -> 'id')::INT > 0",
  ]) {
    expect(await app.run(`SELECT n FROM wrapped_keys t WHERE ${condition}`)).toMatchObject({
      rows: [['1']],
      notes: [],
    })
    expect(await app.run(`SELECT n FROM plain_keys t WHERE ${condition}`)).toMatchObject({
      rows: [['1']],
      notes: [],
    })
  }
  for (const clause of [
    "WHERE _key -> 'payload' ->> 'id' = '1'",
    'QUALIFY _offset = max(_offset) OVER (PARTITION BY _key, n)',
  ])
    expect(await app.run(`SELECT n FROM wrapped_keys ${clause}`)).toMatchObject({ rows: [['1']], notes: [] })
})
