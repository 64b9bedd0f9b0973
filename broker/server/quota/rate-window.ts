/**
 * Measures a rate over a sliding window of N samples, as Kafka does for quotas. The reported window length is at least
 * N - 1 sample periods. Without this minimum, the first values would be divided by a very short time, and the resulting
 * rate would exceed any quota.
 */
import type { Clock } from '../../base/index.ts'

/** The size of a window: its number of samples and the duration of each sample. */
export interface WindowSize {
  readonly sampleCount: number
  readonly sampleMs: number
}

interface Sample {
  readonly startMs: number
  value: number
}

/** The sum of the values in the window, and the length of the window. */
export interface WindowTotal {
  readonly sum: number
  readonly windowMs: number
}

/** Sums values over a sliding window. */
export class RateWindow {
  readonly #clock: Pick<Clock, 'monotonicMs'>
  #samples: Sample[] = []

  constructor(clock: Pick<Clock, 'monotonicMs'>) {
    this.#clock = clock
  }

  /** Adds `value` to the current sample, or starts a new sample if the current sample period has ended. */
  record(value: number, size: WindowSize): void {
    const nowMs = this.#clock.monotonicMs()
    this.#removeExpiredSamples(nowMs, size)
    const latestSample = this.#samples.at(-1)
    if (latestSample !== undefined && nowMs - latestSample.startMs < size.sampleMs)
      latestSample.value += value
    else this.#samples.push({ startMs: nowMs, value })
  }

  /** Removes expired samples, and returns the window length and the sum of the remaining samples. */
  total(size: WindowSize): WindowTotal {
    const nowMs = this.#clock.monotonicMs()
    this.#removeExpiredSamples(nowMs, size)
    const elapsedMs = nowMs - (this.#samples[0]?.startMs ?? nowMs)
    return {
      sum: this.#samples.reduce((sum, { value }) => sum + value, 0),
      windowMs: Math.max(elapsedMs, (size.sampleCount - 1) * size.sampleMs, 1),
    }
  }

  #removeExpiredSamples(nowMs: number, { sampleCount, sampleMs }: WindowSize): void {
    const [oldestSample] = this.#samples
    if (oldestSample === undefined || nowMs - oldestSample.startMs < sampleCount * sampleMs) return
    this.#samples = this.#samples.filter(({ startMs }) => nowMs - startMs < sampleCount * sampleMs)
  }
}
