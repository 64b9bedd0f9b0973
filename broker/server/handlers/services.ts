/** The services that handlers of a broker use. `node/broker-components.ts` creates them. */

import type { Logger } from '../../base/index.ts'
import type { Runtime } from '../../base/runtime/index.ts'
import type { KafkaRelease } from '../../model/index.ts'
import type { BrokerLogLevels } from '../config/broker-log-levels.ts'
import type { GroupCoordinator } from '../group/coordinator.ts'
import type { LogDirectories } from '../log/directories/log-directories.ts'
import type { ClusterConfigs } from '../metadata/cluster-configs.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import type { ClientQuotas } from '../quota/client-quotas.ts'
import type { ReplicaManager } from '../replication/replica-manager.ts'
import type { ShareService } from '../share/share-service.ts'
import type { ClientTelemetry } from '../telemetry/client-telemetry.ts'
import type { TransactionCoordinator } from '../transaction/coordinator.ts'
import type { TransactionVerifier } from '../transaction/verifier.ts'
import type { AssignmentTimes } from './assignment-times.ts'
import type { ControllerChannel } from './controller-channel.ts'
import type { FetchSessionCache } from './fetch/sessions.ts'
import { defineHandler, type HandlerTable } from './handler.ts'
import type { RejectedFirstBatches } from './produce/rejected-first-batches.ts'
import type { SchemaLookup } from './produce/schema-lookup.ts'
import type { ProducerIdManager } from './producer-id-manager.ts'
import type { TopicLookups } from './topic-lookups.ts'

/** The services that handlers of a broker's listener use. */
export interface BrokerServices {
  readonly brokerId: number
  readonly clusterId: string
  /** The Kafka release that the cluster advertises to clients. */
  readonly release: KafkaRelease
  readonly runtime: Pick<Runtime, 'clock' | 'random'>
  readonly logger: Logger
  readonly logLevels: BrokerLogLevels
  readonly image: ClusterImage
  readonly configs: ClusterConfigs
  readonly replicas: ReplicaManager
  readonly logs: LogDirectories
  readonly groups: GroupCoordinator
  readonly assignments: AssignmentTimes
  readonly lookups: TopicLookups
  readonly transactions: TransactionCoordinator
  readonly verifier: TransactionVerifier
  readonly share: ShareService
  readonly controller: ControllerChannel
  readonly fetchSessions: FetchSessionCache
  readonly rejectedFirstBatches: RejectedFirstBatches
  readonly producerIds: ProducerIdManager
  readonly quotas: ClientQuotas
  /** Null if delegation tokens are disabled. */
  readonly tokenSecretKey: string | null
  readonly telemetry: ClientTelemetry
  /** The schema registry of the cluster, for topics with broker-side schema validation. */
  readonly schemas: SchemaLookup
  /** Asks the controller to auto-create the topics with a CreateTopics request, without waiting for the result. */
  readonly requestTopicCreation: (topics: readonly string[]) => void
  /** Returns this broker's handler table, for ApiVersions. */
  readonly handlers: () => HandlerTable<BrokerServices>
}

/** Defines a request handler for the broker's listener. */
export const brokerHandler = defineHandler<BrokerServices>()
