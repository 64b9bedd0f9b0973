import type http from 'node:http'
import { Readable } from 'node:stream'
import { finished, pipeline } from 'node:stream/promises'

/** Maximum time for which the rest of a refused request is read and discarded. */
const DISCARD_TIMEOUT_MS = 30_000

/** The response of a handler. */
export interface HttpReply {
  /** The HTTP status. Default: 200. */
  readonly status?: number
  readonly headers?: Readonly<Record<string, string>>
  /** An async iterable is streamed with backpressure. */
  readonly body: string | Uint8Array | AsyncIterable<string | Uint8Array>
  /** Over HTTP/2, sends each line of a streamed text in its own frame, for clients that parse each chunk alone. */
  readonly hasFramePerLine?: boolean
}

/** Returns a JSON response with `Cache-Control: no-store`. */
export function jsonReply(
  value: object,
  { status = 200, headers = {} }: Pick<HttpReply, 'status' | 'headers'> = {},
): HttpReply {
  return {
    status,
    headers: { 'content-type': 'application/json; charset=utf-8', 'cache-control': 'no-store', ...headers },
    body: `${JSON.stringify(value)}\n`,
  }
}

/**
 * Sends the response, and resolves when the body has been written. For a streamed body, rejects if the stream fails or
 * the client disconnects.
 */
export async function sendReply(response: http.ServerResponse, reply: HttpReply): Promise<void> {
  const { status = 200, headers, body } = reply
  const isWhole = typeof body === 'string' || body instanceof Uint8Array
  if (isWhole && status >= 400 && response.req.httpVersionMajor === 1 && !response.req.complete)
    return sendEarlyRefusal(response, { status, headers, body })
  response.writeHead(status, headers)
  if (isWhole) response.end(body)
  else if (response.req.method === 'HEAD') response.end()
  else if (reply.hasFramePerLine === true && response.req.httpVersionMajor === 2)
    await sendFrames(response, body)
  else await pipeline(Readable.from(body, { objectMode: false }), response)
}

/**
 * Sends the whole response at once, but ends it only after the request. Many clients read nothing until they have sent their body.
 * If the connection closed before that, they would see a broken pipe instead of the refusal, and retry.
 */
async function sendEarlyRefusal(
  response: http.ServerResponse,
  { status, headers, body }: { status: number; headers: HttpReply['headers']; body: string | Uint8Array },
): Promise<void> {
  response.writeHead(status, { ...headers, 'content-length': Buffer.byteLength(body) }).write(body)
  await finished(response.req.resume(), { signal: AbortSignal.timeout(DISCARD_TIMEOUT_MS) }).then(
    () => response.end(),
    () => response.destroy(), // the client has left, or keeps sending
  )
}

/** Node joins the writes that wait, so each line is written after the one before it has left. */
async function sendFrames(
  response: http.ServerResponse,
  body: AsyncIterable<string | Uint8Array>,
): Promise<void> {
  for await (const chunk of body)
    for (const line of typeof chunk === 'string' ? (chunk.match(/[^\n]+\n?|\n/g) ?? []) : [chunk])
      await new Promise<void>((resolve, reject) =>
        response.write(line, (error) => (error ? reject(error) : resolve())),
      )
  response.end()
}
