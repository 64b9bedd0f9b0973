/**
 * A produce run sends many records at a steady rate. The user can pause the run, or change its rate and total record
 * count. If the cluster is slow, the actual rate drops, and the run does not catch up later.
 */

import { type Clock, delay, describeError } from '#broker/base'
import { type Producer, WithdrawnError } from '#broker/client'
import type { RunInput, RunSample, RunStatus } from '#contract/kafka/producing'
import { LatencyHistogram } from './latency-histogram.ts'
import type { RecordFactory } from './run-records.ts'

/** Time between two bursts of records. */
const TICK_MS = 10

/** Maximum number of unacknowledged records. */
const MAX_IN_FLIGHT = 20_000

/** A run fails after this many failures in a row. */
const MAX_CONSECUTIVE_FAILURES = 100

const SAMPLE_INTERVAL_MS = 1_000

/**
 * Maximum number of rate and latency samples. At this limit, adjacent samples are merged in pairs and the sampling
 * interval doubles.
 */
export const MAX_SAMPLES = 600

export interface ProduceRunOptions {
  readonly id: string
  readonly input: Omit<RunInput, 'confirmation'>
  readonly partitionCount: number
  /** The producer must send nothing more after `stopSignal` has aborted. */
  readonly openProducer: (stopSignal: AbortSignal) => Producer
  readonly createRecord: RecordFactory
  readonly clock: Clock
}

export interface RunChange {
  readonly ratePerSecond?: number | undefined
  readonly total?: number | undefined
  readonly isPaused?: boolean | undefined
}

export class ProduceRun {
  readonly #options: ProduceRunOptions
  readonly #startedAtMs: number
  readonly #partitionCounts: number[]
  readonly #latencyHistogram = new LatencyHistogram()
  #input: ProduceRunOptions['input']
  #state: RunStatus['state'] = 'running'
  #sentCount = 0
  #acknowledgedCount = 0
  #failedCount = 0
  #consecutiveFailures = 0
  #acknowledgedBytes = 0
  #error: string | null = null
  #samples: readonly RunSample[] = []
  #sampleIntervalMs = SAMPLE_INTERVAL_MS
  #lastSample: {
    readonly atMs: number
    readonly storedCount: number
    readonly latencyHistogram: LatencyHistogram
  }

  constructor(options: ProduceRunOptions) {
    this.#options = options
    this.#input = options.input
    this.#startedAtMs = options.clock.nowMs()
    this.#partitionCounts = Array.from({ length: options.partitionCount }, () => 0)
    this.#lastSample = {
      atMs: options.clock.monotonicMs(),
      storedCount: 0,
      latencyHistogram: new LatencyHistogram(),
    }
  }

  status(jobId: string): RunStatus {
    return {
      id: this.#options.id,
      jobId,
      state: this.#state,
      input: this.#input,
      startedAtMs: this.#startedAtMs,
      sentCount: this.#sentCount,
      storedCount: this.#acknowledgedCount,
      failedCount: this.#failedCount,
      storedBytes: this.#acknowledgedBytes,
      partitionCounts: [...this.#partitionCounts],
      samples: [...this.#samples],
      latencyP50Ms: this.#latencyHistogram.percentile(0.5),
      latencyP99Ms: this.#latencyHistogram.percentile(0.99),
      error: this.#error,
    }
  }

  get id(): string {
    return this.#options.id
  }

  /** `done` is the number of acknowledged records, and `total` is the number of records to send. */
  get progress(): { readonly done: number; readonly total: number } {
    return { done: this.#acknowledgedCount, total: this.#input.total }
  }

  get isActive(): boolean {
    return this.#state === 'running' || this.#state === 'paused'
  }

  get isPaused(): boolean {
    return this.#state === 'paused'
  }

  change({ ratePerSecond, total, isPaused }: RunChange): void {
    this.#input = {
      ...this.#input,
      ratePerSecond: ratePerSecond ?? this.#input.ratePerSecond,
      total: total ?? this.#input.total,
    }
    if (isPaused !== undefined && this.isActive) this.#state = isPaused ? 'paused' : 'running'
  }

  /** Sends all records and waits for their acknowledgements. Stops when `signal` aborts. Never rejects. */
  async run(signal: AbortSignal, onProgress: () => void): Promise<void> {
    const { clock, openProducer } = this.#options
    const producer = openProducer(signal)
    let lastTickMs = clock.monotonicMs()
    let dueCount = 1 // the first record is sent immediately
    while (
      !signal.aborted &&
      this.#sentCount < this.#input.total &&
      this.#consecutiveFailures < MAX_CONSECUTIVE_FAILURES
    ) {
      const nowMs = clock.monotonicMs()
      const newlyDueCount = this.#input.ratePerSecond * Math.min(1, (nowMs - lastTickMs) / 1_000)
      dueCount = this.#state === 'paused' ? 0 : dueCount + newlyDueCount
      lastTickMs = nowMs
      while (dueCount >= 1 && this.#sentCount < this.#input.total && this.#inFlightCount < MAX_IN_FLIGHT) {
        this.#send(producer)
        dueCount -= 1
      }
      if (this.#inFlightCount >= MAX_IN_FLIGHT) dueCount = 0
      this.#takeSample()
      onProgress()
      await delay(clock, TICK_MS, signal).catch(() => {}) // the loop ends when the signal is aborted
    }
    await producer.close().catch((error: unknown) => this.#rememberFirstError(error))
    this.#takeSample(true)
    const hasFailed = this.#consecutiveFailures >= MAX_CONSECUTIVE_FAILURES
    this.#state = signal.aborted ? 'stopped' : hasFailed ? 'failed' : 'done'
    onProgress()
  }

  get #inFlightCount(): number {
    return this.#sentCount - this.#acknowledgedCount - this.#failedCount
  }

  #send(producer: Producer): void {
    const { clock, createRecord } = this.#options
    const record = createRecord(this.#sentCount, clock.nowMs())
    const sentAtMs = clock.monotonicMs()
    this.#sentCount += 1
    producer.send(record).then(
      ({ partition }) => {
        const latencyMs = clock.monotonicMs() - sentAtMs
        this.#latencyHistogram.add(latencyMs)
        this.#lastSample.latencyHistogram.add(latencyMs)
        this.#acknowledgedCount += 1
        this.#consecutiveFailures = 0
        this.#acknowledgedBytes += (record.key?.length ?? 0) + (record.value?.length ?? 0)
        this.#partitionCounts[partition] = (this.#partitionCounts[partition] ?? 0) + 1
      },
      (error: unknown) => {
        if (error instanceof WithdrawnError) {
          this.#sentCount -= 1
          return
        }
        this.#failedCount += 1
        this.#consecutiveFailures += 1
        this.#rememberFirstError(error)
      },
    )
  }

  #rememberFirstError(error: unknown): void {
    this.#error ??= describeError(error)
  }

  #takeSample(isLast = false): void {
    const nowMs = this.#options.clock.monotonicMs()
    const { atMs, storedCount, latencyHistogram } = this.#lastSample
    const elapsedMs = nowMs - atMs
    if (elapsedMs < this.#sampleIntervalMs && !(isLast && elapsedMs > 0)) return
    // The last sample can cover only the moment in which the final acknowledgements arrive together. Its rate therefore
    // includes the interval before it.
    const previousSample = isLast ? this.#samples.at(-1) : undefined
    const previousMs = previousSample === undefined ? 0 : this.#sampleIntervalMs
    const previousCount = ((previousSample?.ratePerSecond ?? 0) * previousMs) / 1_000
    const sample: RunSample = {
      atMs: this.#options.clock.nowMs(),
      ratePerSecond:
        ((previousCount + this.#acknowledgedCount - storedCount) * 1_000) / (previousMs + elapsedMs),
      latencyP50Ms: latencyHistogram.percentile(0.5),
      latencyP99Ms: latencyHistogram.percentile(0.99),
    }
    this.#samples = [...this.#samples, sample]
    this.#lastSample = {
      atMs: nowMs,
      storedCount: this.#acknowledgedCount,
      latencyHistogram: new LatencyHistogram(),
    }
    if (this.#samples.length < MAX_SAMPLES) return
    this.#samples = mergePairs(this.#samples)
    this.#sampleIntervalMs *= 2
  }
}

/** Merges adjacent samples in pairs. Keeps the higher latency of each pair, so that no peak disappears. */
function mergePairs(samples: readonly RunSample[]): readonly RunSample[] {
  return samples.flatMap((second, index) => {
    const first = samples[index - 1]
    if (index % 2 === 0 || first === undefined) return []
    const maxLatency = (a: number | null, b: number | null) =>
      a === null || b === null ? (a ?? b) : Math.max(a, b)
    return [
      {
        atMs: second.atMs,
        ratePerSecond: (first.ratePerSecond + second.ratePerSecond) / 2,
        latencyP50Ms: maxLatency(first.latencyP50Ms, second.latencyP50Ms),
        latencyP99Ms: maxLatency(first.latencyP99Ms, second.latencyP99Ms),
      },
    ]
  })
}
