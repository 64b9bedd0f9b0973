import { KIB, MIB } from '#broker/base'

const MIN_BYTES = 64 * KIB
const MAX_BYTES = 2 * MIB
const SLOW_CALL_MS = 500
/** A quota allows a burst of about ten seconds. This share of it still arrives well within the delivery timeout. */
const BURST_SHARE = 1 / 2

/** Decides how much one call of a feed may send. Large calls are faster, but time out on a slow link. */
export class FeedWindow {
  #burstBytes = 0

  get maxBytes(): number {
    return Math.min(MAX_BYTES, Math.max(MIN_BYTES, this.#burstBytes * BURST_SHARE))
  }

  /** A call that was not full shows that the input is the limit, and says nothing about the link. */
  addCall({ sizeBytes, elapsedMs }: Readonly<Record<'sizeBytes' | 'elapsedMs', number>>): void {
    if (elapsedMs > SLOW_CALL_MS) this.#burstBytes = 0
    else if (sizeBytes >= this.maxBytes) this.#burstBytes += sizeBytes
  }
}
