import { MAX_JSON_DEPTH } from '../../../data/index.ts'
import {
  CODES,
  findStringEnd,
  findValueEnd,
  INVALID,
  type JsonBytes,
  readUtf8,
  skipWhitespace,
} from '../../../data/serde/index.ts'
import { KsqlError } from '../types/ksql-error.ts'

/** Reads JSON straight from bytes, so that unused values cost little and no number is rounded. Methods throw KsqlError. */
export class JsonCursor implements JsonBytes {
  readonly bytes: Buffer
  position: number
  readonly end: number
  readonly allowsControlCharacters = true
  hasEscapes = false
  hasLineBreaks = false

  constructor(bytes: Buffer) {
    this.bytes = bytes
    this.end = bytes.length
    this.position = bytes[0] === 0xef && bytes[1] === 0xbb ? 3 : 0 // a byte order mark
  }

  /** Skips white space. Returns the next byte, or -1. */
  peek(): number {
    const code = this.bytes[this.position] ?? -1
    if (code > 32) return code
    this.position = skipWhitespace(this, this.position)
    return this.bytes[this.position] ?? -1
  }

  expect(code: number): void {
    if (this.peek() !== code) this.fail(String.fromCharCode(code))
    this.position += 1
  }

  /** Enters an object or array. Returns false if it is empty. */
  open(code: number): boolean {
    this.expect(code)
    if (this.peek() !== code + 2) return true // each closing bracket is two codes after its opening one
    this.position += 1
    return false
  }

  /** Returns false after the last item. */
  next(closingCode: number): boolean {
    const hasMore = this.peek() === CODES.comma
    this.expect(hasMore ? CODES.comma : closingCode)
    return hasMore
  }

  /** Skips these bytes if they come next. */
  accept(expected: Uint8Array): boolean {
    const { bytes, position } = this
    for (let index = 0; index < expected.length; index += 1)
      if (bytes[position + index] !== expected[index]) return false
    this.position += expected.length
    return true
  }

  readString(): string {
    if (this.peek() !== CODES.quote) this.fail('"')
    const start = this.position
    this.hasEscapes = false
    const end = findStringEnd(this, start)
    if (end === INVALID) this.fail('a valid string')
    this.position = end
    if (!this.hasEscapes) return readUtf8(this.bytes, start + 1, end - 1) ?? this.fail('UTF-8')
    try {
      return JSON.parse(readUtf8(this.bytes, start, end) ?? this.fail('UTF-8'))
    } catch {
      return this.fail('a valid string')
    }
  }

  /** Reads a whole number of at most 15 digits. Reads nothing, and returns undefined, if anything else comes next. */
  readShortInteger(): number | undefined {
    const { bytes } = this
    const isNegative = bytes[this.position] === 45
    const start = this.position + (isNegative ? 1 : 0)
    let end = start
    let value = 0
    let code = bytes[end] ?? 0
    for (; code >= 48 && code <= 57; code = bytes[end] ?? 0) {
      value = value * 10 + code - 48
      end += 1
    }
    if (end === start || end - start > 15 || code === 46 || (code | 32) === 101) return undefined // `.`, `e` or `E`
    this.position = end
    return isNegative ? 0 - value : value
  }

  /** Returns the content of a string, and any other value as it is written. */
  readText(): string {
    if (this.peek() === CODES.quote) return this.readString()
    const start = this.position
    this.skipValue()
    return this.bytes.toString('utf8', start, this.position)
  }

  skipValue(): void {
    const code = this.peek()
    if (code !== CODES.quote && this.readShortInteger() !== undefined) return
    const end = findValueEnd(this, this.position, 0)
    if (end === INVALID)
      this.fail(
        code === CODES.openArray || code === CODES.openObject
          ? `valid JSON with a nesting of at most ${MAX_JSON_DEPTH} levels`
          : 'a value',
      )
    this.position = end
  }

  fail(expected: string): never {
    throw new KsqlError(`The JSON does not fit: ${expected} is expected at byte ${this.position}.`)
  }
}
