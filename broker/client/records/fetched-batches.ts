/**
 * The record batches that one fetch returned for one partition. A batch is decoded when it is read. Control records and
 * records before the requested offset are skipped. With `readCommitted`, records of aborted transactions are also
 * skipped. Messages in the formats v0 and v1 are read as batches too.
 */
import { KIB } from '../../base/index.ts'
import {
  AbortedTransactionFilter,
  BATCH_HEADER_BYTES,
  type BatchHeader,
  BatchRecordReader,
  decompressInPool,
  isCrcValid,
  KafkaError,
  type LegacyEntry,
  openLegacyEntry,
  type RecordView,
  splitLogEntries,
} from '../../protocol/index.ts'
import type { FetchedPartition, Isolation } from '../client-types.ts'

/**
 * Receives a record and its batch. Return false to stop after this record. Return 'again' to stop without consuming the
 * record: the next `read` then starts with the same record. The record view is reused between calls. `isAborted` is
 * always false unless `markAbortedRecords` is set.
 */
export type RecordVisitor = (record: RecordView, batch: BatchHeader, isAborted: boolean) => boolean | 'again'

/** Checks the decompressed bytes of a batch. Returns false to skip the batch. */
export type BatchFilter = (bytes: Buffer, batch: BatchHeader) => boolean

/** A batch that cannot be decoded completely. */
export interface UnreadableBatch {
  /** Offset of the first record that cannot be read. */
  readonly offset: number
  readonly lastOffset: number
  /** True if the batch has readable records before `offset`. */
  readonly isPartlyReadable: boolean
}

/** Batches that follow each other in a response. A `RecordVisitor` later receives the same header objects. */
export interface LentBatches {
  readonly batches: readonly BatchHeader[]
  readonly bytes: Buffer
}

/** A loan ends with the batch that reaches one of these. */
export type LoanLimits = Pick<BatchHeader, 'recordCount' | 'sizeBytes'>

/** For a smaller batch, the way to another thread costs more than the decompression. */
const MIN_POOLED_BYTES = 16 * KIB
/** The memory that is set aside for a decompressed batch, relative to its size. A larger one waits until it is read. */
const MAX_POOLED_RATIO = 16

/** The batch that is being read. */
interface OpenBatch {
  readonly batch: BatchHeader
  readonly records: BatchRecordReader
  readonly isAborted: boolean
  /** The offset that follows the last decoded record. */
  decodedEndOffset: number
  /** True if the visitor returned `'again'`, so the next `read` must pass the same record to the visitor. */
  shouldRepeatRecord: boolean
}

/** Reads the records of one partition in a fetch response, in offset order. */
export class FetchedBatches {
  /** Compressed size of all batches. */
  readonly sizeBytes: number
  /** True while `decompressAhead` works. A read would do the same work again. */
  isDecompressing = false
  readonly #bytes: Buffer
  readonly #batches: readonly (BatchHeader | LegacyEntry)[]
  readonly #abortedTransactionFilter: AbortedTransactionFilter | null
  readonly #markAbortedRecords: boolean
  readonly #decompressed = new Map<BatchHeader, Buffer>()
  #nextBatchIndex = 0
  /** The batches from this index on have been offered to `lendLast`. */
  #lentIndex: number
  #openBatch: OpenBatch | null = null
  #nextOffset: number

  /** @throws KafkaError CORRUPT_MESSAGE if a batch header is invalid. */
  constructor(
    partition: FetchedPartition,
    options: {
      readonly offset: number
      readonly isolation: Isolation
      /** If true, `readCommitted` also returns aborted records, flagged with `isAborted`. */
      readonly markAbortedRecords?: boolean
    },
  ) {
    this.#bytes = partition.records
    this.#batches = splitLogEntries(partition.records)
    this.#lentIndex = this.#batches.length
    this.#abortedTransactionFilter =
      options.isolation === 'readCommitted'
        ? new AbortedTransactionFilter(partition.abortedTransactions)
        : null
    this.#markAbortedRecords = options.markAbortedRecords ?? false
    this.#nextOffset = options.offset
    const lastBatch = this.#batches.at(-1)
    this.sizeBytes = lastBatch === undefined ? 0 : lastBatch.position + lastBatch.sizeBytes
  }

  /** The number of whole batches. */
  get batchCount(): number {
    return this.#batches.length
  }

  /** The headers of the whole batches, without those in the formats v0 and v1. */
  get headers(): readonly BatchHeader[] {
    return this.#batches.filter((batch): batch is BatchHeader => !('isLegacy' in batch))
  }

  /** Offset of the next record to read. */
  get nextOffset(): number {
    return this.#nextOffset
  }

  /** The next offset to fetch: the offset that follows the last complete batch. */
  get endOffset(): number {
    const lastBatch = this.#batches.at(-1)
    return lastBatch === undefined ? this.#nextOffset : Math.max(this.#nextOffset, lastBatch.lastOffset + 1)
  }

  /** True if the response contained only an incomplete batch. */
  get isIncomplete(): boolean {
    return this.#batches.length === 0 && this.#bytes.length > 0
  }

  /** Also returns the records before the requested offset that are in its batch, from `minOffset` on. Call it before `read`. */
  startAtBatch(minOffset: number): void {
    const batch = this.#batches.find(({ lastOffset }) => lastOffset >= this.#nextOffset)
    if (batch === undefined || 'isLegacy' in batch) return
    this.#nextOffset = Math.min(this.#nextOffset, Math.max(minOffset, batch.baseOffset))
  }

  /**
   * Passes records below `endOffset` to `visit`. Returns true if reading stopped early: `visit` asked to stop, `filter`
   * rejected a batch (which is skipped), or `endOffset` was reached. Returns false when all batches have been read.
   * @throws KafkaError CORRUPT_MESSAGE for a batch that cannot be decoded. `nextOffset` is then the first unreadable
   * offset; `skipBatch` continues after the batch.
   */
  read(endOffset: number, visit: RecordVisitor, filter?: BatchFilter): boolean {
    while (this.#nextOffset < endOffset) {
      this.#openBatch ??= this.#openNextBatch()
      if (this.#openBatch === null) return false
      const openBatch = this.#openBatch
      const { batch, records, isAborted } = openBatch
      const isAtBatchStart =
        openBatch.decodedEndOffset === batch.baseOffset && batch.baseOffset >= this.#nextOffset
      if (filter !== undefined && isAtBatchStart && batch.lastOffset < endOffset) {
        if (!filter(records.view.bytes, batch)) {
          this.#finishBatch(batch)
          return true
        }
      }
      while (openBatch.shouldRepeatRecord || records.next()) {
        const { view } = records
        openBatch.shouldRepeatRecord = false
        if (view.offset < openBatch.decodedEndOffset || view.offset > batch.lastOffset) {
          throw new KafkaError('CORRUPT_MESSAGE', `a record has the invalid offset ${view.offset}`)
        }
        openBatch.decodedEndOffset = view.offset + 1
        if (view.offset < this.#nextOffset) continue
        if (view.offset >= endOffset) {
          this.#nextOffset = endOffset
          return true
        }
        this.#nextOffset = view.offset + 1
        const visitResult = visit(view, batch, isAborted)
        if (visitResult === 'again') {
          openBatch.shouldRepeatRecord = true
          openBatch.decodedEndOffset = view.offset
          this.#nextOffset = view.offset
          return true
        }
        if (visitResult) continue
        if (records.remainingCount === 0) this.#finishBatch(batch)
        return true
      }
      this.#finishBatch(batch)
    }
    return true
  }

  /**
   * Passes the unread records below `endOffset` to `visit` without consuming them, including aborted ones. Returns false if `visit`
   * does. It skips old formats and damaged batches, which `read` reports.
   */
  peek(endOffset: number, visit: (record: RecordView) => boolean): boolean {
    for (const batch of this.#batches) {
      if ('isLegacy' in batch || batch.isControl || batch.lastOffset < this.#nextOffset) continue
      if (batch.baseOffset >= endOffset) break
      if (!isCrcValid(this.#bytes, batch)) continue
      const decompressed =
        batch === this.#openBatch?.batch ? this.#openBatch.records.view.bytes : this.#decompressed.get(batch)
      try {
        const records = new BatchRecordReader(this.#bytes, batch, { decompressed })
        while (records.next() && records.view.offset < endOffset)
          if (records.view.offset >= this.#nextOffset && !visit(records.view)) return false
      } catch (error) {
        if (!(error instanceof KafkaError)) throw error
      }
    }
    return true
  }

  /** Decompresses large batches on other cores, into at most `maxBytes`. Never rejects; `read` reports a damaged batch. */
  async decompressAhead(maxBytes: number): Promise<void> {
    let freeBytes = maxBytes
    const tasks: Promise<unknown>[] = []
    for (const batch of this.#batches.slice(this.#nextBatchIndex)) {
      if ('isLegacy' in batch || batch.compression === 'none' || batch.sizeBytes < MIN_POOLED_BYTES) continue
      const limitBytes = batch.sizeBytes * MAX_POOLED_RATIO
      freeBytes -= limitBytes
      if (freeBytes < 0) break
      const payload = this.#bytes.subarray(
        batch.position + BATCH_HEADER_BYTES,
        batch.position + batch.sizeBytes,
      )
      tasks.push(
        decompressInPool(batch.compression, payload, limitBytes).then(
          (bytes) => bytes && this.#decompressed.set(batch, bytes),
        ),
      )
    }
    this.isDecompressing = tasks.length > 0
    await Promise.all(tasks)
    this.isDecompressing = false
  }

  /**
   * Returns the last batches below `endOffset` that are neither read nor lent, or null. Another thread can look at them before
   * `read` gets there, which returns their records as usual.
   */
  lendLast(endOffset: number, limits: LoanLimits): LentBatches | null {
    const batches: BatchHeader[] = []
    let [recordCount, sizeBytes] = [0, 0]
    while (recordCount < limits.recordCount && sizeBytes < limits.sizeBytes) {
      const batch = this.#lentIndex > this.#nextBatchIndex ? this.#batches[this.#lentIndex - 1] : undefined
      if (batch === undefined || 'isLegacy' in batch) break
      this.#lentIndex -= 1
      if (batches.length === 0 && batch.baseOffset >= endOffset) continue
      batches.push(batch)
      recordCount += batch.recordCount
      sizeBytes += batch.sizeBytes
    }
    const start = batches.at(-1)?.position
    return start === undefined ? null : { batches, bytes: this.#bytes.subarray(start, start + sizeBytes) }
  }

  /** Skips the batch that `read` could not decode. */
  skipBatch(): UnreadableBatch {
    const batch = this.#openBatch?.batch ?? this.#batches[this.#nextBatchIndex]
    if (batch === undefined) throw new KafkaError('INVALID_REQUEST', 'There is no batch to skip')
    const baseOffset = 'isLegacy' in batch ? this.#nextOffset : batch.baseOffset
    const offset = Math.min(this.#openBatch?.decodedEndOffset ?? baseOffset, batch.lastOffset)
    if (this.#openBatch === null) this.#nextBatchIndex += 1
    this.#finishBatch(batch)
    return { offset, lastOffset: batch.lastOffset, isPartlyReadable: offset > baseOffset }
  }

  /** Opens the next batch that does not have to be skipped. Returns null if there is none. */
  #openNextBatch(): OpenBatch | null {
    for (;;) {
      const batch = this.#batches[this.#nextBatchIndex]
      if (batch === undefined) return null
      if ('isLegacy' in batch) {
        const entry = batch.lastOffset >= this.#nextOffset ? openLegacyEntry(this.#bytes, batch) : null
        this.#nextBatchIndex += 1
        if (entry === null) continue
        return {
          ...entry,
          isAborted: false,
          decodedEndOffset: entry.batch.baseOffset,
          shouldRepeatRecord: false,
        }
      }
      if (!isCrcValid(this.#bytes, batch)) {
        throw new KafkaError('CORRUPT_MESSAGE', 'the checksum of the batch does not match')
      }
      const isAborted = this.#abortedTransactionFilter?.isAborted(this.#bytes, batch) ?? false
      if (
        (!isAborted || this.#markAbortedRecords) &&
        !batch.isControl &&
        batch.lastOffset >= this.#nextOffset
      ) {
        const records = new BatchRecordReader(this.#bytes, batch, {
          decompressed: this.#decompressed.get(batch),
        })
        this.#decompressed.delete(batch)
        this.#nextBatchIndex += 1
        return { batch, records, isAborted, decodedEndOffset: batch.baseOffset, shouldRepeatRecord: false }
      }
      this.#nextBatchIndex += 1
      this.#finishBatch(batch)
    }
  }

  /**
   * Advances to `lastOffset + 1`. This skips the offsets of any records that compaction removed from the end of the
   * batch.
   */
  #finishBatch(batch: Pick<BatchHeader, 'lastOffset'>): void {
    this.#openBatch = null
    this.#nextOffset = Math.max(this.#nextOffset, batch.lastOffset + 1)
  }
}
