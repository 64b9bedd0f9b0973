import { type Int64, varintSize, writeVarint } from '../../../protocol/index.ts'

const INITIAL_SIZE_BYTES = 256

/** Writes Avro's binary encoding to a growing buffer. */
export class AvroWriter {
  #bytes = Buffer.allocUnsafe(INITIAL_SIZE_BYTES)
  #length = 0

  /** The bytes written so far. */
  get writtenBytes(): Buffer {
    return this.#bytes.subarray(0, this.#length)
  }

  writeLong(value: Int64): void {
    const start = this.#reserve(varintSize(value))
    writeVarint(this.#bytes, start, value)
  }

  writeFloat(value: number): void {
    const start = this.#reserve(4)
    this.#bytes.writeFloatLE(value, start)
  }

  writeDouble(value: number): void {
    const start = this.#reserve(8)
    this.#bytes.writeDoubleLE(value, start)
  }

  writeBoolean(value: boolean): void {
    const start = this.#reserve(1)
    this.#bytes[start] = value ? 1 : 0
  }

  writeFixed(value: Uint8Array): void {
    const start = this.#reserve(value.length)
    this.#bytes.set(value, start)
  }

  writeBytes(value: Uint8Array): void {
    this.writeLong(value.length)
    this.writeFixed(value)
  }

  /** Reserves space at the end, and grows the buffer if necessary. Returns the start position of the reserved space. */
  #reserve(sizeBytes: number): number {
    const start = this.#length
    this.#length += sizeBytes
    if (this.#length > this.#bytes.length) {
      const largerBuffer = Buffer.allocUnsafe(Math.max(this.#length, this.#bytes.length * 2))
      this.#bytes.copy(largerBuffer, 0, 0, start)
      this.#bytes = largerBuffer
    }
    return start
  }
}
