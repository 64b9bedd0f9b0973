import type { KafkaRecord } from '../../wire/record.ts'
import type { AssignorName } from '../assignors/index.ts'
import type { CallOptions, Isolation, TopicPartition } from '../client-types.ts'
import type { CommittingMember } from './commit-offsets.ts'

/** Options of a consumer. */
export interface ConsumerOptions {
  /**
   * The group that the consumer joins, or for which it commits offsets. Without a group, only `assign` is
   * available.
   */
  readonly groupId?: string
  /** Makes the consumer a static member (Kafka 2.3 and later). */
  readonly groupInstanceId?: string
  /**
   * The start position if there is no committed offset, or if the current offset is out of range. Default:
   * 'latest'. With 'none', `poll` rejects with OFFSET_OUT_OF_RANGE in both cases.
   */
  readonly autoOffsetReset?: 'earliest' | 'latest' | 'none'
  /** Time without heartbeats after which the coordinator removes the member; default 45,000 ms. */
  readonly sessionTimeoutMs?: number
  /** How long the coordinator waits for members to rejoin during a rebalance; default 60,000 ms. */
  readonly rebalanceTimeoutMs?: number
  /** Interval between heartbeats; default 3,000 ms. */
  readonly heartbeatIntervalMs?: number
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
  /** The supported assignors, in order of preference. Default: range, then round-robin. */
  readonly assignors?: readonly AssignorName[]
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
   * Replaces the subscription with `topics`. The consumer joins the group at the next `poll`. Rejects with
   * INVALID_GROUP_ID if no `groupId` is set.
   */
  subscribe(topics: readonly string[]): Promise<void>
  /** Assigns these partitions manually, without group management. */
  assign(partitions: readonly (TopicPartition & { readonly offset: number | 'earliest' | 'latest' })[]): void
  /** Returns the next records, or an empty list after `maxWaitMs` (default 500). */
  poll(options?: CallOptions & { readonly maxWaitMs?: number }): Promise<readonly ConsumerRecord[]>
  /**
   * Commits the given offsets, or by default the consumer's current positions. If the commit fails for some partitions,
   * rejects with the error of the first failed partition.
   */
  commit(
    offsets?: readonly (TopicPartition & { readonly offset: number; readonly metadata?: string })[],
    options?: CallOptions,
  ): Promise<void>
  /**
   * Offset of the next record that `poll` returns; null if the position is unknown or the partition is not assigned.
   */
  position(topic: string, partition: number): number | null
  /** @throws KafkaError UNKNOWN_TOPIC_OR_PARTITION if the partition is not assigned. */
  seek(topic: string, partition: number, offset: number): void
  pause(partitions: readonly TopicPartition[]): void
  resume(partitions: readonly TopicPartition[]): void
  assignment(): readonly TopicPartition[]
  /**
   * Returns this consumer's member id and generation. A transactional producer needs them to commit offsets in a
   * transaction. Null if the consumer is not a member.
   */
  member(): CommittingMember | null
  /** Leaves the group and closes the consumer. If automatic commits are enabled, commits the offsets first. */
  close(): Promise<void>
}
