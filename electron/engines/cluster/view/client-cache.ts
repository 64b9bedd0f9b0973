/** The Kafka clients of a worker thread, one for each cluster. */

import { KafkaClient, type KafkaClientOptions } from '#broker/client'
import { Rights } from '../rights/rights.ts'
import type { ClusterAddress } from './cluster-access.ts'
import { openThreadRuntime } from './thread-links.ts'

/** Maximum number of open clients. The least recently used client is closed first. */
const MAX_CLIENTS = 16

/** The client of a worker thread. Its traffic counts for its connection. */
export class ThreadClient extends KafkaClient {
  readonly rights: Rights
  readonly #closeRuntime: () => void

  constructor(
    address: Omit<ClusterAddress, 'schemaRegistry'>,
    options: Pick<KafkaClientOptions, 'clientId' | 'clusterId' | 'followerUse'>,
  ) {
    const { runtime, link, close } = openThreadRuntime(address)
    const { bootstrapServers } = address
    super({ ...options, bootstrapServers, runtime, linkPace: link, brokerStates: link?.brokers })
    this.rights = new Rights(this, runtime.clock)
    this.#closeRuntime = close
  }

  override async close(): Promise<void> {
    await super.close()
    this.#closeRuntime()
  }
}

export class ClientCache {
  readonly #options: Pick<KafkaClientOptions, 'clientId' | 'followerUse'>
  readonly #clients = new Map<string, ThreadClient>()

  /** With `followerUse`, offsets can come from followers, so no change may be based on them. */
  constructor(clientId: string, { followerUse }: Pick<KafkaClientOptions, 'followerUse'> = {}) {
    this.#options = { clientId, followerUse }
  }

  /** Returns the cached client for these bootstrap servers and access settings, or creates a new client. */
  clientFor(address: Omit<ClusterAddress, 'schemaRegistry'>): ThreadClient {
    const key = JSON.stringify([address.bootstrapServers, address.access, address.linkId, address.loginId])
    const client = this.#clients.get(key) ?? new ThreadClient(address, this.#options)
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
