/**
 * Produces many records at a steady rate. The rate and the total can change during the run, and it can be paused. If
 * the cluster is slow, the rate is lower. The run does not speed up later to compensate.
 */
import type { Producer } from '#broker'
import { type Clock, delay } from '#broker/base/clock'
import { describeError } from '#broker/base/logger'
import type { RunInput, RunSample, RunStatus } from '#contract/producing'
import { LatencyHistogram } from './latency-histogram.ts'
import type { RunRecords } from './run-records.ts'

/** Time between two bursts of records. */
const TICK_MS = 10

/** Maximum number of unacknowledged records. */
const MAX_IN_FLIGHT = 20_000

/** A run fails after this many failures in a row. */
const MAX_FAILURES = 100

const SAMPLE_INTERVAL_MS = 1_000

/** Maximum number of samples. When it is reached, pairs are merged and the interval doubles. */
export const MAX_SAMPLES = 600

export interface ProduceRunOptions {
  readonly id: string
  readonly input: Omit<RunInput, 'confirmation'>
  readonly partitionCount: number
  readonly producer: Producer
  readonly records: RunRecords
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
  readonly #latency = new LatencyHistogram()
  #input: ProduceRunOptions['input']
  #state: RunStatus['state'] = 'running'
  #sentCount = 0
  #storedCount = 0
  #failedCount = 0
  #failuresInRow = 0
  #storedBytes = 0
  #error: string | null = null
  #samples: readonly RunSample[] = []
  #sampleIntervalMs = SAMPLE_INTERVAL_MS
  #lastSample: { readonly atMs: number; readonly storedCount: number; readonly latency: LatencyHistogram }

  constructor(options: ProduceRunOptions) {
    this.#options = options
    this.#input = options.input
    this.#startedAtMs = options.clock.nowMs()
    this.#partitionCounts = Array.from({ length: options.partitionCount }, () => 0)
    this.#lastSample = { atMs: options.clock.monotonicMs(), storedCount: 0, latency: new LatencyHistogram() }
  }

  status(jobId: string): RunStatus {
    return {
      id: this.#options.id,
      jobId,
      state: this.#state,
      input: this.#input,
      startedAtMs: this.#startedAtMs,
      sentCount: this.#sentCount,
      storedCount: this.#storedCount,
      failedCount: this.#failedCount,
      storedBytes: this.#storedBytes,
      partitionCounts: [...this.#partitionCounts],
      samples: [...this.#samples],
      latencyP50Ms: this.#latency.percentile(0.5),
      latencyP99Ms: this.#latency.percentile(0.99),
      error: this.#error,
    }
  }

  get id(): string {
    return this.#options.id
  }

  /** How many records are acknowledged, and how many the run will send in total. */
  get progress(): { readonly done: number; readonly total: number } {
    return { done: this.#storedCount, total: this.#input.total }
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
    const { clock, producer } = this.#options
    let lastMs = clock.monotonicMs()
    let dueCount = 1 // the first record is sent immediately
    while (!signal.aborted && this.#sentCount < this.#input.total && this.#failuresInRow < MAX_FAILURES) {
      const nowMs = clock.monotonicMs()
      const perTick = this.#input.ratePerSecond * Math.min(1, (nowMs - lastMs) / 1_000)
      dueCount = this.#state === 'paused' ? 0 : dueCount + perTick
      lastMs = nowMs
      while (dueCount >= 1 && this.#sentCount < this.#input.total && this.#inFlight < MAX_IN_FLIGHT) {
        this.#send()
        dueCount -= 1
      }
      if (this.#inFlight >= MAX_IN_FLIGHT) dueCount = 0
      this.#sample()
      onProgress()
      await delay(clock, TICK_MS, signal).catch(() => {}) // the loop ends when the signal is aborted
    }
    await producer.close().catch((error: unknown) => this.#fail(error))
    this.#sample(true)
    this.#state = this.#failuresInRow >= MAX_FAILURES ? 'failed' : signal.aborted ? 'stopped' : 'done'
    onProgress()
  }

  get #inFlight(): number {
    return this.#sentCount - this.#storedCount - this.#failedCount
  }

  #send(): void {
    const { clock, producer, records } = this.#options
    const record = records(this.#sentCount, clock.nowMs())
    const sentMs = clock.monotonicMs()
    this.#sentCount += 1
    producer.send(record).then(
      ({ partition }) => {
        const latencyMs = clock.monotonicMs() - sentMs
        this.#latency.add(latencyMs)
        this.#lastSample.latency.add(latencyMs)
        this.#storedCount += 1
        this.#failuresInRow = 0
        this.#storedBytes += (record.key?.length ?? 0) + (record.value?.length ?? 0)
        this.#partitionCounts[partition] = (this.#partitionCounts[partition] ?? 0) + 1
      },
      (error: unknown) => {
        this.#failedCount += 1
        this.#failuresInRow += 1
        this.#fail(error)
      },
    )
  }

  #fail(error: unknown): void {
    this.#error ??= describeError(error)
  }

  #sample(isLast = false): void {
    const nowMs = this.#options.clock.monotonicMs()
    const { atMs, storedCount, latency } = this.#lastSample
    const elapsedMs = nowMs - atMs
    if (elapsedMs < this.#sampleIntervalMs && !(isLast && elapsedMs > 0)) return
    const sample: RunSample = {
      atMs: this.#options.clock.nowMs(),
      ratePerSecond: ((this.#storedCount - storedCount) * 1_000) / elapsedMs,
      latencyP50Ms: latency.percentile(0.5),
      latencyP99Ms: latency.percentile(0.99),
    }
    this.#samples = [...this.#samples, sample]
    this.#lastSample = { atMs: nowMs, storedCount: this.#storedCount, latency: new LatencyHistogram() }
    if (this.#samples.length < MAX_SAMPLES) return
    this.#samples = mergePairs(this.#samples)
    this.#sampleIntervalMs *= 2
  }
}

/** Halves the number of samples. Keeps the higher latencies, so that no peak disappears. */
function mergePairs(samples: readonly RunSample[]): readonly RunSample[] {
  return samples.flatMap((second, index) => {
    const first = samples[index - 1]
    if (index % 2 === 0 || first === undefined) return []
    const highest = (a: number | null, b: number | null) =>
      a === null || b === null ? (a ?? b) : Math.max(a, b)
    return [
      {
        atMs: second.atMs,
        ratePerSecond: (first.ratePerSecond + second.ratePerSecond) / 2,
        latencyP50Ms: highest(first.latencyP50Ms, second.latencyP50Ms),
        latencyP99Ms: highest(first.latencyP99Ms, second.latencyP99Ms),
      },
    ]
  })
}
