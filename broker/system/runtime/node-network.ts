/**
 * Implements `Network` with Node's TCP sockets. Tests use an in-memory network instead. `port-listener.ts` opens the
 * listening sockets, `tls-sockets.ts` adds TLS, and `proxy-tunnel.ts` connects through a proxy.
 */
import net from 'node:net'
import { type Duplex } from 'node:stream'
import tls from 'node:tls'
import { assert, KIB, SECOND_MS } from '../../base/index.ts'
import {
  type ConnectionHandler,
  type Network,
  type NetworkConnection,
  NetworkError,
  type NetworkErrorCode,
  type NetworkListener,
  type ServerCertificate,
  UnknownCertificateError,
} from '../../base/runtime/index.ts'
import { openTunnel } from '../tunnels/proxy-tunnel.ts'
import { writeDirectly } from './direct-write.ts'
import { listenOnPort } from './port-listener.ts'
import { certificateOf, prepareTlsClient, type TlsClient } from './tls-client.ts'
import { createTlsAcceptor, describeTlsFailure, peerNameOf } from './tls-sockets.ts'

/** The size of the default read buffer, which is used if the connection's handler does not provide its own. */
const READ_BUFFER_BYTES = 64 * KIB

/** Azure drops a connection after 240 idle seconds without telling the client, whose next request then times out. */
const KEEP_ALIVE_MS = 60 * SECOND_MS

/**
 * The read buffer that all accepted connections share. A handler must copy any bytes that it needs after `onData`
 * returns.
 */
const SHARED_READ_BUFFER = Buffer.allocUnsafeSlow(READ_BUFFER_BYTES)

/** The TCP implementation of `Network`. Nagle's algorithm is disabled. */
export const tcpNetwork: Network = {
  async listen({ host, port, onConnection, tls }): Promise<NetworkListener> {
    const tlsAcceptor =
      tls === undefined
        ? null
        : createTlsAcceptor(tls, (socket) =>
            onConnection(new SocketConnection(socket, { peerName: peerNameOf(socket) })),
          )
    const accept = (acceptedSocket: net.Socket) => {
      const reader = new SocketReader(SHARED_READ_BUFFER)
      onConnection(new SocketConnection(withReusedReadBuffer(acceptedSocket, reader), { reader }))
    }
    try {
      const listener = await listenOnPort({
        host,
        port,
        onSocket: tlsAcceptor === null ? accept : (socket) => tlsAcceptor.accept(socket),
      })
      return {
        ...listener,
        replaceIdentity: (identity) => {
          assert(tlsAcceptor !== null, 'only a TLS listener can replace its certificate')
          tlsAcceptor.replaceIdentity(identity)
        },
      }
    } catch (error) {
      throw toNetworkError(error as NodeJS.ErrnoException, `${host}:${port}`) // sockets emit only Error objects
    }
  },

  async connect(options): Promise<NetworkConnection> {
    const { host, port, advertisedHost = host, proxy, signal } = options
    const tlsClient =
      options.tls &&
      (await prepareTlsClient(options.tls, { hosts: [advertisedHost, host], address: `${host}:${port}` }))
    signal?.throwIfAborted()
    return openConnection(options, proxy === undefined ? null : await openTunnel(proxy, options), tlsClient)
  },
}

/** Connects directly, or through a tunnel that is already open. */
function openConnection(
  { host, port, timeoutMs, signal, reusesMemory = false }: Parameters<Network['connect']>[0],
  tunnel: Duplex | null,
  tlsClient: TlsClient | undefined,
): Promise<NetworkConnection> {
  return new Promise((resolve, reject) => {
    // TLS sockets and tunnels allocate their own read buffers.
    const reusesReadBuffer = reusesMemory && tlsClient === undefined && tunnel === null
    const reader = reusesReadBuffer ? new SocketReader(Buffer.allocUnsafeSlow(READ_BUFFER_BYTES)) : null
    const route = tunnel === null ? { host, port } : { socket: tunnel }
    if (tunnel !== null && tlsClient === undefined) {
      resolve(new SocketConnection(tunnel, {}))
      return
    }
    const socket =
      tlsClient === undefined
        ? net.connect({ host, port, noDelay: true, ...(reader === null ? {} : { onread: reader }) })
        : tls.connect({ ...route, ...tlsClient.options }).setNoDelay(true)
    // Before the connection, a system that refuses the option would fail the connection itself, as Wine does.
    if (tunnel === null) socket.once('connect', () => socket.setKeepAlive(true, KEEP_ALIVE_MS))
    const address = `${host}:${port}`
    const settle = (action: () => void) => {
      clearTimeout(timer)
      signal?.removeEventListener('abort', onAbort)
      socket.removeAllListeners()
      action()
    }
    const fail = (reason: unknown) =>
      settle(() => {
        socket.on('error', () => {}) // the connection attempt has already failed, so later errors are ignored
        socket.destroy()
        reject(reason)
      })
    const onAbort = () => fail(signal?.reason)
    const timer = setTimeout(
      () => fail(new NetworkError('TIMED_OUT', `No connection to ${address} within ${timeoutMs} ms`)),
      timeoutMs,
    )
    signal?.addEventListener('abort', onAbort, { once: true })
    socket.once('error', (error) => fail(toNetworkError(error, address)))
    socket.once(tlsClient === undefined ? 'connect' : 'secureConnect', () => {
      const refusal = socket instanceof tls.TLSSocket ? tlsClient?.verify(socket) : null
      if (refusal) return fail(toNetworkError(refusal, address))
      settle(() => resolve(new SocketConnection(socket, { reader, certificate: certificateOf(socket) })))
    })
  })
}

/** Reads data from a socket into a reused buffer. An instance is passed as the `onread` option of `node:net`. */
class SocketReader {
  handler: ConnectionHandler | null = null
  readonly #readBuffer: Buffer

  constructor(readBuffer: Buffer) {
    this.#readBuffer = readBuffer
  }

  /** Returns the buffer for the next socket read. */
  readonly buffer = (): Buffer => this.handler?.getReadBuffer?.() ?? this.#readBuffer

  readonly callback = (sizeBytes: number, readBuffer: Uint8Array): boolean => {
    this.handler?.onData(Buffer.from(readBuffer.buffer, readBuffer.byteOffset, sizeBytes))
    return true
  }
}

/**
 * Moves an accepted connection to a new socket that reads into a reused buffer. By default, Node allocates 64 KiB for
 * each read. The garbage collection of this memory takes 40 % of a broker's CPU time while the broker receives records.
 *
 * Node documents `onread` only for outgoing connections, but the constructor of a socket also accepts it together with
 * the handle of an existing connection. `node-network.test.ts` checks this behaviour.
 */
function withReusedReadBuffer(acceptedSocket: net.Socket, reader: SocketReader): net.Socket {
  const source = acceptedSocket as net.Socket & { _handle: unknown }
  const options = { handle: source._handle, onread: reader }
  source._handle = null
  acceptedSocket.destroy()
  return new net.Socket(options as net.SocketConstructorOpts)
}

class SocketConnection implements NetworkConnection {
  readonly remoteHost: string
  readonly remotePort: number
  readonly localPort: number
  readonly peerName: string | null
  readonly certificate: ServerCertificate | null
  readonly #socket: Duplex
  readonly #reader: SocketReader | null
  #failure: NetworkError | null = null

  constructor(
    socket: Duplex & Partial<Pick<net.Socket, 'remoteAddress' | 'remotePort' | 'localPort'>>,
    {
      reader = null,
      peerName = null,
      certificate = null,
    }: {
      readonly reader?: SocketReader | null
      readonly peerName?: string | null
      readonly certificate?: ServerCertificate | null
    },
  ) {
    this.#socket = socket
    this.#reader = reader
    this.peerName = peerName
    this.certificate = certificate
    this.remoteHost = socket.remoteAddress ?? ''
    this.remotePort = socket.remotePort ?? 0
    this.localPort = socket.localPort ?? 0
  }

  get queuedBytes(): number {
    return this.#socket.writableLength
  }

  setHandler(handler: ConnectionHandler): void {
    const address = `${this.remoteHost}:${this.remotePort}`
    if (this.#reader === null) this.#socket.on('data', (chunk: Buffer) => handler.onData(chunk))
    else this.#reader.handler = handler
    this.#socket.on('drain', () => handler.onDrain())
    this.#socket.on('error', (error) => {
      this.#failure = toNetworkError(error, address)
    })
    this.#socket.on('close', () => handler.onClose(this.#failure))
  }

  write(chunks: readonly Uint8Array[], onFlushed?: () => void): boolean {
    assert(chunks.length > 0, 'a write must have at least one chunk')
    // Only plain TCP sockets have a reader. A direct write would bypass TLS or a tunnel.
    const unsentChunks = this.#reader === null ? chunks : writeDirectly(this.#socket, chunks)
    if (unsentChunks.length > 0) return this.#queue(unsentChunks, onFlushed)
    onFlushed?.()
    return true
  }

  #queue(chunks: readonly Uint8Array[], onFlushed: (() => void) | undefined): boolean {
    let canWriteMore = true
    // Chunks are sent in order. Node also calls their callbacks in order, even when the socket is destroyed. So when
    // the last chunk's callback runs, every chunk has been sent or has failed.
    const lastIndex = chunks.length - 1
    for (const [index, chunk] of chunks.entries()) {
      canWriteMore = this.#socket.write(chunk, index === lastIndex ? onFlushed : undefined)
    }
    return canWriteMore
  }

  cork(): void {
    this.#socket.cork()
  }

  uncork(): void {
    this.#socket.uncork()
  }

  pause(): void {
    this.#socket.pause()
  }

  resume(): void {
    this.#socket.resume()
  }

  close(): void {
    this.#socket.end()
  }

  destroy(): void {
    this.#socket.destroy()
  }
}

function toNetworkError(error: NodeJS.ErrnoException, address: string): NetworkError {
  if (error instanceof UnknownCertificateError)
    return new NetworkError('TLS', error.message, { cause: error })
  const tlsReason = describeTlsFailure(error)
  if (tlsReason !== null) return new NetworkError('TLS', `${address} ${tlsReason}`, { cause: error })
  const [code, reason] = KNOWN_FAILURES[error.code ?? ''] ?? ['OTHER', `failed (${error.message})`]
  const hint = process.platform === 'darwin' && error.code === 'EHOSTUNREACH' ? LOCAL_NETWORK_HINT : ''
  return new NetworkError(code, `${address} ${reason}${hint}`, { cause: error })
}

/** macOS 15 gives this error to a program that may not use the local network. */
const LOCAL_NETWORK_HINT =
  '. If it is in your own network, allow Loupe or your terminal in System Settings > Privacy & Security > Local Network'

const KNOWN_FAILURES: Readonly<Record<string, readonly [NetworkErrorCode, string]>> = {
  EADDRINUSE: ['ADDRESS_IN_USE', 'is in use by another program'],
  EACCES: ['OTHER', 'requires more privileges'],
  EADDRNOTAVAIL: ['OTHER', 'is not an address of this machine'],
  ECONNREFUSED: ['REFUSED', 'refused the connection'],
  ECONNRESET: ['RESET', 'reset the connection'],
  EPIPE: ['RESET', 'closed the connection'],
  ENOTFOUND: ['UNKNOWN_HOST', 'cannot be resolved'],
  EAI_AGAIN: ['UNKNOWN_HOST', 'cannot be resolved at the moment'],
  ETIMEDOUT: ['TIMED_OUT', 'did not respond'],
  EHOSTUNREACH: ['REFUSED', 'cannot be reached'],
  ENETUNREACH: ['REFUSED', 'cannot be reached'],
}
