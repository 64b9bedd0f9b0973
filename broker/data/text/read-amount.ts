/**
 * Reads the numbers, sizes and durations that users type, with either decimal mark and the usual group separators. Text that can
 * mean two amounts is refused.
 */
import { parseDurationValue } from '../time/parse-duration.ts'
import { readTypedNumber } from './typed-number.ts'

/** The value of a text, or a sentence that tells the user why it has none. */
export type Reading<T> =
  | { readonly value: T; readonly problem?: undefined }
  | { readonly value?: undefined; readonly problem: string }

/** Limits the work for a text that is no amount. */
const MAX_CHARACTERS = 64
/** A number with its separators, and the unit after it. */
const PART = /([-−+]?[\d.,][\d.,'’_ ]*)([a-zµ]*) ?/giy

const MULTIPLES: Readonly<Record<string, number>> = { '': 0, k: 3, K: 3, M: 6, G: 9, T: 12 }

/** `MB` is decimal, as in the SI. `MiB` is binary, and so is `M`, as in the options of the JVM. */
const BYTES_BY_UNIT: ReadonlyMap<string, number> = new Map([
  ...['', 'b', 'byte', 'bytes'].map((unit) => [unit, 1] as const),
  ...['k', 'm', 'g', 't', 'p'].flatMap((prefix, index) => [
    [`${prefix}b`, 1_000 ** (index + 1)] as const,
    [`${prefix}ib`, 1_024 ** (index + 1)] as const,
    [prefix, 1_024 ** (index + 1)] as const,
  ]),
])

/** Reads a number such as `2.5`, `2,5` or `10k`. */
export function readNumber(text: string): Reading<number> {
  return readMultiple(text, false) ?? { problem: 'Enter a number, such as 2.5 or 10k.' }
}

/** Reads a count or an offset, such as `1,000`, `1.000`, `1 000`, `1_000` or `1k`. */
export function readWholeNumber(text: string): Reading<number> {
  const reading = readMultiple(text, true)
  const isValid = reading?.problem !== undefined || Number.isSafeInteger(reading?.value)
  return reading !== null && isValid ? reading : { problem: 'Enter a whole number.' }
}

/** Reads a size such as `2 MB` or `1,5 GiB`, in bytes. */
export function readSize(text: string): Reading<number> {
  const invalid = { problem: 'Enter a size, such as 500 kB or 2 MiB.' }
  const [part, ...rest] = splitParts(text)
  const factor = BYTES_BY_UNIT.get(part?.unit.toLowerCase() ?? '')
  if (part === undefined || rest.length > 0 || factor === undefined) return invalid
  const digits = readDigits(part, factor === 1) ?? invalid
  if (digits.problem !== undefined) return digits
  const sizeBytes = Number(digits.value) * factor
  const isValid = sizeBytes >= 0 && sizeBytes <= Number.MAX_SAFE_INTEGER
  return isValid && (factor > 1 || Number.isInteger(sizeBytes)) ? { value: Math.round(sizeBytes) } : invalid
}

/** Reads a duration such as `1,5 d`, `1 h 30 min` or `PT90M`, in milliseconds. It needs a unit. */
export function readDuration(text: string): Reading<number> {
  const invalid = { problem: 'Enter a duration, such as 30 s, 1.5 d or 1 h 30 min.' }
  let plainText = ''
  for (const part of splitParts(text)) {
    const digits = readDigits(part, part.unit === 'ms') ?? invalid
    if (digits.problem !== undefined) return digits
    plainText += `${digits.value} ${part.unit} `
  }
  const nanos = parseDurationValue(plainText || text) ?? -1n
  return nanos < 0n ? invalid : { value: Number((nanos + 500_000n) / 1_000_000n) }
}

/** Formats a number so that `readNumber` reads it back: `1.125` could also be 1,125. */
export function formatTypedNumber(value: number): string {
  return String(value).replace(/^-?[1-9]\d{0,2}\.\d{3}$/, '$&0')
}

interface Part {
  readonly digits: string
  readonly unit: string
}

/** Returns no parts unless they cover the whole text. */
function splitParts(text: string): readonly Part[] {
  if (text.length > MAX_CHARACTERS) return []
  const plainText = text.trim().replaceAll(/\s+/g, ' ')
  const matches = [...plainText.matchAll(PART)]
  if (matches.map(([whole]) => whole).join('') !== plainText) return []
  return matches.map(([, digits = '', unit = '']) => ({ digits: digits.trim(), unit }))
}

function readMultiple(text: string, isWhole: boolean): Reading<number> | null {
  const [part, ...rest] = splitParts(text)
  if (part === undefined || rest.length > 0 || !Object.hasOwn(MULTIPLES, part.unit)) return null
  const digits = readDigits(part, isWhole && part.unit === '')
  if (digits === null || digits.problem !== undefined) return digits
  // An exponent avoids the rounding of a product: 1.1 * 1000 is not 1100.
  return { value: Number(`${digits.value}e${MULTIPLES[part.unit]}`) }
}

/** Returns the number as JSON, or null. If `isWhole` is true, a mark before three digits can only separate thousands. */
function readDigits({ digits, unit }: Part, isWhole: boolean): Reading<string> | null {
  const text = digits
    .replace(/^\+/, '')
    .replace(/^([-−]?)(?=[.,]\d)/, '$10')
    .replace(/^0+(?=[1-9])/, '')
    // India groups by two digits before the last three.
    .replace(/^[-−]?\d\d?(?:,\d\d)+,\d{3}(?!\d)/, (groups) => groups.replaceAll(',', ''))
    .replaceAll(digits.split('.').length > 2 ? /[._]/g : /_/g, ' ')
  const [withPoint, withComma] = [readTypedNumber(text, '.'), readTypedNumber(text, ',')]
  if (withPoint === null || withComma === null || withPoint === withComma) {
    const value = withPoint ?? withComma
    return value === null ? null : { value }
  }
  const [thousands, fraction] = text.includes(',') ? [withPoint, withComma] : [withComma, withPoint]
  // Loupe itself writes `1,000`, and nobody types three zeros after a decimal comma.
  if (isWhole || text.endsWith(',000')) return { value: thousands }
  const withUnit = (number: string) => `${number} ${unit}`.trim()
  const decimal = formatTypedNumber(Number(fraction))
  return {
    problem: `${withUnit(digits)} can mean ${withUnit(thousands)} or ${withUnit(decimal)}. Enter one of these.`,
  }
}
