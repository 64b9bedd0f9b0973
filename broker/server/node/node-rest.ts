/**
 * Lets an unused node rest: its heartbeats, long polls and timeouts all become slower by the same factor. It still
 * answers at once, and retention and transaction timeouts follow the real time. See docs/internals/rest.md.
 */

import { SECOND_MS } from '../../base/index.ts'
import { REST_FACTOR, type RunningClock } from './running-clock.ts'

/** The rest of one node. */
export class NodeRest {
  readonly #clock: RunningClock
  readonly #setTickMs: (tickMs: number) => void
  readonly #onWoken: () => void
  #quietClientIds: readonly string[] = []

  constructor(options: {
    readonly clock: RunningClock
    readonly setTickMs: (tickMs: number) => void
    /** Tells the supervisor, which wakes the other nodes. */
    readonly onWoken: () => void
  }) {
    this.#clock = options.clock
    this.#setTickMs = options.setTickMs
    this.#onWoken = options.onWoken
  }

  /** Starts a rest that only these clients do not end. Null ends the rest. */
  order(quietClientIds: readonly string[] | null): void {
    this.#quietClientIds = quietClientIds ?? []
    const isResting = quietClientIds !== null
    if (isResting === this.#clock.isResting) return
    this.#clock.setResting(isResting)
    this.#setTickMs(isResting ? REST_FACTOR * SECOND_MS : SECOND_MS)
  }

  /** Notes a client. A reader of the metrics has no id. */
  readonly noteClient = (clientId: string | null): void => {
    if (!this.#clock.isResting || (clientId !== null && this.#quietClientIds.includes(clientId))) return
    this.order(null)
    this.#onWoken()
  }
}
