/**
 * Tests interoperability with third-party serializers, which register schemas in the built-in registry and produce
 * records. The message browser must show the decoded records, and the clients must read records that Loupe has encoded.
 */
import { createRequire } from 'node:module'
import { ConfluentSchemaRegistry, Consumer, ProduceAcks, Producer } from '@platformatic/kafka'
import { afterAll, describe, expect, it } from 'vitest'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { type RecordPreview, type ScanInput } from '#contract/kafka/messages'
import type { SchemaType } from '#contract/kafka/schemas'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { createSchemaCache } from '../../electron/engines/decode/schema-decoders.ts'
import { createPayloadEncoder } from '../../electron/engines/write/payload-encoder.ts'
import { createRecordsService } from '../../electron/services/messages/records-service.ts'
import { REQUIRES_PYTHON, runPython } from '../clients/external-clients.ts'
import { uniqueName, useCluster, waitUntil } from '../clients/wire-cluster.ts'

const { bootstrap, cluster } = useCluster({ brokers: 1, schemaRegistry: true })
const registryUrl = () => cluster().schemaRegistry ?? ''
const schemasFor = createSchemaCache(systemRuntime.clock)

const AVRO_SCHEMA = JSON.stringify({
  type: 'record',
  name: 'Payment',
  namespace: 'shop',
  fields: [
    { name: 'id', type: 'long' },
    { name: 'note', type: ['null', 'string'], default: null },
  ],
})
const JSON_SCHEMA = JSON.stringify({
  type: 'object',
  properties: { id: { type: 'integer' }, note: { type: 'string' } },
  required: ['id'],
})
const PROTOBUF_SCHEMA =
  'syntax = "proto3"; package shop; message Other { int32 n = 1; } message Payment { int64 id = 1; string note = 2; }'
const SINGLE_MESSAGE_PROTO = PROTOBUF_SCHEMA.replace('message Other { int32 n = 1; } ', '')

let sharedClient: KafkaClient | null = null
function client(): KafkaClient {
  sharedClient ??= new KafkaClient({
    bootstrapServers: bootstrap().split(','),
    clientId: 'wire-test',
    runtime: systemRuntime,
  })
  return sharedClient
}
afterAll(() => sharedClient?.close())

async function createTopic(namePrefix: string): Promise<string> {
  const name = uniqueName(namePrefix)
  await client().admin.createTopics([{ name, partitionCount: 1, replicationFactor: 1 }])
  return name
}

async function register(subject: string, schemaType: SchemaType, schema: string): Promise<number> {
  const response = await fetch(`${registryUrl()}/subjects/${subject}/versions`, {
    method: 'POST',
    body: JSON.stringify({ schemaType, schema }),
  })
  const { id } = (await response.json()) as { id: number }
  return id
}

/** Reads the record values of a topic and decodes them in the same way as the message browser. */
async function readDecodedValues(topic: string): Promise<readonly RecordPreview['value'][]> {
  const address = {
    access: null,
    bootstrapServers: bootstrap().split(','),
    schemaRegistry: { url: registryUrl(), authorization: null },
  }
  const recordsService = createRecordsService({ ...systemRuntime, clientFor: client, schemasFor })
  const input: ScanInput = {
    connectionId: LOCAL_CONNECTION_ID,
    topic,
    from: { type: 'earliest' },
    partitions: [],
    limit: 100,
    readLimit: null,
    to: { type: 'latest' },
    order: 'oldest',
    filters: [],
    predicate: '',
    isolation: 'readCommitted',
  }
  const values: RecordPreview['value'][] = []
  const { signal } = new AbortController()
  for await (const event of recordsService.scan({ ...address, input }, { signal }))
    if (event.type === 'records') values.push(...event.records.map(({ value }) => value))
  return values
}

/** Encodes text as the app's Produce panel does. */
async function encode(id: number, message: string | null, text: string): Promise<Buffer> {
  const input = { type: 'text', text, schema: { id, message } } as const
  const encoder = await createPayloadEncoder(
    [input],
    schemasFor({ schemaRegistry: { url: registryUrl(), authorization: null } }),
  )
  return encoder(input) ?? Buffer.alloc(0)
}

describe('@platformatic/kafka', () => {
  it.each<readonly [SchemaType, string]>([
    ['AVRO', AVRO_SCHEMA],
    ['JSON', JSON_SCHEMA],
  ])('%s: writes and reads the same records as Loupe', async (type, schema) => {
    const topic = await createTopic('platformatic-schema')
    const id = await register(`${topic}-value`, type, schema)
    const options = { clientId: 'wire-test', bootstrapBrokers: bootstrap().split(',') }
    const registry = new ConfluentSchemaRegistry<Buffer, unknown, Buffer, Buffer>({ url: registryUrl() })
    const producer = new Producer({ ...options, registry, acks: ProduceAcks.ALL })
    await producer.send({
      messages: [{ topic, value: { id: 5, note: 'ü' }, metadata: { schemas: { value: id } } }],
    })
    await producer.close()
    expect(await readDecodedValues(topic)).toMatchObject([
      { kind: 'json', text: '{"id":5,"note":"ü"}', schemaKey: id },
    ])

    const loupeProducer = client().producer({ lingerMs: 0 })
    await loupeProducer.send({
      topic,
      partition: 0,
      key: null,
      value: await encode(id, null, '{"id":6,"note":"b"}'),
    })
    await loupeProducer.close()
    const consumer = new Consumer({ ...options, registry, groupId: uniqueName('group') })
    const stream = await consumer.consume({ topics: [topic], mode: 'earliest' })
    const receivedValues: unknown[] = []
    stream.on('data', ({ value }) => receivedValues.push(value))
    await waitUntil('both records', () => receivedValues.length === 2)
    expect(receivedValues).toMatchObject([{ id: 5 }, { id: 6, note: 'b' }])
    await stream.close()
    await consumer.close()
  })

  // This library omits the Protobuf message indexes, so it cannot read the payloads of other clients.
  it('PROTOBUF: writes records that Loupe decodes', async () => {
    const topic = await createTopic('platformatic-protobuf')
    const id = await register(`${topic}-value`, 'PROTOBUF', SINGLE_MESSAGE_PROTO)
    const registry = new ConfluentSchemaRegistry<Buffer, unknown, Buffer, Buffer>({
      url: registryUrl(),
      protobufTypeMapper: () => 'shop.Payment',
    })
    const producer = new Producer({
      clientId: 'wire-test',
      bootstrapBrokers: bootstrap().split(','),
      registry,
    })
    await producer.send({
      messages: [{ topic, value: { id: 5, note: 'ü' }, metadata: { schemas: { value: id } } }],
    })
    await producer.close()
    expect(await readDecodedValues(topic)).toMatchObject([{ text: '{"id":"5","note":"ü"}', schemaKey: id }])
  })
})

/** The parts of `@kafkajs/confluent-schema-registry` that the test uses. */
interface KafkaJsRegistry {
  register(
    schema: { readonly type: SchemaType; readonly schema: string },
    options: { readonly subject: string },
  ): Promise<{ readonly id: number }>
  encode(id: number, value: unknown): Promise<Buffer>
  decode(payload: Buffer): Promise<unknown>
}

function createKafkaJsRegistry(): KafkaJsRegistry {
  const { SchemaRegistry } = createRequire(import.meta.url)('@kafkajs/confluent-schema-registry') as {
    readonly SchemaRegistry: new (options: { readonly host: string }) => KafkaJsRegistry
  } // the cast follows the package's documented API
  return new SchemaRegistry({ host: registryUrl() })
}

describe('@kafkajs/confluent-schema-registry', () => {
  it.each<readonly [SchemaType, string, string]>([
    ['AVRO', AVRO_SCHEMA, '{"id":5,"note":"ü"}'],
    ['JSON', JSON_SCHEMA, '{"id":5,"note":"ü"}'],
    ['PROTOBUF', SINGLE_MESSAGE_PROTO, '{"id":"5","note":"ü"}'],
  ])('%s: registers a schema, and encodes and decodes like Loupe', async (type, schema, text) => {
    const registry = createKafkaJsRegistry()
    const topic = await createTopic('kafkajs-schema')
    const { id } = await registry.register({ type, schema }, { subject: `${topic}-value` })
    const producer = client().producer({ lingerMs: 0 })
    const value = await registry.encode(id, { id: 5, note: 'ü' })
    await producer.send({ topic, partition: 0, key: null, value })
    await producer.close()
    expect(await readDecodedValues(topic)).toMatchObject([{ kind: 'json', text, schemaKey: id }])
    // This library omits the Protobuf message indexes, so it cannot read the payloads of other clients.
    if (type === 'PROTOBUF') return
    expect(await encode(id, null, text)).toEqual(value)
    expect(await registry.decode(await encode(id, null, '{"id":6,"note":"b"}'))).toMatchObject({ note: 'b' })
  })
})

describe('confluent-kafka for Python', () => {
  it('registers schemas, and encodes and decodes like Loupe', REQUIRES_PYTHON, async () => {
    const topic = await createTopic('confluent-schema')
    const script = `${import.meta.dirname}/../clients/python/schema_client.py`
    const output = await runPython([script, bootstrap(), registryUrl(), topic])
    expect(output).toContain('produced')
    const values = await readDecodedValues(topic)
    expect(values.map(({ text }) => text)).toEqual([
      '{"id":5,"note":"ü"}',
      '{"id":5,"note":"ü"}',
      '{"id":"5","note":"ü"}',
      '{"id":5,"note":"ü"}',
      '{"id":"5","note":"ü"}',
    ])
    expect(values.slice(3).map(({ schemaKey }) => typeof schemaKey)).toEqual(['string', 'string'])
    const schemaIds = values.map(({ schemaKey }) => Number(schemaKey))
    const payloads = await Promise.all([
      encode(schemaIds[0] ?? 0, null, '{"id":9007199254740993,"note":null}'),
      encode(schemaIds[1] ?? 0, null, '{"id":9007199254740993}'),
      encode(schemaIds[2] ?? 0, 'shop.Payment', '{"id":9007199254740993}'),
    ])
    const hexPayloads = payloads.map((payload) => payload.toString('hex'))
    expect(await runPython([script, bootstrap(), registryUrl(), topic, ...hexPayloads])).toContain(
      'decoded 9007199254740993 9007199254740993 9007199254740993',
    )
  })
})
