/**
 * All groups in one partition of `__consumer_offsets`, with their committed offsets. A request that changes a
 * group creates records, which are appended and replayed. The response is sent after the records are
 * committed.
 */

import { assert } from '../../base/index.ts'
import type { ConsumerPositions } from '../../model/index.ts'
import { type BatchHeader, type Int64, KafkaError, type TransactionMarker } from '../../protocol/index.ts'
import type { ShardLog } from '../coordinator/shard-log.ts'
import type { CoordinatorShard } from '../coordinator/shard-manager.ts'
import type { ShareStateStore } from '../share/state-store.ts'
import { ClassicGroups } from './classic/classic-groups.ts'
import { ClassicMembers } from './consumer/classic-members.ts'
import { ConsumerGroups } from './consumer/consumer-groups.ts'
import { ConsumerRequestHandler } from './consumer/consumer-requests.ts'
import type { GroupsContext, GroupsOfType } from './groups-of-type.ts'
import { decideExpiry, decideGroupOffsetsRemoval } from './offsets.ts'
import {
  type ClassicGroupOrOffsetRecord,
  type CoordinatorRecord,
  decodeRecord,
  encodeRecords,
  isClassicGroupOrOffsetRecord,
  type TransactionalProducer,
} from './records.ts'
import { endTransaction, listUnstableOffsets, replay, replayInTransaction, ShardState } from './replay.ts'
import { ShareGroups } from './share/share-groups.ts'
import { ShareRequestHandler } from './share/share-requests.ts'
import { StreamsGroups } from './streams/streams-groups.ts'
import { StreamsRequestHandler } from './streams/streams-requests.ts'

/** Dependencies of a shard. */
export interface GroupShardOptions extends Omit<GroupsContext, 'write' | 'groupsContaining'> {
  /** Access to the stored state of share partitions. */
  readonly shareStates: ShareStateStore
}

/** The groups that one partition of `__consumer_offsets` stores. */
export class GroupShard implements CoordinatorShard {
  readonly log: ShardLog
  readonly state = new ShardState()
  readonly classic: ClassicGroups
  readonly consumer: ConsumerGroups
  /** Handles consumer protocol requests. */
  readonly consumerRequests: ConsumerRequestHandler
  /** Handles classic protocol requests to consumer groups. */
  readonly classicMembers: ClassicMembers
  readonly share: ShareGroups
  /** Handles requests to share groups. */
  readonly shareRequests: ShareRequestHandler
  readonly streams: StreamsGroups
  readonly streamsRequests: StreamsRequestHandler
  /**
   * The groups of each type, in lookup order. `classic` must be last, because its `has` returns true for every group id
   * with committed offsets.
   */
  readonly groupsByType: readonly GroupsOfType[]
  readonly #options: GroupShardOptions
  /** The groups whose last record is from a restored snapshot, until their members are removed. */
  readonly #restoredGroupIds = new Set<string>()

  constructor(log: ShardLog, options: GroupShardOptions) {
    this.log = log
    this.#options = options
    const context: GroupsContext = {
      clock: options.clock,
      logger: options.logger,
      onMemberTimeout: options.onMemberTimeout,
      settings: options.settings,
      groupSettings: options.groupSettings,
      image: options.image,
      newMemberId: options.newMemberId,
      write: (records) => this.write(records),
      groupsContaining: (groupId) => this.groupsContaining(groupId),
      runInBackground: options.runInBackground,
    }
    this.classic = new ClassicGroups(context, this.state)
    this.consumer = new ConsumerGroups(context, this.classic)
    this.consumerRequests = new ConsumerRequestHandler(this.consumer, this.classic)
    this.classicMembers = new ClassicMembers(this.consumer)
    this.share = new ShareGroups(context, options.shareStates)
    this.shareRequests = new ShareRequestHandler(this.share)
    this.streams = new StreamsGroups(context)
    this.streamsRequests = new StreamsRequestHandler(this.streams, this.classic)
    this.groupsByType = [this.consumer, this.share, this.streams, this.classic]
  }

  replayRecord(key: Buffer, value: Buffer | null, header: BatchHeader): void {
    const record = decodeRecord(key, value)
    if (record === null) return
    if (record.type !== 'offset') {
      const groupId = record.type === 'group' ? record.group : record.key.groupId
      if (header.partitionLeaderEpoch < this.#options.image.restore.record.firstLeaderEpoch)
        this.#restoredGroupIds.add(groupId)
      else this.#restoredGroupIds.delete(groupId)
    }
    if (!header.isTransactional) this.#replay(record)
    else if (isClassicGroupOrOffsetRecord(record)) replayInTransaction(this.state, header.producerId, record)
  }

  replayMarker(header: BatchHeader, { isCommit }: TransactionMarker): void {
    endTransaction(this.state, header.producerId, isCommit)
  }

  onLoaded(recordCount: number): void {
    for (const groups of this.groupsByType) groups.onLoaded()
    this.removeAllRestoredMembers()
    if (recordCount === 0) return
    this.#options.logger.info('loaded groups', {
      partition: this.log.partition.partition,
      records: recordCount,
      groups: this.groupCount,
    })
  }

  /**
   * Removes the members that a group had in a restored snapshot. Those that still run have read further, and must join
   * again. Returns false if members remain, because the append has failed.
   */
  removeRestoredMembers(groupId: string): boolean {
    if (!this.#restoredGroupIds.has(groupId)) return true
    const groups = this.groupsContaining(groupId)
    if (groups?.isEmpty(groupId) === false) groups.removeMembers(groupId)
    if (groups?.isEmpty(groupId) === false) return false
    this.#restoredGroupIds.delete(groupId)
    return true
  }

  /** True until `removeRestoredMembers` has succeeded, which can take until enough replicas have started. */
  hasRestoredMembers(groupId: string): boolean {
    return this.#restoredGroupIds.has(groupId)
  }

  removeAllRestoredMembers(): void {
    for (const groupId of this.#restoredGroupIds) if (!this.removeRestoredMembers(groupId)) return
  }

  onClosed(): void {
    for (const groups of this.groupsByType) groups.close()
  }

  /** The number of groups in memory, including empty groups. */
  get groupCount(): number {
    return this.groupsByType.reduce((sum, { count }) => sum + count, 0)
  }

  /** The ids of all groups, including groups that have only committed offsets. */
  *groupIds(): Generator<string> {
    const listedIds = new Set<string>()
    for (const groupId of this.#groupIdsWithDuplicates()) {
      if (listedIds.has(groupId)) continue
      listedIds.add(groupId)
      yield groupId
    }
  }

  /**
   * Returns the `GroupsOfType` that contains this group. Returns undefined if
   * the group does not exist.
   */
  groupsContaining(groupId: string): GroupsOfType | undefined {
    return this.groupsByType.find((groups) => groups.has(groupId))
  }

  listCommitsWithoutMembers(): ConsumerPositions['commits'] {
    return [...this.state.offsets.groups()]
      .filter((groupId) => this.groupsContaining(groupId)?.isEmpty(groupId))
      .flatMap((groupId) =>
        [...this.state.offsets.offsetsOf(groupId)].flatMap(([topic, offsets]) =>
          [...offsets].map(([partition, { offset }]) => ({
            groupId,
            topic,
            partition,
            offset: Number(offset),
          })),
        ),
      )
  }

  /**
   * Appends and replays records; resolves when they are committed. Rejects with KafkaError when the append
   * fails or the commit times out. After a timeout, the records remain in the log and in memory.
   */
  async write(records: readonly CoordinatorRecord[]): Promise<void> {
    this.log.requireActive()
    if (records.length > 0) {
      this.log.append(encodeRecords(records, this.#options.clock.nowMs()))
      for (const record of records) this.#replay(record)
    }
    if (!this.log.isCommitted) await this.log.waitForCommit()
  }

  /** Like `write`, but the records take effect when the producer commits its transaction. */
  async writeInTransaction(
    producer: TransactionalProducer,
    records: readonly ClassicGroupOrOffsetRecord[],
  ): Promise<void> {
    this.log.requireActive()
    if (records.length > 0) {
      this.log.append(encodeRecords(records, this.#options.clock.nowMs(), producer))
      for (const record of records) replayInTransaction(this.state, producer.producerId, record)
    }
    if (!this.log.isCommitted) await this.log.waitForCommit()
  }

  /** Applies or discards the records of a transaction. Call this after the transaction marker is written to the log. */
  endTransaction(producerId: Int64, isCommit: boolean): void {
    endTransaction(this.state, producerId, isCommit)
  }

  /** Calls `readState` immediately, but resolves with its value only after all appended records are committed. */
  async read<Value>(readState: () => Value): Promise<Value> {
    this.log.requireActive()
    const value = readState()
    if (!this.log.isCommitted) await this.log.waitForCommit()
    return value
  }

  /**
   * Removes an empty group, so that a classic group can use its id. The committed offsets remain.
   */
  removeEmptyGroup(groups: GroupsOfType, groupId: string): void {
    assert(groups.isEmpty(groupId), 'the group has no members')
    this.#options.runInBackground(this.write(groups.decideRemoval(groupId)))
  }

  /** Deletes an empty group and its committed offsets. @throws KafkaError GROUP_ID_NOT_FOUND, NON_EMPTY_GROUP. */
  async deleteGroup(groupId: string): Promise<void> {
    const groups = this.groupsContaining(groupId)
    if (groups === undefined) throw new KafkaError('GROUP_ID_NOT_FOUND')
    if (!groups.isEmpty(groupId)) throw new KafkaError('NON_EMPTY_GROUP')
    if (groups === this.share) {
      await this.share.removeShareStates(groupId)
      // A member may have joined in the meantime, or another request may have deleted the group.
      if (!this.share.has(groupId)) throw new KafkaError('GROUP_ID_NOT_FOUND')
      if (!this.share.isEmpty(groupId)) throw new KafkaError('NON_EMPTY_GROUP')
    }
    await this.#removeGroup(groups, groupId)
  }

  /** Deletes expired offsets. Also deletes empty groups without committed offsets. */
  async expireOffsetsAndGroups(): Promise<void> {
    const { settings, image } = this.#options
    const groupIds = [...this.groupIds()]
    for (const groupId of groupIds) {
      const groups = this.groupsContaining(groupId)
      if (!this.log.isActive || groups === undefined) continue
      const records = decideExpiry(this.state, {
        group: groupId,
        rule: groups.expiryRule(groupId),
        nowMs: this.#options.clock.nowMs(),
        retentionMs: settings().offsetsRetentionMs,
        restoredAtMs: image.restore.record.restoredAtMs,
      })
      const haveAllOffsetsExpired = records.length === this.state.offsets.offsetCountOf(groupId)
      const isInTransaction = () => listUnstableOffsets(this.state).some(({ group }) => group === groupId)
      if (haveAllOffsetsExpired && groups.isUnused(groupId) && !isInTransaction())
        await this.#removeGroup(groups, groupId)
      else if (records.length > 0) await this.write(records)
    }
  }

  *#groupIdsWithDuplicates(): Generator<string> {
    for (const groups of this.groupsByType) yield* groups.groupIds()
    yield* this.state.offsets.groups()
  }

  #replay(record: CoordinatorRecord): void {
    if (isClassicGroupOrOffsetRecord(record)) {
      replay(this.state, record)
      return
    }
    const isReplayed = this.groupsByType.some((groups) => groups.replay(record))
    assert(isReplayed, 'every record type belongs to a group type')
    const { groupId } = record.key
    if (record.value === null && this.groupsContaining(groupId) === this.classic)
      this.state.offsets.removeGroup(groupId)
  }

  async #removeGroup(groups: GroupsOfType, groupId: string): Promise<void> {
    const offsetTombstones = decideGroupOffsetsRemoval(this.state, groupId)
    const pendingCommit = this.write([...offsetTombstones, ...groups.decideRemoval(groupId)])
    groups.onRemoved(groupId)
    await pendingCommit
  }
}
