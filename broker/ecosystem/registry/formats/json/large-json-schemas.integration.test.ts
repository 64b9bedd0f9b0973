import { describe, expect, it } from 'vitest'
import { jsonSchemaFormat } from './json-schema-format.ts'

const STRING_SCHEMA = { type: 'string' }
const NUMBER_SCHEMA = { type: 'number' }

/** Returns an object with `count` members. */
function buildObject(
  count: number,
  buildMember: (index: number) => readonly [name: string, schema: unknown],
) {
  return Object.fromEntries(Array.from({ length: count }, (_, index) => buildMember(index)))
}

/** Returns an object schema with many properties. The last property has the schema `lastSchema`. */
function wideObject(lastSchema: object) {
  const count = 15_000
  const description = 'A property of a large object'
  const properties = buildObject(count, (index) => [
    `property${index}`,
    { description, ...(index === count - 1 ? lastSchema : STRING_SCHEMA) },
  ])
  return { type: 'object', properties }
}

/**
 * Returns a schema whose definitions refer to each other in a cycle. The last definition has a property with the schema
 * `lastSchema`.
 */
function referenceCycle(count: number, lastSchema: object) {
  const definitions = buildObject(count, (index) => {
    const next = { $ref: `#/definitions/d${(index + 1) % count}` }
    return [`d${index}`, { properties: { next, value: index === count - 1 ? lastSchema : STRING_SCHEMA } }]
  })
  return { $ref: '#/definitions/d0', definitions }
}

/**
 * Returns a schema in which each definition contains a union of all definitions, as is common in generated schemas.
 * `idSchema` is the schema of the first definition's `id` property.
 */
function recursiveUnions(count: number, idSchema: object) {
  const unionOfAllDefinitions = {
    oneOf: Array.from({ length: count }, (_, index) => ({ $ref: `#/definitions/t${index}` })),
  }
  const definitions = buildObject(count, (index) => {
    const properties = {
      id: index === 0 ? idSchema : STRING_SCHEMA,
      parent: unionOfAllDefinitions,
      related: unionOfAllDefinitions,
    }
    return [`t${index}`, { type: 'object', properties }]
  })
  return { ...unionOfAllDefinitions, definitions }
}

function largeEnum(start: number) {
  return { enum: Array.from({ length: 60_000 }, (_, index) => `value ${start + index}`) }
}

function largeUnion(kind: string) {
  return {
    oneOf: Array.from({ length: 15_000 }, (_, index) => ({
      properties: { kind: { const: `${kind}${index}` } },
    })),
  }
}

/** Returns a schema with a long chain of references that ends at `lastSchema`. */
function referenceChain(lastSchema: object) {
  const count = 30_000
  const definitions = buildObject(count, (index) => [`d${index}`, { $ref: `#/definitions/d${index + 1}` }])
  return { $ref: '#/definitions/d0', definitions: { ...definitions, [`d${count}`]: lastSchema } }
}

// Each schema is about 1 MB. A comparison in quadratic time would exceed the test timeout.
describe('a large JSON Schema', () => {
  it.each([
    [
      'properties',
      wideObject(STRING_SCHEMA),
      wideObject(NUMBER_SCHEMA),
      'TYPE_CHANGED',
      '/properties/property14999',
    ],
    [
      'definitions',
      referenceCycle(10_000, STRING_SCHEMA),
      referenceCycle(10_000, NUMBER_SCHEMA),
      'TYPE_CHANGED',
      '/definitions/d9999/properties/value',
    ],
    [
      'recursive unions',
      recursiveUnions(120, STRING_SCHEMA),
      recursiveUnions(120, NUMBER_SCHEMA),
      'COMBINED_TYPE_SUBSCHEMAS_CHANGED',
      '',
    ],
    ['values', largeEnum(0), largeEnum(1), 'ENUM_ARRAY_CHANGED', ''],
    ['members of a union', largeUnion('a'), largeUnion('b'), 'COMBINED_TYPE_SUBSCHEMAS_CHANGED', ''],
    [
      'references to references',
      referenceChain(STRING_SCHEMA),
      referenceChain(NUMBER_SCHEMA),
      'TYPE_CHANGED',
      '/definitions/d30000',
    ],
  ])('is compared within the test timeout if it has many %s', (_parts, previous, next, type, path) => {
    const [from, to] = [parse(previous), parse(next)]
    expect(jsonSchemaFormat.findIncompatibilities(from, from)).toEqual([])
    expect(jsonSchemaFormat.findIncompatibilities(from, to)).toMatchObject([{ type, path }])
  })

  it('is reported as incompatible if the comparison needs too many pairs of subschemas', () => {
    // The cycle lengths are coprime, so each definition is compared with every definition in the other cycle.
    const [previous, next] = [
      parse(referenceCycle(997, STRING_SCHEMA)),
      parse(referenceCycle(1000, STRING_SCHEMA)),
    ]
    expect(jsonSchemaFormat.findIncompatibilities(previous, next)).toMatchObject([
      { message: expect.stringContaining('too complex') },
    ])
  })
})

function parse(schema: object) {
  return jsonSchemaFormat.parse(JSON.stringify(schema), [])
}
