/**
 * The brokers and controllers, and the supervisor that runs them (`cluster/`). These rules are easy to break:
 *
 * - Acknowledge after the write. Appends are synchronous writes to the page cache, so killing a node loses no
 *   acknowledged record.
 * - A failed write leaves no partial batch. The log is truncated to the last complete batch before the error is
 *   returned.
 * - Requests on a connection stay in order. Only Produce requests can run concurrently. Responses are sent in request
 *   order.
 * - Only `replay` changes the metadata image. All nodes apply the same records. Any other change would make their images
 *   diverge.
 * - A broker waits until it has replayed its own registration before it opens or deletes replicas. With older metadata,
 *   it could delete a replica that it still hosts, or lead a partition whose records it has lost.
 * - Only a clean shutdown in its last epoch keeps a broker eligible (KIP-966). Otherwise, a replica that has lost
 *   records could be elected before a complete one.
 * - Followers' fetches skip idle partitions. Call `endAllIdle` before a change that they must see.
 * - A checkpoint may be behind its log, but never ahead of it. Otherwise, recovery would skip unsynced segments or
 *   delete records.
 * - A local segment of a tiered log is deleted only after its remote copy is recorded in a synced checkpoint.
 * - Nodes use only their `Runtime`. Using the real clock or module-level state would make the simulation
 *   non-deterministic.
 * - A node's timeouts exclude the time during which it was not running (`node/running-clock.ts`). Measure them with
 *   `after` or `monotonicMs`, which are also slower while the cluster rests (`docs/internals/rest.md`). Send heartbeats
 *   from `every`, which follows the real clock.
 * - A log directory belongs to a topic id, not to a name. A re-created topic has a new id. Only the reset of a test
 *   cluster reuses an id, after every broker has deleted the old log.
 * - Background work runs in slices of a few milliseconds (`broker/base/background-work.ts`): opening, compacting and
 *   deleting logs, retention, and loading coordinators. Partitions that a request is waiting for have priority.
 */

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
