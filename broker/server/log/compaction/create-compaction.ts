import { describeError, type Logger } from '../../../base/index.ts'
import type { Disk } from '../../../base/runtime/index.ts'
import type { FileHandles } from '../file-handles.ts'
import type { OwningLog } from '../log-types.ts'
import type { ProducerStates } from '../producers/producer-state.ts'
import { removeSnapshots } from '../recovery.ts'
import type { Segment } from '../segments/segment.ts'
import type { SegmentStore } from '../segments/segment-store.ts'
import type { TransactionIndex } from '../segments/transaction-index.ts'
import type { CleanedSegment } from './cleaned-segment.ts'
import { type CompactionOwner, LogCompaction } from './log-compaction.ts'

interface LogParts {
  readonly log: OwningLog
  readonly disk: Disk
  readonly handles: FileHandles
  readonly logger: Logger
  readonly producers: ProducerStates
  readonly transactions: TransactionIndex
  readonly segmentStore: SegmentStore
}

/** Connects compaction to the parts of a log. */
export function createCompaction(parts: LogParts, cleanedOffset: number): LogCompaction {
  const { log, disk, handles, logger, producers, transactions, segmentStore } = parts
  const owner: CompactionOwner = {
    disk,
    handles,
    logger,
    directory: log.directory,
    abortedTransactions: (from, to) => transactions.collectAborted(segmentStore.fromOffset(from), from, to),
    hasTransactionIndex: (segments) => transactions.hasIndexFile(segments),
    isLastBatchOfProducer: (header) => producers.isLastBatchOfProducer(header),
    removeSnapshotsBefore: (endOffset) =>
      removeSnapshots(disk, log.directory, (offset) => offset < endOffset),
    swap: (oldSegments, cleanedSegment) => swap(parts, oldSegments, cleanedSegment),
    flush: () => log.flush(),
    state: () => ({
      config: log.config,
      restored: log.restored,
      closedSegments: segmentStore.closedSegments(),
      logStartOffset: log.logStartOffset,
      stableOffset: log.lastStableOffset,
    }),
  }
  return new LogCompaction(owner, Math.min(cleanedOffset, log.logEndOffset))
}

/** Replaces old segments with a cleaned segment. Later reads return only the cleaned records. */
function swap(
  { log, logger, transactions, segmentStore }: LogParts,
  oldSegments: readonly Segment[],
  cleanedSegment: CleanedSegment,
): void {
  const hadTransactionIndex = transactions.hasIndexFile(oldSegments)
  try {
    segmentStore.swap(oldSegments, cleanedSegment, log.config.fileDeleteDelayMs)
  } catch (error) {
    if (segmentStore.hasIncompleteSwap) {
      // The segment swap is incomplete, so the log cannot be read. Recovery completes the swap at the next broker
      // start.
      logger.error('failed to replace segments with a cleaned segment', {
        log: `${log.topic}-${log.partition}`,
        reason: describeError(error),
      })
      log.closeWithoutWriting()
    }
    throw error
  }
  if (hadTransactionIndex) transactions.registerFile(cleanedSegment.baseOffset)
}
