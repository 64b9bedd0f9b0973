import { KafkaError } from './kafka-error.ts'
import { addInt64, type Int64, toInt64 } from './values/int64.ts'

/**
 * Encodes and decodes one record of a batch: zigzag varints, key, value and headers. Every length field is checked
 * against the size of the record and of the batch, so a wrong length cannot cause a large allocation. Source: KIP-98,
 * "Record".
 */

/** Maximum size of a varlong in bytes. */
const MAX_VARLONG_BYTES = 10
/**
 * A varlong of at most this many bytes fits in a JavaScript number without loss. Each byte holds seven bits of the
 * value.
 */
const MAX_EXACT_VARLONG_BYTES = 7

/** A record header. Several headers can have the same key. Their order is kept. */
export interface RecordHeader {
  readonly key: string
  readonly value: Buffer | null
}

/**
 * A decoded record. Key, value and header values are slices of the batch. Copy them if they must outlive the batch
 * buffer.
 */
export interface KafkaRecord {
  readonly offset: number
  readonly timestampMs: Int64
  readonly key: Buffer | null
  readonly value: Buffer | null
  readonly headers: readonly RecordHeader[]
}

/** A record to encode. */
export interface RecordInput {
  readonly timestampMs: Int64
  readonly key: Uint8Array | null
  readonly value: Uint8Array | null
  readonly headers?: readonly { readonly key: string; readonly value: Uint8Array | null }[]
  /** Absolute offset. Default: the base offset of the batch plus the index of the record. */
  readonly offset?: number
}

/**
 * The byte positions of the key, value and headers of a record. The object is reused for every record, so reading a
 * batch allocates no memory for its records. The end of a range is exclusive. `keyStart` or `valueStart` is -1 if the
 * key or value is null.
 */
export class RecordView {
  /** The batch or its decompressed records. All positions refer to these bytes. */
  bytes: Buffer = Buffer.alloc(0)
  offset = 0
  timestampMs: Int64 = 0
  keyStart = -1
  keyEnd = -1
  valueStart = -1
  valueEnd = -1
  headerCount = 0
  headersStart = 0
  /** Position of the first byte after the record. */
  end = 0

  /** Points this view at the same record as another view. */
  copyFrom(view: RecordView): void {
    this.bytes = view.bytes
    this.offset = view.offset
    this.timestampMs = view.timestampMs
    this.keyStart = view.keyStart
    this.keyEnd = view.keyEnd
    this.valueStart = view.valueStart
    this.valueEnd = view.valueEnd
    this.headerCount = view.headerCount
    this.headersStart = view.headersStart
    this.end = view.end
  }

  /** The key as a slice of `bytes`. */
  key(): Buffer | null {
    return this.keyStart < 0 ? null : this.bytes.subarray(this.keyStart, this.keyEnd)
  }

  /** The value as a slice of `bytes`. */
  value(): Buffer | null {
    return this.valueStart < 0 ? null : this.bytes.subarray(this.valueStart, this.valueEnd)
  }

  /** Decodes the headers. @throws KafkaError CORRUPT_MESSAGE. */
  headers(): RecordHeader[] {
    const cursor = new RecordCursor(this.bytes, this.headersStart, this.end)
    const headers: RecordHeader[] = []
    for (let index = 0; index < this.headerCount; index += 1) {
      const keyLength = cursor.readVarint()
      if (keyLength < 0) throw corruptRecordError('a header has no key')
      const keyStart = cursor.skip(keyLength)
      const valueLength = cursor.readVarint()
      const valueStart = valueLength < 0 ? -1 : cursor.skip(valueLength)
      headers.push({
        key: this.bytes.toString('utf8', keyStart, keyStart + keyLength),
        value: valueStart < 0 ? null : this.bytes.subarray(valueStart, valueStart + valueLength),
      })
    }
    if (cursor.position !== this.end) throw corruptRecordError('there are extra bytes after the headers')
    return headers
  }

  /** Checks the headers without decoding them. @throws KafkaError CORRUPT_MESSAGE. */
  checkHeaders(): void {
    const cursor = new RecordCursor(this.bytes, this.headersStart, this.end)
    for (let index = 0; index < this.headerCount; index += 1) {
      const keyLength = cursor.readVarint()
      if (keyLength < 0) throw corruptRecordError('a header has no key')
      cursor.skip(keyLength)
      cursor.skip(Math.max(0, cursor.readVarint()))
    }
    if (cursor.position !== this.end) throw corruptRecordError('there are extra bytes after the headers')
  }

  /** Decodes the whole record. @throws KafkaError CORRUPT_MESSAGE for malformed headers. */
  toRecord(): KafkaRecord {
    return {
      offset: this.offset,
      timestampMs: this.timestampMs,
      key: this.key(),
      value: this.value(),
      headers: this.headerCount === 0 ? NO_HEADERS : this.headers(),
    }
  }
}

const NO_HEADERS: readonly RecordHeader[] = []

/** The values that are the same for all records of a batch. */
export interface RecordContext {
  readonly baseOffset: number
  readonly baseTimestampMs: Int64
  /** In a LogAppendTime batch, the timestamp of every record. Null in a CreateTime batch. */
  readonly logAppendTimeMs: Int64 | null
}

/**
 * Reads the record at the cursor into `view` and moves the cursor to the end of the record.
 * @throws KafkaError CORRUPT_MESSAGE.
 */
export function readRecord(cursor: RecordCursor, context: RecordContext, view: RecordView): void {
  const length = cursor.readVarint()
  const start = cursor.position
  const end = start + length
  if (length <= 0 || end > cursor.limit) throw corruptRecordError(`the record length ${length} is not valid`)
  cursor.skip(1) // The record attributes are unused.
  const timestampDelta = cursor.readVarlong()
  const offsetDelta = cursor.readVarint()
  const keyLength = cursor.readVarint()
  view.keyStart = keyLength < 0 ? -1 : cursor.skip(keyLength)
  view.keyEnd = cursor.position
  const valueLength = cursor.readVarint()
  view.valueStart = valueLength < 0 ? -1 : cursor.skip(valueLength)
  view.valueEnd = cursor.position
  view.headerCount = cursor.readVarint()
  view.headersStart = cursor.position
  view.end = end
  if (cursor.position > end) throw corruptRecordError('the record is shorter than its fields')
  // Each header occupies at least two bytes, so the remaining size limits the header count.
  if (view.headerCount < 0 || view.headerCount * 2 > end - cursor.position) {
    throw corruptRecordError(`the header count ${view.headerCount} is not valid`)
  }
  if (view.headerCount === 0 && cursor.position !== end)
    throw corruptRecordError('there are extra bytes after the record fields')
  view.offset = context.baseOffset + offsetDelta
  view.timestampMs = context.logAppendTimeMs ?? addInt64(context.baseTimestampMs, timestampDelta)
  cursor.position = end
}

/** Reads the fields of records from `bytes`, starting at `position` and never beyond `limit`. */
export class RecordCursor {
  readonly bytes: Buffer
  readonly limit: number
  position: number

  constructor(bytes: Buffer, position: number, limit: number) {
    this.bytes = bytes
    this.position = position
    this.limit = limit
  }

  /** Reads a zigzag int32 with at most five bytes. */
  readVarint(): number {
    let zigzagValue = 0
    for (let shift = 0; shift < 35; shift += 7) {
      const byte = this.#readByte()
      zigzagValue |= (byte & 0x7f) << shift
      if (byte < 0x80) return (zigzagValue >>> 1) ^ -(zigzagValue & 1)
    }
    throw corruptRecordError('a varint is longer than five bytes')
  }

  /** Reads a zigzag int64 with at most ten bytes. */
  readVarlong(): Int64 {
    const firstByte = this.#readByte()
    if (firstByte < 0x80) return (firstByte >>> 1) ^ -(firstByte & 1) // fast path with integer arithmetic
    let zigzagValue = firstByte & 0x7f
    for (let index = 1, scale = 128; index < MAX_EXACT_VARLONG_BYTES; index += 1, scale *= 128) {
      const byte = this.#readByte()
      zigzagValue += (byte & 0x7f) * scale
      if (byte < 0x80) return zigzagValue % 2 === 0 ? zigzagValue / 2 : -(zigzagValue + 1) / 2
    }
    return this.#readLargeVarlong(BigInt(zigzagValue))
  }

  /** Reads the rest of a varlong that is longer than seven bytes. `lowBits` is the value of the first seven bytes. */
  #readLargeVarlong(lowBits: bigint): Int64 {
    let zigzagValue = lowBits
    for (let index = MAX_EXACT_VARLONG_BYTES; index < MAX_VARLONG_BYTES; index += 1) {
      const byte = this.#readByte()
      zigzagValue += BigInt(byte & 0x7f) << BigInt(7 * index)
      if (byte < 0x80) {
        const bits = BigInt.asUintN(64, zigzagValue)
        return toInt64((bits >> 1n) ^ -(bits & 1n))
      }
    }
    throw corruptRecordError('a varlong is longer than ten bytes')
  }

  /** Skips `length` bytes and returns their start position. */
  skip(length: number): number {
    const start = this.position
    if (length > this.limit - start) throw corruptRecordError('the record is incomplete')
    this.position = start + length
    return start
  }

  #readByte(): number {
    if (this.position >= this.limit) throw corruptRecordError('the record is incomplete')
    const byte = this.bytes[this.position] as number // the position is less than the limit, which is within the buffer
    this.position += 1
    return byte
  }
}

/** Returns the size of `value` in bytes as a zigzag varint or varlong. */
export function varintSize(value: Int64): number {
  if (value >= -64 && value < 64) return 1
  let size = 1
  if (isSafeForZigzag(value)) {
    for (
      let zigzagValue = zigzagNumber(value);
      zigzagValue >= 128;
      zigzagValue = Math.floor(zigzagValue / 128)
    )
      size += 1
  } else {
    for (let zigzagValue = zigzagBigint(BigInt(value)); zigzagValue >= 128n; zigzagValue >>= 7n) size += 1
  }
  return size
}

/** Writes `value` as a zigzag varint or varlong and returns the position after it. */
export function writeVarint(target: Buffer, position: number, value: Int64): number {
  if (!isSafeForZigzag(value)) return writeLargeVarlong(target, position, BigInt(value))
  if (value >= -64 && value < 64) {
    target[position] = (value << 1) ^ (value >> 31)
    return position + 1
  }
  let zigzagValue = zigzagNumber(value)
  let end = position
  for (; zigzagValue >= 128; zigzagValue = Math.floor(zigzagValue / 128)) {
    target[end] = (zigzagValue % 128) | 0x80
    end += 1
  }
  target[end] = zigzagValue
  return end + 1
}

function writeLargeVarlong(target: Buffer, position: number, value: bigint): number {
  let zigzagValue = zigzagBigint(value)
  let end = position
  for (; zigzagValue >= 128n; zigzagValue >>= 7n) {
    target[end] = Number(zigzagValue & 0x7fn) | 0x80
    end += 1
  }
  target[end] = Number(zigzagValue)
  return end + 1
}

/** Returns true if `value` is still a safe integer after zigzag encoding, which doubles it. */
function isSafeForZigzag(value: Int64): value is number {
  return typeof value === 'number' && Math.abs(value) < 2 ** 52
}

function zigzagNumber(value: number): number {
  return value >= 0 ? value * 2 : -value * 2 - 1
}

function zigzagBigint(value: bigint): bigint {
  return BigInt.asUintN(64, (value << 1n) ^ (value >> 63n))
}

/** Returns the size of a record in bytes without the length prefix. */
export function recordBodySize(record: RecordInput, timestampDelta: Int64, offsetDelta: number): number {
  let size = 1 + varintSize(timestampDelta) + varintSize(offsetDelta)
  size += byteFieldSize(record.key) + byteFieldSize(record.value)
  const headers = record.headers ?? []
  size += varintSize(headers.length)
  for (const header of headers) {
    const keyLength = Buffer.byteLength(header.key)
    size += varintSize(keyLength) + keyLength + byteFieldSize(header.value)
  }
  return size
}

/** The target position of a record, with its precomputed size and deltas. */
export interface RecordPlacement {
  readonly position: number
  readonly bodySize: number
  readonly timestampDelta: Int64
  readonly offsetDelta: number
}

/** Writes a record with a length prefix and returns the position after it. */
export function writeRecord(target: Buffer, record: RecordInput, placement: RecordPlacement): number {
  let end = writeVarint(target, placement.position, placement.bodySize)
  target[end] = 0
  end = writeVarint(target, end + 1, placement.timestampDelta)
  end = writeVarint(target, end, placement.offsetDelta)
  end = writeBytes(target, end, record.key)
  end = writeBytes(target, end, record.value)
  const headers = record.headers ?? []
  end = writeVarint(target, end, headers.length)
  for (const header of headers) {
    end = writeVarint(target, end, Buffer.byteLength(header.key))
    end += target.write(header.key, end)
    end = writeBytes(target, end, header.value)
  }
  return end
}

function byteFieldSize(bytes: Uint8Array | null): number {
  return bytes === null ? 1 : varintSize(bytes.length) + bytes.length
}

function writeBytes(target: Buffer, position: number, bytes: Uint8Array | null): number {
  if (bytes === null) return writeVarint(target, position, -1)
  const valueStart = writeVarint(target, position, bytes.length)
  target.set(bytes, valueStart)
  return valueStart + bytes.length
}

/** Creates the CORRUPT_MESSAGE error for a malformed record. */
export function corruptRecordError(problem: string): KafkaError {
  return new KafkaError('CORRUPT_MESSAGE', `Corrupt record: ${problem}`)
}
