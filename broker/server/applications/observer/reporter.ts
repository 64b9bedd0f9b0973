import { type CancelTimer, type Clock, SECOND_MS } from '../../../base/index.ts'
import type { ClientReport, Observation, ObserverReport, SyncAnswer } from '../../../model/index.ts'

/** With this many clients or observations, a report is sent before its second ends. */
const MAX_PENDING_ITEMS = 500

/** Sends what was observed at the end of each second. Without traffic, it has no timer. */
export class Reporter {
  readonly #clock: Clock
  readonly #send: (report: ObserverReport) => void
  readonly #clients = new Set<{ takeReport(): ClientReport }>()
  readonly #observations: ObserverReport['observations'][number][] = []
  #cancelTimer: CancelTimer | null = null

  constructor(clock: Clock, send: (report: ObserverReport) => void) {
    this.#clock = clock
    this.#send = send
  }

  /** Call it before counting for the client. */
  include(client: { takeReport(): ClientReport }): void {
    if (this.#clients.has(client)) return
    if (this.#clients.size >= MAX_PENDING_ITEMS) this.flush()
    this.#clients.add(client)
    this.#schedule()
  }

  /** An urgent observation is sent at once. Counters stay, because a request may be adding to them. */
  observe(observation: Observation, { isUrgent = false } = {}): void {
    this.#observations.push({ ...observation, atMs: this.#clock.nowMs() })
    if (isUrgent || this.#observations.length >= MAX_PENDING_ITEMS)
      this.#send({ clients: [], observations: this.#observations.splice(0) })
    else this.#schedule()
  }

  flush(answer?: SyncAnswer): void {
    this.#cancelTimer?.()
    this.#cancelTimer = null
    const clients = [...this.#clients].map((client) => client.takeReport())
    this.#clients.clear()
    this.#send({ clients, observations: this.#observations.splice(0), answer })
  }

  #schedule(): void {
    this.#cancelTimer ??= this.#clock.after(SECOND_MS - (this.#clock.nowMs() % SECOND_MS), () => this.flush())
  }
}
