/** The options of a local cluster. */

import type { Clock, LogLevel } from '../../base/index.ts'
import type { ConnectObserver, KafkaRelease } from '../../model/index.ts'
import type { RemovalSteps } from './broker-removal.ts'
import type { RequestedLayout } from './controller-layout.ts'
import type { Isolation } from './node-host.ts'
import type { ClientSettings, ClusterSecurity, ListenerSettings, NodeSecurity } from './node-security.ts'

/** Options of a local cluster. `resolveControllerLayout` has already checked that they match the data directory. */
export interface LocalClusterOptions {
  readonly brokerCount: number
  /** Number of voters in the metadata quorum. */
  readonly controllerCount: number
  /** True if the brokers with the lowest ids are also the controllers (combined mode). */
  readonly isCombined: boolean
  readonly host: string
  /** Port of broker 1. The other brokers use the next ports. 0 selects free ports. */
  readonly port: number
  /**
   * If true, the start fails when a port is already in use. If false, the cluster tries the ports of the previous run,
   * then the configured port, then higher ports. The cluster stores the selected port in the data directory.
   */
  readonly isPortStrict: boolean
  /** Called if the cluster had to fall back to different ports. */
  readonly onPortsChanged?: ((move: PortChange) => void) | undefined
  readonly dataDirectory: string
  /** If true, `dispose` deletes the data directory. */
  readonly isEphemeral: boolean
  /** Number of log directories per broker. */
  readonly logDirectoryCount: number
  /** The rack names, which are assigned to the brokers round-robin. Empty if the brokers have no racks. */
  readonly racks: readonly string[]
  /** The OTLP/HTTP address to which each node pushes its metrics. Default: none. */
  readonly otlp?: string | undefined
  /** The Kafka release whose API versions the cluster advertises to clients. */
  readonly release: KafkaRelease
  readonly isolation: Isolation
  /** Static broker configs for all nodes, keyed by their Kafka config name. */
  readonly configs: Readonly<Record<string, string>>
  /** Null for a cluster without authentication and encryption. */
  readonly security: NodeSecurity | null
  /** The additional listeners of a cluster without security. Default: none. */
  readonly unsecuredListeners?: readonly ListenerSettings[] | undefined
  /** The settings that clients need to connect to a secured cluster. Null for a cluster without security. */
  readonly client: ClientSettings | null
  readonly storeBootstrapServers?: ClusterSecurity['storeBootstrapServers'] | undefined
  /** If true, the controller fences a killed broker within two seconds, whatever its session timeout. */
  readonly reportsKills?: boolean | undefined
  readonly logLevel: LogLevel
  readonly clock: Clock
  /** Receives what the brokers observe of their clients. */
  readonly connectObserver?: ConnectObserver | undefined
  /** Creates the cluster id for a new data directory. */
  readonly newClusterId: () => string
  /** Creates the admin operations that drain and unregister a broker. */
  readonly removalSteps: (bootstrapServers: readonly string[]) => RemovalSteps
}

/**
 * The options for opening a local cluster. If a controller layout option is null, its value is derived from the data
 * directory.
 */
export type OpenOptions = Omit<LocalClusterOptions, keyof RequestedLayout | 'security' | 'client'> &
  RequestedLayout & {
    /** Creates certificates and passwords in the locked data directory. Null for a cluster without security. */
    readonly prepareSecurity?: ((dataDirectory: string) => ClusterSecurity) | null
  }

/** The requested and the actual broker ports, each formatted as `9092` or `9092-9094`. */
export interface PortChange {
  readonly from: string
  readonly to: string
}
