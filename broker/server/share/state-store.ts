/**
 * Partition leaders and the group coordinator use this interface to access the stored state of share groups.
 */
import type { Uuid } from '../../protocol/index.ts'
import type { StateBatch } from './state-batches.ts'

/** Identifies a share partition: a partition as read by one share group. */
export interface SharePartitionKey {
  readonly groupId: string
  readonly topicId: Uuid
  readonly partition: number
}

/** Placeholder for the start offset of a share partition that has not delivered any record yet. */
export const NO_START_OFFSET = -1

/** Placeholder for an epoch that is unknown or should not be checked. */
export const NO_EPOCH = -1

/** The value of `deliveryCompleteCount` (the number of acknowledged or archived offsets) when it is unknown. */
export const UNKNOWN_COUNT = -1

/** The stored state of a share partition. */
export interface StoredState {
  readonly stateEpoch: number
  /** -1 if no record has been delivered yet. In that case, `share.auto.offset.reset` determines the start offset. */
  readonly startOffset: number
  readonly batches: readonly StateBatch[]
}

/** A change to the stored state. */
export interface StateChange {
  readonly stateEpoch: number
  readonly leaderEpoch: number
  readonly startOffset: number
  readonly deliveryCompleteCount: number
  readonly batches: readonly StateBatch[]
}

/** The stored state of a share partition without its state batches. The group coordinator reads this summary. */
export interface StateSummary {
  readonly stateEpoch: number
  readonly leaderEpoch: number
  readonly startOffset: number
  readonly deliveryCompleteCount: number
}

/** The result for one share partition of a request: a value or an error. */
export type Outcome<Value> =
  { readonly ok: true; readonly value: Value } | { readonly ok: false; readonly error: Error }

/** Access to the stored states. On failure, the methods reject with KafkaError. */
export interface ShareStateStore {
  /**
   * Reads a state on behalf of the partition leader with epoch `leaderEpoch`. After this call, leaders with an older
   * epoch are fenced.
   */
  read(key: SharePartitionKey, leaderEpoch: number): Promise<StoredState>
  write(key: SharePartitionKey, change: StateChange): Promise<void>
  /** Creates the state of a share partition. Resets an existing state, unless that state has a higher state epoch. */
  initialize(
    key: SharePartitionKey,
    state: { readonly stateEpoch: number; readonly startOffset: number },
  ): Promise<void>
  remove(key: SharePartitionKey): Promise<void>
  summarize(key: SharePartitionKey): Promise<StateSummary>
}

/** The key that determines the share coordinator of a share partition. Source: SharePartitionKey.asCoordinatorKey. */
export function toCoordinatorKey({ groupId, topicId, partition }: SharePartitionKey): string {
  return `${groupId}:${topicId}:${partition}`
}

const UUID_PATTERN = /^[A-Za-z0-9_-]{22}$/
const PARTITION_PATTERN = /^-?\d{1,10}$/

/** True when a FindCoordinator key identifies a share partition: group id, topic id and partition. */
export function isCoordinatorKey(key: string): boolean {
  const partitionSeparatorIndex = key.lastIndexOf(':')
  const topicSeparatorIndex = key.lastIndexOf(':', partitionSeparatorIndex - 1)
  if (topicSeparatorIndex <= 0) return false
  return (
    UUID_PATTERN.test(key.slice(topicSeparatorIndex + 1, partitionSeparatorIndex)) &&
    PARTITION_PATTERN.test(key.slice(partitionSeparatorIndex + 1))
  )
}
