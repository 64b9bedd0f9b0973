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
   * The start position if there is no committed offset, or if the record at this offset was deleted. Default:
   * 'latest'. With 'none', `poll` rejects with OFFSET_OUT_OF_RANGE.
   */
  readonly autoOffsetReset?: 'earliest' | 'latest' | 'none'
  /** Time without heartbeats after which the coordinator removes the member; default 45,000 ms. */
  readonly sessionTimeoutMs?: number
  /** Time for members to rejoin; default 60,000 ms. */
  readonly rebalanceTimeoutMs?: number
  /** Default 3,000 ms. */
  readonly heartbeatIntervalMs?: number
  /** Maximum number of records per `poll`; default 500. */
  readonly maxPollRecords?: number
  /**
   * Interval at which the consumer commits the offsets of returned records. It also commits before it revokes
   * partitions or leaves the group. Null (the default) disables automatic commits.
   */
  readonly autoCommitIntervalMs?: number | null
  /** Default 'readUncommitted'. */
  readonly isolation?: Isolation
  /** The supported assignors, in order of preference. Default: range, then round-robin. */
  readonly assignors?: readonly AssignorName[]
}

/**
 * A record with its partition. Key, value and header values are slices of the fetch response. Copy them if you keep
 * them, so that the response can be freed.
 */
export interface ConsumerRecord extends KafkaRecord, TopicPartition {
  /** -1 if unknown. */
  readonly leaderEpoch: number
}

/**
 * Reads records from the given partitions (`assign`), or from the partitions that the group assigns
 * (`subscribe`). Call `poll` repeatedly, one call at a time. Heartbeats run automatically.
 */
export interface Consumer {
  /**
   * Joins the group at the next `poll`. Replaces the previous subscription. @throws KafkaError
   * INVALID_GROUP_ID.
   */
  subscribe(topics: readonly string[]): Promise<void>
  /** Assigns these partitions manually, without group management. */
  assign(partitions: readonly (TopicPartition & { readonly offset: number | 'earliest' | 'latest' })[]): void
  /** Returns the next records, or an empty list after `maxWaitMs` (default 500). */
  poll(options?: CallOptions & { readonly maxWaitMs?: number }): Promise<readonly ConsumerRecord[]>
  /**
   * Commits the given offsets, or the positions after the records that `poll` returned. Rejects with the
   * first error.
   */
  commit(
    offsets?: readonly (TopicPartition & { readonly offset: number; readonly metadata?: string })[],
    options?: CallOptions,
  ): Promise<void>
  /** Offset of the next record that `poll` returns; null if unknown or not assigned. */
  position(topic: string, partition: number): number | null
  /** @throws KafkaError UNKNOWN_TOPIC_OR_PARTITION if the partition is not assigned. */
  seek(topic: string, partition: number, offset: number): void
  pause(partitions: readonly TopicPartition[]): void
  resume(partitions: readonly TopicPartition[]): void
  assignment(): readonly TopicPartition[]
  /** This consumer's group membership. Transactions need it to commit offsets. Null if the consumer is not a member. */
  member(): CommittingMember | null
  /** Commits if automatic commits are enabled, leaves the group and closes the consumer. */
  close(): Promise<void>
}
