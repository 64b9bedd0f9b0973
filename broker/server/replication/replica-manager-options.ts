import type { Logger } from '../../base/index.ts'
import type { Runtime } from '../../base/runtime/index.ts'
import type {
  AlterPartitionRequestInput,
  AlterPartitionResponse,
} from '../../protocol/generated/alter-partition.ts'
import type {
  AssignReplicasToDirsRequestInput,
  AssignReplicasToDirsResponse,
} from '../../protocol/generated/assign-replicas-to-dirs.ts'
import type { LogConfig } from '../config/log-config.ts'
import type { LogDirectories } from '../log/directories/log-directories.ts'
import type { RemoteLogManager } from '../log/remote/remote-log-manager.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import type { ReplicationSettings } from './replication-settings.ts'

/**
 * The dependencies of `ReplicaManager`: the logs, the metadata image, the settings and the connection to the
 * controller.
 */
export interface ReplicaManagerOptions {
  readonly brokerId: number
  readonly runtime: Pick<Runtime, 'clock' | 'network'>
  readonly logs: LogDirectories
  readonly remoteLogs?: RemoteLogManager
  readonly logger: Logger
  readonly image: ClusterImage
  readonly topicSettings: (topic: string) => TopicSettings
  readonly settings: () => ReplicationSettings
  /** The current broker epoch, or -1 until the broker has registered with the controller. */
  readonly brokerEpoch: () => number
  /** Rejects with KafkaError if the controller cannot be reached. */
  readonly alterPartition: (request: AlterPartitionRequestInput) => Promise<AlterPartitionResponse>
  /** Rejects with KafkaError if the controller cannot be reached. */
  readonly assignReplicas: (
    request: AssignReplicasToDirsRequestInput,
  ) => Promise<AssignReplicasToDirsResponse>
  /** Called after an unexpected error. Such an error indicates a bug. */
  readonly onFatal: (error: unknown) => void
}

/** The topic settings that replicas use. */
export interface TopicSettings {
  readonly logConfig: LogConfig
  readonly minInSyncReplicas: number
  readonly leaderThrottledReplicas: ThrottledReplicas
  readonly followerThrottledReplicas: ThrottledReplicas
}

/** The throttled replicas of a topic: `all`, or a set of `partition:broker` entries. */
export type ThrottledReplicas = 'all' | ReadonlySet<string>
