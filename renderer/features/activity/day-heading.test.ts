import { expect, it } from 'vitest'
import { dayHeading } from './day-heading.ts'

it.each([
  ['2026-01-01T00:00:00Z', 'Today'],
  ['2025-12-31T23:59:59Z', 'Yesterday, 2025-12-31'],
  ['2025-12-30T23:59:59Z', '2025-12-30'],
  ['2026-01-02T00:00:00Z', '2026-01-02'],
])('dayHeading formats %s as "%s"', (time, heading) => {
  const nowMs = Date.parse('2026-01-01T00:05:00Z')
  expect(dayHeading(Date.parse(time), { nowMs, timeZone: 'utc' })).toBe(heading)
})
