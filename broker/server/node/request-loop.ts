/**
 * Processes a request frame: decodes the header and the body, calls the handler, and encodes the response. Rejects
 * unsupported API versions. A malformed request closes the connection. A failed assertion crashes the worker.
 */

import { assert, describeError, fieldsOf, type Logger } from '../../base/index.ts'
import type { KafkaRelease } from '../../model/index.ts'
import { apiVersions } from '../../protocol/generated/api-versions.ts'
import { saslAuthenticate } from '../../protocol/generated/sasl-authenticate.ts'
import { saslHandshake } from '../../protocol/generated/sasl-handshake.ts'
import {
  type AnyApiCodec,
  BufferPool,
  decodeRequestHeader,
  encodeResponseHeader,
  errorCode,
  KafkaError,
  Reader,
  type RequestHeader,
  Writer,
} from '../../protocol/index.ts'
import type { SaslAuthentication } from '../../security/index.ts'
import type { IncomingRequest, ObservedCall } from '../applications/observer/observed-call.ts'
import { advertisedApiVersions } from '../handlers/18-api-versions.ts'
import {
  type AnyHandler,
  answeredVersions,
  type HandlerTable,
  type RequestContext,
} from '../handlers/handler.ts'
import { Session, type SessionSecurity } from '../handlers/session.ts'
import type { RequestMetrics } from '../metrics/request-metrics.ts'
import type { FrameProcessor, Response, ServerConnection } from '../net/server-connection.ts'
import { RequestMetricsRecorder } from './metrics/request-metrics-recorder.ts'
import type { MeasuredRequest, QuotaMeasurement, RequestQuotas } from './request-quotas.ts'

/** Size in bytes of the smallest request: API key, version, correlation id. */
const MIN_REQUEST_BYTES = 8

const PRODUCE_KEY = 0

/** Requests that a client can send before it is authenticated. */
const API_KEYS_BEFORE_AUTHENTICATION: ReadonlySet<number> = new Set([
  apiVersions.key,
  saslHandshake.key,
  saslAuthenticate.key,
])

/** The settings of a request loop. */
export interface RequestLoopOptions<Services> {
  readonly handlers: HandlerTable<Services>
  readonly services: Services
  /** Name of the listener. */
  readonly listener: string
  /** How clients authenticate, and what they may do. Default: everything is allowed. */
  readonly security?: SessionSecurity
  /** Client quotas. Default: no limits. */
  readonly quotas?: RequestQuotas
  /** The Kafka release whose API versions the node advertises. */
  readonly release: KafkaRelease
  readonly logger: Logger
  /** Resolves when the node is ready. Requests that arrive earlier wait. */
  readonly ready: Promise<void>
  /** Called for any error that is not a KafkaError, because that indicates a bug. */
  readonly onFatal: (error: unknown) => void
  /** The buffer pool for large responses. Default: a new pool. */
  readonly buffers?: BufferPool
  /** Default: requests are not measured. */
  readonly metrics?: RequestMetrics | undefined
  /** Default: clients are not observed, and no fault rule applies. */
  readonly observer?: RequestObserver<Services> | undefined
}

/** The part of `BrokerObserver` that the loop calls. */
interface RequestObserver<Services> {
  begin(incoming: IncomingRequest<Services>): ObservedCall | null
  reject(
    context: RequestContext<Services>,
    failure: { header: RequestHeader; body: Buffer; reason: string },
  ): void
}

/** Counts the outcomes of SASL authentications on a listener. */
export interface AuthenticationCounts {
  successful: number
  failed: number
  /** Connections that were closed because their session had expired (KIP-368). */
  expired: number
}

interface PendingRequest<Services> {
  readonly header: RequestHeader
  readonly context: RequestContext<Services>
  readonly sizeBytes: number
  onSent: (() => void) | null
  metricsRecorder: RequestMetricsRecorder | null
  observedCall: ObservedCall | null
}

/** Processes the requests of one listener. */
export class RequestLoop<Services> implements FrameProcessor {
  readonly authenticationCounts: AuthenticationCounts = { successful: 0, failed: 0, expired: 0 }
  readonly #options: RequestLoopOptions<Services>
  readonly #buffers: BufferPool
  /** All responses use the same writer, because encoding is synchronous. */
  readonly #writer = new Writer()
  readonly #sessions = new WeakMap<ServerConnection, Session>()
  #isReady = false

  constructor(options: RequestLoopOptions<Services>) {
    this.#options = options
    this.#buffers = options.buffers ?? new BufferPool()
    void options.ready.then(() => (this.#isReady = true))
  }

  isPipelined(frame: Buffer): boolean {
    return frame.length >= MIN_REQUEST_BYTES && frame.readInt16BE(0) === PRODUCE_KEY && this.#isReady
  }

  process(frame: Buffer, connection: ServerConnection, receivedMs: number): Response | Promise<Response> {
    if (!this.#isReady) return this.#options.ready.then(() => this.process(frame, connection, receivedMs))
    if (frame.length < MIN_REQUEST_BYTES)
      throw new KafkaError('INVALID_REQUEST', 'The request is shorter than its header')
    const reader = new Reader(frame)
    const header = decodeRequestHeader(reader)
    const session = this.#getOrCreateSession(connection)
    if (session.firstCorrelationId === -1) session.firstCorrelationId = header.correlationId
    session.lastCorrelationId = header.correlationId
    if (session.authentication !== null && !API_KEYS_BEFORE_AUTHENTICATION.has(header.apiKey))
      this.#requireAuthenticated(session.authentication)
    const pendingRequest = this.#createPendingRequest(header, session, frame.length)
    const { context } = pendingRequest
    const { handlers, metrics, observer } = this.#options
    const handler = handlers.get(header.apiKey)
    const body = frame.subarray(frame.length - reader.remaining)
    let request: unknown
    try {
      if (handler === undefined)
        throw new KafkaError('INVALID_REQUEST', `API key ${header.apiKey} is not supported`)
      const { min, max } = answeredVersions(handler, this.#options.release)
      if (header.apiVersion < min || header.apiVersion > max)
        return this.#respondToUnsupportedVersion(handler, header)
      if (metrics !== undefined)
        pendingRequest.metricsRecorder = new RequestMetricsRecorder(metrics, handler.api, {
          version: header.apiVersion,
          sizeBytes: frame.length,
          receivedMs,
        })
      request = handler.api.request.decode(reader, header.apiVersion)
    } catch (error) {
      observer?.reject(context, { header, body, reason: describeError(error) })
      throw error
    }
    pendingRequest.observedCall = observer?.begin({ handler, request, body, context }) ?? null
    pendingRequest.metricsRecorder?.onDecoded(request)
    return this.#handle(handler, request, pendingRequest)
  }

  #requireAuthenticated(authentication: SaslAuthentication): void {
    try {
      authentication.requireAuthenticated()
    } catch (error) {
      if (authentication.identity !== null) this.authenticationCounts.expired += 1
      throw error
    }
  }

  #createPendingRequest(
    header: RequestHeader,
    session: Session,
    sizeBytes: number,
  ): PendingRequest<Services> {
    const pendingRequest: PendingRequest<Services> = {
      header,
      sizeBytes,
      onSent: null,
      metricsRecorder: null,
      observedCall: null,
      context: {
        version: header.apiVersion,
        clientId: header.clientId ?? '',
        session,
        services: this.#options.services,
        buffers: this.#buffers,
        temporaryBytes: 0,
        outcome: undefined,
        onSent: (task) => {
          assert(pendingRequest.onSent === null, 'a response must not have more than one onSent callback')
          pendingRequest.onSent = task
        },
      },
    }
    return pendingRequest
  }

  #getOrCreateSession(connection: ServerConnection): Session {
    const existingSession = this.#sessions.get(connection)
    if (existingSession !== undefined) return existingSession
    const session = new Session(this.#options.listener, connection, this.#options.security)
    this.#sessions.set(connection, session)
    return session
  }

  #handle(
    handler: AnyHandler<Services>,
    request: unknown,
    pendingRequest: PendingRequest<Services>,
  ): Response | Promise<Response> {
    let quotaMeasurement: QuotaMeasurement | null = null
    const { authentication } = pendingRequest.context.session
    const { observedCall } = pendingRequest
    const isLogin = handler.api.key === saslAuthenticate.key && authentication?.identity === null
    const encode = (response: unknown): Response => {
      const chunks =
        response === null
          ? null
          : (quotaMeasurement?.time(() => this.#encode(handler.api, pendingRequest.header, response)) ??
            this.#encode(handler.api, pendingRequest.header, response))
      const throttleFields =
        quotaMeasurement === null ? null : this.#throttle(quotaMeasurement, chunks, pendingRequest)
      if (throttleFields === null || response === null) return { chunks, onSent: pendingRequest.onSent }
      const throttledResponse = { ...(response as object), ...throttleFields } // every response is an object
      return {
        chunks: this.#encode(handler.api, pendingRequest.header, throttledResponse),
        onSent: pendingRequest.onSent,
      }
    }
    const respond = (response: unknown): Response => {
      if (isLogin && authentication.identity !== null) this.authenticationCounts.successful += 1
      if (isLogin && Number(fieldsOf(response)['errorCode']) > 0) this.authenticationCounts.failed += 1
      const encodedResponse =
        observedCall === null ? encode(response) : observedCall.complete(response, encode(response))
      return (
        pendingRequest.metricsRecorder?.complete(
          response,
          encodedResponse,
          pendingRequest.context.temporaryBytes,
        ) ?? encodedResponse
      )
    }
    const handleError = (error: unknown): Response => {
      pendingRequest.metricsRecorder?.stopWaiting()
      if (!(error instanceof KafkaError)) {
        this.#options.onFatal(error)
        throw error
      }
      if (handler.fail === undefined) {
        pendingRequest.onSent?.()
        throw error
      }
      this.#options.logger.debug('request failed', { api: handler.api.name, error: describeError(error) })
      return respond(handler.fail(error, request, pendingRequest.header.apiVersion))
    }
    const { quotas } = this.#options
    try {
      if (quotas?.isActive === true)
        quotaMeasurement = quotas.begin(toMeasuredRequest(handler.api, request, pendingRequest))
      quotaMeasurement?.admit()
      const handle = () =>
        observedCall === null ? handler.handle(request, pendingRequest.context) : observedCall.handle()
      const response = quotaMeasurement === null ? handle() : quotaMeasurement.time(handle)
      if (!(response instanceof Promise)) return respond(response)
      pendingRequest.metricsRecorder?.startWaiting()
      return response.then(respond).catch(handleError)
    } catch (error) {
      return handleError(error)
    }
  }

  /**
   * If a quota is exceeded, stops reading from the client and returns the throttle time for the response (KIP-219).
   * Otherwise returns null.
   */
  #throttle(
    measurement: QuotaMeasurement,
    chunks: readonly Uint8Array[] | null,
    { context }: PendingRequest<Services>,
  ): { readonly throttleTimeMs: number } | null {
    const responseBytes = chunks?.reduce((sum, { length }) => sum + length, 0) ?? 0
    const throttleTimeMs = measurement.end(responseBytes)
    if (throttleTimeMs === 0) return null
    context.session.throttle(throttleTimeMs)
    return { throttleTimeMs }
  }

  /**
   * If an ApiVersions request has an unsupported version, returns a v0 response, so that the client can still learn the
   * supported versions. For any other API, throws UNSUPPORTED_VERSION, which closes the connection.
   */
  #respondToUnsupportedVersion(handler: AnyHandler<Services>, header: RequestHeader): Response {
    if (handler.api.key !== apiVersions.key) {
      throw new KafkaError(
        'UNSUPPORTED_VERSION',
        `${handler.api.name} v${header.apiVersion} is not supported`,
      )
    }
    const response = {
      errorCode: errorCode('UNSUPPORTED_VERSION'),
      apiKeys: advertisedApiVersions(this.#options.handlers, this.#options.release),
    }
    return { chunks: this.#encode(handler.api, { ...header, apiVersion: 0 }, response), onSent: null }
  }

  #encode(api: AnyApiCodec, header: RequestHeader, response: unknown): Uint8Array[] {
    try {
      this.#writer.startFrame()
      encodeResponseHeader(this.#writer, api, header)
      api.response.encode(this.#writer, response, header.apiVersion)
    } catch (error) {
      this.#writer.discard()
      throw error
    }
    return this.#writer.finish()
  }
}

function toMeasuredRequest(
  { key }: AnyApiCodec,
  request: unknown,
  { header, context, sizeBytes }: PendingRequest<unknown>,
): MeasuredRequest {
  const { session, clientId } = context
  return { key, version: header.apiVersion, clientId, session, request, sizeBytes }
}
