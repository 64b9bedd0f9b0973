import { assert, MIB } from '../../../base/index.ts'
import { DIGEST_WORDS, KeyHasher } from './key-digest.ts'

/**
 * The latest offset of each key during one compaction pass. The map has a fixed size, stores digests instead
 * of keys, and uses open addressing. When the map is full, the pass compacts the log only up to `latestOffset`. The
 * next pass continues from that offset. Source: Kafka's SkimpyOffsetMap.
 */

/** Bytes per key: digest and offset. */
export const OFFSET_MAP_SLOT_BYTES = DIGEST_WORDS * 4 + 8
/** Maximum memory of one map, even if log.cleaner.dedupe.buffer.size is larger. */
const MAX_MAP_BYTES = 512 * MIB
/** Maximum load factor. With a higher load factor, searches are slow. */
const MAX_LOAD_FACTOR = 0.75

/** Maps record keys to their latest offsets. */
export class OffsetMap {
  readonly #keyHasher: KeyHasher
  readonly #digests: Int32Array
  /** Offset + 1 for each slot; 0 means that the slot is free. */
  readonly #offsetsPlusOne: Float64Array
  readonly #slotCount: number
  readonly #maxKeys: number
  #size = 0
  /** The last log offset that the map covers. The compaction pass updates this field; `put` does not. */
  latestOffset = -1

  constructor(options: {
    readonly memoryBytes: number
    /** Upper bound on the number of keys, so that a small log does not allocate all of `memoryBytes`. */
    readonly keyCount: number
    readonly seed: Uint8Array
  }) {
    const maxSlotsInMemory = Math.floor(Math.min(options.memoryBytes, MAX_MAP_BYTES) / OFFSET_MAP_SLOT_BYTES)
    const requiredSlots = Math.ceil(options.keyCount / MAX_LOAD_FACTOR) + 1
    this.#slotCount = Math.max(2, Math.min(maxSlotsInMemory, requiredSlots))
    this.#maxKeys = Math.max(1, Math.floor(this.#slotCount * MAX_LOAD_FACTOR))
    this.#keyHasher = new KeyHasher(options.seed)
    this.#digests = new Int32Array(this.#slotCount * DIGEST_WORDS)
    this.#offsetsPlusOne = new Float64Array(this.#slotCount)
  }

  /** Number of keys. */
  get size(): number {
    return this.#size
  }

  /**
   * Stores `offset` for the key at `range` in `bytes`. Returns false when the map is full and does not contain
   * the key.
   */
  put(bytes: Buffer, range: { readonly start: number; readonly end: number }, offset: number): boolean {
    const slot = this.#findSlot(bytes, range.start, range.end)
    const storedValue = this.#offsetsPlusOne[slot] as number // The cast is safe, because `slot` is within the map.
    assert(storedValue <= offset + 1, 'offsets must be added in increasing order', { offset })
    if (storedValue === 0) {
      if (this.#size >= this.#maxKeys) return false
      this.#size += 1
      this.#digests.set(this.#keyHasher.words, slot * DIGEST_WORDS)
    }
    this.#offsetsPlusOne[slot] = offset + 1
    return true
  }

  /** Latest offset of the key `bytes[start, end)`, or -1 when the map does not contain it. */
  get(bytes: Buffer, start: number, end: number): number {
    return (this.#offsetsPlusOne[this.#findSlot(bytes, start, end)] as number) - 1 // The cast is safe, because `#findSlot` returns a slot within the map.
  }

  /** Returns the slot of a key, or the free slot where the key can be stored. */
  #findSlot(bytes: Buffer, start: number, end: number): number {
    this.#keyHasher.compute(bytes, start, end)
    const { words } = this.#keyHasher
    const digests = this.#digests
    let slot = ((words[0] as number) >>> 0) % this.#slotCount // The cast is safe, because a digest has four words.
    for (;;) {
      if (this.#offsetsPlusOne[slot] === 0) return slot
      const position = slot * DIGEST_WORDS
      if (
        digests[position] === words[0] &&
        digests[position + 1] === words[1] &&
        digests[position + 2] === words[2] &&
        digests[position + 3] === words[3]
      ) {
        return slot
      }
      slot += 1
      if (slot === this.#slotCount) slot = 0
    }
  }
}
