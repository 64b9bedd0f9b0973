import { describe, expect, it } from 'vitest'
import { guessTimeUnit, timestampAsText } from './record-time.ts'

const AT_MS = Date.parse('2023-11-14T22:13:20.123Z')

describe('record timestamps', () => {
  it.each([
    ['a timestamp in milliseconds', AT_MS, null],
    ['the last day of 9999', Date.parse('9999-12-31T23:59:59.999Z'), null],
    ['a missing timestamp', -1, null],
    ['the smallest integer', '-9223372036854775808', null],
    ['a timestamp in microseconds', 1_700_000_000_123_456, { unit: 'microseconds', timestampMs: AT_MS }],
    ['a timestamp in nanoseconds', '1700000000123999999', { unit: 'nanoseconds', timestampMs: AT_MS }],
    [
      'the largest integer',
      '9223372036854775807',
      { unit: 'nanoseconds', timestampMs: Date.parse('2262-04-11T23:47:16.854Z') },
    ],
  ])('`guessTimeUnit` returns the expected unit, or null, for %s', (_what, time, expected) => {
    expect(guessTimeUnit(time)).toEqual(expected)
  })

  it('timestampAsText returns an ISO date for milliseconds, and the raw number otherwise', () => {
    const times = [AT_MS, '1700000000123456789', -1, '-9223372036854775808']
    expect(times.map(timestampAsText)).toEqual([
      '2023-11-14T22:13:20.123Z',
      '1700000000123456789',
      '-1',
      '-9223372036854775808',
    ])
  })
})
