/**
 * Reads the records of one topic of a scan and creates their rows. A `ScanRun` has one cursor for each partition. It decodes records
 * for a few milliseconds at a time, so that other work in the thread can run.
 */

import { assert, type Clock } from '#broker/base'
import { type FetchedBatches, PartitionReader, type RecordReader, type RecordVisitor } from '#broker/client'
import { showsMask } from '#broker/data'
import type { Masker } from '#broker/data/masking'
import {
  type BatchHeader,
  type Int64,
  KafkaError,
  type RecordView,
  type SchemaIdOrGuid,
} from '#broker/protocol'
import type { RecordPreview, ScanRange } from '#contract/kafka/messages'
import { AUTOMATIC_FORMATS } from '#contract/payload-formats'
import {
  forOneRead,
  isDecoder,
  LatestSchemas,
  readsValueFields,
  type SchemaLoader,
  SchemaPreloader,
  waitForSchemas,
} from '../../decode/index.ts'
import { createCopyMasker } from '../../mask/index.ts'
import { DecodedRecord } from '../decoded-record.ts'
import { MaskedView } from '../filters/masked-view.ts'
import { RecordMatcher } from '../filters/record-matcher.ts'
import type { SampleTools } from '../likely/id-samples.ts'
import { PrefilterPool } from '../prefilter/prefilter-pool.ts'
import { isExportRow } from '../rows/export-row.ts'
import { createMatchLocator, type MatchLocator } from '../rows/locate-match.ts'
import { compileMaskDoubts } from '../rows/mask-doubts.ts'
import { maskRow } from '../rows/mask-records.ts'
import { toRecordRow } from '../rows/record-rows.ts'
import { type ScanPlan, type TopicInput } from '../scan-ranges.ts'
import { compileTimeRange } from '../time-range.ts'
import { PageSizer } from './page-sizer.ts'
import { PartitionCursor } from './scan-cursor.ts'
import type { ScanRunOptions } from './scan-run-options.ts'
import {
  cursorOptionsFor,
  isNewestFirst,
  isPage,
  MAX_BUFFERED_ROWS,
  MAX_BULK_PARTITIONS,
} from './scan-shape.ts'
import { TopicCursors } from './topic-cursors.ts'

/** Maximum decoding time before the scan yields to the event loop. */
export const DECODE_TIME_SLICE_MS = 16
/** The decoding loop checks its deadline after this many records or bytes. */
const CLOCK_CHECK_RECORDS = 64
const CLOCK_CHECK_BYTES = 256 * 1024
/** The defaults in the columns can be this old, so that not every page waits for the registry. */
const COLUMN_SCHEMA_AGE_MS = 30_000

/** What the runs of one scan have in common. The counts are those of all its topics. */
interface SharedRead {
  readonly reader: RecordReader
  /** Aborted when the scan closes. */
  readonly signal: AbortSignal
  readonly partitionCount: number
  /** The partitions with offsets to read. */
  readonly filledCount: number
  /** Called with the plan of partitions whose broker has come back. */
  readonly onPlanned: (plan: ScanPlan) => void
}

export class ScanRun {
  largestBatchBytes = 0
  scannedBytes = 0
  /** Why the first undecodable record could not be decoded. */
  undecodedReason = ''
  /** True if a record did not match, but could have without masking. */
  hasMissedMaskedRecord = false
  /** True if a record matched after a condition had read a masked value. */
  hasFoundMaskedRecord = false
  readonly partitions: TopicCursors
  /** Why the scan is waiting for the registry, or null. */
  registryWait: string | null = null
  /** Null unless a condition reads a field of the values. */
  readonly latestSchemas: LatestSchemas | null
  /** The records that were read before their turn, and their rows that the scan has not taken yet. */
  readonly aheadCounts = { scanned: 0, matched: 0, undecoded: 0 }
  readonly aheadRows: RecordPreview[] = []
  /** False if a condition or a decoder must see the records in their order. */
  readonly canReadAhead: boolean

  readonly #input: TopicInput
  readonly #isBackward: boolean
  readonly #clock: Clock
  readonly #matcher: RecordMatcher
  readonly #maskCopies = createCopyMasker()
  readonly #isInTimeRange: ReturnType<typeof compileTimeRange>
  readonly #schemas: SchemaLoader | null
  readonly #preloader: SchemaPreloader | null
  readonly #decodedRecord: DecodedRecord
  readonly #onChange: () => void
  readonly #toRow: typeof toRecordRow
  readonly #masker: Masker | null
  readonly #filterMasker: Masker | null
  #maskDoubts: ReturnType<typeof compileMaskDoubts> | undefined
  readonly #locateMatch: MatchLocator | null
  /** Null unless the scan reads a page from a remote cluster. */
  readonly sizer: PageSizer | null
  /** Null if other threads cannot test the records of this scan. */
  readonly #prefilters: PrefilterPool | null
  /** The records that this thread has decoded and tested in vain. */
  #missCount = 0
  #roundRobinIndex = 0
  /** A time limit starts a thread, so it is left out until a record needs a condition that can hang. */
  #needsTimeLimit = false
  /** Of the latest load. */
  #whenSchemaLoaded: Promise<void> | undefined

  constructor(options: ScanRunOptions, plan: ScanPlan, shared: SharedRead) {
    const { input, clock } = options
    const { signal, partitionCount, filledCount } = shared
    const isLive = input.from.type === 'live'
    this.#input = input
    this.#isBackward = isNewestFirst(input)
    this.#clock = clock
    this.#matcher = new RecordMatcher(input)
    this.#isInTimeRange = compileTimeRange(input)
    const schemas = options.schemas?.forTopic(input.topic) ?? null
    const loader =
      schemas &&
      forOneRead(
        input.waitsForRegistry
          ? waitForSchemas(schemas, { signal, onWait: (reason) => (this.registryWait = reason) })
          : schemas,
      )
    this.latestSchemas = loader && readsValueFields(input) ? new LatestSchemas(loader, input.topic) : null
    this.#schemas =
      this.latestSchemas ??
      (loader && input.readsWideValues
        ? new LatestSchemas(loader, input.topic, COLUMN_SCHEMA_AGE_MS)
        : loader)
    const formats = { ...(input.formats ?? AUTOMATIC_FORMATS), topic: input.topic }
    this.#decodedRecord = new DecodedRecord(formats, this.#schemas)
    const maxRecords = this.#isBackward || isLive || this.#matcher.isFiltering ? undefined : input.limit
    this.#preloader =
      this.#schemas && new SchemaPreloader({ formats, schemas: this.#schemas, signal, maxRecords })
    this.#onChange = options.onChange
    this.#masker = options.masker ?? null
    const isAssistantSearch = options.isAssistant === true && this.#matcher.isFiltering
    // A short text would also occur in the tags of placeholders by chance.
    const namesPlaceholder = showsMask(JSON.stringify(input.filters))
    this.#filterMasker = !isAssistantSearch
      ? null
      : namesPlaceholder
        ? this.#masker
        : (options.untaggedMasker ?? this.#masker)
    this.#toRow = options.toRow ?? toRecordRow
    this.#locateMatch = input.readsWideValues ? createMatchLocator(input.filters, this.#masker) : null
    const { spareThreads } = options
    this.canReadAhead = !(this.#matcher.keepsState || isDecoder(formats.key) || isDecoder(formats.value))
    // An assistant is told whether masking has changed a record that was missed.
    const needsAllRecords = !this.canReadAhead || this.#filterMasker !== null
    this.#prefilters =
      spareThreads === undefined || isLive || needsAllRecords
        ? null
        : new PrefilterPool({
            job: {
              filters: input.filters,
              predicate: input.predicate,
              formats,
              hasRegistry: schemas !== null,
            },
            spareThreads,
            schemas: this.#decodedRecord.decoder.usedSchemas,
            clock,
            listCursors: () => this.cursors,
          })
    // A bulk read is a long, unfiltered read of whole records, oldest first.
    const isBulk =
      options.toRow !== undefined &&
      !(isLive || this.#isBackward || this.#matcher.isFiltering) &&
      input.limit >= MAX_BUFFERED_ROWS &&
      partitionCount <= MAX_BULK_PARTITIONS
    const isRemotePage = options.isRemote === true && isPage(input)
    this.sizer = isRemotePage
      ? new PageSizer({
          rowsPerPartition: Math.ceil(input.limit / Math.max(1, filledCount)),
          isBackward: this.#isBackward,
          endsAtLatest: input.to.type === 'latest' && input.ranges === undefined,
        })
      : null
    const cursorOptions = {
      ...cursorOptionsFor(
        input,
        { topic: plan.ranges.length + plan.unreadable.length, all: partitionCount },
        isBulk,
      ),
      fetchesWhenEmpty: isRemotePage,
      takesWholeBatches: this.#matcher.isFiltering,
    }
    this.partitions = new TopicCursors({ ...options, ...shared, cursorOptions }, plan)
  }

  get sampleTools(): SampleTools {
    return { record: this.#decodedRecord, schemas: this.#schemas, masker: this.#filterMasker }
  }

  /** The cursors, in partition order. */
  get cursors(): readonly PartitionCursor[] {
    return this.partitions.list
  }

  get unreadableTime(): RecordMatcher['unreadableTime'] {
    return this.#matcher.unreadableTime
  }

  /** Decodes records, and prepares the next fetches. Returns true if fetched records remain to be decoded. */
  decodeUntil(deadlineMs: number): boolean {
    const { cursors } = this
    this.partitions.throwIfFailed()
    this.#prefilters?.sendRequests()
    this.#roundRobinIndex += 1
    let hasUndecodedRecords = false
    for (let index = 0; index < cursors.length; index += 1) {
      const cursor = cursors[(this.#roundRobinIndex + index) % cursors.length]
      if (cursor === undefined) continue
      if (!this.partitions.hasPartition(cursor.partition)) {
        cursor.reader.isPaused = true
        continue
      }
      cursor.prepareNextFetch()
      if (!cursor.needsMoreRows || !cursor.reader.hasBufferedBatches) continue
      if (this.#clock.monotonicMs() < deadlineMs) this.#decode(cursor, deadlineMs)
      cursor.closeWindowIfRead()
      cursor.prepareNextFetch()
      hasUndecodedRecords ||= cursor.needsMoreRows && cursor.reader.hasBufferedBatches
    }
    return hasUndecodedRecords
  }

  /**
   * Searches fetched batches before their turn, up to a record whose schema must be loaded, and then waits for that.
   * @throws KafkaError for a damaged batch, which the cursor of the partition reports later.
   */
  async searchAhead(owner: PartitionCursor, range: ScanRange, batches: FetchedBatches): Promise<void> {
    const { partition, from, to } = range
    const reader = new PartitionReader(
      { topic: this.#input.topic, partition },
      { offset: from, endOffset: to },
    )
    reader.topicId = this.partitions.topicId
    reader.addFetchedBatches(batches)
    const bufferLimit = { rows: Number.POSITIVE_INFINITY, bytes: Number.POSITIVE_INFINITY } // one fetch limits it
    const cursor = new PartitionCursor(range, reader, { direction: 'forward', bufferLimit, windowSize: 0 })
    try {
      while (cursor.needsMoreRows && reader.hasBufferedBatches) {
        const deadlineMs = this.#clock.monotonicMs() + DECODE_TIME_SLICE_MS
        this.#readSlice(cursor, deadlineMs)
      }
    } finally {
      owner.readAhead.add({ from, to: reader.offset })
      this.aheadCounts.scanned += cursor.scannedRecords
      this.aheadCounts.matched += cursor.matchedRecords
      this.aheadCounts.undecoded += cursor.undecodedRecords
      for (let head = cursor.rows.takeFirst(); head; head = cursor.rows.takeFirst())
        this.aheadRows.push(head.row)
    }
    if (cursor.isWaitingForSchema) await this.#whenSchemaLoaded
    else assert(reader.isAtEnd, 'the batches cover the range')
  }

  async close(): Promise<void> {
    await this.#prefilters?.stop()
  }

  #decode(cursor: PartitionCursor, deadlineMs: number): void {
    const [startMs, scannedCount, missCount] = [
      this.#clock.monotonicMs(),
      cursor.scannedRecords,
      this.#missCount,
    ]
    try {
      this.#readSlice(cursor, deadlineMs)
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      const skippedBatch = cursor.reader.skipBatch()
      if (skippedBatch === null) throw error
      const consequence = skippedBatch.isPartlyReadable ? 'the rest of it was skipped' : 'it was skipped'
      cursor.addSkippedBatch(skippedBatch, `the batch cannot be decoded (${error.message}); ${consequence}`)
    }
    this.#prefilters?.noteSlice({
      busyMs: this.#clock.monotonicMs() - startMs,
      scannedCount: cursor.scannedRecords - scannedCount,
      missCount: this.#missCount - missCount,
    })
  }

  #readSlice(cursor: PartitionCursor, deadlineMs: number): void {
    const canRead = () =>
      cursor.needsMoreRows && cursor.reader.hasBufferedBatches && this.#clock.monotonicMs() < deadlineMs
    while (!this.#needsTimeLimit && canRead()) this.#readRecords(cursor, deadlineMs)
    if (!canRead()) return
    this.#matcher.runWithTimeLimit(() => {
      while (canRead()) this.#readRecords(cursor, deadlineMs)
    })
  }

  /** Reads until the time slice ends, the cursor’s buffer is full, or a schema must be loaded. */
  #readRecords(cursor: PartitionCursor, deadlineMs: number): void {
    let recordsSinceCheck = 0
    let bytesSinceCheck = 0
    let lastBatch: BatchHeader | null = null
    let candidates: ReadonlySet<number> | undefined
    const { formats = AUTOMATIC_FORMATS } = this.#input
    const { decoder } = this.#decodedRecord
    const hasTimeLeft = () => {
      if (recordsSinceCheck < CLOCK_CHECK_RECORDS && bytesSinceCheck < CLOCK_CHECK_BYTES) return true
      recordsSinceCheck = 0
      bytesSinceCheck = 0
      return this.#clock.monotonicMs() < deadlineMs
    }
    const isOutside = (timestampMs: Int64) => this.#isInTimeRange?.(timestampMs) === false
    const hasReadAhead = !cursor.readAhead.isEmpty
    const visit: RecordVisitor = (record, batch, isAborted) => {
      if (hasReadAhead && cursor.readAhead.has(record.offset)) return true
      const isInRange = !isOutside(record.timestampMs)
      if (batch !== lastBatch) candidates = this.#prefilters?.findCandidates(batch)
      const canMatch =
        isInRange &&
        candidates?.has(record.offset) !== false &&
        (this.#filterMasker !== null || this.#matcher.canMatch(record, decoder))
      if (canMatch && this.#matcher.canHang && !this.#needsTimeLimit) {
        this.#needsTimeLimit = true
        return 'again'
      }
      const missingSchema = canMatch ? this.#decodedRecord.resolveSchemasOrGetMissingId(record) : null
      if (missingSchema !== null) {
        this.#loadSchema(missingSchema, cursor)
        return 'again'
      }
      if (batch !== lastBatch) {
        if (batch.baseOffset !== cursor.countedBatchOffset) this.scannedBytes += batch.sizeBytes
        cursor.countedBatchOffset = batch.baseOffset
        this.largestBatchBytes = Math.max(this.largestBatchBytes, batch.sizeBytes)
        this.sizer?.noteBatch(batch)
      }
      lastBatch = batch
      recordsSinceCheck += 1
      bytesSinceCheck += record.end - (record.keyStart < 0 ? record.keyEnd : record.keyStart)
      if (!isInRange) return hasTimeLeft()
      cursor.scannedRecords += 1
      cursor.trackTimestamp(record.timestampMs)
      if (!canMatch) return hasTimeLeft()
      const decodedRecord = this.#decodedRecord.decodedView(record)
      const isMatch =
        this.#filterMasker === null
          ? this.#matcher.matches(decodedRecord, cursor.partition)
          : this.#matchesMasked(new MaskedView(decodedRecord, this.#filterMasker), cursor.partition)
      if (!isMatch) this.#missCount += 1
      const undecodedReason = this.#decodedRecord.findFailure(isMatch)
      const isUndecoded = undecodedReason !== null
      if (isUndecoded) {
        cursor.undecodedRecords += 1
        this.undecodedReason ||= undecodedReason
      }
      if (isMatch) {
        const { topicId, partition } = cursor.reader
        const row = this.#toRow(record, batch, {
          topicId,
          partition,
          formats,
          readsWideValues: this.#input.readsWideValues,
          getDecodedPayload: this.#decodedRecord.getDecodedPayload,
        })
        if (!cursor.addRow(this.#completeRow(row, decodedRecord, isAborted), { isUndecoded })) return false
      }
      return hasTimeLeft()
    }
    cursor.reader.read(visit)
    if (cursor.isWaitingForSchema) this.#preloader?.preload(cursor.reader)
  }

  #matchesMasked(record: MaskedView, partition: number): boolean {
    const isMatch = this.#matcher.matches(record, partition)
    this.#maskDoubts ??= compileMaskDoubts(this.#input)
    if (isMatch) this.hasFoundMaskedRecord ||= this.#maskDoubts.hasReadMask(record)
    else this.hasMissedMaskedRecord ||= this.#maskDoubts.couldMatch(record, partition)
    return isMatch
  }

  /**
   * Loads a schema, and pauses this partition until the schema is available. The scan continues with the other
   * partitions.
   */
  #loadSchema(key: SchemaIdOrGuid, cursor: PartitionCursor): void {
    cursor.isWaitingForSchema = true
    this.#whenSchemaLoaded = this.#schemas?.load(key).then(() => {
      cursor.isWaitingForSchema = false
      this.#onChange()
    })
  }

  /** Adds the topic and the place of the match, masks the row, and flags records of aborted transactions. */
  #completeRow(row: RecordPreview, record: RecordView, isAborted: boolean): RecordPreview {
    const { topic, namesTopic, masksCopies } = this.#input
    const namedRow = namesTopic ? { ...row, topic } : row
    const flaggedRow = isAborted ? { ...namedRow, isAborted } : namedRow
    const match = this.#locateMatch?.(row, record)
    const locatedRow = match === undefined ? flaggedRow : { ...flaggedRow, match }
    if (this.#masker === null) return locatedRow
    const maskedRow = maskRow(locatedRow, this.#masker, record)
    return masksCopies && isExportRow(row) && isExportRow(maskedRow)
      ? this.#maskCopies(row, maskedRow)
      : maskedRow
  }
}
