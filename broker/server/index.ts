export { createLab, forgetClients, observeTest } from './applications/control/create-lab.ts'
export { Observers } from './applications/control/observers.ts'
export type { OpenAuditor } from './applications/control/run-auditor.ts'
export { createRegistryObserver } from './applications/observer/registry-observer.ts'
export { describeLeftOutBrokers } from './cluster/broker-ids.ts'
export type { RemovalSteps } from './cluster/broker-removal.ts'
export { MAX_DISK_LATENCY_MS, MAX_RACK_DELAY_MS } from './cluster/cluster-faults.ts'
export type { BrokerTask, CopyTask, TaskResult } from './cluster/control-messages.ts'
export { MAX_CONTROLLERS } from './cluster/controller-layout.ts'
export { COMPOSE_FOLDER, DataDirectory, SERVICE_FILES } from './cluster/data-directory.ts'
export { LocalCluster, MAX_BROKERS } from './cluster/local-cluster.ts'
export type { PortChange } from './cluster/local-cluster-options.ts'
export { NodeStartError } from './cluster/node-handle.ts'
export { ISOLATIONS, type Isolation } from './cluster/node-host.ts'
export {
  additionalClientListeners,
  type ClientSettings,
  CONTROLLER_LISTENER,
  INTERNAL_LISTENER,
  type ListenerLogins,
  type ListenerSettings,
  type ListenerTls,
  type NodeSecurity,
  type ScramUser,
  SECURITY_PROTOCOLS,
  type SecurityProtocol,
  usesSasl,
  usesTls,
  withListenerPorts,
} from './cluster/node-security.ts'
export { isCutOffFromQuorum } from './cluster/quorum.ts'
export { type ClusterStall, STALL_MESSAGES } from './cluster/stall-watch.ts'
export { findStaticConfigProblems } from './config/alter.ts'
export { brokerConfigs } from './config/broker-configs.ts'
export { RACK_AWARE_SELECTOR } from './config/broker-settings.ts'
export { CONFIG_SOURCES } from './config/definition.ts'
export { type BrokerSecuritySettings, securitySettingsFrom } from './config/security-settings.ts'
export { topicConfigs } from './config/topic-configs.ts'
export { START_ONLY_CONFIG, START_ONLY_NOTE } from './config/without-effect.ts'
export { compileTopicRegex } from './group/consumer/topic-regex.ts'
export { OFFSETS_TOPIC } from './group/offsets-topic.ts'
export { type CoordinatorRecord, decodeRecord } from './group/records.ts'
export { isInternalTopic } from './handlers/internal-topics.ts'
export { MAX_LOG_DIRECTORIES } from './log/directories/log-directories.ts'
export { checkStoredLogs } from './log/remote/check-stored-logs.ts'
export { FolderStore } from './log/remote/folder-store.ts'
export { MountGuard } from './log/remote/mount-guard.ts'
export { RemoteStore } from './log/remote/remote-store.ts'
export { type CopyFile, CopyFileWriter, openCopyFile } from './loupe-file/copy-file.ts'
export {
  CopyManifest,
  canCopyConfig,
  canCopyTopic,
  MAX_COPY_BYTES,
  MAX_COPY_PARTITIONS,
  MAX_COPY_SCHEMAS,
} from './loupe-file/copy-manifest.ts'
export { MIN_ISR_CONFIG } from './metadata/cluster-configs.ts'
export { CONFIG_RESOURCE } from './metadata/configs.ts'
export { readStoredTopicIds } from './metadata/read-stored-topic-ids.ts'
export { checkTopicName } from './metadata/topic-name.ts'
export { formatObjectName, type Properties, parseObjectName, unescapeQuoted } from './metrics/object-name.ts'
export { flattenAttributes, type PrometheusSeries, prometheusSeriesOf } from './metrics/prometheus.ts'
export { type ListenerLayout, resolveListenerLayout } from './node/listener-layout.ts'
export { counterFiles, openMatchCounter } from './node/match-counter.ts'
export { newUuid } from './node/new-uuid.ts'
export { SCHEMAS_TOPIC } from './node/schema-cache.ts'
export { type PasswordStore, prepareSecurity } from './node/security/development-security.ts'
export { limitNameRule } from './node/security/limit-name-rule.ts'
export { nodeAccessFor } from './node/security/node-credentials.ts'
export { readTlsIdentity, tlsFilesFingerprint, tokenKeysFrom } from './node/security/security-files.ts'
export { hashKey, toKafkaPartition } from './replication/partition-for-key.ts'
