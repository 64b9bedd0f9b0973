import { describe, expect, it } from 'vitest'
import { MAX_JSON_DEPTH } from '#broker/data/json/json-node'
import { formatJson, parseJson, tokenizeJson } from './json-lossless.ts'

const roundTrip = (text: string) => {
  const parseResult = parseJson(text)
  return parseResult.isOk ? formatJson(parseResult.root, 0) : parseResult.problem.message
}

describe('parseJson', () => {
  it.each([
    '{"id":12345678901234567890}',
    '{"price":1.0,"tiny":1e-400,"huge":1E+400,"minus":-0}',
    '[0.1000000000000000055511151231257827]',
    '{"a":1,"a":2}',
    '"\\u00e9\\ud83d\\ude00"',
    '[]',
    '{}',
    'null',
    '[true,false,null,"",{"":[]}]',
  ])('returns %s unchanged after parsing and formatting', (text) => {
    expect(roundTrip(text)).toBe(text)
  })

  it('decodes escape sequences in strings and keys', () => {
    const parseResult = parseJson('"a\\n\\u0041"')
    expect(parseResult.isOk && parseResult.root.kind === 'string' && parseResult.root.value).toBe('a\nA')
  })

  it.each([
    ['', 'A JSON value is expected here.'],
    ['{', 'A closing } is expected here.'],
    ['{a:1}', 'This is not valid JSON. Keys and strings need double quotes.'],
    ['{"a":1,}', 'JSON does not allow a comma after the last value.'],
    ['1 // one', 'JSON does not allow comments.'],
    ['[1,]', 'JSON does not allow a comma after the last value.'],
    ['[-Infinity]', 'JSON does not allow NaN or Infinity. Write null or a string.'],
    ['[1 2]', 'A comma or a closing bracket is expected here.'],
    ['01', 'The JSON document must end here.'],
    ['1.', 'This number is not valid JSON.'],
    ['"\u0001"', 'This string is not valid JSON.'],
    ['"abc', 'This string is not valid JSON.'],
    ['1 2', 'The JSON document must end here.'],
    ['tru', 'This is not valid JSON. Keys and strings need double quotes.'],
  ])('reports a problem for %j', (text, message) => {
    expect(roundTrip(text)).toBe(message)
  })

  it('reports the line and the column of a problem', () => {
    const parseResult = parseJson('{\n  "a": 1,\n  "b": x\n}')
    expect(parseResult.isOk ? null : [parseResult.problem.line, parseResult.problem.column]).toEqual([3, 8])
  })

  it('rejects deeply nested documents', () => {
    const deepDocument = '['.repeat(MAX_JSON_DEPTH + 2)
    expect(roundTrip(deepDocument)).toContain('nested at most')
  })
})

describe('formatJson', () => {
  it('indents the document and writes empty objects and arrays on one line', () => {
    const parseResult = parseJson('{"a":[1,{}],"b":[]}')
    expect(parseResult.isOk && formatJson(parseResult.root)).toBe(
      '{\n  "a": [\n    1,\n    {}\n  ],\n  "b": []\n}',
    )
  })
})

describe('tokenizeJson', () => {
  it('returns tokens that cover the whole text, and distinguishes keys from string values', () => {
    const text = '{ "a": [1, "b", null, true] }'
    const tokens = tokenizeJson(text) ?? []
    expect(tokens.map((token) => text.slice(token.start, token.end)).join('')).toBe(text)
    expect(tokens.filter((token) => token.type === 'key')).toHaveLength(1)
    expect(tokens.filter((token) => token.type === 'string')).toHaveLength(1)
  })

  it('returns null for invalid JSON', () => {
    expect(tokenizeJson('{nope}')).toBeNull()
  })
})
