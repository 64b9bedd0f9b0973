/**
 * Reads selected fields of a JSON object from its bytes. The other fields are only validated, which takes a fraction of
 * the time of `JSON.parse`. Accepts exactly the texts that `JSON.parse` accepts, up to a maximum depth.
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

/** Bytes that need no escaping in a string. */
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

/** Called for each top-level field with the start and end of its key (including quotes) and the end of its value. */
type FieldVisitor = (keyStart: number, keyEnd: number, valueEnd: number) => void

/**
 * Returns the object as JSON text with only the fields in `names`, which must be ASCII. Returns null if the range is not
 * a valid JSON object, or if the object is nested too deeply.
 */
export function jsonFields(range: ByteRange, names: readonly Buffer[]): string | null {
  const { bytes, end } = range
  const start = skipSpace(range, range.start)
  if (start >= end || bytes[start] !== OPEN_OBJECT) return null
  let fields = ''
  const objectEnd = endOfObject(range, start, 1, (keyStart, keyEnd, valueEnd) => {
    if (!isSelectedKey({ bytes, start: keyStart + 1, end: keyEnd - 1 }, names)) return
    fields += `${fields === '' ? '' : ','}${bytes.toString('utf8', keyStart, valueEnd)}`
  })
  return objectEnd !== INVALID && skipSpace(range, objectEnd) === end ? `{${fields}}` : null
}

/** Also returns true for a key that contains an escape sequence, because it might decode to one of the names. */
function isSelectedKey({ bytes, start, end }: ByteRange, names: readonly Buffer[]): boolean {
  for (const name of names) {
    let index = name.length === end - start ? 0 : name.length + 1
    while (index < name.length && name[index] === bytes[start + index]) index += 1
    if (index === name.length) return true
  }
  for (let at = start; at < end; at += 1) if (bytes[at] === BACKSLASH) return true
  return false
}

function skipSpace({ bytes, end }: ByteRange, start: number): number {
  let at = start
  while (at < end) {
    const byte = bytes[at]
    if (byte !== 0x20 && byte !== 0x0a && byte !== 0x0d && byte !== 0x09) break
    at += 1
  }
  return at
}

/** The position after the value that begins at `start`. */
function endOfValue(range: ByteRange, start: number, depth: number): number {
  if (start >= range.end) return INVALID
  const first = range.bytes[start]
  if (first === QUOTE) return endOfString(range, start)
  if (first !== OPEN_OBJECT && first !== OPEN_ARRAY) return endOfScalar(range, start)
  if (depth === MAX_DEPTH) return INVALID
  return first === OPEN_OBJECT ? endOfObject(range, start, depth + 1) : endOfArray(range, start, depth + 1)
}

function endOfObject(range: ByteRange, start: number, depth: number, visit?: FieldVisitor): number {
  const { bytes, end } = range
  let at = skipSpace(range, start + 1)
  if (at < end && bytes[at] === CLOSE_OBJECT) return at + 1
  while (at < end && bytes[at] === QUOTE) {
    const keyStart = at
    const keyEnd = endOfString(range, at)
    if (keyEnd === INVALID) return INVALID
    at = skipSpace(range, keyEnd)
    if (at >= end || bytes[at] !== COLON) return INVALID
    at = endOfValue(range, skipSpace(range, at + 1), depth)
    if (at === INVALID) return INVALID
    visit?.(keyStart, keyEnd, at)
    at = skipSpace(range, at)
    if (at >= end) return INVALID
    if (bytes[at] === CLOSE_OBJECT) return at + 1
    if (bytes[at] !== COMMA) return INVALID
    at = skipSpace(range, at + 1)
  }
  return INVALID
}

function endOfArray(range: ByteRange, start: number, depth: number): number {
  const { bytes, end } = range
  let at = skipSpace(range, start + 1)
  if (at < end && bytes[at] === CLOSE_ARRAY) return at + 1
  for (;;) {
    at = endOfValue(range, at, depth)
    if (at === INVALID) return INVALID
    at = skipSpace(range, at)
    if (at >= end) return INVALID
    if (bytes[at] === CLOSE_ARRAY) return at + 1
    if (bytes[at] !== COMMA) return INVALID
    at = skipSpace(range, at + 1)
  }
}

function endOfString({ bytes, end }: ByteRange, start: number): number {
  let at = start + 1
  while (at < end) {
    const byte = bytes[at] as number // `end` is within the buffer
    at += 1
    if (UNESCAPED_BYTES[byte] === 1) continue
    if (byte === QUOTE) return at
    if (byte !== BACKSLASH || at >= end) return INVALID
    const escaped = bytes[at] as number // checked above
    at += 1
    if (escaped === LOWER_U) {
      for (const last = at + 4; at < last; at += 1) if (at >= end || !isHexDigit(bytes[at])) return INVALID
    } else if (!'"\\/bfnrt'.includes(String.fromCharCode(escaped))) return INVALID
  }
  return INVALID
}

function isHexDigit(byte: number | undefined): boolean {
  return byte !== undefined && /[\da-f]/i.test(String.fromCharCode(byte))
}

/** The position after a number, `true`, `false` or `null`. */
function endOfScalar(range: ByteRange, start: number): number {
  const { bytes, end } = range
  let at = bytes[start] === MINUS ? start + 1 : start
  const integerEnd = endOfDigits(range, at)
  if (integerEnd === at) return at === start ? endOfLiteral(range, start) : INVALID
  if (bytes[at] === ZERO && integerEnd > at + 1) return INVALID // a leading zero
  at = integerEnd
  if (at < end && bytes[at] === DOT) {
    const fractionEnd = endOfDigits(range, at + 1)
    if (fractionEnd === at + 1) return INVALID
    at = fractionEnd
  }
  if (at >= end || ((bytes[at] ?? 0) | 0x20) !== LOWER_E) return at
  at += 1
  if (at < end && (bytes[at] === PLUS || bytes[at] === MINUS)) at += 1
  const exponentEnd = endOfDigits(range, at)
  return exponentEnd === at ? INVALID : exponentEnd
}

function endOfDigits({ bytes, end }: ByteRange, start: number): number {
  let at = start
  while (at < end && (bytes[at] ?? 0) >= ZERO && (bytes[at] ?? 0) <= NINE) at += 1
  return at
}

function endOfLiteral({ bytes, end }: ByteRange, start: number): number {
  for (const literal of LITERALS) {
    const literalEnd = start + literal.length
    if (literalEnd <= end && literal.compare(bytes, start, literalEnd) === 0) return literalEnd
  }
  return INVALID
}
