import { expect, it } from 'vitest'
import { parseCondition, toRecordFilter } from './condition.ts'
import { compileFieldPredicate } from './field-path.ts'
import { convertCondition, pinTime } from './pinned-time.ts'

/** Compiles a condition as a tab does, which stores a time with its offset. */
function toFilter(text: string, timeZone = 'Europe/Berlin') {
  const condition = convertCondition(parseCondition(text) ?? expect.fail(text), pinTime, timeZone)
  return toRecordFilter(condition, { timeZone, nowMs: Date.UTC(2026, 5, 1), isCaseSensitive: false })
}

/** Returns `match`, `other` or `reported` for each JSON text. */
function classify(text: string, values: readonly string[], timeZone?: string): string[] {
  const filter = toFilter(text, timeZone)
  if (typeof filter === 'string') return expect.fail(filter)
  return values.map((value) => {
    let outcome = 'other'
    const { inField } = compileFieldPredicate(['at'], filter, () => {
      outcome = 'reported'
    })
    return inField(value) ? 'match' : outcome
  })
}

it.each([
  '"2026-03-02 18:00:00 +0900 JST"',
  '"2026-03-02 09:00:00 +0000 UTC m=+0.000123"',
  '"2026-03-02 09:00:00 GMT"',
  '"2026/03/02 10:00:00"',
  '"20260302T090000Z"',
  '"Mon, 02 Mar 2026 09:00:00 GMT"',
  '"Mon, 2 Mar 2026 04:00:00 -0500"',
  '"Mon Mar 02 2026 14:30:00 GMT+0530 (India Standard Time)"',
  '"Mon Mar 02 09:00:00 UTC 2026"',
  '1.772442E9',
  '"[02/Mar/2026:09:00:00 +0000]"',
  '"Mar 2, 2026 @ 10:00:00.000"',
  '"March 2, 2026 at 9:00 AM UTC"',
  '"02.03.2026 10:00"',
  '[2026,3,2,10,0]',
  '{"long":1772442000000}',
])('reads %s as 10:00 in Berlin', (value) => {
  const outcomes = ['=', '<', '>'].flatMap((symbol) => classify(`at ${symbol} 2026-03-02 10:00`, [value]))
  expect(outcomes).toEqual(['match', 'other', 'other'])
})

it.each(['>=', '<'])('reports what %s cannot read as a time, unless it has no digit', (symbol) => {
  const values = ['"03/02/2026"', '"2026-03-02 10:00 CST"', '20260302100000', '-86400000', '{"$date":1}']
  expect(classify(`at ${symbol} 2026-03-02`, values)).toEqual(values.map(() => 'reported'))
  expect(classify(`at ${symbol} 2 h ago`, ['"n/a"', '""', 'null'])).toEqual(['other', 'other', 'other'])
})

it('tests a text that only looks like a relative time without a report', () => {
  expect(classify('at = 5m', ['"5m"', '"10m"'])).toEqual(['match', 'other'])
})

it.each(['utc', 'Europe/Berlin', 'America/Lima'])('compares names that start with a date in %s', (zone) => {
  const names = ['"2026-03-01-2359"', '"2026-03-02-001"', '"2026-03-02#9"']
  expect(classify('at >= 2026-03-02', names, zone)).toEqual(['other', 'match', 'match'])
})

it('reports no array whose items are times', () => {
  expect(classify('at = 2026-03-02', ['["2026-03-01"]', '["2026-03-02"]'])).toEqual(['other', 'match'])
})

it('reads the order of day and month from the condition', () => {
  const days = ['"03/13/2026"', '"03/15/2026"', '"04/02/2026"', '"12/31/2025"']
  expect(classify('at >= 03/15/2026', days)).toEqual(['other', 'match', 'match', 'other'])
  expect(classify('at >= 15/03/2026', ['"04/02/2026"', '"02/04/2026"'])).toEqual(['other', 'match'])
})

it.each([
  '[2026-03-02 10:00:00,000]',
  'Mar  2 10:00:00',
  '2 March 2026 10:00',
  '2026-03-02T10:00+01:00[Europe/Zurich]',
])('takes %s from a log for a timestamp', (value) => {
  expect(toFilter(`time >= ${value}`)).toMatchObject({ value: String(Date.UTC(2026, 2, 2, 9)) })
})

it('compares times of day', () => {
  const times = ['"09:30:00.000"', '"10:30:00.000"']
  expect(classify('at >= 9:45', times)).toEqual(['other', 'match'])
  expect(classify('at = 10:30', times)).toEqual(['other', 'match'])
})

it.each(['1 month ago', 'Yesterday', '2026-02-30', '2026-10-25 25:00', '32.10.2025', '03/02/2026 10:00'])(
  'refuses to order by %s',
  (value) => {
    expect(toFilter(`at > ${value}`)).toContain('is not a time')
  },
)

it.each(['2026-03-02 09:00 UTC', '2026-03-02 10:00 +01:00'])('takes %s for a timestamp', (value) => {
  expect(toFilter(`time >= ${value}`)).toMatchObject({ value: String(Date.UTC(2026, 2, 2, 9)) })
})

it.each([
  ['> 9.5s', '100s', '9s'],
  ['> 10s', '100s', '9.999999999s'],
  ['< 500ms', '0.499s', '1s'],
  ['>= 2 minutes', 'PT1H', 'PT1M59.5S'],
  ['> 1d', 'P0M1DT0.001S', '23h59m'],
  ['< -1s', '-10s', '-0.500s'],
  ['> 10', '100s', '9s'],
  ['= 1.5s', '1.500s', '15s'],
  ['< -5', '-Infinity', 'Infinity'],
  ['> -5', 'Infinity', '-Infinity'],
])('finds with %s the size %s, but not %s', (comparison, ...texts) => {
  const values = texts.map((text) => `"${text}"`)
  expect(classify(`at ${comparison}`, values)).toEqual(['match', 'other'])
})
