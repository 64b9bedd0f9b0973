import { expect, it } from 'vitest'
import { openSchemaCodec } from '#broker/serde/open-schema-codec'
import type { SchemaText } from '#broker/serde/schema-codec'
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
  const counter = new ImpactCounter(draft, { load: async () => ({ schema, codec }) })
  await counter.add({ schemaIdOrGuid: 1, bytes: codec.encode('{"field":12}') })
  expect(counter.result([]).fields.map(({ effect }) => effect)).toEqual(effects)
})
