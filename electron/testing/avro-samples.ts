/** Random Avro schemas with random payloads. */
import fc from 'fast-check'
import { writeVarint } from '#broker/wire/record'

/** Tricky strings: some need JSON escapes, some look like booleans or numbers, and some equal field names. */
export const TEXTS = [
  '',
  'a',
  'Ada',
  'true',
  '12',
  'x "quoted"\n',
  'größe',
  'line\nnow',
  'A\u0001bc',
  'a, b: {c}',
  'kg',
  '\u212ag', // the Kelvin sign becomes an ASCII "k" in lower case
] as const

/** A schema, and the payloads that it describes. */
interface Sample {
  readonly schema: unknown
  readonly payload: fc.Arbitrary<Buffer>
}

function varint(value: number | bigint): Buffer {
  const bytes = Buffer.alloc(10)
  return bytes.subarray(0, writeVarint(bytes, 0, value))
}

const withLength = (bytes: Uint8Array) => Buffer.concat([varint(bytes.length), bytes])
const raw = (length: number) =>
  fc.uint8Array({ minLength: length, maxLength: length }).map((bytes) => Buffer.from(bytes))
const text = fc.constantFrom(...TEXTS).map((value) => withLength(Buffer.from(value)))
const binary = fc.uint8Array({ maxLength: 12 }).map(withLength)
const int = fc.integer().map(varint)
const long = fc.oneof(fc.bigInt(-(2n ** 63n), 2n ** 63n - 1n), fc.integer()).map(varint)

const SCALARS: readonly Sample[] = [
  { schema: 'null', payload: fc.constant(Buffer.alloc(0)) },
  { schema: 'boolean', payload: fc.constantFrom(Buffer.from([0]), Buffer.from([1])) },
  { schema: 'int', payload: int },
  { schema: 'long', payload: long },
  { schema: 'float', payload: raw(4) },
  { schema: 'double', payload: raw(8) },
  { schema: 'string', payload: fc.oneof(text, binary) },
  { schema: 'bytes', payload: fc.oneof(text, binary) },
  { schema: { type: 'int', logicalType: 'date' }, payload: int },
  { schema: { type: 'long', logicalType: 'timestamp-micros' }, payload: long },
  { schema: { type: 'bytes', logicalType: 'decimal', precision: 30, scale: 2 }, payload: binary },
]

let nameCount = 0

/** Returns a name that no other type has. The namespaces alternate, so short names repeat. */
function newName(): string {
  nameCount += 1
  return `shop${nameCount % 2}.T${nameCount >> 1}`
}

/** The items of an array, or the entries of a map, in blocks of one or more. */
const blocks = (item: fc.Arbitrary<Buffer>) =>
  fc
    .array(fc.array(item, { minLength: 1, maxLength: 3 }), { maxLength: 2 })
    .map((all) => Buffer.concat([...all.flatMap((items) => [varint(items.length), ...items]), varint(0)]))

const kindOf = ({ schema }: Sample): unknown => {
  const { name, type = schema } = Object(schema) as { readonly name?: unknown; readonly type?: unknown }
  return name ?? type
}

const { type } = fc.letrec<{ type: Sample; single: Sample }>((tie) => ({
  single: fc.oneof(
    { maxDepth: 4 },
    fc.constantFrom(...SCALARS),
    raw(1).map(() => ({
      schema: { type: 'enum', name: newName(), symbols: ['Ada', 'NEW'] },
      payload: fc.constantFrom(varint(0), varint(1)),
    })),
    fc.constantFrom('uuid', 'decimal', 'none').map((logicalType) => ({
      schema: { type: 'fixed', name: newName(), size: 16, logicalType, precision: 9 },
      payload: raw(16),
    })),
    tie('type').map((item) => ({
      schema: { type: 'array', items: item.schema },
      payload: blocks(item.payload),
    })),
    tie('type').map((item) => ({
      schema: { type: 'map', values: item.schema },
      payload: blocks(fc.tuple(text, item.payload).map((parts) => Buffer.concat(parts))),
    })),
    fc.array(tie('type'), { maxLength: 4 }).map((fields) => ({
      schema: {
        type: 'record',
        name: newName(),
        fields: fields.map((field, index) => ({
          name: ['a', 'Ada', 'total', 'b'][index],
          type: field.schema,
        })),
      },
      payload: fc.tuple(...fields.map(({ payload }) => payload)).map((parts) => Buffer.concat(parts)),
    })),
  ),
  type: fc.oneof(
    tie('single'),
    fc.uniqueArray(tie('single'), { selector: kindOf, minLength: 1, maxLength: 3 }).map((branches) => ({
      schema: branches.map(({ schema }) => schema),
      payload: fc.oneof(
        ...branches.map(({ payload }, index) =>
          payload.map((bytes) => Buffer.concat([varint(index), bytes])),
        ),
      ),
    })),
  ),
}))

/** A random schema, as JSON text, and a binary payload that matches it. */
export const avroSample: fc.Arbitrary<{ readonly schema: string; readonly payload: Buffer }> = type.chain(
  ({ schema, payload }) => payload.map((bytes) => ({ schema: JSON.stringify(schema), payload: bytes })),
)
