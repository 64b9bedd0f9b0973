import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { caseCount, pickSeed } from '../../../testing/case-counts.ts'
import { FieldSelection } from '../field-selection.ts'
import { isJson } from '../text-decoder.ts'
import { JsonSelector } from './select-json.ts'

const selectFields = (text: string, ...names: string[]) => {
  // The extra bytes around `text` simulate neighbouring records in the same buffer.
  const bytes = Buffer.from(`"}${text}}"`)
  const selection = new FieldSelection({ wholeNames: names, outerNames: ['outer', ''], needsSchema: false })
  return new JsonSelector(selection).select(bytes, 2, bytes.length - 2)
}

describe('JsonSelector', () => {
  it('returns only the named fields, with their original text', () => {
    const text = ' {"id": 9007199254740993, "items": [{"id": 1}], "note": "a\\"b", "größe": {"x": 1e2}} '
    expect(selectFields(text, 'id', 'note')).toBe('{"id": 9007199254740993,"note": "a\\"b"}')
    expect(selectFields(text, 'none')).toBe('{}')
  })

  it('also leaves out fields inside the outer ones, and keeps the items of arrays', () => {
    expect(selectFields('{"Outer":[{"a":{"b":1},"b":2},{"b":3},4],"b":{"a":1}}', 'a')).toBe(
      '{"Outer":[{"a":{"b":1}},{},4]}',
    )
  })

  it('keeps repeated keys, and keys with escapes', () => {
    expect(selectFields('{"a":1,"b":2,"a":3}', 'a')).toBe('{"a":1,"a":3}')
    expect(selectFields('{"\\u0061":1,"b":2}', 'a')).toBe('{"\\u0061":1}')
  })

  it.each([
    '{"a":1',
    '{"a":1}}',
    '{"a":1,}',
    '{"a"}',
    '{"a" 1}',
    '{a:1}',
    '{"a":01}',
    '{"a":1.}',
    '{"a":.5}',
    '{"a":-}',
    '{"a":1e}',
    '{"a":tru}',
    '{"a":"\\x"}',
    '{"a":"\\u12g4"}',
    '{"a":"line\nbreak"}',
    '{"a":[1,]}',
    '{"a":[1 2]}',
    'text',
    '',
    '{',
  ])('returns null for %j, which is not JSON', (text) => {
    expect(isJson(text)).toBe(false)
    expect(selectFields(text, 'a')).toBeNull()
  })

  it('returns null for an object that is nested too deeply', () => {
    expect(selectFields(`{"a":${'['.repeat(100)}${']'.repeat(100)}}`, 'a')).not.toBeNull()
    expect(selectFields(`{"a":${'['.repeat(600)}${']'.repeat(600)}}`, 'a')).toBeNull()
  })

  it('accepts the same texts as JSON.parse, including texts with one random character replaced', async () => {
    const mutationArbitrary = fc.record({
      at: fc.nat(),
      character: fc.constantFrom(...'{}[]",:\\0189.eE+-tfn u\n'.split('')),
    })
    await fc.assert(
      fc.property(
        fc.dictionary(fc.oneof(fc.string(), fc.constant('outer')), fc.jsonValue()),
        fc.option(mutationArbitrary),
        (value, mutation) => {
          const text = JSON.stringify(value)
          const at = mutation === null ? 0 : mutation.at % text.length
          const mutatedText =
            mutation === null ? text : `${text.slice(0, at)}${mutation.character}${text.slice(at + 1)}`
          expect(selectFields(mutatedText) !== null).toBe(isJson(mutatedText))
        },
      ),
      { seed: pickSeed(), numRuns: caseCount(2_000) },
    )
  })
})
