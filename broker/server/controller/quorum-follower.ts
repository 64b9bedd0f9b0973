/**
 * The follower side of a voter. It fetches from the leader and truncates the log where it diverges. If the leader's log
 * no longer contains the fetch offset, the follower loads a snapshot. Invariants: records that the controller has
 * received are never truncated. Responses of previous leaders are ignored.
 */
import { assert, type Clock, delay, type Logger } from '../../base/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import type { PartitionLog } from '../log/partition-log.ts'
import { downloadSnapshot } from '../metadata/snapshot-download.ts'
import { decodeSnapshot, type SnapshotId } from '../metadata/snapshot-format.ts'
import { truncationOffset } from '../raft/fetch-position.ts'
import type { Raft, RaftEffect } from '../raft/raft.ts'
import type { QuorumFetchResult, QuorumPeers } from './quorum-peers.ts'
import type { LoadedSnapshot, SnapshotStore } from './snapshot-store.ts'

/**
 * Maximum time that the leader may delay its response to a fetch (long poll). This time must be much shorter than the
 * fetch timeout.
 */
const MAX_FETCH_WAIT_MS = 500

/** Backoff after a failed fetch, like controller.quorum.retry.backoff.ms. */
const RETRY_BACKOFF_MS = 20

/** The parts of the quorum driver that the follower uses. */
export interface QuorumFollowerOptions {
  readonly nodeId: number
  readonly log: PartitionLog
  readonly store: SnapshotStore
  readonly raft: Raft
  readonly peers: QuorumPeers
  readonly clock: Clock
  readonly fetchTimeoutMs: number
  readonly logger: Logger
  readonly stopSignal: AbortSignal
  /** Runs the effects that Raft returns. */
  readonly runEffects: (effects: readonly RaftEffect[]) => void
  /** The first offset that the controller has not received yet. */
  readonly deliveredEndOffset: () => number
  readonly deliverSnapshot: (snapshot: LoadedSnapshot) => void
  /** Handles a failed request: logs a KafkaError, and treats any other error as a bug. */
  readonly handleRequestError: (error: unknown, message: string) => void
}

/** Fetches the metadata log from the current leader. */
export class QuorumFollower {
  readonly #options: QuorumFollowerOptions
  #wake: () => void = () => {}

  constructor(options: QuorumFollowerOptions) {
    this.#options = options
  }

  /**
   * Stops waiting for the current fetch and restarts the fetch loop. Call this method when the leader might have
   * changed.
   */
  wake(): void {
    this.#wake()
  }

  /**
   * Fetches from the current leader until the driver stops. Rejects only after an unexpected error, which is
   * a bug.
   */
  async run(): Promise<void> {
    const { raft, nodeId, stopSignal } = this.#options
    while (!stopSignal.aborted) {
      const { leaderId, epoch } = raft
      if (leaderId === null || leaderId === nodeId) {
        await this.#waitForWakeup()
        continue
      }
      // If the leader has changed, do not wait for the response of the previous leader. A late response is
      // ignored.
      await Promise.race([this.#fetchOnce(leaderId, epoch), this.#waitForWakeup()])
    }
  }

  async #fetchOnce(leaderId: number, epoch: number): Promise<void> {
    try {
      await this.#fetchFrom(leaderId, epoch)
    } catch (error) {
      this.#options.handleRequestError(error, 'fetching from the quorum leader failed')
      await this.#backOff()
    }
  }

  async #fetchFrom(leaderId: number, epoch: number): Promise<void> {
    const { log, peers, raft, fetchTimeoutMs } = this.#options
    // Flush the log before the fetch, because the leader assumes that all records below the fetch offset are on this
    // voter's disk.
    while (log.isFlushDueByMessageCount) await log.flush()
    const fetchResult = await peers.fetch(leaderId, {
      epoch,
      fetchOffset: log.logEndOffset,
      lastFetchedEpoch: log.latestLeaderEpoch,
      maxWaitMs: Math.min(MAX_FETCH_WAIT_MS, fetchTimeoutMs / 3),
    })
    if (!this.#isFollowing(leaderId, epoch)) return
    if (fetchResult.type === 'notLeader') {
      this.#options.runEffects(raft.onLeaderHint(fetchResult, this.#nowMs))
      return this.#backOff()
    }
    if (fetchResult.type === 'snapshot') await this.#loadSnapshot(leaderId, epoch, fetchResult.id)
    else this.#applyFetchResult(fetchResult, epoch)
  }

  /** Downloads and applies a snapshot. This is necessary when the leader's log no longer contains the fetch offset. */
  async #loadSnapshot(leaderId: number, epoch: number, id: SnapshotId): Promise<void> {
    const { log, store, peers, raft, logger, runEffects, deliveredEndOffset, deliverSnapshot } = this.#options
    if (id.endOffset <= deliveredEndOffset()) {
      throw new KafkaError(
        'INVALID_REQUEST',
        'The snapshot of the leader contains only records that this node has already applied',
      )
    }
    const bytes = await downloadSnapshot(async (position) => {
      const chunk = await peers.fetchSnapshot(leaderId, { epoch, id, position })
      runEffects(raft.onFetchResponse({ epoch, highWatermark: 0 }, this.#nowMs))
      return chunk
    })
    // Another fetch may have appended newer records in the meantime.
    if (!this.#isFollowing(leaderId, epoch) || id.endOffset <= deliveredEndOffset()) return
    const records = decodeSnapshot(bytes)
    logger.info('snapshot loaded from the leader', { ...id, sizeBytes: bytes.length })
    store.write(id, bytes)
    startLogAtSnapshot(log, id)
    store.removeBefore(id.endOffset)
    deliverSnapshot({ id, records })
    runEffects(raft.onSnapshotLoaded(id.endOffset, this.#nowMs))
  }

  #applyFetchResult(
    fetchResult: Extract<QuorumFetchResult, { type: 'records' | 'diverging' }>,
    epoch: number,
  ): void {
    const { log, raft, runEffects, deliveredEndOffset } = this.#options
    if (fetchResult.type === 'diverging') {
      const commonEndOffset = truncationOffset(
        { endOfEpoch: (requestedEpoch) => endOffsetForEpoch(log, requestedEpoch) },
        fetchResult,
      )
      assert(commonEndOffset >= deliveredEndOffset(), 'committed records are never truncated', {
        endOfMatchingLog: commonEndOffset,
      })
      log.truncateTo(commonEndOffset)
      runEffects(raft.onFetchResponse({ epoch, highWatermark: 0 }, this.#nowMs))
      return
    }
    if (fetchResult.records.length > 0) log.appendAsFollower(Buffer.from(fetchResult.records))
    runEffects(raft.onFetchResponse({ epoch, highWatermark: fetchResult.highWatermark }, this.#nowMs))
  }

  get #nowMs(): number {
    return this.#options.clock.monotonicMs()
  }

  #isFollowing(leaderId: number, epoch: number): boolean {
    const { raft, stopSignal } = this.#options
    return !stopSignal.aborted && raft.epoch === epoch && raft.leaderId === leaderId
  }

  #backOff(): Promise<void> {
    const { clock, stopSignal } = this.#options
    return delay(clock, RETRY_BACKOFF_MS, stopSignal).catch(() => {}) // the delay rejects only when the driver stops
  }

  #waitForWakeup(): Promise<void> {
    return new Promise((resolve) => {
      this.#wake = () => {
        this.#wake = () => {}
        resolve()
      }
    })
  }
}

/**
 * Finds the largest leader epoch in the log that does not exceed `epoch`. Returns that epoch and its end offset.
 */
export function endOffsetForEpoch(log: PartitionLog, epoch: number) {
  const { leaderEpoch, endOffset } = log.endOffsetForEpoch(epoch)
  return { epoch: leaderEpoch, endOffset }
}

/**
 * Resets the log to the snapshot's end offset if the log is behind the snapshot or diverges from it. The reset deletes
 * all records, because the snapshot replaces them. A reset can be necessary if the snapshot came from another node, or
 * if records were lost in a power failure.
 */
export function startLogAtSnapshot(log: PartitionLog, id: SnapshotId): void {
  const isBehind = log.logEndOffset < id.endOffset
  const isDiverging =
    log.logStartOffset < id.endOffset && !isBehind && log.leaderEpochOf(id.endOffset - 1) !== id.epoch
  if (isBehind || isDiverging) log.truncateFullyAndStartAt(id.endOffset)
  if (log.latestLeaderEpoch < id.epoch) log.assignLeaderEpoch(id.epoch)
  log.advanceHighWatermark(id.endOffset)
}
