import { describe, expect, it, vi } from 'vitest'
import { RecordView } from '#broker/protocol/record'
import { withSchemaFrame } from '#broker/protocol/schema-frame'
import { AppError } from '#contract/errors'
import { AUTOMATIC_FORMATS } from '#contract/payload-formats'
import { openRegistry } from './open-registry.ts'
import { RecordDecoder, type TopicFormats } from './record-decoder.ts'
import { SchemaDecoders } from './schema-decoders.ts'

const fromHex = (hex: string) => Buffer.from(hex, 'hex')

function toRecord(key: Buffer, value: Buffer) {
  const bytes = Buffer.concat([key, value])
  const end = bytes.length
  const positions = {
    keyStart: 0,
    keyEnd: key.length,
    valueStart: key.length,
    valueEnd: end,
    headersStart: end,
    end,
  }
  return Object.assign(new RecordView(), { bytes, ...positions })
}

async function decode(
  formats: Partial<TopicFormats>,
  [key, value = Buffer.alloc(0)]: readonly [Buffer, Buffer?],
  schemas: SchemaDecoders | null = null,
) {
  const record = toRecord(key, value)
  const decoder = new RecordDecoder({ ...AUTOMATIC_FORMATS, ...formats }, schemas)
  for (let id = decoder.prepare(record); id !== null; id = decoder.prepare(record)) await schemas?.load(id)
  return { key: decoder.decode('key'), value: decoder.decode('value') }
}

describe('internal topics', () => {
  // MirrorMaker 2 of Kafka 4.1 wrote its records.
  it.each([
    [
      'heartbeats',
      '000465617374000477657374',
      '0000000001a2b6a97961',
      '{"sourceClusterAlias":"east","targetClusterAlias":"west"}',
      '{"timestamp":1798360889697}',
    ],
    [
      'mm2-offset-syncs.west.internal',
      '00066f726465727300000000',
      '00000000000000c90000000000000065',
      '{"topic":"orders","partition":0}',
      '{"upstreamOffset":201,"offset":101}',
    ],
    [
      'east.checkpoints.internal',
      '000467353530000b656173742e6f726465727300000000',
      '00000000000000000226000000000000019500016d',
      '{"group":"g550","topic":"east.orders","partition":0}',
      '{"upstreamOffset":550,"offset":405,"metadata":"m"}',
    ],
    [
      '__consumer_offsets',
      '000100016700017400000002',
      '00030020000000000001000000050000000000000000000a',
      '{"type":"OffsetCommit","group":"g","topic":"t","partition":2}',
      '{"offset":9007199254740993,"leaderEpoch":5,"metadata":"","commitTimestamp":10,',
    ],
  ])('decodes a record of %s', async (topic, key, value, keyText, valueText) => {
    expect(await decode({ topic }, [fromHex(key), fromHex(value)])).toMatchObject({
      key: { text: keyText },
      value: { text: expect.stringContaining(valueText) },
    })
  })

  it('leaves the records of an application’s topic named heartbeats alone', async () => {
    const record = [Buffer.from('host-1'), Buffer.from('{"up":true}')] as const
    expect(await decode({ topic: 'heartbeats' }, record)).toEqual({ key: null, value: null })
  })

  it('names an unknown record type', async () => {
    const { key } = await decode({ topic: '__consumer_offsets' }, [fromHex('0063000167')])
    expect(key).toMatchObject({ reason: expect.stringContaining('type 99') })
  })
})

describe('the envelope of Connect', () => {
  const decimal = { type: 'bytes', name: 'org.apache.kafka.connect.data.Decimal', parameters: { scale: '2' } }
  const schema = JSON.stringify({
    type: 'struct',
    fields: [
      { field: 'list', type: 'array', items: decimal },
      { field: 'pairs', type: 'map', keys: { type: 'int32' }, values: decimal },
      { field: 'free', type: 'struct', name: 'io.debezium.data.VariableScaleDecimal' },
      { field: 'at', type: 'int64', name: 'io.debezium.time.NanoTimestamp' },
    ],
  })

  it.each([
    [
      '{"list":["AJY=",null,"/x8=",1.5],"id":9223372036854775807}',
      '{"list":[1.50,null,-2.25,1.5],"id":9223372036854775807}',
    ],
    ['{"pairs":[[1,"BNI="]],"free":{"scale":5,"value":"9A=="}}', '{"pairs":[[1,12.34]],"free":-0.00012}'],
    [
      '{"at":1709212455123456789,"list":["not base64"]}',
      '{"at":"2024-02-29T13:14:15.123456789","list":["not base64"]}',
    ],
  ])('shows %s as %s', async (payload, expected) => {
    const toEnvelope = (text: string) => `{"schema":${schema},"payload":${text}}`
    const bytes = Buffer.from(toEnvelope(payload))
    const decoded = { format: 'connect', text: toEnvelope(expected) }
    // The second envelope takes the shortcut for a known schema.
    expect(await decode({}, [bytes, bytes])).toMatchObject({ key: decoded, value: decoded })
    expect((await decode({ value: 'text' }, [bytes, bytes])).value).toBeNull()
  })

  it('is not decoded to tell that it has no byte marks', () => {
    const decoder = new RecordDecoder(AUTOMATIC_FORMATS, null)
    decoder.prepare(toRecord(Buffer.from('1'), Buffer.from(`{"schema":${schema},"payload":{"at":1}}`)))
    expect(decoder.mayHaveByteMarks('value')).toBe(false)
    expect(decoder.isDecoded('value')).toBe(false)
    expect(decoder.decode('value')).toMatchObject({ format: 'connect' })
  })
})

describe('bytes that start like a schema id', () => {
  const RECORD = '{"type":"record","name":"User","fields":[{"name":"name","type":"string"}]}'
  /** Both the Long 17,064,290 and the text “ab” with schema 1. */
  const EIGHT_BYTES = fromHex('0000000001046162')

  function createSchemas(text: string, subjects: string[]) {
    const registry = openRegistry({ url: 'http://127.0.0.1', authorization: null })
    const clock = { nowMs: 0, monotonicMs: () => clock.nowMs }
    const schema = vi.spyOn(registry, 'schema').mockImplementation(async (id) => {
      if (id !== 1) throw new AppError('not-found', 'Schema not found.')
      return { type: 'AVRO', text, references: [], imports: [] }
    })
    vi.spyOn(registry, 'listSubjectVersions').mockImplementation(async () =>
      subjects.map((subject) => ({ subject, version: 1 })),
    )
    return { schemas: new SchemaDecoders(registry, clock), clock, schema }
  }

  it.each([
    ['orders', '"string"', 'orders-key', true],
    ['east.orders-dlq', '"string"', ':.shop:orders-key', true],
    ['orders', RECORD, 'shop.User', true],
    ['orders', RECORD, 'orders-shop.User', true],
    ['orders', '"string"', 'orders-value', false],
    ['orders', RECORD, 'users-key', false],
    ['reorders', '"bytes"', 'orders-key', false],
    ['orders', '"bytes"', 'raw', false],
  ])(
    'with the size of a Long in %s: %s of the subject %s is used: %s',
    async (topic, text, subject, isUsed) => {
      const { schemas } = createSchemas(text, [subject])
      expect((await decode({ topic }, [EIGHT_BYTES], schemas)).key !== null).toBe(isUsed)
      expect((await decode({ topic, key: 'registry' }, [EIGHT_BYTES], schemas)).key).toHaveProperty('text')
    },
  )

  it('use the schema of another topic only if it decodes them', async () => {
    const { schemas } = createSchemas('"string"', ['users-key'])
    const decodeKey = async (topic: string, hex: string) =>
      (await decode({ topic }, [fromHex(hex)], schemas)).key
    expect(await decodeKey('orders', '000000000106616263')).toMatchObject({ text: '"abc"' })
    expect(await decodeKey('orders', '00000000017f616263')).toBeNull()
    expect(await decodeKey('users', '00000000017f616263')).toHaveProperty('reason')
  })

  it('use a schema that has since been registered for the topic', async () => {
    const subjects = ['users-key']
    const { schemas, clock } = createSchemas('"string"', subjects)
    expect((await decode({ topic: 'orders' }, [EIGHT_BYTES], schemas)).key).toBeNull()
    subjects.push('orders-key')
    clock.nowMs += 60_000
    expect((await decode({ topic: 'orders' }, [EIGHT_BYTES], schemas)).key).toMatchObject({ text: '"ab"' })
  })

  it('are no error if they are a timestamp, but are one if they have an unknown id', async () => {
    const { schemas } = createSchemas('"string"', [])
    const record = [fromHex('0000018bcfe56800'), withSchemaFrame(4_711, Buffer.from('abcdef'))] as const
    expect(await decode({ topic: 'orders' }, record, schemas)).toMatchObject({
      key: null,
      value: { reason: expect.stringMatching(/no schema.* 4711/) },
    })
  })

  it.each(['auto', 'time-window'] as const)('can be the inner key of a windowed key (%s)', async (key) => {
    const { schemas } = createSchemas(RECORD, ['users-key'])
    const bytes = fromHex('0000000001066162630000018bcfe56800')
    expect((await decode({ topic: 'counts', key }, [bytes], schemas)).key).toMatchObject({
      text: '{"key":{"name":"abc"},"windowStart":"2023-11-14T22:13:20.000Z"}',
    })
  })

  it('wait for a registry that is overloaded, without blaming the schema', async () => {
    const { schemas, clock, schema } = createSchemas('"string"', [])
    schema.mockRejectedValueOnce(new AppError('broker-error', 'Too many requests.', { isRetriable: true }))
    expect(await schemas.load(1)).toMatchObject({
      reason: expect.stringMatching(/^Too many requests\..* 10 s/),
      cause: 'outage',
    })
    expect(schemas.find(2)).toMatchObject({ cause: 'outage' })
    clock.nowMs += 10_001
    expect(await schemas.load(1)).toHaveProperty('codec')
  })
})
