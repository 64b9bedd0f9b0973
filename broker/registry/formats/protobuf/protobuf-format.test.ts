import { describe, expect, it } from 'vitest'
import type { ReferencedSchema } from '../../../serde/schema-source.ts'
import { expectLevels, MIN_PAIR_COUNT } from '../../testing/expect-levels.ts'
import { protobufFormat } from './protobuf-format.ts'

const file = (body: string, header = 'syntax = "proto3";') => `${header}\n${body}`
const message = (fields: string) => file(`message M { ${fields} }`)
const proto2 = (fields: string) => file(`message M { ${fields} }`, 'syntax = "proto2";')

function verdict(old: string, next: string): string {
  const [before, after] = [protobufFormat.parse(old, []), protobufFormat.parse(next, [])]
  const kinds = (from: typeof before, to: typeof before) =>
    [...new Set(protobufFormat.findIncompatibilities(from, to).map(({ type }) => type))].sort().join(' ') ||
    'ok'
  return `${kinds(before, after)} | ${kinds(after, before)}`
}

type Pair = readonly [rule: string, old: string, next: string, backwardAndForward: string]

/** "Updating a Message Type" in the Protocol Buffers documentation: types with the same encoding. */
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

const KIND_CHANGED = 'FIELD_SCALAR_KIND_CHANGED | FIELD_SCALAR_KIND_CHANGED'

const TYPE_CHANGES: readonly Pair[] = SCALARS.flatMap((old) =>
  SCALARS.map((next): Pair => {
    const isSame = ENCODING_GROUPS.some((group) =>
      [old, next].every((type) => (group as readonly string[]).includes(type)),
    )
    return [
      'a field can change to a type with the same encoding',
      message(`${old} f = 1;`),
      message(`${next} f = 1;`),
      isSame ? 'ok | ok' : KIND_CHANGED,
    ]
  }),
)

const KINDS: readonly Pair[] = SCALARS.flatMap((type): Pair[] => [
  [
    'a scalar is not a message',
    message(`${type} f = 1;`),
    message('N f = 1; message N {}'),
    // In the other direction, the message N is removed, too.
    'FIELD_KIND_CHANGED | FIELD_KIND_CHANGED MESSAGE_REMOVED',
  ],
  [
    'a scalar is not a map',
    message(`${type} f = 1;`),
    message('map<string, string> f = 1;'),
    'FIELD_KIND_CHANGED | FIELD_KIND_CHANGED',
  ],
  ['fields can be added and removed', message(''), message(`${type} f = 1;`), 'ok | ok'],
  ['fields can be renamed', message(`${type} f = 1;`), message(`${type} g = 1;`), 'ok | ok'],
  [
    'optional fields can become lists only if they are strings or bytes',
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
    ENCODING_GROUPS[0].some((other) => other === type) ? 'ok | ok' : KIND_CHANGED,
  ],
])

const ONEOF = 'oneof x { int32 a = 1; string b = 2; }'

const OTHER_PAIRS: readonly Pair[] = [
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
  ['messages can be moved', file('message A {} message B {}'), file('message B {} message A {}'), 'ok | ok'],
  ['enums can be removed', file('enum E { Z = 0; }'), file(''), 'ok | ok'],
  ['enum values can be added', file('enum E { Z = 0; }'), file('enum E { Z = 0; Y = 1; }'), 'ok | ok'],
  [
    'an enum is compatible with int32',
    message('E f = 1; enum E { Z = 0; }'),
    message('int32 f = 1;'),
    'ok | ok',
  ],
  ['an enum is not a string', message('E f = 1; enum E { Z = 0; }'), message('string f = 1;'), KIND_CHANGED],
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
    'a oneof can get a new field',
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
    KIND_CHANGED,
  ],
  [
    'nested messages are compared',
    message('message N { int32 a = 1; }'),
    message('message N { string a = 1; }'),
    KIND_CHANGED,
  ],
  [
    'recursive messages are compared',
    message('M next = 1; int32 a = 2;'),
    message('M next = 1; double a = 2;'),
    KIND_CHANGED,
  ],
  [
    'an optional field has the same encoding',
    message('optional int32 a = 1;'),
    message('int32 a = 1;'),
    'ok | ok',
  ],
]

const PAIRS = [...TYPE_CHANGES, ...KINDS, ...OTHER_PAIRS]

describe('the compatibility of Protobuf schemas', () => {
  it('is tested with enough pairs', () => {
    expect(PAIRS.length).toBeGreaterThanOrEqual(MIN_PAIR_COUNT)
  })

  it.each(PAIRS)('%s: %s -> %s is %s', (_rule, old, next, expected) => {
    expect(verdict(old, next)).toBe(expected)
    expectLevels(protobufFormat, {
      previous: protobufFormat.parse(old, []),
      next: protobufFormat.parse(next, []),
      isBackward: expected.startsWith('ok |'),
      isForward: expected.endsWith('| ok'),
    })
  })

  it('reports the location and the reason', () => {
    const [old, next] = [message('int32 a = 7;'), message('string a = 7;')].map((text) =>
      protobufFormat.parse(text, []),
    )
    if (old === undefined || next === undefined) throw new TypeError('both schemas are parsed')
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

  it('keeps its identity when comments or white space change', () => {
    const [first, second] = [message('int32 a = 1;'), message('\n  // The number.\n  int32 a = 1;\n')]
    expect(protobufFormat.parse(second ?? '', []).identity).toBe(
      protobufFormat.parse(first ?? '', []).identity,
    )
    expect(protobufFormat.parse(message('int32 b = 1;'), []).identity).not.toBe(
      protobufFormat.parse(first ?? '', []).identity,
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
    const written = protobufFormat.parse(text, [])
    const base64 = written.serialized
    const read = protobufFormat.parse(base64, [])
    expect(read.text).toContain('map<string, Order.Line> by_sku = 3;')
    expect(read.text).toContain('optional string note = 4;')
    expect(protobufFormat.findIncompatibilities(written, read)).toEqual([])
    expect(protobufFormat.findIncompatibilities(read, written)).toEqual([])
    expect(read.serialized).toBe(base64)
    expect(() => protobufFormat.parse('bm90aGluZw==', [])).toThrow('neither a .proto file')
  })
})
