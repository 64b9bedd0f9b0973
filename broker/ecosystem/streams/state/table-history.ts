/**
 * The older rows of a table that is looked up. An entry says: before this time, the key had that row. Its value is a
 * version byte, the row's timestamp as a double (-1 if the key had no row), and the row.
 */

import { createMinHeap } from '../../../base/index.ts'
import type { Entry } from './entry.ts'
import { isEarlier } from './entry.ts'
import { lowerBound } from './entry-index.ts'
import type { StateStore } from './state-store.ts'

/** A task reads this many updates ahead of the records that look them up, and keeps as many behind them. */
export const HISTORY_ROWS = 10_000
/** A task remembers the last lookup of between this many keys and twice as many. */
const LOOKUP_KEYS = 25_000
const VERSION = 1
const HEADER_BYTES = 9

/** The history of one task. */
export class TableHistory {
  /** Before this time, updates may be missing. */
  completeFromMs = -1
  /** Called when a key without a row gets one, by the joins whose records wait for that. */
  readonly newRowListeners: ((
    id: string,
    row: { readonly key: unknown; readonly value: unknown },
  ) => void)[] = []
  readonly #table: StateStore
  readonly #store: StateStore
  readonly #ahead = createMinHeap<Entry>(isEarlier)
  readonly #behind = createMinHeap<Entry>(isEarlier)
  #lookups = new Map<string, number>()
  #olderLookups = new Map<string, number>()
  /** The latest time of a lookup that is no longer remembered. */
  #forgottenMs = -1

  constructor(table: StateStore, store: StateStore) {
    this.#table = table
    this.#store = store
    for (const entry of store.entries()) this.#enqueue(entry)
    this.completeFromMs = this.#behind.peek()?.timeMs ?? -1
  }

  /** A further update may be read once the lookups have reached this time. */
  get roomFromMs(): number {
    return this.#ahead.length < HISTORY_ROWS ? -1 : (this.#ahead.peek()?.timeMs ?? -1)
  }

  /** True if an earlier row of this key is known. */
  has(id: string): boolean {
    return this.#store.index.series(id).length > 0
  }

  /** Keeps a row that is about to be replaced. An update hides all earlier ones of its key that have a later time. */
  add(row: Entry, untilMs: number): void {
    const store = this.#store
    const hidden = store.range(row.id, untilMs, Number.POSITIVE_INFINITY)
    const [first] = hidden
    const bytes = first === undefined ? this.#encode(row) : Buffer.from(first.bytes ?? '', 'latin1')
    for (const entry of hidden) if (entry.timeMs > untilMs) store.set(entry, null, entry.timestampMs)
    if (first?.timeMs === untilMs) return
    const entry = store.locate(row.id, untilMs)
    store.set(entry, bytes, untilMs)
    this.#enqueue(entry)
  }

  /** Returns the row that a later update has replaced, null if the key had none, or undefined if no later update is known. */
  find(
    id: string,
    atMs: number,
  ): { readonly value: unknown; readonly timestampMs: number } | null | undefined {
    const entries = this.#store.index.series(id)
    for (let index = lowerBound(entries, atMs + 1); index < entries.length; index += 1) {
      const bytes = entries[index]?.bytes ?? null
      if (bytes === null) continue
      const timestampMs = Buffer.from(bytes.slice(1, HEADER_BYTES), 'latin1').readDoubleBE()
      return timestampMs < 0 ? null : { value: this.#table.decode(bytes.slice(HEADER_BYTES)), timestampMs }
    }
    return undefined
  }

  /** Returns the first row of a key that is dated after a time, unless that is its current one. */
  findNext(
    id: string,
    afterMs: number,
  ): { readonly value: unknown; readonly timestampMs: number } | undefined {
    for (const { timeMs } of this.#store.range(id, afterMs + 1, Number.POSITIVE_INFINITY)) {
      const row = this.find(id, timeMs)
      if (row !== null) return row
    }
    return undefined
  }

  noteLookup(id: string, atMs: number): void {
    if (atMs > (this.#lookups.get(id) ?? -1)) this.#lookups.set(id, atMs)
    if (this.#lookups.size < LOOKUP_KEYS) return
    for (const timeMs of this.#olderLookups.values()) this.#forgottenMs = Math.max(this.#forgottenMs, timeMs)
    this.#olderLookups = this.#lookups
    this.#lookups = new Map()
  }

  /** True if an update of this time comes too late for a lookup of this run, or may do so. */
  wasLookedUp(id: string, fromMs: number): boolean {
    return (
      fromMs <= Math.max(this.#forgottenMs, this.#lookups.get(id) ?? -1, this.#olderLookups.get(id) ?? -1)
    )
  }

  #encode(row: Entry): Buffer {
    const bytes = row.change?.isCached ? this.#encodeCached(row) : row.bytes
    const buffer = Buffer.allocUnsafe(HEADER_BYTES + (bytes?.length ?? 0))
    buffer.writeDoubleBE(bytes === null ? -1 : row.timestampMs, buffer.writeUInt8(VERSION))
    buffer.write(bytes ?? '', HEADER_BYTES, 'latin1')
    return buffer
  }

  #encodeCached(row: Entry): string | null {
    try {
      return this.#table.encodeRow(row, row.value)?.toString('latin1') ?? null
    } catch {
      return row.bytes // the table would have refused that row too
    }
  }

  #enqueue(entry: Entry): void {
    this.#ahead.push(entry)
    const passed = this.#ahead.length > HISTORY_ROWS ? this.#ahead.pop() : undefined
    if (passed !== undefined) this.#behind.push(passed)
    const oldest = this.#behind.length > HISTORY_ROWS ? this.#behind.pop() : undefined
    if (oldest === undefined || oldest.bytes === null) return
    this.completeFromMs = Math.max(this.completeFromMs, oldest.timeMs)
    this.#store.set(oldest, null, oldest.timestampMs)
  }
}
