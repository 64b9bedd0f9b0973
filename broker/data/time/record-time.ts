/**
 * Reads an absolute time: a date with or without a clock and a zone, or an epoch number. Every other reader of times builds on it.
 * It accepts forms that Temporal rejects, such as `24:00` and the output of Go.
 */
import { type DateHints, toIsoForm } from './time-forms.ts'

/** The nanoseconds of one millisecond. */
export const NANOS_PER_MS = 1_000_000n
const FRACTION_DIGITS = 9

/** ISO 8601, and what databases, Go and Java's `ZonedDateTime` make of it. The time and the zone are optional. */
const RECORD_TIME =
  /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d)(:\d\d)?(?:[.,](\d+))?)? ?(?:(Z|UTC|GMT)|([+-])(\d\d)(?::?(\d\d))?(?: [a-z]{3,5})?)?(?:\[[\w/+-]+\]| m=[+-][\d.]+)?$/i

/**
 * The nanoseconds in the unit of an epoch number, by its digits: seconds, milliseconds, microseconds and nanoseconds.
 * Each unit covers at least the years from 1973 to 2286.
 */
const EPOCH_UNITS: readonly (readonly [digits: RegExp, nanos: bigint])[] = [
  [/^\d{9,10}$/, 1_000_000_000n],
  [/^\d{12,13}$/, NANOS_PER_MS],
  [/^\d{15,16}$/, 1_000n],
  [/^\d{18,19}$/, 1n],
]

/** A time in a record. Without a zone, `nanos` counts as if the wall clock showed UTC. */
export interface RecordTime {
  readonly nanos: bigint
  readonly hasZone: boolean
}

/** Parses a date, with or without a time and a zone. Returns null for any other text. */
export function parseRecordTime(text: string, hints?: DateHints): RecordTime | null {
  const [, date, minute = '00:00', second = ':00', fraction = '', utc, sign, hours = 0, minutes = 0] =
    RECORD_TIME.exec(text) ?? RECORD_TIME.exec(toIsoForm(text, hints)) ?? []
  // `2026-03-02-0417` is a name, and no date with an offset.
  if (date === undefined || /^.{10}-\d+$/.test(text)) return null
  const wallClockMs = Date.parse(`${date}T${minute}${second}Z`)
  // JavaScript takes February 31 for a day in March.
  if (Number.isNaN(wallClockMs) || new Date(date).getUTCDate() !== Number(date.slice(-2))) return null
  const offsetMs = (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * 60_000
  return {
    nanos: BigInt(wallClockMs - offsetMs) * NANOS_PER_MS + fractionNanos(fraction),
    hasZone: utc !== undefined || sign !== undefined,
  }
}

/** Returns the epoch milliseconds of an ISO 8601 date or time, or null. Without an offset, it is in UTC. */
export function parseIsoTimeMs(text: string): number | null {
  const time = /^\d{4}-\d\d-/.test(text) ? parseRecordTime(text) : null
  // The name of a zone is not applied, so it counts only after an offset.
  return time === null || (text.endsWith(']') && !time.hasZone) ? null : Number(time.nanos / NANOS_PER_MS)
}

/** Returns the nanoseconds of an epoch number, whose digits tell its unit. Null for any other text. */
export function parseEpoch(text: string): bigint | null {
  // Java writes a double as 1.7724438E9.
  const plainText = /^\d\.\d+E\+?\d\d?$/i.test(text) ? String(Number(text)) : text
  const [, whole = '', fraction = ''] = /^(\d+)(?:\.(\d+))?$/.exec(plainText) ?? []
  const [, unit] = EPOCH_UNITS.find(([digits]) => digits.test(whole)) ?? []
  return unit === undefined ? null : BigInt(whole) * unit + (fractionNanos(fraction) * unit) / 1_000_000_000n
}

/** Returns the nanoseconds of the digits after a second's decimal point. */
export function fractionNanos(digits: string): bigint {
  return BigInt(digits.slice(0, FRACTION_DIGITS).padEnd(FRACTION_DIGITS, '0'))
}
