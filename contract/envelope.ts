/**
 * The RPC messages that the UI and the back end exchange, and the transport that carries them. The Electron host and
 * the HTTP host use the same messages; `electron/host/conformance.test.ts` tests both.
 */
import { z } from 'zod'
import { WireError } from './errors.ts'

const CallId = z.number().int().min(0)

/** A message from the UI to the back end. */
export const ClientMessage = z.discriminatedUnion('type', [
  /** Start a query or mutation. */
  z.object({
    type: z.literal('call'),
    id: CallId,
    area: z.string(),
    method: z.string(),
    input: z.unknown(),
    /** See `CallOptions`. */
    requestId: z.uuid().optional(),
    /** Asks only for the outcome of the request. It is cancelled if it still runs, and not started if it is new. */
    isCancelled: z.boolean().optional(),
  }),
  /** Start a stream. `credit` is the number of items that the service can send before it must wait. */
  z.object({
    type: z.literal('open'),
    id: CallId,
    area: z.string(),
    method: z.string(),
    input: z.unknown(),
    credit: z.number().int().min(1).max(10_000),
  }),
  /** Allow the service to send `credit` more items of a stream. */
  z.object({ type: z.literal('credit'), id: CallId, credit: z.number().int().min(1).max(10_000) }),
  /** Stop a call or a stream. */
  z.object({ type: z.literal('cancel'), id: CallId }),
])
export type ClientMessage = z.infer<typeof ClientMessage>

/** A message from the back end to the UI. */
export const HostMessage = z.discriminatedUnion('type', [
  z.object({ type: z.literal('result'), id: CallId, output: z.unknown() }),
  z.object({ type: z.literal('item'), id: CallId, item: z.unknown() }),
  z.object({ type: z.literal('end'), id: CallId }),
  z.object({ type: z.literal('error'), id: CallId, error: WireError }),
])
export type HostMessage = z.infer<typeof HostMessage>

/** A connection between the UI and the back end. Messages arrive in order. */
export interface Transport {
  /** Sends a JSON value, which can contain `Bytes`. Sending on a closed transport does nothing. */
  send(message: unknown): void
  onMessage(listener: (message: unknown) => void): void
  onClose(listener: () => void): void
  close(): void
}

/** The default number of items that a service can send on a stream before it must wait for the client to read them. */
export const STREAM_CREDIT = 64

/** Maximum number of open calls and streams per transport. Further calls are rejected. */
export const MAX_CALLS_IN_FLIGHT = 256

/** The back end remembers the outcome of a call with a `requestId` for this time. */
export const REQUEST_MEMORY_MS = 240_000
