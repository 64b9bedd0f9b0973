/** The most used parts of the broker, as `#broker`. Import other files by their path. The released API is `library.ts`. */

export {
  answersRemovedVersions,
  KAFKA_RELEASES,
  type KafkaRelease,
  NEWEST_RELEASE,
  parseRelease,
} from './base/kafka-releases.ts'
export * from './client/index.ts'
export { describeLeftOutBrokers } from './cluster/broker-ids.ts'
export { MAX_DISK_LATENCY_MS, MAX_RACK_DELAY_MS } from './cluster/cluster-faults.ts'
export { DataDirectoryError, lockDirectory } from './cluster/directory-lock.ts'
export { LocalCluster } from './cluster/local-cluster.ts'
export type { PortChange } from './cluster/local-cluster-options.ts'
export { NodeStartError } from './cluster/node-handle.ts'
export { ISOLATIONS, type Isolation } from './cluster/node-host.ts'
export { SECURITY_PROTOCOLS } from './cluster/node-security.ts'
export { isCutOffFromQuorum } from './cluster/quorum.ts'
export { type ClusterStall, STALL_MESSAGES } from './cluster/stall-watch.ts'
export { trimHeapWhenCalm } from './cluster/trim-heap.ts'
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
export type { SaslLogin } from './net/sasl-login.ts'
export { type ClientAccess, createSecuredNetwork } from './net/secured-network.ts'
export type { PasswordStore } from './node/development-security.ts'
export { systemRuntime } from './node/system/system-runtime.ts'
export { findPortRange } from './ports/free-ports.ts'
export { KafkaError } from './wire/kafka-error.ts'
export type { RecordView } from './wire/record.ts'
export type { BatchHeader } from './wire/record-batch.ts'
