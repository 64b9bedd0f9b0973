import { describe, expect, it } from 'vitest'
import { PRIMITIVES, type Primitive } from '../../../serde/avro/avro-type.ts'
import type { JsonValue } from '../../../serde/exact-json.ts'
import type { ReferencedSchema } from '../../../serde/schema-source.ts'
import { expectLevels, MIN_PAIR_COUNT } from '../../testing/expect-levels.ts'
import { avroFormat } from './avro-format.ts'

const parse = (schema: JsonValue, references: readonly ReferencedSchema[] = []) =>
  avroFormat.parse(JSON.stringify(schema), references)

/** Returns the incompatibility types as `backward | forward`, with `ok` for a compatible direction. */
function verdict(old: JsonValue, next: JsonValue): string {
  const [before, after] = [parse(old), parse(next)]
  const kinds = (from: typeof before, to: typeof before) =>
    [...new Set(avroFormat.findIncompatibilities(from, to).map(({ type }) => type))].sort().join(' ') || 'ok'
  return `${kinds(before, after)} | ${kinds(after, before)}`
}

type Schema = JsonValue
type Pair = readonly [rule: string, old: Schema, next: Schema, backwardAndForward: string]

const record = (fields: Schema, more = {}): Schema => ({ type: 'record', name: 'R', fields, ...more })
const field = (type: Schema, more = {}): Schema => ({ name: 'f', type, ...more })
const enumOf = (symbols: readonly string[], more = {}): Schema => ({
  type: 'enum',
  name: 'E',
  symbols,
  ...more,
})
const fixed = (size: number, more = {}): Schema => ({ type: 'fixed', name: 'F', size, ...more })
const array = (items: Schema): Schema => ({ type: 'array', items })
const map = (values: Schema): Schema => ({ type: 'map', values })

/** "Schema Resolution" of the Avro specification: the types that a reader's type accepts besides itself. */
const PROMOTABLE_TYPES: Readonly<Record<Primitive, readonly Primitive[]>> = {
  null: [],
  boolean: [],
  int: [],
  long: ['int'],
  float: ['int', 'long'],
  double: ['int', 'long', 'float'],
  bytes: ['string'],
  string: ['bytes'],
}

const PROMOTIONS: readonly Pair[] = PRIMITIVES.flatMap((old) =>
  PRIMITIVES.map((next): Pair => {
    const reads = (reader: Primitive, writer: Primitive) =>
      reader === writer || PROMOTABLE_TYPES[reader].includes(writer) ? 'ok' : 'TYPE_MISMATCH'
    return ['promotion of primitive types', old, next, `${reads(next, old)} | ${reads(old, next)}`]
  }),
)

/** The same rules hold for the type of every item, value and field. */
const NESTED_PAIRS: readonly Pair[] = PROMOTIONS.flatMap(([, old, next, expected]): Pair[] => [
  ['arrays match if their item types match', array(old), array(next), expected],
  ['maps match if their value types match', map(old), map(next), expected],
  [
    'fields with the same name match if their types match',
    record([field(old)]),
    record([field(next)]),
    expected,
  ],
])

const REMOVED = 'ok | READER_FIELD_MISSING_DEFAULT_VALUE'
const ADDED = 'READER_FIELD_MISSING_DEFAULT_VALUE | ok'

const OTHER_PAIRS: readonly Pair[] = [
  ...PRIMITIVES.filter((type) => type !== 'null').flatMap((type): Pair[] => [
    ['a union reads the types of its branches', type, ['null', type], 'ok | TYPE_MISMATCH'],
    ['a union must have all branches of the writer', ['null', type], ['null'], 'MISSING_UNION_BRANCH | ok'],
  ]),
  ['a union reads a promoted type', 'int', ['null', 'long'], 'ok | TYPE_MISMATCH'],
  ['the order of branches does not matter', ['null', 'int'], ['int', 'null'], 'ok | ok'],
  ['a type reads a union if it reads all branches', ['int', 'long'], 'double', 'ok | MISSING_UNION_BRANCH'],
  [
    'a type reads a union if it reads all branches',
    ['int', 'string'],
    'double',
    'TYPE_MISMATCH | MISSING_UNION_BRANCH',
  ],
  ['a field without a default must be in the data', record([]), record([field('int')]), ADDED],
  [
    'a field with a default can be missing from the data',
    record([]),
    record([field('int', { default: 0 })]),
    'ok | ok',
  ],
  ['null is a valid default', record([]), record([field(['null', 'int'], { default: null })]), 'ok | ok'],
  ['a nullable field needs a default, too', record([]), record([field(['null', 'int'])]), ADDED],
  ['the reader ignores unknown fields', record([field('int')]), record([]), REMOVED],
  [
    'an alias renames a field',
    record([field('int')]),
    record([{ name: 'g', type: 'int', aliases: ['f'] }]),
    `ok | READER_FIELD_MISSING_DEFAULT_VALUE`,
  ],
  [
    'a field renamed without an alias counts as a new field',
    record([field('int')]),
    record([{ name: 'g', type: 'int' }]),
    'READER_FIELD_MISSING_DEFAULT_VALUE | READER_FIELD_MISSING_DEFAULT_VALUE',
  ],
  [
    'the order of fields does not matter',
    record([field('int'), { name: 'g', type: 'int' }]),
    record([{ name: 'g', type: 'int' }, field('int')]),
    'ok | ok',
  ],
  ['documentation does not matter', record([]), record([], { doc: 'A record.' }), 'ok | ok'],
  ['names must match', record([]), record([], { name: 'S' }), 'NAME_MISMATCH | NAME_MISMATCH'],
  [
    'an alias matches the old name',
    record([]),
    record([], { name: 'S', aliases: ['R'] }),
    'ok | NAME_MISMATCH',
  ],
  ['namespaces may differ', record([]), record([], { namespace: 'shop' }), 'ok | ok'],
  ['a record is not a map', record([]), map('int'), 'TYPE_MISMATCH | TYPE_MISMATCH'],
  ['an array is not a map', array('int'), map('int'), 'TYPE_MISMATCH | TYPE_MISMATCH'],
  ['an enum is not a string', enumOf(['A']), 'string', 'TYPE_MISMATCH | TYPE_MISMATCH'],
  ['a fixed is not bytes', fixed(4), 'bytes', 'TYPE_MISMATCH | TYPE_MISMATCH'],
  ['the reader needs all symbols', enumOf(['A', 'B']), enumOf(['A']), 'MISSING_ENUM_SYMBOLS | ok'],
  ['symbols can be added', enumOf(['A']), enumOf(['A', 'B']), 'ok | MISSING_ENUM_SYMBOLS'],
  ['the order of symbols does not matter', enumOf(['A', 'B']), enumOf(['B', 'A']), 'ok | ok'],
  [
    'the default replaces unknown symbols',
    enumOf(['A', 'B'], { default: 'A' }),
    enumOf(['A'], { default: 'A' }),
    'ok | ok',
  ],
  ['sizes must match', fixed(4), fixed(8), 'FIXED_SIZE_MISMATCH | FIXED_SIZE_MISMATCH'],
  ['logical types do not matter', 'long', { type: 'long', logicalType: 'timestamp-millis' }, 'ok | ok'],
  ['names must match', fixed(4), fixed(4, { name: 'G' }), 'NAME_MISMATCH | NAME_MISMATCH'],
  ['names must match', enumOf(['A']), enumOf(['A'], { name: 'G' }), 'NAME_MISMATCH | NAME_MISMATCH'],
  [
    'all differences are found',
    record([field('int')]),
    record([field('string'), { name: 'g', type: 'int' }]),
    'READER_FIELD_MISSING_DEFAULT_VALUE TYPE_MISMATCH | TYPE_MISMATCH',
  ],
  [
    'recursive types are compared once',
    record([field(['null', 'R'], { default: null })]),
    record([field(['null', 'R'], { default: null }), { name: 'g', type: 'int' }]),
    // The nested record repeats the same pair of types, so its differences are not reported again.
    'READER_FIELD_MISSING_DEFAULT_VALUE | ok',
  ],
]

const PAIRS = [...PROMOTIONS, ...NESTED_PAIRS, ...OTHER_PAIRS]

describe('the compatibility of Avro schemas', () => {
  it('is tested with enough pairs', () => {
    expect(PAIRS.length).toBeGreaterThanOrEqual(MIN_PAIR_COUNT)
  })

  it.each(PAIRS)('%s: %j -> %j is %s', (_rule, old, next, expected) => {
    expect(verdict(old, next)).toBe(expected)
    expectLevels(avroFormat, {
      previous: parse(old),
      next: parse(next),
      isBackward: expected.startsWith('ok |'),
      isForward: expected.endsWith('| ok'),
    })
  })

  it('reports the location and the reason', () => {
    const old = record([field(record([], { name: 'Inner' }))])
    const next = record([field(record([{ name: 'zip', type: 'int' }], { name: 'Inner' }))])
    expect(avroFormat.findIncompatibilities(parse(old), parse(next))).toEqual([
      {
        type: 'READER_FIELD_MISSING_DEFAULT_VALUE',
        path: '/fields/0/type/fields/0',
        message: 'The field zip has no default, and the data does not contain it.',
      },
    ])
  })

  it('quickly compares schemas in which types occur many times', () => {
    const levels = Array.from({ length: 60 }, (_, level) => `L${level}`)
    const schema = levels.reduce<Schema>((inner, name, level) => {
      const next = level === 0 ? 'int' : `L${level - 1}`
      return record(
        [
          { name: 'a', type: inner },
          { name: 'b', type: next },
        ],
        { name },
      )
    }, 'int')
    expect(verdict(schema, schema)).toBe('ok | ok')
  })
})

describe('an Avro schema', () => {
  it.each<[string, Schema]>([
    ['The type Missing is not defined.', 'Missing'],
    ['The type is missing.', { name: 'x' }],
    ['/fields/0: Field f needs a type.', record([{ name: 'f' }])],
    ['/fields/0/default: The default is "x", but the type is int.', record([field('int', { default: 'x' })])],
    ['/fields/1: Record R has the field f twice.', record([field('int'), field('int')])],
    ['A union cannot contain a union.', [['int'], 'null']],
    ['The union has int twice.', ['int', 'int']],
    ['The type R is defined twice.', record([field(record([]))])],
    ['"a b" is not a valid symbol.', enumOf(['a b'])],
    ['The default "C" is not a symbol of E.', enumOf(['A'], { default: 'C' })],
    ['Fixed F needs a size in bytes.', fixed(-1)],
    ['int is the name of a primitive type.', record([], { name: 'int' })],
  ])('is rejected with the message: %s', (message, schema) => {
    expect(() => parse(schema)).toThrow(message)
  })

  it('keeps its identity if only white space changes, but not if a digit of a number changes', () => {
    const text = (value: string, space = '') =>
      `{"type":"record",${space}"name":"R","fields":[{"name":"f","type":"long","default":${value}}]}`
    const first = avroFormat.parse(text('9223372036854775807'), [])
    expect(first.text).toContain('9223372036854775807')
    expect(avroFormat.parse(text('9223372036854775807', '\n  '), []).identity).toBe(first.identity)
    expect(avroFormat.parse(text('9223372036854775806'), []).normalizedIdentity).not.toBe(
      first.normalizedIdentity,
    )
  })

  it('can use the types of its references', () => {
    const references = [{ name: 'shop.Address', text: JSON.stringify(record([], { name: 'shop.Address' })) }]
    expect(() => parse(record([field('shop.Address')]), references)).not.toThrow()
    expect(() => parse(record([field('shop.Address')]))).toThrow('The type shop.Address is not defined.')
  })
})
