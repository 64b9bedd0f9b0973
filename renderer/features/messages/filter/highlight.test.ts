import { describe, expect, it } from 'vitest'
import { type Condition, parseCondition, textCondition } from '../../../domain/record-filter/condition.ts'
import { highlighterFor, previewStart } from './highlight.ts'

const found = (conditions: readonly Condition[], text: string, part: 'key' | 'value' = 'value') =>
  highlighterFor(conditions, false)(text, part).map(({ start, end }) => text.slice(start, end))
// Every text in these tests is a complete condition.
const condition = (text: string) => parseCondition(text) as Condition

describe('highlighted matches', () => {
  it('ignore case unless the search is case-sensitive', () => {
    expect(found([textCondition('staff-40')], 'a STAFF-40 b staff-40')).toEqual(['STAFF-40', 'staff-40'])
    expect(highlighterFor([textCondition('Staff')], true)('STAFF staff', 'value')).toEqual([])
  })

  it('are limited to the key or value that the condition targets', () => {
    expect(found([condition('key = c-1')], 'c-1')).toEqual([])
    expect(found([condition('key = c-1')], 'c-1', 'key')).toEqual(['c-1'])
  })

  it('match special characters literally, except in regular expressions', () => {
    expect(found([textCondition('a.b(')], 'axb( a.b(')).toEqual(['a.b('])
    expect(found([condition(String.raw`~ c-\d\d`)], 'c-1 c-22')).toEqual(['c-22'])
  })

  it('do not include expressions that could block the UI', () => {
    expect(found([condition('~ (a+)+$')], `${'a'.repeat(40)}!`)).toEqual([])
  })

  it('do not include the text of a `!=` condition', () => {
    expect(found([condition('!= staff')], 'staff')).toEqual([])
  })
})

describe('the start of a preview', () => {
  const text = '{"orderId":108047,"customer":"c-1","voucher":"STAFF-40","lines":[]}'
  const at = (sought: string) => {
    const start = text.indexOf(sought)
    return text.slice(previewStart(text, { start, end: start + sought.length }))
  }

  it('is the start of the JSON property that contains the match', () => {
    expect(at('STAFF')).toMatch(/^"voucher":"STAFF-40"/)
    expect(at('c-1')).toMatch(/^"customer"/)
  })

  it('is the start of the text if the first property matches or if there is no match', () => {
    expect(at('108047')).toBe(text)
    expect(previewStart(text, undefined)).toBe(0)
  })

  it('is shortly before a match in a long text', () => {
    const long = `${'x '.repeat(200)}needle`
    expect(long.slice(previewStart(long, { start: 400, end: 406 }))).toMatch(/^(x ){6}needle$/)
  })
})

it('highlights a match that JSON escapes', () => {
  const search = { target: { type: 'any' }, operator: 'contains', value: 'zürich', isNegated: false } as const
  expect(highlighterFor([search], false)('"Z\\u00fcrich"', 'value')).toEqual([{ start: 1, end: 12 }])
})
