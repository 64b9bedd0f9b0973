/** Parses the text forms of PostgreSQL's values, with the session settings of `postgres-client.ts`. */

import { DAY_MS } from '../../../../base/index.ts'
import { quoteValue } from '../../../../data/index.ts'
import { DataError } from '../../../../data/serde/index.ts'
import { type Int64, toInt64 } from '../../../../protocol/index.ts'

/** The calendar repeats after 400 years, which extends `Date` to all of PostgreSQL's years. */
const CYCLE = { years: 400, days: 146_097 }
const DATE_TIME = /^(\d+)-(\d\d)-(\d\d)(?: ([\d:.]+))?(?:\+00)?( BC)?$/
const TOKEN = /"([^"\\]*(?:\\.[^"\\]*)*)"?|([^{},"=> ][^{},]*)/gs
const ARRAY_ITEMS = { ',': /"([^"\\]*(?:\\.[^"\\]*)*)"?|([^{},"]+)/gs, ';': /"([^"]*)"|([^{};"]+)/g }

/** Returns the days since 1970 and the microseconds of the day. `text` is a finite date or a timestamp in UTC. */
export function parseDateTime(text: string): { readonly days: number; readonly micros: number } {
  const [, year, month, day, time, era] = DATE_TIME.exec(text) ?? []
  const fullYear = era === undefined ? Number(year) : 1 - Number(year)
  const days =
    new Date(0).setUTCFullYear(fullYear % CYCLE.years, Number(month) - 1, Number(day)) / DAY_MS +
    Math.trunc(fullYear / CYCLE.years) * CYCLE.days
  if (Number.isNaN(days)) throw new DataError(`Loupe cannot read the date ${quoteValue(text)}.`)
  return { days, micros: time === undefined ? 0 : parseTimeMicros(time) }
}

/** Returns the year, in which 0 is 1 BC, and `-MM-DD`. */
export function splitDate(days: number): { readonly year: number; readonly monthAndDay: string } {
  const date = new Date((days % CYCLE.days) * DAY_MS)
  return {
    year: date.getUTCFullYear() + Math.trunc(days / CYCLE.days) * CYCLE.years,
    monthAndDay: date.toISOString().slice(4, 10),
  }
}

/** Returns the microseconds since 1970 of a finite timestamp. */
export function parseTimestampMicros(text: string): Int64 {
  const { days, micros } = parseDateTime(text)
  const total = days * DAY_MS * 1_000 + micros
  return Number.isSafeInteger(total)
    ? total
    : checkMicros(BigInt(days) * BigInt(DAY_MS * 1_000) + BigInt(micros))
}

/** @throws DataError if an int64 cannot hold the value. */
export function checkMicros(micros: bigint): Int64 {
  if (BigInt.asIntN(64, micros) !== micros)
    throw new DataError('A value has more microseconds than 64 bits can hold.')
  return toInt64(micros)
}

/** Returns the microseconds of `HH:MM:SS.ffffff`. A time with a zone is moved to UTC. */
export function parseTimeMicros(text: string): number {
  const [, hours, minutes, seconds, fraction = '', sign, ...zone] =
    /^(\d+):(\d\d):(\d\d)(?:\.(\d+))?(?:([+-])(\d\d)(?::(\d\d))?(?::(\d\d))?)?$/.exec(text) ?? []
  const toSeconds = (parts: readonly (string | undefined)[]) =>
    parts.reduce((sum, part) => sum * 60 + Number(part ?? 0), 0)
  const localSeconds = toSeconds([hours, minutes, seconds])
  const utcSeconds =
    sign === undefined
      ? localSeconds
      : (localSeconds - Number(`${sign}1`) * toSeconds(zone) + 86_400) % 86_400
  return utcSeconds * 1_000_000 + Number(fraction.padEnd(6, '0'))
}

/** Returns the years, months, days, hours and minutes of an ISO 8601 interval, and its seconds as text. */
export function parseInterval(text: string): { readonly parts: readonly number[]; readonly seconds: string } {
  const [, ...parts] =
    /^P(?:(-?\d+)Y)?(?:(-?\d+)M)?(?:(-?\d+)D)?(?:T(?:(-?\d+)H)?(?:(-?\d+)M)?(?:(-?[\d.]+)S)?)?$/.exec(text) ??
    []
  if (parts.length === 0) throw new DataError(`Loupe cannot read the interval ${quoteValue(text)}.`)
  return { parts: parts.slice(0, 5).map((part) => Number(part ?? 0)), seconds: parts[5] ?? '0' }
}

/** Returns the items of an array. @throws DataError for several dimensions, which a Connect schema cannot describe. */
export function parseArray(text: string, delimiter: ',' | ';'): (string | null)[] {
  const body = text.slice(text.indexOf('{'))
  if (body.startsWith('{{'))
    throw new DataError('An array has several dimensions. Leave its column out with column.exclude.list.')
  return [...body.matchAll(ARRAY_ITEMS[delimiter])].map(([, quoted, bare]) => readItem(quoted, bare))
}

/** Returns the pairs of an hstore. */
export function parseHstore(text: string): Map<string, string | null> {
  const items = [...text.matchAll(TOKEN)].map(([, quoted, bare]) => readItem(quoted, bare))
  return new Map(
    items.flatMap((key, index) => (index % 2 === 0 ? [[key ?? '', items[index + 1] ?? null]] : [])),
  )
}

/** Returns the bytes of a `bytea`. */
export function parseBytea(text: string): Buffer {
  return Buffer.from(text.slice('\\x'.length), 'hex')
}

/** Returns the number of a position in the WAL, such as `16/B374D848`. */
export function parseLsn(text: string | null | undefined): Int64 {
  const [high = '0', low = '0'] = text?.split('/') ?? []
  return toInt64((BigInt(`0x${high}`) << 32n) + BigInt(`0x${low}`))
}

/** The inverse of `parseLsn`. */
export function formatLsn(lsn: Int64): string {
  return `${(BigInt(lsn) >> 32n).toString(16)}/${BigInt.asUintN(32, BigInt(lsn)).toString(16)}`.toUpperCase()
}

function readItem(quoted: string | undefined, bare = ''): string | null {
  if (quoted !== undefined) return quoted.replace(/\\(.)/gs, '$1')
  return bare === 'NULL' ? null : bare
}
