/** A workbook stores dates, times and postal codes as numbers. Only the format of the cell tells what they are. */

import { DAY_MS, HOUR_MS } from '#broker/base'

/** Returns the text that a number stands for, or null if it is a plain number. */
export type NumberFormat = (value: number) => string | null

/** The day after 31 December 9999. */
const MAX_DAYS = 2_958_466

/** Ranges of the ids that have no code in the file, each with a code of the same kind. */
const BUILT_IN_FORMATS = [
  [14, 17, 'd'],
  [18, 21, 'h'],
  [22, 22, 'd h'],
  [27, 31, 'd'],
  [32, 35, 'h'],
  [36, 36, 'd'],
  [45, 45, 'h'],
  [46, 46, '[h]'],
  [47, 47, 'h'],
  [50, 58, 'd'],
] as const

export function toNumberFormat(id: number, ownCode: string | undefined, startsIn1904: boolean): NumberFormat {
  const code = ownCode ?? BUILT_IN_FORMATS.find(([first, last]) => id >= first && id <= last)?.[2] ?? ''
  const digitFormat = toDigitFormat(code)
  if (digitFormat !== null) return digitFormat
  const letters = code.replace(/"[^"]*"|[\\_*].|\[(?![hms]+\])[^\]]{0,255}\]/gi, '').toLowerCase()
  if (!/[ymdhs]/.test(letters) || /#|standard/.test(letters)) return () => null
  const hasTime = /[hs]/.test(letters)
  return (days) => {
    if (!(days >= 0 && days < MAX_DAYS)) return null
    const timeMs = Math.round(days * DAY_MS)
    if (letters.includes('[') || (hasTime && days < 1 && !/[yd]/.test(letters)))
      return `${String(Math.floor(timeMs / HOUR_MS)).padStart(2, '0')}${toIso(timeMs % HOUR_MS).slice(13)}`
    // Excel counts 29 February 1900, which did not exist.
    const text = toIso(
      timeMs + (startsIn1904 ? Date.UTC(1904, 0, 1) : Date.UTC(1899, 11, days < 60 ? 31 : 30)),
    )
    return hasTime ? text : text.replace(/T00:00:00$/, '')
  }
}

/** Reads a format of ids with leading zeros, such as `00000`, `000-00-0000` or `"INV-"0000`. */
function toDigitFormat(code: string): NumberFormat | null {
  const [, limit, shortCode = '', longCode = ''] = /^\[<=(\d+)\]([^;]+);([^;]+)$/.exec(code) ?? []
  if (limit !== undefined) {
    const [short, long] = [shortCode, longCode].map(toDigitFormat)
    return short && long ? (value) => (value <= Number(limit) ? short : long)(value) : null
  }
  const tokens = code.replace(/;@$/, '').match(/"[^"]*"|\\.|./g) ?? []
  const digitCount = tokens.filter((token) => token === '0').length
  if (digitCount < 2 || tokens.at(-1) !== '0' || !tokens.every((token) => /^[0"\\() -]/.test(token)))
    return null
  return (value) => {
    if (!Number.isSafeInteger(value) || value < 0) return null
    const digits = String(value).padStart(digitCount, '0').split('')
    digits.unshift(digits.splice(0, digits.length - digitCount + 1).join('')) // the first place takes the surplus
    return tokens.map((token) => (token === '0' ? digits.shift() : token.replace(/^["\\]|"$/g, ''))).join('')
  }
}

function toIso(timeMs: number): string {
  return new Date(timeMs).toISOString().replace(/(\.000)?Z$/, '')
}
