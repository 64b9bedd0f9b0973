/** Reads records whose keys and values have schemas, with a real cluster and its schema registry. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { KafkaClient } from '#broker/client'
import { openSchemaCodec } from '#broker/data/serde/open-schema-codec'
import type { SchemaText } from '#broker/data/serde/schema-codec'
import type { RunningCluster } from '#broker/launch'
import { withSchemaFrame } from '#broker/protocol/schema-frame'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import type { RecordPreview, ScanInput } from '#contract/kafka/messages'
import { AUTOMATIC_FORMATS } from '#contract/payload-formats'
import type { RecordFilter } from '#contract/types/record-filter'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { createSchemaCache } from '../../electron/engines/decode/schema-decoders.ts'
import { createPayloadEncoder } from '../../electron/engines/write/payload-encoder.ts'
import { createRecordsService } from '../../electron/services/messages/records-service.ts'

const PAYMENT_V1 = {
  type: 'record',
  name: 'Payment',
  fields: [
    { name: 'id', type: 'long' },
    { name: 'amount', type: { type: 'bytes', logicalType: 'decimal', precision: 10, scale: 2 } },
  ],
}
const PAYMENT_V2 = {
  ...PAYMENT_V1,
  fields: [...PAYMENT_V1.fields, { name: 'note', type: ['null', 'string'], default: null }],
}
const ZERO_ID_PAYMENT_JSON = '{"id":0,"amount":1234.56}'
const PROTO = 'syntax = "proto3"; package shop; message Parcel { int64 id = 1; string city = 2; }'

let cluster: RunningCluster
let client: KafkaClient
let guid = ''
let recordsService: ReturnType<typeof createRecordsService>
const context = { signal: new AbortController().signal }

async function registerSchema(
  subject: string,
  { type, text }: Pick<SchemaText, 'type' | 'text'>,
): Promise<number> {
  const response = await fetch(`${cluster.schemaRegistry}/subjects/${subject}/versions`, {
    method: 'POST',
    body: JSON.stringify({ schemaType: type, schema: text }),
  })
  const { id } = (await response.json()) as { id: number }
  return id
}

async function registerAndEncode(
  subject: string,
  schema: Pick<SchemaText, 'type' | 'text'>,
  text: string,
): Promise<Buffer> {
  const id = await registerSchema(subject, schema)
  return withSchemaFrame(id, openSchemaCodec({ ...schema, references: [] }).encode(text))
}

const avroSchema = (schema: object) => ({ type: 'AVRO', text: JSON.stringify(schema) }) as const

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1, schemaRegistry: true })
  client = new KafkaClient({
    bootstrapServers: cluster.bootstrap.split(','),
    clientId: 'test',
    runtime: systemRuntime,
  })
  recordsService = createRecordsService({
    ...systemRuntime,
    clientFor: () => client,
    schemasFor: createSchemaCache(systemRuntime.clock),
  })
  await client.admin.createTopics([{ name: 'payments', partitionCount: 1, replicationFactor: 1 }])
  const validPayload = await registerAndEncode(
    'payments-value',
    avroSchema(PAYMENT_V1),
    '{"id":9007199254740993,"amount":12.30}',
  )
  const payloads = [
    validPayload,
    await registerAndEncode('payments-value', avroSchema(PAYMENT_V2), '{"id":2,"amount":-5,"note":"late"}'),
    await registerAndEncode('parcels-value', { type: 'PROTOBUF', text: PROTO }, '{"id":"3","city":"Bern"}'),
    Buffer.from('{"id":4}'),
    withSchemaFrame(4_711, Buffer.from('x')),
    validPayload.subarray(0, 6),
  ]
  const producer = client.producer({ lingerMs: 0 })
  for (const value of payloads)
    await producer.send({ topic: 'payments', partition: 0, key: Buffer.from('k'), value })
  // The schema id can also be in a header.
  const headers = [{ key: '__value_schema_id', value: validPayload.subarray(0, 5) }]
  await producer.send({
    topic: 'payments',
    partition: 0,
    key: null,
    value: validPayload.subarray(5),
    headers,
  })
  const schemaResponse = await fetch(`${cluster.schemaRegistry}/schemas/ids/1`)
  guid = ((await schemaResponse.json()) as { guid: string }).guid
  const guidFrame = Buffer.from(`01${guid.replaceAll('-', '')}`, 'hex')
  await producer.send({
    topic: 'payments',
    partition: 0,
    key: null,
    // The field `id` is 0, which Avro encodes as a zero byte, so the payload seems to start with the magic byte of the
    // Confluent wire format.
    value: openSchemaCodec({ ...avroSchema(PAYMENT_V1), references: [] }).encode(ZERO_ID_PAYMENT_JSON),
    headers: [{ key: '__value_schema_id', value: guidFrame }],
  })
  await producer.close()
})

afterAll(async () => {
  await client.close()
  await cluster.stop()
})

const clusterAddress = (registryUrl = cluster.schemaRegistry) => ({
  bootstrapServers: cluster.bootstrap.split(','),
  access: null,
  schemaRegistry: registryUrl === undefined ? null : { url: registryUrl, authorization: null },
})

async function scan(
  overrides: Partial<ScanInput> = {},
  address = clusterAddress(),
): Promise<readonly RecordPreview[]> {
  const input: ScanInput = {
    connectionId: LOCAL_CONNECTION_ID,
    topic: 'payments',
    from: { type: 'earliest' },
    partitions: [],
    limit: 100,
    readLimit: null,
    to: { type: 'latest' },
    order: 'oldest',
    filters: [],
    predicate: '',
    isolation: 'readCommitted',
    ...overrides,
  }
  const rows: RecordPreview[] = []
  for await (const event of recordsService.scan({ ...address, input }, context))
    if (event.type === 'records') rows.push(...event.records)
  return rows
}

const fieldEquals = (name: string, value: string): RecordFilter => ({
  target: { type: 'field', path: [name] },
  operator: 'equals',
  value,
  isNegated: false,
  isCaseSensitive: false,
})

const FIRST_PAYMENT_JSON = '{"id":9007199254740993,"amount":12.30}'

describe('payloads with a schema', () => {
  it.each(['oldest', 'newest'] as const)('are decoded when the %s record is read first', async (order) => {
    const rows = await scan({ order })
    const valuePreviews = rows.toSorted((left, right) => left.offset - right.offset).map(({ value }) => value)
    expect(valuePreviews).toMatchObject([
      { kind: 'json', text: FIRST_PAYMENT_JSON, schemaKey: 1 },
      { kind: 'json', text: '{"id":2,"amount":-5.00,"note":"late"}', schemaKey: 2 },
      { kind: 'json', text: '{"id":"3","city":"Bern"}', schemaKey: 3 },
      { kind: 'json', text: '{"id":4}' },
      {
        kind: 'binary',
        text: '00 00 00 12 67 78',
        undecodedReason: expect.stringMatching(/no schema with the id 4711/),
      },
      { kind: 'binary', undecodedReason: expect.stringMatching(/does not contain all fields/) },
      { kind: 'json', text: FIRST_PAYMENT_JSON, schemaKey: 1 },
      { kind: 'json', text: ZERO_ID_PAYMENT_JSON, schemaKey: guid },
    ])
  })

  it('can be filtered by field filters and JavaScript conditions', async () => {
    const scanOffsets = async (overrides: Partial<ScanInput>) =>
      (await scan(overrides)).map(({ offset }) => offset)
    expect(await scanOffsets({ filters: [fieldEquals('id', '9007199254740993')] })).toEqual([0, 6])
    expect(await scanOffsets({ filters: [fieldEquals('amount', '-5')] })).toEqual([1])
    expect(await scanOffsets({ predicate: 'value.city === "Bern"' })).toEqual([2])
  })

  it('show their subject and version', async () => {
    const getRecord = (offset: number) =>
      recordsService.get(
        {
          ...clusterAddress(),
          address: { topic: 'payments', topicId: null, partition: 0, offset },
          formats: AUTOMATIC_FORMATS,
        },
        context,
      )
    const schema = {
      key: 2,
      isInHeader: false,
      type: 'AVRO',
      subject: 'payments-value',
      version: 2,
      message: null,
    }
    expect((await getRecord(1)).value).toMatchObject({ kind: 'json', schema })
    expect((await getRecord(2)).value.schema).toMatchObject({
      subject: 'parcels-value',
      message: 'shop.Parcel',
    })
    expect((await getRecord(3)).value.schema).toBeUndefined()
    expect((await getRecord(4)).value).toMatchObject({
      kind: 'binary',
      undecodedReason: expect.stringMatching(/no schema.* 4711/),
      schema: { key: 4_711, type: null },
    })
    expect((await getRecord(6)).value.schema).toMatchObject({ key: 1, isInHeader: true })
    expect((await getRecord(7)).value.schema).toMatchObject({
      key: guid,
      subject: 'payments-value',
      version: 1,
    })
  })

  it('are encoded back to the same bytes, and encoding errors include a position', async () => {
    const schemas = createSchemaCache(systemRuntime.clock)(clusterAddress())
    const input = (text: string, id = 1) => ({ type: 'text', text, schema: { id, message: null } }) as const
    const encode = await createPayloadEncoder([input('')], schemas)
    const [firstRow] = await scan({ filters: [fieldEquals('id', '9007199254740993')] })
    const encodedBytes = encode(input(firstRow?.value.text ?? ''))
    expect(encodedBytes).toHaveLength(firstRow?.value.sizeBytes ?? -1)
    expect(encodedBytes?.subarray(0, 5).toString('hex')).toBe('0000000001')
    expect(() => encode(input('{"id":1,"amount":1.234}'))).toThrow(
      expect.objectContaining({
        code: 'invalid-input',
        message: expect.stringMatching(/amount.* 2 digits/),
        detail: { start: 17, end: 22 },
      }),
    )
    await expect(createPayloadEncoder([input('', 4_711)], schemas)).rejects.toMatchObject({
      code: 'not-found',
    })
    await expect(createPayloadEncoder([input('')], null)).rejects.toMatchObject({ code: 'unsupported' })
  })

  it('are shown as bytes while the registry is down, with a message that explains why', async () => {
    const rows = await scan({}, clusterAddress('http://127.0.0.1:1'))
    expect(rows.map(({ value }) => value.kind)).toEqual([
      'binary',
      'binary',
      'binary',
      'json',
      'binary',
      'binary',
      'binary',
      'binary',
    ])
    expect(rows[0]?.value.undecodedReason).toMatch(
      /^The schema registry at http:\/\/127.0.0.1:1 cannot be reached/,
    )
  })
})
