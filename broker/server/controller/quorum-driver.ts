/**
 * Runs the metadata quorum on this node. `Raft` does no I/O and returns a list of actions ("effects") instead. This
 * class executes them: it writes the log and the vote file, sets timers and sends requests to the other voters. The
 * controller appends records through this class, and receives the committed records from it.
 *
 * Invariants: this node writes its vote to the vote file before it sends the vote to another node. Committed records
 * are delivered to the controller once and in order. An append resolves after its records are delivered, or rejects
 * with NOT_CONTROLLER. A snapshot replaces all records below its end offset.
 *
 * All effects are executed in this class, because they must run in order.
 */

import {
  assert,
  type CancelTimer,
  delay,
  describeError,
  type Logger,
  MIB,
  SECOND_MS,
} from '../../base/index.ts'
import type { Runtime } from '../../base/runtime/index.ts'
import { KafkaError, type MetadataRecord } from '../../protocol/index.ts'
import type { PartitionLog } from '../log/partition-log.ts'
import {
  decodeMetadataBatches,
  encodeMetadataBatch,
  type MetadataLogEntry,
} from '../metadata/metadata-batches.ts'
import type { SnapshotId } from '../metadata/snapshot-format.ts'
import { checkFetchPosition, type FetchPosition, type FetchPositionCheck } from '../raft/fetch-position.ts'
import {
  type ElectionState,
  Raft,
  type RaftEffect,
  type VoteRequest,
  type VoteResponse,
} from '../raft/raft.ts'
import { ElectionMetrics } from './controller-metrics.ts'
import { MetadataSnapshotWriter, type SnapshotLimits } from './metadata-snapshot-writer.ts'
import { endOffsetForEpoch, QuorumFollower, startLogAtSnapshot } from './quorum-follower.ts'
import type { QuorumPeers } from './quorum-peers.ts'
import { QuorumWaiters } from './quorum-waiters.ts'
import { type LoadedSnapshot, SnapshotStore } from './snapshot-store.ts'
import { readVote, writeVote } from './vote-file.ts'

/** Maximum number of log bytes that one `onCommitted` call delivers to the controller. */
const MAX_DELIVERY_BYTES = 4 * MIB

/** Maximum time that a leader waits for the responses to EndQuorumEpoch when it shuts down. */
const RESIGN_TIMEOUT_MS = SECOND_MS

/** The controller's callbacks. The driver calls them in log order. */
export interface QuorumListener {
  /** Receives committed records. */
  onCommitted(records: readonly MetadataLogEntry[]): void
  /** Called when this node leads the quorum and the controller has received all records of earlier epochs. */
  onActive(epoch: number): void
  onInactive(): void
  /** Receives a snapshot, which replaces all previously delivered state. */
  onSnapshot(snapshot: LoadedSnapshot): void
  /** Returns the records for a snapshot of the current metadata image. */
  snapshotRecords(): readonly MetadataRecord[]
}

/** The timeouts of the quorum. */
export interface QuorumTimeouts {
  readonly electionTimeoutMs: number
  readonly fetchTimeoutMs: number
}

/** The log, the voters and the other dependencies of a quorum driver. */
export interface QuorumDriverOptions {
  readonly nodeId: number
  /** Ids of all voters, including this node. */
  readonly voters: readonly number[]
  readonly log: PartitionLog
  readonly runtime: Pick<Runtime, 'clock' | 'random' | 'disk'>
  readonly peers: QuorumPeers
  readonly timeouts: QuorumTimeouts
  readonly snapshotLimits: SnapshotLimits
  readonly logger: Logger
  /** Called after an unexpected error, which is a bug. */
  readonly onFatal: (error: unknown) => void
}

interface PendingAppend {
  readonly lastOffset: number
  readonly resolve: () => void
  readonly reject: (error: KafkaError) => void
}

/** Runs the Raft state machine on this node, and executes its effects. */
export class QuorumDriver {
  readonly electionMetrics: ElectionMetrics
  readonly log: PartitionLog
  /** The snapshot files. A replica needs a snapshot if its fetch offset is below the log start offset. */
  readonly snapshotStore: SnapshotStore
  readonly #options: QuorumDriverOptions
  readonly #raft: Raft
  readonly #stopController = new AbortController()
  readonly #waiters: QuorumWaiters
  readonly #snapshotWriter: MetadataSnapshotWriter
  /** The snapshot that existed at startup. Null after it has been delivered. */
  #startupSnapshot: LoadedSnapshot | null
  #listener: QuorumListener | null = null
  #pendingAppends: PendingAppend[] = []
  #deliveredEndOffset: number
  #lastDeliveredRecord = { epoch: 0, timestampMs: 0 }
  #activeEpoch: number | null = null
  /** Offset of the first record that this node appended as the leader of the current epoch. */
  #epochStartOffset = 0
  #isFlushing = false
  #cancelTickTimer: CancelTimer = () => {}
  #cancelSnapshotTimer: CancelTimer = () => {}
  readonly #follower: QuorumFollower

  /**
   * @throws KafkaError KAFKA_STORAGE_ERROR if the log does not start at offset 0 and no snapshot contains the earlier
   * records. Throws `DiskError` if a disk operation fails.
   */
  constructor(options: QuorumDriverOptions) {
    const { runtime, log, logger } = options
    this.#options = options
    this.electionMetrics = new ElectionMetrics(options.runtime.clock)
    this.log = log
    this.#waiters = new QuorumWaiters(runtime.clock)
    this.snapshotStore = new SnapshotStore(runtime.disk, log.directory)
    this.#snapshotWriter = new MetadataSnapshotWriter(
      { log, store: this.snapshotStore, limits: options.snapshotLimits, logger },
      this.#nowMs,
    )
    this.#startupSnapshot = this.snapshotStore.load(logger)
    if (this.#startupSnapshot !== null) startLogAtSnapshot(log, this.#startupSnapshot.id)
    this.#deliveredEndOffset = this.#startupSnapshot?.id.endOffset ?? 0
    if (log.logStartOffset > this.#deliveredEndOffset) {
      throw new KafkaError(
        'KAFKA_STORAGE_ERROR',
        `${log.directory} has no snapshot that covers the records before its log start offset`,
      )
    }
    this.#raft = new Raft({
      nodeId: options.nodeId,
      voters: options.voters,
      random: runtime.random,
      ...options.timeouts,
      logEnd: () => ({ endOffset: log.logEndOffset, lastEpoch: Math.max(0, log.latestLeaderEpoch) }),
      syncedEndOffset: () => log.acknowledgeableEndOffset,
      vote: readVote(runtime.disk, log.directory) ?? {
        epoch: Math.max(0, log.latestLeaderEpoch),
        votedFor: null,
        leaderId: null,
      },
      highWatermark: this.#deliveredEndOffset,
      nowMs: this.#nowMs,
    })
    this.#follower = new QuorumFollower({
      nodeId: options.nodeId,
      log,
      store: this.snapshotStore,
      raft: this.#raft,
      peers: options.peers,
      clock: runtime.clock,
      fetchTimeoutMs: options.timeouts.fetchTimeoutMs,
      logger,
      stopSignal: this.#stopController.signal,
      runEffects: (effects) => this.#runEffects(effects),
      deliveredEndOffset: () => this.#deliveredEndOffset,
      deliverSnapshot: (snapshot) => this.#deliverSnapshot(snapshot),
      handleRequestError: (error, message) => this.#handleRequestError(error, message),
    })
  }

  /** Joins the quorum. First delivers the newest snapshot, then the committed log. */
  start(listener: QuorumListener): void {
    assert(this.#listener === null, 'a quorum driver is started once')
    this.#listener = listener
    const { clock } = this.#options.runtime
    if (this.#startupSnapshot !== null) this.#deliverSnapshot(this.#startupSnapshot)
    this.#startupSnapshot = null
    const { maxIntervalMs } = this.#options.snapshotLimits
    if (maxIntervalMs > 0) this.#cancelSnapshotTimer = clock.every(maxIntervalMs, () => this.#snapshotIfDue())
    this.#follower.run().catch(this.#options.onFatal)
    this.#runEffects(this.#raft.tick(this.#nowMs))
  }

  /**
   * Leaves the quorum. If this node is the leader, it notifies the other voters, so that they can elect a new
   * leader immediately.
   */
  async stop(): Promise<void> {
    const isLeader = this.isLeader
    const { epoch } = this.#raft
    if (isLeader) this.#runEffects(this.#raft.resign(this.#nowMs))
    this.#stopController.abort()
    this.#cancelTickTimer()
    this.#cancelSnapshotTimer()
    this.#follower.wake()
    this.#waiters.completeAll()
    if (isLeader && this.#otherVoters.length > 0) await this.#sendEndQuorumEpoch(epoch)
    this.#snapshotIfDue()
  }

  get nodeId(): number {
    return this.#options.nodeId
  }

  get voters(): readonly number[] {
    return this.#options.voters
  }

  /** The leader of the quorum, or null if it is unknown. */
  get leaderId(): number | null {
    return this.#raft.leaderId
  }

  /** The epoch of the quorum. It increases with every election. */
  get epoch(): number {
    return this.#raft.epoch
  }

  get role() {
    return this.#raft.role
  }

  get lastSnapshot() {
    return this.#snapshotWriter.lastWrittenSnapshot
  }

  get isLeader(): boolean {
    return this.#raft.role === 'leader'
  }

  /** All records below this offset are committed. */
  get highWatermark(): number {
    return this.#raft.highWatermark
  }

  /** Returns the replication progress of another voter if this node is the leader, otherwise undefined. */
  voterProgress(voterId: number) {
    return this.#raft.progressOf(voterId)
  }

  /** Returns the replication progress of the observers by replica id. */
  observers() {
    return this.#raft.observers(this.#nowMs)
  }

  /**
   * Checks a replica's fetch offset and epoch. Returns whether the replica can continue, must truncate its log, or
   * needs a snapshot.
   */
  checkFetchPosition(position: FetchPosition): FetchPositionCheck {
    const { log, snapshotStore } = this
    const copySnapshotId = (id: SnapshotId | null) => (id === null ? null : { ...id })
    return checkFetchPosition(
      {
        startOffset: log.logStartOffset,
        endOffset: log.logEndOffset,
        endOfEpoch: (epoch) => endOffsetForEpoch(log, epoch),
        earliestSnapshot: copySnapshotId(snapshotStore.earliest),
        latestSnapshot: copySnapshotId(snapshotStore.latest),
      },
      position,
    )
  }

  /**
   * Appends one atomic batch. Resolves when its records are committed and delivered. Rejects with NOT_CONTROLLER if
   * this node is not the leader, or if it loses the leadership before the commit. If the leadership was lost, the new
   * leader may still commit the records.
   */
  append(records: readonly MetadataRecord[]): Promise<void> {
    if (this.#activeEpoch === null) return Promise.reject(new KafkaError('NOT_CONTROLLER'))
    const batch = encodeMetadataBatch(records, this.#options.runtime.clock.nowMs())
    const { firstOffset, lastOffset } = this.log.appendAsLeader(batch, {
      leaderEpoch: this.epoch,
      origin: 'coordinator',
    })
    assert(lastOffset - firstOffset + 1 === records.length, 'every record has an offset')
    return new Promise((resolve, reject) => {
      this.#pendingAppends.push({ lastOffset, resolve, reject })
      this.#afterAppend()
    })
  }

  /**
   * Resolves when `isDone` returns true, when `maxWaitMs` has passed or when `signal` aborts. `isDone` is
   * called after each change of the log.
   */
  waitUntil(
    isDone: () => boolean,
    { maxWaitMs, signal }: { readonly maxWaitMs: number; readonly signal: AbortSignal },
  ): Promise<void> {
    if (this.#stopController.signal.aborted) return Promise.resolve()
    return this.#waiters.wait(isDone, { maxWaitMs, signal })
  }

  /** Handles a Vote request. */
  onVoteRequest(request: VoteRequest): VoteResponse {
    const { response, effects } = this.#raft.onVoteRequest(request, this.#nowMs)
    this.#runEffects(effects)
    return response
  }

  /** Handles BeginQuorumEpoch. Returns false if the sender is not the current leader. */
  onBeginQuorumEpoch(leader: { readonly epoch: number; readonly leaderId: number }): boolean {
    const { isAccepted, effects } = this.#raft.onBeginQuorumEpoch(leader, this.#nowMs)
    this.#runEffects(effects)
    return isAccepted
  }

  onEndQuorumEpoch(epoch: number): void {
    this.#runEffects(this.#raft.onEndQuorumEpoch(epoch, this.#nowMs))
  }

  /** Handles a Fetch request: stores the fetch offset of a voter or an observer. */
  onFetch(replicaId: number, fetchOffset: number): void {
    this.#runEffects(this.#raft.onFetch(replicaId, fetchOffset, this.#nowMs))
  }

  /** Marks a voter as alive, because it has sent a FetchSnapshot request. */
  onSnapshotFetch(voterId: number): void {
    this.#raft.onSnapshotFetch(voterId, this.#nowMs)
  }

  get #nowMs(): number {
    return this.#options.runtime.clock.monotonicMs()
  }

  get #otherVoters(): readonly number[] {
    return this.#options.voters.filter((voterId) => voterId !== this.#options.nodeId)
  }

  #runEffects(effects: readonly RaftEffect[]): void {
    for (const effect of effects) this.#runEffect(effect)
    this.#scheduleNextTick()
  }

  #runEffect(effect: RaftEffect): void {
    switch (effect.type) {
      case 'persist':
        return this.#persistVote(effect.vote)
      case 'requestVote':
        return this.#requestVote(effect.voterId, effect.request)
      case 'beginQuorumEpoch':
        return this.#sendBeginQuorumEpoch(effect.voterId, effect.epoch)
      case 'startEpoch':
        return this.#startEpoch(effect.epoch)
      case 'stepDown':
        return this.#stepDown(effect.epoch)
      case 'committed':
        return this.#deliverCommittedRecords(effect.highWatermark)
    }
  }

  #persistVote(vote: ElectionState): void {
    this.electionMetrics.onVoteChanged(vote)
    writeVote(this.#options.runtime.disk, this.log.directory, { vote, voters: this.#options.voters })
    this.#follower.wake()
  }

  #requestVote(voterId: number, request: VoteRequest): void {
    this.#options.peers.vote(voterId, request).then(
      (response) => {
        if (!this.#stopController.signal.aborted)
          this.#runEffects(this.#raft.onVoteResponse(voterId, request, response, this.#nowMs))
      },
      (error: unknown) => this.#handleRequestError(error, 'the Vote request to a voter failed'),
    )
  }

  #sendBeginQuorumEpoch(voterId: number, epoch: number): void {
    this.#options.peers
      .beginQuorumEpoch(voterId, epoch)
      .catch((error: unknown) => this.#handleRequestError(error, 'notifying a voter about the leader failed'))
  }

  /**
   * Appends a no-op record at the start of the new epoch. When this record is committed, all earlier records are also
   * committed.
   */
  #startEpoch(epoch: number): void {
    this.#options.logger.info('this controller leads the quorum', { epoch })
    const batch = encodeMetadataBatch([{ type: 'NoOpRecord' }], this.#options.runtime.clock.nowMs())
    this.#epochStartOffset = this.log.appendAsLeader(batch, {
      leaderEpoch: epoch,
      origin: 'coordinator',
    }).lastOffset
    this.#afterAppend()
  }

  #stepDown(epoch: number): void {
    this.#options.logger.info('this controller no longer leads the quorum', { epoch })
    const wasActive = this.#activeEpoch !== null
    this.#activeEpoch = null
    for (const { reject } of this.#pendingAppends.splice(0)) reject(new KafkaError('NOT_CONTROLLER'))
    if (wasActive) this.#listener?.onInactive()
    this.#waiters.recheck()
  }

  #afterAppend(): void {
    this.#runEffects(this.#raft.onAppended())
    this.#waiters.recheck()
    if (this.log.isFlushDueByMessageCount && !this.#isFlushing) this.#flushLog().catch(this.#options.onFatal)
  }

  /**
   * Flushes the log to disk. The leader's own copy of a record counts towards the majority only after it is flushed.
   * One flush covers all earlier appends.
   */
  async #flushLog(): Promise<void> {
    this.#isFlushing = true
    try {
      while (this.log.isFlushDueByMessageCount && !this.#stopController.signal.aborted) {
        await this.log.flush()
        if (this.isLeader) this.#runEffects(this.#raft.onAppended())
      }
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      this.#options.logger.error('flushing the metadata log failed', { error: describeError(error) })
      if (this.isLeader) this.#runEffects(this.#raft.resign(this.#nowMs))
    } finally {
      this.#isFlushing = false
    }
  }

  #deliverCommittedRecords(highWatermark: number): void {
    this.log.advanceHighWatermark(Math.min(highWatermark, this.log.logEndOffset))
    while (this.#deliveredEndOffset < highWatermark) {
      const { records } = this.log.read({
        fetchOffset: this.#deliveredEndOffset,
        maxBytes: MAX_DELIVERY_BYTES,
        upperBoundOffset: highWatermark,
        minOneMessage: true,
      })
      const decodedRecords = decodeMetadataBatches(records, this.#deliveredEndOffset)
      const lastRecord = decodedRecords.at(-1)
      assert(lastRecord !== undefined, 'a read below the high watermark returns records')
      this.#deliveredEndOffset = lastRecord.offset + 1
      this.#lastDeliveredRecord = lastRecord
      this.#snapshotWriter.addCommittedBytes(records.length)
      this.#listener?.onCommitted(decodedRecords)
    }
    this.#snapshotIfDue()
    if (this.isLeader && this.#activeEpoch === null && highWatermark > this.#epochStartOffset) {
      this.#activeEpoch = this.epoch
      this.#listener?.onActive(this.epoch)
    }
    const committedAppends = this.#pendingAppends.filter(({ lastOffset }) => lastOffset < highWatermark)
    this.#pendingAppends = this.#pendingAppends.filter(({ lastOffset }) => lastOffset >= highWatermark)
    for (const { resolve } of committedAppends) resolve()
    this.#waiters.recheck()
  }

  #snapshotIfDue(): void {
    const listener = this.#listener
    if (listener === null || !this.#snapshotWriter.isDue(this.#nowMs, this.#stopController.signal.aborted))
      return
    const { epoch, timestampMs } = this.#lastDeliveredRecord
    this.#snapshotWriter.takeSnapshot(
      listener.snapshotRecords(),
      { endOffset: this.#deliveredEndOffset, epoch, timestampMs },
      { monotonicMs: this.#nowMs, wallMs: this.#options.runtime.clock.nowMs() },
    )
  }

  /** Delivers a snapshot to the controller. */
  #deliverSnapshot(snapshot: LoadedSnapshot): void {
    this.#deliveredEndOffset = snapshot.id.endOffset
    this.#lastDeliveredRecord = { epoch: snapshot.id.epoch, timestampMs: this.#options.runtime.clock.nowMs() }
    this.#listener?.onSnapshot(snapshot)
  }

  #scheduleNextTick(): void {
    this.#cancelTickTimer()
    if (this.#stopController.signal.aborted) return
    if (this.isLeader && this.voters.length === 1) return // there is no other voter to watch
    const waitMs = Math.max(1, this.#raft.nextDeadlineMs - this.#nowMs)
    this.#cancelTickTimer = this.#options.runtime.clock.after(waitMs, () =>
      this.#runEffects(this.#raft.tick(this.#nowMs)),
    )
  }

  async #sendEndQuorumEpoch(epoch: number): Promise<void> {
    const notifications = this.#otherVoters.map((voterId) =>
      this.#options.peers
        .endQuorumEpoch(voterId, epoch)
        .catch((error: unknown) =>
          this.#handleRequestError(error, 'notifying a voter about the resignation failed'),
        ),
    )
    await Promise.race([Promise.all(notifications), delay(this.#options.runtime.clock, RESIGN_TIMEOUT_MS)])
  }

  /**
   * Handles a failed request to another node. A KafkaError is expected and is only logged. Any other error is a bug and
   * is fatal.
   */
  #handleRequestError(error: unknown, message: string): void {
    if (error instanceof KafkaError) this.#options.logger.debug(message, { error: describeError(error) })
    else this.#options.onFatal(error)
  }
}
