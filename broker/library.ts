/**
 * What `import … from 'loupe'` offers: the cluster (`docs/reference/library.md`) and the client (`docs/guides/client.md`). A
 * program that follows the released manual keeps working, unless users gain from a change and the changelog gives the upgrade
 * step. Loupe's own code imports `index.ts` instead.
 */

export { createClientRuntime } from './client/connection/client-runtime.ts'
export type { SaslLogin } from './client/connection/sasl-login.ts'
export type { ClientAccess } from './client/connection/secured-network.ts'
export * from './client/library.ts'
export type {
  ConnectRecord,
  ConverterPlugin,
  PredicatePlugin,
  SinkPlugin,
  SourcePlugin,
  TransformPlugin,
} from './ecosystem/connect/plugin.ts'
export type { ConnectOptions } from './ecosystem/connect/worker-options.ts'
export type { KsqlOptions } from './ecosystem/ksql/server/server-options.ts'
export type { RestProxyOptions } from './ecosystem/rest-proxy/proxy-options.ts'
export type { ContainerAddresses, ContainerOptions } from './launch/container-access.ts'
export {
  type AdditionalListener,
  type RunningCluster,
  type StartClusterOptions,
  startCluster,
} from './launch/start-cluster.ts'
export type { ClusterProtocol } from './launch/start-options.ts'
export type { TimerProfile } from './launch/timer-profiles.ts'
export type {
  Application,
  ApplicationDetail,
  ClientList,
  Finding,
  KeptRequest,
} from './model/applications/application.ts'
export type { Clients, Faults } from './model/applications/application-lab.ts'
export type { AuditOptions, AuditReport } from './model/applications/audit.ts'
export {
  type FaultAction,
  FaultError,
  type FaultRule,
  type NewFaultRule,
  type SurvivalRun,
} from './model/applications/fault.ts'
export { KAFKA_RELEASES, type KafkaRelease, NEWEST_RELEASE, parseRelease } from './model/kafka-releases.ts'
export { KafkaError } from './protocol/kafka-error.ts'
export type { RecordView } from './protocol/record.ts'
export type { BatchHeader } from './protocol/record-batch.ts'
export { LocalCluster } from './server/cluster/local-cluster.ts'
export type { PortChange } from './server/cluster/local-cluster-options.ts'
export { NodeStartError } from './server/cluster/node-handle.ts'
export type { Isolation } from './server/cluster/node-host.ts'
export { DataDirectoryError } from './system/files/directory-lock.ts'
export { systemRuntime } from './system/runtime/system-runtime.ts'
