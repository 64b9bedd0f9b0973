import { isUtf8 } from 'node:buffer'
import type http from 'node:http'
import { assert } from '../../base/index.ts'
import { HttpError } from './http-error.ts'
import { readLines } from './read-lines.ts'

/** The message for a body in another encoding. Decoding it would replace its characters. */
export const NOT_UTF8_MESSAGE =
  'The request body is not UTF-8. Send it in this encoding, and without compression.'

/** The request that a handler receives. */
export class HttpRequest {
  readonly query: URLSearchParams
  readonly headers: http.IncomingHttpHeaders
  /** Aborts when the connection closes. Handlers use this signal to stop streams and long operations. */
  readonly signal: AbortSignal
  /** With HTTP/2, `socket` only wraps the connection (`accept-http2.ts`). */
  readonly #message: http.IncomingMessage & { readonly clientSocket?: http.IncomingMessage['socket'] }
  readonly #params: ReadonlyMap<string, string>
  readonly #maxBodyBytes: number

  constructor(
    message: http.IncomingMessage,
    options: {
      readonly params: ReadonlyMap<string, string>
      readonly query: URLSearchParams
      readonly signal: AbortSignal
      readonly maxBodyBytes: number
    },
  ) {
    this.query = options.query
    this.headers = message.headers
    this.signal = options.signal
    this.#message = message
    this.#params = options.params
    this.#maxBodyBytes = options.maxBodyBytes
  }

  /** The connection of the client. */
  get socket(): http.IncomingMessage['socket'] {
    return this.#message.clientSocket ?? this.#message.socket
  }

  /** Returns the decoded value of the path parameter `{name}`. */
  param(name: string): string {
    const value = this.#params.get(name)
    assert(value !== undefined, 'the route path must contain this parameter', { name })
    return value
  }

  /**
   * Returns a copy of the request that can be passed to another route's handler. Adds `params` to the path parameters
   * and replaces the query.
   */
  rewrite(params: Readonly<Record<string, string>>, query: URLSearchParams): HttpRequest {
    return new HttpRequest(this.#message, {
      params: new Map([...this.#params, ...Object.entries(params)]),
      query,
      signal: this.signal,
      maxBodyBytes: this.#maxBodyBytes,
    })
  }

  /**
   * Returns the parsed JSON body.
   * @throws HttpError 413 when the body is too large, 400 when it is not JSON.
   */
  async json(): Promise<unknown> {
    const text = await this.text()
    try {
      return JSON.parse(text)
    } catch {
      throw new HttpError(400, 'The request body is not valid JSON.')
    }
  }

  /** Returns the body as text, without a byte order mark. @throws HttpError 413 when it is too large, 400 when it is not UTF-8. */
  async text(): Promise<string> {
    const body = await this.#readBody()
    if (!isUtf8(body)) throw new HttpError(400, NOT_UTF8_MESSAGE)
    return body.toString('utf8').replace(/^\uFEFF/, '')
  }

  /** Returns the lines of a body that may never end. The size limit applies to each line. */
  lines(): AsyncIterable<string> {
    return readLines(this.#message.iterator({ destroyOnReturn: false }), this.#maxBodyBytes)
  }

  /** Returns the chunks of a body that may never end. The caller limits what it keeps. */
  chunks(): AsyncIterable<Buffer> {
    return this.#message.iterator({ destroyOnReturn: false })
  }

  async #readBody(): Promise<Buffer> {
    const chunks: Buffer[] = []
    let sizeBytes = 0
    // Do not destroy the stream when the loop throws. That would close the connection before the client receives the
    // 413 response.
    for await (const chunk of this.#message.iterator({ destroyOnReturn: false })) {
      const bytes = chunk as Buffer // no encoding is set, so the chunks are buffers
      sizeBytes += bytes.length
      if (sizeBytes > this.#maxBodyBytes) {
        const errorMessage = `The request body is larger than ${this.#maxBodyBytes} bytes.`
        throw new HttpError(413, errorMessage, { connection: 'close' })
      }
      chunks.push(bytes)
    }
    return Buffer.concat(chunks)
  }
}
