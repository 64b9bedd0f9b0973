/**
 * Validates JSON values and infers their types (`Shape`). It reads bytes and creates no objects, so it is fast enough
 * to infer column types from all records instead of a sample. Unlike `JSON.parse`, it does not round numbers.
 */
import {
  DOUBLE_DIGITS,
  findOrAddField,
  getOrCreateItemShape,
  Kind,
  MAX_TYPED_DEPTH,
  type Shape,
} from './shape.ts'
import { shapePattern } from './shape-pattern.ts'

const QUOTE = 0x22
const BACKSLASH = 0x5c
const COMMA = 0x2c
const COLON = 0x3a
const MINUS = 0x2d
const DECIMAL_POINT = 0x2e
const ZERO = 0x30
const SPACE = 0x20
const OPEN_OBJECT = 0x7b
const CLOSE_OBJECT = 0x7d
const OPEN_ARRAY = 0x5b
const CLOSE_ARRAY = 0x5d
const BYTE_ORDER_MARK = '\xef\xbb\xbf'

/** Returned instead of a position if the JSON is invalid. */
const INVALID = -1
const MAX_DEPTH = 200
/**
 * As a fast path, a regular expression recognizes values that already fit the inferred types. The scanner builds it
 * after scanning this many values, and rebuilds it whenever the number of scanned values doubles.
 */
const SCANS_BEFORE_FIRST_PATTERN = 256
/** Larger values skip the fast-path regular expression, whose backtracking would need too much memory. */
const MAX_FAST_PATH_BYTES = 64 * 1024
const MAX_TIME_LENGTH = 35
const NUMBER_PATTERN = /^-?(0|[1-9]\d*)(?:\.(\d+))?(?:[eE]([+-]?\d+))?$/
const TIME_PATTERN =
  /^(\d{4})-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])([T ](?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d(?:\.(\d{1,9}))?(?:Z|([+-][01]\d:[0-5]\d))?)?$/
/** Matches a JSON escape sequence. It excludes unpaired surrogates, because DuckDB rejects them. */
const ESCAPE_PATTERN =
  /^\\(?:["\\/bfnrt]|u[dD][89abAB][\da-fA-F]{2}\\u[dD][c-fC-F][\da-fA-F]{2}|u(?![dD][89a-fA-F])[\da-fA-F]{4})/
const MAX_ESCAPE_LENGTH = 12

export class JsonScanner {
  /** True if the last object has a field that cannot be a column. */
  hasFieldWithoutColumn = false
  readonly #shape: Shape
  /**
   * The fast-path regular expression. An outdated pattern is safe: inferred types only become wider, so a value that
   * matches still fits them.
   */
  #fastPathPattern: RegExp | null = null
  #scanCount = 0
  #nextPatternAtScanCount = SCANS_BEFORE_FIRST_PATTERN
  #bytes: Buffer = Buffer.alloc(0)
  /** The start and end positions of numbers that must be quoted, so that DuckDB does not round them. */
  #quotePositions: number[] = []
  #hasLineBreaks = false
  #cachedIsValidJson: boolean | null = null

  constructor(shape: Shape) {
    this.#shape = shape
  }

  /**
   * Updates the inferred types with a UTF-8 encoded JSON object. Returns the object as a single line, with quotes
   * around numbers that DuckDB would round. Returns null if the bytes are not a JSON object.
   */
  scan(source: Buffer): Buffer | null {
    const bytes = hasTextAt(source, 0, BYTE_ORDER_MARK) ? source.subarray(BYTE_ORDER_MARK.length) : source
    this.hasFieldWithoutColumn = false
    if (bytes.length <= MAX_FAST_PATH_BYTES && this.#fastPathPattern?.test(bytes.toString('latin1')))
      return bytes
    this.#scanCount += 1
    if (this.#scanCount === this.#nextPatternAtScanCount) {
      this.#fastPathPattern = shapePattern(this.#shape)
      this.#nextPatternAtScanCount *= 2
    }
    this.#bytes = bytes
    if (this.#quotePositions.length > 0) this.#quotePositions = []
    this.#hasLineBreaks = false
    this.#cachedIsValidJson = null
    const start = this.#skipWhitespace(0)
    if (bytes[start] !== OPEN_OBJECT) return null
    const end = this.#scanObject(start, this.#shape, 0)
    if (end === INVALID || this.#skipWhitespace(end) !== bytes.length) return null
    if (this.#quotePositions.length === 0 && !this.#hasLineBreaks) return bytes
    const segments = [0, ...this.#quotePositions].map((from, index) =>
      bytes.toString('latin1', from, this.#quotePositions[index]),
    )
    return Buffer.from(segments.join('"').replace(/[\r\n]/g, ' '), 'latin1')
  }

  /**
   * Returns true if the whole input is valid JSON. The scanner checks this before it changes an inferred type, so that
   * invalid input cannot affect the types. Type changes are rare, so few values are parsed twice.
   */
  #isValidJson(): boolean {
    if (this.#cachedIsValidJson !== null) return this.#cachedIsValidJson
    try {
      JSON.parse(this.#bytes.toString())
      this.#cachedIsValidJson = true
    } catch {
      this.#cachedIsValidJson = false
    }
    return this.#cachedIsValidJson
  }

  #addKinds(shape: Shape | null, kinds: number): void {
    if (shape !== null && (shape.kinds & kinds) !== kinds && this.#isValidJson()) shape.kinds |= kinds
  }

  #skipWhitespace(start: number): number {
    const bytes = this.#bytes
    let position = start
    for (; position < bytes.length; position++) {
      const byte = bytes[position] ?? 0
      if (byte > SPACE) break
      if (byte === 0x0a || byte === 0x0d) this.#hasLineBreaks = true
      else if (byte !== SPACE && byte !== 0x09) break
    }
    return position
  }

  #scanValue(start: number, shape: Shape | null, depth: number): number {
    const byte = this.#bytes[start] ?? 0
    if (byte === QUOTE) {
      const end = findStringEnd(this.#bytes, start)
      if (end !== INVALID && shape !== null && !(shape.kinds & Kind.text))
        this.#addString(shape, start + 1, end - 1)
      return end
    }
    if (byte === MINUS || isDigit(byte)) return this.#scanNumber(start, shape)
    if (depth > MAX_DEPTH) return INVALID
    if (byte === OPEN_OBJECT) return this.#scanObject(start, shape, depth)
    if (byte === OPEN_ARRAY) return this.#scanArray(start, shape, depth)
    if (hasTextAt(this.#bytes, start, 'null')) return start + 4
    this.#addKinds(shape, Kind.boolean)
    if (hasTextAt(this.#bytes, start, 'true')) return start + 4
    return hasTextAt(this.#bytes, start, 'false') ? start + 5 : INVALID
  }

  #scanObject(start: number, shape: Shape | null, depth: number): number {
    const bytes = this.#bytes
    this.#addKinds(shape, Kind.object)
    let position = this.#skipWhitespace(start + 1)
    if (bytes[position] === CLOSE_OBJECT) return position + 1
    for (let index = 0; bytes[position] === QUOTE; index++) {
      const keyEnd = findStringEnd(bytes, position)
      if (keyEnd === INVALID) break
      // Try the field at the same index first, because most records have their fields in the same order.
      let field = shape?.fields[index] ?? null
      if (
        field === null ||
        field.name.length !== keyEnd - position - 2 ||
        !hasTextAt(bytes, position + 1, field.name)
      )
        field =
          shape === null || depth >= MAX_TYPED_DEPTH ? null : this.#findOrAddField(shape, position, keyEnd)
      if (field === null && depth === 0) this.hasFieldWithoutColumn = true
      position = this.#skipWhitespace(keyEnd)
      if (bytes[position] !== COLON) break
      position = this.#scanValue(this.#skipWhitespace(position + 1), field, depth + 1)
      if (position === INVALID) break
      position = this.#skipWhitespace(position)
      if (bytes[position] !== COMMA) return bytes[position] === CLOSE_OBJECT ? position + 1 : INVALID
      position = this.#skipWhitespace(position + 1)
    }
    return INVALID
  }

  #findOrAddField(shape: Shape, start: number, end: number): Shape | null {
    if (shape.hint === 'map') return getOrCreateItemShape(shape)
    const name = String(JSON.parse(this.#bytes.toString('utf8', start, end)))
    return (
      shape.fields.find((field) => field.name === name) ??
      (this.#isValidJson() ? findOrAddField(shape, name) : null)
    )
  }

  #scanArray(start: number, shape: Shape | null, depth: number): number {
    this.#addKinds(shape, Kind.list)
    const itemShape = shape === null || depth >= MAX_TYPED_DEPTH ? null : getOrCreateItemShape(shape)
    let position = this.#skipWhitespace(start + 1)
    if (this.#bytes[position] === CLOSE_ARRAY) return position + 1
    for (;;) {
      position = this.#scanValue(position, itemShape, depth + 1)
      if (position === INVALID) return INVALID
      position = this.#skipWhitespace(position)
      if (this.#bytes[position] !== COMMA)
        return this.#bytes[position] === CLOSE_ARRAY ? position + 1 : INVALID
      position = this.#skipWhitespace(position + 1)
    }
  }

  #scanNumber(start: number, shape: Shape | null): number {
    const bytes = this.#bytes
    const digitsStart = bytes[start] === MINUS ? start + 1 : start
    const integerEnd = findDigitsEnd(bytes, digitsStart)
    let end = bytes[integerEnd] === DECIMAL_POINT ? findDigitsEnd(bytes, integerEnd + 1) : integerEnd
    if (
      integerEnd === digitsStart ||
      end === integerEnd + 1 ||
      (bytes[digitsStart] === ZERO && integerEnd > digitsStart + 1)
    )
      return INVALID
    const hasExponent = bytes[end] === 0x65 || bytes[end] === 0x45
    if (!hasExponent && end - digitsStart <= DOUBLE_DIGITS) {
      this.#addKinds(shape, end === integerEnd ? Kind.integer : Kind.fraction)
      if (shape !== null) widenPrecision(shape, integerEnd - digitsStart, end - integerEnd - 1)
      return end
    }
    if (hasExponent) end = findDigitsEnd(bytes, end + 2)
    const kinds = this.#addNumber(shape, bytes.toString('latin1', start, end))
    if (kinds & Kind.exact && !(kinds & Kind.integer)) this.#quotePositions.push(start, end)
    return kinds === 0 ? INVALID : end
  }

  /** Widens `shape` to fit the number. Returns the `Kind` flags of the number, or 0 if the text is not a number. */
  #addNumber(shape: Shape | null, text: string): number {
    const [, integerDigits, fraction = '', exponent = ''] = NUMBER_PATTERN.exec(text) ?? []
    if (integerDigits === undefined) return 0
    let kinds: number = Kind.fraction
    if (fraction === '' && exponent === '')
      kinds = fitsInt64(integerDigits, text.startsWith('-')) ? Kind.integer : Kind.hugeInteger
    if (significantDigits(String(Number(text))) !== significantDigits(text)) kinds |= Kind.exact
    this.#addKinds(shape, kinds)
    if (shape !== null)
      widenPrecision(shape, integerDigits.length + Number(exponent), fraction.length - Number(exponent))
    return kinds
  }

  #addString(shape: Shape, start: number, end: number): void {
    const text = end - start > MAX_TIME_LENGTH ? '' : this.#bytes.toString('latin1', start, end)
    if (shape.hint !== 'number') this.#addKinds(shape, inferStringKinds(text))
    else if (/^(NaN|-?Infinity)$/.test(text)) this.#addKinds(shape, Kind.fraction)
    else if (this.#addNumber(shape, text) === 0) this.#addKinds(shape, Kind.text)
  }
}

function fitsInt64(digits: string, isNegative: boolean): boolean {
  const limit = isNegative ? '9223372036854775808' : '9223372036854775807'
  return digits.length < limit.length || (digits.length === limit.length && digits <= limit)
}

function widenPrecision(shape: Shape, digits: number, scale: number): void {
  if (digits > shape.digits) shape.digits = digits
  if (scale > shape.scale) shape.scale = scale
}

function significantDigits(number: string): string {
  const digits = number.replace(/[eE].*|[-.]/g, '')
  let end = digits.length
  while (digits[end - 1] === '0') end--
  return digits.slice(0, end).replace(/^0+/, '')
}

function inferStringKinds(text: string): number {
  const match = TIME_PATTERN.exec(text)
  if (match === null) return Kind.text
  const [, year = '', month, day = '', time, fraction = '', utcOffset] = match
  if (
    day > '28' &&
    new Date(Date.UTC(Number(year), Number(month) - 1, Number(day))).getUTCDate() !== Number(day)
  )
    return Kind.text
  if (time === undefined) return Kind.date
  const isZoned = utcOffset !== undefined || year < '1678' || year > '2261'
  return (fraction.length > 6 ? Kind.nanoseconds : Kind.timestamp) | (isZoned ? Kind.zoned : 0)
}

function findStringEnd(bytes: Buffer, start: number): number {
  const { length } = bytes
  for (let position = start + 1; position < length; position++) {
    const byte = bytes[position] ?? 0
    if (byte > BACKSLASH) continue
    if (byte === QUOTE) return position + 1
    if (byte < SPACE) break
    if (byte !== BACKSLASH) continue
    const sequence = ESCAPE_PATTERN.exec(bytes.toString('latin1', position, position + MAX_ESCAPE_LENGTH))
    if (sequence === null) break
    position += sequence[0].length - 1
  }
  return INVALID
}

function isDigit(byte: number): boolean {
  return byte >= ZERO && byte <= ZERO + 9
}

function findDigitsEnd(bytes: Buffer, start: number): number {
  let position = start
  while (isDigit(bytes[position] ?? 0)) position++
  return position
}

function hasTextAt(bytes: Buffer, start: number, text: string): boolean {
  for (let index = 0; index < text.length; index++)
    if (bytes[start + index] !== text.charCodeAt(index)) return false
  return true
}
