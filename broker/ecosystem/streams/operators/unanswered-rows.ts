/** The left rows of a join on a foreign key that were replaced before their answers came. */
import type { Entry } from '../state/entry.ts'
import type { StateStore } from '../state/state-store.ts'

/** The rows of one task. Beyond it, the oldest are forgotten. */
export const MAX_UNANSWERED_ROWS = 100_000

/** A left value with its hash. Both are null for a deleted row. */
type Version = readonly [hash: string | null, value: unknown]

interface AnswerPlace {
  readonly hash: string | null
  readonly timestampMs: number
  /** True if the key has no row now. */
  readonly isDeleted: boolean
}

/** An entry's timestamp is that of the update which replaced its row. */
export class UnansweredRows {
  hasOverflowed = false
  readonly #store: StateStore
  /** By age. */
  readonly #entries: Set<Entry>

  constructor(store: StateStore) {
    this.#store = store
    this.#entries = new Set([...store.entries()].sort((left, right) => left.suffix - right.suffix))
  }

  add(id: string, version: Version, untilMs: number): void {
    const store = this.#store
    // A deletion can be unanswered only if the row before it is.
    if (version[0] === null && store.index.series(id).length === 0) return
    const entry = store.locateDuplicate(id, 0)
    store.set(entry, store.encodeRow(entry, version), untilMs)
    this.#entries.add(entry)
    if (this.#entries.size <= MAX_UNANSWERED_ROWS) return
    this.hasOverflowed = true
    this.#remove([...this.#entries.values().take(MAX_UNANSWERED_ROWS / 10)])
  }

  /** Returns the row that an answer belongs to, and forgets those before it, so that no older answer can follow. */
  take(id: string, { hash, timestampMs, isDeleted }: AnswerPlace): Version | undefined {
    const entries = this.#store.index.series(id)
    if (hash === null && isDeleted && timestampMs >= (entries.at(-1)?.timestampMs ?? -1)) return undefined
    for (const [index, entry] of entries.entries()) {
      // Only `add` writes the store.
      const version = this.#store.read(entry) as Version | null
      // All deletions have the same hash, so their times tell them apart.
      if (version?.[0] !== hash || (hash === null && timestampMs > entry.timestampMs)) continue
      this.#remove(entries.slice(0, index))
      return version
    }
    return undefined
  }

  has(id: string): boolean {
    return this.#store.index.series(id).some(({ bytes }) => bytes !== null)
  }

  /** Call it when the current row is answered. */
  clear(id: string): void {
    this.#remove([...this.#store.index.series(id)])
  }

  #remove(entries: readonly Entry[]): void {
    for (const entry of entries)
      if (this.#entries.delete(entry)) this.#store.set(entry, null, entry.timestampMs)
  }
}
