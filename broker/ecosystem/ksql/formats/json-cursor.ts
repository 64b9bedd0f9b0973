import { KsqlError } from '../types/ksql-error.ts'

const MAX_DEPTH = 500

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

/** Reads JSON straight from bytes, so that unused values cost little and no number is rounded. Methods throw KsqlError. */
export class JsonCursor {
  readonly bytes: Buffer
  position: number
  #hasEscapes = false

  constructor(bytes: Buffer) {
    this.bytes = bytes
    this.position = bytes[0] === 0xef && bytes[1] === 0xbb ? 3 : 0 // a byte order mark
  }

  /** Skips white space. Returns the next byte, or -1. */
  peek(): number {
    for (; this.position < this.bytes.length; this.position += 1) {
      const code = this.bytes[this.position] ?? -1
      if (code > 32 || (code !== 32 && code !== 10 && code !== 13 && code !== 9)) return code
    }
    return -1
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
    const start = this.#skipString()
    if (!this.#hasEscapes) return this.bytes.toString('utf8', start + 1, this.position - 1)
    try {
      return JSON.parse(this.bytes.toString('utf8', start, this.position))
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
    if (end === start || end - start > 15 || isWordCode(code)) return undefined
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

  skipValue(depth = 0): void {
    const code = this.peek()
    if (code === CODES.quote) this.#skipString()
    else if (code === CODES.openArray || code === CODES.openObject) {
      if (depth > MAX_DEPTH) this.fail(`a nesting of at most ${MAX_DEPTH} levels`)
      for (let hasMore = this.open(code); hasMore; hasMore = this.next(code + 2)) {
        if (code === CODES.openObject) {
          this.#skipString()
          this.expect(CODES.colon)
        }
        this.skipValue(depth + 1)
      }
    } else if (this.readShortInteger() === undefined) {
      const start = this.position
      while (isWordCode(this.bytes[this.position] ?? 0)) this.position += 1
      if (
        !/^(true|false|null|-?\d+(\.\d+)?([eE][+-]?\d+)?)$/.test(
          this.bytes.toString('latin1', start, this.position),
        )
      )
        this.fail('a value')
    }
  }

  fail(expected: string): never {
    throw new KsqlError(`The JSON does not fit: ${expected} is expected at byte ${this.position}.`)
  }

  #skipString(): number {
    this.expect(CODES.quote)
    const { bytes, position: start } = this
    this.#hasEscapes = false
    for (let index = start; index < bytes.length; index += 1) {
      const code = bytes[index]
      if (code === CODES.quote) {
        this.position = index + 1
        return start - 1
      }
      if (code === 92) {
        this.#hasEscapes = true
        index += 1
      }
    }
    return this.fail('a string with an end')
  }
}

function isWordCode(code: number): boolean {
  return (
    (code >= 97 && code <= 122) ||
    (code >= 48 && code <= 57) ||
    code === 46 ||
    code === 45 ||
    code === 43 ||
    code === 69
  )
}
