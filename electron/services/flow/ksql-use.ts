/**
 * Remembers on which connections the user has used streaming SQL. Asking any other connection for its queries would
 * start a server for it, and resume queries that write to the cluster.
 */
import type { AppServices } from '#contract'
import type { ConnectionId } from '#contract/values'

export class KsqlUse {
  readonly #connectionIds = new Set<ConnectionId>()

  /** An edit of a connection stops its server. */
  constructor(connections: { onEdit(listener: (connectionId: ConnectionId) => void): void }) {
    connections.onEdit((connectionId) => this.#connectionIds.delete(connectionId))
  }

  has(connectionId: ConnectionId): boolean {
    return this.#connectionIds.has(connectionId)
  }

  /** Every page of streaming SQL reads the catalog. */
  watch(service: AppServices['ksql']): AppServices['ksql'] {
    return {
      ...service,
      catalog: async (input, context) => {
        const catalog = await service.catalog(input, context)
        this.#connectionIds.add(input.connectionId)
        return catalog
      },
    }
  }
}
