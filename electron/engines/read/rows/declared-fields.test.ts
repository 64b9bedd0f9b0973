import { expect, it } from 'vitest'
import { openSchemaCodec } from '#broker/data/serde/open-schema-codec'
import { listDeclaredFields } from './declared-fields.ts'

function describe(type: 'AVRO' | 'PROTOBUF' | 'JSON', schema: unknown) {
  const text = typeof schema === 'string' ? schema : JSON.stringify(schema)
  const fields = listDeclaredFields(openSchemaCodec({ type, text, references: [] }).describeText())
  return fields.map((field) => `${field.path.join('.')}: ${field.kind}, ${field.type}`)
}

it('names the types of a recursive Avro record, down to a limit', () => {
  const fields = [
    { name: 'id', type: 'long', doc: 'The id.' },
    { name: 'either', type: ['int', 'string'] },
    { name: 'day', type: { type: 'int', logicalType: 'date' } },
    { name: 'next', type: ['null', 'Node'] },
  ]
  const lines = describe('AVRO', { type: 'record', name: 'Node', fields })
  expect(lines.slice(0, 5)).toEqual([
    'id: number, long',
    'either: mixed, union',
    'day: text, date',
    'next: object, record or null',
    'next.id: number, long',
  ])
  expect(lines).toHaveLength(16)
})

it('knows that Protobuf writes 64-bit numbers as strings', () => {
  const proto =
    'syntax = "proto3"; message M { sint64 big_id = 1; map<string, bool> tags = 2; repeated bytes parts = 3; }'
  expect(describe('PROTOBUF', proto)).toEqual([
    'bigId: number, sint64',
    'tags: object, map',
    'parts: array, array',
  ])
})

it('accepts boolean schemas and several types in a JSON Schema', () => {
  const properties = {
    any: true,
    at: { type: 'string', format: 'date-time' },
    n: { type: ['number', 'null'] },
    x: { type: ['string', 'number'] },
  }
  expect(describe('JSON', { type: 'object', properties })).toEqual([
    'any: mixed, any',
    'at: time, time',
    'n: number, number or null',
    'x: mixed, string or number',
  ])
})
