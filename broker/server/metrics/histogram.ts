/**
 * A histogram for metrics. Kafka's histograms keep a random sample of 1,028 values. Loupe counts values in logarithmic
 * buckets, because this is faster. The relative error of a percentile is at most 3.2 %.
 * Node's `createHistogram` has neither weights nor decay.
 */
import { type Clock, SECOND_MS } from '../../base/index.ts'
import { Meter } from './meter.ts'

/**
 * The bucket index is taken from the exponent and the top four mantissa bits of the value as a 32-bit float. Buckets
 * cover 2^-10 to 2^32.
 */
const BUCKET_SHIFT_BITS = 19
const FIRST_BUCKET = (127 - 10) * 16
const BUCKET_COUNT = 42 * 16
const floatView = new Float32Array(1)
const bitsView = new Int32Array(floatView.buffer)

/** Old values decay as in Kafka, so the percentiles cover approximately the last five minutes. */
const DECAY_PER_MS = 0.015 / SECOND_MS
const DECAY_INTERVAL_MS = 5 * SECOND_MS

const PERCENTILES = ['50', '75', '95', '98', '99', '999'].map((digits) => ({
  name: `${digits}thPercentile`,
  quantile: Number(`0.${digits}`),
}))

/** A histogram with decaying percentiles. Count, minimum, maximum and mean cover all recorded values. */
export class Histogram {
  readonly #weights = new Float64Array(BUCKET_COUNT)
  #count = 0
  #sum = 0
  #sumOfSquares = 0
  #min = Number.POSITIVE_INFINITY
  #max = 0
  #decayedAtMs = 0

  /** Records a non-negative value as if it had occurred `weight` times. `nowMs` is a monotonic time. */
  record(value: number, nowMs: number, weight = 1): void {
    if (nowMs - this.#decayedAtMs >= DECAY_INTERVAL_MS) this.#decay(nowMs)
    const bucket = bucketIndexOf(value)
    this.#weights[bucket] = (this.#weights[bucket] ?? 0) + weight
    this.#count += weight
    this.#sum += value * weight
    this.#sumOfSquares += value * value * weight
    if (value < this.#min) this.#min = value
    if (value > this.#max) this.#max = value
  }

  get mean(): number {
    return this.#sum / Math.max(1, this.#count)
  }

  /** Returns the mean and the maximum as the MBean attributes `<name>-avg` and `<name>-max`. */
  averageAndMax(name: string): Record<string, number> {
    return { [`${name}-avg`]: this.mean, [`${name}-max`]: this.#max }
  }

  /** The attributes of the MBean. */
  attributes(): Record<string, number> {
    const min = Math.min(this.#min, this.#max)
    const variance = (this.#sumOfSquares - this.#sum * this.mean) / Math.max(1, this.#count - 1)
    const attributes: Record<string, number> = {
      Count: this.#count,
      Min: min,
      Max: this.#max,
      Mean: this.mean,
      StdDev: Math.sqrt(Math.max(0, variance)),
    }
    let totalWeight = 0
    for (let index = 0; index < BUCKET_COUNT; index += 1) totalWeight += this.#weights[index] ?? 0
    let bucket = -1
    let cumulativeWeight = 0
    for (const { name, quantile } of PERCENTILES) {
      while (cumulativeWeight < totalWeight * quantile && bucket < BUCKET_COUNT - 1)
        cumulativeWeight += this.#weights[++bucket] ?? 0
      bitsView[0] = (bucket + FIRST_BUCKET + 0.5) * 2 ** BUCKET_SHIFT_BITS
      attributes[name] = bucket <= 0 ? min : Math.max(min, Math.min(this.#max, floatView[0] ?? 0))
    }
    return attributes
  }

  #decay(nowMs: number): void {
    const factor = Math.exp((this.#decayedAtMs - nowMs) * DECAY_PER_MS)
    const lastBucket = bucketIndexOf(this.#max)
    for (let index = bucketIndexOf(this.#min); index <= lastBucket; index += 1)
      this.#weights[index] = (this.#weights[index] ?? 0) * factor
    this.#decayedAtMs = nowMs
  }
}

function bucketIndexOf(value: number): number {
  floatView[0] = value
  return Math.max(0, Math.min(BUCKET_COUNT - 1, ((bitsView[0] ?? 0) >> BUCKET_SHIFT_BITS) - FIRST_BUCKET))
}

/** Measures how often an operation runs and how long it takes. */
export class Timer {
  readonly durations = new Histogram()
  readonly #calls: Meter
  readonly #clock: Pick<Clock, 'monotonicMs'>

  constructor(clock: Pick<Clock, 'monotonicMs'>) {
    this.#clock = clock
    this.#calls = new Meter(clock)
  }

  /** Starts a measurement and returns a function that stops it. */
  start(): () => void {
    const startedAtMs = this.#clock.monotonicMs()
    return () => {
      const nowMs = this.#clock.monotonicMs()
      this.#calls.mark(1, nowMs)
      this.durations.record(nowMs - startedAtMs, nowMs)
    }
  }

  /** The attributes of the MBean. */
  attributes() {
    return { ...this.#calls.attributes('calls'), ...this.durations.attributes(), LatencyUnit: 'MILLISECONDS' }
  }
}
