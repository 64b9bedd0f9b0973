/**
 * The periodic work for one replica. The leader copies segments and applies the total retention; every replica applies
 * the local retention. A pass that has nothing to do does not call the store.
 */
import type { Runtime } from '../../../base/runtime/index.ts'
import { KafkaError } from '../../../protocol/index.ts'
import type { PartitionLog } from '../partition-log.ts'
import type { RemoteStore } from './remote-store.ts'
import { SegmentCopy } from './segment-copy.ts'
import { deleteSegments, lacksAllSegments, listSegments, skipDeletedSegments } from './stored-segments.ts'
import type { StoredTopics } from './stored-topics.ts'

/** After this many objects, the other partitions get their turn. */
const MAX_PUTS_PER_PASS = 32
/** Limits the size of a listing and of the checkpoint. */
const MAX_REMOTE_SEGMENTS = 20_000

/** A replica on this broker. All fields can change while the store answers. */
export interface TieredReplica {
  readonly log: PartitionLog
  readonly isLeader: boolean
  readonly leaderEpoch: number
}

interface TaskServices extends Pick<Runtime, 'clock' | 'random'> {
  readonly store: RemoteStore
  readonly topics: StoredTopics
  readonly onCopied: (sizeBytes: number) => void
}

/** What a task knows for as long as the log, the leader epoch and the store stay the same. */
interface Term extends TieredReplica {
  hasListed: boolean
  /** The last listing lacked the whole remote part. Copies in such a store vanish when the right one returns. */
  isWrongStore: boolean
  /** The store contains no copy that ends at or below this offset. */
  deletedEndOffset: number
  copy: SegmentCopy | null
}

/** Moves one replica between the tiers. */
export class TieringTask {
  readonly #replica: TieredReplica
  readonly #services: TaskServices
  #term: Term | null = null
  /** Stays true until all copies are deleted, even if tiering is turned on again in the meantime. */
  #isDiscarding = false

  constructor(replica: TieredReplica, services: TaskServices) {
    this.#replica = replica
    this.#services = services
  }

  /** Ends the running pass, and makes the next one read the store again. */
  reset(): void {
    this.#term = null
  }

  /** Resolves with true if more segments wait. Passes must not overlap. Rejects with KafkaError or DiskError. */
  async runPass(): Promise<boolean> {
    const term = this.#currentTerm()
    const { log } = term
    if (log.isClosed) return false
    this.#isDiscarding ||= !log.config.isRemoteStorageEnabled && log.config.deletesRemoteLogOnDisable
    if (this.#isDiscarding) await this.#discard(term)
    if (!this.#isCurrent(term) || !log.tiers.isTiered) return false
    if (term.isWrongStore || (term.isLeader && !term.hasListed)) await this.#list(term)
    if (!this.#isCurrent(term)) return false
    const expiredCount = log.tiers.countLocallyExpired(this.#services.clock.nowMs(), log.lastStableOffset)
    // As in Kafka, an expired active segment is closed, so that the records of a quiet partition move too.
    if (expiredCount === log.segmentCount && log.tiers.pendingRanges().length === 0) log.roll()
    try {
      if (term.isWrongStore)
        throw new KafkaError(
          'KAFKA_STORAGE_ERROR',
          `The store contains none of the remote records of partition ${log.partition}. Mount its disk, choose the earlier store, or delete the records before offset ${log.tiers.localStartOffset}`,
        )
      return term.isLeader && (await this.#copySegments(term))
    } finally {
      // Retention also runs after a failed copy, because it makes room in a full store.
      if (this.#isCurrent(term)) await this.#applyLocalRetention(term)
      if (this.#isCurrent(term) && term.isLeader) await this.#applyTotalRetention(term)
    }
  }

  #currentTerm(): Term {
    const { log, isLeader, leaderEpoch } = this.#replica
    if (this.#term === null || !this.#isCurrent(this.#term))
      this.#term = {
        log,
        isLeader,
        leaderEpoch,
        hasListed: false,
        isWrongStore: false,
        deletedEndOffset: 0,
        copy: null,
      }
    return this.#term
  }

  #isCurrent(term: Term): boolean {
    const { log, isLeader, leaderEpoch } = this.#replica
    const isSameRole = term.isLeader === isLeader && term.leaderEpoch === leaderEpoch
    return term === this.#term && term.log === log && !log.isClosed && isSameRole
  }

  async #list(term: Term): Promise<void> {
    const listing = await listSegments(this.#services.store, term.log)
    if (!this.#isCurrent(term)) return
    skipDeletedSegments(term.log, listing)
    const { tiers } = term.log
    const remoteSegments = tiers.spans(tiers.localStartOffset).map(({ segment }) => segment)
    term.isWrongStore = lacksAllSegments(listing, remoteSegments)
    tiers.confirm(term.isWrongStore ? [] : listing.segments)
    term.hasListed = true
  }

  async #copySegments(term: Term): Promise<boolean> {
    const { store, topics, onCopied } = this.#services
    const { log } = term
    for (let putCount = 0; putCount < MAX_PUTS_PER_PASS; putCount += 1) {
      if (!isCopying(log)) return false
      if (term.copy?.plan.baseOffset !== log.tiers.copiedEndOffset) term.copy = this.#planCopy(term)
      if (term.copy === null) return false
      await topics.mark(log.topicId)
      if (!this.#isCurrent(term)) return false
      if (term.copy.plan.baseOffset < log.logStartOffset) continue
      const segment = await term.copy.step(log, store)
      if (!this.#isCurrent(term)) return false
      if (segment === null) continue
      term.copy = null
      log.tiers.addCopy(segment)
      onCopied(segment.sizeBytes)
    }
    return true
  }

  #planCopy({ log, leaderEpoch }: Term): SegmentCopy | null {
    const baseOffset = log.tiers.copiedEndOffset
    // A copy must end with a batch. If the topic was once compacted, the end of a segment can be a gap.
    const range = log.tiers
      .pendingRanges()
      .find(({ nextOffset }) => log.tiers.batchBefore(nextOffset) !== null)
    if (range === undefined || !log.tiers.isDueForCopy(range, this.#services.clock.nowMs())) return null
    const spans = log.tiers.spans()
    if (spans.length >= MAX_REMOTE_SEGMENTS)
      throw new KafkaError(
        'KAFKA_STORAGE_ERROR',
        `The partition has reached the limit of ${MAX_REMOTE_SEGMENTS} remote segments. Lower its retention`,
      )
    return new SegmentCopy({
      baseOffset,
      endOffset: range.nextOffset,
      copyEpoch: leaderEpoch,
      id: Buffer.from(this.#services.random.bytes(8)).toString('hex'),
      previousId: spans.at(-1)?.segment.id ?? '0',
      copiedAtMs: Math.floor(this.#services.clock.nowMs()),
    })
  }

  async #applyLocalRetention(term: Term): Promise<void> {
    const { log } = term
    const nowMs = this.#services.clock.nowMs()
    log.applyRetention(nowMs)
    const endOffset = term.isLeader ? log.tiers.copiedEndOffset : log.lastStableOffset
    if (!isCopying(log) || log.tiers.countLocallyExpired(nowMs, endOffset) === 0) return
    // The leader also looks again, because the store may have been emptied since the copy.
    await this.#list(term)
    // The local part can begin inside a copy. A replica that had lost the end of that copy could not confirm it again,
    // and as a leader would name no copy from which its followers can continue.
    if (this.#isCurrent(term) && log.recoveryPoint < log.tiers.copiedEndOffset) await log.flush()
    if (this.#isCurrent(term) && isCopying(log)) log.tiers.applyLocalRetention(nowMs)
  }

  async #applyTotalRetention(term: Term): Promise<void> {
    const { log, leaderEpoch } = term
    const maxOffset = isCopying(log) ? log.tiers.copiedEndOffset : log.highWatermark
    const startOffset = log.tiers.retainedStartOffset(this.#services.clock.nowMs(), maxOffset)
    if (startOffset > log.logStartOffset) log.deleteRecordsBefore(startOffset)
    const endOffset = log.logStartOffset
    if (endOffset <= term.deletedEndOffset) return
    await deleteSegments(this.#services.store, log, { endOffset, leaderEpoch })
    term.deletedEndOffset = endOffset
  }

  /** Turns tiering off: the log starts at its local part, and the leader deletes all copies (KIP-950). */
  async #discard(term: Term): Promise<void> {
    const { log, leaderEpoch } = term
    term.copy = null
    log.advanceLogStartOffset(log.tiers.localStartOffset)
    log.tiers.confirm([])
    log.tiers.forgetRemotePart()
    if (term.isLeader)
      await deleteSegments(this.#services.store, log, { endOffset: Number.POSITIVE_INFINITY, leaderEpoch })
    this.#isDiscarding = false
  }
}

function isCopying({ config }: PartitionLog): boolean {
  return config.isRemoteStorageEnabled && !config.isRemoteCopyDisabled
}
