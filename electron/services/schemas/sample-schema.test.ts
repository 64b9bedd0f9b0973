import { describe, expect, it } from 'vitest'
import { schemaFormats } from '#broker/registry/formats/schema-formats'
import { parseExactJson } from '#broker/serde/exact-json'
import { openSchemaCodec } from '#broker/serde/open-schema-codec'
import { listFields } from './fields/compare-fields.ts'
import { schemaFromValues } from './sample-schema.ts'

const VALUES = [
  '{"id":9007199254740993,"total":1,"note":null,"items":[{"sku":"A1"},{"sku":"B2","count":2}]}',
  '{"id":2,"total":1.5,"note":"x","items":[],"ship-to":{"zip":"10115"}}',
].map(parseExactJson)

const draftOf = (type: 'AVRO' | 'JSON' | 'PROTOBUF', values = VALUES) => {
  const text = schemaFromValues(values, { name: 'shop.orders', type })
  schemaFormats[type].parse(text, []) // throws if the draft is not valid
  return { type, text, references: [] }
}

const fieldsOf = (type: 'AVRO' | 'JSON' | 'PROTOBUF') =>
  Object.fromEntries(listFields(draftOf(type)).map((field) => [field.path, field.type]))

describe('a schema from the values of a topic', () => {
  it('infers types and optional fields from the values', () => {
    expect(fieldsOf('AVRO')).toMatchObject({
      id: 'long',
      total: 'double',
      note: 'string or null',
      items: 'array of Items',
      'items.count': 'long or null',
      'ship_to.zip': 'string',
    })
    expect(fieldsOf('JSON')).toMatchObject({
      id: 'integer, required',
      note: 'string or null, required',
      'ship-to': 'object',
      'items.count': 'integer',
    })
    expect(fieldsOf('PROTOBUF')).toMatchObject({
      id: 'int64',
      total: 'double',
      'items.sku': 'string',
      'ship_to.zip': 'string',
    })
  })

  it('accepts the values', () => {
    const first = '{"id":9007199254740993,"total":1.5,"note":null,"items":[{"sku":"A1","count":null}]}'
    const avro = openSchemaCodec(draftOf('AVRO', [parseExactJson(first)]))
    expect(JSON.parse(avro.decode(avro.encode(first)))).toEqual(JSON.parse(first))
    const json = openSchemaCodec(draftOf('JSON'))
    expect(() => json.encode('{"id":1,"total":2,"note":"a","items":[]}')).not.toThrow()
    expect(() => json.encode('{"id":"1","total":2,"note":"a","items":[]}')).toThrow()
  })

  it('is valid for values of any kind', () => {
    const many = Object.fromEntries(Array.from({ length: 200 }, (_, index) => [`id-${index}`, { n: index }]))
    const values = [
      [],
      {},
      'text',
      5,
      null,
      [[1], ['a']],
      { a: [1, 'b', { c: 1 }], '': 1, 'a b': 1, a_b: 2, many },
    ]
    for (const value of values)
      for (const type of ['AVRO', 'JSON', 'PROTOBUF'] as const)
        expect(draftOf(type, [value]).text).not.toBe('')
    for (const type of ['AVRO', 'JSON', 'PROTOBUF'] as const) expect(draftOf(type, values).text).not.toBe('')
  })
})
