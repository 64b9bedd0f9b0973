import { expect, it } from 'vitest'
import { schemaFormats } from '#broker/ecosystem/registry/index'
import { checkCompatibilityLevels } from './check-draft.ts'

function compare(type: 'AVRO' | 'JSON' | 'PROTOBUF', previous: unknown, next: unknown) {
  const resolve = (schema: unknown) => {
    const text = type === 'PROTOBUF' ? String(schema) : JSON.stringify(schema)
    return { type, text, references: [], parsed: schemaFormats[type].parse(text, []) }
  }
  return checkCompatibilityLevels(resolve(next), [{ ...resolve(previous), version: 1 }])
}

function check(...change: Parameters<typeof compare>) {
  const { levels } = compare(...change)
  return (name: string) => levels.find(({ level }) => level === name)?.problems
}

it('suggests the alias for a renamed Avro field', () => {
  const user = (name: string) => ({ type: 'record', name: 'U', fields: [{ name, type: 'int', default: 0 }] })
  expect(compare('AVRO', user('user_id'), user('userId')).harms).toMatchObject([
    { remedy: 'Add "user_id" to the aliases of userId' },
  ])
})

it('names a leftover keyword of another JSON type, and not that type', () => {
  const [previous, next] = ['string', 'integer'].map((type) => ({ type, minLength: 1 }))
  expect(check('JSON', previous, next)('BACKWARD')).toMatchObject([
    {
      message:
        'The type is string in the old schema and integer with the keyword minLength in the new schema.',
    },
  ])
})

it('names the field inside an optional Avro record, with its fix', () => {
  const order = (...names: string[]) => {
    const address = { type: 'record', name: 'A', fields: names.map((name) => ({ name, type: 'string' })) }
    return { type: 'record', name: 'O', fields: [{ name: 'addr', type: ['null', address] }] }
  }
  expect(check('AVRO', order('city'), order('city', 'zip'))('BACKWARD')).toMatchObject([
    { path: '/fields/0/type/1/fields/1', position: { line: 1 }, fix: { label: 'Add a default to zip' } },
  ])
  expect(check('AVRO', order('city', 'zip'), order('city'))('FORWARD')).toMatchObject([
    { fix: { label: 'Keep the field zip' } },
  ])
})

it.each([
  (keywords: object) => ({ anyOf: [{ type: 'null' }, { type: 'object', ...keywords }] }),
  (keywords: object) => ({ type: ['null', 'object'], ...keywords }),
])('names the property inside an optional JSON object, form %#', (optional) => {
  const order = (type: string) =>
    optional({ properties: { addr: optional({ properties: { zip: { type }, next: { $ref: '#' } } }) } })
  expect(check('JSON', order('string'), order('number'))('BACKWARD')).toMatchObject([
    { kind: 'TYPE_CHANGED', path: expect.stringMatching(/zip$/) },
  ])
})

const closed = (properties: object) => ({ type: 'object', properties, additionalProperties: false })
const fixed = (size: number) => ({ type: 'fixed', name: 'F', size })

it.each([
  ['JSON', closed({ id: {} }), closed({}), 'id is only in the WRITER schema, and the READER schema does not'],
  [
    'JSON',
    { maxLength: 9 },
    { maxLength: 5 },
    'maxLength is 9 in the WRITER schema and 5 in the READER schema',
  ],
  ['JSON', { enum: [1, 2] }, { enum: [1] }, 'The READER schema does not allow 2'],
  ['AVRO', fixed(2), fixed(4), 'F is 2 in the WRITER schema and 4 in the READER schema'],
  ['PROTOBUF', 'message A {} message B {}', 'message A {}', 'B is only in the WRITER schema'],
] as const)('says which schema is the new one in both directions: %s %j', (type, writer, reader, text) => {
  expect(check(type, writer, reader)('BACKWARD')?.[0]?.message).toContain(
    text.replace('WRITER', 'old').replace('READER', 'new'),
  )
  expect(check(type, reader, writer)('FORWARD')?.[0]?.message).toContain(
    text.replace('WRITER', 'new').replace('READER', 'old'),
  )
})

it.each([
  [{ type: 'string', enum: ['A'] }, true],
  [{ type: ['string', 'null'], enum: ['A', 'B'] }, true],
  [{ type: 'string', enum: ['B'] }, false],
  [{ type: 'integer', enum: ['A'] }, false],
  [{ type: 'string', enum: ['A'], minLength: 2 }, false],
])('refuses %j for an enum without a type, and says whether the data stays valid', (next, staysValid) => {
  const problems = check('JSON', { enum: ['A'] }, next)('BACKWARD')
  expect(problems?.map(({ message }) => message.includes('stays valid'))).toEqual([staysValid])
})

it.each([
  [['string note = 2;', 'reserved 2;', 'string coupon = 2;'], 1],
  [['reserved 2 to max;', '', 'string coupon = 7;'], 1],
  [['enum E { A = 0; reserved 1; }', 'enum E { A = 0; B = 1; }'], 1],
  [['string note = 2;', 'reserved 2;'], 0],
  [['reserved 2;', 'string coupon = 2;', 'string coupon = 2; string id = 3;'], 0],
])('warns once of a reused reserved number in %j', (bodies, warningCount) => {
  const [draft, ...versions] = bodies
    .map((body, index) => {
      const text = `syntax = "proto3"; message Order { ${body} }`
      return {
        type: 'PROTOBUF' as const,
        text,
        references: [],
        parsed: schemaFormats.PROTOBUF.parse(text, []),
        version: index + 1,
      }
    })
    .reverse()
  const levels = draft && checkCompatibilityLevels(draft, versions.reverse()).levels
  expect(levels?.find(({ level }) => level === 'FULL')).toMatchObject({ problemCount: 0, warningCount })
})
