/** Random Avro schemas with random payloads. */
import * as fc from 'fast-check'
import { fieldsOf } from '#broker/base/objects'
import { writeVarint } from '#broker/protocol/record'

/** Tricky strings: some need JSON escapes, some look like booleans or numbers, and some equal field names. */
export const TRICKY_STRINGS = [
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
  '\u212ag', // `toLowerCase` converts the Kelvin sign to an ASCII "k"
] as const

/** A schema, and a generator of payloads that match the schema. */
interface Sample {
  readonly schema: unknown
  readonly payload: fc.Arbitrary<Buffer>
}

function encodeVarint(value: number | bigint): Buffer {
  const bytes = Buffer.alloc(10)
  return bytes.subarray(0, writeVarint(bytes, 0, value))
}

const addLengthPrefix = (bytes: Uint8Array) => Buffer.concat([encodeVarint(bytes.length), bytes])
const randomBytes = (length: number) =>
  fc.uint8Array({ minLength: length, maxLength: length }).map((bytes) => Buffer.from(bytes))
const stringPayload = fc.constantFrom(...TRICKY_STRINGS).map((value) => addLengthPrefix(Buffer.from(value)))
const bytesPayload = fc.uint8Array({ maxLength: 12 }).map(addLengthPrefix)
const intPayload = fc.integer().map(encodeVarint)
const longPayload = fc.oneof(fc.bigInt(-(2n ** 63n), 2n ** 63n - 1n), fc.integer()).map(encodeVarint)

const SCALARS: readonly Sample[] = [
  { schema: 'null', payload: fc.constant(Buffer.alloc(0)) },
  { schema: 'boolean', payload: fc.constantFrom(Buffer.from([0]), Buffer.from([1])) },
  { schema: 'int', payload: intPayload },
  { schema: 'long', payload: longPayload },
  { schema: 'float', payload: randomBytes(4) },
  { schema: 'double', payload: randomBytes(8) },
  { schema: 'string', payload: fc.oneof(stringPayload, bytesPayload) },
  { schema: 'bytes', payload: fc.oneof(stringPayload, bytesPayload) },
  { schema: { type: 'int', logicalType: 'date' }, payload: intPayload },
  { schema: { type: 'long', logicalType: 'timestamp-micros' }, payload: longPayload },
  { schema: { type: 'bytes', logicalType: 'decimal', precision: 30, scale: 2 }, payload: bytesPayload },
]

let nameCount = 0

/** Returns a unique full name for a type. The same short name can occur in two namespaces. */
function nextTypeName(): string {
  nameCount += 1
  return `shop${nameCount % 2}.T${nameCount >> 1}`
}

/** Generates the Avro block encoding of random array items or map entries. Each block contains at least one item. */
const arbitraryBlocks = (item: fc.Arbitrary<Buffer>) =>
  fc
    .array(fc.array(item, { minLength: 1, maxLength: 3 }), { maxLength: 2 })
    .map((itemBlocks) =>
      Buffer.concat([
        ...itemBlocks.flatMap((items) => [encodeVarint(items.length), ...items]),
        encodeVarint(0),
      ]),
    )

const unionBranchKey = ({ schema }: Sample): unknown => {
  const { name, type = schema } = fieldsOf(schema)
  return name ?? type
}

const { type } = fc.letrec<{ type: Sample; single: Sample }>((tie) => ({
  single: fc.oneof(
    { maxDepth: 4 },
    fc.constantFrom(...SCALARS),
    randomBytes(1).map(() => ({
      schema: { type: 'enum', name: nextTypeName(), symbols: ['Ada', 'NEW'] },
      payload: fc.constantFrom(encodeVarint(0), encodeVarint(1)),
    })),
    fc.constantFrom('uuid', 'decimal', 'none').map((logicalType) => ({
      schema: { type: 'fixed', name: nextTypeName(), size: 16, logicalType, precision: 9 },
      payload: randomBytes(16),
    })),
    tie('type').map((item) => ({
      schema: { type: 'array', items: item.schema },
      payload: arbitraryBlocks(item.payload),
    })),
    tie('type').map((item) => ({
      schema: { type: 'map', values: item.schema },
      payload: arbitraryBlocks(fc.tuple(stringPayload, item.payload).map((parts) => Buffer.concat(parts))),
    })),
    fc.array(tie('type'), { maxLength: 4 }).map((fields) => ({
      schema: {
        type: 'record',
        name: nextTypeName(),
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
    fc
      .uniqueArray(tie('single'), { selector: unionBranchKey, minLength: 1, maxLength: 3 })
      .map((branches) => ({
        schema: branches.map(({ schema }) => schema),
        payload: fc.oneof(
          ...branches.map(({ payload }, index) =>
            payload.map((bytes) => Buffer.concat([encodeVarint(index), bytes])),
          ),
        ),
      })),
  ),
}))

/** A random schema, as JSON text, and a binary payload that matches it. */
export const avroSample: fc.Arbitrary<{ readonly schema: string; readonly payload: Buffer }> = type.chain(
  ({ schema, payload }) => payload.map((bytes) => ({ schema: JSON.stringify(schema), payload: bytes })),
)
