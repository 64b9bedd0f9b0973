/** Counts events and calculates their rates, like the meters of Yammer Metrics in Kafka. */
import { type Clock, SECOND_MS } from '../../base/index.ts'

/** The moving averages are updated at this interval. */
const TICK_SECONDS = 5
const WINDOW_SECONDS = [60, 300, 900] as const

/**
 * Counts events and their rates. A meter uses no background timer. It updates its moving averages lazily, so an idle
 * meter costs nothing.
 */
export class Meter {
  count = 0
  readonly #clock: Pick<Clock, 'monotonicMs'>
  readonly #startMs: number
  #nextTickMs: number
  #countAtLastTick = 0
  #rates: readonly number[] = []

  constructor(clock: Pick<Clock, 'monotonicMs'>) {
    this.#clock = clock
    this.#startMs = clock.monotonicMs()
    this.#nextTickMs = this.#startMs + TICK_SECONDS * SECOND_MS
  }

  /** Counts events. Pass `nowMs` if you already know it, because reading the clock costs more than counting. */
  mark(count = 1, nowMs = this.#clock.monotonicMs()): void {
    if (nowMs >= this.#nextTickMs) this.#tick(nowMs)
    this.count += count
  }

  /** The number of events per second, as a one-minute moving average. */
  get rate(): number {
    this.mark(0)
    return this.#rates[0] ?? 0
  }

  /** The attributes of the MBean. `eventType` is a plural noun, for example `bytes`. */
  attributes(eventType: string, rateUnit: 'SECONDS' | 'NANOSECONDS' = 'SECONDS') {
    const scale = rateUnit === 'SECONDS' ? 1 : 1e-9
    const elapsedSeconds = (this.#clock.monotonicMs() - this.#startMs) / SECOND_MS
    return {
      Count: this.count,
      MeanRate: elapsedSeconds > 0 ? (this.count / elapsedSeconds) * scale : 0,
      OneMinuteRate: this.rate * scale,
      FiveMinuteRate: (this.#rates[1] ?? 0) * scale,
      FifteenMinuteRate: (this.#rates[2] ?? 0) * scale,
      EventType: eventType,
      RateUnit: rateUnit,
    }
  }

  #tick(nowMs: number): void {
    const idleTicks = Math.floor((nowMs - this.#nextTickMs) / (TICK_SECONDS * SECOND_MS))
    const instantRate = (this.count - this.#countAtLastTick) / TICK_SECONDS
    this.#rates = WINDOW_SECONDS.map((windowSeconds, index) => {
      const decay = Math.exp(-TICK_SECONDS / windowSeconds)
      return ((this.#rates[index] ?? instantRate) * decay + instantRate * (1 - decay)) * decay ** idleTicks
    })
    this.#countAtLastTick = this.count
    this.#nextTickMs += (idleTicks + 1) * TICK_SECONDS * SECOND_MS
  }
}
