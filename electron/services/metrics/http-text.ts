/** HTTP requests to metrics endpoints and webhooks, with a timeout and a maximum response size. */
import { systemRuntime } from '#broker'
import { describeError } from '#broker/base/logger'
import { HttpClient, type HttpEndpoint, type HttpResponse } from '#broker/http/http-client'
import { AppError } from '#contract/errors'

const TIMEOUT_MS = 8_000

export interface TextRequest extends Pick<HttpEndpoint, 'proxy' | 'tls'> {
  readonly url: string
  readonly authorization?: string | null
  /** The JSON body to POST. If it is omitted, the request is a GET. */
  readonly json?: object
  readonly maxBytes: number
  readonly signal: AbortSignal
}

/**
 * Passes the response to `onText` in chunks.
 * @throws AppError with code `broker-error`. The message includes only the host, not the full URL.
 */
export async function requestText(
  { url, authorization = null, proxy, tls, json, maxBytes, signal }: TextRequest,
  onText: (text: string) => void,
): Promise<void> {
  const { host, username, password } = new URL(url)
  if (username + password !== '')
    throw new AppError('invalid-input', 'Remove the username and password from the address.')
  const endpointError = (problem: string) => new AppError('broker-error', `${host} ${problem}.`)
  const timeoutSignal = AbortSignal.timeout(TIMEOUT_MS)
  let response: HttpResponse
  try {
    response = await new HttpClient(systemRuntime, { url, authorization, proxy, tls }).send({
      ...(json === undefined ? { method: 'GET' } : { method: 'POST', body: JSON.stringify(json) }),
      headers: { 'content-type': 'application/json', connection: 'close' },
      followsRedirects: false,
      maxResponseBytes: maxBytes,
      onText,
      signal: AbortSignal.any([signal, timeoutSignal]),
    })
  } catch (error) {
    if (error instanceof AppError) throw error
    if (timeoutSignal.aborted || signal.aborted) throw endpointError('did not respond in time')
    throw endpointError(`cannot be reached: ${describeError(error).replace(/\.$/, '')}`)
  }
  const advice = response.status === 401 ? '. Check the username and password' : ''
  if (!response.isOk) throw endpointError(`responded with HTTP status ${response.status}${advice}`)
}
