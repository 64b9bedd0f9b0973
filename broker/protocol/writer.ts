import { assert, KIB } from '../base/index.ts'
import { KafkaError } from './kafka-error.ts'
import { type Int64, writeInt64 } from './values/int64.ts'
import { unsignedVarintSize, zigzag } from './values/varint.ts'

/**
 * Encodes protocol values into chunks, which are sent with one socket write.
 *
 * Small values are copied into a buffer that several messages can share. Byte fields of at least `MIN_ZERO_COPY_BYTES`
 * bytes are not copied, so do not change them before they are sent. The writer never changes a finished message.
 */

/** Record batches, as one buffer or as several consecutive buffers. */
export type RecordsInput = Uint8Array | readonly Uint8Array[]

/** Byte fields of at least this size are sent as separate chunks instead of being copied. */
export const MIN_ZERO_COPY_BYTES = 2 * KIB

const DEFAULT_CHUNK_BYTES = 16 * KIB
const TAGGED_CHUNK_BYTES = 256
const MAX_INT16 = 0x7fff
const UUID_BYTES = 16
const FRAME_PREFIX_BYTES = 4

/** Encodes messages one after another. */
export class Writer {
  readonly #chunkBytes: number
  #finishedChunks: Uint8Array[] = []
  #finishedBytes = 0
  #chunk: Buffer
  /** Position in the current chunk of the first byte that is not in `#finishedChunks` yet. */
  #pendingStart = 0
  #offset = 0
  #framePrefix: Buffer | null = null

  constructor(chunkBytes = DEFAULT_CHUNK_BYTES) {
    assert(chunkBytes >= UUID_BYTES, 'a chunk has space for the largest fixed-size value', { chunkBytes })
    this.#chunkBytes = chunkBytes
    this.#chunk = Buffer.allocUnsafeSlow(chunkBytes)
  }

  /** Number of bytes written since the last `finish`, including the frame prefix. */
  get sizeBytes(): number {
    return this.#finishedBytes + this.#offset - this.#pendingStart
  }

  int8(value: number): void {
    const position = this.#reserve(1)
    this.#chunk.writeInt8(value, position)
  }

  int16(value: number): void {
    const position = this.#reserve(2)
    this.#chunk.writeInt16BE(value, position)
  }

  int32(value: number): void {
    const position = this.#reserve(4)
    this.#chunk.writeInt32BE(value, position)
  }

  uint16(value: number): void {
    const position = this.#reserve(2)
    this.#chunk.writeUInt16BE(value, position)
  }

  uint32(value: number): void {
    const position = this.#reserve(4)
    this.#chunk.writeUInt32BE(value, position)
  }

  int64(value: Int64): void {
    const position = this.#reserve(8)
    writeInt64(this.#chunk, position, value)
  }

  /**
   * Clamps `value` to the safe integer range and writes it as an int64. A value can leave that range, for example when
   * the caller adds 1 to an offset that `Reader` has clamped.
   */
  clampedInt64(value: number): void {
    this.int64(Math.max(Number.MIN_SAFE_INTEGER, Math.min(Number.MAX_SAFE_INTEGER, value)))
  }

  float64(value: number): void {
    const position = this.#reserve(8)
    this.#chunk.writeDoubleBE(value, position)
  }

  boolean(value: boolean): void {
    this.int8(value ? 1 : 0)
  }

  /** @throws KafkaError INVALID_REQUEST when `value` is not 16 bytes of base64url. */
  uuid(value: string): void {
    const position = this.#reserve(UUID_BYTES)
    const writtenBytes = value.length === 22 ? this.#chunk.write(value, position, UUID_BYTES, 'base64url') : 0
    if (writtenBytes !== UUID_BYTES)
      throw new KafkaError('INVALID_REQUEST', 'An id is not 16 bytes of base64url.')
  }

  /** Writes a uint32 as a varint. */
  unsignedVarint(value: number): void {
    let position = this.#reserve(unsignedVarintSize(value))
    let remainingBits = value
    while (remainingBits >= 0x80) {
      this.#chunk[position++] = (remainingBits & 0x7f) | 0x80
      remainingBits = remainingBits >>> 7
    }
    this.#chunk[position] = remainingBits
  }

  /** Writes an int32 as a zigzag varint. */
  varint(value: number): void {
    this.unsignedVarint(zigzag(value))
  }

  /** @throws KafkaError INVALID_REQUEST if the string is longer than 32,767 bytes. */
  string(value: string): void {
    const length = Buffer.byteLength(value)
    if (length > MAX_INT16) throw new KafkaError('INVALID_REQUEST', 'A string exceeds 32,767 bytes.')
    this.int16(length)
    this.#writeText(value, length)
  }

  nullableString(value: string | null): void {
    if (value === null) this.int16(-1)
    else this.string(value)
  }

  compactString(value: string): void {
    const length = Buffer.byteLength(value)
    this.unsignedVarint(length + 1)
    this.#writeText(value, length)
  }

  compactNullableString(value: string | null): void {
    if (value === null) this.unsignedVarint(0)
    else this.compactString(value)
  }

  bytes(value: Uint8Array): void {
    this.int32(value.length)
    this.raw(value)
  }

  nullableBytes(value: Uint8Array | null): void {
    if (value === null) this.int32(-1)
    else this.bytes(value)
  }

  compactBytes(value: Uint8Array): void {
    this.unsignedVarint(value.length + 1)
    this.raw(value)
  }

  compactNullableBytes(value: Uint8Array | null): void {
    if (value === null) this.unsignedVarint(0)
    else this.compactBytes(value)
  }

  records(value: RecordsInput): void {
    this.int32(recordsSize(value))
    this.#writeRecordBuffers(value)
  }

  nullableRecords(value: RecordsInput | null): void {
    if (value === null) this.int32(-1)
    else this.records(value)
  }

  compactRecords(value: RecordsInput): void {
    this.unsignedVarint(recordsSize(value) + 1)
    this.#writeRecordBuffers(value)
  }

  compactNullableRecords(value: RecordsInput | null): void {
    if (value === null) this.unsignedVarint(0)
    else this.compactRecords(value)
  }

  /** Writes the number of elements. `length` is -1 for a null array. */
  arrayLength(length: number): void {
    this.int32(length)
  }

  /** Writes the number of elements. `length` is -1 for a null array. */
  compactArrayLength(length: number): void {
    this.unsignedVarint(length + 1)
  }

  /** Writes the marker byte of a nullable struct: 1 if the struct is present, -1 if it is null. */
  structPresent(isPresent: boolean): void {
    this.int8(isPresent ? 1 : -1)
  }

  /** Writes the tag, the size and the content of a tagged field. */
  taggedField(tag: number, writeContent: (writer: Writer) => void): void {
    const contentWriter = new Writer(TAGGED_CHUNK_BYTES)
    writeContent(contentWriter)
    this.unsignedVarint(tag)
    this.unsignedVarint(contentWriter.sizeBytes)
    for (const chunk of contentWriter.finish()) this.raw(chunk)
  }

  /** Writes bytes without a length prefix. Does not copy fields of at least `MIN_ZERO_COPY_BYTES` bytes. */
  raw(value: Uint8Array): void {
    if (value.length === 0) return
    if (value.length >= MIN_ZERO_COPY_BYTES) {
      this.#finishChunk()
      this.#finishedChunks.push(value)
      this.#finishedBytes += value.length
      return
    }
    const position = this.#reserve(value.length)
    this.#chunk.set(value, position)
  }

  /** Reserves space for the length prefix of a frame. `finish` writes the length. */
  startFrame(): void {
    assert(this.sizeBytes === 0, 'nothing has been written before the frame starts')
    const position = this.#reserve(FRAME_PREFIX_BYTES)
    this.#framePrefix = this.#chunk.subarray(position, position + FRAME_PREFIX_BYTES)
  }

  /**
   * Returns all chunks that were written since the last call, in order. The writer can then encode the next
   * message.
   */
  finish(): Uint8Array[] {
    const sizeBytes = this.sizeBytes
    this.#framePrefix?.writeInt32BE(sizeBytes - FRAME_PREFIX_BYTES)
    this.#finishChunk()
    const chunks = this.#finishedChunks
    this.#finishedChunks = []
    this.#finishedBytes = 0
    this.#framePrefix = null
    return chunks
  }

  /** Removes all bytes that were written since the last `finish`. */
  discard(): void {
    this.finish()
  }

  /** Like `finish`, but returns one new buffer. */
  toBuffer(): Buffer {
    return Buffer.concat(this.finish())
  }

  #writeText(value: string, length: number): void {
    if (length === 0) return
    const position = this.#reserve(length)
    const writtenBytes = this.#chunk.write(value, position, length, 'utf8')
    assert(writtenBytes === length, 'the encoded string has the calculated size', {
      written: writtenBytes,
      length,
    })
  }

  #writeRecordBuffers(value: RecordsInput): void {
    if (value instanceof Uint8Array) this.raw(value)
    else for (const chunk of value) this.raw(chunk)
  }

  /** Appends the range [`#pendingStart`, `#offset`) of the current chunk to `#finishedChunks`. */
  #finishChunk(): void {
    if (this.#offset === this.#pendingStart) return
    this.#finishedChunks.push(this.#chunk.subarray(this.#pendingStart, this.#offset))
    this.#finishedBytes += this.#offset - this.#pendingStart
    this.#pendingStart = this.#offset
  }

  #reserve(sizeBytes: number): number {
    if (this.#offset + sizeBytes > this.#chunk.length) {
      this.#finishChunk()
      this.#chunk = Buffer.allocUnsafeSlow(Math.max(this.#chunkBytes, sizeBytes))
      this.#pendingStart = 0
      this.#offset = 0
    }
    const position = this.#offset
    this.#offset = position + sizeBytes
    return position
  }
}

function recordsSize(value: RecordsInput): number {
  if (value instanceof Uint8Array) return value.length
  let size = 0
  for (const chunk of value) size += chunk.length
  return size
}
