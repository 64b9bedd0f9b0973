import { assert, type Logger } from '../../../base/index.ts'
import { DiskError } from '../../../base/runtime/index.ts'
import { type BatchHeader, type Int64, subtractInt64 } from '../../../protocol/index.ts'
import type { LogConfig } from '../../config/log-config.ts'
import type { CleanedSegment } from '../compaction/cleaned-segment.ts'
import type { FileHandles } from '../file-handles.ts'
import { FileRemover } from '../file-remover.ts'
import { syncSegments, syncTopicId } from '../flush-coalescer.ts'
import type { LogRuntime, OwningLog, ReadOptions, ReadResult, TimestampedOffset } from '../log-types.ts'
import { countExpiredSegments, type RetentionInput } from '../retention.ts'
import { mustRoll } from './roll-policy.ts'
import { MAX_RELATIVE_OFFSET, Segment } from './segment.ts'
import { SegmentList } from './segment-list.ts'
import {
  EMPTY_READ_RESULT,
  findRecordByTimestamp,
  maxTimestampInRestOfBatch,
  readSegment,
} from './segment-reads.ts'
import { completeSwap } from './segment-swap.ts'

/** Maximum number of closed segments per log that keep their indexes in memory. */
const MAX_SEGMENTS_WITH_LOADED_INDEXES = 4

/** The state of a log on which retention depends, apart from its segments. */
export type RetentionState = Omit<RetentionInput, 'segments'>

/** Options for `SegmentStore`. */
export interface SegmentStoreOptions {
  readonly directory: string
  /** The name of the log (`topic-partition`). Used in log messages and to compute the roll jitter. */
  readonly logName: string
  readonly runtime: LogRuntime
  readonly handles: FileHandles
  readonly logger: Logger
  /** The recovered segments. The list can be empty. */
  readonly segments: readonly Segment[]
  /** Base offset of the first segment to create if `segments` is empty. */
  readonly startOffset: number
}

/**
 * The segments of one log. Appends and reads batches, and deletes segments at both ends of the log. Every method can
 * throw `DiskError`.
 */
export class SegmentStore {
  readonly #options: SegmentStoreOptions
  readonly #segmentList: SegmentList
  readonly #fileRemover: FileRemover
  #segmentsWithLoadedIndexes: Segment[] = []
  #hasIncompleteSwap = false
  #isClosed = false

  constructor(options: SegmentStoreOptions) {
    this.#options = options
    const { segments, startOffset, runtime, logger } = options
    this.#fileRemover = new FileRemover({ ...runtime, logger })
    this.#segmentList = new SegmentList(segments.length > 0 ? segments : [this.#createSegment(startOffset)])
  }

  /**
   * True if a segment swap has failed halfway. Recovery completes the swap when the log is reopened.
   */
  get hasIncompleteSwap(): boolean {
    return this.#hasIncompleteSwap
  }

  /** All segments except the active one. */
  closedSegments(): readonly Segment[] {
    return this.#segmentList.all().slice(0, -1)
  }

  /** Base offset of the first segment. */
  get startOffset(): number {
    return this.#segmentList.first.baseOffset
  }

  /** Log end offset. */
  get nextOffset(): number {
    return this.#segmentList.activeSegment.nextOffset
  }

  get sizeBytes(): number {
    return this.#segmentList.sizeBytes
  }

  get isActiveSegmentEmpty(): boolean {
    return this.#segmentList.activeSegment.sizeBytes === 0
  }

  get count(): number {
    return this.#segmentList.count
  }

  all(): readonly Segment[] {
    return this.#segmentList.all()
  }

  /** Returns the last segment whose base offset is at or below `offset`, and all later segments. */
  fromOffset(offset: number): readonly Segment[] {
    return this.#segmentList.fromOffset(offset)
  }

  /** Base offset of the active segment. */
  get activeBaseOffset(): number {
    return this.#segmentList.activeSegment.baseOffset
  }

  /** Returns true if the active segment must be rolled before `bytes` are appended. */
  mustRoll(
    bytes: Buffer,
    headers: readonly BatchHeader[],
    { config, restored }: Pick<OwningLog, 'config' | 'restored'>,
  ): boolean {
    return mustRoll({
      activeSegment: this.#segmentList.activeSegment,
      sizeBytes: bytes.length,
      headers,
      config,
      restored,
      nowMs: this.#options.runtime.clock.nowMs(),
      logName: this.#options.logName,
    })
  }

  /**
   * Starts a new active segment. `headers` describes the batches that will be appended next. The segment begins at the
   * log end offset, because recovery treats a gap between segments as corruption. If the relative offsets of the
   * batches would then overflow the index, the segment begins at the first batch instead. If the index files of the old
   * segment cannot be written, recovery rebuilds them.
   * @returns the base offset of the new segment.
   */
  roll(headers: readonly BatchHeader[]): number {
    const previousSegment = this.#segmentList.activeSegment
    const [firstHeader, lastHeader] = [headers[0], headers.at(-1)]
    const exceedsOffsetRange =
      lastHeader !== undefined && lastHeader.lastOffset - previousSegment.nextOffset > MAX_RELATIVE_OFFSET
    const baseOffset =
      exceedsOffsetRange && firstHeader !== undefined ? firstHeader.baseOffset : previousSegment.nextOffset
    previousSegment.finishTimeIndex()
    this.#runAndWarnOnDiskError('failed to write the index of a closed segment', () =>
      previousSegment.persist(),
    )
    this.#segmentList.push(this.#createSegment(baseOffset))
    this.#limitLoadedIndexes(previousSegment)
    return baseOffset
  }

  append(bytes: Buffer, headers: readonly BatchHeader[], config: LogConfig): void {
    this.#segmentList.activeSegment.append(bytes, headers, config.indexIntervalBytes)
    this.#segmentList.activeSegment.modifiedMs = this.#options.runtime.clock.nowMs()
  }

  read(options: ReadOptions): ReadResult {
    for (const segment of this.#segmentList.fromOffset(options.fetchOffset)) {
      const result = readSegment(segment, options)
      this.#limitLoadedIndexes(segment)
      if (result !== null) return result
    }
    return EMPTY_READ_RESULT
  }

  /** Returns the first record whose timestamp is at least `timestampMs` and whose offset is at least `fromOffset`. */
  findByTimestamp(timestampMs: Int64, fromOffset: number): TimestampedOffset | null {
    for (const segment of this.#segmentList.fromOffset(fromOffset)) {
      const record = findRecordByTimestamp(segment, timestampMs, fromOffset)
      this.#limitLoadedIndexes(segment)
      if (record !== null) return record
    }
    return null
  }

  /** Among the records at or after `fromOffset`, returns the first record that has the largest timestamp. */
  findMaxTimestamp(fromOffset: number): TimestampedOffset | null {
    let maxTimestampSegment: Segment | null = null
    for (const segment of this.#segmentList.fromOffset(fromOffset)) {
      if (segment.sizeBytes === 0) continue
      if (maxTimestampSegment === null || segment.maxTimestampMs > maxTimestampSegment.maxTimestampMs)
        maxTimestampSegment = segment
    }
    if (maxTimestampSegment === null || maxTimestampSegment.maxTimestampMs < 0) return null
    return (
      findRecordByTimestamp(maxTimestampSegment, maxTimestampSegment.maxTimestampMs, fromOffset) ??
      this.#scanForMaxTimestamp(fromOffset)
    )
  }

  /**
   * Truncates the log to `offset`, which must not be below the base offset of the first segment. If `offset` is inside
   * a batch, the whole batch is removed.
   */
  truncateTo(offset: number): void {
    this.#removeNow(this.#segmentList.removeAbove(offset))
    this.#segmentList.activeSegment.truncateTo(offset)
  }

  /** Deletes all segments and creates an empty segment at `offset`. */
  clearAndStartAt(offset: number): void {
    this.#removeNow(this.#segmentList.all())
    this.#segmentList.replaceAll(this.#createSegment(offset))
  }

  /** Returns the number of segments that retention can delete, starting with the oldest segment. */
  countExpired(logState: RetentionState): number {
    while (this.readTimesOfExpired(logState));
    return countExpiredSegments({ segments: this.#segmentList.all(), ...logState })
  }

  /** Reads more record timestamps of a segment that seems expired. Returns false if no such segment has unread ones. */
  readTimesOfExpired({ config, nowMs, logStartOffset }: Omit<RetentionState, 'highWatermark'>): boolean {
    if (!config.cleanupPolicy.isDelete || config.retentionMs < 0) return false
    for (const segment of this.#segmentList.all()) {
      if (segment.nextOffset <= logStartOffset) continue
      if (subtractInt64(nowMs, segment.latestTimestampMs) <= config.retentionMs) return false
      if (segment.readMoreTimes()) return true
    }
    return false
  }

  /** Removes the oldest segments from the log. As in Kafka, the files are deleted after `delayMs`. */
  removeOldest(count: number, delayMs: number): void {
    for (const segment of this.#segmentList.removeOldest(count)) {
      this.#fileRemover.removeAfter(delayMs, segment.renameFilesForDeletion())
    }
  }

  /** Replaces `oldSegments`, which must be adjacent, with their cleaned segment, which must already be synced. */
  swap(oldSegments: readonly Segment[], cleanedSegment: CleanedSegment, delayMs: number): void {
    const { directory, runtime, handles } = this.#options
    const { baseOffset, createdMs, sizeBytes } = cleanedSegment
    const lastSegment = oldSegments.at(-1)
    assert(lastSegment !== undefined, 'a segment group must contain at least one segment')
    const location = { disk: runtime.disk, directory, baseOffset }
    for (const segment of oldSegments) segment.closeFiles()
    cleanedSegment.commit()
    this.#hasIncompleteSwap = true
    const paths = oldSegments.flatMap((segment, index) =>
      index === 0 ? segment.renameLogFileForDeletion() : segment.renameFilesForDeletion(),
    )
    this.#fileRemover.removeAfter(delayMs, paths)
    completeSwap(location)
    const replacement = new Segment({
      directory,
      baseOffset,
      disk: runtime.disk,
      handles,
      createdMs,
      sizeBytes,
    })
    replacement.setNextOffset(lastSegment.nextOffset)
    replacement.markIndexesSynced()
    this.#segmentList.replaceAdjacent(oldSegments, replacement)
    this.#segmentsWithLoadedIndexes = this.#segmentsWithLoadedIndexes.filter(
      (segment) => !oldSegments.includes(segment),
    )
    this.#hasIncompleteSwap = false
  }

  /** Syncs all batches at or after `fromOffset`. */
  async sync(fromOffset: number): Promise<void> {
    const { runtime, directory } = this.#options
    await syncSegments(runtime.disk, this.#segmentList.fromOffset(fromOffset), () => this.#isClosed)
    if (fromOffset === 0 && this.sizeBytes > 0) await syncTopicId(runtime.disk, directory)
  }

  /** Writes all index files for a clean shutdown. */
  persist(): void {
    this.#segmentList.activeSegment.finishTimeIndex()
    for (const segment of this.#segmentList.all()) segment.persist()
    // After a clean shutdown, recovery does not validate the index files, so they must be synced to survive a power
    // failure.
    for (const path of this.#segmentList.activeSegment.unsyncedIndexPaths())
      this.#options.handles.get(path).syncNow()
  }

  /** Releases files and timers. Files whose deletion is still pending are deleted at the next startup. */
  close(): void {
    this.#isClosed = true
    this.#fileRemover.close()
    for (const segment of this.#segmentList.all()) segment.closeFiles()
  }

  /**
   * Finds the record with the largest timestamp by scanning all batches. `findMaxTimestamp` needs this fallback because
   * compaction or DeleteRecords may have removed the record whose timestamp a batch header names.
   */
  #scanForMaxTimestamp(fromOffset: number): TimestampedOffset | null {
    let maxSoFar: { readonly segment: Segment; readonly timestampMs: Int64 } | null = null
    for (const segment of this.#segmentList.fromOffset(fromOffset)) {
      if (segment.baseOffset < fromOffset) {
        const timestampMs = maxTimestampInRestOfBatch(segment, fromOffset)
        if (timestampMs >= 0) maxSoFar = { segment, timestampMs }
      }
      segment.walkHeadersFrom({ fromOffset }, ({ recordCount, baseOffset, maxTimestampMs }) => {
        if (recordCount === 0 || baseOffset < fromOffset) return
        if (maxTimestampMs > (maxSoFar?.timestampMs ?? -1))
          maxSoFar = { segment, timestampMs: maxTimestampMs }
      })
      this.#limitLoadedIndexes(segment)
    }
    // The cast is needed because TypeScript does not see the assignment in the callback.
    const maxTimestampBatch = maxSoFar as { readonly segment: Segment; readonly timestampMs: Int64 } | null
    return maxTimestampBatch === null
      ? null
      : findRecordByTimestamp(maxTimestampBatch.segment, maxTimestampBatch.timestampMs, fromOffset)
  }

  #createSegment(baseOffset: number): Segment {
    const { directory, runtime, handles } = this.#options
    const createdMs = runtime.clock.nowMs()
    return new Segment({ directory, baseOffset, disk: runtime.disk, handles, createdMs, sizeBytes: 0 })
  }

  /** Starts with the newest segment, so that a crash leaves a log without a gap and with its start. */
  #removeNow(segments: readonly Segment[]): void {
    for (const segment of segments.toSorted((a, b) => b.baseOffset - a.baseOffset)) {
      for (const path of segment.renameFilesForDeletion()) this.#options.runtime.disk.removeFile(path)
    }
  }

  #limitLoadedIndexes(segment: Segment): void {
    if (segment === this.#segmentList.activeSegment || !segment.hasLoadedIndexes) return
    if (this.#segmentsWithLoadedIndexes.at(-1) === segment) return
    this.#segmentsWithLoadedIndexes = [
      ...this.#segmentsWithLoadedIndexes.filter((otherSegment) => otherSegment !== segment),
      segment,
    ]
    while (this.#segmentsWithLoadedIndexes.length > MAX_SEGMENTS_WITH_LOADED_INDEXES)
      this.#segmentsWithLoadedIndexes.shift()?.unloadIndexes()
  }

  #runAndWarnOnDiskError(warning: string, task: () => void): void {
    try {
      task()
    } catch (error) {
      if (!(error instanceof DiskError)) throw error
      this.#options.logger.warn(warning, { log: this.#options.logName, reason: error.message })
    }
  }
}
