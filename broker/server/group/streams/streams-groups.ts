/**
 * The Streams groups (KIP-1071) of one shard, with their timers and their rules for offsets. `streams-requests.ts` handles
 * their own requests. Invariants: the stored state changes only by replay; every member has a session timer.
 */
import { assert } from '../../../base/index.ts'
import { KafkaError } from '../../../protocol/index.ts'
import type { Committer, GroupsOfType, OffsetFetcher } from '../groups-of-type.ts'
import { FENCE_RETRY_BACKOFF_MS } from '../limits.ts'
import { type TimerOwner } from '../modern/member-timers.ts'
import { unknownMemberError } from '../modern/membership.ts'
import { ModernGroups } from '../modern/modern-groups.ts'
import type { ExpiryRule, OffsetToCommit } from '../offsets.ts'
import type { CoordinatorRecord, ModernGroupRecord } from '../records.ts'
import { decideLeave } from './decide-heartbeat.ts'
import { MEMBER_STATE } from './member-progress.ts'
import { StreamsGroup } from './streams-group.ts'
import { isStreamsRecord } from './streams-records.ts'
import { toTaskId } from './tasks.ts'
import { inputsOf } from './topology.ts'

/** The Streams groups of one shard. */
export class StreamsGroups extends ModernGroups<StreamsGroup> implements GroupsOfType {
  readonly type = 'streams'

  replay(record: ModernGroupRecord): boolean {
    if (!isStreamsRecord(record)) return false
    const { groupId } = record.key
    if (record.value !== null && !this.has(groupId)) this.groups.set(groupId, new StreamsGroup(groupId))
    this.find(groupId)?.replay(record)
    if (record.value === null && record.type === 'streamsMember') this.timers.cancelMember(record.key)
    if (record.value === null && record.type === 'streamsGroup') this.groups.delete(groupId)
    return true
  }

  onLoaded(): void {
    for (const { groupId, members } of this.groups.values())
      for (const memberId of members.keys()) this.renewTimers({ groupId, memberId })
  }

  isUnused(groupId: string): boolean {
    return this.isEmpty(groupId)
  }

  /** Never rejects, because the topology names the topics. */
  checkOffsetDelete(): void {}

  isSubscribedTo(groupId: string, topic: string): boolean {
    return !this.isEmpty(groupId) && this.#findReader(groupId, topic) !== undefined
  }

  /** A commit can cross a heartbeat. So an older epoch is valid for the tasks that the member has had since then. */
  checkCommit(groupId: string, committer: Committer, offsets: readonly OffsetToCommit[]): void {
    const { memberId, groupInstanceId, generationId, isTransactional } = committer
    if (generationId < 0 && this.isEmpty(groupId)) return
    if (isTransactional && generationId === -1 && memberId === '' && groupInstanceId === null) return
    const { memberEpoch, assignmentEpochs } = this.#requireProgress({ groupId, memberId })
    if (!isTransactional && !committer.supportsGroupErrorCodes)
      throw new KafkaError('UNSUPPORTED_VERSION', 'A member of a Streams group needs OffsetCommit version 9')
    if (generationId === memberEpoch) return
    const hasKeptTask = ({ topic, partition }: OffsetToCommit) => {
      const subtopologyId = this.#findReader(groupId, topic)
      return (
        subtopologyId !== undefined &&
        (assignmentEpochs.get(toTaskId(subtopologyId, partition)) ?? Infinity) <= generationId
      )
    }
    if (generationId > memberEpoch || !offsets.every(hasKeptTask)) throw new KafkaError('STALE_MEMBER_EPOCH')
  }

  checkOffsetFetch(groupId: string, { memberId, memberEpoch }: OffsetFetcher): void {
    if (memberId === null && memberEpoch < 0) return
    if (this.#requireProgress({ groupId, memberId: memberId ?? '' }).memberEpoch !== memberEpoch)
      throw new KafkaError('STALE_MEMBER_EPOCH')
  }

  expiryRule(groupId: string): ExpiryRule {
    return { emptySinceMs: null, isSubscribed: (topic) => this.isSubscribedTo(groupId, topic) }
  }

  removeMembers(groupId: string): void {
    for (const memberId of this.requireGroup(groupId).members.keys())
      this.context.runInBackground(this.context.write(decideLeave(this.requireGroup(groupId), memberId)))
  }

  decideRemoval(groupId: string): readonly CoordinatorRecord[] {
    assert(this.isEmpty(groupId), 'a removed group has no members')
    return (['streamsTarget', 'streamsTopology', 'streamsGroup'] as const).map((type) => ({
      type,
      key: { groupId },
      value: null,
    }))
  }

  onRemoved(): void {}

  close(): void {
    this.timers.cancelAll()
    this.groups.clear()
  }

  /** Restarts the session of a member. Its time to revoke tasks starts again only if it has made a step. */
  renewTimers(owner: TimerOwner, hasAdvanced = true): void {
    const group = this.find(owner.groupId)
    const member = group?.members.get(owner.memberId)
    if (group === undefined || member === undefined) return
    const delayMs = this.context.groupSettings(owner.groupId).streamsSessionTimeoutMs
    this.timers.set(owner, 'session', {
      delayMs,
      task: () => this.#fence(owner, 'the session of the member expired'),
    })
    if (group.progressOf(owner.memberId).state !== MEMBER_STATE.unrevoked)
      this.timers.cancel(owner, 'rebalance')
    else if (hasAdvanced || !this.timers.has(owner, 'rebalance'))
      this.timers.set(owner, 'rebalance', {
        delayMs: member.rebalanceTimeoutMs,
        task: () => this.#fence(owner, 'the member did not revoke its partitions in time'),
      })
  }

  /** Tries again if the append fails. */
  #fence(owner: TimerOwner, reason: string): void {
    const { groupId, memberId } = owner
    this.context.logger.info('fencing member', { group: groupId, member: memberId, reason })
    this.context.onMemberTimeout?.({ group: groupId, memberId, reason })
    this.context.runInBackground(this.context.write(decideLeave(this.requireGroup(groupId), memberId)))
    if (this.find(groupId)?.members.has(memberId))
      this.timers.set(owner, 'session', {
        delayMs: FENCE_RETRY_BACKOFF_MS,
        task: () => this.#fence(owner, reason),
      })
  }

  #findReader(groupId: string, topic: string): string | undefined {
    return this.requireGroup(groupId).topology.subtopologies.find((part) => inputsOf(part).includes(topic))
      ?.subtopologyId
  }

  #requireProgress({ groupId, memberId }: TimerOwner) {
    const group = this.requireGroup(groupId)
    if (!group.members.has(memberId)) throw unknownMemberError(groupId, memberId)
    return group.progressOf(memberId)
  }
}
