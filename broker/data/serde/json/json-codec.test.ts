import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { pickSeed } from '../../../testing/case-counts.ts'
import { PayloadError } from '../../payload-error.ts'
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

  it('keeps all digits and characters of any valid value', async () => {
    const itemsArbitrary = fc.array(
      fc.record({ sku: fc.string({ unit: fc.constantFrom('a', 'ü', '😀', '"', '\\', '\n', '\0') }) }),
    )
    await fc.assert(
      fc.property(fc.bigInt(-(2n ** 63n), 2n ** 64n), itemsArbitrary, (id, items) => {
        const text = `{"id":${id},"items":${JSON.stringify(items)}}`
        expect(codec.decode(codec.encode(text))).toBe(text)
      }),
      { seed: pickSeed() },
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

// The expected verdicts are those of everit-json-schema 1.14.6 for drafts 4 to 7, and of json-sKema 0.23 for 2020-12.
describe('validation', () => {
  const DRAFT_04 = { $schema: 'http://json-schema.org/draft-04/schema#' }
  const DRAFT_06 = { $schema: 'http://json-schema.org/draft-06/schema#' }
  const DRAFT_2020 = { $schema: 'https://json-schema.org/draft/2020-12/schema' }
  const open = (schema: object | string) =>
    openJsonCodec({
      type: 'JSON',
      text: typeof schema === 'string' ? schema : JSON.stringify(schema),
      references: [],
    })
  const limitedReference = {
    definitions: { a: { type: 'number' } },
    items: { $ref: '#/definitions/a', maximum: 1 },
  }

  it.each<readonly [schema: object | string, valid: readonly string[], invalid: readonly string[]]>([
    [{ multipleOf: 0.01 }, ['19.99', '0.07', '1e3', '0', '12345678901234567890.12'], ['19.995', '1e-3']],
    ['{"maximum":9007199254740992}', ['9007199254740992'], ['9007199254740993', '1e999999999']],
    [
      '{"enum":[9007199254740993,{"a":1,"b":2}]}',
      ['9007199254740993', '{"b":2,"a":1}'],
      ['9007199254740992'],
    ],
    [{ uniqueItems: true }, ['[9007199254740992,9007199254740993]'], ['[{"a":1},{"a":1}]']],
    [{ type: 'integer' }, ['92233720368547758080'], ['9007199254740993.5']],
    [{ ...DRAFT_04, id: 'https://example.org/a.json', minimum: 0, exclusiveMinimum: true }, ['2'], ['0']],
    [{ ...DRAFT_04, maximum: 1, exclusiveMaximum: false, const: 0 }, ['1'], ['1.1']],
    [{ ...DRAFT_06, if: true, else: false, exclusiveMinimum: 0 }, ['1'], ['0']],
    [{ id: 'a', nullable: true, type: 'string' }, ['"a"'], ['null']],
    [limitedReference, ['[2]'], ['["a"]']],
    [{ ...DRAFT_2020, ...limitedReference }, ['[1]'], ['[2]']],
    [{ items: [{ type: 'string' }], additionalItems: false }, ['["a"]'], ['["a",1]', '[1]']],
    [
      { ...DRAFT_2020, allOf: [{ properties: { a: true } }], unevaluatedProperties: false },
      ['{"a":1}'],
      ['{"b":1}'],
    ],
    [
      { required: ['constructor'], properties: { toString: { type: 'string' } } },
      ['{"constructor":1}'],
      ['{}'],
    ],
    [{ pattern: String.raw`^\p{Alpha}+\-$` }, ['"ab-"'], ['"a1-"']],
    [{ pattern: '(?i)^(?!x)[a-z]b$' }, ['"AB"'], ['"XB"']],
    [{ pattern: String.raw`^(\w+\s?)*$` }, ['"Ada Lovelace"'], [`"${'a'.repeat(41)}!"`]],
    [
      { propertyNames: { pattern: '^a' }, patternProperties: { b$: { minimum: 1 } } },
      ['{"ab":1}'],
      ['{"b":1}', '{"ab":0}'],
    ],
    [{ format: 'date-time' }, ['"2024-01-01T10:00:00+01:00"'], ['"2024-01-01T10:00:00"']],
    [{ ...DRAFT_2020, format: 'date-time', type: 'string' }, ['"soon"'], ['1']],
  ])('follows %j', (schema, valid, invalid) => {
    for (const text of valid) expect(open(schema).encode(text).toString()).toBe(text)
    for (const text of invalid) expect(() => open(schema).encode(text), text).toThrow(PayloadError)
  })

  it('accepts a schema with comments and a byte order mark', () => {
    expect(() => open('\ufeff// text\n{"type":"string"}').encode('1')).toThrow('The value must be string.')
  })

  it('reports a reference that leads only to itself', () => {
    expect(() => open({ allOf: [{ $ref: '#' }] }).encode('1')).toThrow(
      'The schema refers to itself without end.',
    )
  })
})
