/**
 * Commits checkpoints for the groups of the target that have no members. An offset that a consumer has moved there is
 * never moved back. Kafka never moves any offset back; Loupe takes back its own, so that a group that was reset on the
 * source skips nothing after a fail-over.
 */
import { describeError } from '../../../../base/index.ts'
import type { TopicPartition } from '../../../../client/index.ts'
import type { Checkpoint } from './mirror-records.ts'
import type { Mirror } from './mirror-sides.ts'

/** A deleted group can return at an earlier offset, so this many offsets of such groups are remembered. */
const MAX_FORMER_OFFSETS = 100_000

/** Identifies the checkpoints of one group and partition. */
export function toCheckpointKey({ groupId, topic, partition }: TopicPartition & { groupId: string }): string {
  return `${topic}:${partition}:${groupId}`
}

/** Writes to the groups of one target. */
export class GroupOffsetWriter {
  readonly #mirror: Mirror
  /** The offsets on the target that this mirror has committed, by the key of their checkpoint. */
  readonly #ownOffsets: Map<string, number>

  constructor(mirror: Mirror, storedCheckpoints: ReadonlyMap<string, Checkpoint>) {
    this.#mirror = mirror
    this.#ownOffsets = new Map([...storedCheckpoints].map(([key, stored]) => [key, stored.downstreamOffset]))
  }

  /** A group that fails gets a warning, and is tried again at the next call. */
  async write(checkpoints: readonly Checkpoint[]): Promise<void> {
    const { target, context, warn } = this.#mirror
    const byGroup = new Map(checkpoints.map(({ groupId }): [string, Checkpoint[]] => [groupId, []]))
    for (const checkpoint of checkpoints) byGroup.get(checkpoint.groupId)?.push(checkpoint)
    const groups = await target.explain(
      'cannot read the group offsets of',
      target.client.admin.listGroupOffsets([...byGroup.keys()], { signal: context.signal }),
    )
    const keys = new Set(checkpoints.map(toCheckpointKey))
    const formerKeys = [...this.#ownOffsets.keys()].filter((key) => !keys.has(key))
    for (const key of formerKeys.slice(0, -MAX_FORMER_OFFSETS)) this.#ownOffsets.delete(key)
    const plans = groups.map(({ groupId, error, partitions }) => {
      const committed = new Map(partitions.map((row) => [toCheckpointKey({ ...row, groupId }), row.offset]))
      const changes = (byGroup.get(groupId) ?? []).filter((checkpoint) => {
        const key = toCheckpointKey(checkpoint)
        const offset = committed.get(key) ?? -1
        const isOwn = offset === this.#ownOffsets.get(key)
        return offset < checkpoint.downstreamOffset || (isOwn && offset > checkpoint.downstreamOffset)
      })
      return { groupId, error, changes }
    })
    const findEnd = await target.readOffsets(
      'latest',
      plans.flatMap(({ changes }) => changes),
    )
    for (const { groupId, error, changes } of plans) {
      // A checkpoint beyond the end belongs to a target topic that was replaced, and would skip its first records.
      const validChanges = changes.filter((change) => {
        const end = findEnd(change)
        if (end === undefined)
          warn(`Group offsets for ${change.topic} wait, because its end cannot be read on ${target.label}.`)
        return end !== undefined && change.downstreamOffset <= end
      })
      try {
        if (error !== null && error.errorName !== 'GROUP_ID_NOT_FOUND') throw error
        if (validChanges.length > 0) await this.#commit(groupId, validChanges)
      } catch (cause) {
        context.signal.throwIfAborted()
        warn(
          `The offsets of the group ${groupId} are not written to ${target.label}: ${describeError(cause)}`,
        )
      }
    }
  }

  async #commit(groupId: string, checkpoints: readonly Checkpoint[]): Promise<void> {
    const { target, context, warn } = this.#mirror
    const offsets = checkpoints.map(({ topic, partition, downstreamOffset, metadata }) => ({
      topic,
      partition,
      offset: downstreamOffset,
      metadata,
    }))
    // The coordinator refuses the commit while the group has members.
    const results = await target.client.admin.alterGroupOffsets(groupId, offsets, { signal: context.signal })
    const errors = new Map(results.map((result) => [toCheckpointKey({ ...result, groupId }), result.error]))
    for (const checkpoint of checkpoints) {
      const key = toCheckpointKey(checkpoint)
      if (errors.get(key) === null) this.#ownOffsets.set(key, checkpoint.downstreamOffset)
    }
    const error = results.find((result) => result.error !== null)?.error
    if (error?.errorName === 'UNKNOWN_MEMBER_ID' || error?.errorName === 'NON_EMPTY_GROUP')
      warn(`The group ${groupId} has members on ${target.label}, so its offsets there are left alone.`)
    else if (error) throw error
  }
}
