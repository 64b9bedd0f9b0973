/** The left rows of a join on a foreign key that were replaced before their answers came. */
import type { Entry } from '../state/entry.ts'
import type { StateStore } from '../state/state-store.ts'

/** The rows of one task. Beyond it, the oldest are forgotten. */
export const MAX_UNANSWERED_ROWS = 100_000

/** A left value with its hash. A deleted row has no value, and the time of its deletion for a hash. */
type Version = readonly [hash: string, value: unknown]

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

  /** `hash` and `value` are null if the key had no row. */
  add(id: string, [hash, value]: readonly [string | null, unknown], untilMs: number): void {
    const store = this.#store
    const replacedAtMs = this.replacedAtMs(id)
    // A deletion can be unanswered only if the row before it is.
    if (hash === null && replacedAtMs < 0) return
    const entry = store.locateDuplicate(id, 0)
    store.set(entry, store.encodeRow(entry, [hash ?? `@${replacedAtMs}`, value] satisfies Version), untilMs)
    this.#entries.add(entry)
    if (this.#entries.size <= MAX_UNANSWERED_ROWS) return
    this.hasOverflowed = true
    this.#remove([...this.#entries].slice(0, MAX_UNANSWERED_ROWS / 10))
  }

  /** Returns the row that an answer belongs to, and forgets those before it, so that no older answer can follow. */
  take(id: string, hash: string | null, timestampMs: number): Version | undefined {
    const entries = this.#store.index.series(id)
    const wanted = hash ?? `@${timestampMs}`
    for (const [index, entry] of entries.entries()) {
      // Only `add` writes the store.
      const version = this.#store.read(entry) as Version | null
      if (version?.[0] !== wanted) continue
      this.#remove(entries.slice(0, index))
      return version
    }
    return undefined
  }

  /** Returns the time of the key's last update, or -1 if that is answered. */
  replacedAtMs(id: string): number {
    return this.#store.index.series(id).findLast(({ bytes }) => bytes !== null)?.timestampMs ?? -1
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
