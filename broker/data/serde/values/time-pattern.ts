/** The patterns of Java's DateTimeFormatter and SimpleDateFormat, in English. Parsing ignores case, and takes missing fields from 1970-01-01. */

import { DAY_MS } from '../../../base/index.ts'
import { quoteValue } from '../../text/quoted-text.ts'
import { toInstantMs } from '../../time/zone-offset.ts'
import { DataError } from '../model/data-error.ts'
import { toDate, toEpochDay, toTimeOfDay } from './calendar.ts'
import { findTimeZoneByText, type TimeZone, UTC } from './time-zone.ts'

const MONTHS = 'January February March April May June July August September October November December'.split(
  ' ',
)
const DAYS = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ')
const NAMES: Readonly<Record<string, readonly string[]>> = {
  M: ['', ...MONTHS],
  Q: ['', 'Q1', 'Q2', 'Q3', 'Q4'],
  E: DAYS,
  a: ['AM', 'PM'],
  G: ['BC', 'AD'],
}
const MAX_OPTIONAL_SECTIONS = 8
/** SimpleDateFormat puts a year of two digits within 80 years before today. Loupe has a fixed start, so that results stay the same. */
const FIRST_SHORT_YEAR = 1950
const SIMPLE_NUMBER = /^(?:[yYwWDdFuHkKhmsS]+|MM?|LL?)$/

/** The value of each letter, for a `Date` whose UTC fields hold the local time. */
const FIELDS: Readonly<Record<string, (date: Date) => number>> = {
  G: (date) => Number(date.getUTCFullYear() > 0),
  y: (date) => date.getUTCFullYear(),
  Y: (date) => saturdayOf(date).getUTCFullYear(),
  w: (date) => Math.ceil(dayOfYear(saturdayOf(date)) / 7),
  Q: (date) => Math.floor(date.getUTCMonth() / 3) + 1,
  M: (date) => date.getUTCMonth() + 1,
  d: (date) => date.getUTCDate(),
  D: dayOfYear,
  W: (date) => Math.ceil((date.getUTCDate() + 6 - date.getUTCDay()) / 7),
  F: (date) => Math.ceil(date.getUTCDate() / 7),
  E: (date) => date.getUTCDay(),
  e: (date) => date.getUTCDay() + 1,
  u: (date) => date.getUTCDay() || 7,
  a: (date) => Number(date.getUTCHours() >= 12),
  H: (date) => date.getUTCHours(),
  k: (date) => date.getUTCHours() || 24,
  K: (date) => date.getUTCHours() % 12,
  h: (date) => date.getUTCHours() % 12 || 12,
  m: (date) => date.getUTCMinutes(),
  s: (date) => date.getUTCSeconds(),
  S: (date) => date.getUTCMilliseconds(),
  n: (date) => date.getUTCMilliseconds() * 1_000_000,
  A: (date) => toTimeOfDay(date.getTime()),
}

interface Token {
  readonly letter: string
  readonly source: string
  readonly format: (date: Date, zone: TimeZone, timeMs: number) => string
  readonly read?: (text: string) => number
}

/** A compiled pattern. The functions throw DataError. */
export interface TimePattern {
  readonly hasDate: boolean
  readonly hasTime: boolean
  /** The default zone is UTC. */
  format(timeMs: number, zone?: TimeZone): string
  /** A zone in the text wins over `zone`. */
  parse(text: string, zone?: TimeZone, allowsRest?: boolean): number
}

/** @throws DataError. */
export function compileTimePattern(
  pattern: string,
  dialect: 'DateTimeFormatter' | 'SimpleDateFormat' = 'DateTimeFormatter',
): TimePattern {
  const isSimple = dialect === 'SimpleDateFormat'
  const parts = pattern.match(/'(?:[^']|'')*'|([a-zA-Z])\1*|[\s\S]/g) ?? []
  const tokens = parts.map((part, index) =>
    isSimple ? toSimpleToken(part, { pattern, nextPart: parts[index + 1] ?? '' }) : toToken(part, pattern),
  )
  const openCount = tokens.filter(({ source }) => source === '(?:').length
  const closeCount = tokens.filter(({ source }) => source === ')?').length
  if (closeCount > openCount || openCount > MAX_OPTIONAL_SECTIONS)
    throw new DataError(`The brackets in the pattern ${pattern} do not match, or are too many.`)
  // Pattern cost: it is anchored and repeats no group, so its cost depends on the pattern, and hardly on the text.
  const parser = new RegExp(
    `^${tokens.map(({ source }) => source).join('')}${')?'.repeat(openCount - closeCount)}`,
    'i',
  )
  const fields = tokens.filter(({ letter }) => letter !== '')
  const letters = fields.map(({ letter }) => letter).join('')
  const needsWeeks = (isSimple && letters.includes('Y')) || (/[wWF]/.test(letters) && !/[dD]/.test(letters))
  return {
    hasDate: /[GyYwWFQMdDEe]/.test(letters),
    hasTime: /[aHkKhmsSnA]/.test(letters),
    format: (timeMs, zone = UTC) => {
      const date = toDate(timeMs + zone.offsetMsAt(timeMs))
      return tokens.map((token) => token.format(date, zone, timeMs)).join('')
    },
    parse: (text, zone = UTC, allowsRest = isSimple) => {
      if (needsWeeks)
        throw new DataError(
          `Loupe cannot read dates by their week, as in the pattern ${pattern}. The letter for the year is y.`,
        )
      const match = parser.exec(text)
      const values: Record<string, number> = {}
      let textZone = zone
      for (const [index, { letter, read }] of fields.entries()) {
        const part = match?.[index + 1]
        if (part !== undefined && read !== undefined) values[letter] = read(part)
        else if (part !== undefined) textZone = findTimeZoneByText(part === 'z' ? 'Z' : part)
      }
      const localMs = isSimple ? toLenientMs(values) : toLocalMs(values)
      if (match === null || (!allowsRest && match[0] !== text) || Number.isNaN(localMs))
        throw new DataError(`${quoteValue(text)} does not match the pattern ${pattern}.`)
      return toInstantMs(localMs, textZone)
    },
  }
}

function toToken(part: string, pattern: string): Token {
  if (part === '[' || part === ']')
    return { letter: '', source: part === '[' ? '(?:' : ')?', format: () => '' }
  if (!/^[a-zA-Z]|^'$/.test(part)) {
    const text = part.startsWith("'") ? part.slice(1, -1).replaceAll("''", "'") || "'" : part
    return { letter: '', source: RegExp.escape(text), format: () => text }
  }
  const width = part.length
  const letter = part.charAt(0).replace('u', 'y').replace('L', 'M').replace('q', 'Q')
  if ('VzOXxZ'.includes(letter)) return toZoneToken(letter, width)
  const field = FIELDS[letter]
  if (field === undefined) return refuseLetter(part, pattern)
  const names = ('MQ'.includes(letter) && width < 3 ? undefined : NAMES[letter])?.map((name) =>
    name.slice(0, width === 4 ? undefined : width === 5 ? 1 : 3),
  )
  if (names !== undefined)
    return {
      letter,
      source: `(${names.filter(Boolean).join('|')})`,
      format: (date) => names[field(date)] ?? '',
      read: (text) => names.findIndex((name) => name.toLowerCase() === text.toLowerCase()),
    }
  if (letter === 'S')
    return {
      letter,
      source: `(\\d{${width}})`,
      format: (date) => String(field(date)).padStart(3, '0').padEnd(width, '0').slice(0, width),
      read: (text) => Number(text.padEnd(3, '0').slice(0, 3)),
    }
  const isShortYear = width === 2 && /y/i.test(letter)
  const maxWidth = Math.max(
    width,
    'nA'.includes(letter) ? 9 : letter === 'D' ? 3 : /y/i.test(letter) && !isShortYear ? 4 : 2,
  )
  return {
    letter,
    source: `(\\d{${width},${maxWidth}})`,
    format: (date) => String(isShortYear ? field(date) % 100 : field(date)).padStart(width, '0'),
    read: (text) => Number(text) + (isShortYear ? 2000 : 0),
  }
}

/** SimpleDateFormat has no optional sections and no narrow names, and its `S` counts milliseconds. */
function toSimpleToken(
  part: string,
  { pattern, nextPart }: { readonly pattern: string; readonly nextPart: string },
): Token {
  if (!/^[a-zA-Z]/.test(part)) return toToken(/^[[\]]/.test(part) ? `'${part}'` : part, pattern)
  const letter = part.charAt(0).replace('L', 'M')
  if (/^(?:z+|Z+|X{1,3})$/.test(part))
    return { ...toZoneToken(letter, letter === 'Z' ? 1 : part.length), source: toZoneToken('z', 1).source }
  const field = FIELDS[letter]
  if (field !== undefined && SIMPLE_NUMBER.test(part))
    return {
      letter,
      // A number has a fixed width only if another number follows directly.
      source: SIMPLE_NUMBER.test(nextPart) ? `(\\d{${part.length}})` : '[ \\t]*(\\d+)(?!\\d)',
      format: (date) =>
        String(/^yy$/i.test(part) ? field(date) % 100 : field(date)).padStart(part.length, '0'),
      read: (text) =>
        /^yy?$/.test(part) && text.length === 2
          ? FIRST_SHORT_YEAR + ((2000 + Number(text) - FIRST_SHORT_YEAR) % 100)
          : Number(text),
    }
  const names = NAMES[letter]
  if (names === undefined || letter === 'Q') return refuseLetter(part, pattern)
  return {
    ...toToken(part.slice(0, 4), pattern),
    source: `(${names.flatMap((name) => (name === '' ? [] : [name, name.slice(0, 3)])).join('|')})`,
    read: (text) => names.findIndex((name) => name.toLowerCase().startsWith(text.toLowerCase())),
  }
}

function refuseLetter(part: string, pattern: string): never {
  throw new DataError(
    `The pattern ${pattern} has the unknown letter ${part.charAt(0)}. Put text into single quotes.`,
  )
}

/** As in SimpleDateFormat, a field that is out of range carries over into the next one. */
function toLenientMs(values: Readonly<Record<string, number>>): number {
  const { G, y = 1970, M = 1, d = 1, D, a = 0, H, k, K, h = 0, m = 0, s = 0, S = 0 } = values
  const date = new Date(0)
  date.setUTCFullYear(G === 0 ? 1 - y : y, D === undefined ? M - 1 : 0, D ?? d)
  return date.setUTCHours(H ?? (k === 24 ? 0 : k) ?? (K ?? (h === 12 ? 0 : h)) + a * 12, m, s, S)
}

function toZoneToken(letter: string, width: number): Token {
  const format: Token['format'] = (_, zone, timeMs) => {
    if (letter === 'V' || letter === 'z')
      return letter === 'V' ? zone.id : zone.nameAt(timeMs, width < 4 ? 'short' : 'long')
    const offsetMs = zone.offsetMsAt(timeMs)
    const [hours = '', minutes = ''] = toDate(Math.abs(offsetMs)).toISOString().slice(11, 16).split(':')
    const sign = offsetMs < 0 ? '-' : '+'
    if (letter === 'O' || (letter === 'Z' && width === 4))
      return offsetMs === 0
        ? 'GMT'
        : `GMT${sign}${width === 4 ? hours : Number(hours)}${width < 4 && minutes === '00' ? '' : `:${minutes}`}`
    if (offsetMs === 0 && (letter === 'X' || (letter === 'Z' && width === 5))) return 'Z'
    if (letter !== 'Z' && width === 1 && minutes === '00') return sign + hours
    return `${sign}${hours}${width === 5 || (width === 3 && letter !== 'Z') ? ':' : ''}${minutes}`
  }
  const offset = '(?:GMT|UTC)?[+-]\\d\\d?(?::?\\d\\d)?'
  return {
    letter,
    format,
    source: 'Vz'.includes(letter) ? `(${offset}|[a-z]+(?:/[\\w+-]+){0,2})` : `(${offset}|Z|GMT)`,
  }
}

/** Returns NaN if a field is out of range. */
function toLocalMs({
  y,
  Y,
  M = 1,
  d = 1,
  D,
  a = 0,
  H,
  k,
  K,
  h,
  m = 0,
  s = 0,
  S,
  n = 0,
  A,
}: Readonly<Record<string, number>>): number {
  const year = y ?? Y ?? 1970
  // As in Java, the 29th to 31st of a shorter month mean its last day.
  const days = [d, ...(d > 28 && d <= 31 ? [30, 29, 28] : [])].map((day) => toEpochDay(year, M, day))
  const epochDay =
    D === undefined ? (days.find((day) => !Number.isNaN(day)) ?? Number.NaN) : toEpochDay(year, 1, 1) + D - 1
  const hours = H ?? (k === undefined ? ((K ?? h ?? 0) % 12) + a * 12 : k % 24)
  if (hours > 24 || (K ?? h ?? 0) > 12 || m > 59 || s > 59) return Number.NaN
  return epochDay * DAY_MS + (A ?? ((hours * 60 + m) * 60 + s) * 1_000 + (S ?? Math.floor(n / 1_000_000)))
}

function dayOfYear(date: Date): number {
  return Math.floor(date.getTime() / DAY_MS) - toEpochDay(date.getUTCFullYear(), 1, 1) + 1
}

/** A week starts on Sunday, and belongs to the year of its last day. */
function saturdayOf(date: Date): Date {
  return new Date(date.getTime() + (6 - date.getUTCDay()) * DAY_MS)
}
