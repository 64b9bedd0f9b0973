/**
 * Creates random requests that are well-formed but contain invalid values. The requests are generated from the protocol
 * schemas, so new APIs are included automatically.
 */
import * as fc from 'fast-check'
import { ZERO_UUID } from '#broker/protocol/reader'
import { encodeBatch } from '#broker/protocol/record-batch-records'
import type { Field, Fields } from '#broker/protocol/schema/schema-dsl'
import { fieldDefault, includesVersion } from '#broker/protocol/testing/schema-arbitrary'
import { type Int64, toInt64 } from '#broker/protocol/values/int64'

const INTEGERS = [-2, -1, 0, 1, 2, 3, 5, 100]

/** 64-bit integers near ±2^53 and ±2^60, where a double loses precision, and the limits of int64. */
export const LARGE_INTEGERS: readonly Int64[] = [
  ...[53n, 60n].flatMap((exponent) =>
    [-1n, 0n, 1n].flatMap((step) => [2n ** exponent + step, -(2n ** exponent) + step]),
  ),
  2n ** 63n - 1n,
  -(2n ** 63n),
].map(toInt64)

const LONG_STRING = 'x'.repeat(30_000)

/**
 * Values for string fields: names of existing resources, invalid names, config names and values, and strings that can
 * cause errors in parsers.
 */
const STRINGS = [
  'fuzz',
  'fuzz',
  'fuzz-compacted',
  'fuzz-group',
  '__consumer_offsets',
  '',
  '.',
  '..',
  '1',
  'a/b',
  'a\u0000b',
  '\u{1F4A9}',
  '\uFFFD',
  '__proto__',
  'constructor',
  'n'.repeat(249),
  LONG_STRING,
  'range',
  'consumer',
  'retention.ms',
  'cleanup.policy',
  'segment.bytes',
  'compact',
  '-1',
  '1e9',
  'NaN',
]

/** Ids of existing topics, so that some of the random requests refer to real topics. */
export interface ExistingTopics {
  readonly topicIds: readonly string[]
}

/** Returns an arbitrary that generates random requests for one API version. */
export function invalidRequestArbitrary(
  fields: Fields,
  version: number,
  topics: ExistingTopics,
): fc.Arbitrary<Record<string, unknown>> {
  const fieldArbitraries: Record<string, fc.Arbitrary<unknown>> = {}
  for (const [name, field] of Object.entries(fields)) {
    fieldArbitraries[name] = includesVersion(field.versions, version)
      ? fieldArbitrary(field, version, topics)
      : fc.constant(fieldDefault(field))
  }
  return fc.record(fieldArbitraries, { noNullPrototype: true })
}

function fieldArbitrary(field: Field, version: number, topics: ExistingTopics): fc.Arbitrary<unknown> {
  const nonNull = nonNullArbitrary(field, version, topics)
  const nullableVersions = field.options.nullable
  return nullableVersions !== undefined && includesVersion(nullableVersions, version)
    ? fc.option(nonNull, { freq: 3 })
    : nonNull
}

function nonNullArbitrary(field: Field, version: number, topics: ExistingTopics): fc.Arbitrary<unknown> {
  switch (field.kind) {
    case 'array':
      return fc.array(nonNullArbitrary(field.elementType, version, topics), { maxLength: 3 })
    case 'struct':
      return invalidRequestArbitrary(field.fields, version, topics)
    case 'int8':
      return oneOfValues([...INTEGERS, -128, 127])
    case 'int16':
      return oneOfValues([...INTEGERS, -32_768, 32_767])
    case 'int32':
      return oneOfValues([...INTEGERS, -2_147_483_648, 2_147_483_647])
    case 'int64':
      return oneOfValues([...INTEGERS, ...LARGE_INTEGERS])
    case 'clampedInt64':
      return oneOfValues([...INTEGERS, Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER])
    case 'uint16':
      return oneOfValues([0, 1, 65_535])
    case 'float64':
      return oneOfValues([0, -1, Number.NaN, Number.POSITIVE_INFINITY])
    case 'bool':
      return fc.boolean()
    case 'uuid':
      return oneOfValues([ZERO_UUID, 'AAAAAAAAAAAAAAAAAAAAAQ', '_____________________w', ...topics.topicIds])
    case 'string':
      return oneOfValues(STRINGS)
    case 'bytes':
      return fc.uint8Array({ maxLength: 40 }).map((bytes) => Buffer.from(bytes))
    case 'records':
      return recordsArbitrary()
  }
}

/** Generates a valid batch, a batch with one changed byte, an incomplete batch, or random bytes. */
function recordsArbitrary(): fc.Arbitrary<Buffer> {
  const batch = fc
    .record({
      compression: fc.constantFrom('none', 'gzip', 'snappy', 'lz4', 'zstd' as const),
      producerId: fc.constantFrom(-1, 0, 7),
      baseSequence: fc.constantFrom(-1, 0, 2_147_483_647),
      isControl: fc.boolean(),
      key: fc.constantFrom(null, Buffer.from('k')),
    })
    .map(({ key, ...input }) =>
      encodeBatch({
        ...input,
        producerEpoch: 0,
        records: [{ timestampMs: 1_700_000_000_000, key, value: null }],
      }),
    )
  const corruptedBatch = fc.tuple(batch, fc.nat(), fc.nat(255)).map(([bytes, position, value]) => {
    const copy = Buffer.from(bytes)
    copy[position % copy.length] = value
    return copy
  })
  const incompleteBatch = fc
    .tuple(batch, fc.nat())
    .map(([bytes, length]) => bytes.subarray(0, length % bytes.length))
  const randomBytes = fc.uint8Array({ maxLength: 80 }).map((bytes) => Buffer.from(bytes))
  return fc.oneof(batch, corruptedBatch, incompleteBatch, randomBytes)
}

function oneOfValues<Value>(values: readonly Value[]): fc.Arbitrary<Value> {
  return fc.constantFrom(...values)
}
