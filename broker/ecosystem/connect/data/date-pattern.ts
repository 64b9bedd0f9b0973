/** Formats and parses times with the patterns of Java's SimpleDateFormat, in UTC and in English. */
import { DataError } from '../../../serde/model/data-error.ts'
import { ConfigError } from '../errors.ts'

const MONTHS = 'January February March April May June July August September October November December'.split(
  ' ',
)
const DAYS = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ')
const SUPPORTED_LETTERS = /^[yMdHhmsSaEZXz]/

/** A compiled pattern. */
export interface DatePattern {
  /** @throws DataError. */
  format(timeMs: number): string
  /** @throws DataError. */
  parse(text: string): number
}

/** @throws ConfigError for `setting`. */
export function compileDatePattern(setting: string, pattern: string): DatePattern {
  const tokens = [...pattern.matchAll(/'((?:[^']|'')*)'|([a-zA-Z])\2*|[^a-zA-Z']+/g)].map(
    ([text, quoted, letter]) => {
      if (letter === undefined)
        return { letter: '', text: quoted === undefined ? text : quoted.replaceAll("''", "'") || "'" }
      if (SUPPORTED_LETTERS.test(text)) return { letter, text }
      throw new ConfigError(
        setting,
        `Loupe does not support the letter ${letter} in ${setting}. It knows y M d H h m s S a E Z X z.`,
      )
    },
  )
  const isNumber = (token?: (typeof tokens)[number]) =>
    token !== undefined && /^([ydHhmsS]+|MM?)$/.test(token.letter && token.text)
  const sources = tokens.map((token, index) => {
    if (token.letter === '') return `(${token.text.replace(/[^\w ]/g, '\\$&')})`
    // As in Java, a number has a fixed width only if another number follows directly.
    if (isNumber(token)) return isNumber(tokens[index + 1]) ? `(\\d{${token.text.length}})` : '(\\d+)'
    return 'ZXz'.includes(token.letter) ? '(Z|UTC|(?:GMT)?[+-]\\d\\d(?::?\\d\\d)?|GMT)' : '([a-z]+)'
  })
  const parser = new RegExp(`^${sources.join('')}`, 'i')
  return {
    format: (timeMs) => {
      checkTimeRange(timeMs)
      const date = new Date(timeMs)
      return tokens.map(({ letter, text }) => (letter === '' ? text : formatField(date, text))).join('')
    },
    parse: (text) => {
      const match = parser.exec(text)
      const timeMs =
        match === null
          ? Number.NaN
          : toTimeMs(new Map(tokens.map(({ letter }, index) => [letter, match[index + 1] ?? ''])))
      if (Number.isNaN(timeMs))
        throw new DataError(`"${text.slice(0, 60)}" does not match the pattern ${pattern}.`)
      return timeMs
    },
  }
}

/** @throws DataError if a time has no calendar date, which usually means that its unit is wrong. */
export function checkTimeRange(timeMs: number): void {
  if (Number.isNaN(new Date(timeMs).getTime()))
    throw new DataError(`The time ${timeMs} is too far from 1970. Check its unit.`)
}

function formatField(date: Date, token: string): string {
  const pad = (value: number) => String(value).padStart(token.length, '0')
  const name = (names: readonly string[], index: number) =>
    names[index]?.slice(0, token.length < 4 ? 3 : undefined) ?? ''
  const hours = date.getUTCHours()
  const fields: Readonly<Record<string, () => string>> = {
    y: () => pad(token.length === 2 ? date.getUTCFullYear() % 100 : date.getUTCFullYear()),
    M: () => (token.length < 3 ? pad(date.getUTCMonth() + 1) : name(MONTHS, date.getUTCMonth())),
    d: () => pad(date.getUTCDate()),
    H: () => pad(hours),
    h: () => pad(hours % 12 || 12),
    m: () => pad(date.getUTCMinutes()),
    s: () => pad(date.getUTCSeconds()),
    S: () => pad(date.getUTCMilliseconds()),
    a: () => (hours < 12 ? 'AM' : 'PM'),
    E: () => name(DAYS, date.getUTCDay()),
    Z: () => '+0000',
    X: () => 'Z',
    z: () => 'UTC',
  }
  return fields[token.charAt(0)]?.() ?? ''
}

function toTimeMs(fields: ReadonlyMap<string, string>): number {
  const number = (letter: string, fallback = 0) => Number(fields.get(letter) ?? fallback)
  const monthText = fields.get('M') ?? '1'
  const month = /^\d/.test(monthText)
    ? Number(monthText)
    : MONTHS.findIndex((name) => name.toLowerCase().startsWith(monthText.toLowerCase())) + 1 || Number.NaN
  const hours = fields.has('h')
    ? (number('h') % 12) + (fields.get('a')?.toUpperCase() === 'PM' ? 12 : 0)
    : number('H')
  const year = number('y', 1970) + (fields.get('y')?.length === 2 ? (number('y') < 50 ? 2000 : 1900) : 0)
  const [, sign = '+', zoneHours = 0, zoneMinutes = 0] =
    /([+-])(\d\d):?(\d\d)?/.exec(fields.get('Z') ?? fields.get('X') ?? fields.get('z') ?? '') ?? []
  const offsetMinutes = Number(`${sign}1`) * (Number(zoneHours) * 60 + Number(zoneMinutes))
  const date = new Date(0)
  date.setUTCFullYear(year, month - 1, number('d', 1))
  return date.setUTCHours(hours, number('m') - offsetMinutes, number('s'), number('S'))
}
