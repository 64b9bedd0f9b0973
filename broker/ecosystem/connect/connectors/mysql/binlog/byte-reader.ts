/** Reads the little-endian fields of the binary log. */
import { DataError } from '../../../../../data/serde/index.ts'

/** Its methods throw DataError at the end of the bytes. */
export class ByteReader {
  readonly #bytes: Buffer
  #position: number

  constructor(bytes: Buffer, position = 0) {
    this.#bytes = bytes
    this.#position = position
  }

  get hasMore(): boolean {
    return this.#position < this.#bytes.length
  }

  /** Returns the position before the skip. */
  skip(sizeBytes: number): number {
    if (this.#position + sizeBytes > this.#bytes.length)
      throw new DataError('An event of the binary log ends too early.')
    this.#position += sizeBytes
    return this.#position - sizeBytes
  }

  /** Does not copy. Default: all that remain. */
  bytes(sizeBytes = this.#bytes.length - this.#position): Buffer {
    return this.#bytes.subarray(this.skip(sizeBytes), this.#position)
  }

  /** Up to 6 bytes. */
  uint(sizeBytes: number): number {
    return this.#bytes.readUIntLE(this.skip(sizeBytes), sizeBytes)
  }

  uint64(): bigint {
    return this.#bytes.readBigUInt64LE(this.skip(8))
  }

  /** A number whose first byte is its value, or says how many bytes follow. */
  packed(): number {
    const first = this.uint(1)
    if (first < 252) return first
    return first === 254 ? Number(this.uint64()) : this.uint(first - 250)
  }

  /** Bytes after their packed length. */
  field(): Buffer {
    return this.bytes(this.packed())
  }

  /** A bitmap whose lowest bit comes first. */
  flags(count: number): boolean[] {
    const start = this.skip(Math.ceil(count / 8))
    const flags: boolean[] = []
    for (let index = 0; index < count; index += 1)
      flags.push((this.#bytes.readUInt8(start + (index >> 3)) & (1 << (index & 7))) !== 0)
    return flags
  }

  /** Calls `read` until the bytes end. */
  list<Item>(read: (reader: ByteReader) => Item): Item[] {
    const items: Item[] = []
    while (this.hasMore) {
      const start = this.#position
      items.push(read(this))
      if (this.#position === start) throw new DataError('An event of the binary log has an empty item.')
    }
    return items
  }
}
