import { describe, expect, it } from 'vitest'
import type { Condition } from '#contract/types/condition'
import { parseCondition, textCondition } from '#logic/filter/condition'
import { createHighlighter, previewStartIndex } from './highlight.ts'

const highlightedTexts = (conditions: readonly Condition[], text: string, part: 'key' | 'value' = 'value') =>
  createHighlighter(conditions, false)(text, part).map(({ start, end }) => text.slice(start, end))
// The cast is safe, because every text in these tests is a complete condition.
const condition = (text: string) => parseCondition(text) as Condition

describe('highlighted matches', () => {
  it('ignore case unless the search is case-sensitive', () => {
    expect(highlightedTexts([textCondition('staff-40')], 'a STAFF-40 b staff-40')).toEqual([
      'STAFF-40',
      'staff-40',
    ])
    expect(createHighlighter([textCondition('Staff')], true)('STAFF staff', 'value')).toEqual([])
  })

  it('are limited to the key or value that the condition targets', () => {
    expect(highlightedTexts([condition('key = c-1')], 'c-1')).toEqual([])
    expect(highlightedTexts([condition('key = c-1')], 'c-1', 'key')).toEqual(['c-1'])
  })

  it('match special characters literally, except in regular expressions', () => {
    expect(highlightedTexts([textCondition('a.b(')], 'axb( a.b(')).toEqual(['a.b('])
    expect(highlightedTexts([condition(String.raw`~ c-\d\d`)], 'c-1 c-22')).toEqual(['c-22'])
  })

  it('are omitted for a regular expression that could block the UI', () => {
    expect(highlightedTexts([condition('~ (a+)+$')], `${'a'.repeat(40)}!`)).toEqual([])
  })

  it.each([
    [String.raw`(\w|\d)*!`, '1'.repeat(60)],
    [`${'a?'.repeat(40)}${'a'.repeat(40)}!`, 'a'.repeat(60)],
    [`${'(a|.)'.repeat(40)}!`, 'a'.repeat(60)],
    ['a.*!', 'a'.repeat(1_000_000)],
  ])('keep the other conditions if %s would take too long for the text', (pattern, text) => {
    expect(highlightedTexts([condition(`~ ${pattern}`), textCondition('end')], `${text} end`)).toEqual([
      'end',
    ])
  })

  it('include a pattern that is fast in a long text', () => {
    const text = `${'x '.repeat(500_000)}2026-17`
    expect(highlightedTexts([condition(String.raw`~ \d{4}-\d+`)], text)).toEqual(['2026-17'])
  })

  it('do not include the text of a `!=` condition', () => {
    expect(highlightedTexts([condition('!= staff')], 'staff')).toEqual([])
  })
})

describe('the start of a preview', () => {
  const text = '{"orderId":108047,"customer":"c-1","voucher":"STAFF-40","lines":[]}'
  const previewFor = (searchText: string) => {
    const start = text.indexOf(searchText)
    return text.slice(previewStartIndex(text, { start, end: start + searchText.length }))
  }

  it('is the start of the JSON property that contains the match', () => {
    expect(previewFor('STAFF')).toMatch(/^"voucher":"STAFF-40"/)
    expect(previewFor('c-1')).toMatch(/^"customer"/)
  })

  it('is the start of the text if the first property matches or if there is no match', () => {
    expect(previewFor('108047')).toBe(text)
    expect(previewStartIndex(text, undefined)).toBe(0)
  })

  it('is a few characters before the match if the text is long', () => {
    const longText = `${'x '.repeat(200)}needle`
    expect(longText.slice(previewStartIndex(longText, { start: 400, end: 406 }))).toMatch(/^(x ){6}needle$/)
  })
})

it('highlights a match that contains a JSON escape sequence', () => {
  const search = { target: { type: 'any' }, operator: 'contains', value: 'zürich', isNegated: false } as const
  expect(createHighlighter([search], false)('"Z\\u00fcrich"', 'value')).toEqual([{ start: 1, end: 12 }])
})
