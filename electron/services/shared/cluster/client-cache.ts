/** The Kafka clients of a worker thread, one for each cluster. */
import { createClientRuntime, KafkaClient } from '#broker'
import type { ClusterAddress } from './cluster-access.ts'

/** Maximum number of open clients. The least recently used client is closed first. */
const MAX_CLIENTS = 16

export class ClientCache {
  readonly #clientId: string
  readonly #clients = new Map<string, KafkaClient>()

  constructor(clientId: string) {
    this.#clientId = clientId
  }

  /** Returns the cached client for these bootstrap servers and access settings, or creates a new client. */
  clientFor({ bootstrapServers, access }: Omit<ClusterAddress, 'schemaRegistry'>): KafkaClient {
    const key = JSON.stringify([bootstrapServers, access])
    const client =
      this.#clients.get(key) ??
      new KafkaClient({ bootstrapServers, clientId: this.#clientId, runtime: createClientRuntime(access) })
    this.#clients.delete(key)
    this.#clients.set(key, client)
    const [leastRecentlyUsedEntry] = this.#clients
    if (this.#clients.size > MAX_CLIENTS && leastRecentlyUsedEntry !== undefined) {
      this.#clients.delete(leastRecentlyUsedEntry[0])
      void leastRecentlyUsedEntry[1].close()
    }
    return client
  }

  async close(): Promise<void> {
    await Promise.all([...this.#clients.values()].map((client) => client.close())) // closes at most `MAX_CLIENTS` clients in parallel
  }
}
