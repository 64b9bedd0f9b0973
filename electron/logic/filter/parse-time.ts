/**
 * Parses times that the user enters: `14:30`, `yesterday`, `yesterday 9:00`, `2026-03-01 09:15:30`, `2 h ago`, ISO
 * 8601, epoch milliseconds, and the forms of logs (`time-forms.ts`).
 */

import { DAY_MS, SECOND_MS } from '#broker/base'
import { NANOS_PER_MS, openDisplayZone, parseRecordTime, readDuration, toInstantMs } from '#broker/data'
import type { Settings } from '#contract/app/settings'
import type { Int64 } from '#contract/values'

/** Ten digits are the seconds of a time between 2001 and 2286. */
const EPOCH_SECONDS_DIGITS = 10

/** Shorter numbers are not accepted as epoch milliseconds. The smallest 12-digit timestamp is in 1973. */
const MIN_EPOCH_DIGITS = 12

/** Maximum number of digits of a 64-bit integer. */
const MAX_EPOCH_DIGITS = 19

/** What a relative time, or a time without a zone, refers to. */
export interface TimeContext {
  readonly timeZone: Settings['timeZone']
  readonly nowMs: number
}

/**
 * Returns epoch milliseconds, or null if the text is not a time. A number of 10 digits is in seconds. One of 12 to 19 digits
 * is returned unchanged, even if it is in microseconds or nanoseconds, because records can have such timestamps. A time without a date refers to
 * the current day.
 */
export function parseTime(text: string, context: TimeContext): Int64 | null {
  return parseOnDay(text, context, 0)
}

/** Like `parseTime`, for a start in a log: a time of day without a date is its latest occurrence that has passed. */
export function parsePastTime(text: string, context: TimeContext): Int64 | null {
  if (!/^["'[(]?\d\d?:\d\d/.test(text.trim())) return parseTime(text, context)
  // A time with another zone can be on the previous or the next day.
  const times = [-2, -1, 0, 1].map((dayCount) => parseOnDay(text, context, dayCount))
  return times.findLast((timeMs) => Number(timeMs) <= context.nowMs) ?? null
}

/** Parses the end of a range. A time of day is in the past like that of a start, if the range starts at an earlier time. */
export function parseEndTime(text: string, context: TimeContext, startText: string): Int64 | null {
  const [startMs, endMs] = [parsePastTime(startText, context), parsePastTime(text, context)]
  return startMs !== null && Number(endMs) > Number(startMs) ? endMs : parseTime(text, context)
}

/** A time without a date is `dayCount` days after the current day. */
function parseOnDay(text: string, context: TimeContext, dayCount: number): Int64 | null {
  const bareText = text.trim().replace(/^["'[(]([^,]*(?:,[^,]*)?)["'\])]$/, '$1')
  if (bareText === 'now') return context.nowMs
  const ageMs = readDuration(bareText.replace(/(?<!\s)\s+ago$/, '')).value
  if (ageMs !== undefined) return Math.max(0, context.nowMs - ageMs)
  if (/^\d+$/.test(bareText)) return parseTimestamp(bareText)
  const zone = openDisplayZone(context.timeZone)
  const [dayAndSpace = '', day = 'today'] = /^(?:(today|yesterday)[ T]?|(?=\d\d?:\d\d))/.exec(bareText) ?? [
    undefined,
    '',
  ]
  const clock = bareText.slice(dayAndSpace.length)
  const fullText =
    day === ''
      ? bareText
      : `${resolveDate(day, context.nowMs + zone.offsetMsAt(context.nowMs) + dayCount * DAY_MS)}${/^\d/.test(clock) ? ' ' : ''}${clock}`
  // A typed time may lack the space before its clock, or the clock itself. In a record, `2026-03-01-0500` is a name.
  const timeText = fullText
    .replace(/^(\d{4}-\d\d-\d\d)(?=\d\d?:)/, '$1 ')
    .replace(/^(\d{4}-\d\d-\d\d)[ T]? ?(Z|UTC|GMT|[+-]\d\d:?\d\d(?:\[.*\])?|Z\[.*\])?$/, '$1T00:00$2')
  const time = parseRecordTime(timeText, { year: new Date(context.nowMs).getUTCFullYear() })
  // The name of a zone is not applied, so it counts only after an offset.
  if (time === null || (!time.hasZone && /[a-z]\]$/i.test(fullText))) return null
  const timeMs = Number(time.nanos / NANOS_PER_MS)
  return time.hasZone ? timeMs : toInstantMs(timeMs, zone)
}

/** Like `parseTime`, for the timestamp of a new record: it cannot be before 1970, and a short number is milliseconds. */
export function parseRecordTimestamp(text: string, context: TimeContext): Int64 | null {
  const timestampMs = /^(\d{1,9}|\d{11})$/.test(text.trim()) ? Number(text) : parseTime(text, context)
  return timestampMs !== null && Number(timestampMs) >= 0 ? timestampMs : null
}

function resolveDate(day: string, wallClockMs: number): string {
  // On the wall clock, every day has 24 hours.
  return new Date(wallClockMs - (day === 'today' ? 0 : DAY_MS)).toISOString().slice(0, 10)
}

/**
 * Parses an epoch timestamp. Returns large values as strings, because a JavaScript number cannot represent all
 * timestamps in nanoseconds.
 */
function parseTimestamp(digits: string): Int64 | null {
  if (digits.length === EPOCH_SECONDS_DIGITS) return Number(digits) * SECOND_MS
  if (digits.length < MIN_EPOCH_DIGITS || digits.length > MAX_EPOCH_DIGITS) return null
  const value = BigInt(digits)
  if (BigInt.asIntN(64, value) !== value) return null
  return Number.isSafeInteger(Number(value)) ? Number(value) : String(value)
}
