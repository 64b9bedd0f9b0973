/**
 * Remembers the mutations of the window by their request id, so that a repeated request gets the outcome of the first one instead
 * of running again. A request outlives its connection for a moment, because the window reconnects and asks again (ADR 44).
 */
import { REQUEST_MEMORY_MS } from '#contract/envelope'
import { AppError, type WireError } from '#contract/errors'

/** The result or the error of a call. */
export type CallOutcome =
  | { readonly type: 'result'; readonly output: unknown }
  | { readonly type: 'error'; readonly error: WireError }

/** One caller's share of a request. */
export interface JoinedRequest {
  readonly outcome: Promise<CallOutcome>
  cancel(): void
  /** Tells the log that the caller's connection has closed. */
  leave(): void
}

interface LoggedRequest {
  readonly controller: AbortController
  readonly outcome: Promise<CallOutcome>
  callerCount: number
  abandonTimer?: NodeJS.Timeout
}

export class RequestLog {
  readonly #requests = new Map<string, LoggedRequest>()
  readonly #reconnectMs: number

  /** A request is cancelled if it has had no caller for `reconnectMs`. */
  constructor(reconnectMs: number) {
    this.#reconnectMs = reconnectMs
  }

  /** Calls `run` only if the id is new. */
  join(id: string, run: (signal: AbortSignal) => Promise<CallOutcome>): JoinedRequest {
    const request = this.#requests.get(id) ?? this.#start(id, run)
    clearTimeout(request.abandonTimer)
    request.callerCount += 1
    return {
      outcome: request.outcome,
      cancel: () => request.controller.abort(new AppError('cancelled', 'The call was cancelled.')),
      leave: () => {
        request.callerCount -= 1
        if (request.callerCount === 0)
          request.abandonTimer = setTimeout(() => abandon(request), this.#reconnectMs).unref()
      },
    }
  }

  /** Cancels all requests that are still running. */
  close(): void {
    for (const request of this.#requests.values()) abandon(request)
  }

  #start(id: string, run: (signal: AbortSignal) => Promise<CallOutcome>): LoggedRequest {
    const controller = new AbortController()
    const request = { controller, outcome: run(controller.signal), callerCount: 0 }
    this.#requests.set(id, request)
    void request.outcome.then(() => setTimeout(() => this.#requests.delete(id), REQUEST_MEMORY_MS).unref())
    return request
  }
}

function abandon({ controller }: LoggedRequest): void {
  controller.abort(
    new AppError('cancelled', 'Loupe stopped the request, because the window was disconnected.'),
  )
}
