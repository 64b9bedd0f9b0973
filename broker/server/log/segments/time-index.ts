import { assert } from '../../../base/index.ts'
import { type Int64, readInt64, writeInt64 } from '../../../protocol/index.ts'
import type { FileHandles } from '../file-handles.ts'
import { IndexFile } from './index-file.ts'

/** Size of an entry in bytes: an int64 timestamp and an int32 relative offset. */
export const TIME_INDEX_ENTRY_BYTES = 12

/** An index entry. All records up to `offset` have a timestamp of at most `timestampMs`. */
export interface TimeIndexEntry {
  readonly timestampMs: Int64
  readonly offset: number
}

/** A sparse index from timestamps to offsets. Timestamps strictly increase. */
export class TimeIndex {
  readonly file: IndexFile
  readonly #baseOffset: number

  constructor(options: {
    readonly path: string
    readonly baseOffset: number
    readonly handles: FileHandles
    readonly startsEmpty: boolean
  }) {
    this.#baseOffset = options.baseOffset
    this.file = new IndexFile({ ...options, entryBytes: TIME_INDEX_ENTRY_BYTES })
  }

  get entryCount(): number {
    return this.file.entryCount
  }

  /** Adds an entry if its timestamp is later than the timestamp of the last entry. */
  maybeAppend(timestampMs: Int64, offset: number): void {
    const previousEntry = this.lastEntry()
    if (timestampMs < 0 || (previousEntry !== null && previousEntry.timestampMs >= timestampMs)) return
    const relativeOffset = offset - this.#baseOffset
    assert(relativeOffset >= 0, 'a time index offset must not be below the base offset', {
      relative: relativeOffset,
    })
    assert(previousEntry === null || previousEntry.offset <= offset, 'time index offsets must not decrease', {
      offset,
    })
    const position = this.file.reserveEntry()
    writeInt64(this.file.bytes, position, timestampMs)
    this.file.bytes.writeInt32BE(relativeOffset, position + 8)
  }

  /** Returns the last entry whose timestamp is at most `timestampMs`, or null if there is none. */
  floorEntry(timestampMs: Int64): TimeIndexEntry | null {
    let low = 0
    let high = this.entryCount
    while (low < high) {
      const middle = (low + high) >>> 1
      if (this.#readEntry(middle).timestampMs <= timestampMs) low = middle + 1
      else high = middle
    }
    return low === 0 ? null : this.#readEntry(low - 1)
  }

  lastEntry(): TimeIndexEntry | null {
    const count = this.entryCount
    return count === 0 ? null : this.#readEntry(count - 1)
  }

  /** Removes the entries with offsets at or above `offset`. */
  truncateToOffset(offset: number): void {
    let count = this.entryCount
    while (count > 0 && this.#readEntry(count - 1).offset >= offset) count -= 1
    this.file.truncate(count)
  }

  #readEntry(index: number): TimeIndexEntry {
    const position = index * TIME_INDEX_ENTRY_BYTES
    const { bytes } = this.file
    return {
      timestampMs: readInt64(bytes, position),
      offset: this.#baseOffset + bytes.readInt32BE(position + 8),
    }
  }
}
