import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { caseCount, pickSeed } from '#broker/testing/case-counts'
import { selectJsonFields } from './json-fields.ts'

const selectFields = (text: string, ...names: string[]) => {
  // The extra bytes around `text` simulate neighbouring records in the same buffer.
  const bytes = Buffer.from(`"}${text}}"`)
  const range = { bytes, start: 2, end: bytes.length - 2 }
  return selectJsonFields(
    range,
    names.map((name) => Buffer.from(name)),
  )
}

function isJsonObject(text: string): boolean {
  try {
    const value: unknown = JSON.parse(text)
    return typeof value === 'object' && value !== null && !Array.isArray(value)
  } catch {
    return false
  }
}

describe('selectJsonFields', () => {
  it('returns only the named fields, with their original text', () => {
    const text = ' {"id": 9007199254740993, "items": [{"id": 1}], "note": "a\\"b", "größe": {"x": 1e2}} '
    expect(selectFields(text, 'id', 'note')).toBe('{"id": 9007199254740993,"note": "a\\"b"}')
    expect(selectFields(text, 'none')).toBe('{}')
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
    '[1]',
    '7',
    'text',
    '',
    '{',
  ])('returns null for %j, which is not a JSON object', (text) => {
    expect(isJsonObject(text)).toBe(false)
    expect(selectFields(text, 'a')).toBeNull()
  })

  it('returns null for an object that is nested too deeply', () => {
    expect(selectFields(`{"a":${'['.repeat(100)}${']'.repeat(100)}}`, 'a')).not.toBeNull()
    expect(selectFields(`{"a":${'['.repeat(600)}${']'.repeat(600)}}`, 'a')).toBeNull()
  })

  it('accepts the same texts as JSON.parse, including texts with one random character replaced', () => {
    const mutationArbitrary = fc.record({
      at: fc.nat(),
      character: fc.constantFrom(...'{}[]",:\\0189.eE+-tfn u\n'.split('')),
    })
    fc.assert(
      fc.property(
        fc.dictionary(fc.string(), fc.jsonValue()),
        fc.option(mutationArbitrary),
        (value, mutation) => {
          const text = JSON.stringify(value)
          const at = mutation === null ? 0 : mutation.at % text.length
          const mutatedText =
            mutation === null ? text : `${text.slice(0, at)}${mutation.character}${text.slice(at + 1)}`
          expect(selectFields(mutatedText) !== null).toBe(isJsonObject(mutatedText))
        },
      ),
      { seed: pickSeed(), numRuns: caseCount(2_000) },
    )
  })
})
