/**
 * Finds the values that identify themselves, under any name. A masking rule names a check in place of a pattern, as in `{iban}`.
 * Each pattern takes linear time, because it starts only at the start of a word, or has a fixed limit.
 */
import type { TextRange } from './text-labels.ts'

/** Returns the parts of a text that a pattern or a check hides. */
export type ValueFinder = (text: string) => TextRange[]

/** The remote of a Git repository and the name of an image such as `logo@2x.png` only look like addresses. A URL writes `@` as `%40`. */
const EMAIL =
  /(?<![\p{L}\p{M}\p{N}_.+-])(?!git@)[\p{L}\p{M}\p{N}_.+-]+(?:'[\p{L}\p{M}\p{N}_.+-]{1,64}|\[bot\])?(?:@|%40)(?!\dx\.|v?\d+\.\d+\.)(?:[\p{L}\p{M}\p{N}_-]{1,63}\.){1,8}(?:xn--[\w-]{1,59}|[\p{L}\p{M}]{2,63})(?![a-z]{0,63}:[\w.-]{1,100}\/[\w./-]{1,200}\.git)/dgu

/** Plain digits, or groups as they are printed on a card. The digits of a fraction, a UUID or a longer id are no card. */
const CARD_NUMBER =
  /(?<![A-Za-z\d]|\d\.|[\da-f]{4}-)(?:\d{14,16}|\d{4}([ -])(?:\d{4}\1\d{4}\1\d{4}|\d{6}\1\d{4,5}))(?![A-Za-z\d]|[.-]\d)/dg
/** The prefixes and lengths of Visa, Mastercard, American Express, Diners Club, JCB, Discover, UnionPay and Maestro. */
const CARD_NETWORK = /^(?:(?:4\d|5[0-8]|2[2-7]|35|6\d)\d{14}|3[47]\d{13}|3[0689]\d{12})$/

const IBAN_START = /(?<![A-Za-z\d])[A-Za-z]{2}\d\d(?=[ -]?[A-Za-z\d]{4})/g
/** The countries by the length of their IBANs (ISO 13616). */
const IBAN_COUNTRIES = {
  15: 'NO',
  16: 'BE',
  18: 'DK FI FK FO GL NL SD',
  19: 'MK SI',
  20: 'AT BA EE KZ LT LU MN XK',
  21: 'CH HR LI LV',
  22: 'BG BH CR DE GB GE IE ME RS VA',
  23: 'AE GI IL IQ OM SO TL',
  24: 'AD CZ ES MD PK RO SA SE SK TN VG',
  25: 'LY PT ST',
  26: 'IS TR',
  27: 'BI DJ FR GR IT MC MR SM',
  28: 'AL AZ BY CY DO GT HN HU LB NI PL SV',
  29: 'BR EG PS QA UA',
  30: 'JO KW MU YE',
  31: 'MT SC',
  32: 'LC',
  33: 'RU',
}
const IBAN_LENGTHS = new Map(
  Object.entries(IBAN_COUNTRIES).flatMap(([length, countries]) =>
    countries.split(' ').map((country) => [country, Number(length)] as const),
  ),
)

/** The header of a JWT is JSON in base64url, which begins with `eyJ`. An encrypted token has five parts. */
const JWT = /(?:(?<![\w-])|(?<=%[\dA-F]{2}))eyJ[\w-]{8,}\.[\w-]*(?:\.[\w-]*){1,3}/dg
const PRIVATE_KEY = /-----BEGIN [A-Z\d ]{0,20}PRIVATE KEY[^]*?(?:-----END [A-Z\d ]{0,40}-----|$)/dg
/** People do not always escape `/` and `@` in a password. Digits before a path are a port. */
const URL_PASSWORD =
  /:\/\/[^\s/:@"]{0,200}(?:@[\w.-]{1,200})?:(?!\d{1,5}[/?;,"])(?<secret>[^\s@"]{1,500}(?:@[^\s/?;,@"]{0,200}){0,8})@/dg

/** The checks by the rules that name them. */
export const VALUE_CHECKS: ReadonlyMap<string, ValueFinder> = new Map<string, ValueFinder>([
  ['{email}', (text) => (text.includes('@') || text.includes('%40') ? findMatches(text, EMAIL) : [])],
  [
    '{card-number}',
    (text) => (/\d{4}[ -]?\d{4}[ -]?\d\d/.test(text) ? findMatches(text, CARD_NUMBER, isCardNumber) : []),
  ],
  ['{iban}', findIbans],
  ['{jwt}', (text) => (text.includes('eyJ') ? findMatches(text, JWT) : [])],
  ['{private-key}', (text) => (text.includes('PRIVATE KEY') ? findMatches(text, PRIVATE_KEY) : [])],
  ['{url-password}', (text) => (text.includes('@') ? findMatches(text, URL_PASSWORD) : [])],
])

function findMatches(text: string, pattern: RegExp, isValid?: (match: string) => boolean): TextRange[] {
  return [...text.matchAll(pattern)].flatMap(({ 0: match, indices }) => {
    const [start = 0, end = 0] = indices?.groups?.['secret'] ?? indices?.[0] ?? []
    return isValid?.(match) === false ? [] : { start, end }
  })
}

/** The last digit is Luhn's checksum. */
function isCardNumber(text: string): boolean {
  const digits = text.replace(/\D/g, '')
  const sum = digits
    .split('')
    .reverse()
    .reduce((total, digit, index) => {
      const value = Number(digit) * (1 + (index % 2))
      return total + (value > 9 ? value - 9 : value)
    }, 0)
  return sum % 10 === 0 && CARD_NETWORK.test(digits)
}

function findIbans(text: string): TextRange[] {
  if (text.length < 15 || !/[A-Za-z]{2}\d\d/.test(text)) return []
  return [...text.matchAll(IBAN_START)].flatMap(({ 0: head, index: start }) => {
    const length = IBAN_LENGTHS.get(head.slice(0, 2).toUpperCase()) ?? 0
    let [iban, end] = ['', start]
    while (iban.length < length) {
      if (iban.length % 4 === 0 && /[ -]/.test(text.charAt(end))) end += 1
      if (!/[A-Za-z\d]/.test(text.charAt(end))) return []
      iban += text.charAt(end)
      end += 1
    }
    // One in 97 hexadecimal ids would pass the checksum.
    const isId = /^[\da-f]+$/.test(iban) && /[a-f]/.test(iban.slice(2))
    return length > 0 && !isId && !/[A-Za-z\d]/.test(text.charAt(end)) && hasIbanChecksum(iban)
      ? { start, end }
      : []
  })
}

/** ISO 7064, MOD 97-10. */
function hasIbanChecksum(iban: string): boolean {
  const values = (iban.slice(4) + iban.slice(0, 4))
    .split('')
    .map((character) => Number.parseInt(character, 36))
  return values.reduce((rest, value) => (rest * (value > 9 ? 100 : 10) + value) % 97, 0) === 1
}
