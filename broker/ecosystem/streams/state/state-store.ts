/**
 * The part of a store that belongs to one task. It has no I/O.
 *
 * Each changed entry remembers its committed value until `commit`, so that queries see only committed state, and
 * `rollBack` can undo an aborted transaction. Expired entries are invisible at once, and are removed by `commit`.
 */

import { assert } from '../../../base/index.ts'
import { readClampedInt64, writeInt64 } from '../../../protocol/index.ts'
import { TaskClock } from '../order/task-clock.ts'
import type { Header } from '../records.ts'
import type { Serde, Serializer } from '../serdes/serde.ts'
import { serdes } from '../serdes/serdes.ts'
import { StreamsError } from '../streams-error.ts'
import type { StoreDescription } from '../topology-description.ts'
import { type Change, Entry } from './entry.ts'
import { type EntryIndex, KeyIndex, lowerBound, TimeIndex } from './entry-index.ts'

/** Estimates of the heap that an entry needs beside its bytes. */
const KEYED_OVERHEAD_BYTES = 170
const TIMED_OVERHEAD_BYTES = 220
/** How many values a store keeps decoded for lookups. */
const MAX_DECODED_VALUES = 10_000
const TIME_HEADER = { key: 'loupe.time', version: 1, sizeBytes: 9 }
const NON_ASCII = /[\u0080-\uffff]/

/** Declares a store. A `buffer` holds what a join needs for a while, until its operator deletes it. */
export interface StoreSpec extends StoreDescription {
  readonly key: Serde<unknown>
  readonly value: Serde<unknown>
  readonly windowSizeMs: number
  /** True if no row outlives its timestamp by more than the retention time. */
  readonly expiresByTimestamp?: boolean
  /** True if the operator's stream time can be above the timestamps of all rows, so that the changelog must carry it. */
  readonly logsTime?: boolean
}

/** A record of a changelog or a checkpoint. */
export interface ChangelogRecord {
  readonly key: Buffer
  readonly value: Buffer | null
  readonly timestampMs: number
  readonly headers?: readonly Header[]
}

/** A store with the partition of its task. */
export interface StorePartition {
  readonly store: StateStore
  readonly partition: number
}

/** Returns the serialized key as a Latin-1 string, or null for a null key. */
export function toId(serde: Serializer<unknown>, key: unknown): string | null {
  if (key === null || key === undefined) return null
  if (serde === serdes.string && typeof key === 'string' && !NON_ASCII.test(key)) return key
  return serde.serialize(key)?.toString('latin1') ?? null
}

/** Reads a key or value from a Latin-1 string. */
export function fromLatin1(serde: Serde<unknown>, bytes: string): unknown {
  return serde.deserialize(Buffer.from(bytes, 'latin1')) ?? null
}

/** The entries of one store in one task. */
export class StateStore {
  readonly spec: StoreSpec
  readonly index: EntryIndex
  /** The counts include changes that are serialized but not committed. */
  rowCount = 0
  sizeBytes = 0
  /** The highest timestamp that was ever written. Operators restore their stream time from it. */
  maxTimestampMs = -1
  /** That of the store's task. */
  clock: TaskClock
  /** Called by `commit` before it removes the expired entries. */
  onCommit: (() => void) | null = null
  /** The largest key and value that fit into a record of the changelog. */
  maxRowBytes = Number.POSITIVE_INFINITY
  /** A record at the very end of the grace period needs the rows that expired this long ago. Kafka Streams misses them. */
  edgeMs = 1
  #maxTimeMs = -1
  #committed = { maxTimeMs: -1, maxTimestampMs: -1 }
  #sequence = 0
  #changes: Change[] = []
  #decodedEntries: Entry[] = []
  readonly #retentionMs: number
  readonly #suffixBytes: number

  constructor(spec: StoreSpec, clock = new TaskClock()) {
    this.clock = clock
    this.spec = spec
    this.index =
      spec.kind === 'key-value' ? new KeyIndex() : new TimeIndex({ expires: spec.retentionMs !== null })
    this.#retentionMs = spec.retentionMs ?? Number.POSITIVE_INFINITY
    this.#suffixBytes = spec.kind === 'key-value' ? 0 : spec.kind === 'session' ? 16 : 12
  }

  /** The changes since the last commit. */
  get changes(): readonly Change[] {
    return this.#changes
  }

  /** For the current record, entries before this time have expired. */
  get minLiveTimeMs(): number {
    return Math.min(this.#maxTimeMs, this.clock.recordLimitMs) - this.#retentionMs + 1
  }

  /** For queries, entries before this time had expired at the last commit. */
  get minCommittedTimeMs(): number {
    return Math.min(this.#committed.maxTimeMs, this.clock.limitMs) - this.#retentionMs + 1
  }

  /** No record can need the entries before this time. */
  get minKeptTimeMs(): number {
    return Math.min(this.minCommittedTimeMs, this.clock.expiryMs - this.#retentionMs + 1)
  }

  /** Returns the entry unless it is deleted or expired. */
  find(id: string, timeMs = 0, suffix = 0): Entry | null {
    const entry = this.index.find(id, timeMs, suffix)
    return entry === undefined || entry.value === null || timeMs < this.minLiveTimeMs ? null : entry
  }

  /** Returns the live entries of a key between two times, both inclusive. */
  range(id: string, fromMs: number, toMs: number): Entry[] {
    const entries = this.index.series(id)
    const found: Entry[] = []
    for (
      let index = lowerBound(entries, Math.max(fromMs, this.minLiveTimeMs - this.edgeMs));
      index < entries.length;
      index += 1
    ) {
      const entry = entries[index]
      if (entry === undefined || entry.timeMs > toMs) break
      if (entry.value !== null) found.push(entry)
    }
    return found
  }

  /** Returns all entries that are not deleted. */
  *entries(): Generator<Entry> {
    for (const id of this.index.ids())
      for (const entry of this.index.series(id)) if (entry.value !== null) yield entry
  }

  /** Returns the entry, or a deleted one that `set` can fill. */
  locate(id: string, timeMs = 0, suffix = 0): Entry {
    return this.index.find(id, timeMs, suffix) ?? new Entry(id, timeMs, suffix)
  }

  /** Returns a new entry after all others of this key and time. */
  locateDuplicate(id: string, timeMs: number): Entry {
    this.#sequence = (this.#sequence + 1) & 0x7fff_ffff
    return new Entry(id, timeMs, this.#sequence)
  }

  /** Returns the value for reading. Later calls can return the same object. */
  read(entry: Entry): unknown {
    if (entry.value !== undefined) return entry.value
    const value = this.decode(entry.bytes)
    if (value === null) return null
    if (this.#decodedEntries.length >= MAX_DECODED_VALUES) this.#forgetDecodedValues()
    this.#decodedEntries.push(entry)
    entry.value = value
    return value
  }

  /** Returns the value for a caller that may change it and then sets it. */
  readForUpdate(entry: Entry): unknown {
    return entry.change?.isCached ? entry.value : this.decode(entry.bytes)
  }

  /** Returns a value that shares nothing with the entry. */
  readCopy(entry: Entry): unknown {
    const buffer = entry.change?.isCached ? this.encode(entry.value) : null
    return buffer === null ? this.decode(entry.bytes) : this.spec.value.deserialize(buffer)
  }

  decode(bytes: string | null): unknown {
    return bytes === null ? null : fromLatin1(this.spec.value, bytes)
  }

  encode(value: unknown): Buffer | null {
    return value === null || value === undefined ? null : this.spec.value.serialize(value)
  }

  /** Like `encode`, for a value that is to be stored. @throws StreamsError if the changelog would refuse it. */
  encodeRow({ id }: Entry, value: unknown): Buffer | null {
    const buffer = this.encode(value)
    const sizeBytes = id.length + (buffer?.length ?? 0)
    if (sizeBytes <= this.maxRowBytes) return buffer
    throw new StreamsError(
      'invalid-value',
      `The row needs ${sizeBytes} bytes, but max.message.bytes of the changelog of ${this.spec.name} allows ${this.maxRowBytes}`,
    )
  }

  /** Stores a serialized value. Null deletes the row. */
  set(entry: Entry, buffer: Buffer | null, timestampMs: number): void {
    const change = this.#track(entry, timestampMs)
    change.buffer = buffer
    change.isCached = false
    this.#setBytes(entry, buffer?.toString('latin1') ?? null)
    if (buffer === null) this.#discardIfNew(change)
  }

  /** Stores a value without serializing it. The caller must `set` it before the commit if the change stays cached. */
  setCached(entry: Entry, value: unknown, timestampMs: number): Change {
    const change = this.#track(entry, timestampMs)
    change.isCached = true
    entry.value = value ?? null
    if (entry.value === null && entry.bytes === null) this.#discardIfNew(change)
    return change
  }

  /** Returns the changelog records for the changes since the last commit. */
  changelog(partition: number): (ChangelogRecord & { readonly partition: number })[] {
    const records = []
    for (const change of this.#changes) {
      const { entry, buffer } = change
      assert(change.isCached === false, 'the cache is flushed before a commit')
      if (entry.change === change)
        records.push({
          key: this.changelogKey(entry),
          value: buffer,
          timestampMs: entry.timestampMs,
          partition,
        })
    }
    const last = this.spec.logsTime ? this.#changes.at(-1)?.entry : undefined
    if (last === undefined) return records
    const value = Buffer.alloc(TIME_HEADER.sizeBytes, TIME_HEADER.version)
    value.writeDoubleBE(this.maxTimestampMs, 1)
    const carrier = records.pop() ?? {
      key: this.changelogKey(last),
      value: null,
      timestampMs: last.timestampMs,
      partition,
    }
    return [...records, { ...carrier, headers: [{ key: TIME_HEADER.key, value }] }]
  }

  /** Returns the key in Java's changelog format. */
  changelogKey({ id, timeMs, suffix }: Entry): Buffer {
    const key = Buffer.allocUnsafe(id.length + this.#suffixBytes)
    key.write(id, 'latin1')
    if (this.#suffixBytes === 0) return key
    writeInt64(key, id.length, timeMs)
    if (this.spec.kind === 'session') writeInt64(key, id.length + 8, suffix)
    else key.writeInt32BE(suffix, id.length + 8)
    return key
  }

  /** Applies a committed record. Call `commit` after each batch, to remove what has expired. */
  restore({ key, value, timestampMs, headers }: ChangelogRecord): void {
    assert(this.#changes.length === 0, 'a store is restored only without uncommitted changes')
    const time = headers?.find((header) => header.key === TIME_HEADER.key)?.value
    if (time?.[0] === TIME_HEADER.version)
      this.maxTimestampMs = Math.max(this.maxTimestampMs, time.readDoubleBE(1))
    const idLength = key.length - this.#suffixBytes
    const id = key.toString('latin1', 0, idLength)
    let timeMs = 0
    let suffix = 0
    if (this.#suffixBytes > 0) {
      timeMs = readClampedInt64(key, idLength)
      suffix =
        this.spec.kind === 'session' ? readClampedInt64(key, idLength + 8) : key.readInt32BE(idLength + 8)
      if (this.spec.kind !== 'session') this.#sequence = Math.max(this.#sequence, suffix)
    }
    const entry = this.locate(id, timeMs, suffix)
    if (entry.bytes === null && value !== null) this.index.add(entry)
    if (entry.bytes !== null && value === null) this.index.remove(entry)
    this.#setBytes(entry, value?.toString('latin1') ?? null)
    this.#setTimestamp(entry, timestampMs)
  }

  commit(): void {
    for (const change of this.#changes) if (change.entry.change === change) this.#settle(change.entry)
    this.#changes = []
    this.#committed = { maxTimeMs: this.#maxTimeMs, maxTimestampMs: this.maxTimestampMs }
    this.onCommit?.()
    if (this.spec.retentionMs === null) return
    // A session that has just become invisible is not closed yet, so it stays for one more millisecond.
    this.index.expire(this.minKeptTimeMs - 1, (entry) => this.#setBytes(entry, null))
  }

  rollBack(): void {
    for (const change of this.#changes) {
      if (change.entry.change !== change) continue
      this.#setBytes(change.entry, change.committedBytes)
      change.entry.timestampMs = change.committedTimestampMs
      this.#settle(change.entry)
    }
    this.#changes = []
    this.#maxTimeMs = this.#committed.maxTimeMs
    this.maxTimestampMs = this.#committed.maxTimestampMs
  }

  #track(entry: Entry, timestampMs: number): Change {
    if (entry.change === null) {
      if (entry.bytes === null) this.index.add(entry)
      entry.change = {
        entry,
        committedBytes: entry.bytes,
        committedTimestampMs: entry.timestampMs,
        buffer: null,
        isCached: false,
        key: null,
        input: null,
        sequence: 0,
      }
      this.#changes.push(entry.change)
    }
    this.#setTimestamp(entry, timestampMs)
    return entry.change
  }

  #setTimestamp(entry: Entry, timestampMs: number): void {
    entry.timestampMs = timestampMs
    if (entry.timeMs > this.#maxTimeMs) this.#maxTimeMs = entry.timeMs
    if (timestampMs > this.maxTimestampMs) this.maxTimestampMs = timestampMs
  }

  /** A row that was created and deleted between two commits leaves no trace. */
  #discardIfNew(change: Change): void {
    if (change.committedBytes !== null) return
    change.isCached = false
    this.#settle(change.entry)
  }

  #settle(entry: Entry): void {
    entry.change = null
    if (entry.bytes === null) this.index.remove(entry)
  }

  #setBytes(entry: Entry, bytes: string | null): void {
    const fixedBytes =
      entry.id.length + (this.#suffixBytes === 0 ? KEYED_OVERHEAD_BYTES : TIMED_OVERHEAD_BYTES)
    if (entry.bytes !== null) {
      this.rowCount -= 1
      this.sizeBytes -= fixedBytes + entry.bytes.length
    }
    if (bytes !== null) {
      this.rowCount += 1
      this.sizeBytes += fixedBytes + bytes.length
    }
    entry.bytes = bytes
    entry.value = bytes === null ? null : undefined
  }

  #forgetDecodedValues(): void {
    for (const entry of this.#decodedEntries)
      if (entry.bytes !== null && !entry.change?.isCached) entry.value = undefined
    this.#decodedEntries = []
  }
}
