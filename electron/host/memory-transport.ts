/** Two connected transports in memory, for tests and for a command that runs the services itself. */
import type { Transport } from '#contract/envelope'

/**
 * Returns two transports that are connected to each other. Messages are copied through JSON, and are delivered
 * asynchronously and in order.
 */
export function createMemoryTransportPair(): readonly [Transport, Transport] {
  const left = new MemoryTransport()
  const right = new MemoryTransport()
  left.peer = right
  right.peer = left
  return [left, right]
}

class MemoryTransport implements Transport {
  peer: MemoryTransport | null = null
  #isClosed = false
  readonly #messageListeners: ((message: unknown) => void)[] = []
  readonly #closeListeners: (() => void)[] = []

  send(message: unknown): void {
    if (this.#isClosed) return
    const text = JSON.stringify(message)
    queueMicrotask(() => this.peer?.deliver(text))
  }

  onMessage(listener: (message: unknown) => void): void {
    this.#messageListeners.push(listener)
  }

  onClose(listener: () => void): void {
    this.#closeListeners.push(listener)
  }

  close(): void {
    if (this.#isClosed) return
    this.#isClosed = true
    for (const listener of this.#closeListeners) listener()
    this.peer?.close()
  }

  deliver(text: string): void {
    if (this.#isClosed) return
    for (const listener of this.#messageListeners) listener(JSON.parse(text))
  }
}
