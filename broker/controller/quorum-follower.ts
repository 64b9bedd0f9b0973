/**
 * The follower side of a voter. It fetches from the leader and truncates the log where it diverges. If the
 * leader's log no longer contains the next offset, it loads a snapshot. Invariants: records that the controller has
 * received are never truncated. Responses of previous leaders are ignored.
 */
import { assert } from '../base/assert.ts'
import { type Clock, delay } from '../base/clock.ts'
import type { Logger } from '../base/logger.ts'
import type { PartitionLog } from '../log/partition-log.ts'
import { downloadSnapshot } from '../metadata/snapshot-download.ts'
import { decodeSnapshot, type SnapshotId } from '../metadata/snapshot-format.ts'
import { truncationOffset } from '../raft/fetch-position.ts'
import type { Raft, RaftEffect } from '../raft/raft.ts'
import { KafkaError } from '../wire/kafka-error.ts'
import type { FetchedMetadata, QuorumPeers } from './quorum-peers.ts'
import type { LoadedSnapshot, SnapshotStore } from './snapshot-store.ts'

/** Maximum time that the leader may hold a fetch (long poll). It must be much shorter than the fetch timeout. */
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
  readonly stopped: AbortSignal
  /** Runs the effects that Raft returns. */
  readonly runEffects: (effects: readonly RaftEffect[]) => void
  /** The first offset that the controller has not received yet. */
  readonly deliveredEnd: () => number
  readonly deliverSnapshot: (snapshot: LoadedSnapshot) => void
  /** Logs errors that other nodes cause. Any other error is a bug. */
  readonly handleError: (error: unknown, message: string) => void
}

/** Fetches the metadata log from the current leader. */
export class QuorumFollower {
  readonly #options: QuorumFollowerOptions
  #wake: () => void = () => {}

  constructor(options: QuorumFollowerOptions) {
    this.#options = options
  }

  /** Cancels the current fetch, because the leader may have changed. */
  wake(): void {
    this.#wake()
  }

  /**
   * Fetches from the current leader until the driver stops. Rejects only after an unexpected error, which is
   * a bug.
   */
  async run(): Promise<void> {
    const { raft, nodeId, stopped } = this.#options
    while (!stopped.aborted) {
      const { leaderId, epoch } = raft
      if (leaderId === null || leaderId === nodeId) {
        await this.#untilWoken()
        continue
      }
      // If the leader has changed, do not wait for the response of the previous leader. A late response is
      // ignored.
      await Promise.race([this.#fetchOnce(leaderId, epoch), this.#untilWoken()])
    }
  }

  async #fetchOnce(leaderId: number, epoch: number): Promise<void> {
    try {
      await this.#fetchFrom(leaderId, epoch)
    } catch (error) {
      this.#options.handleError(error, 'fetching from the quorum leader failed')
      await this.#pause()
    }
  }

  async #fetchFrom(leaderId: number, epoch: number): Promise<void> {
    const { log, peers, raft, fetchTimeoutMs } = this.#options
    // The fetch offset tells the leader which records this voter has stored. Sync these records first.
    while (log.isSyncDue) await log.flush()
    const fetched = await peers.fetch(leaderId, {
      epoch,
      fetchOffset: log.logEndOffset,
      lastFetchedEpoch: log.latestLeaderEpoch,
      maxWaitMs: Math.min(MAX_FETCH_WAIT_MS, fetchTimeoutMs / 3),
    })
    if (!this.#isFollowing(leaderId, epoch)) return
    if (fetched.type === 'notLeader') {
      this.#options.runEffects(raft.onLeaderHint(fetched, this.#nowMs))
      return this.#pause()
    }
    if (fetched.type === 'snapshot') await this.#loadSnapshot(leaderId, epoch, fetched.id)
    else this.#apply(fetched, epoch)
  }

  /** Loads a snapshot, because the leader's log no longer contains the next offset. */
  async #loadSnapshot(leaderId: number, epoch: number, id: SnapshotId): Promise<void> {
    const { log, store, peers, raft, logger, runEffects, deliveredEnd, deliverSnapshot } = this.#options
    if (id.endOffset <= deliveredEnd()) {
      throw new KafkaError('INVALID_REQUEST', 'The leader sent a snapshot that ends before the local log')
    }
    const bytes = await downloadSnapshot(async (position) => {
      const chunk = await peers.fetchSnapshot(leaderId, { epoch, id, position })
      runEffects(raft.onFetchResponse({ epoch, highWatermark: 0 }, this.#nowMs))
      return chunk
    })
    // Another fetch may have appended newer records in the meantime.
    if (!this.#isFollowing(leaderId, epoch) || id.endOffset <= deliveredEnd()) return
    const records = decodeSnapshot(bytes)
    logger.info('snapshot loaded from the leader', { ...id, sizeBytes: bytes.length })
    store.write(id, bytes)
    startLogAtSnapshot(log, id)
    store.removeBefore(id.endOffset)
    deliverSnapshot({ id, records })
    runEffects(raft.onSnapshotLoaded(id.endOffset, this.#nowMs))
  }

  #apply(fetched: Extract<FetchedMetadata, { type: 'records' | 'diverging' }>, epoch: number): void {
    const { log, raft, runEffects, deliveredEnd } = this.#options
    if (fetched.type === 'diverging') {
      const endOfMatchingLog = truncationOffset({ endOf: (wanted) => epochEndIn(log, wanted) }, fetched)
      assert(endOfMatchingLog >= deliveredEnd(), 'committed records are never truncated', {
        endOfMatchingLog,
      })
      log.truncateTo(endOfMatchingLog)
      runEffects(raft.onFetchResponse({ epoch, highWatermark: 0 }, this.#nowMs))
      return
    }
    if (fetched.records.length > 0) log.appendAsFollower(Buffer.from(fetched.records))
    runEffects(raft.onFetchResponse({ epoch, highWatermark: fetched.highWatermark }, this.#nowMs))
  }

  get #nowMs(): number {
    return this.#options.clock.monotonicMs()
  }

  #isFollowing(leaderId: number, epoch: number): boolean {
    const { raft, stopped } = this.#options
    return !stopped.aborted && raft.epoch === epoch && raft.leaderId === leaderId
  }

  #pause(): Promise<void> {
    const { clock, stopped } = this.#options
    return delay(clock, RETRY_BACKOFF_MS, stopped).catch(() => {}) // the delay rejects only when the driver stops
  }

  #untilWoken(): Promise<void> {
    return new Promise((resolve) => {
      this.#wake = () => {
        this.#wake = () => {}
        resolve()
      }
    })
  }
}

/** Returns the largest epoch in the log that is not above the given epoch, and its end offset. */
export function epochEndIn(log: PartitionLog, epoch: number) {
  const { leaderEpoch, endOffset } = log.endOffsetForEpoch(epoch)
  return { epoch: leaderEpoch, endOffset }
}

/**
 * Resets the log to the snapshot's end offset if the log is behind the snapshot or diverges from it. The reset deletes
 * all records, because the snapshot replaces them. This happens when the snapshot came from another node, or when a
 * power failure lost records.
 */
export function startLogAtSnapshot(log: PartitionLog, id: SnapshotId): void {
  const isBehind = log.logEndOffset < id.endOffset
  const isDiverging =
    log.logStartOffset < id.endOffset && !isBehind && log.leaderEpochOf(id.endOffset - 1) !== id.epoch
  if (isBehind || isDiverging) log.truncateFullyAndStartAt(id.endOffset)
  if (log.latestLeaderEpoch < id.epoch) log.assignLeaderEpoch(id.epoch)
  log.advanceHighWatermark(id.endOffset)
}
