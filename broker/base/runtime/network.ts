/**
 * The network for brokers and clients: connections are ordered byte streams. `broker/system/runtime/node-network.ts`
 * provides the real network; the simulator replaces it.
 */

/** The reasons why a network operation can fail. */
export type NetworkErrorCode =
  'REFUSED' | 'ADDRESS_IN_USE' | 'UNKNOWN_HOST' | 'TIMED_OUT' | 'RESET' | 'TLS' | 'SASL' | 'PROXY' | 'OTHER'

/** Reports that a connection could not be opened or was lost, or that listening on a port failed. */
export class NetworkError extends Error {
  readonly code: NetworkErrorCode

  constructor(code: NetworkErrorCode, message: string, options?: ErrorOptions) {
    super(message, options)
    this.name = 'NetworkError'
    this.code = code
  }
}

/**
 * The callbacks of a connection. Call `setHandler` once, in the same turn of the event loop in which the connection
 * opens.
 */
export interface ConnectionHandler {
  /**
   * Called with received bytes. Incoming connections reuse their read buffer after `onData` returns, so copy any bytes
   * that you need later. For outgoing connections, see `reusesMemory` in `Network.connect`.
   */
  onData(chunk: Buffer): void
  /**
   * Returns the buffer that the next socket read fills, or null to use the connection's own buffer. `onData` then
   * receives a slice of the returned buffer. Only connections that reuse their read buffer call `getReadBuffer`.
   */
  getReadBuffer?(): Buffer | null
  /** Called when the operating system has accepted all queued bytes. */
  onDrain(): void
  /** Called exactly once, when the connection closes. `error` is null after a normal close. */
  onClose(error: NetworkError | null): void
}

/** The TLS certificate that a server presented. */
export interface ServerCertificate {
  /** The name of the certificate authority (CA) that signed the certificate. */
  readonly issuer: string
  /** The expiry time, in milliseconds since 1970. */
  readonly validUntilMs: number
  /** True if NODE_TLS_REJECT_UNAUTHORIZED has turned the check of certificates off. */
  readonly isCheckOff?: boolean
}

/** The one certificate that the user trusts at an address, although no known CA has signed it. */
export interface PinnedCertificate {
  /** `host:port` */
  readonly address: string
  /** The SHA-256 digest of the certificate, as OpenSSL prints it: `AB:CD:…`. */
  readonly fingerprint: string
}

/** What the user needs to decide whether to trust a certificate. The server has chosen its texts. */
export interface UnknownCertificate extends PinnedCertificate, ServerCertificate {
  readonly subject: string
  /** The host names and IP addresses, for example `DNS:kafka, IP Address:10.0.0.1`. */
  readonly names: string
  /** True if the user has trusted another certificate at this address. */
  readonly hasChanged: boolean
}

/** The cause of a `NetworkError` if no known CA has signed the certificate of a server. */
export class UnknownCertificateError extends Error {
  readonly certificate: UnknownCertificate

  constructor(message: string, certificate: UnknownCertificate) {
    super(message)
    this.name = 'UnknownCertificateError'
    this.certificate = certificate
  }
}

/** One side of a connection. */
export interface NetworkConnection {
  readonly remoteHost: string
  readonly remotePort: number
  readonly localPort: number
  /**
   * The distinguished name in the client's verified TLS certificate, for example `CN=alice`. Null if the client has no
   * verified certificate.
   */
  readonly peerName: string | null
  /**
   * The time at which the credentials of the connection expire, in milliseconds since 1970. Null if they never
   * expire, and undefined without a SASL login.
   */
  readonly expiresAtMs?: number | null | undefined
  /** The certificate of the server. Null or missing for plaintext connections and for incoming connections. */
  readonly certificate?: ServerCertificate | null
  /** Bytes that were passed to `write` and that the operating system has not accepted yet. */
  readonly queuedBytes: number
  setHandler(handler: ConnectionHandler): void
  /**
   * Queues the chunks in order. Returns false if the caller should wait for `onDrain`. Do not change the
   * chunks before `onFlushed` is called. `onFlushed` is called exactly once: when the operating system has accepted
   * the chunks, or when the connection has closed. This can happen before `write` returns.
   */
  write(chunks: readonly Uint8Array[], onFlushed?: () => void): boolean
  /** Delays small writes until `uncork`, so that many small responses need only one system call. */
  cork(): void
  uncork(): void
  /** Stops reading. The connection does not call `onData` until you call `resume`. */
  pause(): void
  resume(): void
  /** Sends the queued bytes, then closes the connection. */
  close(): void
  /** Closes the connection immediately and drops the queued bytes. */
  destroy(): void
}

/** A private key with its certificate, and the trusted certificates. Either `pem` or `pkcs12` is set. */
export interface TlsIdentity {
  /** The private key and the certificates in PEM format. */
  readonly pem?: string
  /** The private key and the certificates as a PKCS #12 file. */
  readonly pkcs12?: Uint8Array
  readonly password?: string
  /** The trusted certificates in PEM format. */
  readonly trustedCertificates?: string
}

/** The TLS settings of outgoing connections. */
export interface TlsClientOptions extends TlsIdentity {
  /** Whether to trust the public CAs and those of this machine. Default: only without `trustedCertificates`. */
  readonly trustsSystem?: boolean
  readonly pinnedCertificates?: readonly PinnedCertificate[]
  /**
   * If false, the client does not verify the host name, as with an empty `ssl.endpoint.identification.algorithm` in
   * Kafka. Default: true.
   */
  readonly checksHostName?: boolean
}

/** A proxy server for outgoing connections. */
export interface ProxyServer {
  readonly type: 'socks5' | 'http' | 'ssh' | 'kubernetes'
  /** For Kubernetes, the context of `kubectl`. */
  readonly host: string
  /** For Kubernetes, the namespace of names that have none. */
  readonly namespace?: string
  /** For SSH, port 0 selects the port from the OpenSSH config. */
  readonly port: number
  /** Null for a proxy without authentication. */
  readonly login: { readonly username: string; readonly password: string } | null
  /**
   * Environment variables for `ssh` or `kubectl`, for example SSH_AUTH_SOCK. The caller must pass the variables explicitly, because
   * worker threads do not inherit them.
   */
  readonly environment?: Readonly<Record<string, string | undefined>>
}

/** The TLS settings of a listening socket. */
export interface TlsServerOptions {
  readonly identity: TlsIdentity
  /** Whether clients need a certificate. With `requested`, a client without a certificate is accepted. */
  readonly clientAuth: 'none' | 'requested' | 'required'
  /** In ascending order. Default: both. */
  readonly versions?: readonly ('TLSv1.2' | 'TLSv1.3')[] | undefined
  /** Called if a client does not complete the TLS handshake. The error message contains the address of the client. */
  readonly onRejected: (error: NetworkError) => void
}

/** An open listening socket. */
export interface NetworkListener {
  readonly port: number
  /**
   * Replaces the certificate that a TLS listener uses for new connections. Throws a `NetworkError` with code `TLS` if
   * `identity` is invalid.
   */
  replaceIdentity(identity: TlsIdentity): void
  /** Stops accepting connections. Open connections stay open until their owners close them. */
  close(): Promise<void>
}

/** Opens listening sockets and connections. */
export interface Network {
  /**
   * Opens a listening socket. Port 0 selects a free port. Incoming connections reuse their read buffer. On failure,
   * rejects with a `NetworkError`, for example ADDRESS_IN_USE.
   */
  listen(options: {
    readonly host: string
    readonly port: number
    readonly onConnection: (connection: NetworkConnection) => void
    /** If set, the listener accepts only TLS connections. */
    readonly tls?: TlsServerOptions | undefined
  }): Promise<NetworkListener>
  /**
   * Opens a connection. On failure, rejects with `NetworkError`. If `signal` is aborted first, rejects with the abort
   * reason.
   */
  connect(options: {
    readonly host: string
    readonly port: number
    readonly timeoutMs: number
    readonly signal?: AbortSignal
    /**
     * If true, the connection reuses its read buffer, so a chunk is valid only during `onData`. If false, chunks are
     * never overwritten.
     */
    readonly reusesMemory?: boolean
    /** If set, the connection uses TLS. */
    readonly tls?: TlsClientOptions | undefined
    /**
     * The host name that the broker advertises, if it differs from `host`. The broker's certificate may contain either
     * name.
     */
    readonly advertisedHost?: string
    readonly proxy?: ProxyServer | undefined
  }): Promise<NetworkConnection>
}
