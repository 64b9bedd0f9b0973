/**
 * The admin client's interface and its result types. Every method accepts `CallOptions`. Requests are sent to the
 * current leader, coordinator or controller. If the operation fails for a single topic, partition or group, the result
 * for that item has an `error`. If the whole request fails, the method rejects with a `KafkaError`. A method without
 * per-item results rejects on any error.
 */

import { type DescribeClientQuotasResponseEntry } from '../../protocol/generated/describe-client-quotas.ts'
import type { Int64, KafkaError } from '../../protocol/index.ts'
import type { Acl, ScramName } from '../../security/index.ts'
import type {
  BrokerAddress,
  CallOptions,
  ClusterMetadata,
  FollowerUse,
  Isolation,
  TopicPartition,
} from '../client-types.ts'
import type {
  BrokerLogDirs,
  LogDirMove,
  ThrottledMoves,
  ThrottlePlan,
  ThrottleSetting,
} from './storage-types.ts'
import { type StreamsTasks, type StreamsTopology } from './streams-types.ts'
import type { HangingTransaction, PartitionProducers, TransactionListing } from './transaction-types.ts'

/** The operations of the admin client. */
export interface Admin {
  describeCluster(options?: CallOptions): Promise<ClusterDescription>
  /**
   * Requests the metadata of all topics and all brokers, including fenced brokers, from `broker`. Does not retry, and
   * bypasses the metadata cache. Use this method for frequent health checks, which must fail fast if the broker is
   * down.
   */
  describePlacement(options: CallOptions & { readonly broker: number | 'any' }): Promise<ClusterPlacement>
  /**
   * Elects the preferred replicas as leaders. If `partitions` is null, runs the election for all partitions, and the
   * result contains only partitions with a new leader. ELECTION_NOT_NEEDED is reported as `isElected: false`, not as an
   * error.
   */
  electPreferredLeaders(
    partitions: readonly TopicPartition[] | null,
    options?: CallOptions,
  ): Promise<readonly ElectionOutcome[]>
  /**
   * Starts or cancels reassignments. If a partition has no reassignment to cancel, its result has the error
   * NO_REASSIGNMENT_IN_PROGRESS.
   */
  alterReassignments(
    reassignments: readonly Reassignment[],
    options?: CallOptions,
  ): Promise<readonly PartitionOutcome[]>
  listReassignments(options?: CallOptions): Promise<readonly OngoingReassignment[]>
  /**
   * Starts to move replicas to other log directories of their brokers. Returns one result per move, in the same order.
   * A move has finished when `describeLogDirs` no longer lists a future replica.
   */
  alterReplicaLogDirs(
    moves: readonly LogDirMove[],
    options?: CallOptions,
  ): Promise<readonly (LogDirMove & PartitionOutcome)[]>
  /**
   * Returns the settings that limit the bandwidth of moves, and the settings that restore the current state. It changes
   * nothing, so the caller can store the plan first. Call it before the moves start.
   */
  planThrottles(moves: ThrottledMoves, options?: CallOptions): Promise<ThrottlePlan>
  /** Applies one of the two lists of a `ThrottlePlan`. After a failure, the call can be repeated. */
  setThrottles(settings: readonly ThrottleSetting[], options?: CallOptions): Promise<void>
  /**
   * Returns the node id of the active controller, or null if there is none. In KRaft mode, the active controller is the
   * leader of the metadata quorum, and is not necessarily a broker. In ZooKeeper mode, it is always a broker.
   */
  findController(options?: CallOptions): Promise<number | null>
  /** Describes the metadata quorum and the feature levels. Rejects with UNSUPPORTED_VERSION before Kafka 3.0. */
  describeQuorum(options?: CallOptions): Promise<QuorumDescription>
  /** Removes the registration of a broker that has been shut down permanently. */
  unregisterBroker(brokerId: number, options?: CallOptions): Promise<void>
  /** Lists the transactions of all coordinators. With `producerIds`, it lists only those of these producers. */
  listTransactions(
    options?: CallOptions & { readonly producerIds?: readonly number[] },
  ): Promise<TransactionListing>
  /**
   * Fences the current producers of transactional ids, and aborts their open transactions. Returns one result per id.
   */
  fenceProducers(transactionalIds: readonly string[], options?: CallOptions): Promise<readonly NamedOutcome[]>
  /** Describes the active producers of partitions and their open transactions. */
  describeProducers(
    partitions: readonly TopicPartition[],
    options?: CallOptions,
  ): Promise<readonly PartitionProducers[]>
  /**
   * Aborts a hanging transaction in one partition. The request bypasses the transaction coordinator.
   */
  abortTransaction(transaction: HangingTransaction, options?: CallOptions): Promise<void>
  /** Returns all ACLs. Rejects with SECURITY_DISABLED if the cluster has no authorizer. */
  describeAcls(options?: CallOptions): Promise<readonly Acl[]>
  /**
   * Creates ACLs. Returns one result per ACL: an error, or null on success. Creating an ACL that already exists
   * succeeds.
   */
  createAcls(acls: readonly Acl[], options?: CallOptions): Promise<readonly (KafkaError | null)[]>
  /**
   * Deletes the ACLs that match exactly. Returns one result per ACL: an error, or null on success. Deleting an ACL that
   * does not exist succeeds.
   */
  deleteAcls(acls: readonly Acl[], options?: CallOptions): Promise<readonly (KafkaError | null)[]>
  /** Returns the quotas of all entities. Rejects with UNSUPPORTED_VERSION before Kafka 2.6. */
  listQuotas(options?: CallOptions): Promise<readonly DescribeClientQuotasResponseEntry[]>
  /** Sets or removes one quota. */
  alterQuota(change: QuotaChange, options?: CallOptions & { readonly validateOnly?: boolean }): Promise<void>
  /** Returns the users with SCRAM credentials. Rejects with UNSUPPORTED_VERSION before Kafka 2.7. */
  listScramUsers(options?: CallOptions): Promise<readonly ScramUser[]>
  /** Sets a user's password for one SCRAM mechanism. Creates the user if it does not exist. */
  setScramPassword(
    credential: { readonly user: string; readonly mechanism: ScramName; readonly password: string },
    options?: CallOptions,
  ): Promise<void>
  /**
   * Deletes the user's password for one mechanism. Rejects with RESOURCE_NOT_FOUND if the user has no such password.
   */
  deleteScramCredential(
    credential: { readonly user: string; readonly mechanism: ScramName },
    options?: CallOptions,
  ): Promise<void>
  createTopics(
    topics: readonly TopicToCreate[],
    options?: CallOptions & { readonly validateOnly?: boolean },
  ): Promise<readonly CreatedTopic[]>
  /** `topicIds` has ids by name. From Kafka 2.8, a topic of that name with another id is not deleted. */
  deleteTopics(
    names: readonly string[],
    options?: CallOptions & { readonly topicIds?: ReadonlyMap<string, string> },
  ): Promise<readonly NamedOutcome[]>
  /** Increases the partition count of a topic to `totalCount`. */
  createPartitions(name: string, totalCount: number, options?: CallOptions): Promise<void>
  /**
   * Deletes the records before `offset` in each partition. An offset of -1 deletes all records up to the high
   * watermark.
   */
  deleteRecords(
    topic: string,
    before: readonly { readonly partition: number; readonly offset: number }[],
    options?: CallOptions,
  ): Promise<readonly DeletedRecords[]>
  describeConfigs(
    resources: readonly ConfigQuery[],
    options?: CallOptions,
  ): Promise<readonly ResourceConfigs[]>
  /**
   * Changes individual configs. Brokers before Kafka 2.3 lack IncrementalAlterConfigs, so the client reads the current
   * configs, applies the changes, and writes the result with AlterConfigs. With
   * `validateOnly`, the broker checks the changes without making them.
   */
  alterConfigs(
    resource: ConfigResource,
    changes: readonly ConfigChange[],
    options?: CallOptions & { readonly validateOnly?: boolean },
  ): Promise<void>
  /**
   * Looks up offsets by timestamp. Returns one result per query, in the same order. With `followerUse`, a client that has
   * `brokerStates` asks an in-sync follower if the leader does not answer. Do not base a reset or a deletion on such an offset.
   * With the isolation `logEnd`, the leader includes the records that are not replicated yet.
   */
  listOffsets(
    queries: readonly OffsetQuery[],
    options?: CallOptions & { readonly isolation?: Isolation | 'logEnd'; readonly followerUse?: FollowerUse },
  ): Promise<readonly OffsetResult[]>
  /** Returns the replica sizes on each broker. `partitions` defaults to all partitions. */
  describeLogDirs(
    brokerIds: readonly number[],
    options?: CallOptions & { readonly partitions?: readonly TopicPartition[] },
  ): Promise<readonly BrokerLogDirs[]>
  listGroups(options?: CallOptions): Promise<GroupListing>
  /**
   * Describes classic, consumer and share groups. For any other group type, the result has the error
   * UNSUPPORTED_VERSION.
   */
  describeGroups(groupIds: readonly string[], options?: CallOptions): Promise<readonly GroupDescription[]>
  /**
   * Returns the committed offsets of groups. For share groups, use `listShareGroupOffsets`. With `requireStable` (Kafka
   * 2.5 and later), waits for open transactions that commit offsets of a group. If they do not end in time, the result
   * of the group has the error UNSTABLE_OFFSET_COMMIT.
   */
  listGroupOffsets(
    groupIds: readonly string[],
    options?: CallOptions & { readonly requireStable?: boolean },
  ): Promise<readonly GroupOffsets[]>
  /** Returns the start offsets and the lag of share groups. Fails with UNSUPPORTED_VERSION before Kafka 4.1. */
  listShareGroupOffsets(
    groupIds: readonly string[],
    options?: CallOptions,
  ): Promise<readonly ShareGroupOffsets[]>
  /** Sets the committed offsets of a group. The group must be empty. */
  alterGroupOffsets(
    groupId: string,
    offsets: readonly OffsetToCommit[],
    options?: CallOptions,
  ): Promise<readonly PartitionOutcome[]>
  deleteGroupOffsets(
    groupId: string,
    partitions: readonly TopicPartition[],
    options?: CallOptions,
  ): Promise<readonly PartitionOutcome[]>
  /**
   * Sets the start offsets of a share group. The group must be empty. Fails with UNSUPPORTED_VERSION before Kafka 4.1.
   */
  alterShareGroupOffsets(
    groupId: string,
    offsets: readonly (TopicPartition & { readonly offset: number })[],
    options?: CallOptions,
  ): Promise<readonly PartitionOutcome[]>
  /**
   * Deletes a share group's offsets for `topics`. The group must be empty. Fails with UNSUPPORTED_VERSION before Kafka
   * 4.1.
   */
  deleteShareGroupOffsets(
    groupId: string,
    topics: readonly string[],
    options?: CallOptions,
  ): Promise<readonly NamedOutcome[]>
  /**
   * Removes one member from a classic group. If the broker returns an error for this member, rejects with that error.
   * If the consumer is still running, it rejoins the group.
   */
  removeGroupMember(
    groupId: string,
    member: Pick<GroupMemberDescription, 'memberId' | 'instanceId'>,
    options?: CallOptions,
  ): Promise<void>
  deleteGroups(
    groupIds: readonly string[],
    options?: CallOptions,
  ): Promise<readonly { readonly groupId: string; readonly error: KafkaError | null }[]>
}

/** A user and the mechanisms for which it has a password. */
export interface ScramUser {
  readonly name: string
  readonly mechanisms: readonly ScramName[]
}

/** The cluster and its brokers. */
export interface ClusterDescription {
  readonly clusterId: string | null
  /** Without the ability `fencedBrokers`, a broker that is down is missing. `describePlacement` finds it. */
  readonly brokers: readonly (BrokerAddress & { readonly isFenced: boolean })[]
  /** Finalized feature levels; empty before Kafka 2.7. */
  readonly features: ReadonlyMap<string, number>
}

/** A broker that the cluster lists, or that it names only among the replicas, and whose address is then null. */
export interface PlacedBroker extends Omit<BrokerAddress, 'host' | 'port'> {
  readonly host: string | null
  readonly port: number | null
  /** True if the broker is down, on every version of Kafka. */
  readonly isFenced: boolean
}

/** The brokers of a cluster, sorted by id, and the replica assignments of all topics. */
export interface ClusterPlacement {
  /** Null before Kafka 0.10.1. */
  readonly clusterId: string | null
  readonly brokers: readonly PlacedBroker[]
  readonly topics: ClusterMetadata['topics']
}

/**
 * The result of a preferred leader election in one partition. `isElected` is false if the preferred replica was already
 * the leader or the election failed.
 */
export interface ElectionOutcome extends TopicPartition {
  readonly isElected: boolean
  readonly error: KafkaError | null
}

/** The target replicas of a partition, with the preferred leader first. Null cancels the reassignment. */
export interface Reassignment extends TopicPartition {
  readonly replicas: readonly number[] | null
}

/** A reassignment that is in progress. */
export interface OngoingReassignment extends TopicPartition {
  readonly replicas: readonly number[]
  readonly addingReplicas: readonly number[]
  readonly removingReplicas: readonly number[]
}

/** The metadata quorum, as reported by its leader. */
export interface QuorumDescription {
  /** -1 if there is no leader. */
  readonly leaderId: number
  readonly leaderEpoch: number
  readonly highWatermark: number
  readonly voters: readonly QuorumReplica[]
  /** Replicas that cannot vote: the brokers. */
  readonly observers: readonly QuorumReplica[]
  /** Sorted by name. */
  readonly features: readonly FeatureDescription[]
}

/** A replica of the metadata log. Times are ms since 1970; -1 means unknown. */
export interface QuorumReplica {
  readonly nodeId: number
  readonly logEndOffset: number
  readonly lastFetchMs: number
  readonly lastCaughtUpMs: number
}

/** The finalized level of a feature (0: disabled), and the levels that the broker supports. */
export interface FeatureDescription {
  readonly name: string
  readonly level: number
  readonly minLevel: number
  readonly maxLevel: number
}

/**
 * A topic to create. A `partitionCount` or `replicationFactor` of -1 selects the cluster's default (Kafka 2.4 and
 * later).
 */
export interface TopicToCreate {
  readonly name: string
  readonly partitionCount: number
  readonly replicationFactor: number
  readonly configs?: ReadonlyMap<string, string>
  /**
   * The replica assignment of each partition, with the preferred leader first. If set, `partitionCount` and
   * `replicationFactor` must be -1.
   */
  readonly assignments?: readonly { readonly partition: number; readonly brokerIds: readonly number[] }[]
}

/**
 * The result of creating one topic. `topicId` is null if the creation failed or the broker does not support topic ids.
 */
export interface CreatedTopic {
  readonly name: string
  readonly topicId: string | null
  readonly error: KafkaError | null
}

/** The result for one topic or group. */
export interface NamedOutcome {
  readonly name: string
  readonly error: KafkaError | null
}

/** The result for one partition. */
export interface PartitionOutcome extends TopicPartition {
  readonly error: KafkaError | null
}

/** The result of DeleteRecords for one partition. `lowWatermark` is the new log start offset; -1 on failure. */
export interface DeletedRecords {
  readonly partition: number
  readonly lowWatermark: number
  readonly error: KafkaError | null
}

/** A resource with configs. For a broker, `name` is the broker id, or '' for the cluster-wide default. */
export interface ConfigResource {
  readonly type: 'topic' | 'broker' | 'group'
  readonly name: string
}

/** The configs of one resource, or its error. */
export interface ResourceConfigs extends ConfigResource {
  readonly error: KafkaError | null
  readonly configs: readonly ConfigDescription[]
}

/**
 * One config. The source and the type use the numeric ids from the DescribeConfigs response: `sourceId` is 1 (topic) to
 * 8 (group), `typeId` is 1 (boolean) to 9 (password). 0 means unknown.
 */
export interface ConfigDescription {
  readonly name: string
  readonly value: string | null
  readonly sourceId: number
  readonly isReadOnly: boolean
  readonly isSensitive: boolean
  readonly typeId: number
  readonly documentation: string | null
  readonly synonyms: readonly {
    readonly name: string
    readonly value: string | null
    readonly sourceId: number
  }[]
}

/** A change of one config. */
export interface ConfigChange {
  readonly name: string
  readonly operation: 'set' | 'delete' | 'append' | 'subtract'
  /** Null only for `delete`. */
  readonly value: string | null
}

/**
 * A search for the first record at or after a timestamp in ms. Three timestamps are special: -1 finds the latest
 * offset, -2 the earliest offset, and -3 the record with the highest timestamp.
 */
export interface OffsetQuery extends TopicPartition {
  readonly timestampMs: Int64
}

/** The result of an `OffsetQuery`. `offset` is -1 if no record has the requested timestamp or a later one. */
export interface OffsetResult extends TopicPartition {
  readonly offset: number
  readonly timestampMs: Int64
  readonly leaderEpoch: number
  readonly error: KafkaError | null
}

/** The groups from all brokers that responded. `failedBrokers` lists the brokers whose request failed. */
export interface GroupListing {
  readonly groups: readonly ListedGroup[]
  readonly failedBrokers: readonly { readonly brokerId: number; readonly error: KafkaError }[]
}

/** A group as returned by ListGroups. `state` and `groupType` are '' if the broker does not report them. */
export interface ListedGroup {
  readonly groupId: string
  readonly state: string
  readonly protocolType: string
  readonly groupType: string
  readonly coordinatorId: number
}

/** The state and the members of one group. */
export interface GroupDescription {
  readonly groupId: string
  readonly error: KafkaError | null
  /** The type of the group. Defaults to `classic` if the group could not be described. */
  readonly kind: 'classic' | 'consumer' | 'share' | 'streams'
  /** As in `TopicMetadata`. */
  readonly authorizedOperations?: number
  /** Only in Streams groups. */
  readonly topology?: StreamsTopology
  readonly state: string
  readonly protocolType: string
  /** Name of the assignor. */
  readonly protocolName: string
  /** -1 if unknown. */
  readonly coordinatorId: number
  /** Null for classic groups. */
  readonly epochs: GroupEpochs | null
  readonly members: readonly GroupMemberDescription[]
}

/** The epochs of a consumer group (KIP-848) or a share group. */
export interface GroupEpochs {
  /** Increases with every change of the group's members or subscriptions. */
  readonly groupEpoch: number
  /** The group epoch for which the target assignment was computed. */
  readonly assignmentEpoch: number
}

/** A member of a group. */
export interface GroupMemberDescription {
  readonly memberId: string
  readonly instanceId: string | null
  readonly clientId: string
  readonly clientHost: string
  /** Empty during a rebalance. Also empty if the members are not consumers, for example in Kafka Connect. */
  readonly assignment: GroupAssignment
  /** Only for the consumers of a classic group, and not during a rebalance. Other groups have it in `modern`. */
  readonly subscribedTopics?: readonly string[]
  /** Null in classic groups. */
  readonly modern: ModernMemberDescription | null
  /** Only in Streams groups. `assignment` contains the partitions of the active tasks. */
  readonly tasks?: StreamsTasks
}

/** Partitions by topic. */
export type GroupAssignment = readonly { readonly topic: string; readonly partitions: readonly number[] }[]

/**
 * Additional fields of a member of a consumer group (KIP-848) or a share group. Kafka's source code calls
 * these groups "modern".
 */
export interface ModernMemberDescription {
  /** -2 if the member is static and has left the group temporarily. */
  readonly memberEpoch: number
  /** The assignment that the member is converging to. In share groups, it equals the current `assignment`. */
  readonly targetAssignment: GroupAssignment
  /**
   * True if the member uses the classic protocol. Always false before Kafka 4.0, because older brokers do not report
   * the protocol.
   */
  readonly isClassic: boolean
  readonly subscribedTopics: readonly string[]
  /** The subscribed regular expression; null if the member subscribes to topics by name. */
  readonly subscribedRegex: string | null
}

/** The committed offsets of one group, or its error. */
export interface GroupOffsets {
  readonly groupId: string
  readonly error: KafkaError | null
  readonly partitions: readonly CommittedOffset[]
}

/** The committed offset of one partition. */
export interface CommittedOffset extends TopicPartition {
  readonly offset: Int64
  readonly leaderEpoch: number
  readonly metadata: string
  readonly error: KafkaError | null
}

/** The offsets of one share group, or its error. */
export interface ShareGroupOffsets {
  readonly groupId: string
  readonly error: KafkaError | null
  readonly partitions: readonly ShareOffset[]
}

/** The progress of a share group in a partition. */
export interface ShareOffset extends TopicPartition {
  /**
   * The offset of the first record that is neither acknowledged nor archived. Null until the group first fetches from
   * the partition.
   */
  readonly startOffset: number | null
  readonly leaderEpoch: number
  /**
   * The number of records that are not yet acknowledged. Null if the broker cannot report the lag (before Kafka 4.2, or
   * if the partition has no leader).
   */
  readonly lagRecords: number | null
  readonly error: KafkaError | null
}

/** An offset to commit; `metadata` is '' by default. */
export interface OffsetToCommit extends TopicPartition {
  readonly offset: Int64
  readonly leaderEpoch?: number
  readonly metadata?: string
}

/** A change of one quota, such as `producer_byte_rate`. */
export interface QuotaChange {
  readonly entity: DescribeClientQuotasResponseEntry['entity']
  readonly key: string
  /** Null removes the quota. */
  readonly value: number | null
}

/** A resource whose configs are read. */
export interface ConfigQuery extends ConfigResource {
  /** The names of the configs to read. Default: all configs. */
  readonly keys?: readonly string[]
  /** If true, the response omits synonyms and documentation, which otherwise make up most of its size. */
  readonly omitsDetails?: boolean
}
