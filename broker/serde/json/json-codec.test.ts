import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { openJsonCodec } from './json-codec.ts'

const codec = openJsonCodec({
  type: 'JSON',
  text: JSON.stringify({
    $schema: 'http://json-schema.org/draft-07/schema#',
    $id: 'https://shop.example/order.json',
    type: 'object',
    properties: {
      id: { type: 'integer' },
      items: { type: 'array', items: { $ref: 'item.json' } },
    },
    required: ['id'],
    additionalProperties: false,
  }),
  references: [{ name: 'item.json', text: '{"type":"object","properties":{"sku":{"type":"string"}}}' }],
})

describe('the JSON Schema codec', () => {
  it('does not change the text when it decodes or encodes', () => {
    const text = '{ "id": 9007199254740993 }'
    expect(codec.decode(Buffer.from(text))).toBe(text)
    expect(codec.encode(text).toString()).toBe(text)
  })

  it('keeps all digits and characters of any valid value', () => {
    const itemsArbitrary = fc.array(
      fc.record({ sku: fc.string({ unit: fc.constantFrom('a', 'ü', '😀', '"', '\\', '\n', '\0') }) }),
    )
    fc.assert(
      fc.property(fc.bigInt(-(2n ** 63n), 2n ** 64n), itemsArbitrary, (id, items) => {
        const text = `{"id":${id},"items":${JSON.stringify(items)}}`
        expect(codec.decode(codec.encode(text))).toBe(text)
      }),
    )
  })

  it.each([
    ['{"id":1,"items":[{"sku":"a"},{"sku":5}]}', '5', 'The value must be string.'],
    ['{"id":1,"extra":true}', 'true', 'The schema has no property extra.'],
    ['{"items":[]}', '{"items":[]}', "The value must have required property 'id'."],
  ])('rejects %s and reports the location of the error', (text, invalidPart, message) => {
    const start = text.lastIndexOf(invalidPart)
    expect(() => codec.encode(text)).toThrow(
      expect.objectContaining({ message, range: { start, end: start + invalidPart.length } }),
    )
  })

  it('throws a descriptive error if the payload is not JSON', () => {
    expect(() => codec.decode(Buffer.from([0xff]))).toThrow('The bytes are not valid UTF-8.')
    expect(() => codec.decode(Buffer.from('{'))).toThrow('The payload is not valid JSON.')
  })
})
