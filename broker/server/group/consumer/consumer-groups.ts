/**
 * The consumer groups (KIP-848) of one shard. Handles the changes that no request triggers: it fences members after a
 * timeout, finds new topics that match a regular expression, and downgrades a group to the classic protocol.
 * `consumer-requests.ts` and `classic-members.ts` handle requests.
 *
 * Invariants: the stored state changes only by replay; every member has a session timer.
 */

import type { CancelTimer } from '../../../base/index.ts'
import { KafkaError } from '../../../protocol/index.ts'
import type { ClassicGroups } from '../classic/classic-groups.ts'
import type { ClassicGroup } from '../classic/state-machine.ts'
import type { Committer, GroupsContext, GroupsOfType, OffsetFetcher } from '../groups-of-type.ts'
import { FENCE_RETRY_BACKOFF_MS, REGEX_MIN_REFRESH_INTERVAL_MS } from '../limits.ts'
import { hasPartition } from '../modern/assignment.ts'
import { ModernGroups } from '../modern/modern-groups.ts'
import type { ExpiryRule, OffsetToCommit } from '../offsets.ts'
import type { CoordinatorRecord, ModernGroupRecord } from '../records.ts'
import { ConsumerGroup } from './consumer-group.ts'
import { isConsumerRecord } from './consumer-records.ts'
import type { ChangeContext } from './group-change.ts'
import { groupRemovalRecords } from './group-records.ts'
import { decideFence } from './leave.ts'
import { assignmentEpochOf, type ConsumerMember, ownedPartitions } from './member.ts'
import { canDowngrade, toClassicGroup } from './migration.ts'
import { decideRegexTopics } from './regex-change.ts'
import { lookUpRegexes } from './regex-lookup.ts'

/** The assignor to use if no assignor is configured. */
const DEFAULT_ASSIGNOR = 'uniform'

/** The transient, in-memory state of a group. */
interface TransientGroupState {
  /**
   * The metadata log offset at which the group's subscribed topics were last checked for changes, or -1 before the
   * first check.
   */
  lastCheckedMetadataOffset: number
  /** Cancels the running lookup of topics that match the group's regular expressions. Null if no lookup is running. */
  cancelRegexLookup: CancelTimer | null
  lastRegexLookupMs: number
}

/** The consumer groups of one shard. */
export class ConsumerGroups extends ModernGroups<ConsumerGroup> implements GroupsOfType {
  readonly type = 'consumer'
  readonly #classicGroups: ClassicGroups
  readonly #transientStates = new Map<string, TransientGroupState>()

  constructor(context: GroupsContext, classicGroups: ClassicGroups) {
    super(context)
    this.#classicGroups = classicGroups
  }

  get defaultAssignor(): string {
    return this.context.settings().consumer.assignors[0] ?? DEFAULT_ASSIGNOR
  }

  /** Returns the metadata image and the settings that `decideChange` needs. */
  createChangeContext(groupId: string): ChangeContext {
    const { image } = this.context
    const mustCheckTopics = this.#transientStates.get(groupId)?.lastCheckedMetadataOffset !== image.lastOffset
    return { image, mustCheckTopics, defaultAssignor: this.defaultAssignor }
  }

  /** Stores the metadata log offset at which the group's subscribed topics were checked for changes. */
  markTopicsChecked(groupId: string, metadataOffset: number): void {
    if (this.has(groupId)) this.#transientStateOf(groupId).lastCheckedMetadataOffset = metadataOffset
  }

  replay(record: ModernGroupRecord): boolean {
    if (!isConsumerRecord(record)) return false
    const { groupId } = record.key
    const existingGroup = this.groups.get(groupId)
    if (record.type === 'consumerGroup' && record.value === null) {
      this.#remove(groupId)
      return true
    }
    // A tombstone does not create a group.
    if (existingGroup === undefined && record.value === null) return true
    const group = existingGroup ?? new ConsumerGroup(groupId)
    if (existingGroup === undefined) this.groups.set(groupId, group)
    group.replay(record)
    if (record.type === 'consumerMember' && record.value === null) this.timers.cancelMember(record.key)
    return true
  }

  onLoaded(): void {
    for (const group of this.groups.values()) {
      const { groupId } = group
      for (const member of group.members.values()) {
        this.renewSession(groupId, member.memberId)
        this.updateRebalanceTimer(groupId, member)
      }
    }
  }

  isUnused(groupId: string): boolean {
    return this.isEmpty(groupId)
  }

  /** Never rejects OffsetDelete, because the subscriptions of consumer groups are always known. */
  checkOffsetDelete(): void {}

  isSubscribedTo(groupId: string, topic: string): boolean {
    return this.requireGroup(groupId).subscriberCounts.has(topic)
  }

  checkCommit(groupId: string, committer: Committer, offsets: readonly OffsetToCommit[]): void {
    const group = this.requireGroup(groupId)
    const { memberId, groupInstanceId, generationId, isTransactional } = committer
    // A negative epoch means that the commit comes from an admin client, or from a consumer with manually assigned
    // partitions.
    if (generationId < 0 && group.members.size === 0) return
    if (isTransactional && generationId === -1 && memberId === '' && groupInstanceId === null) return
    const member = group.members.get(memberId)
    if (member === undefined) throw new KafkaError('UNKNOWN_MEMBER_ID')
    if (!isTransactional && member.classic === null && !committer.supportsGroupErrorCodes) {
      throw new KafkaError(
        'UNSUPPORTED_VERSION',
        'OffsetCommit version 9 or above must be used by members using the modern group protocol',
      )
    }
    if (generationId === member.memberEpoch) return
    // An older epoch is enough for partitions that the member has owned since then (KIP-1251).
    const ownedAssignment = ownedPartitions(member)
    const hasOwnedSince = ({ topic, partition }: OffsetToCommit) => {
      const topicId = this.context.image.topics.get(topic)?.topicId ?? ''
      return (
        hasPartition(ownedAssignment, topicId, partition) &&
        assignmentEpochOf(member, topicId, partition) <= generationId
      )
    }
    if (generationId > member.memberEpoch || !offsets.every(hasOwnedSince))
      checkMemberEpoch(member, generationId)
  }

  checkOffsetFetch(groupId: string, { memberId, memberEpoch }: OffsetFetcher): void {
    if (memberId === null && memberEpoch < 0) return
    const member = this.requireGroup(groupId).members.get(memberId ?? '')
    if (member === undefined) throw new KafkaError('UNKNOWN_MEMBER_ID')
    checkMemberEpoch(member, memberEpoch)
  }

  expiryRule(groupId: string): ExpiryRule | null {
    const group = this.requireGroup(groupId)
    return { emptySinceMs: null, isSubscribed: (topic) => group.subscriberCounts.has(topic) }
  }

  removeMembers(groupId: string): void {
    const { image, write, runInBackground } = this.context
    const group = this.requireGroup(groupId)
    runInBackground(write(decideFence(group, [...group.members.values()], image)))
  }

  decideRemoval(groupId: string): readonly CoordinatorRecord[] {
    return groupRemovalRecords(this.requireGroup(groupId))
  }

  onRemoved(): void {}

  close(): void {
    this.timers.cancelAll()
    for (const { cancelRegexLookup } of this.#transientStates.values()) cancelRegexLookup?.()
    this.#transientStates.clear()
    this.groups.clear()
  }

  /** Restarts the session timeout of a member. */
  renewSession(groupId: string, memberId: string, delayMs = this.#sessionTimeoutMs(groupId)): void {
    const task = () => this.fenceWithRetry({ groupId, memberId }, 'the session of the member expired')
    this.timers.set({ groupId, memberId }, 'session', { delayMs, task })
  }

  /**
   * Starts the member's rebalance timer if it must revoke partitions, and cancels the timer otherwise. Does nothing for
   * members that use the classic protocol, because they have join and sync timers instead.
   */
  updateRebalanceTimer(groupId: string, member: ConsumerMember): void {
    const { memberId, memberEpoch, rebalanceTimeoutMs, classic, state } = member
    const owner = { groupId, memberId }
    if (classic !== null) return
    if (state !== 'unrevoked') {
      this.timers.cancel(owner, 'rebalance')
      return
    }
    const task = () => {
      if (this.find(groupId)?.members.get(memberId)?.memberEpoch !== memberEpoch) return
      this.fenceWithRetry(owner, 'the member did not revoke its partitions in time')
    }
    this.timers.set(owner, 'rebalance', { delayMs: rebalanceTimeoutMs, task })
  }

  /** Fences a member after a timeout. Retries when the append fails. */
  fenceWithRetry(owner: { readonly groupId: string; readonly memberId: string }, reason: string): void {
    const group = this.find(owner.groupId)
    const member = group?.members.get(owner.memberId)
    if (group === undefined || member === undefined) return
    this.context.logger.info('fencing member', { group: owner.groupId, member: owner.memberId, reason })
    this.context.onMemberTimeout?.({ group: owner.groupId, memberId: owner.memberId, reason })
    this.context.runInBackground(this.fence(group, [member]))
    if (this.find(owner.groupId) !== group || !group.members.has(owner.memberId)) return
    const task = () => this.fenceWithRetry(owner, reason)
    this.timers.set(owner, 'session', { delayMs: FENCE_RETRY_BACKOFF_MS, task })
  }

  /**
   * Removes members. If only classic members remain and a downgrade is allowed, converts the group to a classic group.
   * Rejects with a KafkaError if the records cannot be written.
   */
  async fence(group: ConsumerGroup, leavingMembers: readonly ConsumerMember[]): Promise<void> {
    if (leavingMembers.length === 0) return
    const leavingIds = new Set(leavingMembers.map(({ memberId }) => memberId))
    if (canDowngrade(group, leavingIds, { settings: this.context.settings(), joiningCount: 0 })) {
      const remainingMembers = [...group.members.values()].filter(({ memberId }) => !leavingIds.has(memberId))
      const { groupEpoch: generation } = group
      const classicGroup = this.toClassic(group, remainingMembers, { generation, replacedIds: new Map() })
      await this.downgrade(group, classicGroup, 'the last member of the consumer protocol has left')
      return
    }
    await this.context.write(decideFence(group, leavingMembers, this.context.image))
  }

  /** Builds a classic group with these members. Does not replace the consumer group; `downgrade` does that. */
  toClassic(
    group: ConsumerGroup,
    members: readonly ConsumerMember[],
    options: { readonly generation: number; readonly replacedIds: ReadonlyMap<string, string> },
  ): ClassicGroup {
    const { image, clock } = this.context
    return toClassicGroup(group, members, { image, nowMs: clock.nowMs(), ...options })
  }

  /**
   * Replaces a consumer group with a classic group. If the append fails, the promise rejects with a KafkaError and the
   * consumer group is unchanged.
   */
  async downgrade(
    group: ConsumerGroup,
    classicGroup: ClassicGroup,
    rebalanceReason: string | null,
  ): Promise<void> {
    const { groupId } = group
    const value = classicGroup.toStored(classicGroup.currentAssignments())
    const pendingCommit = this.context.write([
      ...groupRemovalRecords(group),
      { type: 'group', group: groupId, value },
    ])
    if (!this.has(groupId)) {
      this.context.logger.info('converted consumer group to classic group', { group: groupId })
      this.#classicGroups.addConverted(classicGroup, rebalanceReason)
    }
    await pendingCommit
  }

  /**
   * Finds the topics that match the group's regular expressions, if a refresh is due or `mustResolve` is true. Does
   * nothing while a lookup is running, or shortly after the last refresh. Only topics that the sender of the heartbeat may
   * describe are found.
   */
  refreshRegexes(group: ConsumerGroup, mustResolve: boolean, canDescribe: (topic: string) => boolean): void {
    if (group.regexSubscriberCounts.size === 0) return
    const expressions = [...group.regexSubscriberCounts.keys()]
    const transientState = this.#transientStateOf(group.groupId)
    const { clock, image, logger, settings } = this.context
    const nowMs = clock.nowMs()
    let lastStoredMs = -Infinity
    for (const { timestampMs } of group.regexes.values()) lastStoredMs = Math.max(lastStoredMs, timestampMs)
    const lastRefreshMs = Math.max(lastStoredMs, transientState.lastRegexLookupMs)
    const wasRecentlyRefreshed =
      group.regexes.size > 0 && nowMs <= lastRefreshMs + REGEX_MIN_REFRESH_INTERVAL_MS
    if (wasRecentlyRefreshed || transientState.cancelRegexLookup !== null) return
    const hasUnresolvedRegex = expressions.some((regex) => !group.regexes.has(regex))
    const isStoredResultExpired = nowMs > lastStoredMs + settings().consumer.regexRefreshIntervalMs
    const version = image.lastOffset
    const hasOutdatedRegex = [...group.regexes.values()].some((regex) => regex.version !== version)
    if (!mustResolve && !hasUnresolvedRegex && !isStoredResultExpired && !hasOutdatedRegex) return
    transientState.lastRegexLookupMs = nowMs
    transientState.cancelRegexLookup = lookUpRegexes({
      clock,
      logger,
      regexes: expressions,
      topics: [...image.topics.all()].map(({ name }) => name),
      onFound: (topicsByRegex) => {
        transientState.cancelRegexLookup = null
        if (this.find(group.groupId) !== group) return
        const visibleTopics = new Map(
          [...topicsByRegex].map(([regex, topics]) => [regex, new Set([...topics].filter(canDescribe))]),
        )
        const records = decideRegexTopics(group, visibleTopics, {
          image,
          version,
          nowMs,
          mustStore: isStoredResultExpired,
        })
        if (records.length > 0) this.context.runInBackground(this.context.write(records))
      },
    })
  }

  #sessionTimeoutMs(groupId: string): number {
    return this.context.groupSettings(groupId).consumerSessionTimeoutMs
  }

  #transientStateOf(groupId: string): TransientGroupState {
    const transientState = this.#transientStates.get(groupId)
    if (transientState !== undefined) return transientState
    const state: TransientGroupState = {
      lastCheckedMetadataOffset: -1,
      cancelRegexLookup: null,
      lastRegexLookupMs: -Infinity,
    }
    this.#transientStates.set(groupId, state)
    return state
  }

  #remove(groupId: string): void {
    this.groups.delete(groupId)
    this.#transientStates.get(groupId)?.cancelRegexLookup?.()
    this.#transientStates.delete(groupId)
    this.timers.cancelGroup(groupId)
  }
}

/** @throws KafkaError STALE_MEMBER_EPOCH, or ILLEGAL_GENERATION for a classic member. */
function checkMemberEpoch(member: ConsumerMember, epoch: number): void {
  if (epoch === member.memberEpoch) return
  throw new KafkaError(member.classic === null ? 'STALE_MEMBER_EPOCH' : 'ILLEGAL_GENERATION')
}
