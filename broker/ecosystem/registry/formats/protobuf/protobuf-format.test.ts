import { describe, expect, it } from 'vitest'
import type { ReferencedSchema } from '../../../../data/serde/schema-source.ts'
import { expectCompatibilityLevels, MIN_PAIR_COUNT } from '../../testing/expect-levels.ts'
import { protobufFormat } from './protobuf-format.ts'

const protoFile = (body: string, header = 'syntax = "proto3";') => `${header}\n${body}`
const proto3Message = (fields: string) => protoFile(`message M { ${fields} }`)
const proto2Message = (fields: string) => protoFile(`message M { ${fields} }`, 'syntax = "proto2";')

function compareBothDirections(previous: string, next: string): string {
  const [parsedOld, parsedNew] = [protobufFormat.parse(previous, []), protobufFormat.parse(next, [])]
  const incompatibilityTypes = (from: typeof parsedOld, to: typeof parsedOld) =>
    [...new Set(protobufFormat.findIncompatibilities(from, to).map(({ type }) => type))].sort().join(' ') ||
    'ok'
  return `${incompatibilityTypes(parsedOld, parsedNew)} | ${incompatibilityTypes(parsedNew, parsedOld)}`
}

type CompatibilityCase = readonly [rule: string, old: string, next: string, backwardAndForward: string]

/**
 * Groups of types with the same wire encoding. Source: "Updating a Message Type" in the Protocol Buffers documentation.
 */
const ENCODING_GROUPS = [
  ['int32', 'uint32', 'int64', 'uint64', 'bool'],
  ['sint32', 'sint64'],
  ['string', 'bytes'],
  ['fixed32', 'sfixed32'],
  ['fixed64', 'sfixed64'],
  ['float'],
  ['double'],
] as const
const SCALARS = ENCODING_GROUPS.flat()

const SCALAR_KIND_CHANGED_RESULT = 'FIELD_SCALAR_KIND_CHANGED | FIELD_SCALAR_KIND_CHANGED'

const TYPE_CHANGE_CASES: readonly CompatibilityCase[] = SCALARS.flatMap((previous) =>
  SCALARS.map((next): CompatibilityCase => {
    const hasSameEncoding = ENCODING_GROUPS.some((group) =>
      [previous, next].every((type) => (group as readonly string[]).includes(type)),
    )
    return [
      'a field can change to a type with the same encoding',
      proto3Message(`${previous} f = 1;`),
      proto3Message(`${next} f = 1;`),
      hasSameEncoding ? 'ok | ok' : SCALAR_KIND_CHANGED_RESULT,
    ]
  }),
)

const SCALAR_FIELD_CASES: readonly CompatibilityCase[] = SCALARS.flatMap((type): CompatibilityCase[] => [
  [
    'a scalar field cannot become a message field',
    proto3Message(`${type} f = 1;`),
    proto3Message('N f = 1; message N {}'),
    // The forward check also reports that the message `N` was removed.
    'FIELD_KIND_CHANGED | FIELD_KIND_CHANGED MESSAGE_REMOVED',
  ],
  [
    'a scalar field cannot become a map field',
    proto3Message(`${type} f = 1;`),
    proto3Message('map<string, string> f = 1;'),
    'FIELD_KIND_CHANGED | FIELD_KIND_CHANGED',
  ],
  ['fields can be added and removed', proto3Message(''), proto3Message(`${type} f = 1;`), 'ok | ok'],
  ['fields can be renamed', proto3Message(`${type} f = 1;`), proto3Message(`${type} g = 1;`), 'ok | ok'],
  [
    'optional fields can become repeated fields only if they are strings or bytes',
    proto2Message(`optional ${type} f = 1;`),
    proto2Message(`repeated ${type} f = 1;`),
    type === 'string' || type === 'bytes'
      ? 'ok | ok'
      : 'FIELD_NUMERIC_LABEL_CHANGED | FIELD_NUMERIC_LABEL_CHANGED',
  ],
  [
    'required fields cannot be added or removed',
    proto2Message(''),
    proto2Message(`required ${type} f = 1;`),
    'REQUIRED_FIELD_ADDED | REQUIRED_FIELD_REMOVED',
  ],
  [
    'map values follow the same rules as fields',
    proto3Message('map<string, int32> f = 1;'),
    proto3Message(`map<string, ${type}> f = 1;`),
    ENCODING_GROUPS[0].some((compatibleType) => compatibleType === type)
      ? 'ok | ok'
      : SCALAR_KIND_CHANGED_RESULT,
  ],
])

const ONEOF = 'oneof x { int32 a = 1; string b = 2; }'

const OTHER_CASES: readonly CompatibilityCase[] = [
  [
    'the package must not change',
    protoFile('package a;'),
    protoFile('package b;'),
    'PACKAGE_CHANGED | PACKAGE_CHANGED',
  ],
  [
    'messages can be added, not removed',
    protoFile('message A {}'),
    protoFile('message A {} message B {}'),
    'ok | MESSAGE_REMOVED',
  ],
  [
    'messages can be reordered',
    protoFile('message A {} message B {}'),
    protoFile('message B {} message A {}'),
    'ok | ok',
  ],
  ['enums can be removed', protoFile('enum E { Z = 0; }'), protoFile(''), 'ok | ok'],
  [
    'enum values can be added',
    protoFile('enum E { Z = 0; }'),
    protoFile('enum E { Z = 0; Y = 1; }'),
    'ok | ok',
  ],
  [
    'an enum is compatible with int32',
    proto3Message('E f = 1; enum E { Z = 0; }'),
    proto3Message('int32 f = 1;'),
    'ok | ok',
  ],
  [
    'an enum field cannot become a string field',
    proto3Message('E f = 1; enum E { Z = 0; }'),
    proto3Message('string f = 1;'),
    SCALAR_KIND_CHANGED_RESULT,
  ],
  [
    'the name of a message type must not change',
    proto3Message('A f = 1; message A {} message B {}'),
    proto3Message('B f = 1; message A {} message B {}'),
    'FIELD_NAMED_TYPE_CHANGED | FIELD_NAMED_TYPE_CHANGED',
  ],
  [
    'one field can move to a new oneof',
    proto3Message('int32 a = 1;'),
    proto3Message('oneof x { int32 a = 1; }'),
    'ok | ok',
  ],
  [
    'several fields cannot move to a oneof',
    proto3Message('int32 a = 1; string b = 2;'),
    proto3Message(ONEOF),
    'MULTIPLE_FIELDS_MOVED_TO_ONEOF | ok',
  ],
  [
    'a field cannot move to an existing oneof',
    proto3Message('oneof x { int32 a = 1; } string b = 2;'),
    proto3Message(ONEOF),
    'FIELD_MOVED_TO_EXISTING_ONEOF | ok',
  ],
  [
    'a field can be added to a oneof, but not removed',
    proto3Message('oneof x { int32 a = 1; }'),
    proto3Message(ONEOF),
    'ok | ONEOF_FIELD_REMOVED',
  ],
  ['a whole oneof can be removed', proto3Message(ONEOF), proto3Message(''), 'ok | ok'],
  ['a oneof can be renamed', proto3Message(ONEOF), proto3Message(ONEOF.replace('x', 'y')), 'ok | ok'],
  [
    'a type change inside a oneof is found',
    proto3Message(ONEOF),
    proto3Message(ONEOF.replace('int32', 'double')),
    SCALAR_KIND_CHANGED_RESULT,
  ],
  [
    'nested messages are compared',
    proto3Message('message N { int32 a = 1; }'),
    proto3Message('message N { string a = 1; }'),
    SCALAR_KIND_CHANGED_RESULT,
  ],
  [
    'recursive messages are compared',
    proto3Message('M next = 1; int32 a = 2;'),
    proto3Message('M next = 1; double a = 2;'),
    SCALAR_KIND_CHANGED_RESULT,
  ],
  [
    'the `optional` label can be added and removed in proto3',
    proto3Message('optional int32 a = 1;'),
    proto3Message('int32 a = 1;'),
    'ok | ok',
  ],
]

const ALL_CASES = [...TYPE_CHANGE_CASES, ...SCALAR_FIELD_CASES, ...OTHER_CASES]

describe('the compatibility of Protobuf schemas', () => {
  it('is tested with at least the minimum number of schema pairs', () => {
    expect(ALL_CASES.length).toBeGreaterThanOrEqual(MIN_PAIR_COUNT)
  })

  it.each(ALL_CASES)('%s: %s -> %s is %s', (_rule, previous, next, expected) => {
    expect(compareBothDirections(previous, next)).toBe(expected)
    expectCompatibilityLevels(protobufFormat, {
      previous: protobufFormat.parse(previous, []),
      next: protobufFormat.parse(next, []),
      isBackward: expected.startsWith('ok |'),
      isForward: expected.endsWith('| ok'),
    })
  })

  it('reports the location and the reason of an incompatibility', () => {
    const [previous, next] = [proto3Message('int32 a = 7;'), proto3Message('string a = 7;')].map((text) =>
      protobufFormat.parse(text, []),
    )
    if (previous === undefined || next === undefined) throw new TypeError('expected two parsed schemas')
    expect(protobufFormat.findIncompatibilities(previous, next)).toEqual([
      {
        type: 'FIELD_SCALAR_KIND_CHANGED',
        path: '#/M/7',
        message:
          'The type of a is int32 in the writer schema and string in the reader schema. Their encodings differ.',
      },
    ])
  })
})

describe('a Protobuf schema', () => {
  const addressSchema: ReferencedSchema = {
    name: 'address.proto',
    text: protoFile(
      'package shop; import "google/protobuf/timestamp.proto"; message Address { google.protobuf.Timestamp since = 1; }',
    ),
  }

  it.each([
    ['illegal type name', 'message {'],
    ['The import address.proto has no reference.', protoFile('import "address.proto";')],
    ['no such Type or Enum', proto3Message('Missing f = 1;')],
    ['duplicate id 1', proto3Message('int32 a = 1; int32 b = 1;')],
  ])('is rejected with the message: %s', (text, schema) => {
    expect(() => protobufFormat.parse(schema, [])).toThrow(text)
  })

  it('can use its imports and the well-known types', () => {
    const text = protoFile(
      'import "address.proto"; import "google/protobuf/any.proto"; message M { shop.Address a = 1; google.protobuf.Any b = 2; }',
    )
    expect(protobufFormat.parse(text, [addressSchema]).file.types.map(({ name }) => name)).toEqual(['M'])
  })

  it('has the same `canonicalKey` when comments or white space change', () => {
    const [plainSchema, commentedSchema] = [
      proto3Message('int32 a = 1;'),
      proto3Message('\n  // The number.\n  int32 a = 1;\n'),
    ]
    expect(protobufFormat.parse(commentedSchema ?? '', []).canonicalKey).toBe(
      protobufFormat.parse(plainSchema ?? '', []).canonicalKey,
    )
    expect(protobufFormat.parse(proto3Message('int32 b = 1;'), []).canonicalKey).not.toBe(
      protobufFormat.parse(plainSchema ?? '', []).canonicalKey,
    )
  })

  it('can be registered and returned as a serialized descriptor', () => {
    const text = protoFile(`package shop; import "google/protobuf/timestamp.proto";
      message Order {
        int64 id = 1; repeated Line lines = 2; map<string, Line> by_sku = 3; optional string note = 4;
        google.protobuf.Timestamp since = 7; State state = 8;
        oneof paid { string card = 5; bool cash = 6; }
        message Line { string sku = 1; sint32 count = 2; }
      }
      enum State { NEW = 0; DONE = 1; }`)
    const parsedFromText = protobufFormat.parse(text, [])
    const base64 = parsedFromText.serialized
    const parsedFromDescriptor = protobufFormat.parse(base64, [])
    expect(parsedFromDescriptor.text).toContain('map<string, .shop.Order.Line> by_sku = 3;')
    expect(parsedFromDescriptor.text).toContain('optional string note = 4;')
    expect(protobufFormat.findIncompatibilities(parsedFromText, parsedFromDescriptor)).toEqual([])
    expect(protobufFormat.findIncompatibilities(parsedFromDescriptor, parsedFromText)).toEqual([])
    expect(parsedFromDescriptor.serialized).toBe(base64)
    expect(() => protobufFormat.parse('bm90aGluZw==', [])).toThrow('neither a .proto file')
  })
})
