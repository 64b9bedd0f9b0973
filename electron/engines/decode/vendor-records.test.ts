/** The bytes and headers are those of Apicurio's serializers 2.6.13 and 3.1.7 and of Glue's 1.1.25, in each format and mode. */
import { describe, expect, it } from 'vitest'
import { fieldsOf } from '#broker/base/objects'
import type { SchemaText } from '#broker/data/serde/schema-codec'
import { openCodecOfKey } from '#broker/data/serde/vendor-codec'
import { isVendorKey } from '#broker/data/serde/vendor-frame'
import { readBatchHeader } from '#broker/protocol/record-batch'
import { BatchRecordReader, encodeBatch } from '#broker/protocol/record-batch-records'
import { SchemaMatcher } from './schema-matcher.ts'
import { decodeWithSchema } from './schema-payload.ts'

const SCHEMAS = {
  AVRO: '{"type":"record","name":"Order","fields":[{"name":"id","type":"long"},{"name":"city","type":["null","string"]}]}',
  PROTOBUF:
    'syntax = "proto3"; package shop; message Zone { string zone = 1; } message Order { string city = 1; }',
  JSON: '{"type":"object","properties":{"city":{"type":"string"}}}',
}
const AVRO_JSON = Buffer.from('{"id":9223372036854775807,"city":{"string":"Oslo"}}').toString('hex')

it.each([
  ['AVRO', 'feffffffffffffffff0102084f736c6f', 'value.globalId=0000000000000007 value.encoding=42494e415259'],
  ['AVRO', '000000000000000007feffffffffffffffff0102084f736c6f', ''],
  [
    'AVRO',
    'feffffffffffffffff0102084f736c6f',
    'value.contentId=0000000000000009 value.encoding=42494e415259',
  ],
  ['AVRO', `${AVRO_JSON}`, 'value.globalId=0000000000000007 value.encoding=4a534f4e'],
  ['AVRO', `000000000000000007${AVRO_JSON}`, ''],
  ['AVRO', `${AVRO_JSON}`, 'value.contentId=0000000000000009 value.encoding=4a534f4e'],
  ['PROTOBUF', '0a044f736c6f', 'value.globalId=0000000000000007 protobuf.type=4f72646572'],
  ['PROTOBUF', '000000000000000007070a054f726465720a044f736c6f', ''],
  ['PROTOBUF', '0a044f736c6f', 'value.contentId=0000000000000009 protobuf.type=4f72646572'],
  ['JSON', '7b2263697479223a224f736c6f227d', 'value.globalId=0000000000000007'],
  ['JSON', '0000000000000000077b2263697479223a224f736c6f227d', ''],
  ['JSON', '7b2263697479223a224f736c6f227d', 'value.contentId=0000000000000009'],
  ['AVRO', '0000000009feffffffffffffffff0102084f736c6f', ''],
  ['AVRO', `0000000009${AVRO_JSON}`, ''],
  ['AVRO', '0300b7b4a7f09c964e4aa687fb5de9ef0c07feffffffffffffffff0102084f736c6f', ''],
  ['PROTOBUF', '0300b7b4a7f09c964e4aa687fb5de9ef0c07000a044f736c6f', ''],
  ['JSON', '0300b7b4a7f09c964e4aa687fb5de9ef0c077b2263697479223a224f736c6f227d', ''],
  ['AVRO', '0305b7b4a7f09c964e4aa687fb5de9ef0c07789cfbf71f0a189938fc8b73f2016fab0a9f', ''],
  ['PROTOBUF', '0305b7b4a7f09c964e4aa687fb5de9ef0c07789c63e062f12fcec90700043301ac', ''],
  ['JSON', '0305b7b4a7f09c964e4aa687fb5de9ef0c07789cab564ace2ca954b252f22fcec957aa050028900511', ''],
  ['JSON', '00000000097b2263697479223a224f736c6f227d', ''],
  ['PROTOBUF', '0000000009070a054f726465720a044f736c6f', ''],
  ['PROTOBUF', '070a054f726465720a044f736c6f', 'value.contentId=0000000000000009 protobuf.type=4f72646572'],
  ['PROTOBUF', '070a054f726465720a044f736c6f', 'value.globalId=0000000000000007 protobuf.type=4f72646572'],
] as const)('reads and writes %s in %s %s', (type, hex, headerText) => {
  const { payload, find } = openRecord(hex, headerText, { type, text: SCHEMAS[type], references: [] })
  const text = type === 'AVRO' ? '{"id":9223372036854775807,"city":"Oslo"}' : '{"city":"Oslo"}'
  expect(decodeWithSchema(payload, find(payload.key))).toMatchObject({ text })
  const comparedBytes = isVendorKey(payload.key) && payload.key.endsWith('zlib') ? 18 : undefined // compressors differ
  expect(find(payload.key).codec.encode(text).subarray(0, comparedBytes)).toEqual(
    payload.bytes.subarray(0, comparedBytes),
  )
})

/*
 * The schemas and bytes below are those of Apicurio's AvroConverter 2.6.13, of Glue's AWSKafkaAvroConverter 1.1.9, and of
 * the AvroData of Apicurio's converter 3.0.9 with the serializer 3.1.7. They differ only in the namespace of MapEntry.
 */
const connectType = (name: string, type: string, logicalType: string) => ({
  type,
  'connect.version': 1,
  'connect.name': `org.apache.kafka.connect.data.${name}`,
  logicalType,
})
const decimal = (scale: number, precision?: number) => ({
  ...connectType('Decimal', 'bytes', 'decimal'),
  scale,
  precision: precision ?? 64,
  'connect.parameters': {
    scale: `${scale}`,
    ...(precision && { 'connect.decimal.precision': `${precision}` }),
  },
})
const toFields = (types: Record<string, unknown>) =>
  Object.entries(types).map(([name, type]) => {
    const first = [type].flat()[0]
    const defaultValue = first === 'null' ? null : fieldsOf(first)['connect.default']
    return { name, type, default: defaultValue }
  })
const struct = (name: string, types: Record<string, unknown>) => ({
  type: 'record',
  name,
  fields: toFields(types),
  'connect.name': name,
})
const TIMESTAMP = connectType('Timestamp', 'long', 'timestamp-millis')
const MAP_ENTRY = {
  type: 'record',
  name: 'io.confluent.connect.avro.MapEntry',
  fields: toFields({ key: 'int', value: 'string' }),
}

const CONVERTED_RECORDS = [
  [
    struct('shop.Order', {
      price: decimal(2),
      tax: ['null', decimal(3, 9)],
      day: connectType('Date', 'int', 'date'),
      time: connectType('Time', 'int', 'time-millis'),
      at: ['null', TIMESTAMP],
      to: ['null', struct('shop.Address', { city: 'string' })],
      from: ['null', 'Address'],
      tags: { type: 'map', values: decimal(1) },
      lines: { type: 'array', items: MAP_ENTRY },
      rate: ['null', struct('io.debezium.data.VariableScaleDecimal', { scale: 'int', value: 'bytes' })],
    }),
    '04fb2e020400be8cb502a6a3b92d02a6c382d0be6302084f736c6f00020261020f000202086c616d700002040404d2',
    '{"price":-12.34,"tax":0.190,"day":"2024-02-29","time":"13:14:15.123","at":"2024-02-29T13:14:15.123Z","to":{"city":"Oslo"},"from":null,"tags":{"a":1.5},"lines":[{"key":1,"value":"lamp"}],"rate":12.34}',
  ],
  [
    struct('shop.Defaults', {
      price: { ...decimal(2), 'connect.default': '\u0000\u00c8' },
      tax: [{ ...decimal(2), 'connect.default': '\u0000\u0096' }, 'null'],
      at: [{ ...TIMESTAMP, 'connect.default': 0 }, 'null'],
      size: [{ type: 'int', 'connect.default': 3, 'connect.type': 'int16' }, 'null'],
      state: {
        type: 'string',
        'connect.parameters': { allowed: 'new,paid' },
        'connect.default': 'new',
        'connect.name': 'io.debezium.data.Enum',
      },
    }),
    '0404d200021300a6c382d0be63000e0870616964',
    '{"price":12.34,"tax":0.19,"at":"2024-02-29T13:14:15.123Z","size":7,"state":"paid"}',
  ],
  [struct('shop.Scales', { round: decimal(-2) }), '020c', '{"round":1200}'],
  [
    struct('shop.Wide', { wide: decimal(2), fine: decimal(70) }),
    '3c101957153675067a14f2d0a8245521fa6c60c605e01c71c71c71c71c71d53c00b975d6b6ee39e436b3e2fd538e122b44e083ca81200000000000000000',
    `{"wide":${'1'.repeat(70)}.25,"fine":0.5${'0'.repeat(69)}}`,
  ],
] as const
const APICURIO_HEADERS = 'value.globalId=0000000000000007 value.encoding=42494e415259'

describe.each([
  ['Apicurio 2', '', APICURIO_HEADERS],
  ['Apicurio 3', '0000000009', ''],
  ['Glue', '0300b7b4a7f09c964e4aa687fb5de9ef0c07', ''],
])('the Connect converter of %s', (_, prefix, headerText) => {
  it.each(CONVERTED_RECORDS)('writes a $name that Loupe reads', (schema, hex, text) => {
    const { payload, find } = openRecord(prefix + hex, headerText, toAvro(schema))
    expect(decodeWithSchema(payload, find(payload.key))).toMatchObject({ text })
    // Loupe refuses to write more digits than the precision.
    if (schema.name !== 'shop.Wide') expect(find(payload.key).codec.encode(text)).toEqual(payload.bytes)
  })
})

it.each([
  [decimal(2), '0404d2', '12.34'],
  ['bytes', '046869', '"hi"'],
  [['null', 'string'], '02046869', '"hi"'],
])('reads and writes the scalar %j of Apicurio, whose bytes have a length', (schema, hex, text) => {
  const { payload, find } = openRecord(hex, APICURIO_HEADERS, toAvro(schema))
  expect(decodeWithSchema(payload, find(payload.key))).toMatchObject({ text })
  expect(find(payload.key).codec.encode(text)).toEqual(payload.bytes)
})

function toAvro(schema: unknown): SchemaText {
  return { type: 'AVRO', text: JSON.stringify(schema), references: [] }
}

function openRecord(hex: string, headerText: string, schema: SchemaText) {
  const bytes = Buffer.from(hex, 'hex')
  const headers = [...headerText.matchAll(/(\S+)=(\S+)/g)].map(([, name, value = '']) => ({
    key: `apicurio.${name}`,
    value: Buffer.from(value, 'hex'),
  }))
  const batch = encodeBatch({ records: [{ timestampMs: 0, key: null, value: bytes, headers }] })
  const reader = new BatchRecordReader(batch, readBatchHeader(batch, 0))
  reader.next()
  const record = reader.view
  const find = (key: string | number) => ({
    schema,
    codec: openCodecOfKey(key, schema, { message: 'shop.Order' }),
  })
  const payload = new SchemaMatcher({ find, serves: () => true }, 'value', { topic: null }).findPayload(
    record,
    false,
  )
  if (payload === null) throw new TypeError('the record has an id')
  return { payload, find }
}
