import type { InputRecord } from '../task/input-record.ts'

/** What happened to an entry since the last commit. */
export interface Change {
  readonly entry: Entry
  readonly committedBytes: string | null
  readonly committedTimestampMs: number
  /** The serialized value for the changelog. */
  buffer: Buffer | null
  /** True while the value waits in the cache, and `Entry.bytes` is outdated. */
  isCached: boolean
  /** The key, the input record and the position in the order of updates, for the update that waits in the cache. */
  key: unknown
  input: InputRecord | null
  sequence: number
}

/**
 * One row of a store. Bytes are kept as Latin-1 strings, which need a fraction of a Buffer's memory, work as Map keys
 * and sort like unsigned bytes.
 */
export class Entry {
  /** The serialized key. */
  readonly id: string
  /** The start of a window, the end of a session, the time of a join's record, or 0. */
  readonly timeMs: number
  /** The start of a session, the sequence number of a join's record, or 0. */
  readonly suffix: number
  bytes: string | null = null
  /** Null if the row is deleted. Undefined if it has to be read from `bytes`. */
  value: unknown = null
  timestampMs = -1
  change: Change | null = null
  /** True for a join's record that has met no partner. A restart forgets it. */
  isWaiting = false

  constructor(id: string, timeMs: number, suffix: number) {
    this.id = id
    this.timeMs = timeMs
    this.suffix = suffix
  }
}

/** Orders entries by time, suffix and key. */
export function isEarlier(left: Entry, right: Entry): boolean {
  if (left.timeMs !== right.timeMs) return left.timeMs < right.timeMs
  return left.suffix === right.suffix ? left.id < right.id : left.suffix < right.suffix
}
