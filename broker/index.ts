/** The most used parts of the broker, as `#broker`. Import other files by their path. The released API is `library.ts`. */

export type { SaslLogin } from './client/connection/sasl-login.ts'
export { type ClientAccess, createSecuredNetwork } from './client/connection/secured-network.ts'
export * from './client/library.ts'
export type { ConnectOptions } from './ecosystem/connect/worker-options.ts'
export type { KsqlOptions } from './ecosystem/ksql/server/server-options.ts'
export type { RestProxyOptions } from './ecosystem/rest-proxy/proxy-options.ts'
export type { HostedService } from './ecosystem/service.ts'
export { createClientRuntime } from './launch/client-runtime.ts'
export {
  type ContainerAddresses,
  type ContainerOptions,
  containerAddressesOf,
  defaultContainerPort,
  exposureWarnings,
} from './launch/container-access.ts'
export { internalAccessOf } from './launch/internal-access.ts'
export { labOf } from './launch/labs.ts'
export {
  type AdditionalListener,
  openLocalCluster,
  planListeners,
  type RunningCluster,
  type StartClusterOptions,
  startCluster,
} from './launch/start-cluster.ts'
export { CLUSTER_PROTOCOLS, type ClusterProtocol, checkConfigs } from './launch/start-options.ts'
export {
  type ClusterServices,
  printServiceError,
  type ServiceName,
  startConnect,
  startKsql,
  startRegistry,
  startRestProxy,
  startServices,
} from './launch/start-services.ts'
export { SHORT_INTERVAL_CONFIGS, TIMER_PROFILES, type TimerProfile } from './launch/timer-profiles.ts'
export {
  answersRemovedVersions,
  KAFKA_RELEASES,
  type KafkaRelease,
  NEWEST_RELEASE,
  parseRelease,
} from './model/kafka-releases.ts'
export { KafkaError } from './protocol/kafka-error.ts'
export type { RecordView } from './protocol/record.ts'
export type { BatchHeader } from './protocol/record-batch.ts'
export { describeLeftOutBrokers } from './server/cluster/broker-ids.ts'
export { MAX_DISK_LATENCY_MS, MAX_RACK_DELAY_MS } from './server/cluster/cluster-faults.ts'
export { LocalCluster } from './server/cluster/local-cluster.ts'
export type { PortChange } from './server/cluster/local-cluster-options.ts'
export { NodeStartError } from './server/cluster/node-handle.ts'
export { ISOLATIONS, type Isolation } from './server/cluster/node-host.ts'
export { SECURITY_PROTOCOLS } from './server/cluster/node-security.ts'
export { isCutOffFromQuorum } from './server/cluster/quorum.ts'
export { type ClusterStall, STALL_MESSAGES } from './server/cluster/stall-watch.ts'
export type { PasswordStore } from './server/node/security/development-security.ts'
export { DataDirectoryError, lockDirectory } from './system/files/directory-lock.ts'
export { findPortRange } from './system/ports/free-ports.ts'
export { systemRuntime } from './system/runtime/system-runtime.ts'
export { trimHeapWhenCalm } from './system/threads/trim-heap.ts'
