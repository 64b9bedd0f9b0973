/**
 * The syntax of JSON on bytes, for the readers that cannot afford a parse. The functions accept exactly what `JSON.parse`
 * accepts, up to a maximum depth. They create no objects and throw nothing.
 */
import { MAX_JSON_DEPTH } from '../../json/json-node.ts'

/** The bytes of JSON's syntax. */
export const CODES = {
  quote: 34,
  comma: 44,
  colon: 58,
  openArray: 91,
  closeArray: 93,
  openObject: 123,
  closeObject: 125,
  n: 110,
} as const

const PLUS = 0x2b
const MINUS = 0x2d
const DOT = 0x2e
const ZERO = 0x30
const NINE = 0x39
const BACKSLASH = 0x5c
const LOWER_E = 0x65
const LOWER_T = 0x74
const LOWER_U = 0x75

/** Returned instead of a position if the text is not valid JSON. */
export const INVALID = -1

/** A lookup table that is 1 for each byte that needs no escaping in a JSON string. */
const UNESCAPED_BYTES = Uint8Array.from({ length: 256 }, (_, byte) =>
  byte < 0x20 || byte === CODES.quote || byte === BACKSLASH ? 0 : 1,
)

/** A text that ends before `end`, and what the functions have met in it. */
export interface JsonBytes {
  readonly bytes: Buffer
  readonly end: number
  /** If true, a string may contain tabs and other control characters without an escape. */
  readonly allowsControlCharacters: boolean
  hasEscapes: boolean
  hasLineBreaks: boolean
}

/** Starts to read a text. */
export function openJsonBytes(bytes: Buffer, end = bytes.length): JsonBytes {
  return { bytes, end, allowsControlCharacters: false, hasEscapes: false, hasLineBreaks: false }
}

/**
 * Called for each top-level field. The arguments are byte positions, and the key includes its quotes.
 */
type FieldVisitor = (keyStart: number, keyEnd: number, valueEnd: number) => void

/** Returns the position of the next token. */
export function skipWhitespace(json: JsonBytes, start: number): number {
  const { bytes, end } = json
  let position = start
  while (position < end) {
    const byte = bytes[position] ?? 0
    if (byte > 0x20) break
    if (byte === 0x0a || byte === 0x0d) json.hasLineBreaks = true
    else if (byte !== 0x20 && byte !== 0x09) break
    position += 1
  }
  return position
}

/** Returns the position after the value that begins at `start`. */
export function findValueEnd(json: JsonBytes, start: number, depth: number): number {
  if (start >= json.end) return INVALID
  const firstByte = json.bytes[start]
  if (firstByte === CODES.quote) return findStringEnd(json, start)
  if (firstByte !== CODES.openObject && firstByte !== CODES.openArray) return findScalarEnd(json, start)
  if (depth === MAX_JSON_DEPTH) return INVALID
  return firstByte === CODES.openObject
    ? findObjectEnd(json, start, depth + 1)
    : findArrayEnd(json, start, depth + 1)
}

/** Returns the position after the object that begins at `start`. */
export function findObjectEnd(json: JsonBytes, start: number, depth: number, visit?: FieldVisitor): number {
  const { bytes, end } = json
  let position = skipWhitespace(json, start + 1)
  if (position < end && bytes[position] === CODES.closeObject) return position + 1
  while (position < end && bytes[position] === CODES.quote) {
    const keyStart = position
    const keyEnd = findStringEnd(json, position)
    if (keyEnd === INVALID) return INVALID
    position = skipWhitespace(json, keyEnd)
    if (position >= end || bytes[position] !== CODES.colon) return INVALID
    position = findValueEnd(json, skipWhitespace(json, position + 1), depth)
    if (position === INVALID) return INVALID
    visit?.(keyStart, keyEnd, position)
    position = skipWhitespace(json, position)
    if (position >= end) return INVALID
    if (bytes[position] === CODES.closeObject) return position + 1
    if (bytes[position] !== CODES.comma) return INVALID
    position = skipWhitespace(json, position + 1)
  }
  return INVALID
}

function findArrayEnd(json: JsonBytes, start: number, depth: number): number {
  const { bytes, end } = json
  let position = skipWhitespace(json, start + 1)
  if (position < end && bytes[position] === CODES.closeArray) return position + 1
  for (;;) {
    position = findValueEnd(json, position, depth)
    if (position === INVALID) return INVALID
    position = skipWhitespace(json, position)
    if (position >= end) return INVALID
    if (bytes[position] === CODES.closeArray) return position + 1
    if (bytes[position] !== CODES.comma) return INVALID
    position = skipWhitespace(json, position + 1)
  }
}

/** Returns the position after the string that begins at `start`. */
export function findStringEnd(json: JsonBytes, start: number): number {
  const { bytes, end } = json
  let position = start + 1
  while (position < end) {
    const byte = bytes[position] as number // `end` is within the buffer
    position += 1
    if (UNESCAPED_BYTES[byte] === 1) continue
    if (byte === CODES.quote) return position
    if (byte !== BACKSLASH && json.allowsControlCharacters) continue
    if (byte !== BACKSLASH || position >= end) return INVALID
    json.hasEscapes = true
    const escapedByte = bytes[position] as number // checked above
    position += 1
    if (escapedByte === LOWER_U) {
      for (const hexEnd = position + 4; position < hexEnd; position += 1)
        if (position >= end || !isHexDigit(bytes[position])) return INVALID
    } else if (!'"\\/bfnrt'.includes(String.fromCharCode(escapedByte))) return INVALID
  }
  return INVALID
}

function isHexDigit(byte: number | undefined): boolean {
  return byte !== undefined && /[\da-f]/i.test(String.fromCharCode(byte))
}

/** Returns the position after a number, `true`, `false` or `null`. */
export function findScalarEnd(json: JsonBytes, start: number): number {
  const { bytes, end } = json
  let position = bytes[start] === MINUS ? start + 1 : start
  const integerEnd = findDigitsEnd(json, position)
  if (integerEnd === position) return position === start ? findLiteralEnd(json, start) : INVALID
  if (bytes[position] === ZERO && integerEnd > position + 1) return INVALID // JSON does not allow leading zeros
  position = integerEnd
  if (position < end && bytes[position] === DOT) {
    const fractionEnd = findDigitsEnd(json, position + 1)
    if (fractionEnd === position + 1) return INVALID
    position = fractionEnd
  }
  if (position >= end || ((bytes[position] ?? 0) | 0x20) !== LOWER_E) return position
  position += 1
  if (position < end && (bytes[position] === PLUS || bytes[position] === MINUS)) position += 1
  const exponentEnd = findDigitsEnd(json, position)
  return exponentEnd === position ? INVALID : exponentEnd
}

/** Returns the position of the first byte that is no digit. */
export function findDigitsEnd({ bytes, end }: JsonBytes, start: number): number {
  let position = start
  while (position < end && (bytes[position] ?? 0) >= ZERO && (bytes[position] ?? 0) <= NINE) position += 1
  return position
}

function findLiteralEnd({ bytes, end }: JsonBytes, start: number): number {
  const literal = bytes[start] === CODES.n ? 'null' : bytes[start] === LOWER_T ? 'true' : 'false'
  return start + literal.length <= end && hasTextAt(bytes, start, literal) ? start + literal.length : INVALID
}

/** True if the bytes at `start` are this Latin-1 text. */
export function hasTextAt(bytes: Buffer, start: number, text: string): boolean {
  for (let index = 0; index < text.length; index++)
    if (bytes[start + index] !== text.charCodeAt(index)) return false
  return true
}
