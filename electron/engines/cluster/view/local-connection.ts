/** What the connection to a local cluster needs to know about it. */
import type { ClientAccess } from '#broker/client'
import type { KafkaRelease } from '#broker/model'
import type { HttpEndpoint } from '#broker/system'
import type { ConnectionId } from '#contract/values'

export interface LocalConnection {
  readonly id: ConnectionId
  readonly name: string
  /** 0 for `local`. No two clusters have the same. */
  readonly slot: number
  readonly projectFolder?: string | undefined
  readonly isActive?: boolean
  readonly host: {
    /** Empty while the cluster is stopped. The endpoints are then null. */
    readonly bootstrapServers: string
    readonly kafkaVersion: KafkaRelease
    readonly restoreId?: string | undefined
    readonly registryEndpoint: HttpEndpoint | null
    /** `appToken` is set if another process runs the cluster. */
    readonly connectEndpoint: (HttpEndpoint & { readonly appToken?: string }) | null
    readonly ksqlEndpoint: HttpEndpoint | null
    /** The folder with the client config files; undefined if the cluster is not secured. */
    readonly securityFolder: string | undefined
    /** Null if the cluster is not secured. */
    readonly adminAccess: ClientAccess | null
  }
}
