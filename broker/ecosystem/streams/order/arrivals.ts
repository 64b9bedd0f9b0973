import { NEVER } from './bounds.ts'
import { addToHistory } from './history.ts'

/** Event time that runs this much faster than the clock is history. The margin allows for a producer's batching. */
const REPLAY_SPEED = 2
const REPLAY_MARGIN_MS = 1_000
const MAX_SAMPLE_AGE_MS = 5_000
/** A partition with a snapshot is being loaded while it grows by at least this many records in a step, and at this rate. */
const LOAD_RECORDS = 50
const LOAD_RECORDS_PER_MS = 0.2
/** The longest pause between two batches of a snapshot. */
const LOAD_PAUSE_MS = 2_000

/** When the records of one partition were first seen. All times are monotonic. */
export class Arrivals {
  readonly #maxIdleMs: number
  readonly #ends: { readonly offset: number; readonly atMs: number }[] = []
  #sample = { orderMs: NEVER, atMs: 0 }
  #jumpedAtMs = NEVER
  #isGivenUp = false

  /** Null if the partition has no snapshot, or if its load is over. */
  #load: { readonly offset: number; readonly atMs: number; readonly grewAtMs: number } | 'unseen' | null

  constructor(maxIdleMs: number, hasSnapshot = false) {
    this.#maxIdleMs = maxIdleMs
    this.#load = hasSnapshot ? 'unseen' : null
  }

  noteEnd(offset: number, atMs: number): void {
    if (this.#load !== null) this.#noteLoad(offset, atMs)
    if (offset > (this.#ends.at(-1)?.offset ?? 0)) addToHistory(this.#ends, { offset, atMs }, this.#maxIdleMs)
  }

  /** Returns when a record has waited long enough for the partitions that are caught up. */
  dueAtMs(offset: number): number {
    for (const end of this.#ends) if (offset < end.offset) return end.atMs + this.#maxIdleMs
    return Number.POSITIVE_INFINITY
  }

  /** True while a producer fills the partition with history. More is about to come, even if all of it was read. */
  isReplaying(orderMs: number, atMs: number): boolean {
    const elapsedMs = atMs - this.#sample.atMs
    const hasJumped = orderMs - this.#sample.orderMs > REPLAY_SPEED * elapsedMs + REPLAY_MARGIN_MS
    if (hasJumped) this.#jumpedAtMs = atMs
    if (hasJumped || elapsedMs > MAX_SAMPLE_AGE_MS) this.#sample = { orderMs, atMs }
    const isFilling = this.#isFilling(atMs)
    this.#isGivenUp &&= isFilling
    return isFilling && !this.#isGivenUp
  }

  /** Treats the partition like any other until its producer rests. Returns false if it is not being filled. */
  giveUp(atMs: number): boolean {
    this.#isGivenUp = this.#isFilling(atMs)
    return this.#isGivenUp
  }

  #noteLoad(offset: number, atMs: number): void {
    const load = this.#load
    if (load === null || load === 'unseen') {
      this.#load = { offset, atMs, grewAtMs: NEVER }
      return
    }
    const count = offset - load.offset
    const elapsedMs = atMs - load.atMs
    if (count >= Math.max(LOAD_RECORDS, elapsedMs * LOAD_RECORDS_PER_MS))
      this.#load = { offset, atMs, grewAtMs: atMs }
    else if (elapsedMs > LOAD_PAUSE_MS) this.#load = offset === 0 ? 'unseen' : null
  }

  #isFilling(atMs: number): boolean {
    if (this.#load !== null && this.#load !== 'unseen' && atMs < this.#load.grewAtMs + LOAD_PAUSE_MS)
      return true
    return atMs < Math.min(this.#jumpedAtMs, this.#ends.at(-1)?.atMs ?? NEVER) + this.#maxIdleMs
  }
}
