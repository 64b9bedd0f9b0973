/** The options of a local cluster. */
import type { Clock } from '../base/clock.ts'
import type { KafkaRelease } from '../base/kafka-releases.ts'
import type { LogLevel } from '../base/logger.ts'
import type { RemovalSteps } from './broker-removal.ts'
import type { RequestedLayout } from './controller-layout.ts'
import type { Isolation } from './node-host.ts'
import type { ClientSettings, ClusterSecurity, NodeSecurity } from './node-security.ts'

/** Options of a local cluster. `controllerLayoutOf` has already checked that they match the data directory. */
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
   * If true, a port in use is an error. If false, the cluster tries the ports of the last run, then the configured
   * port, then higher ports. It stores the result in the data directory.
   */
  readonly isPortStrict: boolean
  /** Called if the cluster had to fall back to different ports. */
  readonly onPortsMoved?: ((move: PortMove) => void) | undefined
  readonly dataDirectory: string
  /** Deletes the data directory in `dispose`. */
  readonly isEphemeral: boolean
  /** Number of log directories per broker. */
  readonly logDirectoryCount: number
  /** The racks. They are assigned to the brokers round-robin. Empty if the brokers have no racks. */
  readonly racks: readonly string[]
  /** The OTLP/HTTP address to which each node pushes its metrics. Default: none. */
  readonly otlp?: string | undefined
  /** The Kafka release that clients see. */
  readonly release: KafkaRelease
  readonly isolation: Isolation
  /** Static broker configs for all nodes, by Kafka name. */
  readonly configs: Readonly<Record<string, string>>
  /** Null for a cluster without authentication and encryption. */
  readonly security: NodeSecurity | null
  /** The settings for clients of a secured cluster; otherwise null. */
  readonly client: ClientSettings | null
  readonly logLevel: LogLevel
  readonly clock: Clock
  /** Creates the cluster id for a new data directory. */
  readonly newClusterId: () => string
  /** Returns the steps of a broker removal that use the Kafka protocol. */
  readonly removalSteps: (bootstrapServers: readonly string[]) => RemovalSteps
}

/** The requested options. If an option is null, the data directory determines its value. */
export type OpenOptions = Omit<LocalClusterOptions, keyof RequestedLayout | 'security' | 'client'> &
  RequestedLayout & {
    /** Creates certificates and passwords in the locked data directory. Null for a cluster without security. */
    readonly prepareSecurity: ((dataDirectory: string) => ClusterSecurity) | null
  }

/** The requested and the actual broker ports, each formatted as `9092` or `9092-9094`. */
export interface PortMove {
  readonly from: string
  readonly to: string
}
