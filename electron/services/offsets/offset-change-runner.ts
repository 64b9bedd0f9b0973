/**
 * Changes the offsets of a group: saves a snapshot, writes the offsets, reads them back, and writes the result to the
 * activity log.
 */

import { randomUUID } from 'node:crypto'
import { assert, type Clock, partitionKey } from '#broker/base'
import { int64ToJson } from '#broker/protocol'
import { AppError } from '#contract/errors'
import type { OffsetsResult } from '#contract/kafka/offsets'
import type { ConnectionId, Identity } from '#contract/values'
import {
  APPLIED,
  type ChangeOutcome,
  changeOffsets,
  findReplacement,
  mayHaveEffect,
  notApplied,
  type Outcome,
  readIdentities,
  requireApplied,
  toOutcome,
  toOutcomeFields,
  UNANSWERED,
} from '../../engines/change/index.ts'
import {
  type ClusterAccess,
  formatOffsets,
  type GroupState,
  type NewActivityEntry,
  nonEmptyGroupError,
  type OffsetChange,
  type RejectedChange,
  toOffsetsChange,
  toSavedOffsets,
} from '../../engines/cluster/index.ts'
import type { SnapshotStore } from './snapshot-store.ts'

/** An offset change that has passed the connection's read-only and confirmation checks. */
export interface PermittedChange {
  readonly connectionId: ConnectionId
  readonly groupId: string
  readonly signal: AbortSignal
  /** The action in the activity log; `Reset offsets` by default. */
  readonly action?: string
  readonly isUndo?: boolean
  readonly reason: string
  readonly changes: readonly OffsetChange[]
  readonly rejectedChanges: readonly RejectedChange[]
  readonly groupState: GroupState
  readonly command: string | null
  /** The cluster and the topics that the offsets belong to. */
  readonly boundTo?: Identity | undefined
}

type Group = Pick<PermittedChange, 'connectionId' | 'groupId' | 'signal'>
type Prepare = () => Promise<Omit<PermittedChange, keyof Group>>

/** It has `offsets` if an offset has changed. */
type OffsetsOutcome = ChangeOutcome & { readonly activity: NewActivityEntry }

export class OffsetChangeRunner {
  readonly #access: ClusterAccess
  readonly #clock: Clock
  readonly #snapshots: SnapshotStore
  readonly #beforeWrite: ((change: PermittedChange) => void) | undefined
  /** Groups with an offset change in progress. */
  readonly #busyGroups = new Set<string>()

  constructor(
    access: ClusterAccess,
    {
      clock,
      snapshots,
      beforeWrite,
    }: {
      readonly clock: Clock
      readonly snapshots: SnapshotStore
      readonly beforeWrite?: (change: PermittedChange) => void
    },
  ) {
    this.#beforeWrite = beforeWrite
    this.#access = access
    this.#clock = clock
    this.#snapshots = snapshots
  }

  /**
   * Locks the group, calls `prepare` to read the current offsets and build the change, and then applies and logs it.
   * @throws AppError with code `outcome-unknown`, or with `broker-error` if nothing was changed.
   */
  async run(group: Group, prepare: Prepare): Promise<OffsetsResult> {
    const key = randomUUID()
    const outcome = await this.attempt(group, prepare, (entry) =>
      this.#access.recordAhead([{ ...entry, key }]),
    )
    this.#access.recordActivity({ ...outcome.activity, key })
    if (outcome.offsets === undefined) requireApplied(outcome)
    assert(outcome.offsets !== undefined, 'an applied change has results')
    return outcome.offsets
  }

  /** Like `run`, for a caller that writes the activity log itself. @throws AppError only before anything is sent. */
  async attempt(
    { connectionId, groupId, signal }: Group,
    prepare: Prepare,
    recordAhead?: (entry: NewActivityEntry) => Promise<void>,
  ): Promise<OffsetsOutcome> {
    const key = `${connectionId}/${groupId}`
    if (this.#busyGroups.has(key))
      throw new AppError(
        'broker-error',
        `Another change to the offsets of ${groupId} is in progress. Try again.`,
      )
    this.#busyGroups.add(key)
    try {
      return await this.#apply({ connectionId, groupId, signal, ...(await prepare()) }, recordAhead)
    } finally {
      this.#busyGroups.delete(key)
    }
  }

  async #apply(
    change: PermittedChange,
    recordAhead: ((entry: NewActivityEntry) => Promise<void>) | undefined,
  ): Promise<OffsetsOutcome> {
    const { connectionId, groupId, reason, changes, rejectedChanges, groupState, signal } = change
    if (changes.length === 0)
      throw new AppError(
        'broker-error',
        formatNothingChanged(rejectedChanges.map((row) => ({ ...row, error: row.reason }))),
      )
    const client = this.#access.client(connectionId)
    const topics = changes.map(({ topic }) => topic)
    const identity = (await readIdentities(client, topics, signal))()
    const replacement = findReplacement(change.boundTo, identity)
    if (replacement !== null) throw new AppError('invalid-input', `${replacement} Nothing was changed.`)
    const offsetsBefore = toSavedOffsets(groupState, changes)
    const snapshot = await this.#snapshots.save(
      { connectionId, groupId },
      { reason: `Before: ${reason}`, offsets: offsetsBefore, boundTo: identity },
    )
    const sentChange = {
      ...toOffsetsChange(groupId, { from: offsetsBefore, to: changes }),
      boundTo: identity,
    }
    const toEntry = (outcome: Outcome): NewActivityEntry => ({
      connectionId,
      action: change.action ?? 'Reset offsets',
      objectName: groupId,
      before: formatOffsets(offsetsBefore),
      after: `${reason}: ${formatOffsets(changes)}`,
      command: change.command,
      isUndo: change.isUndo,
      undo: mayHaveEffect(outcome)
        ? { ...toOffsetsChange(groupId, { from: changes, to: offsetsBefore }), boundTo: identity }
        : null,
      change: sentChange,
      ...toOutcomeFields(outcome, { kind: 'change', identity, change: sentChange, before: {} }),
    })
    await recordAhead?.(toEntry(UNANSWERED))
    this.#beforeWrite?.(change)
    const { outcome: reply, partitions: changedPartitions } = await changeOffsets(client, {
      groupId,
      positions: groupState,
      changes,
      clock: this.#clock,
      signal,
    })
    if (reply.state === 'unknown' || changedPartitions.length === 0)
      return { ...reply, activity: toEntry(reply) }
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
    const isRejectedAsNonEmpty = changedPartitions.every((row) => row.isRejectedAsNonEmpty)
    const outcome = isRejectedAsNonEmpty
      ? toOutcome(nonEmptyGroupError(groupId))
      : judgePartitions(partitions)
    const offsets = { appliedAtMs: this.#clock.nowMs(), partitions, snapshotId: snapshot.id }
    return { ...outcome, activity: toEntry(outcome), ...(mayHaveEffect(outcome) && { offsets }) }
  }
}

function judgePartitions(partitions: OffsetsResult['partitions']): Outcome {
  const failures = partitions.filter(({ error }) => error !== null)
  if (failures.length === 0) return APPLIED
  const isUnchanged = partitions.every((row) => row.committedOffset === row.previousOffset)
  if (isUnchanged && failures.length === partitions.length) return notApplied(formatNothingChanged(failures))
  const reason = `${failures.length} of ${partitions.length} partitions failed: ${failures[0]?.error}`
  return { state: 'not-applied', isPartial: true, reason }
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
