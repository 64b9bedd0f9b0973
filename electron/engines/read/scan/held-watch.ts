/** Finds out, while a scan reads, whether open transactions hold back some of its records. */

import { partitionKey } from '#broker/base'
import type { PartitionReader } from '#broker/client'
import type { Caveat } from '#contract/caveat'
import { checkHeldRanges, describeHeldRanges, type HeldContext, type HeldRange } from '../held-records.ts'

/** A live tail learns of the end of a transaction up to a second late, with its next fetch. */
const TAIL_WAIT_MS = 2_500
/** How often a live tail renews the caveat while a transaction stays open. */
const RENEW_INTERVAL_MS = 10_000

export class HeldWatch {
  caveats: readonly Caveat[] = []
  readonly #context: HeldContext
  #check: Promise<void> = Promise.resolve()
  #failure: { readonly error: unknown } | null = null
  /** What a live tail saw held back when it began to wait. */
  #watchedRanges: readonly HeldRange[] = []
  #nextCheckAtMs = 0

  constructor(context: HeldContext) {
    this.#context = context
  }

  /** Checks the held ranges of a plan. */
  start(ranges: readonly HeldRange[]): void {
    this.#keep(checkHeldRanges(ranges, this.#context))
  }

  async whenChecked(): Promise<void> {
    await this.#check
    if (this.#failure !== null) throw this.#failure.error
  }

  /** Follows a live tail. Its fetch responses show what is held back, so a short transaction costs no request. */
  follow(readers: readonly PartitionReader[]): void {
    if (this.#failure !== null) throw this.#failure.error
    const nowMs = this.#context.clock.monotonicMs()
    const ranges = readers
      .map(({ topic, partition, readableEndOffset, highWatermark }) => ({
        topic,
        partition,
        from: readableEndOffset ?? 0,
        to: highWatermark ?? 0,
      }))
      .filter(({ from, to }) => from < to)
    const watchedEnds = new Map(this.#watchedRanges.map((range) => [partitionKey(range), range.to]))
    if (ranges.every((range) => range.from >= (watchedEnds.get(partitionKey(range)) ?? 0))) {
      this.caveats = []
      this.#watchedRanges = ranges
      this.#nextCheckAtMs = nowMs + TAIL_WAIT_MS
    } else if (nowMs >= this.#nextCheckAtMs) {
      this.#nextCheckAtMs = nowMs + RENEW_INTERVAL_MS
      this.#keep(describeHeldRanges(ranges, this.#context))
    }
  }

  #keep(result: Promise<Caveat[]>): void {
    const watchedRanges = this.#watchedRanges
    this.#check = result.then(
      (caveats) => {
        if (watchedRanges === this.#watchedRanges) this.caveats = caveats
      },
      (error: unknown) => {
        this.#failure = { error } // `whenChecked` and `follow` throw it
      },
    )
  }
}
