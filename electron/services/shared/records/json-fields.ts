/**
 * Reads selected fields of a JSON object from its bytes. The other fields are validated but not parsed, which is much
 * faster than `JSON.parse`. Accepts exactly the texts that `JSON.parse` accepts, up to a maximum depth.
 */

const QUOTE = 0x22
const PLUS = 0x2b
const COMMA = 0x2c
const MINUS = 0x2d
const DOT = 0x2e
const ZERO = 0x30
const NINE = 0x39
const COLON = 0x3a
const BACKSLASH = 0x5c
const LOWER_E = 0x65
const LOWER_U = 0x75
const OPEN_OBJECT = 0x7b
const CLOSE_OBJECT = 0x7d
const OPEN_ARRAY = 0x5b
const CLOSE_ARRAY = 0x5d

/** Returned instead of a position if the text is not valid JSON. */
const INVALID = -1

/** Maximum nesting depth. */
const MAX_DEPTH = 200

/** A lookup table that is 1 for each byte that needs no escaping in a JSON string. */
const UNESCAPED_BYTES = Uint8Array.from({ length: 256 }, (_, byte) =>
  byte < 0x20 || byte === QUOTE || byte === BACKSLASH ? 0 : 1,
)
const LITERALS = ['true', 'false', 'null'].map((text) => Buffer.from(text))

/** The bytes from `start` (inclusive) to `end` (exclusive). */
export interface ByteRange {
  readonly bytes: Buffer
  readonly start: number
  readonly end: number
}

/**
 * Called for each top-level field. The arguments are byte positions, and the key includes its quotes.
 */
type FieldVisitor = (keyStart: number, keyEnd: number, valueEnd: number) => void

/**
 * Returns the object as JSON text with only the fields in `names`. The names must be ASCII. Returns null if the range
 * is not a valid JSON object, or if the object is nested too deeply.
 */
export function selectJsonFields(range: ByteRange, names: readonly Buffer[]): string | null {
  const { bytes, end } = range
  const start = skipWhitespace(range, range.start)
  if (start >= end || bytes[start] !== OPEN_OBJECT) return null
  let fieldsJson = ''
  const objectEnd = findObjectEnd(range, start, 1, (keyStart, keyEnd, valueEnd) => {
    if (!isSelectedKey({ bytes, start: keyStart + 1, end: keyEnd - 1 }, names)) return
    fieldsJson += `${fieldsJson === '' ? '' : ','}${bytes.toString('utf8', keyStart, valueEnd)}`
  })
  return objectEnd !== INVALID && skipWhitespace(range, objectEnd) === end ? `{${fieldsJson}}` : null
}

/**
 * Returns true if the key is one of `names`. Also returns true for a key that contains an escape sequence, because the
 * decoded key might be one of the names.
 */
function isSelectedKey({ bytes, start, end }: ByteRange, names: readonly Buffer[]): boolean {
  for (const name of names) {
    let index = name.length === end - start ? 0 : name.length + 1
    while (index < name.length && name[index] === bytes[start + index]) index += 1
    if (index === name.length) return true
  }
  for (let position = start; position < end; position += 1) if (bytes[position] === BACKSLASH) return true
  return false
}

function skipWhitespace({ bytes, end }: ByteRange, start: number): number {
  let position = start
  while (position < end) {
    const byte = bytes[position]
    if (byte !== 0x20 && byte !== 0x0a && byte !== 0x0d && byte !== 0x09) break
    position += 1
  }
  return position
}

/** Returns the position after the value that begins at `start`. */
function findValueEnd(range: ByteRange, start: number, depth: number): number {
  if (start >= range.end) return INVALID
  const firstByte = range.bytes[start]
  if (firstByte === QUOTE) return findStringEnd(range, start)
  if (firstByte !== OPEN_OBJECT && firstByte !== OPEN_ARRAY) return findScalarEnd(range, start)
  if (depth === MAX_DEPTH) return INVALID
  return firstByte === OPEN_OBJECT
    ? findObjectEnd(range, start, depth + 1)
    : findArrayEnd(range, start, depth + 1)
}

function findObjectEnd(range: ByteRange, start: number, depth: number, visit?: FieldVisitor): number {
  const { bytes, end } = range
  let position = skipWhitespace(range, start + 1)
  if (position < end && bytes[position] === CLOSE_OBJECT) return position + 1
  while (position < end && bytes[position] === QUOTE) {
    const keyStart = position
    const keyEnd = findStringEnd(range, position)
    if (keyEnd === INVALID) return INVALID
    position = skipWhitespace(range, keyEnd)
    if (position >= end || bytes[position] !== COLON) return INVALID
    position = findValueEnd(range, skipWhitespace(range, position + 1), depth)
    if (position === INVALID) return INVALID
    visit?.(keyStart, keyEnd, position)
    position = skipWhitespace(range, position)
    if (position >= end) return INVALID
    if (bytes[position] === CLOSE_OBJECT) return position + 1
    if (bytes[position] !== COMMA) return INVALID
    position = skipWhitespace(range, position + 1)
  }
  return INVALID
}

function findArrayEnd(range: ByteRange, start: number, depth: number): number {
  const { bytes, end } = range
  let position = skipWhitespace(range, start + 1)
  if (position < end && bytes[position] === CLOSE_ARRAY) return position + 1
  for (;;) {
    position = findValueEnd(range, position, depth)
    if (position === INVALID) return INVALID
    position = skipWhitespace(range, position)
    if (position >= end) return INVALID
    if (bytes[position] === CLOSE_ARRAY) return position + 1
    if (bytes[position] !== COMMA) return INVALID
    position = skipWhitespace(range, position + 1)
  }
}

function findStringEnd({ bytes, end }: ByteRange, start: number): number {
  let position = start + 1
  while (position < end) {
    const byte = bytes[position] as number // `end` is within the buffer
    position += 1
    if (UNESCAPED_BYTES[byte] === 1) continue
    if (byte === QUOTE) return position
    if (byte !== BACKSLASH || position >= end) return INVALID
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
function findScalarEnd(range: ByteRange, start: number): number {
  const { bytes, end } = range
  let position = bytes[start] === MINUS ? start + 1 : start
  const integerEnd = findDigitsEnd(range, position)
  if (integerEnd === position) return position === start ? findLiteralEnd(range, start) : INVALID
  if (bytes[position] === ZERO && integerEnd > position + 1) return INVALID // JSON does not allow leading zeros
  position = integerEnd
  if (position < end && bytes[position] === DOT) {
    const fractionEnd = findDigitsEnd(range, position + 1)
    if (fractionEnd === position + 1) return INVALID
    position = fractionEnd
  }
  if (position >= end || ((bytes[position] ?? 0) | 0x20) !== LOWER_E) return position
  position += 1
  if (position < end && (bytes[position] === PLUS || bytes[position] === MINUS)) position += 1
  const exponentEnd = findDigitsEnd(range, position)
  return exponentEnd === position ? INVALID : exponentEnd
}

function findDigitsEnd({ bytes, end }: ByteRange, start: number): number {
  let position = start
  while (position < end && (bytes[position] ?? 0) >= ZERO && (bytes[position] ?? 0) <= NINE) position += 1
  return position
}

function findLiteralEnd({ bytes, end }: ByteRange, start: number): number {
  for (const literal of LITERALS) {
    const literalEnd = start + literal.length
    if (literalEnd <= end && literal.compare(bytes, start, literalEnd) === 0) return literalEnd
  }
  return INVALID
}
