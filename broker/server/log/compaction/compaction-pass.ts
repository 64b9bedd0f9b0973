import { assert } from '../../../base/index.ts'
import type { Disk } from '../../../base/runtime/index.ts'
import { type BatchHeader, decodeMarker, type Int64, KafkaError, maxInt64 } from '../../../protocol/index.ts'
import type { LogConfig } from '../../config/log-config.ts'
import type { FileHandles } from '../file-handles.ts'
import type { RestoredRecords } from '../restored-records.ts'
import { BatchReader, BatchRecordReader } from '../segments/batch-reader.ts'
import type { Segment } from '../segments/segment.ts'
import type { AbortedTransaction } from '../segments/transaction-index.ts'
import { createBatchWithoutRecords, rewriteBatch } from './batch-rewrite.ts'
import { CleanedSegment } from './cleaned-segment.ts'
import { CleanerTransactionTracker } from './cleaner-transaction-tracker.ts'
import { type CompactionPlan, groupSegments } from './compaction-plan.ts'
import { OffsetMap } from './offset-map.ts'

/**
 * One compaction pass over one log. It has two phases. First, it collects the latest offset of each key in the
 * part of the log that is not compacted yet. Then it rewrites the closed segments and drops each record that is
 * superseded by a later record with the same key. Offsets do not change.
 *
 * The pass is a generator, so the caller can pause or stop it between two steps. The caller must await a
 * yielded promise before it continues. When the pass is stopped, it deletes its temporary files. While the pass is
 * paused, the caller may append records, but must not change the log in any other way. Source: Kafka's Cleaner; KIP-534
 * for delete horizons.
 */

/** The operations on the log that a compaction pass needs. */
export interface CompactionHost {
  readonly disk: Disk
  readonly handles: FileHandles
  readonly directory: string
  /** Returns the aborted transactions that have records in the offset range [from, to). */
  abortedTransactions(from: number, to: number): AbortedTransaction[]
  /** Returns true if any of the segments has a transaction index. */
  hasTransactionIndex(segments: readonly Segment[]): boolean
  /**
   * Returns true if this is the last batch of its producer, and the producer's state has not expired.
   */
  isLastBatchOfProducer(header: BatchHeader): boolean
  /**
   * Deletes the producer snapshots before `offset`. Such a snapshot can list a transaction as open. If this pass
   * removes the marker of that transaction, loading the snapshot would leave the transaction open.
   * @throws DiskError.
   */
  removeSnapshotsBefore(offset: number): void
  /**
   * Replaces the segments of `segmentGroup` with the cleaned segment.
   * @throws DiskError.
   */
  swap(segmentGroup: readonly Segment[], cleanedSegment: CleanedSegment): void
}

/** Options of a compaction pass. */
export interface CompactionOptions {
  readonly config: LogConfig
  readonly restored: RestoredRecords | undefined
  readonly nowMs: number
  /** Size of the offset map (key to latest offset), in bytes. */
  readonly offsetMapBytes: number
  readonly seed: Uint8Array
}

/** The result of a compaction pass. */
export interface CompactionResult {
  /** All records below this offset are compacted. */
  readonly endOffset: number
  /** Number of distinct keys that the pass collected from the dirty (not yet compacted) part of the log. */
  readonly keyCount: number
  readonly bytesBefore: number
  readonly bytesAfter: number
}

/**
 * The value that a pass yields: the number of bytes read and written since the last step, or a promise that the caller
 * must await.
 */
export type CompactionStep = Promise<void> | number

/** Maximum number of records that the pass processes in one step. A batch can contain a million records. */
const RECORDS_PER_STEP = 128

/**
 * @throws KafkaError CORRUPT_MESSAGE when the log is corrupt or a batch has more keys than fit in memory;
 * DiskError.
 */
export function* compactLog(
  host: CompactionHost,
  plan: CompactionPlan<Segment>,
  options: CompactionOptions,
): Generator<CompactionStep, CompactionResult, void> {
  const pass = new CompactionPass(host, plan, options)
  return yield* pass.run()
}

class CompactionPass {
  readonly #host: CompactionHost
  readonly #plan: CompactionPlan<Segment>
  readonly #options: CompactionOptions
  readonly #offsetMap: OffsetMap
  readonly #endOffset: number
  #bytesBefore = 0
  #bytesAfter = 0
  /** True if a transaction marker was removed from the current group of segments. */
  #hasRemovedMarker = false
  #leaderEpoch = 0

  constructor(host: CompactionHost, plan: CompactionPlan<Segment>, options: CompactionOptions) {
    const lastSegment = plan.segments.at(-1)
    assert(lastSegment !== undefined, 'a plan must contain at least one segment')
    this.#host = host
    this.#plan = plan
    this.#options = options
    this.#endOffset = lastSegment.nextOffset
    this.#offsetMap = new OffsetMap({
      memoryBytes: options.offsetMapBytes,
      keyCount: this.#endOffset - plan.firstDirtyOffset,
      seed: options.seed,
    })
  }

  *run(): Generator<CompactionStep, CompactionResult, void> {
    yield* this.#collectKeys()
    const endOffset = this.#offsetMap.latestOffset + 1
    if (endOffset <= this.#plan.firstDirtyOffset) {
      throw new KafkaError('CORRUPT_MESSAGE', 'One batch has more keys than fit in the offset map')
    }
    const segments = this.#plan.segments.filter(({ baseOffset }) => baseOffset < endOffset)
    const transactions = this.#trackTransactionsFrom(segments[0]?.baseOffset ?? 0)
    for (const segmentGroup of groupSegments(segments, this.#options.config))
      yield* this.#cleanSegmentGroup(segmentGroup, transactions)
    return {
      endOffset,
      keyCount: this.#offsetMap.size,
      bytesBefore: this.#bytesBefore,
      bytesAfter: this.#bytesAfter,
    }
  }

  #trackTransactionsFrom(startOffset: number): CleanerTransactionTracker {
    return new CleanerTransactionTracker(this.#host.abortedTransactions(startOffset, this.#endOffset))
  }

  /** Adds the keys of the dirty (not yet compacted) part of the log to the offset map, until the map is full. */
  *#collectKeys(): Generator<CompactionStep, void, void> {
    const { firstDirtyOffset } = this.#plan
    const transactions = this.#trackTransactionsFrom(firstDirtyOffset)
    for (const segment of this.#plan.segments) {
      if (segment.nextOffset <= firstDirtyOffset) continue
      const reader = new BatchReader(
        segment,
        segment.locateOffset(firstDirtyOffset)?.position ?? segment.sizeBytes,
      )
      for (let batch = reader.next(); batch !== null; batch = reader.next()) {
        if (!(yield* this.#collectBatchKeys(batch.bytes, batch.header, transactions))) return
        this.#offsetMap.latestOffset = batch.header.lastOffset
        yield batch.header.sizeBytes
      }
      this.#offsetMap.latestOffset = segment.nextOffset - 1
    }
  }

  /** Adds the keys of one batch to the offset map. Returns false if the map becomes full before all keys are added. */
  *#collectBatchKeys(
    bytes: Buffer,
    header: BatchHeader,
    transactions: CleanerTransactionTracker,
  ): Generator<CompactionStep, boolean, void> {
    if (header.isControl) {
      transactions.trackMarkerAndCheckRemovable(header, decodeMarker(bytes, header))
      return true
    }
    // Aborted records do not replace earlier records.
    if (transactions.trackBatchAndCheckAborted(header)) return true
    const recordReader = new BatchRecordReader(bytes, header)
    const { view } = recordReader
    for (let recordCount = 1; recordReader.next(); recordCount += 1) {
      if (view.keyStart >= 0 && view.offset >= this.#plan.firstDirtyOffset) {
        if (
          !this.#offsetMap.put(recordReader.payload, { start: view.keyStart, end: view.keyEnd }, view.offset)
        )
          return false
      }
      if (recordCount % RECORDS_PER_STEP === 0) yield 0
    }
    return true
  }

  /** Compacts a group of adjacent segments into one new segment, which replaces them. */
  *#cleanSegmentGroup(
    segmentGroup: readonly Segment[],
    transactions: CleanerTransactionTracker,
  ): Generator<CompactionStep, void, void> {
    const { disk, handles, directory } = this.#host
    const firstSegment = segmentGroup[0]
    const lastSegment = segmentGroup.at(-1)
    assert(
      firstSegment !== undefined && lastSegment !== undefined,
      'a segment group must contain at least one segment',
    )
    let createdMs = 0
    let bytesBefore = 0
    for (const segment of segmentGroup) {
      createdMs = Math.max(createdMs, segment.createdMs)
      bytesBefore += segment.sizeBytes
    }
    if (bytesBefore === 0) return
    const { indexIntervalBytes } = this.#options.config
    const { baseOffset } = firstSegment
    const options = { disk, handles, directory, baseOffset, createdMs, indexIntervalBytes }
    const cleanedSegment = new CleanedSegment(options)
    this.#hasRemovedMarker = false
    try {
      const isChanged = yield* this.#copyRetainedRecords(segmentGroup, cleanedSegment, transactions)
      const abortedTransactions = transactions.takeRetainedTransactions()
      if (isChanged || segmentGroup.length > 1) {
        yield* cleanedSegment.finish(
          this.#host.hasTransactionIndex(segmentGroup) ? abortedTransactions : null,
        )
        if (this.#hasRemovedMarker) this.#host.removeSnapshotsBefore(lastSegment.nextOffset)
        this.#host.swap(segmentGroup, cleanedSegment)
      }
      this.#bytesBefore += bytesBefore
      this.#bytesAfter += cleanedSegment.sizeBytes
    } finally {
      cleanedSegment.discard()
    }
  }

  /** Copies the retained records of all source segments. Returns true if any batch was changed or removed. */
  *#copyRetainedRecords(
    segmentGroup: readonly Segment[],
    cleanedSegment: CleanedSegment,
    transactions: CleanerTransactionTracker,
  ): Generator<CompactionStep, boolean, void> {
    const lastNonEmptySegment = segmentGroup.findLast(({ sizeBytes }) => sizeBytes > 0)
    let isChanged = false
    for (const segment of segmentGroup) {
      const reader = new BatchReader(segment)
      for (let batch = reader.next(); batch !== null; batch = reader.next()) {
        const { bytes, header } = batch
        const sizeBytesBefore = cleanedSegment.sizeBytes
        const cleanedBatch = yield* this.#cleanBatch(bytes, header, transactions)
        // Three kinds of batches must remain, even without records. The last batch of the new segment lets followers and
        // consumers reach the end of the segment. The last batch of a producer holds the producer's last sequence
        // number. The first batch of a leader epoch tells a follower where the previous epoch ends.
        const mustRetainHeader =
          (segment === lastNonEmptySegment && reader.isAtEnd) ||
          header.partitionLeaderEpoch > this.#leaderEpoch ||
          this.#host.isLastBatchOfProducer(header)
        this.#leaderEpoch = Math.max(this.#leaderEpoch, header.partitionLeaderEpoch)
        const isUnchanged =
          cleanedBatch === 'whole' || (cleanedBatch === null && mustRetainHeader && header.recordCount === 0)
        if (isUnchanged)
          cleanedSegment.add(bytes.subarray(header.position, header.position + header.sizeBytes))
        else if (cleanedBatch instanceof Buffer) cleanedSegment.add(cleanedBatch)
        else if (mustRetainHeader) cleanedSegment.add(createBatchWithoutRecords(bytes, header))
        if (!isUnchanged) isChanged = true
        yield header.sizeBytes + cleanedSegment.sizeBytes - sizeBytesBefore
      }
    }
    return isChanged
  }

  /**
   * Cleans one batch. Returns the rewritten batch, `'whole'` if the batch stays unchanged, or null if no record
   * remains.
   */
  *#cleanBatch(
    bytes: Buffer,
    header: BatchHeader,
    transactions: CleanerTransactionTracker,
  ): Generator<CompactionStep, Buffer | 'whole' | null, void> {
    const { nowMs, config, restored } = this.#options
    // A restored tombstone stays for a whole `delete.retention.ms`, whatever horizon it was saved with.
    const isHeld =
      restored !== undefined &&
      header.baseOffset < restored.endOffset &&
      nowMs - restored.restoredAtMs < config.deleteRetentionMs
    const isPastDeleteHorizon = header.hasDeleteHorizon && header.baseTimestampMs <= nowMs && !isHeld
    const newDeleteHorizonMs = Math.min(nowMs + config.deleteRetentionMs, Number.MAX_SAFE_INTEGER)
    const deleteHorizonMs = header.hasDeleteHorizon ? null : newDeleteHorizonMs
    if (header.isControl) {
      const endsEmptyTransaction = transactions.trackMarkerAndCheckRemovable(
        header,
        decodeMarker(bytes, header),
      )
      if (header.recordCount === 0) return null
      if (endsEmptyTransaction && isPastDeleteHorizon) {
        this.#hasRemovedMarker = true
        return null
      }
      if (!endsEmptyTransaction || deleteHorizonMs === null) return 'whole'
      return withDeleteHorizon(bytes, header, deleteHorizonMs)
    }
    if (transactions.trackBatchAndCheckAborted(header)) return null
    return yield* this.#filterRecords(bytes, header, { isPastDeleteHorizon, deleteHorizonMs })
  }

  *#filterRecords(
    bytes: Buffer,
    header: BatchHeader,
    tombstoneRule: { readonly isPastDeleteHorizon: boolean; readonly deleteHorizonMs: number | null },
  ): Generator<CompactionStep, Buffer | 'whole' | null, void> {
    const recordReader = new BatchRecordReader(bytes, header)
    const { view, payload } = recordReader
    const ranges: number[] = []
    let maxTimestampMs: Int64 = -1
    let hasTombstone = false
    for (let recordCount = 1; recordReader.next(); recordCount += 1) {
      if (this.#shouldRetainRecord(recordReader, tombstoneRule.isPastDeleteHorizon)) {
        ranges.push(recordReader.recordStart, view.end)
        maxTimestampMs = maxInt64(maxTimestampMs, view.timestampMs)
        if (view.valueStart < 0 && view.offset <= this.#offsetMap.latestOffset) hasTombstone = true
      }
      if (recordCount % RECORDS_PER_STEP === 0) yield 0
    }
    if (ranges.length === 0) return null
    const deleteHorizonMs = hasTombstone ? tombstoneRule.deleteHorizonMs : null
    if (deleteHorizonMs === null && ranges.length === header.recordCount * 2) return 'whole'
    return rewriteBatch(bytes, header, { payload, ranges, maxTimestampMs, deleteHorizonMs })
  }

  #shouldRetainRecord({ payload, view }: BatchRecordReader, isPastDeleteHorizon: boolean): boolean {
    if (view.offset > this.#offsetMap.latestOffset) return true
    // Records without a key were written before the topic was configured for compaction. Compaction removes them, as
    // Kafka does.
    if (view.keyStart < 0) return false
    if (view.valueStart < 0 && isPastDeleteHorizon) return false
    return view.offset >= this.#offsetMap.get(payload, view.keyStart, view.keyEnd)
  }
}

/** Returns a copy of a control batch in which the delete horizon is set. */
function withDeleteHorizon(bytes: Buffer, header: BatchHeader, deleteHorizonMs: number): Buffer {
  const { payload, view, recordStart } = readSingleRecord(bytes, header)
  const retainedRecords = {
    payload,
    ranges: [recordStart, view.end],
    maxTimestampMs: view.timestampMs,
    deleteHorizonMs,
  }
  return rewriteBatch(bytes, header, retainedRecords)
}

function readSingleRecord(bytes: Buffer, header: BatchHeader): BatchRecordReader {
  const recordReader = new BatchRecordReader(bytes, header)
  if (!recordReader.next() || header.recordCount !== 1) {
    throw new KafkaError('CORRUPT_MESSAGE', 'A control batch does not contain exactly one record')
  }
  return recordReader
}
