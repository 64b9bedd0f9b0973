import { expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { parseTime } from '#logic/filter/parse-time'
import {
  columnZoneLabel,
  dayBounds,
  formatDate,
  formatDateTime,
  formatIso,
  zoneLabel,
} from './format-time.ts'

it('shows and parses times in every zone as Intl does', () => {
  const random = new SeededRandom(65)
  for (const timeZone of Intl.supportedValuesOf('timeZone')) {
    const format = new Intl.DateTimeFormat('sv', { timeZone, dateStyle: 'short', timeStyle: 'medium' })
    const nowMs = Date.UTC(2020, 0) + Math.floor(random.next() * 200_000_000) * 1_000
    const text = formatDateTime(nowMs, timeZone)
    expect(text, timeZone).toBe(`${format.format(nowMs)}.000`)
    expect(Date.parse(formatIso(nowMs, timeZone)), timeZone).toBe(nowMs)
    expect(formatDateTime(Number(parseTime(text, { timeZone, nowMs })), timeZone)).toBe(text)
    const { fromMs, untilMs } = dayBounds(nowMs, timeZone)
    expect(parseTime('today', { timeZone, nowMs }), timeZone).toBe(fromMs)
    const isSameDay = (ms: number) => formatDate(ms, timeZone) === text.slice(0, 10)
    expect([fromMs - 1, fromMs, untilMs - 1, untilMs].map(isSameDay)).toEqual([false, true, true, false])
  }
})

it('knows a day of 23 hours, and labels an unknown zone as the UTC that it shows', () => {
  const { fromMs, untilMs } = dayBounds(Date.UTC(2026, 2, 29, 12), 'Europe/Zurich')
  expect((untilMs - fromMs) / 3_600_000).toBe(23)
  expect(zoneLabel('Asia/Kathmandu', fromMs)).toBe('UTC+5:45')
  expect([zoneLabel('Mars/Olympus', 0), formatDateTime(0, 'Mars/Olympus')]).toEqual([
    'UTC',
    '1970-01-01 00:00:00.000',
  ])
})

it('labels a column with an offset only if it holds all year', () => {
  const zones = ['utc', 'Asia/Kolkata', 'Europe/London', 'America/New_York']
  const labels = zones.map((zone) => columnZoneLabel(zone, Date.UTC(2026, 11, 30)))
  expect(labels).toEqual(['UTC', 'UTC+5:30', 'London', 'New York'])
})
