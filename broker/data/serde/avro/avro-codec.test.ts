import avsc from 'avsc'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { pickSeed } from '../../../testing/case-counts.ts'
import { FieldSelection } from '../field-selection.ts'
import { openAvroCodec } from './avro-codec.ts'

const codecFor = (schema: unknown) => openAvroCodec({ text: JSON.stringify(schema), references: [] })
const hexToBytes = (hex: string) => Buffer.from(hex.replaceAll(' ', ''), 'hex')
const recordWithFieldTypes = (...types: readonly unknown[]) => ({
  type: 'record',
  name: 'R',
  fields: types.map((type, index) => ({ name: `f${index}`, type })),
})

describe('a value is unchanged after decoding and encoding', () => {
  it.each<readonly [string, unknown, string, string]>([
    ['a `long` above 2^53', 'long', '82 80 80 80 80 80 80 20', '9007199254740993'],
    ['the smallest `long`', 'long', 'ff ff ff ff ff ff ff ff ff 01', '-9223372036854775808'],
    ['NaN', 'double', '00 00 00 00 00 00 f8 7f', '"NaN"'],
    ['negative infinity', 'float', '00 00 80 ff', '"-Infinity"'],
    ['negative zero', 'double', '00 00 00 00 00 00 00 80', '-0.0'],
    ['a 32-bit float', 'float', 'cd cc cc 3d', '0.1'],
    ['bytes', ['bytes'], '00 06 00 ff 41', String.raw`"\u0000ÿA"`],
    ['quotes and umlauts', 'string', '08 22 c3 bc 0a', String.raw`"\"ü\n"`],
    [
      'map entries in their order',
      { type: 'map', values: 'int' },
      '04 02 32 02 02 31 04 00',
      '{"2":1,"1":2}',
    ],
    ['an optional value', ['null', 'string'], '02 02 61', '"a"'],
    ['a union of numbers', ['null', 'int', 'long'], '04 0a', '{"long":5}'],
    ['an enum', { type: 'enum', name: 'E', symbols: ['A', 'B'] }, '02', '"B"'],
    ['a decimal', { type: 'bytes', logicalType: 'decimal', precision: 20, scale: 2 }, 'fb 2e', '-12.34'],
    [
      'a decimal with a fixed size',
      { type: 'fixed', name: 'F', size: 4, logicalType: 'decimal', precision: 9, scale: 3 },
      'ff ff ff fb',
      '-0.005',
    ],
    ['a date', { type: 'int', logicalType: 'date' }, '96 c5 02', '"2026-12-24"'],
    ['a date after the year 9999', { type: 'int', logicalType: 'date' }, 'fe ff ff ff 0f', '2147483647'],
    [
      'a timestamp before 1970',
      { type: 'long', logicalType: 'timestamp-micros' },
      '01',
      '"1969-12-31T23:59:59.999999Z"',
    ],
    ['a time', { type: 'int', logicalType: 'time-millis' }, 'e8 07', '"00:00:00.500"'],
    [
      'a UUID',
      { type: 'fixed', name: 'U', size: 16, logicalType: 'uuid' },
      '00112233445566778899aabbccddeeff',
      '"00112233-4455-6677-8899-aabbccddeeff"',
    ],
    [
      'a duration',
      { type: 'fixed', name: 'D', size: 12, logicalType: 'duration' },
      '01000000 02000000 bc0b0000',
      '"P1M2DT3.004S"',
    ],
  ])('%s', (_name, schema, hex, text) => {
    const codec = codecFor(schema)
    expect(codec.decode(hexToBytes(hex))).toBe(text)
    expect(codec.encode(text).toString('hex')).toBe(hex.replaceAll(' ', ''))
  })

  it('all 64-bit timestamps', async () => {
    for (const logicalType of [
      'timestamp-millis',
      'timestamp-micros',
      'timestamp-nanos',
      'local-timestamp-nanos',
    ]) {
      const codec = codecFor({ type: 'long', logicalType })
      const plainLongCodec = codecFor('long')
      await fc.assert(
        fc.property(fc.bigInt(-(2n ** 63n), 2n ** 63n - 1n), (value) => {
          const bytes = plainLongCodec.encode(String(value))
          expect(codec.encode(codec.decode(bytes))).toEqual(bytes)
        }),
        { seed: pickSeed() },
      )
    }
  })
})

describe('the independent Avro library `avsc`', () => {
  const schema = {
    type: 'record',
    name: 'Node',
    namespace: 'test',
    fields: [
      { name: 'id', type: 'long' },
      { name: 'score', type: 'double' },
      { name: 'ratio', type: 'float' },
      { name: 'name', type: ['null', 'string'] },
      { name: 'data', type: 'bytes' },
      { name: 'kind', type: { type: 'enum', name: 'Kind', symbols: ['A', 'B', 'C'] } },
      { name: 'hash', type: { type: 'fixed', name: 'Hash', size: 3 } },
      { name: 'tags', type: { type: 'map', values: ['boolean', 'int'] } },
      { name: 'children', type: { type: 'array', items: 'Node' } },
    ],
  }
  const type = avsc.Type.forSchema(schema as avsc.Schema, { wrapUnions: false })
  const codec = codecFor(schema)
  const { node } = fc.letrec((tie) => ({
    node: fc.record({
      id: fc.integer({ min: -(2 ** 52), max: 2 ** 52 }), // avsc rejects larger numbers
      score: fc.double(),
      ratio: fc.float(),
      name: fc.option(fc.string({ unit: 'grapheme' })),
      data: fc.uint8Array().map((bytes) => Buffer.from(bytes)),
      kind: fc.constantFrom('A', 'B', 'C'),
      hash: fc.uint8Array({ minLength: 3, maxLength: 3 }).map((bytes) => Buffer.from(bytes)),
      tags: fc.dictionary(fc.string(), fc.oneof(fc.boolean(), fc.integer()), { maxKeys: 3 }),
      children: fc.oneof({ maxDepth: 2 }, fc.constant([]), fc.array(tie('node'), { maxLength: 2 })),
    }),
  }))

  it('writes bytes that the codec decodes and re-encodes unchanged', async () => {
    await fc.assert(
      fc.property(node, (value) => {
        const bytes = type.toBuffer(value)
        const text = codec.decode(bytes)
        expect(codec.encode(text)).toEqual(bytes)
        expect(() => JSON.parse(text)).not.toThrow()
      }),
      { seed: pickSeed() },
    )
  })
})

describe('invalid payloads', () => {
  const codec = codecFor(recordWithFieldTypes('string', { type: 'array', items: 'null' }, ['null', 'long']))
  const validPayload = codec.encode('{"f0":"abc","f1":[null],"f2":5}')

  it('fails for every incomplete payload', () => {
    for (let length = 0; length < validPayload.length; length += 1)
      expect(() => codec.decode(validPayload.subarray(0, length))).toThrow(
        /^The payload (?:is too short|does not match)/,
      )
  })

  it.each([
    ['trailing bytes', Buffer.concat([validPayload, validPayload]), /extra bytes after the value/],
    ['a negative length', hexToBytes('01'), /a length is negative/],
    ['an array with 2^40 items', hexToBytes('00 80 80 80 80 80 80 01'), /too large for the payload size/],
    ['an unknown union branch', hexToBytes('00 00 08'), /index 4, but the largest valid index is 1/],
  ])('fails immediately for %s', (_name, bytes, message) => {
    expect(() => codec.decode(bytes)).toThrow(message)
  })

  it('throws only `PayloadError` for random bytes', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 200 }), (bytes) => {
        try {
          codec.decode(Buffer.from(bytes))
        } catch (error) {
          expect(error).toMatchObject({ name: 'PayloadError' })
        }
      }),
      { seed: pickSeed() },
    )
  })

  it('fails if records are nested more than 500 levels deep', () => {
    const linkedListCodec = codecFor({
      type: 'record',
      name: 'L',
      fields: [{ name: 'next', type: ['null', 'L'] }],
    })
    expect(() => linkedListCodec.decode(Buffer.alloc(100_000, 2))).toThrow(/more than 500 levels/)
  })
})

describe('invalid JSON text', () => {
  const codec = codecFor(
    recordWithFieldTypes('long', { type: 'array', items: { type: 'enum', name: 'E', symbols: ['A'] } }, [
      'null',
      { type: 'int', logicalType: 'date' },
    ]),
  )
  it.each<readonly [string, string, RegExp]>([
    ['{"f0":"x","f1":[],"f2":null}', '"x"', /expects long/],
    ['{"f0":9223372036854775808,"f1":[],"f2":null}', '9223372036854775808', /range of long/],
    ['{"f0":1,"f1":["A","B"],"f2":null}', '"B"', /E must be one of A/],
    ['{"f0":1,"f1":[],"f2":"2026-02-30"}', '"2026-02-30"', /a date such as "2026-12-24"/],
    ['{"f0":1,"f1":[],"f2":null,"g":2}', '2', /^The record R has no field g/],
    ['{"f0":1,"f1":[]}', '{"f0":1,"f1":[]}', /R requires the field f2/],
    ['{"f0":1,}', '}', /comma after the last value/],
  ])('%s: the error includes the location', (text, invalidPart, message) => {
    expect(() => codec.encode(text)).toThrow(
      expect.objectContaining({
        message: expect.stringMatching(message),
        range: {
          start: text.lastIndexOf(invalidPart),
          end: text.lastIndexOf(invalidPart) + invalidPart.length,
        },
      }),
    )
  })
})

it('accepts the JSON encoding of Avro for unions, and uses the default of a `long` field without losing precision', () => {
  const text = `{"type":"record","name":"R","fields":[
    {"name":"a","type":["null","string"],"default":null},
    {"name":"b","type":"long","default":9007199254740993}]}`
  const codec = openAvroCodec({ text, references: [] })
  expect(codec.decode(codec.encode('{"a":{"string":"x"}}'))).toBe('{"a":"x","b":9007199254740993}')
})

it('distinguishes union branches with the same name in different namespaces', () => {
  const branch = (namespace: string, field: string) => ({
    type: 'record',
    name: 'R',
    namespace,
    fields: [{ name: field, type: 'int' }],
  })
  const codec = codecFor([branch('first', 'a'), branch('second', 'b')])
  expect(codec.decode(hexToBytes('02 0a'))).toBe('{"second.R":{"b":5}}')
})

describe('reading one field', () => {
  const codec = codecFor({
    type: 'record',
    name: 'Node',
    fields: [
      { name: 'id', type: 'long' },
      { name: 'next', type: ['null', 'Node'] },
      { name: 'tags', type: { type: 'map', values: 'string' } },
    ],
  })
  const payload = codec.encode('{"id":1,"next":{"id":2,"next":null,"tags":{}},"tags":{"a":"x","b":"y"}}')
  const compileFieldReader = (...path: readonly string[]) =>
    codec.compileSelection?.(
      new FieldSelection({ wholeNames: path.slice(-1), outerNames: path, needsSchema: false }),
      false,
    )

  it.each([
    [['id'], '{"id":1}'],
    [['next', 'id'], '{"id":1,"next":{"id":2,"next":null}}'],
    [['tags', 'b'], '{"tags":{"b":"y"}}'],
    [['tags', 'c'], '{"tags":{}}'],
    [['tags'], '{"tags":{"a":"x","b":"y"}}'],
  ])('returns only the fields with the names %j', (path, text) => {
    expect(compileFieldReader(...path)?.(payload)).toBe(text)
  })

  it('fails for payloads that cannot be decoded, even if the error is after the field', () => {
    for (let length = 0; length < payload.length; length += 1)
      expect(() => compileFieldReader('id')?.(payload.subarray(0, length))).toThrow(
        /^The payload is too short/,
      )
    expect(() => compileFieldReader('id')?.(Buffer.concat([payload, payload]))).toThrow(
      /extra bytes after the value/,
    )
    expect(() => compileFieldReader('none')?.(Buffer.alloc(100_000, 2))).toThrow(/more than 500 levels/)
  })
})

describe('decoding with a reader schema that differs from the writer schema', () => {
  const field = (name: string, type: unknown, extraProperties: object = {}) => ({
    name,
    type,
    ...extraProperties,
  })
  const recordWithFields = (...fields: readonly unknown[]) => ({ type: 'record', name: 'R', fields })
  const encodeThenDecode = (writer: unknown, reader: unknown, text: string) => {
    const [writerSchema, readerSchema] = [writer, reader].map((schema) => ({
      text: JSON.stringify(schema),
      references: [],
    }))
    if (writerSchema === undefined || readerSchema === undefined) throw new TypeError('expected two schemas')
    return openAvroCodec(writerSchema, readerSchema).decode(openAvroCodec(writerSchema).encode(text))
  }

  it.each<readonly [string, unknown, unknown, string, string]>([
    [
      'skips a field that the reader schema does not have',
      recordWithFields(field('a', 'int'), field('b', 'int')),
      recordWithFields(field('b', 'int')),
      '{"a":1,"b":2}',
      '{"b":2}',
    ],
    [
      'uses the default of a field that the writer schema does not have',
      recordWithFields(field('a', 'int')),
      recordWithFields(field('a', 'int'), field('b', 'string', { default: 'x' })),
      '{"a":1}',
      '{"a":1,"b":"x"}',
    ],
    [
      'matches a renamed field by its alias',
      recordWithFields(field('a', 'int')),
      recordWithFields(field('b', 'int', { aliases: ['a'] })),
      '{"a":1}',
      '{"b":1}',
    ],
    ['promotes `int` to `double`', 'int', ['null', 'double'], '5', '5'],
    ['promotes `bytes` to `string`', 'bytes', 'string', '"a"', '"a"'],
    [
      'uses the enum default for a symbol that the reader schema does not have',
      { type: 'enum', name: 'E', symbols: ['A', 'B'] },
      { type: 'enum', name: 'E', symbols: ['A'], default: 'A' },
      '"B"',
      '"A"',
    ],
  ])('%s', (_name, writer, reader, text, expected) => {
    expect(encodeThenDecode(writer, reader, text)).toBe(expected)
  })

  it('fails with the field name if a new field has no default', () => {
    const writer = recordWithFields(field('a', 'int'))
    const reader = recordWithFields(field('a', 'int'), field('b', 'int'))
    expect(() => encodeThenDecode(writer, reader, '{"a":1}')).toThrow(
      'The payload has no field b, and the field has no default.',
    )
  })

  it('fails on an incompatible union branch only if the payload uses it', () => {
    expect(encodeThenDecode(['null', 'string'], 'null', 'null')).toBe('null')
    expect(() => encodeThenDecode(['null', 'string'], 'null', '"a"')).toThrow(
      /type string, which cannot be read as null/,
    )
  })
})
