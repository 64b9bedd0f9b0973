import { describe, expect, it } from 'vitest'
import { parseJsonNode } from '#broker/data/json/json-node'
import { openSchemaCodec } from '#broker/data/serde/open-schema-codec'
import { schemaFormats } from '#broker/ecosystem/registry/formats/schema-formats'
import { listFields } from './fields/compare-fields.ts'
import { inferSchemaText } from './infer-schema.ts'

const VALUES = [
  '{"id":9007199254740993,"total":1,"note":null,"items":[{"sku":"A1"},{"sku":"B2","count":2}]}',
  '{"id":2,"total":1.5,"note":"x","items":[],"ship-to":{"zip":"10115"}}',
].map((text) => parseJsonNode(text))

const inferDraft = (type: 'AVRO' | 'JSON' | 'PROTOBUF', values = VALUES) => {
  const text = inferSchemaText(values, { name: 'shop.orders', type })
  schemaFormats[type].parse(text, []) // throws if the draft is not valid
  return { type, text, references: [] }
}

const inferFieldTypes = (type: 'AVRO' | 'JSON' | 'PROTOBUF') =>
  Object.fromEntries(listFields(inferDraft(type)).map((field) => [field.path, field.type]))

describe('a schema that is inferred from record values', () => {
  it('has the field types and the optional fields that the values imply', () => {
    expect(inferFieldTypes('AVRO')).toMatchObject({
      id: 'long',
      total: 'double',
      note: 'string or null',
      items: 'array of Items',
      'items.count': 'long or null',
      'ship_to.zip': 'string',
    })
    expect(inferFieldTypes('JSON')).toMatchObject({
      id: 'integer, required',
      note: 'string or null, required',
      'ship-to': 'object',
      'items.count': 'integer',
    })
    expect(inferFieldTypes('PROTOBUF')).toMatchObject({
      id: 'int64',
      total: 'double',
      'items.sku': 'string',
      'ship_to.zip': 'string',
    })
  })

  it('accepts the values from which it was inferred', () => {
    const valueText = '{"id":9007199254740993,"total":1.5,"note":null,"items":[{"sku":"A1","count":null}]}'
    const avroCodec = openSchemaCodec(inferDraft('AVRO', [parseJsonNode(valueText)]))
    expect(JSON.parse(avroCodec.decode(avroCodec.encode(valueText)))).toEqual(JSON.parse(valueText))
    const jsonCodec = openSchemaCodec(inferDraft('JSON'))
    expect(() => jsonCodec.encode('{"id":1,"total":2,"note":"a","items":[]}')).not.toThrow()
    expect(() => jsonCodec.encode('{"id":"1","total":2,"note":"a","items":[]}')).toThrow(/integer/)
  })

  it('has a type that keeps every digit', () => {
    const text = '{"price":1234567890.123456789012,"count":123456789012345678901234}'
    const codec = openSchemaCodec(inferDraft('AVRO', [parseJsonNode(text)]))
    expect(codec.decode(codec.encode(text))).toBe(text)
  })

  it('is valid for values of any kind', () => {
    const objectWithManyFields = Object.fromEntries(
      Array.from({ length: 200 }, (_, index) => [`id-${index}`, { n: index }]),
    )
    const values = [
      [],
      {},
      'text',
      5,
      null,
      [[1], ['a']],
      { a: [1, 'b', { c: 1 }], '': 1, 'a b': 1, a_b: 2, many: objectWithManyFields },
    ].map((value) => parseJsonNode(JSON.stringify(value)))
    for (const value of values)
      for (const type of ['AVRO', 'JSON', 'PROTOBUF'] as const)
        expect(inferDraft(type, [value]).text).not.toBe('')
    for (const type of ['AVRO', 'JSON', 'PROTOBUF'] as const)
      expect(inferDraft(type, values).text).not.toBe('')
  })
})
