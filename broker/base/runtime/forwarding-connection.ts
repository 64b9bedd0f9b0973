import type { ConnectionHandler, NetworkConnection, ServerCertificate } from './network.ts'

/** The base of a wrapper around a connection. It passes on whatever the wrapper does not override. */
export abstract class ForwardingConnection implements NetworkConnection {
  protected readonly inner: NetworkConnection

  constructor(inner: NetworkConnection) {
    this.inner = inner
  }

  get remoteHost(): string {
    return this.inner.remoteHost
  }

  get remotePort(): number {
    return this.inner.remotePort
  }

  get localPort(): number {
    return this.inner.localPort
  }

  get peerName(): string | null {
    return this.inner.peerName
  }

  get queuedBytes(): number {
    return this.inner.queuedBytes
  }

  get certificate(): ServerCertificate | null {
    return this.inner.certificate ?? null
  }

  abstract setHandler(handler: ConnectionHandler): void

  write(chunks: readonly Uint8Array[], onFlushed?: () => void): boolean {
    return this.inner.write(chunks, onFlushed)
  }

  cork(): void {
    this.inner.cork()
  }

  uncork(): void {
    this.inner.uncork()
  }

  pause(): void {
    this.inner.pause()
  }

  resume(): void {
    this.inner.resume()
  }

  close(): void {
    this.inner.close()
  }

  destroy(): void {
    this.inner.destroy()
  }
}
