/** Converts between nanoseconds and the times of SQL, for all years that PostgreSQL has. */

import { DAY_MS } from '../../../../base/index.ts'
import { toInstantMs } from '../../../../data/index.ts'
import { parseLogicalTime, type TimeZone } from '../../../../data/serde/index.ts'
import { parseDateTime, splitDate } from '../postgres/postgres-text.ts'

/** The length of a day. */
export const DAY_NANOS = 86_400_000_000_000n
/** The length of a millisecond. */
export const MS_NANOS = 1_000_000n
/** `Date` ends soon after this, so times beyond it get the offset of the limit. */
const MAX_ZONED_MS = 8e15

const pad = (value: number | bigint, length = 2) => String(value).padStart(length, '0')
const toZonedMs = (nanos: bigint) => Math.max(-MAX_ZONED_MS, Math.min(MAX_ZONED_MS, Number(nanos / MS_NANOS)))

/** Reads a date or timestamp of SQL or ISO 8601. Returns null for anything else, such as a zero date or infinity. */
export function parseNanos(text: string): bigint | null {
  const nanos = parseLogicalTime(text.length === 10 ? `${text} 00:00` : text, {
    kind: 'timestamp',
    fractionDigits: 9,
  })
  if (nanos !== null) return BigInt(nanos)
  const [, year, date, time = '00:00:00', era = ''] =
    /^([+-]?\d{4,7})(-\d\d-\d\d)(?:[T ](\d\d:\d\d:\d\d(?:\.\d{1,6})?))?(?:Z|\+00)?( BC)?$/.exec(text) ?? []
  if (year === undefined || (year.length === 4 && era === '')) return null
  const { days, micros } = parseDateTime(
    Number(year) > 0 ? `${Number(year)}${date} ${time}${era}` : `${1 - Number(year)}${date} ${time} BC`,
  )
  return BigInt(days) * DAY_NANOS + BigInt(micros) * 1_000n
}

/** Formats a time of day, or a duration with a sign and any number of hours. */
export function formatDuration(nanos: bigint, fractionDigits: number): string {
  if (nanos < 0n) return `-${formatDuration(-nanos, fractionDigits)}`
  const seconds = nanos / 1_000_000_000n
  return `${pad(seconds / 3_600n)}:${pad((seconds / 60n) % 60n)}:${pad(seconds % 60n)}.${pad(nanos % 1_000_000_000n, 9).slice(0, fractionDigits)}`
}

/** Formats a timestamp, or without `fractionDigits`, only its date. */
export function formatNanos(nanos: bigint, fractionDigits: number | null): string {
  const timeOfDay = ((nanos % DAY_NANOS) + DAY_NANOS) % DAY_NANOS
  const { year, monthAndDay } = splitDate(Number((nanos - timeOfDay) / DAY_NANOS))
  const time = fractionDigits === null ? '' : ` ${formatDuration(timeOfDay, fractionDigits)}`
  return year > 0 ? `${pad(year, 4)}${monthAndDay}${time}` : `${pad(1 - year, 4)}${monthAndDay}${time} BC`
}

/** Returns what the clocks of a zone show at an instant. */
export function toLocalNanos(nanos: bigint, zone: TimeZone): bigint {
  return nanos + BigInt(zone.offsetMsAt(toZonedMs(nanos))) * MS_NANOS
}

/** The inverse of `toLocalNanos`. A time that occurs twice is the earlier instant. */
export function toInstantNanos(nanos: bigint, zone: TimeZone): bigint {
  const localMs = toZonedMs(nanos)
  return nanos + BigInt(toInstantMs(localMs, zone) - localMs) * MS_NANOS
}

/** Returns how far the clocks jump at a local time: positive if it never occurs, negative if it occurs twice, or else 0. */
export function findJumpNanos(nanos: bigint, zone: TimeZone): bigint {
  const localMs = toZonedMs(nanos)
  const [before, after] = [zone.offsetMsAt(localMs - DAY_MS), zone.offsetMsAt(localMs + DAY_MS)]
  const fits = (offsetMs: number) => zone.offsetMsAt(localMs - offsetMs) === offsetMs
  return before !== after && fits(before) === fits(after) ? BigInt(after - before) * MS_NANOS : 0n
}
