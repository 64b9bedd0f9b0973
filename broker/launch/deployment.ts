/**
 * What a Compose file or a `server.properties` adds to a local cluster. The file's listeners stand beside Loupe's own
 * listener, on which the brokers, the services and the app reach the cluster whatever the file says.
 */

import type { CompatibilityLevel } from '../model/index.ts'
import type { ListenerSettings, LocalCluster, ScramUser } from '../server/index.ts'
import type { ServiceName } from './start-services.ts'

/** Loupe's own super user in such a cluster. Many files define an `admin`, with rights of their own. */
export const DEPLOYMENT_ADMIN = 'loupe-admin'

/** The parts of a file that the other options of a cluster cannot express. */
export interface DeploymentAccess {
  /** Applications on this machine use the first one. */
  readonly listeners: readonly ListenerSettings[]
  /** The id of a new cluster. Stored data keeps its own. */
  readonly clusterId?: string | undefined
  /** What the image sets although the file does not. Kafka's defaults apply to all other configs. */
  readonly imageConfigs: Readonly<Record<string, string>>
  /** The users of a new cluster. Stored data keeps its own. */
  readonly scramUsers: readonly ScramUser[]
  /** 0 selects a free port. The services ask for no login, as in a Compose file. */
  readonly servicePorts: Readonly<Partial<Record<ServiceName, number>>>
  /** The registry's compatibility level until a client sets one. */
  readonly compatibility?: CompatibilityLevel | undefined
  /** True if the registry answers a registration with only the id, as Confluent's does before 8.0. */
  readonly registersWithIdOnly?: boolean | undefined
}

/** What Loupe has made of a file, as sentences. */
export interface DeploymentReport {
  readonly taken: readonly string[]
  readonly leftOut: readonly string[]
  /** Empty, or a sentence that names the services that stay with Docker, the command that starts them, and remarks. */
  readonly docker: readonly string[]
}

/** Returns the addresses for applications on this machine: those of the file, if the cluster has one. */
export function bootstrapOf(cluster: LocalCluster, deployment: DeploymentAccess | undefined): string {
  const listener = deployment?.listeners[0]
  if (listener === undefined) return cluster.bootstrapServers
  return cluster.brokers
    .map(({ nodeId, listenerPorts }) => {
      const host = (listener.brokers?.[nodeId - 1] ?? listener).advertisedHost
      return `${host}:${listenerPorts[listener.name]}`
    })
    .join(',')
}
