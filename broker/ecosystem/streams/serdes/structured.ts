/**
 * A compact binary form of JavaScript values, for stores and repartition topics. The first byte is the version. Each
 * value starts with a tag; lengths and counts have one byte below 255, and otherwise 255 and four bytes.
 */
import { StreamsError } from '../streams-error.ts'

const VERSION = 1
const MAX_DEPTH = 200
const SCRATCH_BYTES = 16 * 1024
/** Up to this length, a loop copies ASCII text faster than a call into Node does. */
const SHORT_TEXT_LENGTH = 32
const LONG_LENGTH = 255
const TAG = {
  null: 0,
  undefined: 1,
  false: 2,
  true: 3,
  int32: 4,
  double: 5,
  bigint: 6,
  string: 7,
  bytes: 8,
  date: 9,
  array: 10,
  map: 11,
  set: 12,
  object: 13,
} as const

/** Converts values to bytes. It reuses one buffer. */
export class StructuredWriter {
  #bytes = Buffer.alloc(0)
  #position = 0

  /** @throws StreamsError `invalid-value` for a function, a symbol, an instance of another class, or a cycle. */
  encode(value: unknown): Buffer {
    this.#position = 0
    this.#tag(VERSION, 0)
    this.#write(value, 0)
    const result = Buffer.allocUnsafe(this.#position)
    this.#bytes.copy(result, 0, 0, this.#position)
    if (this.#bytes.length > SCRATCH_BYTES) this.#bytes = Buffer.alloc(0)
    return result
  }

  #write(value: unknown, depth: number): void {
    if (typeof value === 'number') this.#number(value)
    else if (typeof value === 'string') this.#text(TAG.string, value)
    else if (value === null) this.#tag(TAG.null, 0)
    else if (typeof value === 'object') this.#object(value, depth + 1)
    else if (typeof value === 'boolean') this.#tag(value ? TAG.true : TAG.false, 0)
    else if (typeof value === 'bigint') this.#text(TAG.bigint, value.toString())
    else if (value === undefined) this.#tag(TAG.undefined, 0)
    else throw unsupported(`a ${typeof value}`)
  }

  #object(value: object, depth: number): void {
    if (depth > MAX_DEPTH) throw unsupported(`a value that is nested more than ${MAX_DEPTH} deep`)
    if (Array.isArray(value)) this.#items(TAG.array, value, depth)
    else if (value instanceof Uint8Array) {
      this.#header(TAG.bytes, value.length, value.length)
      this.#bytes.set(value, this.#position)
      this.#position += value.length
    } else if (value instanceof Map) this.#items(TAG.map, [...value].flat(), depth)
    else if (value instanceof Set) this.#items(TAG.set, [...value], depth)
    else if (value instanceof Date) {
      this.#tag(TAG.date, 8)
      this.#position = this.#bytes.writeDoubleBE(value.getTime(), this.#position)
    } else {
      const prototype: unknown = Object.getPrototypeOf(value)
      if (prototype !== null && Object.getPrototypeOf(prototype) !== null)
        throw unsupported(`an instance of ${value.constructor.name}`)
      const entries = Object.entries(value)
      this.#header(TAG.object, entries.length, 0)
      for (const [name, item] of entries) {
        this.#text(TAG.string, name)
        this.#write(item, depth)
      }
    }
  }

  #items(tag: number, items: readonly unknown[], depth: number): void {
    this.#header(tag, items.length, 0)
    for (const item of items) this.#write(item, depth)
  }

  #number(value: number): void {
    const isInt32 = Object.is(value | 0, value)
    this.#tag(isInt32 ? TAG.int32 : TAG.double, 8)
    this.#position = isInt32
      ? this.#bytes.writeInt32BE(value, this.#position)
      : this.#bytes.writeDoubleBE(value, this.#position)
  }

  #text(tag: number, text: string): void {
    if (text.length <= SHORT_TEXT_LENGTH) {
      this.#header(tag, text.length, text.length)
      const bytes = this.#bytes
      let allBits = 0
      for (let index = 0; index < text.length; index += 1) {
        allBits |= text.charCodeAt(index)
        bytes[this.#position + index] = text.charCodeAt(index)
      }
      this.#position += allBits < 0x80 ? text.length : -2
      if (allBits < 0x80) return
    }
    const sizeBytes = Buffer.byteLength(text)
    this.#header(tag, sizeBytes, sizeBytes)
    this.#position += this.#bytes.write(text, this.#position)
  }

  #header(tag: number, length: number, bodyBytes: number): void {
    this.#tag(tag, 5 + bodyBytes)
    this.#bytes[this.#position++] = Math.min(length, LONG_LENGTH)
    if (length >= LONG_LENGTH) this.#position = this.#bytes.writeUInt32BE(length, this.#position)
  }

  /** Writes one byte, and makes room for `bodyBytes` after it. */
  #tag(tag: number, bodyBytes: number): void {
    const sizeBytes = this.#position + 1 + bodyBytes
    if (sizeBytes > this.#bytes.length) {
      const bytes = Buffer.allocUnsafeSlow(Math.max(SCRATCH_BYTES, 2 * sizeBytes))
      this.#bytes.copy(bytes, 0, 0, this.#position)
      this.#bytes = bytes
    }
    this.#bytes[this.#position++] = tag
  }
}

/** Reads what `StructuredWriter` wrote. @throws StreamsError `invalid-value` or RangeError for other bytes. */
export function decodeStructured(bytes: Buffer): unknown {
  if (bytes[0] !== VERSION) throw malformed()
  return new StructuredReader(bytes).read(0)
}

class StructuredReader {
  readonly #bytes: Buffer
  #position = 1

  constructor(bytes: Buffer) {
    this.#bytes = bytes
  }

  read(depth: number): unknown {
    if (depth > MAX_DEPTH) throw malformed()
    const bytes = this.#bytes
    switch (bytes[this.#position++]) {
      case TAG.null:
        return null
      case TAG.undefined:
        return undefined
      case TAG.false:
        return false
      case TAG.true:
        return true
      case TAG.int32:
        return bytes.readInt32BE(this.#skip(4))
      case TAG.double:
        return bytes.readDoubleBE(this.#skip(8))
      case TAG.bigint:
        return BigInt(this.#text())
      case TAG.string:
        return this.#text()
      case TAG.bytes:
        return Buffer.from(bytes.subarray(this.#skip(this.#length()), this.#position))
      case TAG.date:
        return new Date(bytes.readDoubleBE(this.#skip(8)))
      case TAG.array:
        return this.#items(depth)
      case TAG.set:
        return new Set(this.#items(depth))
      case TAG.map:
        return new Map(this.#pairs(this.#length() / 2, depth))
      case TAG.object:
        return Object.fromEntries(this.#pairs(this.#length(), depth))
      default:
        throw malformed()
    }
  }

  #items(depth: number): unknown[] {
    const items: unknown[] = []
    for (let count = this.#length(); count > 0; count -= 1) items.push(this.read(depth + 1))
    return items
  }

  #pairs(count: number, depth: number): [unknown, unknown][] {
    const pairs: [unknown, unknown][] = []
    while (pairs.length < count) pairs.push([this.read(depth + 1), this.read(depth + 1)])
    return pairs
  }

  #text(): string {
    return this.#bytes.toString('utf8', this.#skip(this.#length()), this.#position)
  }

  #length(): number {
    const length = this.#bytes.readUInt8(this.#skip(1))
    return length < LONG_LENGTH ? length : this.#bytes.readUInt32BE(this.#skip(4))
  }

  /** Returns the position before the skipped bytes. */
  #skip(sizeBytes: number): number {
    this.#position += sizeBytes
    if (this.#position > this.#bytes.length) throw malformed()
    return this.#position - sizeBytes
  }
}

function unsupported(what: string): StreamsError {
  return new StreamsError(
    'invalid-value',
    `The default serde cannot store ${what}. Pass a serde as the option "value"`,
  )
}

function malformed(): StreamsError {
  return new StreamsError('invalid-value', 'The bytes were not written by serdes.structured()')
}
