/**
 * Connects Loupe's own clients (the supervisor, the schema registry and the demo) to a local cluster. They use the
 * inter-broker listener. See docs/internals/security.md.
 */

import type { ClientAccess } from '../client/index.ts'
import { type LocalCluster, type NodeSecurity, nodeAccessFor } from '../server/index.ts'

/** The addresses and credentials for an internal client. Plain data, so it can be sent to a worker thread. */
export interface InternalAccess {
  readonly bootstrapServers: readonly string[]
  /** Null for a cluster without security. */
  readonly credentials: ClientAccess | null
}

/** Returns the internal addresses and credentials of a running cluster. */
export function internalAccessOf({ internalServers, options }: LocalCluster): InternalAccess {
  return { bootstrapServers: internalServers, credentials: internalCredentials(options) }
}

/** Returns the credentials of the internal user, or null for a cluster without security. */
export function internalCredentials(options: {
  readonly security: NodeSecurity | null
  readonly configs: Readonly<Record<string, string>>
}): ClientAccess | null {
  return nodeAccessFor('interBroker', { ...options, configs: new Map(Object.entries(options.configs)) })
}
