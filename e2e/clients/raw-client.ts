/** A Kafka test client that does not validate what it sends. It can send any bytes, and any request in any version. */
import net from 'node:net'
import type { ApiCodec } from '#broker/protocol/codec'
import { FrameAssembler, withLengthPrefix } from '#broker/protocol/frame'
import { decodeResponseHeader, encodeRequestHeader } from '#broker/protocol/header'
import { Reader } from '#broker/protocol/reader'
import { Writer } from '#broker/protocol/writer'
import { scaleTimeout } from '#broker/testing/time-limits'

/** Maximum time to wait for a response or for the broker to close the connection. */
const RESPONSE_TIMEOUT_MS = scaleTimeout(10_000)

const MAX_RESPONSE_BYTES = 256 * 1024 * 1024

/** The broker closed the connection without a response. */
export class ConnectionClosedError extends Error {
  constructor() {
    super('the broker closed the connection')
    this.name = 'ConnectionClosed'
  }
}

export class RawClient {
  /** The correlation ids of the responses, in order of arrival. */
  readonly responseCorrelationIds: number[] = []
  readonly #socket: net.Socket
  readonly #assembler = new FrameAssembler({ maxFrameBytes: MAX_RESPONSE_BYTES })
  readonly #frames = new Map<number, Buffer>()
  readonly #listeners = new Set<() => void>()
  #isClosed = false
  #nextCorrelationId = 1

  /** Connects to `host:port`, or to the first of several addresses. */
  static async connect(bootstrap: string): Promise<RawClient> {
    const [host, port] = (bootstrap.split(',')[0] ?? '').split(':')
    const socket = net.connect({ host: host ?? '', port: Number(port), noDelay: true })
    await new Promise<void>((resolve, reject) => {
      socket.once('connect', resolve)
      socket.once('error', reject)
    })
    return new RawClient(socket)
  }

  private constructor(socket: net.Socket) {
    this.#socket = socket
    socket.on('data', (chunk: Buffer) => {
      this.#assembler.push(chunk, (frame) => {
        const correlationId = frame.readInt32BE(0)
        this.responseCorrelationIds.push(correlationId)
        this.#frames.set(correlationId, Buffer.from(frame))
      })
      this.#notifyListeners()
    })
    socket.on('error', () => {}) // the 'close' event follows
    socket.on('close', () => {
      this.#isClosed = true
      this.#notifyListeners()
    })
  }

  get isClosed(): boolean {
    return this.#isClosed
  }

  /** Sends raw bytes. */
  write(bytes: Uint8Array): void {
    this.#socket.write(bytes)
  }

  /** Sends `body` with a length prefix. */
  writeFrame(body: Uint8Array): void {
    this.#socket.write(Buffer.concat(withLengthPrefix([body])))
  }

  /** Sends a request without waiting. Returns the correlation id. */
  sendRequest<Req, ReqInput, Res, ResInput>(
    api: ApiCodec<Req, ReqInput, Res, ResInput>,
    request: ReqInput,
    version: number,
  ): number {
    const correlationId = this.#nextCorrelationId++
    this.writeFrame(encodeRequest(api, request, { version, correlationId }))
    return correlationId
  }

  /**
   * Waits for the response with `correlationId`. Rejects if the connection closes (`ConnectionClosedError`) or the wait
   * times out.
   */
  async waitForFrame(correlationId: number, timeoutMs = RESPONSE_TIMEOUT_MS): Promise<Buffer> {
    await this.#waitUntil(`response ${correlationId}`, () => this.#frames.has(correlationId), timeoutMs)
    const frame = this.#frames.get(correlationId)
    if (frame === undefined) throw new ConnectionClosedError()
    this.#frames.delete(correlationId)
    return frame
  }

  /** Sends a request and decodes the response. */
  async call<Req, ReqInput, Res, ResInput>(
    api: ApiCodec<Req, ReqInput, Res, ResInput>,
    request: ReqInput,
    version: number,
    timeoutMs = RESPONSE_TIMEOUT_MS,
  ): Promise<Res> {
    const frame = await this.waitForFrame(this.sendRequest(api, request, version), timeoutMs)
    const reader = new Reader(frame)
    decodeResponseHeader(reader, api, version)
    const response = api.response.decode(reader, version)
    if (reader.remaining > 0)
      throw new TypeError(`${reader.remaining} unexpected bytes after the ${api.name} response`)
    return response
  }

  /** Resolves when the broker has closed the connection. */
  async waitForClose(timeoutMs = RESPONSE_TIMEOUT_MS): Promise<void> {
    await this.#waitUntil('the broker to close the connection', () => this.#isClosed, timeoutMs)
  }

  /** Stops reading from the socket, so that responses accumulate in the broker. */
  pause(): void {
    this.#socket.pause()
  }

  close(): void {
    this.#socket.destroy()
  }

  #notifyListeners(): void {
    for (const listener of Array.from(this.#listeners)) listener()
  }

  #waitUntil(description: string, condition: () => boolean, timeoutMs: number): Promise<void> {
    return new Promise((resolve, reject) => {
      const finish = (callback: () => void) => {
        clearTimeout(timer)
        this.#listeners.delete(check)
        callback()
      }
      const check = () => {
        if (condition() || this.#isClosed) finish(resolve)
      }
      const timer = setTimeout(
        () => finish(() => reject(new TypeError(`timed out after ${timeoutMs} ms: ${description}`))),
        timeoutMs,
      )
      this.#listeners.add(check)
      check()
    })
  }
}

/** Encodes the header and body of a request, without the length prefix. */
export function encodeRequest<Req, ReqInput, Res, ResInput>(
  api: ApiCodec<Req, ReqInput, Res, ResInput>,
  request: ReqInput,
  call: { readonly version: number; readonly correlationId: number },
): Buffer {
  const writer = new Writer()
  encodeRequestHeader(writer, api, {
    apiVersion: call.version,
    correlationId: call.correlationId,
    clientId: 'raw',
  })
  api.request.encode(writer, request, call.version)
  return writer.toBuffer()
}

/** Encodes a big-endian int32, for example a length prefix. */
export function encodeInt32(value: number): Buffer {
  const bytes = Buffer.alloc(4)
  bytes.writeInt32BE(value)
  return bytes
}
