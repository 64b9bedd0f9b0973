import { assert } from '../../../base/index.ts'
import type { FileHandles } from '../file-handles.ts'
import { IndexFile } from './index-file.ts'

/** The size of an entry in bytes. An entry has an int32 relative offset and an int32 position. */
export const OFFSET_INDEX_ENTRY_BYTES = 8
const MAX_INT32 = 0x7fff_ffff

/**
 * Sparse index from offsets to positions in the segment file. An entry contains the last offset of a batch
 * and the position where that batch begins. Offsets and positions strictly increase.
 */
export class OffsetIndex {
  readonly file: IndexFile
  readonly #baseOffset: number

  constructor(options: {
    readonly path: string
    readonly baseOffset: number
    readonly handles: FileHandles
    readonly startsEmpty: boolean
  }) {
    this.#baseOffset = options.baseOffset
    this.file = new IndexFile({ ...options, entryBytes: OFFSET_INDEX_ENTRY_BYTES })
  }

  get entryCount(): number {
    return this.file.entryCount
  }

  append(lastOffset: number, position: number): void {
    const relativeOffset = lastOffset - this.#baseOffset
    assert(
      relativeOffset >= 0 && relativeOffset <= MAX_INT32,
      'a relative offset must be a non-negative int32',
      {
        relative: relativeOffset,
      },
    )
    assert(position >= 0 && position <= MAX_INT32, 'an index position must be a non-negative int32', {
      position,
    })
    const entryPosition = this.file.reserveEntry()
    const { bytes } = this.file
    assert(
      entryPosition === 0 || bytes.readInt32BE(entryPosition - 8) < relativeOffset,
      'index offsets must increase',
      {
        relative: relativeOffset,
      },
    )
    bytes.writeInt32BE(relativeOffset, entryPosition)
    bytes.writeInt32BE(position, entryPosition + 4)
  }

  /**
   * Returns the position of the last indexed batch that ends at or before `offset`. A search for `offset`
   * starts at this position.
   */
  floorPosition(offset: number): number {
    const entryIndex = this.#floorEntryIndex(offset - this.#baseOffset)
    return entryIndex < 0 ? 0 : this.file.bytes.readInt32BE(entryIndex * OFFSET_INDEX_ENTRY_BYTES + 4)
  }

  /** The last entry, or null for an empty index. */
  lastEntry(): { readonly offset: number; readonly position: number } | null {
    const count = this.entryCount
    if (count === 0) return null
    const position = (count - 1) * OFFSET_INDEX_ENTRY_BYTES
    const { bytes } = this.file
    return {
      offset: this.#baseOffset + bytes.readInt32BE(position),
      position: bytes.readInt32BE(position + 4),
    }
  }

  /** Removes the entries of batches that begin at or after `position`. */
  truncateToPosition(position: number): void {
    let count = this.entryCount
    const { bytes } = this.file
    while (count > 0 && bytes.readInt32BE((count - 1) * OFFSET_INDEX_ENTRY_BYTES + 4) >= position) count -= 1
    this.file.truncate(count)
  }

  #floorEntryIndex(relativeOffset: number): number {
    let low = 0
    let high = this.entryCount
    const { bytes } = this.file
    while (low < high) {
      const middle = (low + high) >>> 1
      if (bytes.readInt32BE(middle * OFFSET_INDEX_ENTRY_BYTES) <= relativeOffset) low = middle + 1
      else high = middle
    }
    return low - 1
  }
}
