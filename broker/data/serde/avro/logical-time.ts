/** Formats and parses Avro's date and time types. Only the years 0 to 9999 can be formatted. */
import { type Int64, toInt64 } from '../../../protocol/index.ts'

const DAY_SECONDS = 86_400

/** A logical type for a date, a time or a timestamp. */
export interface TimeType {
  /** `local`: a timestamp without a time zone. */
  readonly kind: 'date' | 'time' | 'timestamp' | 'local'
  /**
   * Number of fractional second digits: 3 for milliseconds, 6 for microseconds, 9 for nanoseconds. Not used for dates.
   */
  readonly fractionDigits: number
}

/** Formats a date, time or timestamp as ISO 8601 text. Returns null if the value is out of range. */
export function formatTime(value: Int64, { kind, fractionDigits }: TimeType): string | null {
  if (kind === 'date') return formatEpochSeconds(Number(value) * DAY_SECONDS)?.slice(0, 10) ?? null
  const { seconds, fraction } = splitIntoSecondsAndFraction(value, fractionDigits)
  const text = formatEpochSeconds(seconds)
  if (text === null || (kind === 'time' && (seconds < 0 || seconds >= DAY_SECONDS))) return null
  const time = `${text}.${String(fraction).padStart(fractionDigits, '0')}`
  return kind === 'time' ? time.slice(11) : kind === 'timestamp' ? `${time}Z` : time
}

function splitIntoSecondsAndFraction(
  value: Int64,
  fractionDigits: number,
): { readonly seconds: number; readonly fraction: number } {
  const unitsPerSecond = 10 ** fractionDigits
  if (typeof value === 'number') {
    const seconds = Math.floor(value / unitsPerSecond)
    return { seconds, fraction: value - seconds * unitsPerSecond }
  }
  const remainder = value % BigInt(unitsPerSecond)
  const fraction = remainder < 0n ? remainder + BigInt(unitsPerSecond) : remainder
  return { seconds: Number((value - fraction) / BigInt(unitsPerSecond)), fraction: Number(fraction) }
}

/** Formats epoch seconds, for example as `2026-12-24T18:30:00`. Returns null outside the years 0 to 9999. */
function formatEpochSeconds(seconds: number): string | null {
  const date = new Date(seconds * 1_000)
  const year = date.getUTCFullYear()
  return year >= 0 && year <= 9_999 ? date.toISOString().slice(0, 19) : null
}

const DATE_PATTERN = /^\d{4}-\d\d-\d\d$/
const TIME_PATTERN = /^(\d\d:\d\d)(?::(\d\d)(?:\.(\d{1,9}))?)?$/
const TIMESTAMP_PATTERN = /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d)(?::(\d\d)(?:\.(\d{1,9}))?)?(Z|[+-]\d\d:\d\d)?$/

/**
 * Parses ISO 8601 text. Returns null if the text is not a date or time of this type, or if it has too many fractional
 * second digits. A count of nanoseconds can exceed 64 bits.
 */
export function parseLogicalTime(text: string, { kind, fractionDigits }: TimeType): Int64 | null {
  if (kind === 'date') {
    const seconds = DATE_PATTERN.test(text) ? parseEpochSeconds(`${text}T00:00:00`) : null
    return seconds === null ? null : seconds / DAY_SECONDS
  }
  const [date, hourAndMinute, second = '00', fraction = '', zone = 'Z'] =
    kind === 'time'
      ? ['1970-01-01', ...(TIME_PATTERN.exec(text)?.slice(1) ?? [])]
      : (TIMESTAMP_PATTERN.exec(text)?.slice(1) ?? [])
  if (hourAndMinute === undefined || (kind === 'local' && zone !== 'Z')) return null
  const seconds = parseEpochSeconds(`${date}T${hourAndMinute}:${second}`)
  const excessDigits = fraction.slice(fractionDigits)
  if (seconds === null || /[1-9]/.test(excessDigits)) return null
  const fractionUnits = BigInt(fraction.slice(0, fractionDigits).padEnd(fractionDigits, '0'))
  const units = BigInt(seconds - zoneOffsetSeconds(zone)) * 10n ** BigInt(fractionDigits) + fractionUnits
  return BigInt.asIntN(64, units) === units ? toInt64(units) : units
}

/** Parses a UTC date and time to epoch seconds. Returns null for a date that does not exist, such as February 30. */
function parseEpochSeconds(text: string): number | null {
  const milliseconds = Date.parse(`${text}Z`)
  if (Number.isNaN(milliseconds)) return null
  return new Date(milliseconds).toISOString().startsWith(text) ? milliseconds / 1_000 : null
}

function zoneOffsetSeconds(zone: string): number {
  if (zone === 'Z') return 0
  const [hours = 0, minutes = 0] = zone.slice(1).split(':').map(Number)
  return (zone.startsWith('-') ? -1 : 1) * (hours * 3_600 + minutes * 60)
}
