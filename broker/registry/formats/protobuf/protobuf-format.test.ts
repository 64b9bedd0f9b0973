import { describe, expect, it } from 'vitest'
import type { ReferencedSchema } from '../../../serde/schema-source.ts'
import { expectCompatibilityLevels, MIN_PAIR_COUNT } from '../../testing/expect-levels.ts'
import { protobufFormat } from './protobuf-format.ts'

const file = (body: string, header = 'syntax = "proto3";') => `${header}\n${body}`
const message = (fields: string) => file(`message M { ${fields} }`)
const proto2 = (fields: string) => file(`message M { ${fields} }`, 'syntax = "proto2";')

function compareBothDirections(old: string, next: string): string {
  const [parsedOld, parsedNew] = [protobufFormat.parse(old, []), protobufFormat.parse(next, [])]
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

const TYPE_CHANGE_CASES: readonly CompatibilityCase[] = SCALARS.flatMap((old) =>
  SCALARS.map((next): CompatibilityCase => {
    const hasSameEncoding = ENCODING_GROUPS.some((group) =>
      [old, next].every((type) => (group as readonly string[]).includes(type)),
    )
    return [
      'a field can change to a type with the same encoding',
      message(`${old} f = 1;`),
      message(`${next} f = 1;`),
      hasSameEncoding ? 'ok | ok' : SCALAR_KIND_CHANGED_RESULT,
    ]
  }),
)

const SCALAR_FIELD_CASES: readonly CompatibilityCase[] = SCALARS.flatMap((type): CompatibilityCase[] => [
  [
    'a scalar field cannot become a message field',
    message(`${type} f = 1;`),
    message('N f = 1; message N {}'),
    // In the other direction, the message N is removed, too.
    'FIELD_KIND_CHANGED | FIELD_KIND_CHANGED MESSAGE_REMOVED',
  ],
  [
    'a scalar field cannot become a map field',
    message(`${type} f = 1;`),
    message('map<string, string> f = 1;'),
    'FIELD_KIND_CHANGED | FIELD_KIND_CHANGED',
  ],
  ['fields can be added and removed', message(''), message(`${type} f = 1;`), 'ok | ok'],
  ['fields can be renamed', message(`${type} f = 1;`), message(`${type} g = 1;`), 'ok | ok'],
  [
    'optional fields can become repeated fields only if they are strings or bytes',
    proto2(`optional ${type} f = 1;`),
    proto2(`repeated ${type} f = 1;`),
    type === 'string' || type === 'bytes'
      ? 'ok | ok'
      : 'FIELD_NUMERIC_LABEL_CHANGED | FIELD_NUMERIC_LABEL_CHANGED',
  ],
  [
    'required fields cannot be added or removed',
    proto2(''),
    proto2(`required ${type} f = 1;`),
    'REQUIRED_FIELD_ADDED | REQUIRED_FIELD_REMOVED',
  ],
  [
    'map values follow the same rules as fields',
    message('map<string, int32> f = 1;'),
    message(`map<string, ${type}> f = 1;`),
    ENCODING_GROUPS[0].some((compatibleType) => compatibleType === type)
      ? 'ok | ok'
      : SCALAR_KIND_CHANGED_RESULT,
  ],
])

const ONEOF = 'oneof x { int32 a = 1; string b = 2; }'

const OTHER_CASES: readonly CompatibilityCase[] = [
  [
    'the package must not change',
    file('package a;'),
    file('package b;'),
    'PACKAGE_CHANGED | PACKAGE_CHANGED',
  ],
  [
    'messages can be added, not removed',
    file('message A {}'),
    file('message A {} message B {}'),
    'ok | MESSAGE_REMOVED',
  ],
  [
    'messages can be reordered',
    file('message A {} message B {}'),
    file('message B {} message A {}'),
    'ok | ok',
  ],
  ['enums can be removed', file('enum E { Z = 0; }'), file(''), 'ok | ok'],
  ['enum values can be added', file('enum E { Z = 0; }'), file('enum E { Z = 0; Y = 1; }'), 'ok | ok'],
  [
    'an enum is compatible with int32',
    message('E f = 1; enum E { Z = 0; }'),
    message('int32 f = 1;'),
    'ok | ok',
  ],
  [
    'an enum field cannot become a string field',
    message('E f = 1; enum E { Z = 0; }'),
    message('string f = 1;'),
    SCALAR_KIND_CHANGED_RESULT,
  ],
  [
    'the name of a message type must not change',
    message('A f = 1; message A {} message B {}'),
    message('B f = 1; message A {} message B {}'),
    'FIELD_NAMED_TYPE_CHANGED | FIELD_NAMED_TYPE_CHANGED',
  ],
  [
    'one field can move to a new oneof',
    message('int32 a = 1;'),
    message('oneof x { int32 a = 1; }'),
    'ok | ok',
  ],
  [
    'several fields cannot move to a oneof',
    message('int32 a = 1; string b = 2;'),
    message(ONEOF),
    'MULTIPLE_FIELDS_MOVED_TO_ONEOF | ok',
  ],
  [
    'a field cannot move to an existing oneof',
    message('oneof x { int32 a = 1; } string b = 2;'),
    message(ONEOF),
    'FIELD_MOVED_TO_EXISTING_ONEOF | ok',
  ],
  [
    'a field can be added to a oneof, but not removed',
    message('oneof x { int32 a = 1; }'),
    message(ONEOF),
    'ok | ONEOF_FIELD_REMOVED',
  ],
  ['a whole oneof can be removed', message(ONEOF), message(''), 'ok | ok'],
  ['a oneof can be renamed', message(ONEOF), message(ONEOF.replace('x', 'y')), 'ok | ok'],
  [
    'a type change inside a oneof is found',
    message(ONEOF),
    message(ONEOF.replace('int32', 'double')),
    SCALAR_KIND_CHANGED_RESULT,
  ],
  [
    'nested messages are compared',
    message('message N { int32 a = 1; }'),
    message('message N { string a = 1; }'),
    SCALAR_KIND_CHANGED_RESULT,
  ],
  [
    'recursive messages are compared',
    message('M next = 1; int32 a = 2;'),
    message('M next = 1; double a = 2;'),
    SCALAR_KIND_CHANGED_RESULT,
  ],
  [
    'the `optional` label can be added and removed in proto3',
    message('optional int32 a = 1;'),
    message('int32 a = 1;'),
    'ok | ok',
  ],
]

const ALL_CASES = [...TYPE_CHANGE_CASES, ...SCALAR_FIELD_CASES, ...OTHER_CASES]

describe('the compatibility of Protobuf schemas', () => {
  it('is tested with at least the minimum number of schema pairs', () => {
    expect(ALL_CASES.length).toBeGreaterThanOrEqual(MIN_PAIR_COUNT)
  })

  it.each(ALL_CASES)('%s: %s -> %s is %s', (_rule, old, next, expected) => {
    expect(compareBothDirections(old, next)).toBe(expected)
    expectCompatibilityLevels(protobufFormat, {
      previous: protobufFormat.parse(old, []),
      next: protobufFormat.parse(next, []),
      isBackward: expected.startsWith('ok |'),
      isForward: expected.endsWith('| ok'),
    })
  })

  it('reports the location and the reason of an incompatibility', () => {
    const [old, next] = [message('int32 a = 7;'), message('string a = 7;')].map((text) =>
      protobufFormat.parse(text, []),
    )
    if (old === undefined || next === undefined) throw new TypeError('expected two parsed schemas')
    expect(protobufFormat.findIncompatibilities(old, next)).toEqual([
      {
        type: 'FIELD_SCALAR_KIND_CHANGED',
        path: '#/M/7',
        message: 'The type of a was changed from int32 to string, which has a different encoding.',
      },
    ])
  })
})

describe('a Protobuf schema', () => {
  const address: ReferencedSchema = {
    name: 'address.proto',
    text: file(
      'package shop; import "google/protobuf/timestamp.proto"; message Address { google.protobuf.Timestamp since = 1; }',
    ),
  }

  it.each([
    ['illegal type name', 'message {'],
    ['The import address.proto has no reference.', file('import "address.proto";')],
    ['no such Type or Enum', message('Missing f = 1;')],
    ['duplicate id 1', message('int32 a = 1; int32 b = 1;')],
  ])('is rejected with the message: %s', (text, schema) => {
    expect(() => protobufFormat.parse(schema, [])).toThrow(text)
  })

  it('can use its imports and the well-known types', () => {
    const text = file(
      'import "address.proto"; import "google/protobuf/any.proto"; message M { shop.Address a = 1; google.protobuf.Any b = 2; }',
    )
    expect(protobufFormat.parse(text, [address]).file.types.map(({ name }) => name)).toEqual(['M'])
  })

  it('has the same `canonicalKey` when comments or white space change', () => {
    const [plainSchema, commentedSchema] = [
      message('int32 a = 1;'),
      message('\n  // The number.\n  int32 a = 1;\n'),
    ]
    expect(protobufFormat.parse(commentedSchema ?? '', []).canonicalKey).toBe(
      protobufFormat.parse(plainSchema ?? '', []).canonicalKey,
    )
    expect(protobufFormat.parse(message('int32 b = 1;'), []).canonicalKey).not.toBe(
      protobufFormat.parse(plainSchema ?? '', []).canonicalKey,
    )
  })

  it('can be registered and returned as a serialized descriptor', () => {
    const text = file(`package shop; import "google/protobuf/timestamp.proto";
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
    expect(parsedFromDescriptor.text).toContain('map<string, Order.Line> by_sku = 3;')
    expect(parsedFromDescriptor.text).toContain('optional string note = 4;')
    expect(protobufFormat.findIncompatibilities(parsedFromText, parsedFromDescriptor)).toEqual([])
    expect(protobufFormat.findIncompatibilities(parsedFromDescriptor, parsedFromText)).toEqual([])
    expect(parsedFromDescriptor.serialized).toBe(base64)
    expect(() => protobufFormat.parse('bm90aGluZw==', [])).toThrow('neither a .proto file')
  })
})
