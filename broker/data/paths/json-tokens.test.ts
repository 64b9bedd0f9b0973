import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { pickSeed } from '../../testing/case-counts.ts'
import { findLabelledValues } from '../masking/text-labels.ts'
import { jsonStringsOr } from './json-tokens.ts'

it('finds the strings and numbers from which a JSON text was made', async () => {
  const text = fc.string({ unit: fc.constantFrom('\\', '"', '1', ' ', '\n') })
  await fc.assert(
    fc.property(fc.array(fc.oneof(text, fc.nat()), { minLength: 1 }), (values) => {
      expect(JSON.stringify(values).match(jsonStringsOr(/\d+/))).toEqual(
        values.map((value) => JSON.stringify(value)),
      )
    }),
    { seed: pickSeed() },
  )
})

it.each(['a', 'ж', '\\"', '\\\\'])('reads a string that repeats %s ten million times', (part) => {
  const text = `"${part.repeat(10_000_000)}"`
  expect(`[${text},1]`.match(jsonStringsOr(/\d+/))?.map(({ length }) => length)).toEqual([text.length, 1])
})

it('finds a label after a word of ten million letters, and its value of that length', () => {
  const word = 'a'.repeat(10_000_000)
  const text = `${word} pin="${word}", b=1`
  expect(findLabelledValues(text, ({ name }) => name === 'pin')).toMatchObject([
    { start: word.length + 6, end: 2 * word.length + 6 },
  ])
})
