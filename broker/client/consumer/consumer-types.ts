import type { BatchHeader, KafkaRecord, RecordView } from '../../protocol/index.ts'
import type { Assignor } from '../assignors/assignor.ts'
import type { AssignorName } from '../assignors/index.ts'
import type { CallOptions, Isolation, TopicPartition } from '../client-types.ts'
import type { GroupMemberOptions } from '../group/group-types.ts'
import type { TransactionalGroup } from '../producer/producer-types.ts'
import type { CommittingMember } from './commit-offsets.ts'

/** Options of a consumer. */
export interface ConsumerOptions extends GroupMemberOptions {
  /**
   * The group that the consumer joins, or for which it commits offsets. Without a group, only `assign` is
   * available.
   */
  readonly groupId?: string
  /**
   * The start position if there is no committed offset, or if the current offset is out of range. Default:
   * 'latest'. With 'none', `poll` rejects with OFFSET_OUT_OF_RANGE in both cases.
   */
  readonly autoOffsetReset?: 'earliest' | 'latest' | 'none'
  /**
   * If the application does not poll for this long, the consumer leaves its group and loses its partitions. It rejoins
   * at the next `poll`. Default: no limit.
   */
  readonly maxPollIntervalMs?: number
  /**
   * How often a subscribed consumer looks for new partitions, and for topics that match its pattern. Default: 5,000 ms
   * with a pattern, otherwise 30,000 ms.
   */
  readonly metadataRefreshIntervalMs?: number
  /** The leader delays a fetch, for at most `fetchMaxWaitMs`, until it has this many bytes; default 1. */
  readonly fetchMinBytes?: number
  /** Default 500 ms. */
  readonly fetchMaxWaitMs?: number
  /** While this returns true, a fetch waits at most 20 ms. A long poll for idle partitions delays those that it left out. */
  readonly wantsQuickFetch?: () => boolean
  /** Maximum size of a fetch response; default 16 MiB. A larger batch is still returned. */
  readonly fetchMaxBytes?: number
  /** Maximum size of one partition in a fetch response; by default at most 1 MiB. */
  readonly partitionFetchMaxBytes?: number
  /** Maximum number of records per `poll`; default 500. */
  readonly maxPollRecords?: number
  /**
   * Interval at which the consumer commits the offsets of the records that `poll` has returned. With automatic commits,
   * the consumer also commits before it revokes partitions or leaves the group. Null (the default) disables automatic
   * commits.
   */
  readonly autoCommitIntervalMs?: number | null
  /** Default 'readUncommitted'. */
  readonly isolation?: Isolation
  /**
   * The supported assignors, in order of preference. Default: range, then round-robin. The consumer rebalances
   * cooperatively if all its assignors are cooperative.
   */
  readonly assignors?: readonly (AssignorName | Assignor)[]
}

/**
 * Where the consumer reads a partition. With `committed`, `autoOffsetReset` applies if the group has no offset. A time
 * selects the first record at or after it, or the end of the partition if there is none.
 */
export type StartPosition = number | 'earliest' | 'latest' | 'committed' | { readonly timestampMs: number }

/** The offset and the metadata that a group has committed for a partition. */
export interface CommittedPosition {
  readonly offset: number
  readonly metadata: string
}

/**
 * Callbacks for changes of the assignment. They run only inside `poll`, `pollBatches`, `unsubscribe` and `close`, which
 * await them, so a callback must not await one of these methods. Heartbeats continue meanwhile. If a callback fails,
 * the assignment still changes, and the method rejects with the error.
 */
export interface RebalanceListener {
  /**
   * Called after a rebalance with the added partitions, which can be none, before any of their records are returned.
   * The callback can seek and pause them.
   */
  onAssigned?(
    partitions: readonly (TopicPartition & { readonly committed: CommittedPosition | null })[],
  ): void | Promise<void>
  /** Called before other members can receive the partitions. The callback can still commit their offsets. */
  onRevoked?(partitions: readonly TopicPartition[]): void | Promise<void>
  /**
   * Called if the group has removed the member. Other members may already read the partitions, and commits fail.
   * Default: `onRevoked`.
   */
  onLost?(partitions: readonly TopicPartition[]): void | Promise<void>
}

/** The fetched records of one partition. */
export interface ConsumerBatch extends TopicPartition {
  /**
   * Passes the records to `visit`, and then moves the position past them. `record` is reused between calls. Return
   * false to stop after a record, or 'again' to stop before it. If `visit` throws, the position stays before the
   * record. The next poll returns the unread records. Reads nothing after the partition was revoked.
   */
  read(visit: (record: RecordView, batch: BatchHeader) => boolean | 'again' | void): void
}

/** Options of `poll` and `pollBatches`. */
export interface PollOptions extends CallOptions {
  /** Maximum time to wait for records; default 500 ms. Rebalance callbacks can take longer. */
  readonly maxWaitMs?: number
}

/**
 * A record with its partition. Key, value and header values are slices of the fetch response. Copy these bytes if you
 * keep the record, because a slice keeps the whole response in memory.
 */
export interface ConsumerRecord extends KafkaRecord, TopicPartition {
  /** -1 if unknown. */
  readonly leaderEpoch: number
}

/**
 * Reads records from the given partitions (`assign`), or from the partitions that the group assigns
 * (`subscribe`). Call `poll` repeatedly, one call at a time. The consumer sends heartbeats in the background.
 */
export interface Consumer {
  /**
   * Replaces the subscription and its listener. A pattern selects all topics that it matches, except internal topics.
   * The consumer joins the group at the next `poll`. Rejects with INVALID_GROUP_ID if no `groupId` is set.
   */
  subscribe(topics: readonly string[] | RegExp, listener?: RebalanceListener): Promise<void>
  /** Gives up all partitions and leaves the group. The consumer can then subscribe or assign again. */
  unsubscribe(): Promise<void>
  /** Assigns these partitions manually, without group management. */
  assign(partitions: readonly (TopicPartition & { readonly offset: StartPosition })[]): void
  /** Returns the next records, or an empty list after `maxWaitMs`. */
  poll(options?: PollOptions): Promise<readonly ConsumerRecord[]>
  /** Like `poll`, but creates no object per record, and lets the caller choose the order of the partitions. */
  pollBatches(options?: PollOptions): Promise<readonly ConsumerBatch[]>
  /**
   * Commits the given offsets, or by default the consumer's current positions. If the commit fails for some partitions,
   * rejects with the error of the first failed partition. A cooperative member that is rejoining first waits for its new
   * generation.
   */
  commit(
    offsets?: readonly (TopicPartition & { readonly offset: number; readonly metadata?: string })[],
    options?: CallOptions,
  ): Promise<void>
  /**
   * Offset of the next record that `poll` returns; null if the position is unknown or the partition is not assigned.
   */
  position(topic: string, partition: number): number | null
  /** The known positions of all assigned partitions, in the form that `commit` and `sendOffsets` accept. */
  positions(): readonly (TopicPartition & { readonly offset: number; readonly leaderEpoch: number })[]
  /**
   * The number of offsets between the position and the end of the partition at the last fetch. With `readCommitted`,
   * the end is the last stable offset. Null before the first fetch.
   */
  lag(topic: string, partition: number): number | null
  /** @throws KafkaError UNKNOWN_TOPIC_OR_PARTITION if the partition is not assigned. */
  seek(topic: string, partition: number, offset: StartPosition): void
  pause(partitions: readonly TopicPartition[]): void
  resume(partitions: readonly TopicPartition[]): void
  assignment(): readonly TopicPartition[]
  /** Returns this consumer's member id and generation. Null while the consumer joins, and if it is not a member. */
  member(): CommittingMember | null
  /**
   * Returns the group for `sendOffsets` of a transactional producer. If the consumer has lost its partitions, the
   * result contains its outdated generation, so that the coordinator rejects the offsets. Waits like `commit`.
   */
  groupMetadata(options?: CallOptions): Promise<TransactionalGroup>
  /** Returns true from the time that the consumer learns of a rebalance until it has applied the result. */
  isRebalancing(): boolean
  /** Revokes the partitions, leaves the group and closes the consumer. With automatic commits, commits first. */
  close(): Promise<void>
}
