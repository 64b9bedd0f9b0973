import { describe, expect, it } from 'vitest'
import { expectLevels, MIN_PAIR_COUNT } from '../../testing/expect-levels.ts'
import { jsonSchemaFormat } from './json-schema-format.ts'
import { ARRAY_COMPATIBILITY_CASES } from './pairs/array-pairs.ts'
import { DRAFT_COMPATIBILITY_CASES } from './pairs/draft-pairs.ts'
import { OBJECT_COMPATIBILITY_CASES } from './pairs/object-pairs.ts'
import { REFERENCE_COMPATIBILITY_CASES } from './pairs/reference-pairs.ts'
import type { Schema } from './pairs/schema-pair.ts'
import { UNION_COMPATIBILITY_CASES } from './pairs/union-pairs.ts'
import { VALUE_COMPATIBILITY_CASES } from './pairs/value-pairs.ts'

const TABLES = [
  ['values', VALUE_COMPATIBILITY_CASES],
  ['objects', OBJECT_COMPATIBILITY_CASES],
  ['arrays', ARRAY_COMPATIBILITY_CASES],
  ['unions', UNION_COMPATIBILITY_CASES],
  ['references', REFERENCE_COMPATIBILITY_CASES],
  ['drafts', DRAFT_COMPATIBILITY_CASES],
] as const

const parse = (schema: Schema) => jsonSchemaFormat.parse(JSON.stringify(schema), [])

it('tests enough pairs of JSON Schemas', () => {
  expect(TABLES.flatMap(([, pairs]) => pairs).length).toBeGreaterThanOrEqual(MIN_PAIR_COUNT)
})

describe.each(TABLES)('the compatibility of JSON Schemas: %s', (_group, pairs) => {
  it.each(pairs)('%s', (_rule, previous, next, backward, forward) => {
    const found = { backward: typesBetween(previous, next), forward: typesBetween(next, previous) }
    expect(found).toEqual({ backward, forward })
    expectLevels(jsonSchemaFormat, {
      previous: parse(previous),
      next: parse(next),
      isBackward: backward === '',
      isForward: forward === '',
    })
  })
})

/** Returns the types of the incompatibilities, each once, in alphabetical order. */
function typesBetween(previous: Schema, next: Schema): string {
  const types = jsonSchemaFormat.findIncompatibilities(parse(previous), parse(next)).map(({ type }) => type)
  return [...new Set(types)].toSorted().join(' ')
}
