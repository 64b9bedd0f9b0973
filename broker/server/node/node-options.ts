/** The start options of a node, and the interface of a running node. */

import type { ConsumerPositions, KafkaRelease } from '../../model/index.ts'
import type { BufferPool, KafkaError } from '../../protocol/index.ts'
import type { BrokerObserver } from '../applications/observer/broker-observer.ts'
import type { QuorumLeadership } from '../cluster/control-messages.ts'
import type { ListenerSettings, NodeSecurity } from '../cluster/node-security.ts'
import type { Controller } from '../controller/controller.ts'
import type { TopicCreationSettings } from '../controller/topic-commands.ts'
import type { AssignmentTimes } from '../handlers/assignment-times.ts'
import type { TopicLookups } from '../handlers/topic-lookups.ts'
import { type LogDirectories } from '../log/directories/log-directories.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import type { ReplicaManager } from '../replication/replica-manager.ts'
import type { ShareService } from '../share/share-service.ts'
import type { NodeMBeans } from './metrics/node-mbeans.ts'

/** A voter of the metadata quorum. */
export interface ControllerAddress {
  readonly nodeId: number
  readonly host: string
  readonly port: number
}

/** The components that hold the state of a node. A controller has the first two, and a broker the others. */
export interface NodeParts {
  readonly controller?: Controller
  readonly formerTopics?: TopicCreationSettings['formerTopics']
  readonly replicas?: ReplicaManager
  readonly logs?: LogDirectories
  readonly image?: ClusterImage
  readonly assignments?: AssignmentTimes
  readonly lookups?: TopicLookups
  readonly share?: ShareService
  readonly responsePools?: readonly BufferPool[]
}

/** The options of brokers and controllers. */
export interface NodeOptions {
  /** The registry for the MBeans of the node. If omitted, the node exposes no MBeans. */
  readonly mbeans?: NodeMBeans
  /** If omitted, a broker does not observe its clients. */
  readonly observer?: BrokerObserver
  readonly nodeId: number
  readonly clusterId: string
  /** How often the data of the cluster has been replaced. Default: 0. */
  readonly restoreCount?: number | undefined
  /** The consumers of the data that was replaced last. */
  readonly discardedPositions?: ConsumerPositions | undefined
  readonly host: string
  /** 0 selects a free port. */
  readonly port: number
  /** All voters of the quorum. If this node is the only controller, its port in this list can be 0. */
  readonly controllers: readonly ControllerAddress[]
  readonly dataDirectory: string
  /** The broker's log directories (one to eight). The first one is the data directory. */
  readonly logDirectories: readonly string[]
  readonly rack: string | null
  /** The Kafka release that the node advertises to clients. */
  readonly release: KafkaRelease
  /** Null for a node without authentication and encryption. */
  readonly security: NodeSecurity | null
  /** The additional listeners of a cluster without security. Default: none. */
  readonly unsecuredListeners?: readonly ListenerSettings[] | undefined
  /** Static configs by name. */
  readonly configs: ReadonlyMap<string, string>
  /** Receives the components of each role before they start, for the simulation and the tasks of tests. */
  readonly onCreated?: (parts: NodeParts) => void
  /** Called after an unexpected error (a bug). The node cannot continue. */
  readonly onFatal: (error: unknown) => void
  /** Called when all log directories of a broker have failed. The node cannot continue. */
  readonly onStorageLost: (error: KafkaError) => void
}

/** The current metrics of a node. `bytesIn`, `bytesOut` and `recordsIn` are totals since the node started. */
export interface MetricsSnapshot {
  readonly diskBytes: number
  readonly partitionCount: number
  readonly leaderCount: number
  readonly connectionCount: number
  readonly bytesIn: number
  readonly bytesOut: number
  readonly recordsIn: number
  /** Null if the node is not the active controller. */
  readonly leadership: QuorumLeadership | null
}

/** A node that serves requests. */
export interface RunningNode {
  readonly port: number
  /** The ports of a broker by listener name. */
  readonly listenerPorts: Readonly<Record<string, number>>
  /** Returns the number of records received since the node started. This is much cheaper than `metricsSnapshot`. */
  recordsIn(): number
  metricsSnapshot(): MetricsSnapshot
  /**
   * Stops the node cleanly. If the controller is up, a broker first transfers the leadership of its partitions to other
   * replicas.
   */
  stop(options?: { readonly isControllerUp: boolean }): Promise<void>
}
