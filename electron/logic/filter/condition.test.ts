import { describe, expect, it } from 'vitest'
import type { Condition } from '#contract/types/condition'
import { listUnprovenTargets } from '../records/unknown-fields.ts'
import { conditionText, parseCondition, textCondition, toRecordFilter } from './condition.ts'

const fieldTarget = (...path: string[]) => ({ type: 'field', path }) as const

describe('a condition entered as text', () => {
  it.each([
    ['totalCents >= 10000', { target: fieldTarget('totalCents'), operator: 'atLeast', value: '10000' }],
    ['totalCents≥10000', { target: fieldTarget('totalCents'), operator: 'atLeast', value: '10000' }],
    ['customer=c-1', { target: fieldTarget('customer'), operator: 'equals', value: 'c-1' }],
    [
      'lines.0.sku != desk',
      { target: fieldTarget('lines', '0', 'sku'), operator: 'equals', isNegated: true },
    ],
    ['lines[0].sku ~ ^a=b', { target: fieldTarget('lines', '0', 'sku'), operator: 'matches', value: '^a=b' }],
    ['"a b"."c.d" = 1', { target: fieldTarget('a b', 'c.d'), operator: 'equals', value: '1' }],
    ['value.key = 1', { target: fieldTarget('key'), value: '1' }],
    ['key = c-1', { target: { type: 'key' }, value: 'c-1' }],
    ['header source != load-test', { target: { type: 'header', name: 'source' }, isNegated: true }],
    ['header.source = web', { target: { type: 'header', name: 'source' }, value: 'web' }],
    ['voucher exists', { target: fieldTarget('voucher'), operator: 'exists', isNegated: false }],
    ['voucher missing', { target: fieldTarget('voucher'), operator: 'exists', isNegated: true }],
    ['note contains two words', { target: fieldTarget('note'), operator: 'contains', value: 'two words' }],
    ['!= staff', { target: { type: 'any' }, operator: 'contains', value: 'staff', isNegated: true }],
    ['~ staff-[0-9]+', { target: { type: 'any' }, operator: 'matches', value: 'staff-[0-9]+' }],
    ['currency =', { target: fieldTarget('currency'), value: '' }],
  ])('parses %s', (text, expected) => {
    expect(parseCondition(text)).toMatchObject(expected)
  })

  it.each(['staff-40', 'two words', 'https://shop.example/a?b=c', '{"a":1}', '"a=b"', ''])(
    'parses %s as a text search',
    (text) => {
      expect(parseCondition(text)).toBeNull()
    },
  )

  it.each([
    '3f2b8c1e-7a4d-4e9b-b6c0-5d1e8f7a2c94',
    '9b74c9897bac770ffc029102a200c5de4f1d6a0b83e2c7f5a1d4e8b06c3f9a27',
    'com.example.billing.InvoiceNotFoundException: no invoice',
  ])('parses the pasted id %s as a text search', (text) => {
    expect(parseCondition(text)).toBeNull()
  })

  it.each([
    'totalCents ≥ 10000',
    'header source ≠ load-test',
    'voucher missing',
    '"a b".c = 1',
    'value.key = 1',
    'note contains x y',
    '≠ staff',
    'partition = 3',
  ])('returns the same text after parsing and formatting %s', (text) => {
    const condition = parseCondition(text)
    expect(condition === null ? null : conditionText(condition)).toBe(text)
  })

  it('formats a text search with quotation marks if its text looks like a condition', () => {
    expect(conditionText(textCondition('a = b'))).toBe('"a = b"')
  })
})

describe('toRecordFilter', () => {
  const context = { isCaseSensitive: false, timeZone: 'utc', nowMs: Date.UTC(2026, 2, 1, 12) } as const
  // The cast is safe, because every text in these tests is a complete condition.
  const parseFilter = (text: string) => toRecordFilter(parseCondition(text) as Condition, context)

  it('converts a time to epoch milliseconds', () => {
    expect(parseFilter('time >= 2026-03-01 09:15')).toMatchObject({
      value: String(Date.UTC(2026, 2, 1, 9, 15)),
    })
    expect(parseFilter('time < 2 h ago')).toMatchObject({ value: String(Date.UTC(2026, 2, 1, 10)) })
  })

  it.each([
    ['time > soon', 'is not a time'],
    ['offset > x', 'is not a number'],
    ['note ~ [a', 'regular expression is invalid'],
  ])('returns an error message for the invalid condition %s', (text, problem) => {
    expect(parseFilter(text)).toContain(problem)
  })
})

it.each([
  ['total > 10\u202f000', { value: '10000' }],
  ["offset = 1'200", { value: '1200' }],
  ['code = 10 000', { value: '10 000' }],
  ['total >= 1,000', expect.stringContaining('is an ambiguous number')],
])('reads the number in %s', (text, expected) => {
  const condition = parseCondition(text) ?? expect.fail('no condition')
  const filter = toRecordFilter(condition, { isCaseSensitive: false, timeZone: 'utc', nowMs: 0 })
  expect({ filter }).toMatchObject({ filter: expected })
})

it('takes a pasted URL with a query as text, and a name that ends with a question mark as a field', () => {
  expect(parseCondition('/apis/storage.k8s.io/v1/drivers?limit=500&version=77')).toBeNull()
  expect(parseCondition('active? = true')?.target).toEqual({ type: 'field', path: ['active?'] })
})

it('does not look for a header that only a pasted line of a log seems to name', () => {
  const context = { isCaseSensitive: false, nowMs: 0, timeZone: 'utc' } as const
  const filter = toRecordFilter(textCondition('Error: the user is not authorized'), context)
  expect(filter).toMatchObject({ or: [{ target: { type: 'header' } }] })
  expect(typeof filter === 'string' ? filter : listUnprovenTargets([filter], true)).toEqual([])
})
