/**
 * Reaches a connection's cluster and its other servers, and knows their state: metadata, rights, offsets, owners and
 * fetched batches.
 *
 * - Only a display or a read takes offsets from a follower (`withFollowers`), and only while the leader does not answer
 *   (`docs/internals/silent-brokers.md`).
 * - A group has one lag. A list gets its lags from `offsets/read-lags.ts`.
 * - The main thread caches the batches that any thread has fetched from a remote cluster
 *   (`docs/internals/long-reads.md`).
 */

export { type ClusterAndConnectAccess, ConnectAccess } from './connect/connect-access.ts'
export { ConnectClient, type ConnectEndpoint, connectorPath, InfoReply } from './connect/connect-client.ts'
export { listWorkloads } from './connect/list-workloads.ts'
export { askLoupeWorker, readHasOldOffsets } from './connect/old-offsets.ts'
export { otherVersionError } from './connect/other-version.ts'
export { readWrittenTopics } from './connect/read-written-topics.ts'
export { GatheredLookups, type LookupClient } from './fetching/gathered-lookups.ts'
export { KeptBatches } from './fetching/kept-batches.ts'
export { isBatchAt, isLookedUpByTime, MAX_COMPARED_BYTES } from './fetching/kept-partition.ts'
export { SHARED_LINK_BYTES } from './fetching/link-share.ts'
export { type AheadSource, LongReadSource, openLongRead } from './fetching/long-read-source.ts'
export { PageSource } from './fetching/page-source.ts'
export type { StoreAddress } from './fetching/store-channel.ts'
export {
  assertGroupIsEmpty,
  assertNoNewCommits,
  checkOffsetsChange,
  checkSnapshot,
  formatOffsets,
  nonEmptyGroupError,
  type OffsetChange,
  type PartitionResult,
  type RejectedChange,
  type SavedOffset,
  toOffsetsChange,
  toSavedOffsets,
  toWantedOffsets,
} from './offsets/change-offsets.ts'
export { countRecords, type RangeCount } from './offsets/count-records.ts'
export {
  COORDINATOR_TIMEOUT_MS,
  computeLag,
  findWorstTopic,
  type GroupOffset,
  type GroupWithOffsets,
  readGroupsWithOffsets,
  readOffsetsOfGroups,
} from './offsets/group-offsets.ts'
export {
  type GroupPosition,
  type GroupState,
  readPositions,
  type TopicPartition,
} from './offsets/group-positions.ts'
export { findLagParts } from './offsets/lag-parts.ts'
export {
  type GroupEvent,
  joinStretches,
  listEvents,
  mayReadLog,
  parseStretch,
  type Stretch,
} from './offsets/log-stretch.ts'
export {
  describeLoggedGroups,
  explainLoggedLag,
  isLogged,
  readLoggedGroups,
  withLoggedGroups,
} from './offsets/logged-groups.ts'
export {
  findOffsetsAtTimes,
  type ListedOffset,
  LOOKUP_TIMEOUT_MS,
  samplePartitions,
} from './offsets/offsets-at-times.ts'
export { readLags } from './offsets/read-lags.ts'
export {
  createTimeLookup,
  readEndOffsets,
  readEndOffsetsWith,
  readOffsets,
  readRangesWith,
  readStartAndEndOffsets,
  STATS_TIMEOUT_MS,
} from './offsets/read-offsets.ts'
export { findSubscribedTopics, listMemberTopics } from './offsets/subscriptions.ts'
export {
  listUncommitted,
  readLogEnds,
  readTopicsOf,
  readUncommitted,
  type UncommittedPartition,
} from './offsets/uncommitted.ts'
export { OwnerDirectory } from './owners/owner-directory.ts'
export {
  findOwnerByName,
  findTopicOwner,
  formatOwner,
  listPrefixes,
  type OwnerFacts,
  STREAMS_TOPIC,
} from './owners/owners.ts'
export { readOwnerFacts } from './owners/read-owner-facts.ts'
export { findRunningServices, type ServiceSources } from './owners/running-services.ts'
export { fromKafkaAcl, toKafkaAcl } from './rights/acl-values.ts'
export { readAuthorizerSettings } from './rights/authorizer-settings.ts'
export { findMissingPermissions, type Need } from './rights/missing-permissions.ts'
export { type BrokerValues, findOwnPrincipal, type OwnPrincipal } from './rights/own-principal.ts'
export { isRefusal } from './rights/refusals.ts'
export { Rights, toOperations } from './rights/rights.ts'
export { EngineClient, type EngineService } from './streaming/engine-client.ts'
export { findCause } from './streaming/find-cause.ts'
export { createKsqlRequests, type Input, type KsqlEndpoints } from './streaming/ksql-requests.ts'
export { listSqlObjects, parseSqlObject, type SqlObject } from './streaming/sql-objects.ts'
export { ClientCache, ThreadClient } from './view/client-cache.ts'
export {
  type ClusterAccess,
  type ClusterAddress,
  formatItemError,
  formatKafkaCommand,
  type NewActivityEntry,
  type RecordActivity,
  type RecordAhead,
  toAppError,
  withAppErrors,
} from './view/cluster-access.ts'
export { ClusterView } from './view/cluster-view.ts'
export { THROTTLE_CONFIG, toConfigEntries, toTopicOverrides } from './view/config-entries.ts'
export { findBrokerValue, normalize, normalizeAll } from './view/config-values.ts'
export { Demand, type SampleScope } from './view/demand.ts'
export { watchBypass, withFollowers } from './view/followers.ts'
export { findFullestDisk } from './view/fullest-disk.ts'
export { fetchGlueSchema, findLatestGlueId } from './view/glue-client.ts'
export { isSameCluster } from './view/is-same-cluster.ts'
export { detectPartitioner, type KeySample, MIN_KEYS, PARTITIONERS } from './view/key-partition.ts'
export { abortAfter, Link, type LinkOrder } from './view/link.ts'
export type { LocalConnection } from './view/local-connection.ts'
export { logIn } from './view/log-in.ts'
export {
  addOfflineCoordinators,
  isOfflineCoordinator,
  listGroupsOfAllCoordinators,
  OFFSETS_TOPIC,
  TRANSACTIONS_TOPIC,
} from './view/missing-coordinators.ts'
export {
  MAX_CLUSTER_OUTAGE_MS,
  type OffsetSource,
  Outage,
  outlastOutage,
  shouldWaitFor,
} from './view/outage.ts'
export type { ReachableLab } from './view/reachable-lab.ts'
export { readController } from './view/read-controller.ts'
export { listQuotas, readQuotas } from './view/read-quotas.ts'
export {
  describeHiddenSizes,
  describeSilentCoordinators,
  describeUnreadPartitions,
  listUnreadGroups,
  namePartitions,
} from './view/result-caveats.ts'
export { SentRequest, StoredDoubt } from './view/sent-request.ts'
export { summarizeCopy } from './view/summarize-copy.ts'
export { addTraffic, openLinkChannel } from './view/thread-links.ts'
export type { GroupTraffic, Traffic } from './view/traffic.ts'
export { waitForLeaders } from './view/wait-for-leaders.ts'
export { waitForMetadata } from './view/wait-for-metadata.ts'
export type { WatchedNode, WatchedNodes } from './view/watched-nodes.ts'
