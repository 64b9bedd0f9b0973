/** Finds the streaming SQL server of a connection. For a connection that has none, the app runs one from its first use. */
import { createHash, randomBytes } from 'node:crypto'
import os from 'node:os'
import type { KsqlOptions } from '#broker/ecosystem/ksql/index'
import { startKsql } from '#broker/launch'
import type { HttpEndpoint } from '#broker/system'
import type { ConnectionProfile } from '#contract/app/connections'
import { AppError } from '#contract/errors'
import { type ConnectionId, fromAssistantId } from '#contract/values'
import type { ClusterAccess, EngineService } from '../../engines/cluster/index.ts'

/** Each server is a thread. */
const MAX_SERVERS = 8

export interface KsqlAccess extends ClusterAccess {
  profileOf(connectionId: ConnectionId): ConnectionProfile
  /** The server that the cluster has itself, or null. */
  ksqlEndpoint(connectionId: ConnectionId): HttpEndpoint | null
  /** The ksqlDB server or the Flink service that the connection names, or null. */
  engineEndpoint(connectionId: ConnectionId, service: EngineService): HttpEndpoint | null
  /** Calls the listener when a saved connection is edited or removed. */
  onEdit(listener: (connectionId: ConnectionId) => void): void
}

interface Server {
  readonly service: ReturnType<typeof startKsql>
  /** Other users of the machine can reach a loopback port, and the server has the credentials of the connection. */
  readonly token: string
  readonly connectionIds: Set<string>
}

export class KsqlServers {
  readonly #access: KsqlAccess
  readonly #options: KsqlOptions
  readonly #serversByAddress = new Map<string, Server>()

  constructor(access: KsqlAccess, options: KsqlOptions) {
    this.#access = access
    this.#options = options
    // Queries must not go on writing to a cluster that has become read-only.
    access.onEdit((connectionId) => void this.#stop(({ connectionIds }) => connectionIds.has(connectionId)))
  }

  /** @throws AppError with code `not-found`, `not-connected` or `unsupported`. */
  async endpointOf(viewId: ConnectionId): Promise<HttpEndpoint> {
    // An assistant sees the user's queries. Its id is read-only, so no change gets this far.
    const connectionId = fromAssistantId(viewId) ?? viewId
    const { bootstrapServers, access: credentials, schemaRegistry } = this.#access.address(connectionId)
    const endpoint = this.#access.ksqlEndpoint(connectionId)
    if (endpoint !== null) return endpoint
    const isReadOnly = this.#access.profileOf(connectionId).guard === 'readOnly'
    const key = JSON.stringify([bootstrapServers, credentials, schemaRegistry, isReadOnly])
    let server = this.#serversByAddress.get(key)
    if (server === undefined) {
      if (this.#serversByAddress.size >= MAX_SERVERS)
        throw new AppError(
          'unsupported',
          `Streaming SQL can run on at most ${MAX_SERVERS} connections. Restart Loupe to use another connection.`,
        )
      const token = randomBytes(24).toString('base64url')
      const ksql = { ...this.#options, serviceId: personalServiceId(), schemaRegistry, isReadOnly, token }
      const service = startKsql({ port: 0, bootstrapServers, credentials, ksql })
      service.catch(() => this.#serversByAddress.delete(key)) // the caller gets the error below
      server = { service, token, connectionIds: new Set() }
      this.#serversByAddress.set(key, server)
    }
    server.connectionIds.add(connectionId.replace(/#.*/, '')) // a command's connection has the id of the saved one before `#`
    return { url: (await server.service).url, authorization: `Bearer ${server.token}` }
  }

  isRunningFor(id: ConnectionId): boolean {
    return [...this.#serversByAddress.values()].some(({ connectionIds }) => connectionIds.has(id))
  }

  dispose(): Promise<void> {
    return this.#stop(() => true)
  }

  async #stop(isAffected: (server: Server) => boolean): Promise<void> {
    const affected = [...this.#serversByAddress].filter(([, server]) => isAffected(server))
    for (const [key] of affected) this.#serversByAddress.delete(key)
    await Promise.allSettled(affected.map(async ([, { service }]) => (await service).stop()))
  }
}

/** Colleagues who share a cluster must not run each other's queries. The host name is left out, because a laptop's changes. */
function personalServiceId(): string {
  const folder = os.homedir()
  const hash = createHash('sha256').update(folder).digest('hex').slice(0, 6)
  return `${folder
    .replace(/^.*[\\/]/m, '')
    .replaceAll(/\W/g, '')
    .slice(0, 30)}_${hash}`
}
