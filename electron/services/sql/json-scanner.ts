/**
 * Validates JSON values and infers their types (`Shape`). It reads bytes and creates no objects, so that the types of
 * the columns can come from all records instead of a sample. `JSON.parse` would also round numbers.
 */
import { DOUBLE_DIGITS, fieldOf, itemsOf, Kind, MAX_TYPED_DEPTH, type Shape } from './shape.ts'
import { shapePattern } from './shape-pattern.ts'

const QUOTE = 0x22
const BACKSLASH = 0x5c
const COMMA = 0x2c
const COLON = 0x3a
const MINUS = 0x2d
const POINT = 0x2e
const ZERO = 0x30
const SPACE = 0x20
const OPEN_OBJECT = 0x7b
const CLOSE_OBJECT = 0x7d
const OPEN_LIST = 0x5b
const CLOSE_LIST = 0x5d

/** Returned instead of a position if the JSON is invalid. */
const INVALID = -1
const MAX_DEPTH = 200
/**
 * The scanner builds its fast-path regular expression after this many values, and rebuilds it whenever the count
 * doubles.
 */
const FIRST_PATTERN_SCANS = 256
/** Larger values skip the fast-path regular expression, whose backtracking would need too much memory. */
const MAX_MATCHED_BYTES = 64 * 1024
const MAX_TIME_LENGTH = 35
const NUMBER = /^-?(0|[1-9]\d*)(?:\.(\d+))?(?:[eE]([+-]?\d+))?$/
const TIME =
  /^(\d{4})-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])([T ](?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d(?:\.(\d{1,9}))?(?:Z|([+-][01]\d:[0-5]\d))?)?$/
/** DuckDB rejects half of a surrogate pair. */
const ESCAPE =
  /^\\(?:["\\/bfnrt]|u[dD][89abAB][\da-fA-F]{2}\\u[dD][c-fC-F][\da-fA-F]{2}|u(?![dD][89a-fA-F])[\da-fA-F]{4})/
const MAX_ESCAPE_LENGTH = 12

export class JsonScanner {
  readonly #shape: Shape
  /** Inferred types only widen, so an outdated pattern is still correct. */
  #pattern: RegExp | null = null
  #scanCount = 0
  #nextPatternCount = FIRST_PATTERN_SCANS
  #bytes: Buffer = Buffer.alloc(0)
  /** The start and end positions of numbers that must be quoted, so that DuckDB does not round them. */
  #quotes: number[] = []
  #hasLineBreaks = false
  #isValid: boolean | null = null

  constructor(shape: Shape) {
    this.#shape = shape
  }

  /**
   * Adds a JSON object in UTF-8 to the shape. Returns it in one line, with quotes around numbers that DuckDB would
   * round. Returns null if the bytes are not a JSON object.
   */
  scan(bytes: Buffer): Buffer | null {
    if (bytes.length <= MAX_MATCHED_BYTES && this.#pattern?.test(bytes.toString('latin1'))) return bytes
    this.#scanCount += 1
    if (this.#scanCount === this.#nextPatternCount) {
      this.#pattern = shapePattern(this.#shape)
      this.#nextPatternCount *= 2
    }
    this.#bytes = bytes
    if (this.#quotes.length > 0) this.#quotes = []
    this.#hasLineBreaks = false
    this.#isValid = null
    const start = this.#skipSpace(0)
    if (bytes[start] !== OPEN_OBJECT) return null
    const end = this.#object(start, this.#shape, 0)
    if (end === INVALID || this.#skipSpace(end) !== bytes.length) return null
    if (this.#quotes.length === 0 && !this.#hasLineBreaks) return bytes
    const parts = [0, ...this.#quotes].map((from, index) =>
      bytes.toString('latin1', from, this.#quotes[index]),
    )
    return Buffer.from(parts.join('"').replace(/[\r\n]/g, ' '), 'latin1')
  }

  /**
   * Returns true if the whole value is valid JSON. Only a valid value is allowed to change an inferred type. Such
   * changes are rare, so few values are parsed twice.
   */
  #isValidJson(): boolean {
    if (this.#isValid !== null) return this.#isValid
    try {
      JSON.parse(this.#bytes.toString())
      this.#isValid = true
    } catch {
      this.#isValid = false
    }
    return this.#isValid
  }

  #addKinds(shape: Shape | null, kinds: number): void {
    if (shape !== null && (shape.kinds & kinds) !== kinds && this.#isValidJson()) shape.kinds |= kinds
  }

  #skipSpace(start: number): number {
    const bytes = this.#bytes
    let at = start
    for (; at < bytes.length; at++) {
      const byte = bytes[at] ?? 0
      if (byte > SPACE) break
      if (byte === 0x0a || byte === 0x0d) this.#hasLineBreaks = true
      else if (byte !== SPACE && byte !== 0x09) break
    }
    return at
  }

  #value(start: number, shape: Shape | null, depth: number): number {
    const byte = this.#bytes[start] ?? 0
    if (byte === QUOTE) {
      const end = stringEnd(this.#bytes, start)
      if (end !== INVALID && shape !== null && !(shape.kinds & Kind.text))
        this.#addText(shape, start + 1, end - 1)
      return end
    }
    if (byte === MINUS || isDigit(byte)) return this.#number(start, shape)
    if (depth > MAX_DEPTH) return INVALID
    if (byte === OPEN_OBJECT) return this.#object(start, shape, depth)
    if (byte === OPEN_LIST) return this.#list(start, shape, depth)
    if (hasText(this.#bytes, start, 'null')) return start + 4
    this.#addKinds(shape, Kind.boolean)
    if (hasText(this.#bytes, start, 'true')) return start + 4
    return hasText(this.#bytes, start, 'false') ? start + 5 : INVALID
  }

  #object(start: number, shape: Shape | null, depth: number): number {
    const bytes = this.#bytes
    this.#addKinds(shape, Kind.object)
    let at = this.#skipSpace(start + 1)
    if (bytes[at] === CLOSE_OBJECT) return at + 1
    for (let index = 0; bytes[at] === QUOTE; index++) {
      const keyEnd = stringEnd(bytes, at)
      if (keyEnd === INVALID) break
      // Most records have their fields in the same order.
      let field = shape?.fields[index] ?? null
      if (field === null || field.name.length !== keyEnd - at - 2 || !hasText(bytes, at + 1, field.name))
        field = shape === null || depth >= MAX_TYPED_DEPTH ? null : this.#field(shape, at, keyEnd)
      at = this.#skipSpace(keyEnd)
      if (bytes[at] !== COLON) break
      at = this.#value(this.#skipSpace(at + 1), field, depth + 1)
      if (at === INVALID) break
      at = this.#skipSpace(at)
      if (bytes[at] !== COMMA) return bytes[at] === CLOSE_OBJECT ? at + 1 : INVALID
      at = this.#skipSpace(at + 1)
    }
    return INVALID
  }

  #field(shape: Shape, start: number, end: number): Shape | null {
    if (shape.hint === 'map') return itemsOf(shape)
    const name = String(JSON.parse(this.#bytes.toString('utf8', start, end)))
    return (
      shape.fields.find((field) => field.name === name) ?? (this.#isValidJson() ? fieldOf(shape, name) : null)
    )
  }

  #list(start: number, shape: Shape | null, depth: number): number {
    this.#addKinds(shape, Kind.list)
    const items = shape === null || depth >= MAX_TYPED_DEPTH ? null : itemsOf(shape)
    let at = this.#skipSpace(start + 1)
    if (this.#bytes[at] === CLOSE_LIST) return at + 1
    for (;;) {
      at = this.#value(at, items, depth + 1)
      if (at === INVALID) return INVALID
      at = this.#skipSpace(at)
      if (this.#bytes[at] !== COMMA) return this.#bytes[at] === CLOSE_LIST ? at + 1 : INVALID
      at = this.#skipSpace(at + 1)
    }
  }

  #number(start: number, shape: Shape | null): number {
    const bytes = this.#bytes
    const first = bytes[start] === MINUS ? start + 1 : start
    const point = digitsEnd(bytes, first)
    let end = bytes[point] === POINT ? digitsEnd(bytes, point + 1) : point
    if (point === first || end === point + 1 || (bytes[first] === ZERO && point > first + 1)) return INVALID
    const hasExponent = bytes[end] === 0x65 || bytes[end] === 0x45
    if (!hasExponent && end - first <= DOUBLE_DIGITS) {
      this.#addKinds(shape, end === point ? Kind.integer : Kind.fraction)
      if (shape !== null) widen(shape, point - first, end - point - 1)
      return end
    }
    if (hasExponent) end = digitsEnd(bytes, end + 2)
    const kinds = this.#addNumber(shape, bytes.toString('latin1', start, end))
    if (kinds & Kind.exact && !(kinds & Kind.integer)) this.#quotes.push(start, end)
    return kinds === 0 ? INVALID : end
  }

  /** Returns the `Kind` flags of the number, or 0 if the text is not a number. */
  #addNumber(shape: Shape | null, text: string): number {
    const [, whole, fraction = '', exponent = ''] = NUMBER.exec(text) ?? []
    if (whole === undefined) return 0
    let kinds: number = Kind.fraction
    if (fraction === '' && exponent === '')
      kinds = fitsInt64(whole, text.startsWith('-')) ? Kind.integer : Kind.hugeInteger
    if (significantDigits(String(Number(text))) !== significantDigits(text)) kinds |= Kind.exact
    this.#addKinds(shape, kinds)
    if (shape !== null) widen(shape, whole.length + Number(exponent), fraction.length - Number(exponent))
    return kinds
  }

  #addText(shape: Shape, start: number, end: number): void {
    const text = end - start > MAX_TIME_LENGTH ? '' : this.#bytes.toString('latin1', start, end)
    if (shape.hint !== 'number') this.#addKinds(shape, timeKinds(text))
    else if (/^(NaN|-?Infinity)$/.test(text)) this.#addKinds(shape, Kind.fraction)
    else if (this.#addNumber(shape, text) === 0) this.#addKinds(shape, Kind.text)
  }
}

function fitsInt64(digits: string, isNegative: boolean): boolean {
  const limit = isNegative ? '9223372036854775808' : '9223372036854775807'
  return digits.length < limit.length || (digits.length === limit.length && digits <= limit)
}

function widen(shape: Shape, digits: number, scale: number): void {
  if (digits > shape.digits) shape.digits = digits
  if (scale > shape.scale) shape.scale = scale
}

function significantDigits(number: string): string {
  const digits = number.replace(/[eE].*|[-.]/g, '')
  let end = digits.length
  while (digits[end - 1] === '0') end--
  return digits.slice(0, end).replace(/^0+/, '')
}

function timeKinds(text: string): number {
  const match = TIME.exec(text)
  if (match === null) return Kind.text
  const [, year = '', month, day = '', time, fraction = '', offset] = match
  if (
    day > '28' &&
    new Date(Date.UTC(Number(year), Number(month) - 1, Number(day))).getUTCDate() !== Number(day)
  )
    return Kind.text
  if (time === undefined) return Kind.date
  const isZoned = offset !== undefined || year < '1678' || year > '2261'
  return (fraction.length > 6 ? Kind.nanoseconds : Kind.timestamp) | (isZoned ? Kind.zoned : 0)
}

function stringEnd(bytes: Buffer, start: number): number {
  const { length } = bytes
  for (let at = start + 1; at < length; at++) {
    const byte = bytes[at] ?? 0
    if (byte > BACKSLASH) continue
    if (byte === QUOTE) return at + 1
    if (byte < SPACE) break
    if (byte !== BACKSLASH) continue
    const sequence = ESCAPE.exec(bytes.toString('latin1', at, at + MAX_ESCAPE_LENGTH))
    if (sequence === null) break
    at += sequence[0].length - 1
  }
  return INVALID
}

function isDigit(byte: number): boolean {
  return byte >= ZERO && byte <= ZERO + 9
}

function digitsEnd(bytes: Buffer, start: number): number {
  let at = start
  while (isDigit(bytes[at] ?? 0)) at++
  return at
}

function hasText(bytes: Buffer, start: number, text: string): boolean {
  for (let index = 0; index < text.length; index++)
    if (bytes[start + index] !== text.charCodeAt(index)) return false
  return true
}
