import * as fc from 'fast-check'
import protobuf from 'protobufjs'
import { describe, expect, it } from 'vitest'
import { pickSeed } from '../../../testing/case-counts.ts'
import { FieldSelection } from '../field-selection.ts'
import { openProtobufCodec } from './protobuf-codec.ts'

const PARCEL_PROTO = `syntax = "proto3";
package shop;
import "google/protobuf/timestamp.proto";
import "google/protobuf/wrappers.proto";
import "shop/address.proto";

message Parcel {
  int64 id = 1;
  double weight = 2;
  float ratio = 3;
  bytes label = 4;
  google.protobuf.Timestamp sent_at = 5;
  google.protobuf.Int64Value count = 6;
  Address address = 7;
  State state = 8;
  map<string, uint64> totals = 9;
  repeated Part parts = 10;
  optional string note = 11;
  message Part { string sku = 1; repeated Part parts = 2; }
  enum State { UNKNOWN = 0; SENT = 1; }
}
message Event {
  message Inner { int32 n = 1; }
}
`
const ADDRESS_PROTO = 'syntax = "proto3"; package shop; message Address { string city = 1; }'
const SCHEMA = {
  type: 'PROTOBUF',
  text: PARCEL_PROTO,
  references: [{ name: 'shop/address.proto', text: ADDRESS_PROTO }],
} as const
const EMPTY_PARCEL = {
  id: '0',
  weight: 0,
  ratio: 0,
  label: '',
  state: 'UNKNOWN',
  totals: {},
  parts: [],
}

const codec = openProtobufCodec(SCHEMA, {})
const decodeHex = (hex: string) => JSON.parse(codec.decode(Buffer.from(hex, 'hex'))) as unknown

describe('the Protobuf codec', () => {
  it('selects the message type by the message indexes, and writes the indexes when it encodes', () => {
    expect(decodeHex('00')).toEqual(EMPTY_PARCEL)
    expect(decodeHex('02 00'.replaceAll(' ', ''))).toEqual(EMPTY_PARCEL)
    expect(decodeHex('0402000805')).toEqual({ n: 5 })
    expect(codec.messageNameOf?.(Buffer.from('0402000805', 'hex'))).toBe('shop.Event.Inner')
    const innerCodec = openProtobufCodec(SCHEMA, { message: 'shop.Event.Inner' })
    expect(innerCodec.encode('{"n":5}').toString('hex')).toBe('0402000805')
  })

  it('uses the first message type if the payload has no message indexes, like the payloads of kafkajs', () => {
    expect(decodeHex('0805')).toEqual({ ...EMPTY_PARCEL, id: '5' })
  })

  it('preserves all digits of 64-bit integers, and shows well-known types in readable form', () => {
    const text = `{"id":9007199254740993,"ratio":0.1,"weight":"NaN","sentAt":"2026-12-24T18:30:00.123456789Z",
      "count":"-9223372036854775808","totals":{"a":"18446744073709551615"},"address":{"city":"Bern"},"label":"AP8="}`
    const bytes = codec.encode(text)
    const decodedText = codec.decode(bytes)
    expect(JSON.parse(decodedText)).toEqual({
      ...EMPTY_PARCEL,
      id: '9007199254740993',
      ratio: 0.1,
      weight: 'NaN',
      label: 'AP8=',
      sentAt: '2026-12-24T18:30:00.123456789Z',
      count: '-9223372036854775808',
      address: { city: 'Bern' },
      totals: { a: '18446744073709551615' },
    })
    expect(codec.encode(decodedText)).toEqual(bytes)
  })

  it('decodes and re-encodes the largest float', () => {
    const bytes = Buffer.from('001dffff7f7f', 'hex')
    expect(codec.encode(codec.decode(bytes))).toEqual(bytes)
  })

  it('encodes a message to the same bytes as protobufjs', async () => {
    const { root } = protobuf.parse(
      PARCEL_PROTO.replaceAll(/import .*/g, '').replaceAll(/google\.protobuf\.\w+|Address/g, 'Part'),
    )
    const type = root.lookupType('shop.Parcel')
    const parcelArbitrary = fc.record({
      id: fc.bigInt(-(2n ** 63n), 2n ** 63n - 1n).map(String),
      ratio: fc.float().filter((value) => !Object.is(value, -0)),
      weight: fc.double().filter((value) => !Object.is(value, -0)),
      label: fc.uint8Array(),
      state: fc.constantFrom(0, 1),
      parts: fc.array(fc.record({ sku: fc.string() })),
    })
    await fc.assert(
      fc.property(parcelArbitrary, (value) => {
        const bytes = Buffer.concat([Buffer.of(0), type.encode(type.fromObject(value)).finish()])
        expect(codec.encode(codec.decode(bytes))).toEqual(bytes)
      }),
      { seed: pickSeed() },
    )
  })

  it.each([
    ['an unknown message index', '020a', /no message with the index \[5\]/],
    ['a large number of indexes', 'feffffff0f', /does not start with message indexes/],
    ['an incomplete field', '000a', /ends before the message is complete/],
    ['no bytes', '', /ends before the message is complete/],
  ])('throws a descriptive error for %s', (_name, hex, message) => {
    expect(() => decodeHex(hex)).toThrow(message)
  })

  it.each([
    ['{"id":"x"}', '"x"', /id/],
    ['{"parts":[{"sku":"a"},{"sku":"b","parts":[{"sku":5}]}]}', '5', /sku/],
    ['{"totals":{"a":1,"b":-1}}', '-1', /totals/],
    ['{"unknown":1}', '1', /unknown/],
    ['{"state":"LOST"}', '"LOST"', /LOST/],
  ])('reports the location of the invalid value in %s', (text, invalidValue, message) => {
    const start = text.lastIndexOf(invalidValue)
    expect(() => codec.encode(text)).toThrow(
      expect.objectContaining({
        message: expect.stringMatching(message),
        range: { start, end: start + invalidValue.length },
      }),
    )
  })

  const select = (path: readonly string[], payload: Buffer) =>
    codec.compileSelection?.(
      new FieldSelection({ wholeNames: path.slice(-1), outerNames: path, needsSchema: false }),
      false,
    )(payload)

  it.each([
    [['id'], '{"id":"5"}'],
    [['weight'], '{"weight":0}'],
    [['parts', 'sku'], '{"parts":[{"sku":"a","parts":[]},{"sku":"b","parts":[]}]}'],
    [['note'], '{}'],
  ])('reads only the fields with the names %j', (path, text) => {
    expect(select(path, codec.encode('{"id":5,"parts":[{"sku":"a"},{"sku":"b"}]}'))).toBe(text)
  })

  it('reads a field although the content of another field is invalid, but not if the message is cut', () => {
    const invalidTimestampPayload = Buffer.from('0008052a0a08808080808080808010', 'hex') // a timestamp of 2^60 seconds
    expect(() => codec.decode(invalidTimestampPayload)).toThrow(/Timestamp/)
    expect(select(['id'], invalidTimestampPayload)).toBe('{"id":"5"}')
    expect(() => select(['id'], invalidTimestampPayload.subarray(0, -1))).toThrow(/ends before/)
  })

  it('decodes a message with a reader schema that differs from the writer schema', () => {
    const readerSchema = {
      type: 'PROTOBUF',
      text: 'package shop; message Parcel { optional int64 id = 1; }',
      references: [],
    } as const
    const bytes = codec.encode('{"id":5,"weight":2}')
    expect(openProtobufCodec(SCHEMA, { reader: readerSchema }).decode(bytes)).toBe('{"id":"5"}')
  })
})

it.each([
  ['int32', '"tulip"', 'M.pin: invalid integer: ⟦"tulip"⟧.'],
  ['string', '{"a":"x: tulip"}', 'M.pin: expected string: ⟦{"a":"x: tulip"}⟧.'],
  ['map<int32, bool>', '{"tulip":true}', 'M.pin: invalid int32 map key: ⟦"tulip"⟧.'],
])('marks the value that does not fit %s, so that masking finds it', (type, value, message) => {
  const text = `syntax = "proto3"; message M { ${type} pin = 1; }`
  expect(() => openProtobufCodec({ ...SCHEMA, text }, {}).encode(`{"pin":${value}}`)).toThrow(message)
})

it('finds fields that the schema lacks, also in a nested message', () => {
  const open = (fields: string) =>
    openProtobufCodec(
      {
        type: 'PROTOBUF',
        text: `syntax = "proto3"; message A { repeated B b = 1; } message B { ${fields} }`,
        references: [],
      },
      {},
    )
  const [older, newer] = [open('string id = 1;'), open('string id = 1; string city = 2;')]
  expect(older.hasUnknownFields?.(newer.encode('{"b":[{"id":"a"}]}'))).toBe(false)
  expect(older.hasUnknownFields?.(newer.encode('{"b":[{"id":"a"},{"city":"NYC"}]}'))).toBe(true)
})
