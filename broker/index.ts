/** The public API of the broker for the app, scripts and test suites. */
import { parseRelease } from './base/kafka-releases.ts'
import {
  type OffsetQuery,
  type OffsetResult,
  type OngoingReassignment,
  partitionForKey,
  type RequestOrFactory,
} from './client/index.ts'
import type { PortChange } from './cluster/local-cluster-options.ts'
import { tcpNetwork } from './node/node-network.ts'
import { systemClock } from './node/system-clock.ts'
import { systemRandom } from './node/system-random.ts'
import * as recordBatch from './wire/record-batch.ts'
import * as batchRecords from './wire/record-batch-records.ts'

export { KAFKA_RELEASES, type KafkaRelease, NEWEST_RELEASE, parseRelease } from './base/kafka-releases.ts'
export * from './client/index.ts'
export { MAX_DISK_LATENCY_MS } from './cluster/cluster-faults.ts'
export { DataDirectoryError, lockDirectory } from './cluster/directory-lock.ts'
export { LocalCluster } from './cluster/local-cluster.ts'
export type { PortChange } from './cluster/local-cluster-options.ts'
export { NodeStartError } from './cluster/node-handle.ts'
export { ISOLATIONS, type Isolation } from './cluster/node-host.ts'
export { SECURITY_PROTOCOLS } from './cluster/node-security.ts'
export type { HostedService } from './ecosystem/service.ts'
export { createClientRuntime, internalAccessOf } from './internal-access.ts'
export type { SaslLogin } from './net/sasl-login.ts'
export { type ClientAccess, createSecuredNetwork } from './net/secured-network.ts'
export type { PasswordStore } from './node/development-security.ts'
export {
  type AdditionalListener,
  openLocalCluster,
  planListeners,
  type RunningCluster,
  type StartClusterOptions,
  startCluster,
} from './start-cluster.ts'
export { CLUSTER_PROTOCOLS, type ClusterProtocol, checkConfigs } from './start-options.ts'
export {
  type ClusterServices,
  printServiceError,
  type ServiceName,
  startRegistry,
  startServices,
} from './start-services.ts'
export { TIMER_PROFILES, type TimerProfile } from './timer-profiles.ts'
export { KafkaError } from './wire/kafka-error.ts'
export type { RecordView } from './wire/record.ts'
export type { BatchHeader } from './wire/record-batch.ts'

/** The runtime for a Kafka client: the system clock, the system's random number generator and TCP. */
export const systemRuntime = { clock: systemClock, random: systemRandom, network: tcpNetwork } as const

/** @deprecated Use `systemRuntime`. */
export const nodeClientRuntime = systemRuntime
/** @deprecated Use `partitionForKey`. */
export const partitionOfKey = partitionForKey
/** @deprecated Use `parseRelease`. */
export const releaseOf = parseRelease
/** @deprecated Use `RecordReader`, which fetches and decodes records. */
export const splitBatches = recordBatch.splitBatches
/** @deprecated Use `RecordReader`, which fetches and decodes records. */
export const forEachRecord = batchRecords.forEachRecord
/** @deprecated Use `PortChange`. */
export type PortMove = PortChange
/** @deprecated Use `RequestOrFactory`. */
export type RequestShape<Request> = RequestOrFactory<Request>
/** @deprecated Use `OngoingReassignment`. */
export type ReassignmentUnderWay = OngoingReassignment
/** @deprecated Use `OffsetQuery`. */
export type WantedOffset = OffsetQuery
/** @deprecated Use `OffsetResult`. */
export type FoundOffset = OffsetResult
