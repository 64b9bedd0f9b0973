/** Shared types of the client. */

import type { Logger } from '../base/index.ts'
import type { Runtime } from '../base/runtime/index.ts'
import type { Int64, KafkaError } from '../protocol/index.ts'
import type { BrokerStates } from './health/broker-states.ts'

/** How to connect to a cluster. */
export interface KafkaClientOptions {
  /** Initial brokers as `host:port`; the default port is 9092. */
  readonly bootstrapServers: readonly string[]
  /** The `client.id` that is sent with every request. */
  readonly clientId: string
  /** If the brokers report another cluster id, calls that need metadata fail with INCONSISTENT_CLUSTER_ID. */
  readonly clusterId?: string | undefined
  readonly runtime: Pick<Runtime, 'clock' | 'network' | 'random'>
  readonly logger?: Logger
  /** Time limit to open a connection; default 5,000 ms. */
  readonly connectTimeoutMs?: number
  /** Timeout for a request; default 15,000 ms. */
  readonly requestTimeoutMs?: number
  /** If true, the metadata of each topic and the description of each group have their `authorizedOperations`. */
  readonly includesAuthorizedOperations?: boolean
  /**
   * If true, the client also uses an API that the broker does not advertise. Only for a local cluster, which supports every
   * API even if it acts as an older release.
   */
  readonly usesHiddenApis?: boolean
  /** Adapts all time limits of the client to its network. By default, they are fixed. */
  readonly linkPace?: LinkPace | null
  /**
   * Makes the client track which brokers answer, together with the other clients that have this object. It then avoids a
   * broker that does not answer, and fetches from in-sync followers in its place. By default, each call finds a failure itself.
   */
  readonly brokerStates?: BrokerStates | null | undefined
  /** The default of the option `followerUse` of `listOffsets`. */
  readonly followerUse?: FollowerUse | undefined
}

/**
 * Which offsets a follower may give for a leader that does not answer. With `confirmed`, an end offset that can be too low is
 * an error. With `any`, it is returned, and `KafkaClient.findBypass` reports it. The default is `none`.
 */
export type FollowerUse = 'none' | 'confirmed' | 'any'

/** What has been measured on the network between a client and its cluster. */
export interface LinkPace {
  /** Returns the limit that replaces `timeoutMs` on this network. It can change with each response. */
  adaptLimitMs(timeoutMs: number): number
  /** The total time during which responses were arriving. It does not count towards a limit. */
  readonly transferMs: number
  /** The time since the cluster last sent something. Infinite before its first answer. */
  readonly silenceMs: number
}

/** The timeout and the abort signal of a client call. An aborted call rejects with the abort reason. */
export interface CallOptions {
  readonly signal?: AbortSignal
  readonly timeoutMs?: number
  /**
   * For a change of the admin client: true to stop at the first error after which the change may have been made, such
   * as a lost response. Any other error is then a refusal, and not the reply to a second attempt.
   */
  readonly isSentOnce?: boolean
}

/**
 * The isolation level (`isolation.level`). With `readUncommitted`, a consumer receives all records below the high
 * watermark. With `readCommitted`, it does not receive records of open or aborted transactions.
 */
export type Isolation = 'readCommitted' | 'readUncommitted'

/** The advertised address of a broker. */
export interface BrokerAddress {
  readonly brokerId: number
  readonly host: string
  readonly port: number
  readonly rack: string | null
}

/** The metadata of one partition. `leaderId` is -1 if there is no leader. */
export interface PartitionMetadata {
  readonly partition: number
  readonly leaderId: number
  /** -1 before Metadata v7 (Kafka 2.1). */
  readonly leaderEpoch: number
  readonly replicas: readonly number[]
  readonly inSyncReplicas: readonly number[]
  readonly offlineReplicas: readonly number[]
  readonly error: KafkaError | null
}

/** The metadata of one topic. If `error` is set, `partitions` is empty. */
export interface TopicMetadata {
  readonly name: string
  /** Null if the broker does not support topic ids (before Kafka 2.8). */
  readonly topicId: string | null
  readonly isInternal: boolean
  readonly error: KafkaError | null
  /** One bit for each ACL operation that the login may use (KIP-430). Omitted unless requested and reported. */
  readonly authorizedOperations?: number
  /** Sorted by partition number. */
  readonly partitions: readonly PartitionMetadata[]
}

/** The metadata of a cluster, as one broker reported it. */
export interface ClusterMetadata {
  readonly clusterId: string | null
  readonly controllerId: number
  readonly brokers: readonly BrokerAddress[]
  readonly topics: ReadonlyMap<string, TopicMetadata>
}

/** A partition of a topic. */
export interface TopicPartition {
  readonly topic: string
  readonly partition: number
}

/** The result for one partition of a fetch. */
export interface FetchedPartition extends TopicPartition {
  readonly error: KafkaError | null
  readonly highWatermark: number
  readonly lastStableOffset: number
  /** -1 if the broker does not report the log start offset. */
  readonly logStartOffset: number
  readonly abortedTransactions: readonly { readonly producerId: Int64; readonly firstOffset: number }[]
  /** Record batches. The last batch may be incomplete. Readers skip an incomplete batch. */
  readonly records: Buffer
}
