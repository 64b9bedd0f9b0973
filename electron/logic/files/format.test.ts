import { describe, expect, it } from 'vitest'
import { formatBytes, formatRate } from '#broker/data/text/format-bytes'
import { formatAgo, formatDuration } from '#broker/data/text/format-duration'
import { formatCompact, formatInteger, formatPercent, plural } from '#broker/data/text/format-number'
import { readDuration } from '#broker/data/text/read-amount'
import { formatDateTime, formatIso, formatTimeOfDay, zoneLabel } from '../../../renderer/lib/format-time.ts'

const TIMESTAMP_MS = Date.UTC(2026, 10, 21, 14, 3, 22, 118)

describe('formatInteger', () => {
  it.each([
    [0, '0'],
    [999, '999'],
    [1_204, '1,204'],
    [-1_234_567, '\u22121,234,567'],
    [Number.MAX_SAFE_INTEGER, '9,007,199,254,740,991'],
  ])('groups the digits of %d', (value, text) => {
    expect(formatInteger(value)).toBe(text)
  })
})

describe('formatCompact', () => {
  it.each([
    [9_999, '9,999'],
    [12_400, '12.4k'],
    [999_499, '999k'],
    [999_500, '1M'],
    [12_400_000, '12.4M'],
    [3_000_000_000, '3G'],
  ])('shortens %d', (value, text) => {
    expect(formatCompact(value)).toBe(text)
  })
})

describe('formatBytes', () => {
  it.each([
    [0, '0 B'],
    [999, '999 B'],
    [1_000, '1.0 KiB'],
    [1_258_291, '1.2 MiB'],
    [150 * 1024 * 1024, '150 MiB'],
    [5.5 * 1024 ** 4, '5.5 TiB'],
  ])('formats %d', (bytes, text) => {
    expect(formatBytes(bytes)).toBe(text)
  })
})

describe('formatRate', () => {
  it('never rounds a low, non-zero rate to 0', () => {
    expect(formatRate(0)).toBe('0 rec/s')
    expect(formatRate(0.02)).toBe('<0.1 rec/s')
    expect(formatRate(2.34)).toBe('2.3 rec/s')
    expect(formatRate(312.4)).toBe('312 rec/s')
  })
})

describe('formatDuration', () => {
  it.each([
    [0, '0 ms'],
    [850, '850 ms'],
    [1_500, '1.5 s'],
    [42_000, '42 s'],
    [252_000, '4 min 12 s'],
    [3_600_000, '1 h'],
    [7 * 24 * 3_600_000, '7 d'],
    [-1_500, '\u22121.5 s'],
  ])('formats %d ms', (ms, text) => {
    expect(formatDuration(ms)).toBe(text)
  })

  it('formatAgo uses only the largest unit', () => {
    expect(formatAgo(300)).toBe('just now')
    expect(formatAgo(4_200)).toBe('4 s ago')
    expect(formatAgo(3 * 24 * 3_600_000)).toBe('3 d ago')
  })
})

describe('readDuration', () => {
  it.each([
    ['2 d', 172_800_000],
    ['36h', 129_600_000],
    ['1 h 30 min', 5_400_000],
    ['1.5 days', 129_600_000],
    ['2 Weeks', 1_209_600_000],
    ['500ms', 500],
    ['53 m 50 s', 3_230_000],
    ['53 min 50 s', 3_230_000],
  ])('parses %j', (text, ms) => {
    expect(readDuration(text).value).toBe(ms)
  })

  it.each(['', '5', 'soon', '2 x', '2 d soon', '-1 d', '3 months'])('rejects %j', (text) => {
    expect(readDuration(text).value).toBeUndefined()
  })
})

describe('time formats', () => {
  it('include milliseconds in UTC', () => {
    expect(formatTimeOfDay(TIMESTAMP_MS, 'utc')).toBe('14:03:22.118')
    expect(formatDateTime(TIMESTAMP_MS, 'utc')).toBe('2026-11-21 14:03:22.118')
    expect(formatIso(TIMESTAMP_MS, 'utc')).toBe('2026-11-21T14:03:22.118Z')
    expect(zoneLabel('utc', TIMESTAMP_MS)).toBe('UTC')
  })
})

describe('plural and percentage formats', () => {
  it('use the singular and plural of a noun', () => {
    expect(plural(1, 'topic')).toBe('1 topic')
    expect(plural(0, 'topic')).toBe('0 topics')
    expect(plural(2, 'replica in sync', 'replicas in sync')).toBe('2 replicas in sync')
  })

  it('do not round a small percentage to 0', () => {
    expect(formatPercent(0.004)).toBe('<1\u202f%')
    expect(formatPercent(0.426)).toBe('43\u202f%')
  })
})
