import { KIB, MIB } from '#broker/base/units'

const MIN_CHARACTERS = 64 * KIB
const MAX_CHARACTERS = 2 * MIB
const SLOW_CALL_MS = 500
/** A quota allows a burst of about ten seconds. This share of it still arrives well within the delivery timeout. */
const BURST_SHARE = 1 / 4

/** Decides how much text one call of a feed may send. Large calls are faster, but time out on a slow link. */
export class FeedWindow {
  #burstCharacters = 0

  get maxCharacters(): number {
    return Math.min(MAX_CHARACTERS, Math.max(MIN_CHARACTERS, this.#burstCharacters * BURST_SHARE))
  }

  /** A call that was not full shows that the input is the limit, and says nothing about the link. */
  addCall({ characterCount, elapsedMs }: Readonly<Record<'characterCount' | 'elapsedMs', number>>): void {
    if (elapsedMs > SLOW_CALL_MS) this.#burstCharacters = 0
    else if (characterCount >= this.maxCharacters) this.#burstCharacters += characterCount
  }
}
