/** HTTP requests to metrics endpoints and webhooks, with a timeout and a maximum response size. */

import { describeError } from '#broker/base'
import {
  findServiceError,
  type HttpEndpoint,
  ServiceClient,
  type ServiceError,
  systemRuntime,
} from '#broker/system'
import { AppError } from '#contract/errors'

const TIMEOUT_MS = 8_000

export interface TextRequest extends Pick<HttpEndpoint, 'proxy' | 'tls'> {
  readonly url: string
  readonly authorization?: string | null
  /** The JSON body to POST. If it is omitted, the request is a GET. */
  readonly json?: object
  readonly maxBytes: number
  /** Default: 8 s. */
  readonly timeoutMs?: number
  readonly signal: AbortSignal
}

/**
 * Passes the response to `onText` in chunks.
 * @throws AppError with code `broker-error`. The message includes only the host, not the full URL.
 */
export async function requestText(
  { url, authorization = null, proxy, tls, json, maxBytes, timeoutMs = TIMEOUT_MS, signal }: TextRequest,
  onText: (text: string) => void,
): Promise<void> {
  const { host, username, password } = new URL(url)
  if (username + password !== '')
    throw new AppError('invalid-input', 'Remove the username and password from the address.')
  const client = new ServiceClient(
    systemRuntime,
    { url, authorization, proxy, tls },
    {
      name: 'The server',
      timeoutMs,
      headers: { 'content-type': 'application/json', connection: 'close' },
      followsRedirects: false,
      triesOnce: true,
    },
  )
  try {
    await client.send({ body: json, maxResponseBytes: maxBytes, onText, signal })
  } catch (error) {
    const failedCall = findServiceError(error)
    if (failedCall?.cause instanceof AppError) throw failedCall.cause // thrown by `onText`
    throw new AppError('broker-error', `${host} ${describeProblem(failedCall, timeoutMs)}.`, { cause: error })
  }
}

/** Leaves out the body of the answer, which can repeat the secret URL of a webhook. */
function describeProblem(error: ServiceError | null, timeoutMs: number): string {
  if (error === null || error.failure === 'timeout') return `did not respond in time (${timeoutMs / 1_000} s)`
  if (error.failure === 'unreachable')
    return `cannot be reached: ${describeError(error.cause).replace(/\.$/, '')}`
  return `responded with HTTP status ${error.status}${error.status === 401 ? '. Check the username and password' : ''}`
}
