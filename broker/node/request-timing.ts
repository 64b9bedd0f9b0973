import { followerOf } from '../handlers/01-fetch.ts'
import type { ApiMetrics, RequestMetrics, RequestTimes } from '../metrics/request-metrics.ts'
import type { Response } from '../net/server-connection.ts'
import type { AnyApiCodec } from '../wire/codec.ts'
import { type FetchRequest, fetch } from '../wire/generated/fetch.ts'

/** Measures the steps of one request, and records them when the response is sent. */
export class RequestTiming implements RequestTimes {
  readonly receivedMs: number
  readonly startedMs: number
  handledMs = 0
  completedMs = 0
  sendingMs = 0
  readonly version: number
  readonly sizeBytes: number
  readonly #metrics: RequestMetrics
  readonly #api: ApiMetrics
  /** Kafka also counts a fetch as `FetchConsumer` or `FetchFollower`. */
  #fetchKind: ApiMetrics | null = null
  #isWaiting = false

  constructor(
    metrics: RequestMetrics,
    api: AnyApiCodec,
    frame: { readonly version: number; readonly sizeBytes: number; readonly receivedMs: number },
  ) {
    this.#metrics = metrics
    this.#api = metrics.of(api.name)
    this.version = frame.version
    this.sizeBytes = frame.sizeBytes
    this.receivedMs = frame.receivedMs
    this.startedMs = metrics.clock.monotonicMs()
  }

  onDecoded(api: AnyApiCodec, request: unknown): void {
    if (api.key !== fetch.key) return
    const follower = followerOf(request as FetchRequest) // the key determines the type
    this.#fetchKind = this.#metrics.of(follower === null ? 'FetchConsumer' : 'FetchFollower')
  }

  /** The handler has returned without a response. */
  startWaiting(): void {
    this.handledMs = this.#metrics.clock.monotonicMs()
    this.#isWaiting = true
    this.#api.waitingCount += 1
  }

  stopWaiting(): void {
    if (this.#isWaiting) this.#api.waitingCount -= 1
    this.#isWaiting = false
  }

  /** Returns the response with callbacks that end the measurement. `body` is the response before it was encoded. */
  complete(body: unknown, { chunks, onSent }: Response): Response {
    const { clock } = this.#metrics
    this.stopWaiting()
    this.completedMs = clock.monotonicMs()
    this.handledMs ||= this.completedMs
    this.sendingMs = this.completedMs
    this.#api.countErrors(body, this.completedMs)
    return {
      chunks,
      onSending: (nowMs) => {
        this.sendingMs = nowMs
      },
      onSent: () => {
        const nowMs = clock.monotonicMs()
        this.#api.record(this, nowMs)
        this.#fetchKind?.record(this, nowMs)
        onSent?.()
      },
    }
  }
}
