import { corruptRecordError, type Int64, RecordCursor } from '../../../protocol/index.ts'
import { PayloadError } from '../../payload-error.ts'

const MAX_LONG_BYTES = 10

/** Maximum nesting depth of records. */
const MAX_RECORD_DEPTH = 500

/**
 * Maximum number of array items that use no bytes, such as nulls. The payload size already limits the number of all
 * other items.
 */
export const MAX_EMPTY_ITEMS = 10_000

/**
 * Reads Avro's binary encoding. All lengths and counts are compared with the size of the payload, so invalid bytes cause
 * neither a long loop nor a large allocation. The methods throw KafkaError CORRUPT_MESSAGE if the payload is incomplete.
 */
export class AvroCursor extends RecordCursor {
  #depth = 0
  #itemCount = 0

  readInt(): number {
    return this.readVarint()
  }

  readLong(): Int64 {
    return this.readVarlong()
  }

  /** Moves past a long without computing it. A time in microseconds would need a bigint. */
  skipLong(): void {
    for (let count = 0; count < MAX_LONG_BYTES; count += 1) if ((this.bytes[this.skip(1)] ?? 0) < 0x80) return
    throw corruptRecordError('a varlong is longer than ten bytes')
  }

  readFloat(): number {
    return this.bytes.readFloatLE(this.skip(4))
  }

  readDouble(): number {
    return this.bytes.readDoubleLE(this.skip(8))
  }

  readBoolean(): boolean {
    return this.bytes[this.skip(1)] !== 0
  }

  /** Decodes the content of a string. Like Java, it replaces bytes that are not UTF-8. */
  decodeText(start: number, end: number): string {
    return this.bytes.toString('utf8', start, end)
  }

  /** Skips a length-prefixed value. Returns the start position of the value's content. */
  skipLengthPrefixed(): number {
    const length = this.readVarlong()
    if (length < 0) throw new PayloadError('The payload does not match the schema: a length is negative.')
    return this.skip(Number(length))
  }

  /** Reads the index of an enum symbol or of a union branch. */
  readIndex(count: number): number {
    const index = this.readVarlong()
    if (typeof index === 'number' && index >= 0 && index < count) return index
    throw new PayloadError(
      `The payload does not match the schema: it has the enum or union index ${index}, but the largest valid index is ${count - 1}.`,
    )
  }

  /** Reads the number of items in the next block of an array or map. Returns 0 at the end of the array or map. */
  readBlockCount(): number {
    const count = Number(this.readVarlong())
    if (count < 0) this.readVarlong() // a negative count is followed by the size of the block in bytes
    this.#itemCount += Math.abs(count)
    if (this.#itemCount > this.limit + MAX_EMPTY_ITEMS)
      throw new PayloadError(
        'The payload does not match the schema: the item count of an array or map is too large for the payload size.',
      )
    return Math.abs(count)
  }

  enterRecord(): void {
    this.#depth += 1
    if (this.#depth > MAX_RECORD_DEPTH)
      throw new PayloadError(`The payload has more than ${MAX_RECORD_DEPTH} levels of nested records.`)
  }

  leaveRecord(): void {
    this.#depth -= 1
  }
}
