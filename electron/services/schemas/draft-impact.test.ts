import { expect, it } from 'vitest'
import { openSchemaCodec } from '#broker/serde/open-schema-codec'
import type { SchemaText } from '#broker/serde/schema-codec'
import { ImpactCounter } from './draft-impact.ts'

const schemaWithFieldType = (type: object): SchemaText => ({
  type: 'AVRO',
  text: JSON.stringify({ type: 'record', name: 'R', fields: [{ name: 'field', type }] }),
  references: [],
})
const decimal = (precision: number, scale: number) =>
  schemaWithFieldType({ type: 'bytes', logicalType: 'decimal', precision, scale })
const timestamp = (unit: string) => schemaWithFieldType({ type: 'long', logicalType: `timestamp-${unit}` })

it.each([
  ['scale', decimal(10, 2), decimal(10, 4), ['misread']],
  ['precision', decimal(10, 2), decimal(12, 2), []],
  ['time unit', timestamp('millis'), timestamp('micros'), ['misread']],
])('reports the effect of a changed %s', async (_name, schema, draft, effects) => {
  const codec = openSchemaCodec(schema)
  const counter = new ImpactCounter(draft, { load: async () => ({ schema, codec }) })
  await counter.add({ schemaKey: 1, bytes: codec.encode('{"field":12}') })
  expect(counter.result([]).fields.map(({ effect }) => effect)).toEqual(effects)
})
