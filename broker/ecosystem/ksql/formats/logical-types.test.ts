/** Records of other programs, written by avsc and protobufjs, must keep their meaning and their bytes. */
import avro from 'avsc'
import { describe, expect, it } from 'vitest'
import type { SchemaText } from '../../../data/serde/schema-codec.ts'
import { withSchemaFrame } from '../../../protocol/schema-frame.ts'
import {
  arrayOf,
  BIGINT,
  BYTES,
  DATE,
  decimalOf,
  INTEGER,
  mapOf,
  type SqlType,
  type SqlValue,
  STRING,
  structOf,
  TIME,
  TIMESTAMP,
} from '../types/sql-type.ts'
import type { FormatName } from './format.ts'
import { createRowReader, createRowWriter, createSchema, inferColumns } from './formats.ts'
import { findMessage } from './protobuf.ts'

const MS = 1_700_000_000_123
const UUID = '123e4567-e89b-42d3-a456-426614174000'
const hex = (digits: string) => Buffer.from(digits.replaceAll('-', ''), 'hex')
const logical = (type: string, logicalType: string, more = {}) => ({ type, logicalType, ...more })
const named = (type: string, name: string) => ({ type, 'connect.name': name })
const fixed = (size: number) => ({ name: 'F', size })
const debezium = (name: string) => `io.debezium.time.${name}`

/** avsc passes a long as a bigint. */
const LONG = avro.types.LongType.__with({
  fromBuffer: (bytes: Buffer) => bytes.readBigInt64LE(),
  toBuffer: (value: bigint) => Buffer.from(BigInt64Array.of(BigInt(value)).buffer),
  fromJSON: BigInt,
  toJSON: Number,
  isValid: (value: unknown) => typeof value === 'bigint' || typeof value === 'number',
  compare: () => 0,
})

function open(format: FormatName, type: SqlType, foreign?: SchemaText) {
  const spec = { format, columns: [{ name: 'C', type }], isKey: false, isUnwrapped: false }
  const schema = foreign ?? createSchema(spec)
  return {
    inferred: inferColumns(schema, spec)[0]?.type,
    read: (bytes: Buffer | null) => bytes && createRowReader(spec, { findSchema: () => schema })(bytes)?.[0],
    write: (value: SqlValue) => createRowWriter(spec, { id: 7, schema })([value]),
  }
}

/** The value is read, written back as the same bytes, and survives the formats that a query can convert it to. */
function checkTrips(schema: SchemaText, bytes: Buffer, [type, value]: readonly [SqlType, SqlValue]): void {
  const { read, write } = open(schema.type === 'JSON' ? 'JSON_SR' : schema.type, type, schema)
  expect(read(bytes)).toEqual(value)
  expect(write(value)).toEqual(bytes)
  for (const format of ['JSON', 'JSON_SR', 'AVRO', 'PROTOBUF'] as const) {
    const own = open(format, type)
    expect(own.read(own.write(value))).toEqual(value)
  }
}

/** The schema's type, a value of it, the inferred type, and a declared type with its value. */
type AvroCase = [object, unknown, SqlType, SqlType, SqlValue]
const AVRO_CASES: AvroCase[] = [
  [logical('int', 'date'), -3, DATE, DATE, -3],
  [logical('int', 'time-millis'), 1_001, TIME, TIME, 1_001],
  [logical('long', 'time-micros'), 1_001_000, BIGINT, TIME, 1_001],
  [logical('long', 'timestamp-millis'), MS, TIMESTAMP, TIMESTAMP, MS],
  [logical('long', 'timestamp-micros'), -1_000, BIGINT, TIMESTAMP, -1],
  [logical('long', 'timestamp-nanos'), BigInt(MS) * 1_000_000n, BIGINT, TIMESTAMP, MS],
  [logical('long', 'timestamp-nanos'), 2n ** 63n - 1n, BIGINT, BIGINT, 2n ** 63n - 1n],
  [logical('long', 'local-timestamp-millis'), MS, BIGINT, TIMESTAMP, MS],
  [logical('long', 'local-timestamp-micros'), MS * 1_000, BIGINT, TIMESTAMP, MS],
  [logical('long', 'local-timestamp-nanos'), -1_000_000, BIGINT, TIMESTAMP, -1],
  [
    logical('bytes', 'decimal', { precision: 4, scale: 2 }),
    hex('ff7f'),
    decimalOf(4, 2),
    decimalOf(4, 2),
    -129n,
  ],
  [logical('bytes', 'decimal', { precision: 4 }), hex('0080'), decimalOf(4, 0), decimalOf(6, 2), 12_800n],
  [
    logical('fixed', 'decimal', { ...fixed(12), precision: 28, scale: 9 }),
    hex('ffff00000000000000000001'),
    decimalOf(28, 9),
    decimalOf(28, 9),
    1n - 2n ** 80n,
  ],
  [logical('bytes', 'big-decimal'), hex('020f02'), BYTES, BYTES, hex('020f02')],
  [logical('string', 'uuid'), UUID, STRING, STRING, UUID],
  [logical('fixed', 'uuid', fixed(16)), hex(UUID), BYTES, STRING, UUID],
  [logical('fixed', 'uuid', fixed(16)), hex(UUID), BYTES, BYTES, hex(UUID)],
  [logical('fixed', 'duration', fixed(12)), Buffer.alloc(12, 1), BYTES, BYTES, Buffer.alloc(12, 1)],
  [logical('string', 'date'), '2024-01-31', STRING, STRING, '2024-01-31'],
  [logical('string', 'decimal', { precision: 4 }), '1.5', STRING, STRING, '1.5'],
  [logical('long', 'date'), MS, BIGINT, BIGINT, MS],
  [logical('int', 'time-micros'), 5, INTEGER, INTEGER, 5],
  [logical('long', 'constructor'), 5, BIGINT, BIGINT, 5],
  [logical('long', 'timestamp-micros', { 'connect.name': 'shop.Seen' }), MS * 1_000, BIGINT, TIMESTAMP, MS],
  [named('int', 'org.apache.kafka.connect.data.Date'), 3, DATE, DATE, 3],
  [named('int', 'org.apache.kafka.connect.data.Time'), 3, TIME, TIME, 3],
  [named('long', 'org.apache.kafka.connect.data.Timestamp'), MS, TIMESTAMP, TIMESTAMP, MS],
]
/** The name, the size in bits, a value, and the declared type with its value. */
const DEBEZIUM_CASES = [
  ['Date', 32, 19_000, DATE, 19_000],
  ['Time', 32, 1_001, TIME, 1_001],
  ['MicroTime', 64, 1_001_000, TIME, 1_001],
  ['NanoTime', 64, 1_001_000_000, TIME, 1_001],
  ['Timestamp', 64, MS, TIMESTAMP, MS],
  ['MicroTimestamp', 64, MS * 1_000, TIMESTAMP, MS],
  ['NanoTimestamp', 64, BigInt(MS) * 1_000_000n, TIMESTAMP, MS],
] as const

function toAvro(type: unknown, value: unknown): [SchemaText, Buffer] {
  const text = JSON.stringify({ type: 'record', name: 'R', fields: [{ name: 'c', type }] })
  const writer = avro.Type.forSchema(JSON.parse(text), {
    registry: { long: LONG },
    wrapUnions: true,
    typeHook: (part) => (Object(part).type === 'long' ? LONG : undefined),
  })
  return [{ type: 'AVRO', text, references: [] }, withSchemaFrame(7, writer.toBuffer({ c: value }))]
}

function toProtobuf(field: string, value: unknown): [SchemaText, Buffer] {
  const files = ['protobuf/timestamp', 'protobuf/duration', 'type/date', 'type/timeofday']
  const text = `syntax = "proto3"; import "confluent/meta.proto"; ${files.map((file) => `import "google/${file}.proto";`).join(' ')}
    message R { ${field}; }`
  const schema: SchemaText = { type: 'PROTOBUF', text, references: [] }
  const { message } = findMessage(schema, undefined)
  const payload = message.encode(message.fromObject({ c: value })).finish()
  return [schema, withSchemaFrame(7, Buffer.concat([hex('00'), payload]))]
}

describe('Avro', () => {
  it.each([
    ...AVRO_CASES,
    ...DEBEZIUM_CASES.map(
      ([name, bits, units, type, value]): AvroCase => [
        named(bits === 32 ? 'int' : 'long', debezium(name)),
        units,
        bits === 32 ? INTEGER : BIGINT,
        type,
        value,
      ],
    ),
  ])('keeps %j, also in a union, an array and a map', (avroType, avroValue, inferred, type, value) => {
    const [schema, bytes] = toAvro(avroType, avroValue)
    expect(open('AVRO', type, schema).inferred).toEqual(inferred)
    checkTrips(schema, bytes, [type, value])
    const branch = Object(avroType).name ?? Object(avroType).type
    checkTrips(...toAvro(['null', avroType], { [branch]: avroValue }), [type, value])
    checkTrips(...toAvro({ type: 'array', items: avroType }, [avroValue]), [arrayOf(type), [value]])
    checkTrips(...toAvro({ type: 'map', values: avroType }, { k: avroValue }), [
      mapOf(STRING, type),
      new Map([['k', value]]),
    ])
  })

  it.each([
    [logical('int', 'date'), 0, '1970-01-01'],
    [logical('long', 'timestamp-millis'), 1, '1970-01-01T00:00:00.001Z'],
    [logical('long', 'timestamp-millis'), 86_400_000, '1970-01-02T00:00:00.000Z'],
  ])('reads %j with the value %i as the text %s', (avroType, value, text) => {
    const [schema, bytes] = toAvro(avroType, value)
    expect(open('AVRO', STRING, schema).read(bytes)).toBe(text)
  })

  it('refuses a text that is no UUID', () => {
    const [schema] = toAvro(logical('fixed', 'uuid', fixed(16)), hex(UUID))
    expect(() => open('AVRO', STRING, schema).write('1234')).toThrow(/uuid/i)
  })
})

it.each(DEBEZIUM_CASES)(
  "keeps Debezium's %s in JSON Schema and Protobuf",
  (name, bits, units, type, value) => {
    const property = { type: 'integer', title: debezium(name), 'connect.type': `int${bits}` }
    const text = JSON.stringify({ type: 'object', properties: { C: property } })
    checkTrips({ type: 'JSON', text, references: [] }, withSchemaFrame(7, Buffer.from(`{"C":${units}}`)), [
      type,
      value,
    ])
    const meta = `(confluent.field_meta) = { params: [{ key: "connect.name", value: "${debezium(name)}" }] }`
    checkTrips(...toProtobuf(`int${bits} c = 1 [${meta}]`, String(units)), [type, value])
  },
)

describe('Protobuf', () => {
  const duration = structOf([
    { name: 'SECONDS', type: BIGINT },
    { name: 'NANOS', type: INTEGER },
  ])
  it.each<[string, object, SqlType, SqlValue]>([
    ['protobuf.Timestamp', { seconds: 1_700_000_000, nanos: 123_000_000 }, TIMESTAMP, MS],
    ['protobuf.Timestamp', { seconds: -1, nanos: 999_000_000 }, TIMESTAMP, -1],
    ['protobuf.Duration', { seconds: -3, nanos: -5 }, duration, [-3, -5]],
    ['type.Date', { year: 1, month: 1, day: 1 }, DATE, -719_162],
    ['type.TimeOfDay', { hours: 23, minutes: 59, seconds: 59, nanos: 999_000_000 }, TIME, 86_399_999],
  ])('keeps google.%s with %j', (name, message, type, value) => {
    const [schema, bytes] = toProtobuf(`google.${name} c = 1`, message)
    expect(open('PROTOBUF', type, schema).inferred).toEqual(type)
    checkTrips(schema, bytes, [type, value])
    checkTrips(...toProtobuf(`repeated google.${name} c = 1`, [message]), [arrayOf(type), [value]])
  })

  it('invents no day for a date that is empty or partial', () => {
    const read = (date: object) => {
      const [schema, bytes] = toProtobuf('google.type.Date c = 1', date)
      return open('PROTOBUF', DATE, schema).read(bytes)
    }
    expect(read({})).toBeNull()
    expect(() => read({ year: 2027, month: 3 })).toThrow('not a whole date')
  })

  it('does not write days as milliseconds', () => {
    const [schema] = toProtobuf('google.protobuf.Timestamp c = 1', {})
    expect(() => open('PROTOBUF', DATE, schema).write(19_000)).toThrow('another kind of time')
  })
})
