import { describe, expect, it } from 'vitest'
import {
  findJsonPathAtPosition,
  findJsonRoot,
  findJsonValue,
  listJsonChildren,
  readJsonScalar,
} from './json-outline.ts'

const summarizeChildren = (text: string, limit = 100) => {
  const { children, count } = listJsonChildren(text, findJsonRoot(text), limit)
  return { count, rows: children.map(({ name, type, start, end }) => [name, type, text.slice(start, end)]) }
}

describe('listJsonChildren', () => {
  it('returns the children of one level with their source text', () => {
    const text =
      ' { "a\\"b" : [1, {"x": "]"}] , "id":12345678901234567890,"n": null, "n": true, "s":"\\\\" } '
    expect(summarizeChildren(text)).toEqual({
      count: 5,
      rows: [
        ['a"b', 'array', '[1, {"x": "]"}]'],
        ['id', 'number', '12345678901234567890'],
        ['n', 'null', 'null'],
        ['n', 'boolean', 'true'],
        ['s', 'string', '"\\\\"'],
      ],
    })
  })

  it('names array items by their index, and includes the items beyond the limit in `count`', () => {
    expect(summarizeChildren('[ "a", -1.50 ,{}, [ ] ]', 2)).toEqual({
      count: 4,
      rows: [
        ['0', 'string', '"a"'],
        ['1', 'number', '-1.50'],
      ],
    })
  })

  it.each(['{}', '[ ]', ' [\n] '])('returns no children for %j', (text) => {
    expect(summarizeChildren(text)).toEqual({ count: 0, rows: [] })
  })

  it.each(['[}]', '{]', '{a:1}', '{"a"', '[1,,2]', '["a', '{"a":}', '[', '{"\\x":1}'])(
    'terminates for the invalid JSON %j',
    (text) => {
      expect(summarizeChildren(text).count).toBeLessThan(3)
    },
  )

  it('accepts a document that is a single number', () => {
    expect(findJsonRoot(' -0.10 ')).toEqual({ type: 'number', start: 1, end: 6 })
  })
})

describe('findJsonValue', () => {
  const text = '{"items":[{"sku":"a\\n"},{"sku":12345678901234567890}],"x":1,"x":2}'
  const valueAtPath = (...path: string[]) => {
    const span = findJsonValue(text, path)
    return span === null ? null : readJsonScalar(text, span)
  }

  it('returns the value at a path without rounding large numbers', () => {
    expect(valueAtPath('items', '0', 'sku')).toBe('a\n')
    expect(valueAtPath('items', '1', 'sku')).toBe('12345678901234567890')
    expect(valueAtPath('x')).toBe('2')
  })

  it('returns null when a part of the path does not exist', () => {
    expect([valueAtPath('items', '2'), valueAtPath('x', 'y'), valueAtPath('none')]).toEqual([
      null,
      null,
      null,
    ])
  })
})

describe('findJsonPathAtPosition', () => {
  const text = '{"a":1,"customer":{"id":"c-1","tags":["x","y"]},"b":2}'
  it.each([
    ['1,', ['a'], '1'],
    ['"id"', ['customer', 'id'], '"c-1"'],
    ['c-1', ['customer', 'id'], '"c-1"'],
    ['y', ['customer', 'tags', '1'], '"y"'],
  ])('returns the path and the value at the position of %s', (searchText, path, source) => {
    const match = findJsonPathAtPosition(text, text.indexOf(searchText))
    expect(match?.path).toEqual(path)
    expect(match === null ? '' : text.slice(match.span.start, match.span.end)).toBe(source)
  })

  it('returns null if the position is not inside a child of the root value', () => {
    expect(findJsonPathAtPosition(text, 0)).toBeNull()
    expect(findJsonPathAtPosition('plain text', 3)).toBeNull()
  })
})
