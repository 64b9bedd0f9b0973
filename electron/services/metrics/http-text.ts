/** HTTP requests to metrics endpoints and webhooks, with a timeout and a maximum response size. */
import { describeError } from '#broker/base/logger'
import { MIB } from '#broker/base/units'
import { AppError } from '#contract/errors'

const TIMEOUT_MS = 8_000

export interface TextRequest {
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
  { url, authorization, json, maxBytes, signal }: TextRequest,
  onText: (text: string) => void,
): Promise<void> {
  const { host, username, password } = new URL(url)
  if (username + password !== '')
    throw new AppError('invalid-input', 'Remove the username and password from the address.')
  const endpointError = (problem: string) => new AppError('broker-error', `${host} ${problem}.`)
  const abortController = new AbortController()
  const abort = () => abortController.abort()
  const timer = setTimeout(abort, signal.aborted ? 0 : TIMEOUT_MS)
  signal.addEventListener('abort', abort)
  try {
    const response = await fetch(url, {
      ...(json === undefined ? {} : { method: 'POST', body: JSON.stringify(json) }),
      headers: { 'content-type': 'application/json', ...(authorization ? { authorization } : {}) },
      redirect: 'manual',
      signal: abortController.signal,
    })
    if (!response.ok) {
      await response.body?.cancel()
      throw endpointError(
        `responded with HTTP status ${response.status}${response.status === 401 ? '. Check the username and password' : ''}`,
      )
    }
    const decoder = new TextDecoder()
    let sizeBytes = 0
    for await (const chunk of response.body ?? []) {
      sizeBytes += chunk.length
      if (sizeBytes > maxBytes) throw endpointError(`sent more than ${maxBytes / MIB} MiB`)
      onText(decoder.decode(chunk, { stream: true }))
    }
  } catch (error) {
    if (error instanceof AppError) throw error
    if (abortController.signal.aborted) throw endpointError('did not respond in time')
    const reason = describeError(error instanceof Error ? (error.cause ?? error) : error)
    throw endpointError(
      `cannot be reached: ${reason.includes('ECONNREFUSED') ? 'the connection was refused' : reason}`,
    )
  } finally {
    clearTimeout(timer)
    signal.removeEventListener('abort', abort)
  }
}
