/**
 * Validates JSON values and infers their types (`Shape`). It reads bytes and creates no objects, so it is fast enough
 * to infer column types from all records instead of a sample. Unlike `JSON.parse`, it does not round numbers.
 */

import { type JsonNode, parseJsonNode } from '#broker/data'
import {
  CODES,
  findDigitsEnd,
  findScalarEnd,
  findStringEnd,
  hasTextAt,
  INVALID,
  Kind,
  measureNumber,
  openJsonBytes,
  type Shape,
  skipWhitespace,
  widenPrecision,
} from '#broker/data/serde'
import {
  DOUBLE_DIGITS,
  findField,
  findOrAddField,
  getOrCreateItemShape,
  limitPaths,
  MAX_TYPED_DEPTH,
} from './shape.ts'
import { shapePattern } from './shape-pattern.ts'

const MINUS = 0x2d
const DECIMAL_POINT = 0x2e
const ZERO = 0x30
const BYTE_ORDER_MARK = '\xef\xbb\xbf'

const MAX_DEPTH = 200
/**
 * As a fast path, a regular expression recognizes values that already fit the inferred types. The scanner builds it
 * after scanning this many values, and rebuilds it whenever the number of scanned values doubles.
 */
const SCANS_BEFORE_FIRST_PATTERN = 256
/** Larger values skip the fast-path regular expression, whose backtracking would need too much memory. */
const MAX_FAST_PATH_BYTES = 64 * 1024
const MAX_TIME_LENGTH = 35
const TIME_PATTERN =
  /^(\d{4})-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])([T ](?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d(?:\.(\d{1,9}))?(?:Z|([+-][01]\d:[0-5]\d))?)?$/
/** Matches the escapes other than unpaired surrogates, which DuckDB rejects. */
const VALID_ESCAPES = /\\(?:[^u]|ud[89ab]..\\ud[c-f]|u(?!d[89a-f]))/gi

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
  #json = openJsonBytes(Buffer.alloc(0))
  /** The start and end positions of numbers that must be quoted, so that DuckDB does not round them. */
  #quotePositions: number[] = []
  #hasRepeatedKey = false
  #hasNewField = false
  #cachedIsValidJson: boolean | null = null

  constructor(shape: Shape) {
    this.#shape = shape
  }

  /**
   * Updates the inferred types with a UTF-8 encoded JSON object. Returns the object as a single line, with quotes
   * around numbers that DuckDB would round. Returns null if the bytes are not a JSON object.
   */
  scan(source: Buffer, mayRepeatKeys = true): Buffer | null {
    const bytes = hasTextAt(source, 0, BYTE_ORDER_MARK) ? source.subarray(BYTE_ORDER_MARK.length) : source
    this.hasFieldWithoutColumn = false
    if (bytes.length <= MAX_FAST_PATH_BYTES && this.#fastPathPattern?.test(bytes.toString('latin1')))
      return bytes
    this.#scanCount += 1
    if (this.#scanCount === this.#nextPatternAtScanCount) {
      this.#fastPathPattern = shapePattern(this.#shape)
      this.#nextPatternAtScanCount *= 2
    }
    this.#json = openJsonBytes(bytes)
    if (this.#quotePositions.length > 0) this.#quotePositions = []
    this.#hasRepeatedKey = false
    this.#cachedIsValidJson = null
    const start = skipWhitespace(this.#json, 0)
    if (bytes[start] !== CODES.openObject) return null
    const end = this.#scanObject(start, this.#shape, 0)
    if (this.#hasNewField) limitPaths(this.#shape)
    this.#hasNewField = false
    if (end === INVALID || skipWhitespace(this.#json, end) !== bytes.length) return null
    if (this.#json.hasEscapes && bytes.toString('latin1').replace(VALID_ESCAPES, '').includes('\\'))
      return null
    if (this.#hasRepeatedKey && mayRepeatKeys)
      return this.scan(
        Buffer.from(withoutRepeatedKeys(parseJsonNode(bytes.toString(), { allowsDuplicateKeys: true }))),
        false,
      )
    if (this.#quotePositions.length === 0 && !this.#json.hasLineBreaks) return bytes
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
      JSON.parse(this.#json.bytes.toString())
      this.#cachedIsValidJson = true
    } catch {
      this.#cachedIsValidJson = false
    }
    return this.#cachedIsValidJson
  }

  #addKinds(shape: Shape | null, kinds: number): void {
    if (shape !== null && (shape.kinds & kinds) !== kinds && this.#isValidJson()) shape.kinds |= kinds
  }

  #scanValue(start: number, shape: Shape | null, depth: number): number {
    const byte = this.#json.bytes[start] ?? 0
    if (byte === CODES.quote) {
      const end = findStringEnd(this.#json, start)
      if (end !== INVALID && shape !== null && !(shape.kinds & Kind.text))
        this.#addString(shape, start + 1, end - 1)
      return end
    }
    if (byte === MINUS || isDigit(byte)) return this.#scanNumber(start, shape)
    if (depth > MAX_DEPTH) return INVALID
    if (byte === CODES.openObject) return this.#scanObject(start, shape, depth)
    if (byte === CODES.openArray) return this.#scanArray(start, shape, depth)
    if (byte !== CODES.n) this.#addKinds(shape, Kind.boolean)
    return findScalarEnd(this.#json, start)
  }

  #scanObject(start: number, shape: Shape | null, depth: number): number {
    const bytes = this.#json.bytes
    this.#addKinds(shape, Kind.object)
    let position = skipWhitespace(this.#json, start + 1)
    if (bytes[position] === CODES.closeObject) return position + 1
    // No key can repeat while the fields come in their usual order.
    let seenFields: (Shape | null)[] | null = null
    for (let index = 0; bytes[position] === CODES.quote; index++) {
      const keyEnd = findStringEnd(this.#json, position)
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
      if (shape !== null && shape.hint !== 'map' && (seenFields !== null || field !== shape.fields[index])) {
        seenFields ??= shape.fields.slice(0, index)
        this.#hasRepeatedKey ||= field !== null && seenFields.includes(field)
        seenFields.push(field)
      }
      if (field === null && depth === 0) this.hasFieldWithoutColumn = true
      position = skipWhitespace(this.#json, keyEnd)
      if (bytes[position] !== CODES.colon) break
      position = this.#scanValue(skipWhitespace(this.#json, position + 1), field, depth + 1)
      if (position === INVALID) break
      position = skipWhitespace(this.#json, position)
      if (bytes[position] !== CODES.comma)
        return bytes[position] === CODES.closeObject ? position + 1 : INVALID
      position = skipWhitespace(this.#json, position + 1)
    }
    return INVALID
  }

  #findOrAddField(shape: Shape, start: number, end: number): Shape | null {
    if (shape.hint === 'map') return getOrCreateItemShape(shape)
    // Such an object has the type JSON, so its fields do not matter.
    if (shape.hasOtherFields && shape.fields.length === 0 && shape !== this.#shape) return null
    const name = String(JSON.parse(this.#json.bytes.toString('utf8', start, end)))
    const knownField = findField(shape, name)
    if (knownField !== undefined || !this.#isValidJson()) return knownField ?? null
    const field = findOrAddField(shape, name)
    this.#hasNewField ||= field !== null
    return field
  }

  #scanArray(start: number, shape: Shape | null, depth: number): number {
    this.#addKinds(shape, Kind.list)
    const itemShape = shape === null || depth >= MAX_TYPED_DEPTH ? null : getOrCreateItemShape(shape)
    let position = skipWhitespace(this.#json, start + 1)
    if (this.#json.bytes[position] === CODES.closeArray) return position + 1
    for (;;) {
      position = this.#scanValue(position, itemShape, depth + 1)
      if (position === INVALID) return INVALID
      position = skipWhitespace(this.#json, position)
      if (this.#json.bytes[position] !== CODES.comma)
        return this.#json.bytes[position] === CODES.closeArray ? position + 1 : INVALID
      position = skipWhitespace(this.#json, position + 1)
    }
  }

  #scanNumber(start: number, shape: Shape | null): number {
    const bytes = this.#json.bytes
    const digitsStart = bytes[start] === MINUS ? start + 1 : start
    const end = findScalarEnd(this.#json, start)
    if (end === INVALID) return INVALID
    const integerEnd = findDigitsEnd(this.#json, digitsStart)
    const hasExponent =
      integerEnd < end &&
      (bytes[integerEnd] !== DECIMAL_POINT || findDigitsEnd(this.#json, integerEnd + 1) < end)
    if (!hasExponent && end - digitsStart <= DOUBLE_DIGITS) {
      this.#addKinds(shape, end === integerEnd ? Kind.integer : Kind.fraction)
      if (shape !== null) widenPrecision(shape, integerEnd - digitsStart, end - integerEnd - 1)
      return end
    }
    const kinds = this.#addNumber(shape, bytes.toString('latin1', start, end))
    if (kinds & Kind.exact && !(kinds & Kind.integer)) this.#quotePositions.push(start, end)
    return end
  }

  /** Widens `shape` to fit the number. Returns the `Kind` flags of the number, or 0 if the text is not a number. */
  #addNumber(shape: Shape | null, text: string): number {
    const { kinds, digits, scale } = measureNumber(text)
    this.#addKinds(shape, kinds)
    if (shape !== null) widenPrecision(shape, digits, scale)
    return kinds
  }

  #addString(shape: Shape, start: number, end: number): void {
    const text = end - start > MAX_TIME_LENGTH ? '' : this.#json.bytes.toString('latin1', start, end)
    if (shape.hint !== 'number') this.#addKinds(shape, inferStringKinds(text))
    else if (/^(NaN|-?Infinity)$/.test(text)) this.#addKinds(shape, Kind.fraction)
    else if (this.#addNumber(shape, text) === 0) this.#addKinds(shape, Kind.text)
  }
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

function isDigit(byte: number): boolean {
  return byte >= ZERO && byte <= ZERO + 9
}

/** DuckDB takes the first value of a repeated key. Loupe's other readers take the last, as most parsers do. */
function withoutRepeatedKeys(node: JsonNode): string {
  if (node.kind === 'array') return `[${node.items.map(withoutRepeatedKeys).join()}]`
  if (node.kind !== 'object') return 'text' in node ? node.text : String('value' in node ? node.value : null)
  const members = new Map(
    node.entries.map(({ key, keyText, value }) => [key, `${keyText}:${withoutRepeatedKeys(value)}`]),
  )
  return `{${[...members.values()].join()}}`
}
