import { type Clock, KIB, SECOND_MS } from '../../../base/index.ts'

/** Objects that were not used for this long are dropped. */
const IDLE_MS = 30 * SECOND_MS
/** Readers receive the error of a failed load for this long, before the load is repeated. */
const FAILURE_MS = SECOND_MS
/** Further loads wait for their turn. */
const MAX_RUNNING_LOADS = 16
/** Counted for each entry, so that the size limit also limits their number. */
const ENTRY_OVERHEAD_BYTES = 4 * KIB

/** An object that is loading, loaded or has failed to load. */
export interface CacheEntry<Value> {
  /** Resolves when the load has ended. Never rejects. */
  readonly settled: Promise<void>
  /** Null while loading. Otherwise, returns the value or throws the error of the load. */
  result: (() => Value) | null
  sizeBytes: number
  expiresAtMs: number
  hasFailed: boolean
}

/** The most recently used remote objects. Readers of the same object share one load. */
export class ObjectCache<Value> {
  readonly #clock: Clock
  readonly #maxBytes: number
  readonly #entries = new Map<string, CacheEntry<Value>>()
  /** At most one for each partition in a waiting request. */
  readonly #waitingLoads: (() => void)[] = []
  #loadCount = 0

  constructor(clock: Clock, maxBytes: number) {
    this.#clock = clock
    this.#maxBytes = maxBytes
  }

  /** True if another load would have to wait. */
  get isBusy(): boolean {
    return this.#loadCount >= MAX_RUNNING_LOADS
  }

  has(key: string): boolean {
    return this.#entries.has(key)
  }

  /** Returns the entry of `key`, and starts `load` if there is none. */
  get(key: string, load: () => Promise<{ value: Value; sizeBytes: number }>): CacheEntry<Value> {
    const nowMs = this.#clock.monotonicMs()
    const known = this.#entries.get(key)
    if (known?.hasFailed && known.expiresAtMs > nowMs) return known
    const entry = known === undefined || known.hasFailed ? this.#start(load) : known
    entry.expiresAtMs = nowMs + IDLE_MS
    this.#entries.delete(key)
    this.#entries.set(key, entry)
    return entry
  }

  /** Drops the expired entries, and the least recently used ones above the size limit. Returns how many remain. */
  evict(): number {
    const nowMs = this.#clock.monotonicMs()
    let keptBytes = 0
    for (const [key, entry] of [...this.#entries].reverse()) {
      if (entry.result === null) continue
      if (entry.expiresAtMs <= nowMs || keptBytes >= this.#maxBytes) this.#entries.delete(key)
      else keptBytes += entry.sizeBytes + ENTRY_OVERHEAD_BYTES
    }
    return this.#entries.size
  }

  #start(load: () => Promise<{ value: Value; sizeBytes: number }>): CacheEntry<Value> {
    const turn = this.isBusy
      ? new Promise<void>((resolve) => this.#waitingLoads.push(resolve))
      : Promise.resolve()
    this.#loadCount += 1
    const finish = (outcome: Partial<CacheEntry<Value>>) => {
      this.evict() // first, so that the waiting reader finds this entry
      Object.assign(entry, outcome)
      this.#loadCount -= 1
      this.#waitingLoads.shift()?.()
    }
    const settled = turn.then(load).then(
      ({ value, sizeBytes }) => finish({ result: () => value, sizeBytes }),
      (error: unknown) => {
        const result = () => {
          throw error
        }
        finish({ result, hasFailed: true, expiresAtMs: this.#clock.monotonicMs() + FAILURE_MS })
      },
    )
    const entry: CacheEntry<Value> = { settled, result: null, sizeBytes: 0, expiresAtMs: 0, hasFailed: false }
    return entry
  }
}
