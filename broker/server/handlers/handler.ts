/**
 * The types of request handlers. A handler validates a request, calls a service and creates the response.
 * Handlers are stateless. State and algorithms belong in `replication`, `group` and `controller`.
 */

import { answersRemovedVersions, type KafkaRelease, type VersionRange } from '../../model/index.ts'
import type { AnyApiCodec, ApiCodec, BufferPool, KafkaError } from '../../protocol/index.ts'
import type { Principal, Session } from './session.ts'

/** The context of a request: everything except its body. */
export interface RequestContext<Services> {
  readonly version: number
  readonly clientId: string
  readonly session: Session
  /** The original client, if a broker has forwarded the request in an Envelope. */
  readonly forwardedFor?: Principal
  readonly services: Services
  /** The buffer pool for large byte fields of the response. */
  readonly buffers: BufferPool
  /**
   * The number of bytes that the handler used to convert records. It is reported as the metric `TemporaryMemoryBytes`.
   */
  temporaryBytes?: number
  /** Returns the error with which a fault rule refuses a partition of a Produce or Fetch request, or null. */
  refusalOf?: ((topic: string, partition: number) => KafkaError | null) | undefined
  /** What the observer cannot see in the response: the reads of a Fetch, or the unsent response for acks=0. */
  outcome?: unknown
  /**
   * Registers a task that runs once, after the response is sent or dropped. The task also runs if the handler creates
   * no response.
   */
  readonly onSent: (task: () => void) => void
}

/**
 * The handler of one API. `handle` returns null only if the protocol requires no response (acks=0). `fail` creates the
 * response for a request-level error. Without `fail`, such an error closes the connection. This type erases the request
 * and response types; `defineHandler` checks them.
 */
export interface AnyHandler<Services> {
  readonly api: AnyApiCodec
  readonly versions: VersionRange
  handle(request: unknown, context: RequestContext<Services>): unknown
  fail?(error: KafkaError, request: unknown, version: number): unknown
}

/** The handlers of one listener by API key. The ApiVersions response is built from this table. */
export type HandlerTable<Services> = ReadonlyMap<number, AnyHandler<Services>>

/** Returns the versions that a handler answers in a cluster that acts as this release. */
export function answeredVersions({ api, versions }: AnyHandler<never>, release: KafkaRelease): VersionRange {
  return api.hasRemovedVersions && answersRemovedVersions(release) ? { ...versions, min: 0 } : versions
}

/** Returns a function that defines a handler and infers its request and response types from the codec. */
export function defineHandler<Services>() {
  return <Request, RequestInput, Response, ResponseInput>(handler: {
    readonly api: ApiCodec<Request, RequestInput, Response, ResponseInput>
    readonly versions: VersionRange
    readonly handle: (
      request: Request,
      context: RequestContext<Services>,
    ) => ResponseInput | null | Promise<ResponseInput | null>
    readonly fail?: (error: KafkaError, request: Request, version: number) => ResponseInput
  }): AnyHandler<Services> => handler as unknown as AnyHandler<Services> // The cast is safe, because each request is decoded with the codec of its handler.
}
