/** Two connected transports in memory, for tests and for a command that runs the services itself. */
import type { Transport } from '#contract/envelope'
import { SentBytes } from './contract-bytes.ts'

/**
 * Returns two transports that are connected to each other. Messages are copied as by JSON, and are delivered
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
    const copy = copyAsJson(message)
    queueMicrotask(() => this.peer?.deliver(copy))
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

  deliver(message: unknown): void {
    if (this.#isClosed) return
    for (const listener of this.#messageListeners) listener(message)
  }
}

/** Returns what JSON would make of `value`, but shares its strings and `Bytes`, which are most of a message with records. */
function copyAsJson(value: unknown): unknown {
  if (typeof value === 'string' || typeof value === 'boolean' || value === null || value === undefined)
    return value
  if (value instanceof SentBytes) return value
  if (typeof value === 'number') return Number.isFinite(value) ? value + 0 : null // the sum turns -0 into 0
  if (Array.isArray(value)) return [...value].map((item) => copyAsJson(item) ?? null)
  if (
    Object.getPrototypeOf(value) !== Object.prototype ||
    Object.hasOwn(value, 'toJSON') ||
    Object.hasOwn(value, '__proto__')
  )
    return JSON.parse(JSON.stringify({ value })).value
  const copy: Record<string, unknown> = {}
  for (const [name, field] of Object.entries(value)) {
    const fieldCopy = copyAsJson(field)
    if (fieldCopy !== undefined) copy[name] = fieldCopy
  }
  return copy
}
