/**
 * Replays the log of a coordinator partition in the background. The broker continues to serve requests while the log is
 * loading.
 */
import {
  type CancelTimer,
  type Clock,
  describeError,
  KIB,
  type Logger,
  runInSlices,
} from '../../base/index.ts'
import {
  type BatchHeader,
  decodeMarker,
  forEachRecord,
  KafkaError,
  splitBatches,
  type TransactionMarker,
} from '../../protocol/index.ts'
import type { Partition } from '../replication/partition.ts'

/** Maximum number of bytes to read and replay at a time, so that loading does not block the event loop. */
const LOAD_CHUNK_BYTES = 256 * KIB

/** Receives the stored records in log order. */
export interface RecordVisitor {
  /**
   * Replays a record that has a key. @throws KafkaError if the version of the record is unknown. The loader
   * then skips the record.
   */
  replayRecord(key: Buffer, value: Buffer | null, header: BatchHeader): void
  /** Replays a transaction marker. */
  replayMarker?(header: BatchHeader, marker: TransactionMarker): void
}

/** The partition to load, and the callbacks for the result. */
export interface LoadOptions {
  readonly partition: Partition
  readonly clock: Clock
  readonly logger: Logger
  readonly visitor: RecordVisitor
  /**
   * Called once, with the number of replayed records. If the log is empty, the callback runs before `loadLog`
   * returns.
   */
  readonly onLoaded: (recordCount: number) => void
  /** Called once if the log cannot be read. `onLoaded` is then not called. */
  readonly onFailed: (error: KafkaError) => void
}

/** Starts to load the log. @returns a function that cancels loading. */
export function loadLog(options: LoadOptions): CancelTimer {
  const { log } = options.partition
  // The end offset does not change, because the coordinator appends no records before the log is loaded.
  const endOffset = log.logEndOffset
  let fetchOffset = log.logStartOffset
  let recordCount = 0
  const replayNextChunk = () => {
    try {
      const chunkResult = replayChunk(options, fetchOffset, endOffset)
      fetchOffset = chunkResult.nextOffset
      recordCount += chunkResult.recordCount
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      options.onFailed(error)
      return false
    }
    if (fetchOffset < endOffset) return true
    options.onLoaded(recordCount)
    return false
  }
  if (fetchOffset >= endOffset) {
    options.onLoaded(recordCount)
    return () => {}
  }
  let cancel = options.clock.after(0, () => {
    cancel = runInSlices(options.clock, replayNextChunk)
  })
  return () => cancel()
}

function replayChunk(
  { partition, visitor, logger }: LoadOptions,
  fetchOffset: number,
  endOffset: number,
): { readonly nextOffset: number; readonly recordCount: number } {
  const { records } = partition.log.read({
    fetchOffset,
    maxBytes: LOAD_CHUNK_BYTES,
    upperBoundOffset: endOffset,
    minOneMessage: true,
  })
  let nextOffset = fetchOffset
  let recordCount = 0
  for (const header of splitBatches(records, 'tolerant')) {
    recordCount += replayBatch(records, header, { visitor, logger, startOffset: fetchOffset })
    nextOffset = header.lastOffset + 1
  }
  // If the read returned nothing, compaction has removed the remaining batches, so skip to the end.
  return { nextOffset: nextOffset === fetchOffset ? endOffset : nextOffset, recordCount }
}

function replayBatch(
  records: Buffer,
  header: BatchHeader,
  options: { readonly visitor: RecordVisitor; readonly logger: Logger; readonly startOffset: number },
): number {
  const { visitor } = options
  if (header.isControl) {
    const marker = decodeMarker(records, header)
    if (marker !== null) visitor.replayMarker?.(header, marker)
    return 0
  }
  let recordCount = 0
  forEachRecord(records, header, (record) => {
    const key = record.key()
    if (record.offset < options.startOffset || key === null) return
    try {
      visitor.replayRecord(key, record.value(), header)
      recordCount += 1
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      // Skip the record: the partition must load even if one record has an unknown version.
      options.logger.warn('cannot read a stored record', {
        offset: record.offset,
        error: describeError(error),
      })
    }
  })
  return recordCount
}
