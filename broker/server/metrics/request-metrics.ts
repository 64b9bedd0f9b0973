/**
 * The rate, errors and latency of requests by API, as in Kafka's `RequestMetrics`. Counts are exact. Kafka measures the
 * duration of every request and keeps a sample of the durations. Loupe measures only a sample of the requests, because
 * reading the clock is the main cost.
 */
import type { Clock } from '../../base/index.ts'
import { Histogram } from './histogram.ts'
import type { MBeanRegistry } from './mbean-registry.ts'
import { Meter } from './meter.ts'

/** For each API, at most about this many requests per second are sampled. */
const SAMPLES_PER_SECOND = 25

/**
 * To limit the cost of a burst, the sampling ratio is halved each time this many requests have been sampled. `tick`
 * recalculates the ratio every second.
 */
const BURST_SAMPLE_COUNT = 2 * SAMPLES_PER_SECOND

/**
 * Each request advances a counter by SELECTION_STEP modulo SELECTION_RANGE, and is sampled if the counter is below a
 * limit. SELECTION_RANGE / SELECTION_STEP is the golden ratio, so the samples are evenly spread even under periodic
 * load.
 */
const SELECTION_RANGE = 1 << 24
const SELECTION_STEP = 10_368_889

/** The measurements of a sampled request. Times are monotonic milliseconds. */
export interface RequestTimes {
  /** The number of requests that this sample represents: the inverse of the sampling ratio. */
  readonly weight: number
  readonly sizeBytes: number
  readonly temporaryBytes: number
  /** When the last byte of the request arrived. */
  readonly receivedMs: number
  readonly startedMs: number
  /** When the handler returned. The request might still be waiting in purgatory, for example for replication. */
  readonly handledMs: number
  readonly completedMs: number
  /** When the response left the response queue, after all earlier responses on the connection were written. */
  readonly sendingMs: number
}

const HISTOGRAMS = [
  'RequestBytes',
  'TemporaryMemoryBytes',
  'TotalTimeMs',
  'RequestQueueTimeMs',
  'LocalTimeMs',
  'RemoteTimeMs',
  'ResponseQueueTimeMs',
  'ResponseSendTimeMs',
] as const

/**
 * The metrics of one API. Most requests only increment plain counters, which `updateMeters` later adds to the meters.
 */
export class ApiMetrics {
  /** Number of requests in purgatory. They wait for replication, for new records or for other group members. */
  waitingCount = 0
  completedCount = 0
  #selectionCounter = 0
  #selectionLimit = SELECTION_RANGE
  #samplesSinceTick = 0
  #lastVersion = 0
  #countAtMeterUpdate = 0
  #pendingSuccessCount = 0
  readonly versions = new Map<number, Meter>()
  readonly errors = new Map<number, Meter>()
  readonly histograms
  readonly #clock: Clock
  #countAtTick = 0

  constructor(clock: Clock, name: string) {
    this.#clock = clock
    this.histograms = {
      RequestBytes: new Histogram(),
      TemporaryMemoryBytes: name === 'Produce' || name === 'Fetch' ? new Histogram() : null,
      TotalTimeMs: new Histogram(),
      RequestQueueTimeMs: new Histogram(),
      LocalTimeMs: new Histogram(),
      RemoteTimeMs: new Histogram(),
      ResponseQueueTimeMs: new Histogram(),
      ResponseSendTimeMs: new Histogram(),
    }
  }

  /**
   * Decides whether to sample the next request. Returns how many requests the sample represents, or 0 if the request is
   * not sampled.
   */
  decideSampleWeight(): number {
    this.#selectionCounter = (this.#selectionCounter + SELECTION_STEP) & (SELECTION_RANGE - 1)
    if (this.#selectionCounter >= this.#selectionLimit) return 0
    const weight = SELECTION_RANGE / this.#selectionLimit
    this.#samplesSinceTick += 1
    if (this.#samplesSinceTick % BURST_SAMPLE_COUNT === 0) this.#selectionLimit >>= 1
    return weight
  }

  countRequest(version: number): void {
    if (version !== this.#lastVersion) this.updateMeters()
    this.#lastVersion = version
    this.completedCount += 1
  }

  countResponse(code = 0): void {
    if (code === 0) this.#pendingSuccessCount += 1
    else this.#addToMeter(this.errors, code, 1)
  }

  /** Adds the pending counts to the meters. Call this before reading the meters. */
  updateMeters(): void {
    this.#addToMeter(this.versions, this.#lastVersion, this.completedCount - this.#countAtMeterUpdate)
    this.#addToMeter(this.errors, 0, this.#pendingSuccessCount)
    this.#countAtMeterUpdate = this.completedCount
    this.#pendingSuccessCount = 0
  }

  /** Adds the measurements of a sampled request to the histograms. The response was sent at `nowMs`. */
  record(times: RequestTimes, nowMs: number): void {
    const { histograms } = this
    const { weight } = times
    histograms.RequestBytes.record(times.sizeBytes, nowMs, weight)
    histograms.TemporaryMemoryBytes?.record(times.temporaryBytes, nowMs, weight)
    histograms.TotalTimeMs.record(nowMs - times.receivedMs, nowMs, weight)
    histograms.RequestQueueTimeMs.record(times.startedMs - times.receivedMs, nowMs, weight)
    histograms.LocalTimeMs.record(times.handledMs - times.startedMs, nowMs, weight)
    histograms.RemoteTimeMs.record(times.completedMs - times.handledMs, nowMs, weight)
    histograms.ResponseQueueTimeMs.record(times.sendingMs - times.completedMs, nowMs, weight)
    histograms.ResponseSendTimeMs.record(nowMs - times.sendingMs, nowMs, weight)
  }

  /** Updates the rates and the sampling ratio. Call it every second. */
  tick(nowMs: number): void {
    const samplingRatio = Math.min(1, SAMPLES_PER_SECOND / (this.completedCount - this.#countAtTick))
    this.#selectionLimit = (SELECTION_RANGE * samplingRatio) | 0
    this.#countAtTick = this.completedCount
    this.#samplesSinceTick = 0
    this.updateMeters()
    for (const meter of this.versions.values()) meter.mark(0, nowMs)
    for (const meter of this.errors.values()) meter.mark(0, nowMs)
  }

  #addToMeter(meters: Map<number, Meter>, key: number, count: number): void {
    if (count === 0) return
    const meter = meters.get(key) ?? new Meter(this.#clock)
    meters.set(key, meter)
    meter.count += count
  }
}

/** The metrics of all APIs of a node. The MBeans of an API are created when the first request for that API arrives. */
export class RequestMetrics {
  readonly clock: Clock
  readonly #apis = new Map<string, ApiMetrics>()
  readonly #byKey: (ApiMetrics | undefined)[] = []

  constructor(clock: Clock) {
    this.clock = clock
  }

  /** Returns the metrics for an API name, or for one of the labels `FetchConsumer` and `FetchFollower`. */
  forName(name: string): ApiMetrics {
    const existingMetrics = this.#apis.get(name)
    if (existingMetrics !== undefined) return existingMetrics
    const api = new ApiMetrics(this.clock, name)
    this.#apis.set(name, api)
    return api
  }

  /** Like `forName`, but uses the API key as an array index, which is faster. */
  forApi(api: { readonly key: number; readonly name: string }): ApiMetrics {
    return (this.#byKey[api.key] ??= this.forName(api.name))
  }

  /** Updates the rates and sampling ratios of all APIs. Call this every second. */
  tick(nowMs: number): void {
    for (const api of this.#apis.values()) api.tick(nowMs)
  }

  register(registry: MBeanRegistry, errorNameOf: (code: number) => string): void {
    const prefix = 'kafka.network:type=RequestMetrics,name='
    const apis = () => [...this.#apis].map(([request, api]) => [{ request }, api] as const)
    for (const name of HISTOGRAMS)
      registry.addFamily(
        prefix + name,
        () => apis().filter(([, api]) => api.histograms[name] !== null),
        (api) => ({ ...api.histograms[name]?.attributes(), Count: api.completedCount }),
      )
    const addMeters = (name: string, meterField: 'versions' | 'errors', tagOf: (key: number) => object) =>
      registry.addFamily(
        prefix + name,
        () =>
          apis().flatMap(([tags, api]) => {
            api.updateMeters()
            return [...api[meterField]].map(([key, meter]) => [{ ...tags, ...tagOf(key) }, meter] as const)
          }),
        (meter) => meter.attributes('requests'),
      )
    addMeters('RequestsPerSec', 'versions', (version) => ({ version: String(version) }))
    addMeters('ErrorsPerSec', 'errors', (code) => ({ error: errorNameOf(code) }))
  }
}
