/**
 * Chooses the type of a CSV column from all its values. A column gets a type only if that type keeps every value, and
 * only if the values can be read in one way. Otherwise it stays text.
 */
import { TYPED_NUMBERS } from '#broker/data'

/** One way to read the values of a column. */
interface Reading {
  readonly fits: (value: string) => boolean
  /** Returns the SQL expression that converts the text column. */
  readonly convert: (column: string) => string
}

/** The result for one column. */
export interface ColumnType {
  readonly expression: string
  /** Continues a sentence that starts with the column name. Null if the values are read as everyone expects. */
  readonly note: string | null
}

export const MAX_DECIMAL_DIGITS = 38
/** A DOUBLE keeps every number with this many digits. */
const DOUBLE_DIGITS = 15
/** A column remembers this many values, so that it does not check repeated values, such as dates, again. */
const MAX_SEEN_VALUES = 1_000
const SHORT_INTEGER = /^[1-9]\d{0,14}$/
const MAX_BIGINT = '9223372036854775807'

/** A leading zero or plus sign makes a value text, because it belongs to a postal code or a phone number. */
const PLAIN_NUMBER = /^-?(?:(0|[1-9]\d*)(?:\.(\d+))?|\.(\d+))$/
/** A column with such a value was probably meant to contain numbers. */
const AMOUNT = /^[$€£]?-?(0|[1-9][\d,]*)\.\d+ ?[$€£%]?$/
const DOUBLE_ONLY = /^-?(\d(\.\d+)?[eE][+-]?\d{1,3}|inf|Infinity|nan|NaN)$/

const CLOCK = String.raw`(?:[01]?\d|2[0-3]):[0-5]\d(?::[0-5]\d(?:\.\d{1,6})?)?`
/** Without a time, `2024.1.2` can be a version. */
const ISO_DATE = String.raw`(?<year>\d{4})(?:[-/]|\.(?=.*:))(?<month>\d\d?)[-/.](?<day>\d\d?)`
const LOCAL_CLOCK = String.raw`(?: (?:[01]?\d|2[0-3]):[0-5]\d(?::[0-5]\d)?| (?:0?[1-9]|1[0-2]):[0-5]\d(?::[0-5]\d)? [AP]M)`
const CLOCK_FORMATS = ['', ' %H:%M', ' %H:%M:%S', ' %I:%M %p', ' %I:%M:%S %p']
const DAY_FIRST = String.raw`(?<day>\d\d?)[-/.](?<month>\d\d?)[-/.](?<year>\d{4})`
/** Dates with points never start with the month. */
const MONTH_FIRST = String.raw`(?<month>\d\d?)[-/](?<day>\d\d?)[-/](?<year>\d{4})`

const matching = (pattern: RegExp, convert: Reading['convert']): Reading => ({
  fits: (value) => pattern.test(value),
  convert,
})

const dateReading = (source: string, convert: Reading['convert']): Reading => {
  const pattern = new RegExp(`^${source}$`)
  return {
    fits: (value) => {
      const { year, month, day } = pattern.exec(value)?.groups ?? {}
      return (
        new Date(Date.UTC(Number(year), Number(month) - 1, Number(day))).getUTCMonth() === Number(month) - 1
      )
    },
    convert,
  }
}

const parseIsoDate = (type: string) => (column: string) =>
  `regexp_replace(${column}, '^(\\d+)\\D(\\d+)\\D', '\\1-\\2-')::${type}`

const parseLocalDate = (format: string, type: string) => (column: string) =>
  `strptime(translate(${column}, '-.', '//'), [${CLOCK_FORMATS.map((clock) => `'${format}${clock}'`).join(', ')}])::${type}`

const removeGrouping = (column: string, decimalMark: string) =>
  `translate(regexp_replace(${column}, '[^\\d${decimalMark}−-]', '', 'g'), ',−', '.-')`

const READINGS = {
  boolean: matching(/^(true|false)$/i, (column) => `${column}::BOOLEAN`),
  time: matching(new RegExp(`^(?=.{7})${CLOCK}$`), (column) => `${column}::TIME`),
  date: dateReading(ISO_DATE, parseIsoDate('DATE')),
  timestamp: dateReading(`${ISO_DATE}(?:[T ]${CLOCK})?`, parseIsoDate('TIMESTAMP')),
  zonedTimestamp: dateReading(
    String.raw`${ISO_DATE}(?:[T ]${CLOCK}(?:(?<=:\d\d:\d\d[.\d]*)(?:Z|[+-]\d\d(?::?\d\d)?))?)?`,
    parseIsoDate('TIMESTAMPTZ'),
  ),
  dayFirst: dateReading(DAY_FIRST, parseLocalDate('%d/%m/%Y', 'DATE')),
  dayFirstWithTime: dateReading(`${DAY_FIRST}${LOCAL_CLOCK}?`, parseLocalDate('%d/%m/%Y', 'TIMESTAMP')),
  monthFirst: dateReading(MONTH_FIRST, parseLocalDate('%m/%d/%Y', 'DATE')),
  monthFirstWithTime: dateReading(`${MONTH_FIRST}${LOCAL_CLOCK}?`, parseLocalDate('%m/%d/%Y', 'TIMESTAMP')),
  shortYear: matching(/^\d\d?([-/.])\d\d?\1\d\d( \d.*)?$/, (column) => column),
  number: {
    fits: (value) => PLAIN_NUMBER.test(value) || (DOUBLE_ONLY.test(value) && isExactDouble(value)),
    convert: (column) => column,
  },
  decimalPoint: matching(TYPED_NUMBERS['.'], (column) => removeGrouping(column, '.')),
  decimalComma: matching(TYPED_NUMBERS[','], (column) => removeGrouping(column, ',')),
} satisfies Record<string, Reading>

export class CsvColumn {
  /** The readings that fit all values so far, in order of preference. */
  #readings: readonly Reading[] = Object.values(READINGS)
  /** The first value, or the first one that is not an integer. */
  #example: string | null = null
  readonly #numbers = {
    integerDigits: 0,
    scale: 0,
    fitsBigint: true,
    fitsDouble: true,
    needsDouble: false,
    isWhole: true,
  }
  #hasLongNumber = false
  /** The last value that has ruled out a reading. */
  #misfit = ''
  #hasAmount = false
  #valueCount = 0
  readonly #seenValues = new Set<string>()
  /** The `strptime` formats of the times that follow dates in a local order. */
  readonly #clockFormats = new Set<string>()

  /** The value that has made the column text, or null if it can have a type. */
  get textValue(): string | null {
    return this.#readings.length === 0 ? this.#misfit : null
  }

  /** The first distinct values. */
  get sample(): string[] {
    return [...this.#seenValues]
  }

  add(value: string): void {
    if (this.#valueCount++ < MAX_SEEN_VALUES) this.#hasAmount ||= AMOUNT.test(value)
    if (this.#readings.length === 0 || this.#seenValues.has(value)) return
    if (this.#seenValues.size < MAX_SEEN_VALUES) this.#seenValues.add(value)
    if (this.#readings[0] === READINGS.number && SHORT_INTEGER.test(value)) {
      // Such a value fits all the readings that can remain next to `number`.
      this.#numbers.integerDigits = Math.max(this.#numbers.integerDigits, value.length)
      return
    }
    if (!this.#readings.every(({ fits }) => fits(value))) {
      this.#misfit = value
      this.#readings = this.#readings.filter(({ fits }) => fits(value))
    }
    if (this.#example === null || (!isInteger(value) && isInteger(this.#example))) this.#example = value
    this.#hasLongNumber ||=
      value.length > DOUBLE_DIGITS &&
      this.#readings.some(isNumberReading) &&
      value.replace(/\D/g, '').length > DOUBLE_DIGITS
    if (this.#readings[0] === READINGS.number) this.#measureNumber(value)
    else if (this.#readings.includes(READINGS.dayFirstWithTime) || this.#readings[0] === READINGS.shortYear)
      this.#clockFormats.add(clockFormatOf(value))
  }

  /** `column` is the SQL name of the text column. `separator` tells which decimal marks the file can have. */
  chooseType(column: string, separator: string): ColumnType {
    const [reading] = this.#readings
    const asText = (note: string | null = null) => ({ expression: column, note })
    if (reading === undefined && (this.#hasAmount || this.#numbers.scale > 0))
      return asText(`stays text, because “${this.#misfit.slice(0, 40)}” is not a number.`)
    if (reading === undefined || this.#example === null) return asText()
    const example = `“${this.#example}”`
    const dateAdvice = (dateFormat: string) => {
      const formats = [...this.#clockFormats].map((clock) => `'${dateFormat}${clock}'`).join(', ')
      return `Convert it, for example with strptime(${column}, ${this.#clockFormats.size > 1 ? `[${formats}]` : formats}).`
    }
    const mark = /[-/.]/.exec(this.#example)?.[0]
    if (reading === READINGS.shortYear)
      return asText(
        `stays text: if ${example} is a date, its order and century are ambiguous. ${dateAdvice(`%m${mark}%d${mark}%y`)}`,
      )
    if (
      [READINGS.dayFirstWithTime, READINGS.monthFirstWithTime].every((other) =>
        this.#readings.includes(other),
      )
    )
      return asText(
        `stays text: day and month are ambiguous in ${example}. ${dateAdvice(`%m${mark}%d${mark}%Y`)}`,
      )
    if (isNumberReading(reading)) return this.#chooseNumberType(column, separator)
    return { expression: reading.convert(nullIfEmpty(column)), note: null }
  }

  #chooseNumberType(column: string, separator: string): ColumnType {
    const example = this.#example ?? ''
    const [isPlain, fitsPoint, fitsComma] = [
      READINGS.number,
      READINGS.decimalPoint,
      READINGS.decimalComma,
    ].map((reading) => this.#readings.includes(reading))
    const mark = /[.,]/.exec(example)?.[0]
    const ambiguity = `the “${mark}” in “${example}” can be a decimal mark or a thousands separator`
    // A file with decimal commas is separated by semicolons, or sometimes by tabs.
    if (fitsPoint && fitsComma && mark !== undefined && (mark === ',' || separator === ';'))
      return {
        expression: column,
        note: `stays text: ${ambiguity}. Convert it, for example with replace(${column}, '${mark}', '')::BIGINT.`,
      }
    if (isPlain) {
      const type = this.#plainNumberType()
      const isDoubtful = fitsComma && mark !== undefined && separator !== ','
      return {
        expression: type === 'VARCHAR' ? column : `${nullIfEmpty(column)}::${type}`,
        note: isDoubtful ? `was read with a decimal point, but ${ambiguity}.` : null,
      }
    }
    // In a file with commas, `1,2` is more likely a list. Digits in groups can also be a phone number or an id.
    const isNumber = fitsPoint ? /[.,−]/.test(example) : separator !== ',' || /^[^.]*\.[^,]*,/.test(example)
    if (!isNumber || this.#hasLongNumber) return { expression: column, note: null }
    return {
      expression: `${(fitsPoint ? READINGS.decimalPoint : READINGS.decimalComma).convert(nullIfEmpty(column))}::DOUBLE`,
      note: `was read as numbers with a decimal ${fitsPoint ? 'point' : 'comma'}, such as “${example}”.`,
    }
  }

  #plainNumberType(): string {
    const { integerDigits, scale, fitsBigint, fitsDouble, needsDouble, isWhole } = this.#numbers
    if (needsDouble)
      return fitsDouble && (integerDigits > 0 || /\d/.test(this.#example ?? '')) ? 'DOUBLE' : 'VARCHAR'
    if (isWhole && fitsBigint) return 'BIGINT'
    if (scale > 0 && fitsDouble) return 'DOUBLE'
    return integerDigits + scale <= MAX_DECIMAL_DIGITS
      ? `DECIMAL(${MAX_DECIMAL_DIGITS}, ${scale})`
      : 'VARCHAR'
  }

  #measureNumber(value: string): void {
    const numbers = this.#numbers
    const [match, integer = '', fractionAfterInteger, fraction = fractionAfterInteger ?? ''] =
      PLAIN_NUMBER.exec(value) ?? []
    numbers.needsDouble ||= match === undefined
    numbers.integerDigits = Math.max(numbers.integerDigits, integer.length)
    numbers.scale = Math.max(numbers.scale, fraction.length)
    numbers.isWhole &&= fraction === '' || fraction === '0' // pandas writes the integers of a column with gaps as 1.0
    numbers.fitsBigint &&=
      integer.length < MAX_BIGINT.length ||
      (integer.length === MAX_BIGINT.length && integer <= MAX_BIGINT) ||
      value === '-9223372036854775808'
    numbers.fitsDouble &&= value.length <= DOUBLE_DIGITS || isExactDouble(value)
  }
}

/** True if the nearest DOUBLE prints with the same digits as `number`. */
export function isExactDouble(number: string): boolean {
  return listDigits(Number(number).toExponential()) === listDigits(number)
}

/** Returns the significant digits of a number. */
export function listDigits(number: string): string {
  return number.replace(/e.*|\D/gi, '').replace(/^0+|(?<!0)0+$/g, '')
}

/** Returns the `strptime` format of the time after a date, or an empty text if there is no time. */
function clockFormatOf(value: string): string {
  const [clock, seconds, fraction, halfDay] = / \d\d?:\d\d(:\d\d(\.\d+)?)?( [AP]M)?/.exec(value) ?? []
  if (clock === undefined) return ''
  const rest = `:%M${seconds ? ':%S' : ''}${fraction ? '.%f' : ''}`
  return halfDay ? ` %I${rest} %p` : ` %H${rest}`
}

/** Some programs put quotes around every cell, including the empty ones. */
function nullIfEmpty(column: string): string {
  return `nullif(${column}, '')`
}

function isNumberReading(reading: Reading): boolean {
  return reading === READINGS.number || reading === READINGS.decimalPoint || reading === READINGS.decimalComma
}

function isInteger(value: string): boolean {
  return /^-?\d+$/.test(value)
}
