import { describe, expect, it } from 'vitest'
import { parseEndTime, parsePastTime, parseTime } from './parse-time.ts'

const nowMs = Date.parse('2026-03-01T12:00:00Z')
const utcOptions = { timeZone: 'utc', nowMs } as const
const parseToIso = (text: string) => {
  const timeMs = parseTime(text, utcOptions)
  return timeMs === null ? null : new Date(timeMs).toISOString()
}

describe('parseTime', () => {
  it('rejects a day that the month does not have', () => {
    expect(parseToIso('2026-02-31 10:00')).toBeNull()
  })

  it.each([
    ['10m ago', '2026-03-01T11:50:00.000Z'],
    ['2h', '2026-03-01T10:00:00.000Z'],
    ['90 minutes ago', '2026-03-01T10:30:00.000Z'],
    ['1 w ago', '2026-02-22T12:00:00.000Z'],
    ['now', '2026-03-01T12:00:00.000Z'],
    ['today', '2026-03-01T00:00:00.000Z'],
    ['yesterday', '2026-02-28T00:00:00.000Z'],
    ['yesterday 9:05', '2026-02-28T09:05:00.000Z'],
    ['14:30', '2026-03-01T14:30:00.000Z'],
    ['9:05', '2026-03-01T09:05:00.000Z'],
    ['2026-02-27', '2026-02-27T00:00:00.000Z'],
    ['2026-02-27 09:15', '2026-02-27T09:15:00.000Z'],
    ['2026-02-27T09:15:30.250Z', '2026-02-27T09:15:30.250Z'],
    ['2026-02-27 09:15:30,250', '2026-02-27T09:15:30.250Z'],
    ['2026-02-27 09:15+02:00', '2026-02-27T07:15:00.000Z'],
    ['1772366400', '2026-03-01T12:00:00.000Z'],
    ['2026-02-27-0500', '2026-02-27T05:00:00.000Z'],
    ['today -0500', '2026-03-01T05:00:00.000Z'],
    ['2026-02-2709:15', '2026-02-27T09:15:00.000Z'],
    ['PT2H', '2026-03-01T10:00:00.000Z'],
    ['1h 30min ago', '2026-03-01T10:30:00.000Z'],
    ['1772366400000', '2026-03-01T12:00:00.000Z'],
  ])('parses %s', (text, expected) => {
    expect(parseToIso(text)).toBe(expected)
  })

  it('accepts microsecond and nanosecond timestamps that fit in int64, and clamps times before 1970 to 0', () => {
    expect(parseTime('1700000000000123', utcOptions)).toBe(1_700_000_000_000_123)
    expect(parseTime('1700000000000123456', utcOptions)).toBe('1700000000000123456')
    expect(parseTime('9223372036854775808', utcOptions)).toBeNull()
    expect(parseTime('99999999999999d ago', utcOptions)).toBe(0)
  })

  it.each(['', 'soon', '42', '2026-13-40', '25:99', 'ago'])('rejects "%s"', (text) => {
    expect(parseTime(text, utcOptions)).toBeNull()
  })
})

it.each([
  ['22:30', '23:00', '2026-02-28T22:30Z', '2026-02-28T23:00Z'],
  ['22:30', '1:00', '2026-02-28T22:30Z', '2026-03-01T01:00Z'],
  ['11:00', '13:00', '2026-03-01T11:00Z', '2026-03-01T13:00Z'],
  ['00:30+14:00', 'now', '2026-03-01T10:30Z', '2026-03-01T12:00Z'],
  ['today 22:30', '23:00', '2026-03-01T22:30Z', '2026-03-01T23:00Z'],
])('takes the range from %s to %s in a log as %s to %s', (from, to, ...times) => {
  expect([parsePastTime(from, utcOptions), parseEndTime(to, utcOptions, from)]).toEqual(times.map(Date.parse))
})
