/** The app's `BatchStore`, with one scope for each open connection. It costs nothing until a remote cluster is used. */
import type { Clock } from '#broker/base'
import { BatchStore } from './batch-store.ts'
import { type StoreAddress, serveStore } from './store-channel.ts'

export class KeptBatches {
  readonly store: BatchStore
  readonly #scopeIds = new Map<string, string>()
  #server: ReturnType<typeof serveStore> | null = null

  constructor(clock: Clock, maxBytes: number) {
    this.store = new BatchStore(clock, maxBytes)
  }

  /** Undefined if the user keeps no batches. */
  addressOf(connectionId: string): StoreAddress | undefined {
    if (this.store.maxBytes === 0) return undefined
    this.#server ??= serveStore(this.store)
    const scopeId = this.#scopeIds.get(connectionId) ?? this.store.openScope()
    this.#scopeIds.set(connectionId, scopeId)
    return { channelName: this.#server.channelName, scopeId }
  }

  forgetConnection(connectionId: string): void {
    this.store.closeScope(this.#scopeIds.get(connectionId) ?? '')
    this.#scopeIds.delete(connectionId)
  }

  close(): void {
    for (const connectionId of this.#scopeIds.keys()) this.forgetConnection(connectionId)
    this.#server?.close()
  }
}
