import { type FetchRequest, type FetchResponseInput, fetch } from '../../../protocol/generated/fetch.ts'
import { type ProduceResponseInput, produce } from '../../../protocol/generated/produce.ts'
import type { AnyApiCodec } from '../../../protocol/index.ts'
import { followerOf } from '../../handlers/01-fetch.ts'
import type { ApiMetrics, RequestMetrics, RequestTimes } from '../../metrics/request-metrics.ts'
import type { Response } from '../../net/server-connection.ts'

type MutableRequestTimes = Record<keyof RequestTimes, number>

/**
 * Records the metrics of one request. If the request is sampled, also measures the duration of each processing phase.
 */
export class RequestMetricsRecorder {
  readonly #metrics: RequestMetrics
  readonly #apiMetrics: ApiMetrics
  readonly #apiKey: number
  readonly #version: number
  /** Null if the request is not sampled. */
  readonly #times: MutableRequestTimes | null = null
  /** As in Kafka, a fetch is counted twice: as `Fetch`, and as either `FetchConsumer` or `FetchFollower`. */
  #consumerOrFollowerMetrics: ApiMetrics | null = null
  #isWaiting = false

  constructor(
    metrics: RequestMetrics,
    api: AnyApiCodec,
    frame: { readonly version: number; readonly sizeBytes: number; readonly receivedMs: number },
  ) {
    this.#metrics = metrics
    this.#apiMetrics = metrics.forApi(api)
    this.#apiKey = api.key
    this.#version = frame.version
    const samplingWeight = this.#apiMetrics.decideSampleWeight()
    if (samplingWeight === 0) return
    this.#times = {
      weight: samplingWeight,
      sizeBytes: frame.sizeBytes,
      temporaryBytes: 0,
      receivedMs: frame.receivedMs,
      startedMs: metrics.clock.monotonicMs(),
      handledMs: 0,
      completedMs: 0,
      sendingMs: 0,
    }
  }

  onDecoded(request: unknown): void {
    if (this.#apiKey !== fetch.key) return
    const follower = followerOf(request as FetchRequest) // the API key determines the type
    this.#consumerOrFollowerMetrics = this.#metrics.forName(
      follower === null ? 'FetchConsumer' : 'FetchFollower',
    )
  }

  /** Called when the handler has returned, but its response is still pending. */
  startWaiting(): void {
    if (this.#times !== null) this.#times.handledMs = this.#metrics.clock.monotonicMs()
    this.#isWaiting = true
    this.#apiMetrics.waitingCount += 1
  }

  stopWaiting(): void {
    if (this.#isWaiting) this.#apiMetrics.waitingCount -= 1
    this.#isWaiting = false
  }

  /**
   * Counts the request and its errors, and returns the response to send. `body` is the response before it was encoded.
   */
  complete(body: unknown, response: Response, temporaryBytes = 0): Response {
    this.stopWaiting()
    this.#apiMetrics.countRequest(this.#version)
    this.#consumerOrFollowerMetrics?.countRequest(this.#version)
    if (body !== null) this.#countErrors(body)
    return this.#times === null ? response : this.#withSendTiming(this.#times, response, temporaryBytes)
  }

  #withSendTiming(times: MutableRequestTimes, response: Response, temporaryBytes: number): Response {
    const { clock } = this.#metrics
    times.temporaryBytes = temporaryBytes
    times.completedMs = clock.monotonicMs()
    times.handledMs ||= times.completedMs
    times.sendingMs = times.completedMs
    return {
      chunks: response.chunks,
      onSending: (nowMs) => {
        times.sendingMs = nowMs
      },
      onSent: () => {
        const nowMs = clock.monotonicMs()
        this.#apiMetrics.record(times, nowMs)
        this.#consumerOrFollowerMetrics?.record(times, nowMs)
        response.onSent?.()
      },
    }
  }

  /**
   * Counts each error code, including NONE, as Kafka does. Produce and Fetch have a fast path, because a generic search
   * through all response fields would be too slow for these APIs.
   */
  #countErrors(body: unknown): void {
    const apiMetrics = this.#apiMetrics
    if (this.#apiKey === produce.key) {
      const { responses } = body as ProduceResponseInput // the API key determines the type
      for (const { partitionResponses = [] } of responses)
        for (const { errorCode } of partitionResponses) apiMetrics.countResponse(errorCode)
    } else if (this.#apiKey === fetch.key) {
      const response = body as FetchResponseInput // the API key determines the type
      apiMetrics.countResponse(response.errorCode)
      for (const { partitions = [] } of response.responses ?? [])
        for (const { errorCode } of partitions) apiMetrics.countResponse(errorCode)
    } else countErrorFields(body, apiMetrics)
  }
}

function countErrorFields(body: unknown, apiMetrics: ApiMetrics): void {
  if (typeof body !== 'object' || body === null) return
  const fields = body as Readonly<Record<string, unknown>> // Safe cast: `body` is a non-null object.
  for (const key in fields) {
    const value = fields[key]
    if (key === 'errorCode' && typeof value === 'number') apiMetrics.countResponse(value)
    else if (Array.isArray(value)) for (const item of value) countErrorFields(item, apiMetrics)
  }
}
