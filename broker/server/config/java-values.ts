/** Reads and writes config values as Java does, because that decides what Kafka accepts and returns. */
import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '../../base/index.ts'

/** Removes spaces and control characters from both ends. Unlike `String.trim`, it keeps a no-break space. */
export function trimAsJava(text: string): string {
  let [start, end] = [0, text.length]
  while (start < end && text.charCodeAt(start) <= 0x20) start += 1
  while (end > start && text.charCodeAt(end - 1) <= 0x20) end -= 1
  return text.slice(start, end)
}

/** Splits as `String.split` does: without empty items at the end, unless the text has no separator. */
export function splitAsJava(text: string, separator: string): string[] {
  const items = text.split(separator)
  return items.length === 1 ? items : items.slice(0, items.findLastIndex((item) => item !== '') + 1)
}

/** Parses as `Double.parseDouble` does. Returns null for invalid text. */
export function parseJavaDouble(text: string): number | null {
  if (/^[+-]?(?:NaN|Infinity)$/.test(text)) return Number(text)
  const [, decimal] = /^([+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?)[fd]?$/i.exec(text) ?? []
  if (decimal !== undefined) return Number(decimal)
  const [, sign, whole = '', fraction = '', exponent] =
    /^([+-]?)0x([\da-f]*)(?:\.([\da-f]*))?p([+-]?\d+)[fd]?$/i.exec(text) ?? []
  if (whole + fraction === '') return null
  const size = Number.parseInt(whole + fraction, 16) * 2 ** (Number(exponent) - 4 * fraction.length)
  return sign === '-' ? -size : size
}

/** Formats as `Double.toString` does, for example `1.0`, `0.5` and `1.0E7`. */
export function formatJavaDouble(number: number): string {
  if (!Number.isFinite(number)) return String(number)
  if (Object.is(number, -0)) return '-0.0'
  const size = Math.abs(number)
  const isPlain = size === 0 || (size >= 1e-3 && size < 1e7)
  const [digits = '', exponent] = (isPlain ? String(number) : number.toExponential()).split('e')
  return `${digits}${digits.includes('.') ? '' : '.0'}${exponent === undefined ? '' : `E${Number(exponent)}`}`
}

const DURATION_PATTERN =
  /^([+-]?)P(?:([+-]?\d{1,14})D)?(?:T(?:([+-]?\d{1,15})H)?(?:([+-]?\d{1,17})M)?(?:([+-]?\d{1,18}(?:[.,]\d{0,9})?)S)?)?$/i

/** Parses an ISO 8601 duration without years, months and weeks. Returns milliseconds, or null if it is invalid or negative. */
export function parseDurationMs(text: string): number | null {
  const [, sign, ...parts] = DURATION_PATTERN.exec(text) ?? []
  if (sign === undefined || /[PT]$/i.test(text)) return null
  const sumMs = [DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS]
    .map((unitMs, index) => unitMs * Number(parts[index]?.replace(',', '.') ?? 0))
    .reduce((sum, partMs) => sum + partMs)
  return (sign === '-' ? -sumMs : sumMs) < 0 ? null : Math.abs(sumMs)
}
