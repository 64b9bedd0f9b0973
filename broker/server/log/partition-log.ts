import { assert, describeError, type Logger } from '../../base/index.ts'
import { DiskError } from '../../base/runtime/index.ts'
import {
  type BatchHeader,
  decodeMarker,
  type Int64,
  KafkaError,
  tryReadBatchHeader,
} from '../../protocol/index.ts'
import type { LogConfig } from '../config/log-config.ts'
import { createAppendResult, createDuplicateResult } from './append-result.ts'
import { assignBatchOffsets, checkFetchedBatches, prepareForAppend } from './batch-preparation.ts'
import { replaceWithoutSync } from './checkpoint.ts'
import { createCompaction } from './compaction/create-compaction.ts'
import type { LogCompaction } from './compaction/log-compaction.ts'
import type { LeaderEpochs } from './leader-epochs.ts'
import { LogFlusher } from './log-flusher.ts'
import type {
  AppendAsLeaderOptions,
  AppendResult,
  EpochEndOffset,
  LogRuntime,
  OpenLogOptions,
  ProducerStateView,
  ReadOptions,
  ReadResult,
  TimestampedOffset,
} from './log-types.ts'
import { checkDeleteOffset, checkFetchOffset } from './offset-checks.ts'
import { openLogFiles } from './open-log-files.ts'
import { checkProducedBatches } from './producers/producer-checks.ts'
import { encodeProducerSnapshot } from './producers/producer-snapshot.ts'
import { type ProducerChecks, ProducerStates } from './producers/producer-state.ts'
import { recoverEpochs } from './recover-epochs.ts'
import { initialRecoveryPoint, removeSnapshots, restoreProducers } from './recovery.ts'
import { LogTiers } from './remote/log-tiers.ts'
import { type RemoteCheckpoint } from './remote/remote-checkpoint.ts'
import { holdRestoredRecords, type RestoredRecords } from './restored-records.ts'
import { splitIntoSegmentChunks } from './segments/segment-chunks.ts'
import { segmentFileName } from './segments/segment-names.ts'
import { EMPTY_READ_RESULT } from './segments/segment-reads.ts'
import type { RetentionState, SegmentStore } from './segments/segment-store.ts'
import type { AbortedTransaction, TransactionIndex } from './segments/transaction-index.ts'
import { toStorageError, wrapDiskErrors } from './storage-error.ts'

/**
 * The log of one partition: its segments, the producer state and the leader epochs. This class owns the
 * partition directory. The callers set the high watermark and the leader epochs.
 *
 * Invariants: logStartOffset <= highWatermark <= logEndOffset. An append returns after the operating system
 * has accepted all bytes. A failed append has no visible effect. All methods except `flush` and `close` are
 * synchronous, so callers need no lock.
 */
export class PartitionLog {
  readonly topic: string
  readonly partition: number
  readonly topicId: string
  readonly directory: string
  /** The compaction state of this log. `LogCleaner` runs the compaction passes. */
  readonly compaction: LogCompaction
  readonly tiers: LogTiers
  readonly #runtime: LogRuntime
  readonly #logger: Logger
  readonly #onLogStartOffsetMoved: () => void
  readonly #onTruncated: () => void
  readonly #producers = new ProducerStates()
  readonly #epochs: LeaderEpochs
  readonly #transactionIndex: TransactionIndex
  readonly #segmentStore: SegmentStore
  readonly #flusher: LogFlusher
  #config: LogConfig
  #logStartOffset: number
  #logEndOffset: number
  #highWatermark: number
  #isClosed = false

  /** Opens the log of an existing directory, and recovers it if necessary. @throws KafkaError KAFKA_STORAGE_ERROR. */
  static open(options: OpenLogOptions): PartitionLog {
    return wrapDiskErrors(`Opening ${options.topic}-${options.partition}`, () => new PartitionLog(options))
  }

  private constructor(options: OpenLogOptions) {
    const { directory, runtime, config, logger } = options
    this.topic = options.topic
    this.partition = options.partition
    this.topicId = options.topicId
    this.directory = directory
    this.#runtime = runtime
    this.#logger = logger
    this.#config = config
    this.#onLogStartOffsetMoved = options.onLogStartOffsetMoved ?? (() => {})
    this.#onTruncated = options.onTruncated ?? (() => {})
    const { parts, remotePart, segments, segmentStore } = openLogFiles(options, this.#producers)
    const startOffset = options.logStartOffset ?? 0
    this.#epochs = parts.epochs
    this.#transactionIndex = parts.transactions
    this.#segmentStore = segmentStore
    this.#logEndOffset = this.#segmentStore.nextOffset
    const allParts = { ...parts, log: this, segmentStore: this.#segmentStore }
    this.tiers = new LogTiers(allParts, remotePart)
    this.compaction = createCompaction(allParts, options.cleanedOffset ?? 0)
    this.#logStartOffset = Math.max(startOffset, remotePart?.logStartOffset ?? this.#segmentStore.startOffset)
    this.#highWatermark = 0
    this.#flusher = new LogFlusher({
      logName: this.#name,
      runtime,
      segmentStore: this.#segmentStore,
      getLogEndOffset: () => this.#logEndOffset,
      recoveryPoint: initialRecoveryPoint(options, this.#logEndOffset),
    })
    this.#epochs.truncateFromEnd(this.#logEndOffset)
    recoverEpochs(this.#epochs, segments, this.tiers.localStartOffset)
    if (this.#logStartOffset > this.#logEndOffset) this.truncateFullyAndStartAt(this.#logStartOffset)
    this.#highWatermark = Math.min(
      Math.max(options.highWatermark ?? 0, this.tiers.localStartOffset),
      this.#logEndOffset,
    )
    this.#producers.removeReplicatedTransactions(this.#highWatermark)
  }

  get config(): LogConfig {
    return this.#config
  }

  get isClosed(): boolean {
    return this.#isClosed
  }

  get logStartOffset(): number {
    return this.#logStartOffset
  }

  get logEndOffset(): number {
    return this.#logEndOffset
  }

  get highWatermark(): number {
    return this.#highWatermark
  }

  /** The last stable offset. `read_committed` consumers read the records below this offset. */
  get lastStableOffset(): number {
    return Math.min(this.#highWatermark, this.#producers.firstUnstableOffset ?? this.#highWatermark)
  }

  /**
   * Returns the aborted transactions that have records in the offset range [from, to). @throws KafkaError
   * KAFKA_STORAGE_ERROR.
   */
  abortedTransactions(from: number, to: number): AbortedTransaction[] {
    return wrapDiskErrors(`Reading transactions of ${this.#name}`, () =>
      this.#transactionIndex.collectAborted(this.#segmentStore.fromOffset(from), from, to),
    )
  }

  /** Whether the log might contain aborted records. */
  get hasAbortedTransactions(): boolean {
    return !this.#transactionIndex.isEmpty
  }

  get producers(): ProducerChecks {
    return this.#producers
  }

  /** The recovery point. All records below this offset are synced. */
  get recoveryPoint(): number {
    return this.#flusher.recoveryPoint
  }

  /** Size of all segment files in bytes. */
  get sizeBytes(): number {
    return this.#segmentStore.sizeBytes
  }

  get segmentCount(): number {
    return this.#segmentStore.count
  }

  /** Latest leader epoch in this log, or -1. */
  get latestLeaderEpoch(): number {
    return this.#epochs.latestEpoch
  }

  /** The records that are from a restored snapshot. Undefined if the topic was not in one. */
  get restored(): RestoredRecords | undefined {
    const { restore } = this.#config
    if (restore === undefined) return undefined
    const firstEntry = this.#epochs.entries.find(({ epoch }) => epoch >= restore.firstLeaderEpoch)
    return { ...restore, endOffset: firstEntry?.startOffset ?? this.#logEndOffset }
  }

  /** Leader epoch of an offset, or -1 when unknown. */
  leaderEpochOf(offset: number): number {
    return this.#epochs.epochOf(offset)
  }

  /**
   * Returns the largest epoch that is less than or equal to `epoch`, and its end offset. Both are -1 if there is no
   * such epoch.
   */
  endOffsetForEpoch(epoch: number): EpochEndOffset {
    return this.#epochs.endOffsetFor(epoch, this.#logEndOffset)
  }

  /** Starts a leader epoch at the log end offset. Called when the replica becomes the leader. */
  assignLeaderEpoch(epoch: number): void {
    this.#epochs.begin(epoch, this.#logEndOffset)
  }

  /** Raises the high watermark. Returns false when it is already at or above `offset`. */
  advanceHighWatermark(offset: number): boolean {
    assert(offset <= this.#logEndOffset, 'the high watermark is within the log', { offset })
    if (offset <= this.#highWatermark) return false
    this.#highWatermark = offset
    this.#producers.removeReplicatedTransactions(offset)
    return true
  }

  applyConfig(config: LogConfig): void {
    this.#config = config
    if (!config.cleanupPolicy.isCompact) this.compaction.interrupt()
  }

  /**
   * Appends batches from a client or a coordinator: assigns offsets, sets the leader epoch, and writes all batches in a
   * single write. The log takes ownership of `records` and changes it in place.
   * @throws KafkaError: a validation error (`InvalidRecordsError` lists the records),
   * OUT_OF_ORDER_SEQUENCE_NUMBER, INVALID_PRODUCER_EPOCH, RECORD_LIST_TOO_LARGE, KAFKA_STORAGE_ERROR. Nothing
   * is appended in these cases.
   */
  appendAsLeader(records: Buffer, options: AppendAsLeaderOptions): AppendResult {
    this.#requireOpen()
    const nowMs = this.#runtime.clock.nowMs()
    const usesLogAppendTime = this.#config.messageTimestampType === 'LogAppendTime'
    const conditions = { config: this.#config, nowMs }
    const { bytes, headers, temporaryBytes } = prepareForAppend(records, options.origin, conditions)
    const duplicate = checkProducedBatches(this.#producers, bytes, headers, this.restored?.endOffset)
    if (duplicate !== null) return createDuplicateResult(duplicate, this.#logStartOffset)
    const { leaderEpoch } = options
    const headersWithOffsets = assignBatchOffsets(bytes, headers, {
      baseOffset: this.#logEndOffset,
      leaderEpoch,
    })
    this.#write(bytes, headersWithOffsets)
    const logState = { logAppendTimeMs: usesLogAppendTime ? nowMs : -1, logStartOffset: this.#logStartOffset }
    return createAppendResult(headersWithOffsets, logState, temporaryBytes)
  }

  /**
   * Appends the batches that a follower received from the leader, without changing offsets or epochs. An
   * incomplete last batch is ignored.
   * @throws KafkaError CORRUPT_MESSAGE, OFFSET_OUT_OF_RANGE when the batches begin before the log end offset,
   * KAFKA_STORAGE_ERROR. Batches that were written before the error stay in the log.
   */
  appendAsFollower(records: Buffer, leaderStartOffset = this.#logStartOffset): AppendResult {
    this.#requireOpen()
    // DeleteRecords can put the leader's log start offset inside a batch. An empty follower starts there, and a diverged one is
    // truncated to it. Kafka starts over only in the first case. Loupe does in both, because the leader has deleted all that it drops.
    const isDeleted = Math.max(this.#logStartOffset, leaderStartOffset) >= this.#logEndOffset
    const first = isDeleted ? tryReadBatchHeader(records) : null
    if (first !== null && first.baseOffset < this.#logEndOffset && first.lastOffset >= this.#logEndOffset)
      this.truncateFullyAndStartAt(first.baseOffset)
    const headers = checkFetchedBatches(records, this.#logEndOffset)
    for (const chunk of splitIntoSegmentChunks(records, headers, this.#config.segmentBytes))
      this.#write(chunk.bytes, chunk.headers)
    return createAppendResult(headers, { logAppendTimeMs: -1, logStartOffset: this.#logStartOffset })
  }

  /**
   * Reads batches up to `upperBoundOffset`. Starts with the batch that contains `fetchOffset`.
   * @throws KafkaError OFFSET_OUT_OF_RANGE if `fetchOffset` is outside [logStartOffset, logEndOffset],
   * OFFSET_MOVED_TO_TIERED_STORAGE, KAFKA_STORAGE_ERROR.
   */
  read(options: ReadOptions): ReadResult {
    this.#requireOpen()
    const { fetchOffset } = options
    checkFetchOffset(fetchOffset, this)
    if (this.tiers.isRemote(fetchOffset)) throw new KafkaError('OFFSET_MOVED_TO_TIERED_STORAGE')
    if (fetchOffset >= Math.min(options.upperBoundOffset, this.#logEndOffset)) return EMPTY_READ_RESULT
    return wrapDiskErrors(`Reading ${this.#name}`, () => this.#segmentStore.read(options))
  }

  /**
   * Returns the first record whose timestamp is at least `timestampMs` and whose offset is below `upperBoundOffset`, or
   * null.
   * @throws KafkaError KAFKA_STORAGE_ERROR, CORRUPT_MESSAGE.
   */
  findOffsetByTimestamp(timestampMs: Int64, upperBoundOffset = this.#logEndOffset): TimestampedOffset | null {
    return wrapDiskErrors(`Searching ${this.#name}`, () => {
      const record = this.#segmentStore.findByTimestamp(timestampMs, this.#logStartOffset)
      return record !== null && record.offset < upperBoundOffset ? record : null
    })
  }

  /**
   * Returns the first record with the largest timestamp, or null when the log is empty. ListOffsets uses this for
   * MAX_TIMESTAMP (-3).
   */
  findMaxTimestamp(): TimestampedOffset | null {
    return wrapDiskErrors(`Searching ${this.#name}`, () =>
      this.#segmentStore.findMaxTimestamp(this.#logStartOffset),
    )
  }

  /**
   * Truncates the log to `offset`. If `offset` is inside a batch, the whole batch is removed. Also removes the producer
   * state and leader epochs of the truncated records, and lowers the high watermark if necessary.
   * @throws KafkaError KAFKA_STORAGE_ERROR.
   */
  truncateTo(offset: number): void {
    this.#requireOpen()
    if (offset >= this.#logEndOffset) {
      // Remove an epoch that has no records yet, because the leader's log might not contain this epoch.
      this.#epochs.truncateFromEnd(offset)
      return
    }
    if (offset < this.#segmentStore.startOffset) {
      // Inside the remote part, the follower starts over, and rebuilds that part from its leader.
      this.truncateFullyAndStartAt(Math.min(offset, this.#logStartOffset))
      return
    }
    wrapDiskErrors(`Truncating ${this.#name}`, () => {
      this.compaction.interrupt()
      this.#segmentStore.truncateTo(offset)
      this.#afterTruncation()
    })
  }

  /**
   * Deletes all records and restarts the log at `offset`. A follower calls this when its log end offset is below the
   * leader's log start offset.
   */
  truncateFullyAndStartAt(offset: number): void {
    wrapDiskErrors(`Truncating ${this.#name}`, () => {
      this.compaction.interrupt()
      this.tiers.prepareToClear(offset)
      this.#segmentStore.clearAndStartAt(offset)
      this.#logStartOffset = offset
      this.#epochs.clear()
      removeSnapshots(this.#runtime.disk, this.directory, () => true)
      this.#afterTruncation()
      this.#highWatermark = offset
    })
    this.#onLogStartOffsetMoved()
  }

  /** Deletes all local records, and continues after a remote part. @throws KafkaError KAFKA_STORAGE_ERROR. */
  restartAfterRemotePart(remotePart: RemoteCheckpoint): void {
    this.truncateFullyAndStartAt(remotePart.logStartOffset)
    wrapDiskErrors(`Restarting ${this.#name}`, () => {
      this.tiers.attach(remotePart)
      this.#afterTruncation()
      this.#highWatermark = this.#logEndOffset
    })
  }

  /** Closes the active segment, if it contains records. @throws KafkaError KAFKA_STORAGE_ERROR. */
  roll(): void {
    if (this.#segmentStore.isActiveSegmentEmpty) return
    wrapDiskErrors(`Rolling ${this.#name}`, () => this.#roll([]))
  }

  /**
   * Raises the log start offset to `offset` and deletes the segments below it.
   * @throws KafkaError OFFSET_OUT_OF_RANGE if `offset` is above the high watermark.
   */
  deleteRecordsBefore(offset: number): void {
    this.#requireOpen()
    checkDeleteOffset(offset, this.#highWatermark)
    this.advanceLogStartOffset(offset)
    this.applyRetention(this.#runtime.clock.nowMs())
  }

  /** Raises the log start offset of a follower to `offset`, the log start offset of the leader. */
  advanceLogStartOffset(offset: number): void {
    if (offset <= this.#logStartOffset) return
    assert(offset <= this.#logEndOffset, 'the log start offset must not exceed the log end offset', {
      offset,
    })
    this.#logStartOffset = offset
    this.#highWatermark = Math.max(this.#highWatermark, offset)
    this.#epochs.truncateFromStart(offset)
    this.#onLogStartOffsetMoved()
  }

  /**
   * Does a small part of the reading that `applyRetention` would do at once. Returns false if nothing was left to read.
   * @throws KafkaError KAFKA_STORAGE_ERROR.
   */
  prepareRetention(nowMs: number): boolean {
    if (this.isClosed) return false
    return wrapDiskErrors(`Retention of ${this.#name}`, () =>
      this.#segmentStore.readTimesOfExpired(this.#retentionState(nowMs)),
    )
  }

  /**
   * Deletes expired segments and returns how many were deleted. With `isRequested`, restored records expire by their
   * timestamps too. @throws KafkaError KAFKA_STORAGE_ERROR.
   */
  applyRetention(nowMs: number, { isRequested = false } = {}): number {
    this.#requireOpen()
    return wrapDiskErrors(`Retention of ${this.#name}`, () => {
      const expiredCount = this.#segmentStore.countExpired(this.#retentionState(nowMs, isRequested))
      if (expiredCount === 0) return 0
      this.tiers.forgetRemotePart()
      this.compaction.interrupt()
      if (expiredCount === this.#segmentStore.count) this.#roll([])
      this.#segmentStore.removeOldest(expiredCount, this.#config.fileDeleteDelayMs)
      this.advanceLogStartOffset(this.#segmentStore.startOffset)
      return expiredCount
    })
  }

  #retentionState(nowMs: number, isRequested = false): RetentionState {
    const restored = isRequested ? undefined : this.restored
    const config = this.tiers.isTiered
      ? { ...this.#config, retentionMs: -1, retentionBytes: -1 }
      : holdRestoredRecords(this.#config, {
          restored,
          limit: 'retentionMs',
          startOffset: this.#logStartOffset,
          nowMs,
        })
    return { config, nowMs, highWatermark: this.#highWatermark, logStartOffset: this.#logStartOffset }
  }

  /** Removes the producers that have been idle for `expirationMs`, and returns how many were removed. */
  expireProducers(nowMs: number, expirationMs: number): number {
    return this.#producers.expire(nowMs, expirationMs)
  }

  producerStates(): ProducerStateView[] {
    return this.#producers.describeProducers()
  }

  /**
   * True if `flush.messages` requires a flush before the last append is acknowledged. The caller must then await
   * `flush`; concurrent callers share one fsync. The append itself cannot flush, because that would block the event
   * loop.
   */
  get isFlushDueByMessageCount(): boolean {
    return this.#logEndOffset - this.recoveryPoint >= this.#config.flushMessages
  }

  /**
   * The broker may acknowledge the records below this offset. This offset stays behind the log end offset while
   * `flush.messages` requires a flush.
   */
  get acknowledgeableEndOffset(): number {
    return this.isFlushDueByMessageCount ? this.recoveryPoint : this.#logEndOffset
  }

  /** True if `flush.ms` requires a flush at `nowMs`. */
  isFlushDueByTime(nowMs: number): boolean {
    return (
      this.recoveryPoint < this.#logEndOffset && nowMs - this.#flusher.lastFlushMs >= this.#config.flushMs
    )
  }

  /** Syncs all records that were appended before the call. @throws KafkaError KAFKA_STORAGE_ERROR. */
  flush(): Promise<void> {
    return this.#flusher.flush()
  }

  /** Syncs the log, writes all index files and closes the log. @throws KafkaError KAFKA_STORAGE_ERROR. */
  async close(): Promise<void> {
    if (this.#isClosed) return
    try {
      if (this.recoveryPoint < this.#logEndOffset) await this.flush()
      this.closeWithoutSync()
    } finally {
      this.closeWithoutWriting()
    }
  }

  /** Writes all index files and closes the log without a sync. @throws KafkaError KAFKA_STORAGE_ERROR. */
  closeWithoutSync(): void {
    try {
      wrapDiskErrors(`Closing ${this.#name}`, () => {
        this.#segmentStore.persist()
        if (this.#segmentStore.sizeBytes > 0 || this.#producers.size > 0)
          this.#writeSnapshot(this.#logEndOffset)
      })
    } finally {
      this.closeWithoutWriting()
    }
  }

  /** Releases files, timers and memory without writing. Used when the log is deleted or a crash is simulated. */
  closeWithoutWriting(): void {
    if (this.#isClosed) return
    this.#isClosed = true
    this.compaction.interrupt()
    this.#segmentStore.close()
  }

  get #name(): string {
    return `${this.topic}-${this.partition}`
  }

  #requireOpen(): void {
    if (this.#isClosed) throw new KafkaError('KAFKA_STORAGE_ERROR', `The log of ${this.#name} is closed`)
  }

  #write(bytes: Buffer, headers: readonly BatchHeader[]): void {
    const firstHeader = headers[0]
    const lastHeader = headers.at(-1)
    assert(firstHeader !== undefined && lastHeader !== undefined, 'a write must contain at least one batch')
    assert(firstHeader.baseOffset >= this.#logEndOffset, 'offsets must increase', {
      baseOffset: firstHeader.baseOffset,
    })
    wrapDiskErrors(`Appending to ${this.#name}`, () => {
      if (this.#segmentStore.mustRoll(bytes, headers, this)) this.#roll(headers)
      this.#segmentStore.append(bytes, headers, this.#config)
    })
    this.#logEndOffset = lastHeader.lastOffset + 1
    for (const header of headers) {
      this.#updateProducerState(bytes, header)
      this.#epochs.assign(header.partitionLeaderEpoch, header.baseOffset)
    }
    assert(this.#highWatermark <= this.#logEndOffset, 'the high watermark is within the log')
  }

  /**
   * Updates the producer state after a batch was written. If the batch aborts a transaction, adds an entry to the
   * transaction index.
   */
  #updateProducerState(bytes: Buffer, header: BatchHeader): void {
    const marker = header.isControl ? decodeMarker(bytes, header) : null
    const endedTransaction = this.#producers.apply(header, marker)
    if (endedTransaction?.isAborted !== true) return
    const lastStableOffset = this.#producers.lastStableOffsetAfter(endedTransaction)
    try {
      this.#transactionIndex.add(this.#segmentStore.activeBaseOffset, {
        ...endedTransaction,
        lastStableOffset,
      })
    } catch (error) {
      if (!(error instanceof DiskError)) throw error
      // Without the transaction index entry, `read_committed` consumers would receive the aborted records. Removing the
      // marker keeps the transaction open until the coordinator or the follower retries.
      this.truncateTo(header.baseOffset)
      throw toStorageError(`Indexing an aborted transaction of ${this.#name}`, error)
    }
  }

  /**
   * Rolls the active segment and syncs the closed segment in the background. `headers` describes the batches that will
   * be appended next.
   */
  #roll(headers: readonly BatchHeader[]): void {
    const baseOffset = this.#segmentStore.roll(headers)
    // The indexes of the closed segment must be synced too, so keep the recovery point below the end of that segment.
    this.#flusher.lowerRecoveryPoint(baseOffset - 1)
    try {
      this.#writeSnapshot(baseOffset)
    } catch (error) {
      if (!(error instanceof DiskError)) throw error
      // Recovery creates a missing snapshot.
      this.#logger.warn('failed to write the producer snapshot', { log: this.#name, reason: error.message })
    }
    this.flush().catch((error: unknown) => {
      this.#logger.warn('failed to sync a closed segment', { log: this.#name, reason: describeError(error) })
    })
  }

  #writeSnapshot(offset: number): void {
    const path = this.#runtime.disk.join(this.directory, segmentFileName(offset, 'snapshot'))
    replaceWithoutSync(this.#runtime.disk, path, encodeProducerSnapshot(this.#producers.entries()))
  }

  #afterTruncation(): void {
    this.#logEndOffset = this.#segmentStore.nextOffset
    this.compaction.truncateTo(this.#logEndOffset)
    if (this.tiers.copiedEndOffset > this.#logEndOffset) this.tiers.confirm([])
    this.#flusher.lowerRecoveryPoint(this.#logEndOffset)
    this.#logStartOffset = Math.min(this.#logStartOffset, this.#logEndOffset)
    this.#highWatermark = Math.min(this.#highWatermark, this.#logEndOffset)
    this.#epochs.truncateFromEnd(this.#logEndOffset)
    this.#transactionIndex.truncate(this.#segmentStore.fromOffset(this.#logEndOffset), this.#logEndOffset)
    const { disk } = this.#runtime
    removeSnapshots(disk, this.directory, (offset) => offset > this.#logEndOffset)
    const options = { disk, directory: this.directory, producers: this.#producers, logger: this.#logger }
    restoreProducers(options, this.#segmentStore.all(), this.#logEndOffset)
    this.#producers.removeReplicatedTransactions(this.#highWatermark)
    this.#onTruncated()
  }
}
