/** The bytes are those of Glue's serializers 1.1.25 and Apicurio's 2.6.13, for the schemas below. */
import { expect, it } from 'vitest'
import { openCodecOfKey } from './vendor-codec.ts'
import { readHeaderKey, readVendorKey } from './vendor-frame.ts'

const SCHEMAS = {
  AVRO: '{"type":"record","name":"Order","fields":[{"name":"id","type":"long"},{"name":"city","type":"string"}]}',
  PROTOBUF: `syntax = "proto3"; package shop; message Zone { string zone = 1; } message Order { string city = 1; }
    message Cart { string cart = 1; map<string, string> by_name = 2; message Line { string line = 1; } }`,
}
const TEXTS = { AVRO: '{"id":9223372036854775807,"city":"Oslo"}', PROTOBUF: '{"city":"Oslo"}' }
const ID = '\0\0\0\0\0\0\0\x07'

it.each([
  ['AVRO', '0305b7b4a7f09c964e4aa687fb5de9ef0c07789cfbf71f0a1839fc8b73f20166a70a9d', {}],
  ['PROTOBUF', '0305b7b4a7f09c964e4aa687fb5de9ef0c08789c63e662f12fcec90700044801af', {}],
  ['AVRO', '000000000000000007feffffffffffffffff01084f736c6f', {}],
  ['PROTOBUF', '000000000000000008070a054f726465720a044f736c6f', {}],
  ['AVRO', 'feffffffffffffffff01084f736c6f', { 'value.contentId': ID, 'value.encoding': 'BINARY' }],
  ['AVRO', Buffer.from(TEXTS.AVRO).toString('hex'), { 'value.globalId': ID, 'value.encoding': 'JSON' }],
  ['PROTOBUF', '0a044f736c6f', { 'value.globalId': ID, 'protobuf.type': 'Order' }],
] as const)('reads and writes %s in %s', (type, hex, headers: Record<string, string>) => {
  const bytes = Buffer.from(hex, 'hex')
  const list = Object.entries(headers).map(([name, value]) => ({
    key: `apicurio.${name}`,
    value: Buffer.from(value),
  }))
  const key = readHeaderKey(list, 'value', bytes) ?? readVendorKey(bytes) ?? ''
  const codec = openCodecOfKey(key, { type, text: SCHEMAS[type], references: [] }, { message: 'shop.Order' })
  const written = codec.encode(TEXTS[type])
  expect([codec.decode(bytes), codec.decode(written)]).toEqual([TEXTS[type], TEXTS[type]])
  const comparedBytes = key.endsWith('zlib') ? 18 : undefined // compressors differ
  expect(written.subarray(0, comparedBytes)).toEqual(bytes.subarray(0, comparedBytes))
  expect(() => codec.decode(bytes.subarray(0, -1))).toThrow(expect.objectContaining({ name: 'PayloadError' }))
})

it('takes neither a Long, nor a frame of Confluent, nor a small number for a vendor id', () => {
  for (const hex of ['0000000000000007', '0000000007084f736c6f', '03'.padEnd(60, '0')])
    expect(readVendorKey(Buffer.from(hex, 'hex'))).toBeNull()
})
