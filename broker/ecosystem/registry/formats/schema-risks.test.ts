import { describe, expect, it } from 'vitest'
import { schemaFormats } from './schema-formats.ts'

/** The old schema, the new schema, and a part of the only warning. Without it, the change is safe. */
type RiskCase = readonly [previous: unknown, next: unknown, warning?: string]

const decimal = (precision: number, scale: number) => ({
  type: 'bytes',
  logicalType: 'decimal',
  precision,
  scale,
})
const time = (logicalType: string) => ({ type: 'long', logicalType })
const record = (type: unknown) => ({ type: 'record', name: 'R', fields: [{ name: 'f', type }] })

const fields = (names: string[], type: unknown = ['null', 'float']) => ({
  ...record('int'),
  fields: names.map((name) => ({ name, type, default: null })),
})

const AVRO_CASES: readonly RiskCase[] = [
  [fields([]), fields(['x'], ['float', 'null']), 'Put null first'],
  [fields([]), fields(['x'])],
  [fields(['a', 'b']), fields(['a', 'x', 'y']), 'x stands in place of b'],
  [fields(['a', 'b', 'c', 'd']), fields(['x', 'y'])],
  [fields(['a_b', 'b', 'c', 'd']), fields(['aB', 'y']), 'aB stands in place of a_b'],
  [decimal(9, 2), decimal(9, 4), 'misread as decimal(9, 4)'],
  [decimal(9, 2), decimal(5, 2), 'misread as decimal(5, 2)'],
  [decimal(9, 2), decimal(12, 2)],
  [['null', record(['R', decimal(9, 2)])], ['null', record(['R', decimal(9, 4)])], 'The field f'],
  [time('timestamp-millis'), time('timestamp-micros'), 'misread as timestamp-micros'],
  [time('timestamp-millis'), 'long', 'misread as long'],
  [time('timestamp-millis'), ['null', time('timestamp-millis')]],
  [record('int'), [record('string'), { ...record('int'), namespace: 'b' }], 'union branch R'],
  ['int', ['null', 'long']],
]

const proto = (field: string, syntax = 3) => `syntax = "proto${syntax}"; message M { ${field} f = 1; }`
const states = (number: number) => `enum S { A = 0; B = ${number}; }`

const PROTOBUF_CASES: readonly RiskCase[] = [
  ...['int32', 'string', 'M'].map(
    (type): RiskCase => [proto(`repeated ${type}`), proto(type), 'lose values'],
  ),
  [proto('optional string', 2), proto('required string', 2), 'can lack it'],
  [proto('int64'), proto('int32'), 'read as int32'],
  [proto('map<int64, M>'), proto('map<int32, M>'), 'read as int32'],
  [proto('int32'), proto('repeated int64')],
  [states(1), states(2), 'A value of the enum S is written as B and read as the unknown number 1'],
  [`message M { ${states(1)} }`, `message M { ${states(2)} }`, 'A value of the enum S'],
  [proto('S') + states(1), proto('S') + states(2), 'The field f is written as B'],
  [states(1), 'enum S { A = 0; RENAMED = 1; C = 2; }'],
]

const [TEXT, NULL] = [{ type: 'string' }, { type: 'null' }]
const object = (keywords = {}) => ({ type: 'object', ...keywords })
const event = (kind: string) => object({ properties: { kind: { const: kind } }, required: ['kind'] })
const list = (item: unknown) => ({
  type: 'array',
  contains: { $ref: '#/definitions/i' },
  definitions: { i: item },
})
const pattern = (schema: unknown) => object({ patternProperties: { '^x': schema } })
const CLOSED = object({ additionalProperties: false })
const WITH_DEFAULT = { ...CLOSED, properties: { id: { ...TEXT, default: '' } } }

const JSON_CASES: readonly RiskCase[] = [
  [CLOSED, WITH_DEFAULT],
  [CLOSED, { ...WITH_DEFAULT, required: ['id'] }, 'fill in its default'],
  [WITH_DEFAULT, { ...WITH_DEFAULT, required: ['id'] }, 'fill in its default'],
  [object(), object({ required: ['id'] }), 'property id'],
  [object(), object({ required: ['id'], properties: { id: {} } }), 'property id'],
  [pattern(TEXT), pattern(NULL), '^x'],
  [object(), pattern(TEXT), '^x'],
  [pattern(TEXT), object()],
  [object(), object({ propertyNames: { maxLength: 2 } }), '/propertyNames'],
  [object(), object({ dependentRequired: { a: ['b'] } }), '/dependentRequired'],
  [object({ if: event('a'), else: false }), object({ if: event('b'), else: false }), '/if'],
  [list(TEXT), list(NULL), '/contains'],
  [list(TEXT), list({ ...TEXT, description: 'A name' })],
  [{ oneOf: [NULL, TEXT] }, { oneOf: [{ ...TEXT, format: 'date' }, NULL] }, '/oneOf/0/format'],
  [
    { ...TEXT, format: 'date' },
    { type: ['null', 'string'], format: 'date' },
  ],
  [{ ...TEXT, format: 'date' }, TEXT],
  [{ oneOf: [event('a')] }, { oneOf: [event('a'), object()] }, 'overlap'],
  [{ oneOf: [event('a')] }, { oneOf: [NULL, event('b'), event('a')] }],
  [{ type: 'integer', format: 'int64' }, TEXT, '/type'],
  [
    { type: 'integer', format: 'int64' },
    { type: 'number', format: 'int64' },
  ],
  [pattern(TEXT), { ...pattern(TEXT), properties: { id: TEXT } }, 'restricts id'],
  [object({ oneOf: [event('a')] }), object({ oneOf: [event('a'), event('a')] }), 'overlap'],
  [{ minLength: 1 }, { ...TEXT, minLength: 1 }, '/type'],
]

describe.each([
  ['AVRO', AVRO_CASES],
  ['PROTOBUF', PROTOBUF_CASES],
  ['JSON', JSON_CASES],
] as const)('the risks of %s', (type, cases) => {
  const format = schemaFormats[type]
  const parse = (schema: unknown) =>
    format.parse(type === 'PROTOBUF' ? String(schema) : JSON.stringify(schema), [])

  it.each(cases.map(([previous, next, warning]) => [previous, next, warning] as const))(
    'accepts %j to %j, with the warning %s',
    (previous, next, warning) => {
      expect(format.findIncompatibilities(parse(previous), parse(next))).toEqual([])
      expect(format.findRisks(parse(previous), parse(next)).map(({ message }) => message)).toEqual(
        warning === undefined ? [] : [expect.stringContaining(warning)],
      )
      expect(format.findRisks(parse(next), parse(next))).toEqual([])
    },
  )
})

it.each(['N', 'map<string, N>'])(
  'refuses a breaking change in the imported message of a field of the type %s',
  (fieldType) => {
    const format = schemaFormats.PROTOBUF
    const parse = (type: string) =>
      format.parse(`syntax = "proto3"; import "n.proto"; message O { ${fieldType} n = 1; }`, [
        { name: 'n.proto', text: `${proto(type)} message N { N n = 1; M m = 2; }` },
      ])
    expect(format.findIncompatibilities(parse('int32'), parse('string'))).toMatchObject([
      { type: 'FIELD_SCALAR_KIND_CHANGED' },
    ])
    expect(format.findIncompatibilities(parse('int64'), parse('int32'))).toEqual([])
    expect(format.findRisks(parse('int64'), parse('int32'))).toHaveLength(1)
    expect(format.findRisks(parse('int32'), parse('int64'))).toEqual([])
  },
)
