/**
 * Knows which offsets of one log are local and which are in the remote tier. It never calls the object store.
 *
 * Invariants: a local segment at or above the log start offset is deleted only if confirmed copies contain all of it,
 * and only after the checkpoint names these copies. A copy is confirmed only if it ends with a batch of this log.
 */

import { assert, type Logger } from '../../../base/index.ts'
import type { Disk } from '../../../base/runtime/index.ts'
import { type BatchHeader, type Int64, KafkaError, tryReadBatchHeader } from '../../../protocol/index.ts'
import { localRetentionOf } from '../../config/log-config.ts'
import type { LeaderEpochs } from '../leader-epochs.ts'
import type { OwningLog, TimestampedOffset } from '../log-types.ts'
import { encodeProducerSnapshot } from '../producers/producer-snapshot.ts'
import { ProducerStates } from '../producers/producer-state.ts'
import { restoreProducers } from '../recovery.ts'
import { holdRestoredRecords } from '../restored-records.ts'
import { countExpiredSegments, type RetentionSegment } from '../retention.ts'
import type { SegmentStore } from '../segments/segment-store.ts'
import { type RemoteCheckpoint, restoreLogState, writeRemoteCheckpoint } from './remote-checkpoint.ts'
import {
  type LogState,
  manifestName,
  type OffsetRange,
  parseManifestNames,
  type RemoteSegment,
} from './remote-segment.ts'

interface LogParts {
  readonly log: OwningLog
  readonly disk: Disk
  readonly directory: string
  readonly logger: Logger
  readonly epochs: LeaderEpochs
  readonly segmentStore: SegmentStore
}

/** The offsets that are read from a remote segment. Copies by different leaders can overlap, but spans do not. */
export interface RemoteSpan extends OffsetRange {
  readonly segment: RemoteSegment
}

/** The tiers of one log. Methods can throw DiskError and KafkaError. */
export class LogTiers {
  readonly #parts: LogParts
  /** The segments in the checkpoint, oldest first. They begin below the first local segment. */
  #offloaded: readonly RemoteSegment[]
  /** The confirmed copies of local records, oldest first. The first one can also be the last of `#offloaded`. */
  #confirmed: readonly RemoteSegment[] = []
  #hasCheckpoint: boolean

  constructor(parts: LogParts, checkpoint: RemoteCheckpoint | null) {
    this.#parts = parts
    this.#offloaded = parseManifestNames(checkpoint?.manifestNames ?? [])
    this.#hasCheckpoint = checkpoint !== null
  }

  /** The first offset that can be read from the local disk. */
  get localStartOffset(): number {
    return Math.max(this.#parts.log.logStartOffset, this.#parts.segmentStore.startOffset)
  }

  /** True if some records are only in the remote tier. */
  get hasRemotePart(): boolean {
    return this.isRemote(this.#parts.log.logStartOffset)
  }

  /** True if the remote log manager, and not the log, applies the retention limits. */
  get isTiered(): boolean {
    return this.#parts.log.config.isRemoteStorageEnabled || this.hasRemotePart
  }

  /** The first offset without a confirmed copy. */
  get copiedEndOffset(): number {
    return Math.max(this.localStartOffset, this.#confirmed.at(-1)?.endOffset ?? 0)
  }

  /** True if the record at `offset` is only in the remote tier. */
  isRemote(offset: number): boolean {
    const { log, segmentStore } = this.#parts
    return this.#hasCheckpoint && offset < segmentStore.startOffset && offset >= log.logStartOffset
  }

  /** Returns the spans from the log start offset to `endOffset`, oldest first. */
  spans(endOffset = this.copiedEndOffset): RemoteSpan[] {
    const spans: RemoteSpan[] = []
    let limit = endOffset
    for (const segment of [...this.#offloaded, ...this.#confirmed].reverse()) {
      const baseOffset = Math.max(segment.baseOffset, this.#parts.log.logStartOffset)
      const span = { segment, baseOffset, endOffset: Math.min(segment.endOffset, limit) }
      if (baseOffset >= span.endOffset) continue
      spans.push(span)
      limit = baseOffset
    }
    return spans.reverse()
  }

  /** Returns the parts of closed segments that wait for their copy. All their transactions have ended. */
  pendingRanges(): RetentionSegment[] {
    const { lastStableOffset } = this.#parts.log
    return this.#uncopiedSegments()
      .slice(0, -1)
      .filter(({ nextOffset }) => nextOffset <= lastStableOffset)
  }

  /** Returns true if `remote.copy.lag.ms` or `.bytes` lets the pending range be copied. Source: RemoteLogManager. */
  isDueForCopy({ nextOffset, latestTimestampMs }: RetentionSegment, nowMs: number): boolean {
    const { config } = this.#parts.log
    const { retentionMs, retentionBytes } = localRetentionOf(config)
    const lagMs = config.remoteCopyLagMs === -1 ? retentionMs : config.remoteCopyLagMs
    const lagBytes = config.remoteCopyLagBytes === -1 ? retentionBytes : config.remoteCopyLagBytes
    if (lagMs === 0 || lagBytes === 0) return true
    const ageMs = nowMs - Number(latestTimestampMs)
    if (lagMs > 0 && (ageMs < 0 || ageMs >= lagMs)) return true
    const newerSegments = this.#uncopiedSegments().filter((segment) => segment.nextOffset > nextOffset)
    return lagBytes > 0 && newerSegments.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0) >= lagBytes
  }

  /** Replaces the confirmed copies with those of `storedSegments` that continue the remote part without a gap. */
  confirm(storedSegments: readonly RemoteSegment[]): void {
    const knownIds = new Set(this.#confirmed.map(({ id }) => id))
    const confirmed: RemoteSegment[] = []
    let endOffset = this.localStartOffset
    for (const segment of storedSegments.toSorted((a, b) => a.baseOffset - b.baseOffset)) {
      if (segment.baseOffset > endOffset || segment.endOffset <= endOffset) continue
      if (!knownIds.has(segment.id) && !this.#matchesLog(segment)) continue
      confirmed.push(segment)
      endOffset = segment.endOffset
    }
    this.#confirmed = confirmed
  }

  /** Returns the local batch whose last offset is `offset - 1`, or null. */
  batchBefore(offset: number): BatchHeader | null {
    const { log } = this.#parts
    if (offset > log.logEndOffset) return null
    const options = { fetchOffset: offset - 1, maxBytes: 1, minOneMessage: true, upperBoundOffset: offset }
    return tryReadBatchHeader(log.read(options).records)
  }

  /** Returns the first local record from `fromOffset` whose timestamp is at least `timestampMs`, or null. */
  findLocally(timestampMs: Int64, fromOffset: number): TimestampedOffset | null {
    try {
      return this.#parts.segmentStore.findByTimestamp(timestampMs, fromOffset)
    } catch (error) {
      if (error instanceof KafkaError) return null // a batch that cannot be decoded is copied all the same
      throw error
    }
  }

  /** Confirms a copy that this replica has made. */
  addCopy(segment: RemoteSegment): void {
    this.confirm([...this.#confirmed, segment])
  }

  /** Returns the state of the log before `offset`, which is the base offset of a local segment. */
  stateAt(offset: number): LogState {
    const producers = new ProducerStates()
    restoreProducers({ ...this.#parts, producers }, this.#parts.segmentStore.all(), offset)
    return {
      epochs: this.#parts.epochs.entries.filter(({ startOffset }) => startOffset < offset),
      producers: encodeProducerSnapshot(producers.entries()).toString('base64'),
    }
  }

  /** Describes the log below the local segment that begins at `localStartOffset`. */
  checkpointAt(localStartOffset: number): RemoteCheckpoint {
    return {
      ...this.stateAt(localStartOffset),
      logStartOffset: this.#parts.log.logStartOffset,
      localStartOffset,
      manifestNames: this.spans(localStartOffset).map(({ segment }) => manifestName(segment)),
    }
  }

  /** Returns how many segments that end at or below `endOffset` exceed `local.retention.ms` or `.bytes`. */
  countLocallyExpired(nowMs: number, endOffset: number): number {
    const { config, logStartOffset, restored } = this.#parts.log
    const { segmentStore } = this.#parts
    const state = {
      config: holdRestoredRecords(
        { ...config, cleanupPolicy: { isDelete: true, isCompact: false }, ...localRetentionOf(config) },
        { restored, limit: 'localRetentionMs', startOffset: this.localStartOffset, nowMs },
      ),
      nowMs,
      highWatermark: Math.min(endOffset, this.#parts.log.highWatermark),
      logStartOffset,
    }
    while (segmentStore.readTimesOfExpired(state));
    // As in Kafka (KAFKA-20609), a timestamp in the future does not keep a segment on the local disk.
    const segments = segmentStore.all().map(({ sizeBytes, nextOffset, latestTimestampMs, modifiedMs }) => ({
      sizeBytes,
      nextOffset,
      latestTimestampMs: latestTimestampMs > nowMs ? modifiedMs : latestTimestampMs,
    }))
    return countExpiredSegments({ ...state, segments })
  }

  /** Deletes the closed segments that exceed the local retention and have confirmed copies. */
  applyLocalRetention(nowMs: number): void {
    const { log, segmentStore } = this.#parts
    const count = Math.min(this.countLocallyExpired(nowMs, this.copiedEndOffset), segmentStore.count - 1)
    const firstKept = segmentStore.all()[count]
    if (count === 0 || firstKept === undefined) return
    assert(firstKept.baseOffset <= log.highWatermark, 'only committed records leave the local disk')
    this.#save(this.checkpointAt(firstKept.baseOffset))
    segmentStore.removeOldest(count, log.config.fileDeleteDelayMs)
    this.confirm(this.#confirmed)
  }

  /** Returns the log start offset, up to `maxOffset`, that `retention.ms` and `.bytes` require for both tiers. */
  retainedStartOffset(nowMs: number, maxOffset: number): number {
    const { log } = this.#parts
    const { logStartOffset, restored } = log
    const config = holdRestoredRecords(log.config, {
      restored,
      limit: 'retentionMs',
      startOffset: logStartOffset,
      nowMs,
    })
    const copies = this.spans().map(({ segment, baseOffset, endOffset }) => ({
      sizeBytes: (segment.sizeBytes * (endOffset - baseOffset)) / (segment.endOffset - segment.baseOffset),
      nextOffset: endOffset,
      latestTimestampMs: segment.maxTimestampMs < 0 ? segment.copiedAtMs : segment.maxTimestampMs,
    }))
    while (this.#parts.segmentStore.readTimesOfExpired({ config, nowMs, logStartOffset }));
    const segments = [...copies, ...this.#uncopiedSegments()]
    const count = countExpiredSegments({
      segments,
      config,
      nowMs,
      logStartOffset,
      highWatermark: Math.min(maxOffset, this.#parts.log.highWatermark),
    })
    return segments[count - 1]?.nextOffset ?? logStartOffset
  }

  /** Removes the checkpoint. The log calls this before it deletes its first segment for good. */
  forgetRemotePart(): void {
    if (this.#hasCheckpoint) this.#save(null)
  }

  /** Drops the remote part in such a way that recovery also drops the local segments, and starts at `offset`. */
  prepareToClear(offset: number): void {
    this.#confirmed = []
    // A half cleared log would seem to start later. As a leader, it would then delete the copies before that start.
    if (!this.#hasCheckpoint && !this.isTiered) return
    const producers = encodeProducerSnapshot([]).toString('base64')
    this.#save({ logStartOffset: offset, localStartOffset: offset, manifestNames: [], epochs: [], producers })
  }

  /** Gives an empty log the remote part of `checkpoint`. A failure leaves the log empty. */
  attach(checkpoint: RemoteCheckpoint): void {
    try {
      restoreLogState(this.#parts, checkpoint)
      this.#save(checkpoint)
    } catch (error) {
      this.#parts.epochs.clear()
      throw error
    }
    this.#parts.segmentStore.clearAndStartAt(checkpoint.localStartOffset)
  }

  #save(checkpoint: RemoteCheckpoint | null): void {
    writeRemoteCheckpoint(this.#parts, checkpoint)
    this.#offloaded = parseManifestNames(checkpoint?.manifestNames ?? [])
    this.#hasCheckpoint = checkpoint !== null
  }

  /** Returns the local segments without their copied batches. The last one is the active segment. */
  #uncopiedSegments(): RetentionSegment[] {
    const offset = this.copiedEndOffset
    return this.#parts.segmentStore.fromOffset(offset).map((segment) => {
      const copiedBytes =
        segment.baseOffset >= offset ? 0 : (segment.locateOffset(offset)?.position ?? segment.sizeBytes)
      const { nextOffset, latestTimestampMs } = segment
      return { sizeBytes: segment.sizeBytes - copiedBytes, nextOffset, latestTimestampMs }
    })
  }

  #matchesLog({ endOffset, lastBatchEpoch, lastBatchCrc }: RemoteSegment): boolean {
    const header = this.batchBefore(endOffset)
    return header?.partitionLeaderEpoch === lastBatchEpoch && header.crc === lastBatchCrc
  }
}
