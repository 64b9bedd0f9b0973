/** The two ways to find the entries of a store: by key, and by key and time. */

import { createMinHeap, type MinHeap } from '../../../base/index.ts'
import type { Entry } from './entry.ts'

/** Finds entries. */
export interface EntryIndex {
  find(id: string, timeMs: number, suffix: number): Entry | undefined
  /** Returns the entries of a key, ordered by time and suffix. */
  series(id: string): readonly Entry[]
  ids(): Iterable<string>
  add(entry: Entry): void
  remove(entry: Entry): void
  /** Removes entries before a time. An entry that arrived out of order can stay a little longer. */
  expire(beforeMs: number, onRemoved: (entry: Entry) => void): void
}

const NO_ENTRIES: readonly Entry[] = []

/** One entry per key. */
export class KeyIndex implements EntryIndex {
  readonly #entries = new Map<string, Entry>()

  find(id: string): Entry | undefined {
    return this.#entries.get(id)
  }

  series(id: string): readonly Entry[] {
    const entry = this.#entries.get(id)
    return entry === undefined ? NO_ENTRIES : [entry]
  }

  ids(): Iterable<string> {
    return this.#entries.keys()
  }

  add(entry: Entry): void {
    this.#entries.set(entry.id, entry)
  }

  remove(entry: Entry): void {
    this.#entries.delete(entry.id)
  }

  expire(): void {
    // Entries without a time never expire.
  }
}

interface Series {
  readonly id: string
  readonly entries: Entry[]
  /** The time of the first entry when the series was queued for expiry. */
  dueMs: number
}

/** A sorted array of entries per key. */
export class TimeIndex implements EntryIndex {
  readonly #seriesById = new Map<string, Series>()
  readonly #expiryQueue: MinHeap<Series> | null

  constructor({ expires }: { readonly expires: boolean }) {
    this.#expiryQueue = expires ? createMinHeap((left, right) => left.dueMs < right.dueMs) : null
  }

  find(id: string, timeMs: number, suffix: number): Entry | undefined {
    const entries = this.series(id)
    const entry = entries[lowerBound(entries, timeMs, suffix)]
    return entry?.timeMs === timeMs && entry.suffix === suffix ? entry : undefined
  }

  series(id: string): readonly Entry[] {
    return this.#seriesById.get(id)?.entries ?? NO_ENTRIES
  }

  ids(): Iterable<string> {
    return this.#seriesById.keys()
  }

  add(entry: Entry): void {
    const entries = this.#seriesById.get(entry.id)?.entries
    if (entries === undefined) {
      const series = { id: entry.id, entries: [entry], dueMs: entry.timeMs }
      this.#seriesById.set(entry.id, series)
      this.#expiryQueue?.push(series)
      return
    }
    const index = lowerBound(entries, entry.timeMs, entry.suffix)
    if (index === entries.length) entries.push(entry)
    else entries.splice(index, 0, entry)
  }

  remove(entry: Entry): void {
    const entries = this.#seriesById.get(entry.id)?.entries ?? []
    const index = lowerBound(entries, entry.timeMs, entry.suffix)
    if (entries[index] !== entry) return
    if (index === entries.length - 1) entries.pop()
    else entries.splice(index, 1)
    if (entries.length === 0 && this.#expiryQueue === null) this.#seriesById.delete(entry.id)
  }

  expire(beforeMs: number, onRemoved: (entry: Entry) => void): void {
    const queue = this.#expiryQueue
    if (queue === null) return
    for (let series = queue.peek(); series !== undefined && series.dueMs < beforeMs; series = queue.peek()) {
      queue.pop()
      for (const entry of series.entries.splice(0, lowerBound(series.entries, beforeMs))) onRemoved(entry)
      const [first] = series.entries
      if (first === undefined) this.#seriesById.delete(series.id)
      else {
        series.dueMs = first.timeMs
        queue.push(series)
      }
    }
  }
}

/** Returns the index of the first entry that is not before the time and the suffix. */
export function lowerBound(
  entries: readonly Entry[],
  timeMs: number,
  suffix = Number.NEGATIVE_INFINITY,
): number {
  let low = 0
  let high = entries.length
  while (low < high) {
    const middle = (low + high) >>> 1
    const entry = entries[middle]
    if (entry !== undefined && (entry.timeMs < timeMs || (entry.timeMs === timeMs && entry.suffix < suffix)))
      low = middle + 1
    else high = middle
  }
  return low
}
