import { describe, expect, it } from 'vitest'
import { InvalidSchemaError } from '../../../../data/serde/schema-source.ts'
import { jsonSchemaFormat } from './json-schema-format.ts'

const DRAFT_2020 = 'https://json-schema.org/draft/2020-12/schema'

const ADDRESS = { type: 'object', additionalProperties: false, properties: { zip: { type: 'string' } } }

function parse(schema: unknown, references: Record<string, unknown> = {}) {
  const referencedSchemas = Object.entries(references).map(([name, json]) => ({
    name,
    text: JSON.stringify(json),
  }))
  return jsonSchemaFormat.parse(JSON.stringify(schema), referencedSchemas)
}

function findIncompatibilities(previous: unknown, next: unknown, references?: Record<string, unknown>) {
  return jsonSchemaFormat.findIncompatibilities(parse(previous, references), parse(next, references))
}

describe('the text of a JSON Schema', () => {
  it('has no white space between tokens', () => {
    expect(jsonSchemaFormat.parse('{ "type" : "string",\n "title": "A  b" }', []).text).toBe(
      '{"type":"string","title":"A  b"}',
    )
  })

  it('keeps all digits of a number', () => {
    const text = '{"type":"integer","maximum":9223372036854775807}'
    expect(jsonSchemaFormat.parse(text, []).text).toBe(text)
  })

  it('has the same `normalizedKey` if the order of its keywords changes', () => {
    const [schema, reordered] = [parse({ type: 'string', title: 'a' }), parse({ title: 'a', type: 'string' })]
    expect(schema.canonicalKey).not.toBe(reordered.canonicalKey)
    expect(schema.normalizedKey).toBe(reordered.normalizedKey)
  })
})

describe('an invalid JSON Schema', () => {
  it.each([
    ['invalid JSON', '{"type":', 'not valid JSON'],
    ['an empty text', '', 'not valid JSON'],
    ['a string instead of a schema', '"string"', 'The schema must be object or boolean'],
    ['an array', '[]', 'The schema must be object or boolean'],
    [
      'an unknown type',
      '{"properties":{"a":{"type":"text"}}}',
      '/properties/a/type must be one of array, boolean',
    ],
    ['a number as a property', '{"properties":{"a":1}}', '/properties/a must be object or boolean'],
    ['a negative length', '{"items":{"maxLength":-1}}', '/items/maxLength must be >= 0'],
    [
      'an invalid pattern',
      '{"properties":{"a":{"pattern":"(a"}}}',
      '/properties/a has an invalid regular expression: (a',
    ],
    [
      'an invalid pattern in patternProperties',
      '{"patternProperties":{"[":{}}}',
      'The schema has an invalid regular expression: [',
    ],
    ['an unknown definition', '{"items":{"$ref":"#/definitions/a"}}', '/items refers to #/definitions/a'],
    [
      'an unknown reference',
      '{"properties":{"to":{"$ref":"address.json"}}}',
      '/properties/to refers to address.json',
    ],
    ['an invalid escape in a reference', '{"$ref":"#/%zz"}', 'The schema refers to #/%zz'],
    ['a reference to itself', '{"$ref":"#"}', 'The schema refers to itself'],
    [
      'a reference cycle',
      '{"items":{"$ref":"#/$defs/a"},"$defs":{"a":{"$ref":"#/$defs/b"},"b":{"$ref":"#/$defs/a"}}}',
      'refers to itself',
    ],
    ['too many nested schemas', `${'{"not":'.repeat(201)}{}${'}'.repeat(201)}`, 'more than 200 levels deep'],
    [
      'a boolean limit in draft 7',
      '{"maximum":1,"exclusiveMaximum":true}',
      '/exclusiveMaximum must be number',
    ],
    [
      'an invalid type in draft 2019-09',
      `{"$schema":"https://json-schema.org/draft/2019-09/schema","type":1}`,
      '/type',
    ],
    [
      'an invalid type in draft 2020-12',
      `{"$schema":"${DRAFT_2020}","$defs":{"a":{"type":1}}}`,
      '/$defs/a/type',
    ],
  ])('is rejected with the location and the problem: %s', (_problem, text, message) => {
    const parseText = () => jsonSchemaFormat.parse(text, [])
    expect(parseText).toThrow(InvalidSchemaError)
    expect(parseText).toThrow(message)
  })
})

describe('a JSON Schema of draft 4', () => {
  it('can use a boolean exclusiveMaximum', () => {
    const draft4 = { $schema: 'http://json-schema.org/draft-04/schema#', maximum: 1, exclusiveMaximum: true }
    expect(() => parse(draft4)).not.toThrow()
  })
})

describe('a reference to another JSON Schema', () => {
  const orderSchema = (reference: string) => ({ type: 'object', properties: { to: { $ref: reference } } })
  const inlinedSchema = { type: 'object', properties: { to: ADDRESS } }

  it.each([
    ['the name', 'address.json', { 'address.json': ADDRESS }],
    ['an absolute URI', 'https://shop.test/address', { 'https://shop.test/address': ADDRESS }],
    [
      'the $id',
      'https://shop.test/address',
      { 'address.json': { $id: 'https://shop.test/address', ...ADDRESS } },
    ],
    [
      'a definition',
      'types.json#/definitions/address',
      { 'types.json': { definitions: { address: ADDRESS } } },
    ],
    [
      'an anchor',
      'types.json#address',
      { 'types.json': { $defs: { a: { $anchor: 'address', ...ADDRESS } } } },
    ],
    ['another reference', 'a.json', { 'address.json': ADDRESS, 'a.json': { $ref: 'address.json' } }],
  ])('is resolved through %s', (_resolvedThrough, reference, references) => {
    expect(findIncompatibilities(inlinedSchema, orderSchema(reference), references)).toEqual([])
    expect(findIncompatibilities(orderSchema(reference), inlinedSchema, references)).toEqual([])
  })

  it('is relative to the $id of the schema', () => {
    const schema = { $id: 'https://shop.test/order.json', ...orderSchema('address.json') }
    expect(
      findIncompatibilities(inlinedSchema, schema, { 'https://shop.test/address.json': ADDRESS }),
    ).toEqual([])
  })

  it('can refer to the meta-schema', () => {
    expect(() =>
      parse({ properties: { schema: { $ref: 'http://json-schema.org/draft-07/schema#' } } }),
    ).not.toThrow()
    expect(() => parse({ $schema: DRAFT_2020, items: { $ref: DRAFT_2020 } })).not.toThrow()
  })

  it('can be part of a reference cycle between two schemas', () => {
    const references = {
      'a.json': { properties: { b: { $ref: 'b.json' } } },
      'b.json': { properties: { a: { $ref: 'a.json' } } },
    }
    expect(findIncompatibilities({ $ref: 'a.json' }, { $ref: 'a.json' }, references)).toEqual([])
  })
})

describe('an incompatibility of JSON Schemas', () => {
  it('contains the location in the new schema, the old value and the new value', () => {
    const previous = { properties: { 'a/b': { type: 'string', maxLength: 10 } } }
    const next = { properties: { 'a/b': { type: 'string', maxLength: 5 } } }
    expect(findIncompatibilities(previous, next)).toEqual([
      {
        type: 'MAX_LENGTH_DECREASED',
        path: '/properties/a~1b/maxLength',
        message: 'maxLength is 10 in the writer schema and 5 in the reader schema.',
      },
    ])
  })

  it('includes the reference name in its location', () => {
    const previous = { properties: { to: { type: 'object', properties: { zip: { type: 'integer' } } } } }
    const next = { properties: { to: { $ref: 'address.json' } } }
    const problems = findIncompatibilities(previous, next, { 'address.json': ADDRESS })
    expect(problems.map(({ path }) => path)).toEqual([
      'address.json#/additionalProperties',
      'address.json#/properties/zip',
    ])
  })

  it('is reported once if it is in a definition that two properties use', () => {
    const orderSchema = (type: string) => ({
      properties: { from: { $ref: '#/definitions/city' }, to: { $ref: '#/definitions/city' } },
      definitions: { city: { type } },
    })
    expect(
      findIncompatibilities(orderSchema('string'), orderSchema('number')).map(({ path }) => path),
    ).toEqual(['/definitions/city'])
  })

  it('is detected between integer limits above Number.MAX_SAFE_INTEGER', () => {
    const schema = (maximum: string) => jsonSchemaFormat.parse(`{"type":"integer","maximum":${maximum}}`, [])
    const [larger, smaller] = [schema('9223372036854775807'), schema('9223372036854775806')]
    expect(jsonSchemaFormat.findIncompatibilities(smaller, larger)).toEqual([])
    expect(jsonSchemaFormat.findIncompatibilities(larger, smaller).map(({ message }) => message)).toEqual([
      'maximum is 9223372036854775807 in the writer schema and 9223372036854775806 in the reader schema.',
    ])
  })
})
