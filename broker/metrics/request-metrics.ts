/** The rate, errors and times of requests by API, as in Kafka's `RequestMetrics`. */
import type { Clock } from '../base/clock.ts'
import { Histogram } from './histogram.ts'
import type { MBeanRegistry } from './mbean-registry.ts'
import { Meter } from './meter.ts'

/** A request and the times of its steps, in monotonic milliseconds. */
export interface RequestTimes {
  readonly version: number
  readonly sizeBytes: number
  /** The last byte of the request has arrived. */
  readonly receivedMs: number
  readonly startedMs: number
  /** The handler has returned. The request may still wait, for example for replicas. */
  readonly handledMs: number
  readonly completedMs: number
  /** All earlier responses of the connection are written. */
  readonly sendingMs: number
}

const HISTOGRAMS = [
  'RequestBytes',
  'TotalTimeMs',
  'RequestQueueTimeMs',
  'LocalTimeMs',
  'RemoteTimeMs',
  'ResponseQueueTimeMs',
  'ResponseSendTimeMs',
] as const

/** The metrics of one API. */
export class ApiMetrics {
  /** Number of requests that wait for replicas, records or other members. */
  waitingCount = 0
  readonly versions = new Map<number, Meter>()
  readonly errors = new Map<number, Meter>()
  readonly histograms = {
    RequestBytes: new Histogram(),
    TotalTimeMs: new Histogram(),
    RequestQueueTimeMs: new Histogram(),
    LocalTimeMs: new Histogram(),
    RemoteTimeMs: new Histogram(),
    ResponseQueueTimeMs: new Histogram(),
    ResponseSendTimeMs: new Histogram(),
  }
  readonly #clock: Clock

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** Records a request whose response was sent at `nowMs`. */
  record(times: RequestTimes, nowMs: number): void {
    const { histograms } = this
    this.#mark(this.versions, times.version, nowMs)
    histograms.RequestBytes.record(times.sizeBytes, nowMs)
    histograms.TotalTimeMs.record(nowMs - times.receivedMs, nowMs)
    histograms.RequestQueueTimeMs.record(times.startedMs - times.receivedMs, nowMs)
    histograms.LocalTimeMs.record(times.handledMs - times.startedMs, nowMs)
    histograms.RemoteTimeMs.record(times.completedMs - times.handledMs, nowMs)
    histograms.ResponseQueueTimeMs.record(times.sendingMs - times.completedMs, nowMs)
    histograms.ResponseSendTimeMs.record(nowMs - times.sendingMs, nowMs)
  }

  /** Counts each error code in a response, including NONE, as Kafka does. */
  countErrors(response: unknown, nowMs: number): void {
    if (typeof response !== 'object' || response === null) return
    const fields = response as Readonly<Record<string, unknown>> // any object can be indexed
    for (const key in fields) {
      const value = fields[key]
      if (key === 'errorCode' && typeof value === 'number') this.#mark(this.errors, value, nowMs)
      else if (Array.isArray(value)) for (const item of value) this.countErrors(item, nowMs)
    }
  }

  #mark(meters: Map<number, Meter>, key: number, nowMs: number): void {
    let meter = meters.get(key)
    if (meter === undefined) {
      meter = new Meter(this.#clock)
      meters.set(key, meter)
    }
    meter.mark(1, nowMs)
  }
}

/** The metrics of all APIs of a node. The MBeans of an API appear with its first request. */
export class RequestMetrics {
  readonly clock: Clock
  readonly #apis = new Map<string, ApiMetrics>()

  constructor(clock: Clock) {
    this.clock = clock
  }

  /** `name` is the name of an API, `FetchConsumer` or `FetchFollower`. */
  of(name: string): ApiMetrics {
    const known = this.#apis.get(name)
    if (known !== undefined) return known
    const api = new ApiMetrics(this.clock)
    this.#apis.set(name, api)
    return api
  }

  register(registry: MBeanRegistry, errorNameOf: (code: number) => string): void {
    const prefix = 'kafka.network:type=RequestMetrics,name='
    const apis = () => [...this.#apis].map(([request, api]) => [{ request }, api] as const)
    for (const name of HISTOGRAMS)
      registry.addEach(prefix + name, apis, (api) => api.histograms[name].attributes())
    registry.addEach(
      `${prefix}RequestsPerSec`,
      () =>
        apis().flatMap(([tags, api]) =>
          [...api.versions].map(
            ([version, meter]) => [{ ...tags, version: String(version) }, meter] as const,
          ),
        ),
      (meter) => meter.attributes('requests'),
    )
    registry.addEach(
      `${prefix}ErrorsPerSec`,
      () =>
        apis().flatMap(([tags, api]) =>
          [...api.errors].map(([code, meter]) => [{ ...tags, error: errorNameOf(code) }, meter] as const),
        ),
      (meter) => meter.attributes('requests'),
    )
  }
}
