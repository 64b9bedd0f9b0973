import { describe, expect, it } from 'vitest'
import { openAvroCodec } from '../../../../data/serde/avro/avro-codec.ts'
import { PRIMITIVES, type Primitive } from '../../../../data/serde/avro/avro-type.ts'
import type { JsonValue } from '../../../../data/serde/json-text/exact-json.ts'
import type { ReferencedSchema } from '../../../../data/serde/schema-source.ts'
import { expectCompatibilityLevels, MIN_PAIR_COUNT } from '../../testing/expect-levels.ts'
import { avroFormat } from './avro-format.ts'

const parse = (schema: JsonValue, references: readonly ReferencedSchema[] = []) =>
  avroFormat.parse(JSON.stringify(schema), references)

/** Returns the incompatibility types as `backward | forward`, with `ok` for a compatible direction. */
function compatibilitySummary(oldSchema: JsonValue, newSchema: JsonValue): string {
  const [parsedOld, parsedNew] = [parse(oldSchema), parse(newSchema)]
  const incompatibilityTypes = (from: typeof parsedOld, to: typeof parsedOld) =>
    [...new Set(avroFormat.findIncompatibilities(from, to).map(({ type }) => type))].sort().join(' ') || 'ok'
  return `${incompatibilityTypes(parsedOld, parsedNew)} | ${incompatibilityTypes(parsedNew, parsedOld)}`
}

type Schema = JsonValue
type CompatibilityCase = readonly [rule: string, old: Schema, next: Schema, backwardAndForward: string]

const recordSchema = (fields: Schema, overrides = {}): Schema => ({
  type: 'record',
  name: 'R',
  fields,
  ...overrides,
})
const field = (type: Schema, overrides = {}): Schema => ({ name: 'f', type, ...overrides })
const enumSchema = (symbols: readonly string[], overrides = {}): Schema => ({
  type: 'enum',
  name: 'E',
  symbols,
  ...overrides,
})
const fixedSchema = (size: number, overrides = {}): Schema => ({
  type: 'fixed',
  name: 'F',
  size,
  ...overrides,
})
const arraySchema = (items: Schema): Schema => ({ type: 'array', items })
const mapSchema = (values: Schema): Schema => ({ type: 'map', values })

/**
 * For each reader type, the other writer types that it can read. Source: "Schema Resolution" in the Avro specification.
 */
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

const PROMOTION_CASES: readonly CompatibilityCase[] = PRIMITIVES.flatMap((oldSchema) =>
  PRIMITIVES.map((newSchema): CompatibilityCase => {
    const expectedReadResult = (reader: Primitive, writer: Primitive) =>
      reader === writer || PROMOTABLE_TYPES[reader].includes(writer) ? 'ok' : 'TYPE_MISMATCH'
    return [
      'promotion of primitive types',
      oldSchema,
      newSchema,
      `${expectedReadResult(newSchema, oldSchema)} | ${expectedReadResult(oldSchema, newSchema)}`,
    ]
  }),
)

/** The promotion rules also apply to array items, map values and record fields. */
const NESTED_CASES: readonly CompatibilityCase[] = PROMOTION_CASES.flatMap(
  ([, oldSchema, newSchema, expected]): CompatibilityCase[] => [
    ['arrays match if their item types match', arraySchema(oldSchema), arraySchema(newSchema), expected],
    ['maps match if their value types match', mapSchema(oldSchema), mapSchema(newSchema), expected],
    [
      'fields with the same name match if their types match',
      recordSchema([field(oldSchema)]),
      recordSchema([field(newSchema)]),
      expected,
    ],
  ],
)

const FIELD_REMOVED_RESULT = 'ok | READER_FIELD_MISSING_DEFAULT_VALUE'
const FIELD_ADDED_RESULT = 'READER_FIELD_MISSING_DEFAULT_VALUE | ok'

const OTHER_CASES: readonly CompatibilityCase[] = [
  ...PRIMITIVES.filter((type) => type !== 'null').flatMap((type): CompatibilityCase[] => [
    ['a reader union accepts the type of each of its branches', type, ['null', type], 'ok | TYPE_MISMATCH'],
    [
      'the reader’s union must have all branches of the writer’s union',
      ['null', type],
      ['null'],
      'MISSING_UNION_BRANCH | ok',
    ],
  ]),
  [
    'a reader union accepts a type that can be promoted to one of its branches',
    'int',
    ['null', 'long'],
    'ok | TYPE_MISMATCH',
  ],
  ['the order of branches does not matter', ['null', 'int'], ['int', 'null'], 'ok | ok'],
  ['a type reads a union if it reads all branches', ['int', 'long'], 'double', 'ok | MISSING_UNION_BRANCH'],
  [
    'a type reads a union if it reads all branches',
    ['int', 'string'],
    'double',
    'TYPE_MISMATCH | MISSING_UNION_BRANCH',
  ],
  [
    'a reader field without a default must exist in the writer schema',
    recordSchema([]),
    recordSchema([field('int')]),
    FIELD_ADDED_RESULT,
  ],
  [
    'a reader field with a default can be missing from the writer schema',
    recordSchema([]),
    recordSchema([field('int', { default: 0 })]),
    'ok | ok',
  ],
  [
    'null is a valid default',
    recordSchema([]),
    recordSchema([field(['null', 'int'], { default: null })]),
    'ok | ok',
  ],
  [
    'the default of a record-typed field can contain null for a nullable field',
    recordSchema([]),
    recordSchema([
      field(
        { type: 'record', name: 'Inner', fields: [{ name: 'a', type: ['null', 'int'] }] },
        { default: { a: null } },
      ),
    ]),
    'ok | ok',
  ],
  [
    'a new nullable field must have a default',
    recordSchema([]),
    recordSchema([field(['null', 'int'])]),
    FIELD_ADDED_RESULT,
  ],
  ['the reader ignores unknown fields', recordSchema([field('int')]), recordSchema([]), FIELD_REMOVED_RESULT],
  [
    'an alias renames a field',
    recordSchema([field('int')]),
    recordSchema([{ name: 'g', type: 'int', aliases: ['f'] }]),
    `ok | READER_FIELD_MISSING_DEFAULT_VALUE`,
  ],
  [
    'a field renamed without an alias counts as a new field',
    recordSchema([field('int')]),
    recordSchema([{ name: 'g', type: 'int' }]),
    'READER_FIELD_MISSING_DEFAULT_VALUE | READER_FIELD_MISSING_DEFAULT_VALUE',
  ],
  [
    'the order of fields does not matter',
    recordSchema([field('int'), { name: 'g', type: 'int' }]),
    recordSchema([{ name: 'g', type: 'int' }, field('int')]),
    'ok | ok',
  ],
  ['documentation does not matter', recordSchema([]), recordSchema([], { doc: 'A record.' }), 'ok | ok'],
  ['names must match', recordSchema([]), recordSchema([], { name: 'S' }), 'NAME_MISMATCH | NAME_MISMATCH'],
  [
    'an alias matches the old name',
    recordSchema([]),
    recordSchema([], { name: 'S', aliases: ['R'] }),
    'ok | NAME_MISMATCH',
  ],
  ['namespaces may differ', recordSchema([]), recordSchema([], { namespace: 'shop' }), 'ok | ok'],
  ['a record is not a map', recordSchema([]), mapSchema('int'), 'TYPE_MISMATCH | TYPE_MISMATCH'],
  ['an array is not a map', arraySchema('int'), mapSchema('int'), 'TYPE_MISMATCH | TYPE_MISMATCH'],
  ['an enum is not a string', enumSchema(['A']), 'string', 'TYPE_MISMATCH | TYPE_MISMATCH'],
  ['the type `fixed` does not match `bytes`', fixedSchema(4), 'bytes', 'TYPE_MISMATCH | TYPE_MISMATCH'],
  [
    'the reader’s enum must have all symbols of the writer’s enum',
    enumSchema(['A', 'B']),
    enumSchema(['A']),
    'MISSING_ENUM_SYMBOLS | ok',
  ],
  ['symbols can be added', enumSchema(['A']), enumSchema(['A', 'B']), 'ok | MISSING_ENUM_SYMBOLS'],
  ['the order of symbols does not matter', enumSchema(['A', 'B']), enumSchema(['B', 'A']), 'ok | ok'],
  [
    'the enum default replaces symbols that the reader does not know',
    enumSchema(['A', 'B'], { default: 'A' }),
    enumSchema(['A'], { default: 'A' }),
    'ok | ok',
  ],
  [
    'the sizes of `fixed` types must match',
    fixedSchema(4),
    fixedSchema(8),
    'FIXED_SIZE_MISMATCH | FIXED_SIZE_MISMATCH',
  ],
  ['logical types do not matter', 'long', { type: 'long', logicalType: 'timestamp-millis' }, 'ok | ok'],
  ['names must match', fixedSchema(4), fixedSchema(4, { name: 'G' }), 'NAME_MISMATCH | NAME_MISMATCH'],
  ['names must match', enumSchema(['A']), enumSchema(['A'], { name: 'G' }), 'NAME_MISMATCH | NAME_MISMATCH'],
  [
    'all differences are found',
    recordSchema([field('int')]),
    recordSchema([field('string'), { name: 'g', type: 'int' }]),
    'READER_FIELD_MISSING_DEFAULT_VALUE TYPE_MISMATCH | TYPE_MISMATCH',
  ],
  [
    'recursive types are compared once',
    recordSchema([field(['null', 'R'], { default: null })]),
    recordSchema([field(['null', 'R'], { default: null }), { name: 'g', type: 'int' }]),
    // The nested record repeats the same pair of types, so its differences are not reported again.
    'READER_FIELD_MISSING_DEFAULT_VALUE | ok',
  ],
]

const ALL_CASES = [...PROMOTION_CASES, ...NESTED_CASES, ...OTHER_CASES]

describe('the compatibility of Avro schemas', () => {
  it('is tested with at least `MIN_PAIR_COUNT` schema pairs', () => {
    expect(ALL_CASES.length).toBeGreaterThanOrEqual(MIN_PAIR_COUNT)
  })

  it.each(ALL_CASES)('%s: %j -> %j is %s', (_rule, oldSchema, newSchema, expected) => {
    expect(compatibilitySummary(oldSchema, newSchema)).toBe(expected)
    expectCompatibilityLevels(avroFormat, {
      previous: parse(oldSchema),
      next: parse(newSchema),
      isBackward: expected.startsWith('ok |'),
      isForward: expected.endsWith('| ok'),
    })
  })

  it('reports the path and the reason of an incompatibility', () => {
    const oldSchema = recordSchema([field(recordSchema([], { name: 'Inner' }))])
    const newSchema = recordSchema([field(recordSchema([{ name: 'zip', type: 'int' }], { name: 'Inner' }))])
    expect(avroFormat.findIncompatibilities(parse(oldSchema), parse(newSchema))).toEqual([
      {
        type: 'READER_FIELD_MISSING_DEFAULT_VALUE',
        path: '/fields/0/type/fields/0',
        message: 'The field zip has no default value, and it is missing from the writer schema.',
      },
    ])
  })

  it('compares schemas quickly even if the same named types are referenced many times', () => {
    const typeNames = Array.from({ length: 60 }, (_, level) => `L${level}`)
    const schema = typeNames.reduce<Schema>((inner, name, level) => {
      const newSchema = level === 0 ? 'int' : `L${level - 1}`
      return recordSchema(
        [
          { name: 'a', type: inner },
          { name: 'b', type: newSchema },
        ],
        { name },
      )
    }, 'int')
    expect(compatibilitySummary(schema, schema)).toBe('ok | ok')
  })
})

describe('an Avro schema', () => {
  it.each<[string, Schema]>([
    ['The type Missing is not defined.', 'Missing'],
    ['The type is missing.', { name: 'x' }],
    ['/fields/0: Field f needs a type.', recordSchema([{ name: 'f' }])],
    ['/fields/1: Record R has the field f twice.', recordSchema([field('int'), field('int')])],
    ['A union cannot contain a union.', [['int'], 'null']],
    ['The union contains the type int twice.', ['int', 'int']],
    ['The type R is defined twice.', recordSchema([field(recordSchema([]))])],
    ['"a b" is not a valid symbol.', enumSchema(['a b'])],
    ['The default "C" is not a symbol of E.', enumSchema(['A'], { default: 'C' })],
    ['Fixed F needs a size in bytes.', fixedSchema(-1)],
    ['int is the name of a primitive type.', recordSchema([], { name: 'int' })],
  ])('is rejected with the message: %s', (message, schema) => {
    expect(() => parse(schema)).toThrow(message)
  })

  it('has the same `canonicalKey` if only white space changes, but not if a digit of a number changes', () => {
    const schemaText = (defaultValue: string, space = '') =>
      `{"type":"record",${space}"name":"R","fields":[{"name":"f","type":"long","default":${defaultValue}}]}`
    const original = avroFormat.parse(schemaText('9223372036854775807'), [])
    expect(original.text).toContain('9223372036854775807')
    expect(avroFormat.parse(schemaText('9223372036854775807', '\n  '), []).canonicalKey).toBe(
      original.canonicalKey,
    )
    expect(avroFormat.parse(schemaText('9223372036854775806'), []).normalizedKey).not.toBe(
      original.normalizedKey,
    )
  })

  it('has the same `canonicalKey` as the text that a library prints, and another one after each real change', () => {
    const keyOf = (text: string) => avroFormat.parse(text, []).canonicalKey
    const file =
      '{"namespace":"ex","fields":[{"type":{"type":"string"},"name":"a","order":"ascending"},{"name":"e","type":{"name":"E","aliases":["D"],"type":"enum","symbols":["A","B"]}},{"name":"f","type":{"items":["null","E"],"type":"array"}}],"doc":"é","type":"record","name":"U"}'
    const printed =
      '{"type":"record","name":"ex.U","doc":"\\u00e9","fields":[{"name":"a","type":"string"},{"name":"e","type":{"type":"enum","name":"E","namespace":"ex","symbols":["A","B"],"aliases":["ex.D"]}},{"name":"f","type":{"type":"array","items":["null","ex.E"]}}]}'
    expect(keyOf(printed)).toBe(keyOf(file))
    const changes = [
      ['"ex"', '"other"'],
      ['é', 'e'],
      ['ascending', 'ignore'],
      ['"A","B"', '"B","A"'],
      ['"null","E"', '"E","null"'],
      ['"D"', '"other.D"'],
      ['"string"', '"string","logicalType":"uuid"'],
      ['"name":"a"', '"name":"a","namespace":"x"'],
      ['"name":"a"', '"name":"a","default":""'],
    ] as const
    const texts = [file, ...changes.map(([from, to]) => file.replace(from, to))]
    expect(new Set(texts.map(keyOf)).size).toBe(texts.length)
  })

  it('can use types that its referenced schemas define', () => {
    const references = [
      { name: 'shop.Address', text: JSON.stringify(recordSchema([], { name: 'shop.Address' })) },
    ]
    expect(() => parse(recordSchema([field('shop.Address')]), references)).not.toThrow()
    expect(() => parse(recordSchema([field('shop.Address')]))).toThrow(
      'The type shop.Address is not defined.',
    )
  })
})

it('accepts a default that does not fit its type, and reads the records of such a schema', () => {
  const text = JSON.stringify(recordSchema([field('string', { default: null })]))
  const schema = avroFormat.parse(text, [])
  expect(schema.flaws).toEqual(['The default of f is null, but the type is string.'])
  expect(
    avroFormat.findIncompatibilities(avroFormat.parse(JSON.stringify(recordSchema([])), []), schema),
  ).toEqual([])
  const codec = openAvroCodec({ text, references: [] })
  expect(codec.decode(Buffer.from('\x02a'))).toBe('{"f":"a"}')
  expect(codec.describeText().definitions?.['R']?.required).toEqual(['f'])
  expect(() => codec.encode('{}')).toThrow('f')
})
