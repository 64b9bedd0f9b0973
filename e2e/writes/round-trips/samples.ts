/** Generates the records of the round trips. avsc and protobufjs encode them, and not Loupe's codecs. */
import avro from 'avsc'
import { SeededRandom } from '#broker/base/random'
import { allMessages } from '#broker/data/serde/protobuf/message-indexes'
import { parseProtoFile } from '#broker/data/serde/protobuf/parse-protobuf'
import type { SchemaType } from '#contract/kafka/schemas'

export interface Item {
  readonly key: Buffer | null
  readonly value: Buffer | null
  readonly headers: readonly { readonly key: string; readonly value: Buffer | null }[]
}

/** The records of one topic. What some ways refuse has its own sample, so that a refusal hides nothing else. */
export interface Sample {
  readonly name: string
  readonly kind: SchemaType | 'object' | 'json' | 'text' | 'binary' | 'keys' | 'number'
  /** The values lack the id of this schema. */
  readonly schema?: string
  readonly items: readonly Item[]
}

/** The type of each field, and its values. */
type Fields<Type> = Readonly<Record<string, readonly [Type, readonly unknown[]]>>

const RANDOM_VALUE_COUNT = 6
const TEXTS = [
  'null',
  '42',
  '-0',
  '007',
  '1e3',
  '0.50',
  'true',
  'NaN',
  ' a ',
  '"q"',
  "'=1",
  '=1+1',
  'a,b;c\t',
  '\\N',
  '\\u0041',
  'é😀\u2028',
  '\u{10fe80}',
  '\ufffd',
  'base64:AA==',
  '{{uuid}}',
  '2024-03-04 10:00:00',
]
const DOUBLES = [0, -0, 0.1, 1e21, 1e20, 2 ** 53 + 2, 5e-324, Number.MAX_VALUE]
const NOT_FINITE = [Number.NaN, Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY]

const BIGINT_LONG = avro.types.LongType.__with({
  fromBuffer: (bytes: Buffer) => bytes.readBigInt64LE(),
  toBuffer: (value: bigint) => toTwosComplement(value, 8).swap64(),
  fromJSON: BigInt,
  toJSON: Number,
  isValid: (value: unknown) => typeof value === 'bigint',
  compare: (left: bigint, right: bigint) => Number(left - right),
})

export function openAvroType(schema: string): avro.Type {
  const plain = JSON.parse(schema, (_name, part) =>
    part?.type === 'long' && part.name === undefined ? 'long' : part,
  )
  return avro.Type.forSchema(plain, { wrapUnions: true, registry: { long: BIGINT_LONG } })
}

export function openMessageType(schema: string) {
  return allMessages(parseProtoFile(schema, []).types)[0]
}

export function generateSamples(seed: number): Sample[] {
  const values = generateValues(new SeededRandom(seed))
  return [...avroSamples(values), ...protobufSamples(values), ...jsonSamples(values), ...plainSamples(values)]
}

type Values = ReturnType<typeof generateValues>

function generateValues(random: SeededRandom) {
  const some = <Value>(create: () => Value) => Array.from({ length: RANDOM_VALUE_COUNT }, create)
  const bytes = (size: number) => Buffer.from(random.bytes(size))
  const integers = (bits: number) => [
    0n,
    -1n,
    2n ** BigInt(bits - 1) - 1n,
    -(2n ** BigInt(bits - 1)),
    ...some(() => BigInt.asIntN(1 + random.below(bits), BigInt(`0x${bytes(16).toString('hex')}`))),
  ]
  const lines = [
    ...TEXTS,
    ...some(() => String.fromCodePoint(...some(() => 32 + random.below(2 ** (5 + random.below(11)))))),
  ]
  return {
    random,
    integers,
    lines,
    ints: integers(32).map(Number),
    longs: [2n ** 53n + 1n, ...integers(64)],
    doubles: [...DOUBLES, ...some(() => bytes(8).readDoubleBE()).filter(Number.isFinite)],
    floats: [
      -0,
      0.1,
      1e-45,
      2 ** 60,
      3.4028234663852886e38,
      ...NOT_FINITE,
      ...some(() => bytes(4).readFloatBE()).filter(Number.isFinite),
    ],
    strings: [...lines, '', 'a\r\nb\n', '\u0000', '\u00001', '\ufeffa'],
    binaries: [
      Buffer.from([0xff]),
      Buffer.alloc(0),
      Buffer.from('12'),
      Buffer.from('eda080c3a9e282', 'hex'),
      Buffer.from([0, 0x7f, 0, 0, 1, 2]),
      ...some(() => bytes(1 + random.below(20))),
    ],
    textBytes: ['PAID', 'Zürich', '0xab', 'cafe12', '{"a":1}'].map((text) => Buffer.from(text)),
    fixed: (size: number) => [Buffer.alloc(size), Buffer.alloc(size, 0xff), ...some(() => bytes(size))],
    maps: <Value>(value: Value) =>
      [[], [''], ['map'], ['__proto__', 'constructor', 'toString'], ['a', 'A', '1', 'é"']].map((keys) =>
        Object.fromEntries(keys.map((key) => [key, value])),
      ),
    /** Returns rows in which each value of each field occurs, in random combinations. */
    rows: (fields: Fields<unknown>) => {
      const columns = Object.entries(fields).map(([name, [, items]]) => ({
        name,
        items,
        start: random.below(items.length),
      }))
      return Array.from({ length: Math.max(...columns.map(({ items }) => items.length)) }, (_, index) =>
        Object.fromEntries(
          columns.map(({ name, items, start }) => [name, items[(start + index) % items.length]]),
        ),
      )
    },
  }
}

function avroSamples({
  integers,
  ints,
  longs,
  doubles,
  floats,
  strings,
  binaries,
  textBytes,
  fixed,
  maps,
  rows,
}: Values): Sample[] {
  const sample = (name: string, fields: Fields<unknown>): Sample => {
    const schema = JSON.stringify({
      type: 'record',
      name: 'Row',
      fields: Object.entries(fields).map(([field, [type]]) => ({ name: field, type })),
    })
    const type = openAvroType(schema)
    return {
      name: `Avro ${name}`,
      kind: 'AVRO',
      schema,
      items: toItems([null, ...rows(fields).map((row) => type.toBuffer(row))]),
    }
  }
  const logical = (type: string, logicalType: string, more = {}) => ({ type, logicalType, ...more })
  const point = (name: string) => ({ type: 'record', name, fields: [{ name: 'x', type: 'int' }] })
  // The bytes of the first three are the texts 2, 13 and 1e1.
  const prices = [50n, 12_595n, 3_237_169n, ...integers(27)].map((value) => toTwosComplement(value))
  const price = logical('bytes', 'decimal', { precision: 8, scale: 2 })
  return [
    sample('scalars', {
      nothing: ['null', [null]],
      flag: ['boolean', [true, false]],
      small: ['int', ints],
      large: ['long', longs],
      single: ['float', floats],
      ratio: ['double', [...doubles, ...NOT_FINITE]],
      note: ['string', strings],
      blob: ['bytes', binaries],
      label: ['bytes', textBytes],
      day: ['string', ['2024-03-04 10:00:00', '2024-03-04T10:00:00.500+02:00']],
      digest: [{ type: 'fixed', name: 'Digest', size: 3 }, fixed(3)],
      state: [{ type: 'enum', name: 'State', symbols: ['null', 'NaN'] }, ['null', 'NaN']],
    }),
    sample('logical types', {
      price: [price, prices],
      huge: [
        logical('bytes', 'decimal', { precision: 38, scale: 18 }),
        integers(126).map((value) => toTwosComplement(value)),
      ],
      padded: [
        logical('fixed', 'decimal', { name: 'Padded', size: 9, precision: 20, scale: 0 }),
        longs.map((value) => toTwosComplement(value, 9)),
      ],
      id: [logical('string', 'uuid'), ['123e4567-e89b-12d3-a456-426614174000']],
      guid: [logical('fixed', 'uuid', { name: 'Guid', size: 16 }), fixed(16)],
      span: [
        logical('fixed', 'duration', { name: 'Span', size: 12 }),
        [Buffer.from('0100000002000000bc0b0000', 'hex')],
      ],
      day: [logical('int', 'date'), [-719_162, -1, 0, 2_932_896]],
      clock: [logical('int', 'time-millis'), [0, 86_399_999]],
      fine: [logical('long', 'time-micros'), [1n, 86_399_999_999n]],
      ...Object.fromEntries(
        Object.entries({ millis: 46, micros: 56, nanos: 63 }).flatMap(([unit, bits]) => [
          [unit, [logical('long', `timestamp-${unit}`), integers(bits)]],
          [`local${unit}`, [logical('long', `local-timestamp-${unit}`), integers(bits)]],
        ]),
      ),
    }),
    sample('distant times', {
      span: [logical('fixed', 'duration', { name: 'Span', size: 12 }), fixed(12)],
      day: [logical('int', 'date'), ints],
      millis: [logical('long', 'timestamp-millis'), longs],
      nanos: [logical('long', 'timestamp-nanos'), longs],
    }),
    sample('collections', {
      list: [{ type: 'array', items: ['null', 'long'] }, [[], [null], longs.map((long) => ({ long }))]],
      grid: [{ type: 'array', items: { type: 'array', items: 'double' } }, [[[]], [doubles, NOT_FINITE]]],
      labels: [
        ['null', { type: 'map', values: 'string' }],
        [null, ...maps('null').map((map) => ({ map }))],
      ],
      place: [
        ['null', point('Place')],
        [null, { Place: { x: 1 } }],
      ],
      note: [
        ['string', 'null'],
        [null, ...strings.map((string) => ({ string }))],
      ],
      huge: [
        ['null', { ...price, precision: 38 }],
        integers(126).map((value) => ({ bytes: toTwosComplement(value) })),
      ],
      price: [
        ['null', price],
        [null, ...prices.map((bytes) => ({ bytes }))],
      ],
    }),
    sample('unions', {
      small: ['int', ints],
      choice: [
        ['null', 'int', 'long', 'double', 'string', 'bytes', point('a.P'), point('b.P')],
        [
          null,
          { int: 1 },
          { long: 1n },
          { double: Number.NaN },
          { string: 'NaN' },
          { bytes: Buffer.from('1') },
          { 'a.P': { x: 1 } },
          { 'b.P': { x: 1 } },
        ],
      ],
    }),
    sample('unions of JSON types', {
      choice: [
        ['string', 'long', 'boolean'],
        [{ string: '1' }, { long: 1n }, { boolean: true }],
      ],
    }),
    sample('recursion', {
      small: ['int', [1]],
      next: [
        ['null', 'Row'],
        [null, { Row: { small: 2, next: null } }],
      ],
    }),
  ]
}

function protobufSamples({
  integers,
  ints,
  longs,
  doubles,
  floats,
  strings,
  binaries,
  textBytes,
  maps,
  rows,
}: Values): Sample[] {
  const sample = (name: string, fields: Fields<string>, { imports = '', nested = '' } = {}): Sample => {
    const lines = Object.entries(fields).map(
      ([field, [type]], index) => `${type} ${field} = ${index + 1};${type.includes('{') ? '}' : ''}`,
    )
    const schema = `syntax = "proto3"; ${imports.replace(/\w+/g, 'import "google/protobuf/$&.proto";')} message Row { ${lines.join(' ')} ${nested} }`
    const type = openMessageType(schema)
    const values = rows(fields).map((row) =>
      Buffer.from([0, ...(type?.encode(type.fromObject(row)).finish() ?? [])]),
    )
    return { name: `Protobuf ${name}`, kind: 'PROTOBUF', schema, items: toItems([null, ...values]) }
  }
  const signed = longs.map(String)
  const unsigned = longs.map((value) => String(BigInt.asUintN(64, value)))
  const counts = ints.map((value) => value >>> 0)
  return [
    sample(
      'scalars',
      {
        flag: ['bool', [true, false]],
        i32: ['int32', ints],
        s32: ['sint32', ints],
        sf32: ['sfixed32', ints],
        u32: ['uint32', counts],
        f32: ['fixed32', counts],
        i64: ['int64', signed],
        s64: ['sint64', signed],
        sf64: ['sfixed64', signed],
        single: ['float', floats],
        ratio: ['double', [...doubles, ...NOT_FINITE]],
        long_note: ['string', strings],
        blob: ['bytes', binaries],
        label: ['bytes', textBytes],
        state: ['State', [0, 1, -1]],
      },
      { nested: 'enum State { NEW = 0; PAID = 1; LOST = -1; }' },
    ),
    sample(
      'collections',
      {
        list: ['repeated sint64', [[], signed]],
        grid: ['repeated double', [doubles, NOT_FINITE]],
        labels: ['map<string, string>', maps('')],
        names: ['map<int64, bool>', [{}, { '-9223372036854775808': true, 0: false }]],
        place: ['Place', [null, {}, { x: 1 }]],
        maybe: ['optional int32', [null, 0, 1]],
        pick: ['oneof picked { string', [null, '', 'a']],
        millis: [
          'google.protobuf.Timestamp',
          integers(36).map((seconds) => ({ seconds: String(seconds), nanos: 999_000_000 })),
        ],
        span: ['google.protobuf.Duration', [{}, { seconds: -315_576_000_000, nanos: -1 }]],
        wrapped: ['google.protobuf.Int64Value', [null, ...signed.map((value) => ({ value }))]],
      },
      { imports: 'timestamp duration wrappers', nested: 'message Place { int32 x = 1; }' },
    ),
    sample('unsigned', { u64: ['uint64', unsigned], f64: ['fixed64', unsigned] }),
    sample(
      'nanoseconds',
      {
        nanos: [
          'google.protobuf.Timestamp',
          [
            { seconds: 1, nanos: 1 },
            { seconds: -1, nanos: 999_999_999 },
          ],
        ],
      },
      { imports: 'timestamp' },
    ),
    sample(
      'recursion',
      {
        small: ['int32', [1]],
        next: ['Row', [null, { next: {} }]],
        free: [
          'google.protobuf.Struct',
          [
            {},
            {
              fields: {
                a: { numberValue: 1e20 },
                b: { stringValue: '1' },
              },
            },
          ],
        ],
        packed: ['google.protobuf.Any', [null, { type_url: 'example.org/Unknown', value: Buffer.of(8, 1) }]],
        mask: ['google.protobuf.FieldMask', [{ paths: ['long_note', 'a.b'] }]],
      },
      { imports: 'struct any field_mask' },
    ),
  ]
}

function jsonSamples({ longs, doubles, strings, maps, rows }: Values): Sample[] {
  const texts = (items: readonly unknown[]) => items.map((item) => JSON.stringify(item))
  const sample = (name: string, fields: Fields<object | undefined>): Sample[] => {
    const properties = Object.fromEntries(Object.entries(fields).map(([field, [type]]) => [field, type]))
    const items = toItems([
      null,
      ...rows(fields).map(
        (row) =>
          `{${Object.entries(row)
            .map(([field, text]) => `"${field}":${String(text)}`)
            .join()}}`,
      ),
    ])
    return [
      {
        name: `JSON Schema ${name}`,
        kind: 'JSON',
        schema: JSON.stringify({ type: 'object', properties }),
        items,
      },
      { name: `JSON ${name}`, kind: 'object', items },
    ]
  }
  return [
    ...sample('types', {
      flag: [{ type: 'boolean' }, [true, false]],
      large: [{ type: 'integer' }, longs],
      ratio: [{ type: 'number' }, texts(doubles.filter((value) => value !== Number.MIN_VALUE))],
      note: [{ type: ['string', 'null'] }, texts([null, ...strings])],
      list: [{ type: 'array', items: { type: 'integer' } }, ['[]', `[${longs.join()}]`]],
      place: [{ type: 'object', properties: { x: { type: 'integer' } } }, ['{"x":1}']],
      labels: [{ type: 'object', additionalProperties: { type: 'string' } }, texts(maps('1'))],
    }),
    ...sample('long numbers', { price: [{ type: 'number' }, ['0.50', '12345678901234567890.123456789']] }),
    ...sample('further properties', { small: [{ type: 'integer' }, [1]], further: [undefined, [2]] }).slice(
      0,
      1,
    ),
    ...sample('mixed types', { mixed: [{ oneOf: [{ type: 'string' }, { type: 'integer' }] }, ['"1"', 1]] }),
  ]
}

function plainSamples({ random, lines, strings, binaries, integers, floats, doubles }: Values): Sample[] {
  const parts = [null, ...strings.map((text) => Buffer.from(text)), ...binaries]
  const createHeader = () => ({
    key: ['trace', 'trace', 'Trace', '1', '__proto__', 'é =,'][random.below(6)] ?? '',
    value: parts[random.below(3) && random.below(parts.length)] ?? null,
  })
  const odd = [
    ' { "a" : [ ] ,\r\n"" : { } } ',
    '{"b":1,"b":2}',
    String.raw`{"\u0063":"\ud83d\ude00\/\u0000"}`,
    String.raw`"\udbff1"`,
    '{"__proto__":{"A":1,"a":2}}',
    '[1.0,1E+2,0e0,123456789012345678901234567890]',
    '"null"',
    '42',
    'false',
    `${'['.repeat(100)}${']'.repeat(100)}`,
  ]
  return [
    { name: 'odd JSON', kind: 'json', items: toItems(odd) },
    { name: 'JSON beyond doubles', kind: 'json', items: toItems(['[1e400,1e-400]']) },
    { name: 'JSON null', kind: 'json', items: toItems(['null', null]) },
    { name: 'empty objects', kind: 'json', items: toItems(['{"a":1}', '{}', '{"a":null}', null]) },
    ...Object.entries({
      boolean: [Buffer.of(0), Buffer.of(1)],
      ...Object.fromEntries(
        [16, 32, 64].map((bits) => [
          `int${bits}`,
          integers(bits).map((value) => toTwosComplement(value, bits / 8)),
        ]),
      ),
      float32: floats.map((value) => Buffer.from(Float32Array.of(value).buffer).swap32()),
      float64: [...doubles, ...NOT_FINITE].map((value) =>
        Buffer.from(Float64Array.of(value).buffer).swap64(),
      ),
    }).map(([name, values]): Sample => ({ name, kind: 'number', items: toItems(values) })),
    { name: 'lines', kind: 'text', items: toItems(lines) },
    { name: 'text', kind: 'text', items: toItems([null, '{"a":', ...strings]) },
    { name: 'binary', kind: 'binary', items: toItems([null, Buffer.from('"\xe9"', 'latin1'), ...binaries]) },
    {
      name: 'keys and headers',
      kind: 'keys',
      items: parts.map((key, index) => ({
        key,
        value: Buffer.from('a'),
        headers: Array.from({ length: index % 5 }, createHeader),
      })),
    },
  ]
}

function toItems(values: readonly (Buffer | string | null)[]): Item[] {
  return values.map((value) => ({
    key: null,
    value: typeof value === 'string' ? Buffer.from(value) : value,
    headers: [],
  }))
}

function toTwosComplement(value: bigint, minSize = 1): Buffer {
  let size = minSize
  while (BigInt.asIntN(size * 8, value) !== value) size += 1
  return Buffer.from(
    BigInt.asUintN(size * 8, value)
      .toString(16)
      .padStart(size * 2, '0'),
    'hex',
  )
}
