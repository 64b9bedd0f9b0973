import { expect, it } from 'vitest'
import { openAvroCodec } from './avro-codec.ts'

const PRICE = { type: 'bytes', logicalType: 'decimal', precision: 8, scale: 2 }

function fromAvroJson(type: unknown, json: string): string {
  const schema = { text: JSON.stringify(type), references: [] }
  return openAvroCodec(schema).decode(openAvroCodec(schema, schema, true).encode(json))
}

it.each([
  ['"2"', '0.50'],
  ['2', '2.00'],
  ['"19.99"', '19.99'],
])("reads %s in Avro's JSON encoding as the decimal %s", (json, text) => {
  expect(fromAvroJson(PRICE, json)).toBe(text)
})

it.each([
  ['"1.5"', PRICE, 'is the bytes of ⟦32230.93⟧'],
  ['1e39', 'float', 'range of float'],
  ['"9999-01-01T00:00:00Z"', { type: 'long', logicalType: 'timestamp-nanos' }, 'range of long'],
])('refuses %s, which would become another value', (json, type, reason) => {
  expect(() => fromAvroJson(type, json)).toThrow(reason)
})
