import protobuf from 'protobufjs'
import { expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { openSchemaCodec } from '#broker/data/serde/open-schema-codec'
import type { SchemaText } from '#broker/data/serde/schema-codec'
import { schemaFormats } from '#broker/ecosystem/registry/index'
import { listSeeds } from '#broker/testing/case-counts'
import { ImpactCounter } from './draft-impact.ts'

const schemaWithFieldType = (type: object): SchemaText => ({
  type: 'AVRO',
  text: JSON.stringify({ type: 'record', name: 'R', fields: [{ name: 'field', type }] }),
  references: [],
})
const decimalSchema = (precision: number, scale: number) =>
  schemaWithFieldType({ type: 'bytes', logicalType: 'decimal', precision, scale })
const timestampSchema = (unit: string) =>
  schemaWithFieldType({ type: 'long', logicalType: `timestamp-${unit}` })

it.each([
  ['scale', decimalSchema(10, 2), decimalSchema(10, 4), ['misread']],
  ['precision', decimalSchema(10, 2), decimalSchema(12, 2), []],
  ['time unit', timestampSchema('millis'), timestampSchema('micros'), ['misread']],
])('reports the effect of a changed %s', async (_name, schema, draft, effects) => {
  const codec = openSchemaCodec(schema)
  const counter = new ImpactCounter(draft, () => ({ load: async () => ({ schema, codec }) }))
  await counter.add({ schemaIdOrGuid: 1, bytes: codec.encode('{"field":12}') })
  expect(counter.result([]).fields.map(({ effect }) => effect)).toEqual(effects)
})

async function listEffects(schema: SchemaText, draft: SchemaText, json: string) {
  const codec = openSchemaCodec(schema)
  const counter = new ImpactCounter(draft, () => ({ load: async () => ({ schema, codec }) }))
  await counter.add({ schemaIdOrGuid: 1, bytes: codec.encode(json) })
  const format = schemaFormats[schema.type]
  const risks = format.findRisks(format.parse(schema.text, []), format.parse(draft.text, []))
  return { ...counter.result([]), warnings: risks.map(({ message }) => message).join(' ') }
}

const enumOf = (...symbols: string[]) => ({ type: 'enum', name: 'E', symbols, default: 'A' })

it.each([
  [enumOf('A', 'B'), enumOf('A', 'C'), '"B"', true],
  [enumOf('A', 'B'), enumOf('B', 'C', 'A'), '"B"', false],
  [{ type: 'long' }, { type: 'double' }, '9007199254740993', true],
  [{ type: 'int' }, ['null', 'long'], '7', false],
  [{ type: 'float' }, { type: 'double' }, '0.1', false],
])('judges the Avro change from %j to %j by the value %s', async (from, to, value, isMisread) => {
  const { fields, warnings } = await listEffects(
    schemaWithFieldType(from),
    schemaWithFieldType(to),
    `{"field":${value}}`,
  )
  expect(fields.map(({ effect }) => effect)).toEqual(isMisread ? ['misread'] : [])
  expect(warnings !== '').toBe(isMisread)
})

it.each([
  [[], ['lost', 'defaulted']],
  [['old'], []],
])('follows a renamed Avro record with the aliases %j', async (aliases, effects) => {
  const type = { type: 'record', name: 'In', fields: [{ name: 'x', type: 'int' }] }
  const schemaWith = (field: object): SchemaText => ({
    type: 'AVRO',
    text: JSON.stringify({ type: 'record', name: 'R', fields: [{ type, ...field }] }),
    references: [],
  })
  const draft = schemaWith({ name: 'new', aliases, default: { x: 0 } })
  const { fields, warnings } = await listEffects(schemaWith({ name: 'old' }), draft, '{"old":{"x":1}}')
  expect(fields.map(({ effect }) => effect)).toEqual(effects)
  expect(warnings.includes('needs an alias')).toBe(aliases.length === 0)
})

it.each(listSeeds(30))(
  'names the Protobuf fields that protobufjs reads differently, seed %d',
  async (seed) => {
    const random = new SeededRandom(seed)
    const shuffle = (numbers: number[]) =>
      random.below(3) === 0 ? numbers : numbers.map((_, index, all) => all[(index + seed) % all.length] ?? 0)
    const names = ['from_id', 'to_id', 'cents', 'state']
    const toSchema = (numbers: number[], [paid, sent]: number[]): SchemaText => {
      const fields = names.map(
        (name, index) => `${name === 'state' ? 'State' : 'int32'} ${name} = ${numbers[index]};`,
      )
      const text = `syntax = "proto3"; message M { ${fields.join(' ')} } enum State { NEW = 0; PAID = ${paid}; SENT = ${sent}; }`
      return { type: 'PROTOBUF', text, references: [] }
    }
    const schema = toSchema([1, 2, 3, 9], [1, 2])
    const draft = toSchema([...shuffle([1, 2, 3, 4]).slice(0, 3), 9], shuffle([1, 2, 3]))
    const record = { from_id: 11, to_id: 12, cents: 13, state: 'PAID' }
    const typeOf = ({ text }: SchemaText) => protobuf.parse(text, { keepCase: true }).root.lookupType('M')
    const bytes = typeOf(schema).encode(typeOf(schema).fromObject(record)).finish()
    const read = typeOf(draft).toObject(typeOf(draft).decode(bytes), { enums: String })
    const changed = Object.entries(record).flatMap(([name, value]) => (read[name] === value ? [] : name))
    const { fields, warnings } = await listEffects(schema, draft, JSON.stringify(record))
    expect(fields.map(({ path }) => path).sort()).toEqual(changed.toSorted())
    expect(names.filter((name) => warnings.includes(`The field ${name} `))).toEqual(changed)
  },
)

it('explains a value that a JSON enum has lost', () => {
  const parse = (values: string[]) =>
    schemaFormats.JSON.parse(JSON.stringify({ type: 'string', enum: values }), [])
  expect(schemaFormats.JSON.findIncompatibilities(parse(['a', 'b']), parse(['a']))).toMatchObject([
    { message: 'The reader schema does not allow "b".' },
  ])
})
