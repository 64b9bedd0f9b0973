import { DAY_MS, MINUTE_MS } from '#broker/base'
import { type DisplayZone, openDisplayZone, toInstantMs } from '#broker/data'

/** `local`, `utc`, or a name such as `Asia/Kolkata`. */
export type TimeZone = string

/** The UI shows one zone at a time. */
let lastZone: { readonly name: TimeZone; readonly zone: DisplayZone } | null = null

function findZone(name: TimeZone): DisplayZone {
  if (lastZone?.name !== name) lastZone = { name, zone: openDisplayZone(name) }
  return lastZone.zone
}

/** Returns a time whose UTC fields show the wall clock of the zone. */
export function toWallClockMs(timestampMs: number, zone: TimeZone): number {
  return timestampMs + (Number.isFinite(timestampMs) ? findZone(zone).offsetMsAt(timestampMs) : 0)
}

function offsetMinutesAt(timestampMs: number, zone: TimeZone): number {
  return Math.round((toWallClockMs(timestampMs, zone) - timestampMs) / MINUTE_MS)
}

interface DateParts {
  readonly year: number
  readonly month: number
  readonly day: number
  readonly hour: number
  readonly minute: number
  readonly second: number
  readonly ms: number
}

/** Returns the time in the selected time zone, for example `14:03:22.118`. */
export function formatTimeOfDay(timestampMs: number, zone: TimeZone): string {
  const { hour, minute, second, ms } = toDateParts(timestampMs, zone)
  return `${padTwoDigits(hour)}:${padTwoDigits(minute)}:${padTwoDigits(second)}.${ms.toString().padStart(3, '0')}`
}

/** Returns the date in the selected time zone, for example `2026-11-21`. */
export function formatDate(timestampMs: number, zone: TimeZone): string {
  const { year, month, day } = toDateParts(timestampMs, zone)
  return `${year.toString().padStart(4, '0')}-${padTwoDigits(month)}-${padTwoDigits(day)}`
}

export interface DayBounds {
  readonly fromMs: number
  /** Start of the next day. */
  readonly untilMs: number
}

/**
 * Returns the start and the end of the calendar day that contains `timestampMs`, in the given time zone. When daylight
 * saving time starts or ends, the day has 23 or 25 hours.
 */
export function dayBounds(timestampMs: number, zone: TimeZone): DayBounds {
  const midnightMs = Math.floor(toWallClockMs(timestampMs, zone) / DAY_MS) * DAY_MS
  return {
    fromMs: toInstantMs(midnightMs, findZone(zone)),
    untilMs: toInstantMs(midnightMs + DAY_MS, findZone(zone)),
  }
}

/** Returns date and time, for example `2026-11-21 14:03:22.118`. */
export function formatDateTime(timestampMs: number, zone: TimeZone): string {
  return `${formatDate(timestampMs, zone)} ${formatTimeOfDay(timestampMs, zone)}`
}

/** Returns date and time with the offset of the time zone, for example `2026-11-21T14:03:22.118+01:00`. */
export function formatIso(timestampMs: number, zone: TimeZone): string {
  const offsetMinutes = offsetMinutesAt(timestampMs, zone)
  const sign = offsetMinutes < 0 ? '-' : '+'
  const magnitude = Math.abs(offsetMinutes)
  const suffix =
    zone === 'utc'
      ? 'Z'
      : `${sign}${padTwoDigits(Math.floor(magnitude / 60))}:${padTwoDigits(magnitude % 60)}`
  return `${formatDate(timestampMs, zone)}T${formatTimeOfDay(timestampMs, zone)}${suffix}`
}

/** Returns a short name of the time zone: `UTC`, or an offset such as `UTC+1`. */
export function zoneLabel(zone: TimeZone, atMs: number): string {
  const offsetMinutes = offsetMinutesAt(atMs, zone)
  if (offsetMinutes === 0) return 'UTC'
  const hours = Math.trunc(Math.abs(offsetMinutes) / 60)
  const minutes = Math.abs(offsetMinutes) % 60
  return `UTC${offsetMinutes < 0 ? '\u2212' : '+'}${hours}${minutes === 0 ? '' : `:${padTwoDigits(minutes)}`}`
}

/**
 * Names the zone of a column of times. An offset would be wrong for half of the year in a zone with daylight saving
 * time, so such a zone has its name.
 */
export function columnZoneLabel(zone: TimeZone, nowMs: number): string {
  const labels = new Set(
    Array.from({ length: 13 }, (_, month) => zoneLabel(zone, nowMs - month * 28 * DAY_MS)),
  )
  if (labels.size === 1) return zoneLabel(zone, nowMs)
  return zone === 'local' ? 'local' : zoneCity(zone)
}

/** Returns `New York` for `America/New_York`. */
export function zoneCity(zone: TimeZone): string {
  return zone.slice(zone.lastIndexOf('/') + 1).replaceAll('_', ' ')
}

function toDateParts(timestampMs: number, zone: TimeZone): DateParts {
  const date = new Date(toWallClockMs(timestampMs, zone))
  return {
    year: date.getUTCFullYear(),
    month: date.getUTCMonth() + 1,
    day: date.getUTCDate(),
    hour: date.getUTCHours(),
    minute: date.getUTCMinutes(),
    second: date.getUTCSeconds(),
    ms: date.getUTCMilliseconds(),
  }
}

function padTwoDigits(value: number): string {
  return value.toString().padStart(2, '0')
}

const RECENT_MS = 12 * 3_600_000

/** Returns the hour and the minute, and the date unless the time is recent. */
export function formatRecentTime(timeMs: number, timeZone: TimeZone, nowMs: number): string {
  const date = formatDate(timeMs, timeZone)
  const time = formatTimeOfDay(timeMs, timeZone).slice(0, 'hh:mm'.length)
  // Shortly after midnight, the date would hide that a problem has only just begun.
  const isRecent = date === formatDate(nowMs, timeZone) || nowMs - timeMs < RECENT_MS
  return isRecent ? time : `${date} ${time}`
}
