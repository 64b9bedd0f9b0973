/**
 * Changes the offsets of a group: saves a snapshot, writes the offsets, reads them back, and writes the result to the
 * activity log. A change that has started cannot be cancelled, because its result would be unknown.
 */
import type { Clock } from '#broker/base/clock'
import { int64ToJson } from '#broker/base/int64'
import { partitionKey } from '#broker/base/partition-key'
import { AppError } from '#contract/errors'
import type { OffsetsResult } from '#contract/offsets'
import type { ConnectionId } from '#contract/values'
import {
  changeOffsets,
  formatOffsets,
  nonEmptyGroupError,
  type OffsetChange,
  type RejectedChange,
  type SavedOffset,
  toOffsetsChange,
  toSavedOffsets,
} from '../shared/cluster/change-offsets.ts'
import type { ClusterAccess, NewActivityEntry } from '../shared/cluster/cluster-access.ts'
import type { GroupState } from '../shared/cluster/group-positions.ts'
import type { SnapshotStore } from './snapshot-store.ts'

/** An offset change that has passed the connection's read-only and confirmation checks. */
export interface PermittedChange {
  readonly connectionId: ConnectionId
  readonly groupId: string
  /** The action in the activity log; `Reset offsets` by default. */
  readonly action?: string
  readonly isUndo?: boolean
  readonly reason: string
  readonly changes: readonly OffsetChange[]
  readonly rejectedChanges: readonly RejectedChange[]
  readonly groupState: GroupState
  readonly command: string | null
  /** Receives the entry in place of the activity log. */
  readonly onActivity?: (entry: NewActivityEntry) => void
}

export class OffsetChangeRunner {
  readonly #access: ClusterAccess
  readonly #clock: Clock
  readonly #snapshots: SnapshotStore
  /** Groups with an offset change in progress. */
  readonly #busyGroups = new Set<string>()

  constructor(
    access: ClusterAccess,
    { clock, snapshots }: { readonly clock: Clock; readonly snapshots: SnapshotStore },
  ) {
    this.#access = access
    this.#clock = clock
    this.#snapshots = snapshots
  }

  /**
   * Locks the group, calls `prepare` to read the current offsets and build the change, and then applies the change.
   * @throws AppError with code `broker-error` if another offset change for this group is in progress, or if the group
   * has members.
   */
  async run(
    { connectionId, groupId }: Pick<PermittedChange, 'connectionId' | 'groupId'>,
    prepare: () => Promise<Omit<PermittedChange, 'connectionId' | 'groupId'>>,
  ): Promise<OffsetsResult> {
    const key = `${connectionId}/${groupId}`
    if (this.#busyGroups.has(key))
      throw new AppError(
        'broker-error',
        `Another change to the offsets of ${groupId} is in progress. Try again.`,
      )
    this.#busyGroups.add(key)
    try {
      return await this.#apply({ connectionId, groupId, ...(await prepare()) })
    } finally {
      this.#busyGroups.delete(key)
    }
  }

  async #apply(change: PermittedChange): Promise<OffsetsResult> {
    const { connectionId, groupId, reason, changes, rejectedChanges, groupState } = change
    if (changes.length === 0)
      throw new AppError(
        'broker-error',
        formatNothingChanged(rejectedChanges.map((row) => ({ ...row, error: row.reason }))),
      )
    const offsetsBefore = toSavedOffsets(groupState, changes)
    const snapshot = await this.#snapshots.save(
      { connectionId, groupId },
      { reason: `Before: ${reason}`, offsets: offsetsBefore },
    )
    const client = this.#access.client(connectionId)
    const changedPartitions = await changeOffsets(client, {
      groupId,
      positions: groupState,
      changes,
      clock: this.#clock,
    })
    const previousOffsetByKey = new Map(offsetsBefore.map((row) => [partitionKey(row), row.offset]))
    const partitions = [
      ...changedPartitions.map(({ topic, partition, committedOffset, error }) => {
        const offsetBefore = previousOffsetByKey.get(partitionKey({ topic, partition })) ?? null
        const previousOffset = offsetBefore === null ? null : int64ToJson(offsetBefore)
        return { topic, partition, previousOffset, committedOffset, error }
      }),
      ...rejectedChanges.map(({ reason: error, ...row }) => ({
        ...row,
        previousOffset: row.committedOffset,
        error,
      })),
    ]
    this.#logActivity(change, { before: offsetsBefore, partitions })
    if (changedPartitions.every(({ isRejectedAsNonEmpty }) => isRejectedAsNonEmpty))
      throw nonEmptyGroupError(groupId)
    if (partitions.every((row) => row.error !== null && row.committedOffset === row.previousOffset))
      throw new AppError('broker-error', formatNothingChanged(partitions))
    return { appliedAtMs: this.#clock.nowMs(), partitions, snapshotId: snapshot.id }
  }

  #logActivity(
    {
      connectionId,
      groupId,
      action = 'Reset offsets',
      isUndo,
      reason,
      changes,
      command,
      onActivity = (entry) => this.#access.recordActivity(entry),
    }: PermittedChange,
    {
      before,
      partitions,
    }: {
      readonly before: readonly SavedOffset[]
      readonly partitions: readonly { readonly error: string | null }[]
    },
  ): void {
    const failedPartitions = partitions.filter(({ error }) => error !== null)
    onActivity({
      connectionId,
      action,
      objectName: groupId,
      before: formatOffsets(before),
      after: `${reason}: ${formatOffsets(changes)}`,
      error:
        failedPartitions.length === 0
          ? null
          : `${failedPartitions.length} of ${partitions.length} partitions failed: ${failedPartitions[0]?.error}`,
      command,
      isUndo,
      undo: toOffsetsChange(groupId, { from: changes, to: before }),
      ...(failedPartitions.length === 0
        ? { change: toOffsetsChange(groupId, { from: before, to: changes }) }
        : {}),
    })
  }
}

function formatNothingChanged(
  partitions: readonly {
    readonly topic: string
    readonly partition: number
    readonly error: string | null
  }[],
): string {
  const [first] = partitions
  if (first === undefined) return 'This change has no partitions.'
  return `Nothing was changed. ${first.topic}-${first.partition}: ${first.error}`
}
