/**
 * One replica of a partition on this broker: its log, its role and, on the leader, the state of the
 * followers.
 *
 * Invariants: the high watermark never exceeds the log end offset of an in-sync replica and never decreases;
 * only a leader appends records from clients; a record is written to the log before it is acknowledged.
 */

import { assert, type Clock } from '../../base/index.ts'
import { type Allocate, type Int64, KafkaError, MAX_TIMESTAMP, type Uuid } from '../../protocol/index.ts'
import type { AppendOrigin, AppendResult, ReadResult, TimestampedOffset } from '../log/log-types.ts'
import type { PartitionLog } from '../log/partition-log.ts'
import type { RemoteReader } from '../log/remote/remote-reader.ts'
import { type BrokerImage, isEligibleBroker } from '../metadata/brokers.ts'
import type { PartitionImage } from '../metadata/topics.ts'
import { findLocalOffset } from './find-offset.ts'
import { type FollowerFetch, Followers } from './followers.ts'
import { type PartitionReaders } from './partition-readers.ts'
import { WatchList } from './purgatory.ts'
import type { ReplicaMetrics } from './replica-metrics.ts'

/** The value used when a request has no leader epoch. `checkEpoch` always accepts this value. */
const ANY_EPOCH = -1

/**
 * How far a fetch may read. Consumers read up to the high watermark or the last stable offset. Followers read up to the
 * log end offset.
 */
export type IsolationLevel = 'readUncommitted' | 'readCommitted' | 'logEnd'

/**
 * In-sync replicas that the leader has proposed to the controller. The leader immediately includes these replicas when
 * it computes the high watermark, even before the controller commits the change.
 */
export interface IsrProposal {
  readonly inSyncReplicas: readonly number[]
  readonly leaderEpoch: number
  /** The partition epoch that the proposal is based on. */
  readonly partitionEpoch: number
}

/** The state of an append with acks=all. */
export type CommitState = 'waiting' | 'committed' | 'tooFewReplicas' | 'notLeader' | 'notSynced'

/** The topic configs that apply to one replica. */
export interface PartitionSettings {
  readonly minInSyncReplicas: number
  /** True if `leader.replication.throttled.replicas` includes this replica. */
  readonly isThrottledAsLeader: boolean
  readonly isThrottledAsFollower: boolean
}

/** The broker services that a partition uses. */
export interface PartitionServices {
  readonly metrics?: ReplicaMetrics
  readonly remoteReader?: RemoteReader | undefined
  readonly clock: Clock
  /** replica.lag.time.max.ms */
  readonly maxLagTimeMs: () => number
  readonly getBroker: (brokerId: number) => BrokerImage | undefined
  /**
   * Sends a proposal to the controller. If the controller rejects the proposal, the implementation calls
   * `Partition.handleRejectedIsrProposal`.
   */
  readonly proposeIsr: (partition: Partition, proposal: IsrProposal) => void
}

/** Backoff before the next ISR proposal after the controller has rejected a proposal. */
const REJECTED_ISR_BACKOFF_MS = 200

/** A replica on this broker. It is the leader or a follower. */
export class Partition {
  /** How many records this follower was behind the leader's high watermark at the last fetch. */
  lagRecords = 0
  readonly topic: string
  readonly topicId: Uuid
  readonly partition: number
  readonly watchers = new WatchList()
  /** Null until a consumer fetches. */
  readers: PartitionReaders | null = null
  readonly #brokerId: number
  readonly #services: PartitionServices
  readonly #followers = new Followers()
  readonly idleFollowers: Pick<Followers, 'beginIdle' | 'endAllIdle'> = this.#followers
  #log: PartitionLog
  /** True after the log directory has failed. */
  #isOffline = false
  #image: PartitionImage
  #settings: PartitionSettings
  #proposal: IsrProposal | null = null
  #nextProposalAtMs = Number.NEGATIVE_INFINITY
  /** The log end offset at the time when this replica became the leader. */
  #epochStartOffset = 0
  /** True if the last fsync triggered by `flush.messages` failed. */
  #hasFsyncFailed = false

  constructor(options: {
    readonly topic: string
    readonly topicId: Uuid
    readonly brokerId: number
    readonly image: PartitionImage
    readonly log: PartitionLog
    readonly settings: PartitionSettings
    readonly services: PartitionServices
  }) {
    this.topic = options.topic
    this.topicId = options.topicId
    this.partition = options.image.partition
    this.#log = options.log
    this.#brokerId = options.brokerId
    this.#image = options.image
    this.#settings = options.settings
    this.#services = options.services
    if (this.isLeader) this.#becomeLeader()
  }

  get log(): PartitionLog {
    return this.#log
  }

  /** Replaces the log with a complete copy in another directory. */
  replaceLog(log: PartitionLog): void {
    assert(
      log.logEndOffset === this.#log.logEndOffset,
      'the new log must have the same end offset as the old log',
    )
    assert(
      log.highWatermark === this.#log.highWatermark,
      'the new log must have the same high watermark as the old log',
    )
    this.#log = log
  }

  /**
   * Marks the replica as offline after its log directory has failed. Waiting produce requests then get an
   * error.
   */
  markOffline(): void {
    this.#isOffline = true
  }

  get image(): PartitionImage {
    return this.#image
  }

  get isLeader(): boolean {
    return this.#image.leaderId === this.#brokerId
  }

  get leaderEpoch(): number {
    return this.#image.leaderEpoch
  }

  get highWatermark(): number {
    return this.log.highWatermark
  }

  /**
   * The maximal ISR: the union of the committed and the proposed ISR. A record is acknowledged only after all replicas
   * in this set have it.
   */
  get maximalInSyncReplicas(): readonly number[] {
    const committedReplicas = this.#image.inSyncReplicas
    if (this.#proposal === null) return committedReplicas
    return [...new Set([...committedReplicas, ...this.#proposal.inSyncReplicas])]
  }

  /** The smallest log start offset of all live replicas, for DeleteRecords. */
  get lowWatermark(): number {
    const followerStartOffsets = this.#image.replicas
      .filter((replica) => replica !== this.#brokerId && isEligibleBroker(this.#services.getBroker(replica)))
      .map((replica) => this.#followers.logStartOffsetOf(replica))
    return Math.min(this.log.logStartOffset, ...followerStartOffsets)
  }

  /**
   * Applies the new state of the partition. Returns true if this replica has just become the leader, or remains the
   * leader in a new leader epoch.
   */
  update(image: PartitionImage): boolean {
    assert(image.partition === this.partition, 'the image belongs to this partition')
    assert(image.partitionEpoch >= this.#image.partitionEpoch, 'the partition epoch never decreases')
    assert(image.leaderEpoch >= this.#image.leaderEpoch, 'the leader epoch never decreases')
    this.#followers.endAllIdle()
    const wasLeaderInEpoch = this.isLeader && this.#image.leaderEpoch === image.leaderEpoch
    if (this.#proposal !== null && image.partitionEpoch > this.#proposal.partitionEpoch) this.#proposal = null
    if (this.isLeader && image.leaderId === this.#brokerId)
      this.#services.metrics?.countIsrChange(this.#image, image)
    this.#image = image
    if (!this.isLeader) {
      this.#proposal = null
      return false
    }
    if (wasLeaderInEpoch) {
      this.#followers.setFollowers(this.#followerIds)
      this.#advanceHighWatermark()
      return false
    }
    this.#becomeLeader()
    return true
  }

  applySettings(settings: PartitionSettings): void {
    this.#settings = settings
  }

  /** True if this replica throttles follower fetches while it is the leader. */
  get isThrottledAsLeader(): boolean {
    return this.#settings.isThrottledAsLeader
  }

  /** True if this replica is a throttled follower. */
  get isThrottledAsFollower(): boolean {
    return this.#settings.isThrottledAsFollower
  }

  /**
   * True if the broker is in the ISR. In-sync replicas are never throttled, but their traffic counts towards the
   * replication quota.
   */
  isInSync(brokerId: number): boolean {
    return this.#image.inSyncReplicas.includes(brokerId)
  }

  /**
   * Returns the in-sync replica in `rack` from which a consumer at `fetchOffset` should read. Returns null if
   * the consumer should read from the leader. Source: KIP-392.
   */
  preferredReplica(rack: string, fetchOffset: number): number | null {
    const { getBroker } = this.#services
    if (getBroker(this.#brokerId)?.rack === rack) return null
    let bestReplica: number | null = null
    for (const replica of this.#followerIds) {
      if (!this.#image.inSyncReplicas.includes(replica) || getBroker(replica)?.rack !== rack) continue
      if (!isEligibleBroker(getBroker(replica))) continue
      const endOffset = this.#followers.endOffsetOf(replica)
      if (endOffset < fetchOffset || this.#followers.logStartOffsetOf(replica) > fetchOffset) continue
      if (bestReplica === null || endOffset > this.#followers.endOffsetOf(bestReplica)) bestReplica = replica
    }
    return bestReplica
  }

  /** @throws KafkaError NOT_LEADER_OR_FOLLOWER, FENCED_LEADER_EPOCH, UNKNOWN_LEADER_EPOCH. */
  checkLeadership(currentLeaderEpoch: number = ANY_EPOCH): void {
    this.checkEpoch(currentLeaderEpoch)
    if (!this.isLeader) throw new KafkaError('NOT_LEADER_OR_FOLLOWER')
  }

  /**
   * Checks only the leader epoch. Use this method for requests that both leaders and followers can serve. @throws
   * KafkaError FENCED_LEADER_EPOCH, UNKNOWN_LEADER_EPOCH.
   */
  checkEpoch(currentLeaderEpoch: number): void {
    if (currentLeaderEpoch === ANY_EPOCH) return
    if (currentLeaderEpoch < this.leaderEpoch) throw new KafkaError('FENCED_LEADER_EPOCH')
    if (currentLeaderEpoch > this.leaderEpoch) throw new KafkaError('UNKNOWN_LEADER_EPOCH')
  }

  /**
   * Appends records as the leader. Increases the high watermark if there are no other in-sync replicas.
   * @throws KafkaError from the log; NOT_ENOUGH_REPLICAS if acks=all and the ISR is smaller than min.insync.replicas.
   */
  append(records: Buffer, options: { readonly acks: number; readonly origin: AppendOrigin }): AppendResult {
    this.checkLeadership()
    if (options.acks === -1 && this.#image.inSyncReplicas.length < this.effectiveMinIsr) {
      throw new KafkaError(
        'NOT_ENOUGH_REPLICAS',
        `The ISR size ${this.#image.inSyncReplicas.length} is below min.insync.replicas=${this.#settings.minInSyncReplicas}`,
      )
    }
    this.#followers.endAllIdle()
    const result = this.log.appendAsLeader(records, { leaderEpoch: this.leaderEpoch, origin: options.origin })
    this.#advanceHighWatermark()
    return result
  }

  /**
   * Appends the records that this follower has fetched from the leader. Applies the leader's high
   * watermark and log start offset. Returns true if consumers can read more records. @throws KafkaError from
   * the log.
   */
  appendFromLeader(
    records: Buffer,
    leader: { readonly highWatermark: number; readonly logStartOffset: number },
  ): boolean {
    assert(!this.isLeader, 'this broker must be a follower')
    if (records.length > 0) this.log.appendAsFollower(records, leader.logStartOffset)
    const logEndOffset = this.log.logEndOffset
    this.lagRecords = Math.max(0, leader.highWatermark - logEndOffset)
    this.#services.metrics?.countReplication(
      'In',
      records.length,
      this.#image.addingReplicas.includes(this.#brokerId),
    )
    const hasAdvanced = this.log.advanceHighWatermark(Math.min(leader.highWatermark, logEndOffset))
    if (leader.logStartOffset > this.log.logStartOffset) {
      this.log.advanceLogStartOffset(Math.min(leader.logStartOffset, logEndOffset))
    }
    return hasAdvanced
  }

  /**
   * Records the fetch offset of a follower. The follower has all records below this offset, so the high
   * watermark can increase and the follower can join the ISR. Returns true if the high watermark has increased or the
   * follower's log start offset has changed. @throws KafkaError NOT_LEADER_OR_FOLLOWER if the fetching broker is not a
   * replica, or if its broker epoch is stale.
   */
  handleFollowerFetch(fetch: FollowerFetch): boolean {
    assert(this.isLeader, 'this broker must be the leader')
    if (!this.#followers.has(fetch.brokerId)) {
      throw new KafkaError('NOT_LEADER_OR_FOLLOWER', `Broker ${fetch.brokerId} is not a replica`)
    }
    if (fetch.brokerEpoch !== -1 && fetch.brokerEpoch < this.#followers.brokerEpochOf(fetch.brokerId)) {
      throw new KafkaError(
        'NOT_LEADER_OR_FOLLOWER',
        `The fetch from broker ${fetch.brokerId} has a stale broker epoch`,
      )
    }
    const hasNewLogStartOffset = this.#followers.logStartOffsetOf(fetch.brokerId) !== fetch.logStartOffset
    this.#followers.updateFromFetch(fetch, this.log.logEndOffset, this.#services.clock.monotonicMs())
    this.#maybeExpandIsr(fetch.brokerId)
    return this.#advanceHighWatermark() || hasNewLogStartOffset
  }

  /** True if this leader has committed all its records, and the follower is in sync and has them. */
  isIdleFor(brokerId: number): boolean {
    if (!this.isLeader || this.highWatermark < this.log.logEndOffset) return false
    return this.isInSync(brokerId) && this.#followers.endOffsetOf(brokerId) === this.highWatermark
  }

  /** Proposes a smaller ISR without the followers that have fallen behind. */
  shrinkIsr(): void {
    if (!this.isLeader || !this.#canPropose) return
    const inSyncReplicas = this.#image.inSyncReplicas.filter(
      (replica) => replica === this.#brokerId || this.#isCaughtUp(replica),
    )
    if (inSyncReplicas.length < this.#image.inSyncReplicas.length) this.#propose(inSyncReplicas)
  }

  /**
   * Discards a proposal that the controller has rejected. An accepted proposal remains active until the
   * metadata log contains the change. So does an outdated one: an earlier attempt whose response was lost may have added
   * a replica to the ISR.
   */
  handleRejectedIsrProposal(proposal: IsrProposal, { isOutdated } = { isOutdated: false }): void {
    this.#services.metrics?.failedIsrUpdates.mark()
    if (this.#proposal !== proposal || isOutdated) return
    this.#proposal = null
    this.#nextProposalAtMs = this.#services.clock.monotonicMs() + REJECTED_ISR_BACKOFF_MS
  }

  /** True if the partition is still waiting for the result of `proposal`. */
  isPendingProposal(proposal: IsrProposal): boolean {
    return this.#proposal === proposal
  }

  /** Returns the broker epoch to send for a replica in an ISR proposal, or -1 if the epoch is unknown. */
  brokerEpochOf(brokerId: number): number {
    return brokerId === this.#brokerId
      ? (this.#services.getBroker(brokerId)?.brokerEpoch ?? -1)
      : this.#followers.brokerEpochOf(brokerId)
  }

  /**
   * Handles the result of an fsync triggered by `flush.messages`. Returns true if consumers can read more
   * records.
   */
  handleFsyncResult(hasSucceeded: boolean): boolean {
    this.#hasFsyncFailed = !hasSucceeded
    return hasSucceeded && this.isLeader && this.#advanceHighWatermark()
  }

  /**
   * Returns `committed` if the records up to `lastOffset` need no further fsync to satisfy `flush.messages`. Otherwise
   * returns `waiting`, or `notSynced` after a disk failure.
   */
  fsyncState(lastOffset: number): CommitState {
    if (this.#isOffline) return 'notSynced'
    if (this.log.acknowledgeableEndOffset > lastOffset) return 'committed'
    return this.#hasFsyncFailed ? 'notSynced' : 'waiting'
  }

  /**
   * Returns the state of an append. The state is `committed` if the high watermark is above `lastOffset` and the ISR is
   * large enough. `leaderEpoch` is the leader epoch of the append.
   */
  commitState(leaderEpoch: number, lastOffset: number): CommitState {
    if (!this.isLeader || this.leaderEpoch !== leaderEpoch) return 'notLeader'
    if (this.fsyncState(lastOffset) === 'notSynced') return 'notSynced'
    if (this.highWatermark <= lastOffset) return 'waiting'
    return this.maximalInSyncReplicas.length < this.effectiveMinIsr ? 'tooFewReplicas' : 'committed'
  }

  /**
   * Reads batches from `fetchOffset` up to the offset that the isolation level allows. `maxBytes` can cut off the last
   * batch. `allocate` provides the buffer for the batches. From the remote part, a consumer gets no records until they
   * are loaded, which wakes the waiting requests.
   * @throws KafkaError OFFSET_OUT_OF_RANGE, KAFKA_STORAGE_ERROR.
   */
  read(options: {
    readonly fetchOffset: number
    readonly maxBytes: number
    readonly minOneMessage: boolean
    readonly isolation: IsolationLevel
    readonly allocate?: Allocate
  }): ReadResult {
    const readOptions = {
      allocate: options.allocate,
      fetchOffset: options.fetchOffset,
      maxBytes: options.maxBytes,
      minOneMessage: options.minOneMessage,
      upperBoundOffset: this.visibleEndOffset(options.isolation),
    }
    const isRemote = options.isolation !== 'logEnd' && this.log.tiers.isRemote(options.fetchOffset)
    return (
      (isRemote && this.#services.remoteReader?.read(this.log, readOptions)) || this.log.read(readOptions)
    )
  }

  /** Returns the first offset that a fetch with this isolation level cannot read. */
  visibleEndOffset(isolation: IsolationLevel): number {
    if (isolation === 'logEnd') return this.log.logEndOffset
    return isolation === 'readCommitted' ? this.log.lastStableOffset : this.highWatermark
  }

  /** Returns the ListOffsets result, or null if no record matches `timestampMs`. @throws KafkaError as `findLocalOffset`. */
  async findOffset(timestampMs: Int64, isolation: IsolationLevel): Promise<TimestampedOffset | null> {
    const localMatch = this.offsetForTimestamp(timestampMs, isolation)
    const reader = this.#services.remoteReader
    const isSearch = timestampMs >= 0 || timestampMs === MAX_TIMESTAMP
    if (reader === undefined || !isSearch || !this.log.tiers.hasRemotePart) return localMatch
    const endOffset = this.visibleEndOffset(isolation)
    const match =
      timestampMs === MAX_TIMESTAMP
        ? await reader.findMaxTimestamp(this.log, this.log.findMaxTimestamp()?.timestampMs ?? 0)
        : await reader.findByTimestamp(this.log, timestampMs)
    return match !== null && match.offset < endOffset ? match : localMatch
  }

  /** Like `findOffset`, but searches only the local part. */
  offsetForTimestamp(timestampMs: Int64, isolation: IsolationLevel): TimestampedOffset | null {
    return findLocalOffset(this.log, timestampMs, {
      endOffset: this.visibleEndOffset(isolation),
      isEndKnown: isolation === 'logEnd' || this.highWatermark >= this.#epochStartOffset,
      leaderEpoch: this.leaderEpoch,
    })
  }

  /**
   * Deletes all records below `offset`. Offset -1 means the high watermark. Returns the new log start offset.
   * @throws KafkaError OFFSET_OUT_OF_RANGE, POLICY_VIOLATION if cleanup.policy does not include delete.
   */
  deleteRecordsBefore(offset: number): number {
    this.checkLeadership()
    if (!this.log.config.cleanupPolicy.isDelete) {
      throw new KafkaError(
        'POLICY_VIOLATION',
        'Records can be deleted only if cleanup.policy includes delete',
      )
    }
    const newStartOffset = offset === -1 ? this.highWatermark : offset
    if (newStartOffset < 0 || newStartOffset > this.highWatermark) {
      throw new KafkaError(
        'OFFSET_OUT_OF_RANGE',
        `Offset ${newStartOffset} is above the high watermark ${this.highWatermark}`,
      )
    }
    this.#followers.endAllIdle()
    if (newStartOffset > this.log.logStartOffset) this.log.deleteRecordsBefore(newStartOffset)
    return this.log.logStartOffset
  }

  get effectiveMinIsr(): number {
    return Math.min(this.#settings.minInSyncReplicas, this.#image.replicas.length)
  }

  get #followerIds(): readonly number[] {
    return this.#image.replicas.filter((replica) => replica !== this.#brokerId)
  }

  get #canPropose(): boolean {
    return this.#proposal === null && this.#services.clock.monotonicMs() >= this.#nextProposalAtMs
  }

  #becomeLeader(): void {
    this.log.assignLeaderEpoch(this.leaderEpoch)
    this.#epochStartOffset = this.log.logEndOffset
    this.#proposal = null
    this.#nextProposalAtMs = Number.NEGATIVE_INFINITY
    const { inSyncReplicas } = this.#image
    const nowMs = this.#services.clock.monotonicMs()
    this.#followers.reset(this.#followerIds, (replica) => inSyncReplicas.includes(replica), nowMs)
    this.#advanceHighWatermark()
  }

  #isCaughtUp(replica: number): boolean {
    return this.#followers.isCaughtUp(replica, {
      leaderEndOffset: this.log.logEndOffset,
      nowMs: this.#services.clock.monotonicMs(),
      lagTimeMs: this.#services.maxLagTimeMs(),
    })
  }

  /**
   * Proposes to add a follower to the ISR once the follower has reached both the high watermark and the start offset of
   * this leader epoch. Source: KIP-497, KIP-903.
   */
  #maybeExpandIsr(brokerId: number): void {
    if (this.#image.inSyncReplicas.includes(brokerId) || !this.#canPropose) return
    const endOffset = this.#followers.endOffsetOf(brokerId)
    if (endOffset < this.highWatermark || endOffset < this.#epochStartOffset) return
    const broker = this.#services.getBroker(brokerId)
    if (broker === undefined || !isEligibleBroker(broker)) return
    const brokerEpoch = this.#followers.brokerEpochOf(brokerId)
    if (brokerEpoch !== -1 && brokerEpoch !== broker.brokerEpoch) return
    this.#propose([...this.#image.inSyncReplicas, brokerId])
  }

  #propose(inSyncReplicas: readonly number[]): void {
    assert(inSyncReplicas.includes(this.#brokerId), 'the ISR contains the leader')
    this.#proposal = {
      inSyncReplicas,
      leaderEpoch: this.leaderEpoch,
      partitionEpoch: this.#image.partitionEpoch,
    }
    this.#services.proposeIsr(this, this.#proposal)
  }

  /**
   * Increases the high watermark to the smallest log end offset of the maximal ISR. Also waits for caught-up followers
   * outside the ISR. A follower must reach the high watermark to join the ISR, and might never do so if the high
   * watermark kept moving ahead of it. If the ISR is smaller than min.insync.replicas, the high watermark does not
   * change (KIP-966).
   */
  #advanceHighWatermark(): boolean {
    const maximalIsr = this.maximalInSyncReplicas
    if (this.#image.inSyncReplicas.length < this.effectiveMinIsr) return false
    let highWatermark = this.log.acknowledgeableEndOffset
    for (const replica of this.#image.replicas) {
      if (replica === this.#brokerId) continue
      const endOffset = this.#followers.endOffsetOf(replica)
      if (endOffset >= highWatermark) continue
      const mustWaitForReplica =
        maximalIsr.includes(replica) ||
        (this.#isCaughtUp(replica) && isEligibleBroker(this.#services.getBroker(replica)))
      if (mustWaitForReplica) highWatermark = endOffset
    }
    return highWatermark > this.highWatermark && this.log.advanceHighWatermark(highWatermark)
  }
}
