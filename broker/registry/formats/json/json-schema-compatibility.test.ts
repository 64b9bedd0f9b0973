import { describe, expect, it } from 'vitest'
import { expectLevels, MIN_PAIR_COUNT } from '../../testing/expect-levels.ts'
import { jsonSchemaFormat } from './json-schema-format.ts'
import { ARRAY_PAIRS } from './pairs/array-pairs.ts'
import { DRAFT_PAIRS } from './pairs/draft-pairs.ts'
import { OBJECT_PAIRS } from './pairs/object-pairs.ts'
import { REFERENCE_PAIRS } from './pairs/reference-pairs.ts'
import type { Schema } from './pairs/schema-pair.ts'
import { UNION_PAIRS } from './pairs/union-pairs.ts'
import { VALUE_PAIRS } from './pairs/value-pairs.ts'

const TABLES = [
  ['values', VALUE_PAIRS],
  ['objects', OBJECT_PAIRS],
  ['arrays', ARRAY_PAIRS],
  ['unions', UNION_PAIRS],
  ['references', REFERENCE_PAIRS],
  ['drafts', DRAFT_PAIRS],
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
