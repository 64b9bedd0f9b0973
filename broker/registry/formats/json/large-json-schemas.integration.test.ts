import { describe, expect, it } from 'vitest'
import { jsonSchemaFormat } from './json-schema-format.ts'

const TEXT = { type: 'string' }
const NUMBER = { type: 'number' }

/** Returns an object with `count` members. */
function membersOf(count: number, member: (index: number) => readonly [name: string, schema: unknown]) {
  return Object.fromEntries(Array.from({ length: count }, (_, index) => member(index)))
}

/** An object with many properties. The last one has the type `last`. */
function wideObject(last: object) {
  const count = 15_000
  const description = 'A property of a large object'
  const properties = membersOf(count, (index) => [
    `property${index}`,
    { description, ...(index === count - 1 ? last : TEXT) },
  ])
  return { type: 'object', properties }
}

/** Definitions that refer to each other in a cycle. The last one has a property with the type `last`. */
function referenceCycle(count: number, last: object) {
  const definitions = membersOf(count, (index) => {
    const next = { $ref: `#/definitions/d${(index + 1) % count}` }
    return [`d${index}`, { properties: { next, value: index === count - 1 ? last : TEXT } }]
  })
  return { $ref: '#/definitions/d0', definitions }
}

/**
 * Definitions that each contain a union of all definitions, as generated schemas do. `id` is the schema of the first
 * definition's `id` property.
 */
function recursiveUnions(count: number, id: object) {
  const anyType = {
    oneOf: Array.from({ length: count }, (_, index) => ({ $ref: `#/definitions/t${index}` })),
  }
  const definitions = membersOf(count, (index) => {
    const properties = { id: index === 0 ? id : TEXT, parent: anyType, related: anyType }
    return [`t${index}`, { type: 'object', properties }]
  })
  return { ...anyType, definitions }
}

function enumeration(start: number) {
  return { enum: Array.from({ length: 60_000 }, (_, index) => `value ${start + index}`) }
}

function union(kind: string) {
  return {
    oneOf: Array.from({ length: 15_000 }, (_, index) => ({
      properties: { kind: { const: `${kind}${index}` } },
    })),
  }
}

/** References that lead to other references. */
function referenceChain(end: object) {
  const count = 30_000
  const definitions = membersOf(count, (index) => [`d${index}`, { $ref: `#/definitions/d${index + 1}` }])
  return { $ref: '#/definitions/d0', definitions: { ...definitions, [`d${count}`]: end } }
}

// Each schema is about 1 MB. A comparison in quadratic time would exceed the time limit of the tests.
describe('a large JSON Schema', () => {
  it.each([
    ['properties', wideObject(TEXT), wideObject(NUMBER), 'TYPE_CHANGED', '/properties/property14999'],
    [
      'definitions',
      referenceCycle(10_000, TEXT),
      referenceCycle(10_000, NUMBER),
      'TYPE_CHANGED',
      '/definitions/d9999/properties/value',
    ],
    [
      'recursive unions',
      recursiveUnions(120, TEXT),
      recursiveUnions(120, NUMBER),
      'COMBINED_TYPE_SUBSCHEMAS_CHANGED',
      '',
    ],
    ['values', enumeration(0), enumeration(1), 'ENUM_ARRAY_CHANGED', ''],
    ['members of a union', union('a'), union('b'), 'COMBINED_TYPE_SUBSCHEMAS_CHANGED', ''],
    [
      'references to references',
      referenceChain(TEXT),
      referenceChain(NUMBER),
      'TYPE_CHANGED',
      '/definitions/d30000',
    ],
  ])('is compared within the time limit if it has many %s', (_parts, previous, next, type, path) => {
    const [from, to] = [parse(previous), parse(next)]
    expect(jsonSchemaFormat.findIncompatibilities(from, from)).toEqual([])
    expect(jsonSchemaFormat.findIncompatibilities(from, to)).toMatchObject([{ type, path }])
  })

  it('is incompatible when it has too many subschema pairs', () => {
    // The cycle lengths are coprime, so each definition is compared with every definition in the other cycle.
    const [previous, next] = [parse(referenceCycle(997, TEXT)), parse(referenceCycle(1000, TEXT))]
    expect(jsonSchemaFormat.findIncompatibilities(previous, next)).toMatchObject([
      { message: expect.stringContaining('too complex') },
    ])
  })
})

function parse(schema: object) {
  return jsonSchemaFormat.parse(JSON.stringify(schema), [])
}
