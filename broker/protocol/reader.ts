import { KafkaError } from './kafka-error.ts'
import { type Int64, readClampedInt64, readInt64 } from './values/int64.ts'
import { MAX_VARINT_BYTES, unzigzag } from './values/varint.ts'

/**
 * Reads protocol values from a received buffer.
 *
 * Every length is compared with the remaining bytes, so a wrong length cannot cause a large allocation. For invalid
 * data, the methods throw KafkaError INVALID_REQUEST. Byte fields are slices of the buffer. Copy them if you need them
 * after the request has been handled.
 */

/**
 * A 16-byte id of a topic, directory or cluster. In memory, it is a string of 22 characters (base64url), as
 * in Kafka.
 */
export type Uuid = string

/** The zero UUID. It means that there is no id. */
export const ZERO_UUID: Uuid = 'AAAAAAAAAAAAAAAAAAAAAA'

/** Maximum number of elements in an array (the same limit as in Kafka 4.4). */
export const MAX_ARRAY_ELEMENTS = 1_000_000

/** Maximum number of tagged fields in one struct or header. */
export const MAX_TAGGED_FIELDS = 10_000

const UUID_BYTES = 16

/** Reads protocol values from `buffer`, from `offset` (inclusive) to `end` (exclusive). */
export class Reader {
  readonly buffer: Buffer
  /** Position in `buffer` of the next byte. */
  offset: number
  /** Position in `buffer` after the last byte that can be read. */
  readonly end: number

  constructor(buffer: Buffer, offset = 0, end = buffer.length) {
    if (offset < 0 || offset > end || end > buffer.length) throw truncatedMessageError()
    this.buffer = buffer
    this.offset = offset
    this.end = end
  }

  /** Number of remaining bytes. */
  get remaining(): number {
    return this.end - this.offset
  }

  int8(): number {
    return this.buffer.readInt8(this.#consumeBytes(1))
  }

  int16(): number {
    return this.buffer.readInt16BE(this.#consumeBytes(2))
  }

  int32(): number {
    return this.buffer.readInt32BE(this.#consumeBytes(4))
  }

  uint16(): number {
    return this.buffer.readUInt16BE(this.#consumeBytes(2))
  }

  uint32(): number {
    return this.buffer.readUInt32BE(this.#consumeBytes(4))
  }

  /** Reads a signed 64-bit integer without loss of precision. */
  int64(): Int64 {
    return readInt64(this.buffer, this.#consumeBytes(8))
  }

  /** Reads a signed 64-bit integer and returns the nearest safe integer. */
  clampedInt64(): number {
    return readClampedInt64(this.buffer, this.#consumeBytes(8))
  }

  float64(): number {
    return this.buffer.readDoubleBE(this.#consumeBytes(8))
  }

  /** Reads a boolean. Any non-zero byte means true. */
  boolean(): boolean {
    return this.buffer[this.#consumeBytes(1)] !== 0
  }

  uuid(): Uuid {
    const position = this.#consumeBytes(UUID_BYTES)
    return this.buffer.toString('base64url', position, position + UUID_BYTES)
  }

  /** Reads an unsigned 32-bit varint. */
  unsignedVarint(): number {
    let value = 0
    for (let index = 0; index < MAX_VARINT_BYTES; index++) {
      // `#consumeBytes` has checked that the position is within the buffer.
      const byte = this.buffer[this.#consumeBytes(1)] as number
      // The fifth byte contains only the highest four bits.
      if (index === MAX_VARINT_BYTES - 1 && byte > 0x0f) throw invalidMessageError('a varint exceeds 32 bits')
      value += (byte & 0x7f) * 2 ** (7 * index)
      if (byte < 0x80) return value
    }
    throw invalidMessageError('a varint exceeds 32 bits')
  }

  /** Reads a zigzag-encoded int32. */
  varint(): number {
    return unzigzag(this.unsignedVarint())
  }

  string(): string {
    return this.#readString(this.#rejectNullLength(this.int16()))
  }

  nullableString(): string | null {
    const length = this.int16()
    return length === -1 ? null : this.#readString(length)
  }

  compactString(): string {
    return this.#readString(this.#rejectNullLength(this.unsignedVarint() - 1))
  }

  compactNullableString(): string | null {
    const length = this.unsignedVarint() - 1
    return length === -1 ? null : this.#readString(length)
  }

  bytes(): Buffer {
    return this.#readSlice(this.#rejectNullLength(this.int32()))
  }

  nullableBytes(): Buffer | null {
    const length = this.int32()
    return length === -1 ? null : this.#readSlice(length)
  }

  compactBytes(): Buffer {
    return this.#readSlice(this.#rejectNullLength(this.unsignedVarint() - 1))
  }

  compactNullableBytes(): Buffer | null {
    const length = this.unsignedVarint() - 1
    return length === -1 ? null : this.#readSlice(length)
  }

  /** Reads record batches, which are encoded like bytes. */
  records(): Buffer {
    return this.bytes()
  }

  nullableRecords(): Buffer | null {
    return this.nullableBytes()
  }

  compactRecords(): Buffer {
    return this.compactBytes()
  }

  compactNullableRecords(): Buffer | null {
    return this.compactNullableBytes()
  }

  /** Reads the number of elements of an array. Checks that enough bytes remain for that many elements. */
  arrayLength(minElementBytes = 1): number {
    return this.#checkArrayLength(this.#rejectNullLength(this.int32()), minElementBytes)
  }

  /** Like `arrayLength`, but returns -1 for a null array. */
  nullableArrayLength(minElementBytes = 1): number {
    const length = this.int32()
    return length === -1 ? -1 : this.#checkArrayLength(length, minElementBytes)
  }

  compactArrayLength(minElementBytes = 1): number {
    return this.#checkArrayLength(this.#rejectNullLength(this.unsignedVarint() - 1), minElementBytes)
  }

  /** Like `compactArrayLength`, but returns -1 for a null array. */
  compactNullableArrayLength(minElementBytes = 1): number {
    const length = this.unsignedVarint() - 1
    return length === -1 ? -1 : this.#checkArrayLength(length, minElementBytes)
  }

  /** Reads the marker byte of a nullable struct. Returns false if the struct is null: Kafka writes -1, but 0 in a tagged field. */
  structPresent(): boolean {
    return this.int8() > 0
  }

  /** Reads the number of tagged fields. Each tagged field has a tag, a size and the content. */
  taggedFieldCount(): number {
    const count = this.unsignedVarint()
    if (count > MAX_TAGGED_FIELDS) throw invalidMessageError('too many tagged fields')
    if (count * 2 > this.remaining) throw truncatedMessageError()
    return count
  }

  /** Reads the size of a tagged field, and returns the position at which the field ends. */
  taggedFieldEnd(): number {
    const size = this.unsignedVarint()
    if (size > this.remaining) throw truncatedMessageError()
    return this.offset + size
  }

  /**
   * Throws unless the reader is at `offset`. Call it after reading a tagged field, to verify the field's declared size.
   */
  expectOffset(offset: number): void {
    if (this.offset !== offset)
      throw invalidMessageError('the size of a tagged field does not match its content')
  }

  /** Skips all tagged fields of a struct. */
  skipTaggedFields(): void {
    for (let remainingFields = this.taggedFieldCount(); remainingFields > 0; remainingFields--) {
      this.unsignedVarint()
      this.offset = this.taggedFieldEnd()
    }
  }

  skip(sizeBytes: number): void {
    this.#consumeBytes(sizeBytes)
  }

  #consumeBytes(sizeBytes: number): number {
    const position = this.offset
    if (sizeBytes < 0 || sizeBytes > this.end - position) throw truncatedMessageError()
    this.offset = position + sizeBytes
    return position
  }

  #rejectNullLength(length: number): number {
    if (length === -1) throw invalidMessageError('a required value is null')
    return length
  }

  #readString(length: number): string {
    const position = this.#consumeBytes(length)
    return length === 0 ? '' : this.buffer.toString('utf8', position, position + length)
  }

  #readSlice(length: number): Buffer {
    const position = this.#consumeBytes(length)
    return this.buffer.subarray(position, position + length)
  }

  #checkArrayLength(length: number, minElementBytes: number): number {
    if (length > MAX_ARRAY_ELEMENTS) throw invalidMessageError('an array has too many elements')
    if (length < 0 || length * minElementBytes > this.remaining) throw truncatedMessageError()
    return length
  }
}

function truncatedMessageError(): KafkaError {
  return new KafkaError('INVALID_REQUEST', 'The message ends before its declared length.')
}

function invalidMessageError(reason: string): KafkaError {
  return new KafkaError('INVALID_REQUEST', `The message cannot be read: ${reason}.`)
}
