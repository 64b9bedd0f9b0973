import { assert } from '../base/assert.ts'
import type { Disk } from '../base/disk.ts'
import { type Int64, maxInt64 } from '../base/int64.ts'
import type { LogConfig } from '../base/log-config.ts'
import { decodeMarker } from '../wire/control-record.ts'
import { KafkaError } from '../wire/kafka-error.ts'
import type { BatchHeader } from '../wire/record-batch.ts'
import { BatchReader, BatchRecords } from './batch-reader.ts'
import { createBatchWithoutRecords, rewriteBatch } from './batch-rewrite.ts'
import { CleanedSegment } from './cleaned-segment.ts'
import { CleanedTransactions } from './cleaned-transactions.ts'
import { type CompactionPlan, groupSegments } from './compaction-plan.ts'
import type { FileHandles } from './file-handles.ts'
import { OffsetMap } from './offset-map.ts'
import type { Segment } from './segment.ts'
import type { AbortedTransaction } from './transaction-index.ts'

/**
 * One compaction pass over one log. It has two phases. First, it collects the latest offset of each key in the
 * part of the log that is not compacted yet. Then it rewrites the closed segments and drops each record that is
 * superseded by a later record with the same key. Offsets do not change.
 *
 * The pass is a generator, so the caller can pause or stop it between two steps. The caller must await a
 * yielded promise before it continues. When the pass is stopped, it deletes the files that are not part of the
 * log yet. Between two steps, the log may change only by appends. Source: Kafka's Cleaner; KIP-534 for delete
 * horizons.
 */

/** The operations on the log that a compaction pass needs. */
export interface CompactionHost {
  readonly disk: Disk
  readonly handles: FileHandles
  readonly directory: string
  /** Aborted transactions with records in [from, to). */
  abortedTransactions(from: number, to: number): AbortedTransaction[]
  /** Whether one of the segments has a transaction index. */
  hasTransactionIndex(segments: readonly Segment[]): boolean
  /**
   * Returns true if this batch is the last batch of its producer. Returns false if the state of the producer
   * has expired.
   */
  isLastOfProducer(header: BatchHeader): boolean
  /**
   * Deletes the producer snapshots before `offset`. They might list a transaction as open whose marker this pass
   * removes; loading them would reopen that transaction.
   * @throws DiskError.
   */
  removeSnapshotsBefore(offset: number): void
  /**
   * Replaces the segments of `group` with the new files.
   * @throws DiskError.
   */
  swap(group: readonly Segment[], cleaned: CleanedSegment): void
}

/** Options of a compaction pass. */
export interface CompactionOptions {
  readonly config: LogConfig
  readonly nowMs: number
  /** Size of the offset map (key to latest offset), in bytes. */
  readonly offsetMapBytes: number
  readonly seed: Uint8Array
}

/** The result of a compaction pass. */
export interface CompactionResult {
  /** All records below this offset are compacted. */
  readonly endOffset: number
  /** Number of distinct keys in the part of the log that was not compacted before. */
  readonly keys: number
  readonly bytesRead: number
  readonly bytesBefore: number
  readonly bytesAfter: number
}

/** The number of bytes read and written since the last step, or a promise that the caller must await. */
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
  readonly #map: OffsetMap
  readonly #endOffset: number
  #bytesRead = 0
  #bytesBefore = 0
  #bytesAfter = 0
  /** Whether a transaction marker was removed from the current group. */
  #hasRemovedMarker = false

  constructor(host: CompactionHost, plan: CompactionPlan<Segment>, options: CompactionOptions) {
    const last = plan.segments.at(-1)
    assert(last !== undefined, 'a plan has a segment')
    this.#host = host
    this.#plan = plan
    this.#options = options
    this.#endOffset = last.nextOffset
    this.#map = new OffsetMap({
      memoryBytes: options.offsetMapBytes,
      keyCount: this.#endOffset - plan.dirtyFrom,
      seed: options.seed,
    })
  }

  *run(): Generator<CompactionStep, CompactionResult, void> {
    yield* this.#collectKeys()
    const endOffset = this.#map.latestOffset + 1
    if (endOffset <= this.#plan.dirtyFrom) {
      throw new KafkaError('CORRUPT_MESSAGE', 'One batch has more keys than compaction has memory for')
    }
    const segments = this.#plan.segments.filter(({ baseOffset }) => baseOffset < endOffset)
    const transactions = this.#transactions(segments[0]?.baseOffset ?? 0)
    for (const group of groupSegments(segments, this.#options.config))
      yield* this.#cleanGroup(group, transactions)
    return {
      endOffset,
      keys: this.#map.size,
      bytesRead: this.#bytesRead,
      bytesBefore: this.#bytesBefore,
      bytesAfter: this.#bytesAfter,
    }
  }

  #transactions(startOffset: number): CleanedTransactions {
    return new CleanedTransactions(this.#host.abortedTransactions(startOffset, this.#endOffset))
  }

  /** Adds the keys after the last compacted offset to the map until the map is full. */
  *#collectKeys(): Generator<CompactionStep, void, void> {
    const { dirtyFrom } = this.#plan
    const transactions = this.#transactions(dirtyFrom)
    for (const segment of this.#plan.segments) {
      if (segment.nextOffset <= dirtyFrom) continue
      const reader = new BatchReader(segment, segment.locate(dirtyFrom)?.position ?? segment.sizeBytes)
      for (let batch = reader.next(); batch !== null; batch = reader.next()) {
        if (!(yield* this.#collectBatchKeys(batch.bytes, batch.header, transactions))) {
          this.#bytesRead += reader.bytesRead
          return
        }
        this.#map.latestOffset = batch.header.lastOffset
        yield batch.header.sizeBytes
      }
      this.#map.latestOffset = segment.nextOffset - 1
      this.#bytesRead += reader.bytesRead
    }
  }

  /** Returns false when the map is full before all keys of the batch are added. */
  *#collectBatchKeys(
    bytes: Buffer,
    header: BatchHeader,
    transactions: CleanedTransactions,
  ): Generator<CompactionStep, boolean, void> {
    if (header.isControl) {
      transactions.onMarker(header, decodeMarker(bytes, header))
      return true
    }
    // Aborted records do not replace earlier records.
    if (transactions.onRecords(header)) return true
    const records = new BatchRecords(bytes, header)
    const { view } = records
    for (let count = 1; records.next(); count += 1) {
      if (view.keyStart >= 0 && view.offset >= this.#plan.dirtyFrom) {
        if (!this.#map.put(records.payload, { start: view.keyStart, end: view.keyEnd }, view.offset))
          return false
      }
      if (count % RECORDS_PER_STEP === 0) yield 0
    }
    return true
  }

  /** Writes one new segment and replaces the segments of the group with it. */
  *#cleanGroup(
    group: readonly Segment[],
    transactions: CleanedTransactions,
  ): Generator<CompactionStep, void, void> {
    const { disk, handles, directory } = this.#host
    const first = group[0]
    const last = group.at(-1)
    assert(first !== undefined && last !== undefined, 'a group contains a segment')
    let createdMs = 0
    let bytesBefore = 0
    for (const segment of group) {
      createdMs = Math.max(createdMs, segment.createdMs)
      bytesBefore += segment.sizeBytes
    }
    if (bytesBefore === 0) return
    const { indexIntervalBytes } = this.#options.config
    const { baseOffset } = first
    const options = { disk, handles, directory, baseOffset, createdMs, indexIntervalBytes }
    const target = new CleanedSegment(options)
    this.#hasRemovedMarker = false
    try {
      const isChanged = yield* this.#copyGroup(group, target, transactions)
      const abortedTransactions = transactions.takeRetained()
      if (isChanged || group.length > 1) {
        yield* target.finish(this.#host.hasTransactionIndex(group) ? abortedTransactions : null)
        if (this.#hasRemovedMarker) this.#host.removeSnapshotsBefore(last.nextOffset)
        this.#host.swap(group, target)
      }
      this.#bytesBefore += bytesBefore
      this.#bytesAfter += target.sizeBytes
    } finally {
      target.discard()
    }
  }

  /** Copies the retained records of all source segments. Returns true if records were removed. */
  *#copyGroup(
    group: readonly Segment[],
    target: CleanedSegment,
    transactions: CleanedTransactions,
  ): Generator<CompactionStep, boolean, void> {
    const lastWithBatches = group.findLast(({ sizeBytes }) => sizeBytes > 0)
    let isChanged = false
    for (const segment of group) {
      const reader = new BatchReader(segment)
      for (let batch = reader.next(); batch !== null; batch = reader.next()) {
        const { bytes, header } = batch
        const writtenBefore = target.sizeBytes
        const retained = yield* this.#clean(bytes, header, transactions)
        // The last batch of a segment must remain, even without records. Otherwise, followers and consumers
        // could not read up to the end of the segment.
        const isNeeded =
          (segment === lastWithBatches && reader.isAtEnd) || this.#host.isLastOfProducer(header)
        const isWhole = retained === 'whole' || (retained === null && isNeeded && header.recordCount === 0)
        if (isWhole) target.add(bytes.subarray(header.position, header.position + header.sizeBytes))
        else if (retained instanceof Buffer) target.add(retained)
        else if (isNeeded) target.add(createBatchWithoutRecords(bytes, header))
        if (!isWhole) isChanged = true
        yield header.sizeBytes + target.sizeBytes - writtenBefore
      }
      this.#bytesRead += reader.bytesRead
    }
    return isChanged
  }

  /** Returns 'whole' to keep the batch unchanged, a rewritten batch, or null if no record remains. */
  *#clean(
    bytes: Buffer,
    header: BatchHeader,
    transactions: CleanedTransactions,
  ): Generator<CompactionStep, Buffer | 'whole' | null, void> {
    const { nowMs, config } = this.#options
    const isPastHorizon = header.hasDeleteHorizon && header.baseTimestampMs <= nowMs
    const latestHorizonMs = Math.min(nowMs + config.deleteRetentionMs, Number.MAX_SAFE_INTEGER)
    const deleteHorizonMs = header.hasDeleteHorizon ? null : latestHorizonMs
    if (header.isControl) {
      const endsEmptyTransaction = transactions.onMarker(header, decodeMarker(bytes, header))
      if (header.recordCount === 0) return null
      if (endsEmptyTransaction && isPastHorizon) {
        this.#hasRemovedMarker = true
        return null
      }
      if (!endsEmptyTransaction || deleteHorizonMs === null) return 'whole'
      return setDeleteHorizon(bytes, header, deleteHorizonMs)
    }
    if (transactions.onRecords(header)) return null
    return yield* this.#filter(bytes, header, { isPastHorizon, deleteHorizonMs })
  }

  *#filter(
    bytes: Buffer,
    header: BatchHeader,
    tombstoneRule: { readonly isPastHorizon: boolean; readonly deleteHorizonMs: number | null },
  ): Generator<CompactionStep, Buffer | 'whole' | null, void> {
    const records = new BatchRecords(bytes, header)
    const { view, payload } = records
    const ranges: number[] = []
    let maxTimestampMs: Int64 = -1
    let hasTombstone = false
    for (let count = 1; records.next(); count += 1) {
      if (this.#isKept(records, tombstoneRule.isPastHorizon)) {
        ranges.push(records.start, view.end)
        maxTimestampMs = maxInt64(maxTimestampMs, view.timestampMs)
        if (view.valueStart < 0 && view.offset <= this.#map.latestOffset) hasTombstone = true
      }
      if (count % RECORDS_PER_STEP === 0) yield 0
    }
    if (ranges.length === 0) return null
    const deleteHorizonMs = hasTombstone ? tombstoneRule.deleteHorizonMs : null
    if (deleteHorizonMs === null && ranges.length === header.recordCount * 2) return 'whole'
    return rewriteBatch(bytes, header, { payload, ranges, maxTimestampMs, deleteHorizonMs })
  }

  #isKept({ payload, view }: BatchRecords, isPastHorizon: boolean): boolean {
    if (view.offset > this.#map.latestOffset) return true
    // Records without a key were written before the topic was configured for compaction. Compaction removes them, as
    // Kafka does.
    if (view.keyStart < 0) return false
    if (view.valueStart < 0 && isPastHorizon) return false
    return view.offset >= this.#map.get(payload, view.keyStart, view.keyEnd)
  }
}

/** Returns a control batch with its delete horizon. */
function setDeleteHorizon(bytes: Buffer, header: BatchHeader, deleteHorizonMs: number): Buffer {
  const { payload, view, start } = readSingleRecord(bytes, header)
  const records = { payload, ranges: [start, view.end], maxTimestampMs: view.timestampMs, deleteHorizonMs }
  return rewriteBatch(bytes, header, records)
}

function readSingleRecord(bytes: Buffer, header: BatchHeader): BatchRecords {
  const records = new BatchRecords(bytes, header)
  if (!records.next() || header.recordCount !== 1) {
    throw new KafkaError('CORRUPT_MESSAGE', 'A control batch does not contain exactly one record')
  }
  return records
}
