/**
 * What `import … from 'loupe'` offers: the cluster (`docs/reference/library.md`) and the client (`docs/guides/client.md`). A
 * program that follows the released manual keeps working, unless users gain from a change and the changelog gives the upgrade
 * step. Loupe's own code imports `index.ts` instead.
 */

export * from './client/library.ts'
export type {
  ConnectRecord,
  ConverterPlugin,
  PredicatePlugin,
  SinkPlugin,
  SourcePlugin,
  TransformPlugin,
} from './ecosystem/connect/plugin.ts'
export {
  type AdditionalListener,
  type BatchHeader,
  type ClientAccess,
  type ClusterProtocol,
  type ConnectOptions,
  type ContainerAddresses,
  type ContainerOptions,
  createClientRuntime,
  DataDirectoryError,
  type Isolation,
  KAFKA_RELEASES,
  KafkaError,
  type KafkaRelease,
  type KsqlOptions,
  LocalCluster,
  NEWEST_RELEASE,
  NodeStartError,
  type PortChange,
  parseRelease,
  type RecordView,
  type RestProxyOptions,
  type RunningCluster,
  type SaslLogin,
  type StartClusterOptions,
  startCluster,
  systemRuntime,
  type TimerProfile,
} from './index.ts'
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
