import { ChangeNotifier } from '../../base/index.ts'
import type { TopicPartition } from '../client-types.ts'
import type { PartitionReader } from './partition-reader.ts'
import type { ReadFailure, RecordReaderOptions, RecordSource } from './reader-options.ts'
import { RecordReader } from './record-reader.ts'

/** The offsets from `from` (inclusive) to `to` (exclusive) of one partition. */
export interface PartitionRange extends TopicPartition {
  readonly from: number
  readonly to: number
  /** The expected topic id. By default, any topic with this name is read. */
  readonly topicId?: string | null
}

/** The options of `pollRanges`. */
export interface PollRangesOptions
  extends Pick<
    RecordReaderOptions,
    | 'runtime'
    | 'isolation'
    | 'markAbortedRecords'
    | 'maxWaitMs'
    | 'maxBytes'
    | 'sizeFetch'
    | 'outOfRange'
    | 'onDeleted'
  > {
  /** The timeout of a fetch, and the time after which the failures of a partition count as permanent. */
  readonly maxFailureMs: number
  /** Limits the memory for fetched records. By default, all partitions are read at the same time. */
  readonly maxOpenPartitions?: number
  readonly signal?: AbortSignal | undefined
  /** Decides how to continue after a failed fetch. If it returns an error, the loop throws it. */
  readonly onFailure: (partition: PartitionReader, failure: ReadFailure) => 'retry' | 'skip' | Error
}

/**
 * Fetches ranges of offsets. Whenever records have arrived, yields the partitions that have some. The caller reads as
 * many as it wants; partitions with unread records are yielded again. Ends when all ranges are read or skipped.
 */
export async function* pollRanges(
  source: RecordSource,
  ranges: readonly PartitionRange[],
  options: PollRangesOptions,
): AsyncGenerator<readonly PartitionReader[], void> {
  const { runtime, maxFailureMs, maxOpenPartitions = ranges.length, signal } = options
  const changeNotifier = new ChangeNotifier()
  const pendingRanges = ranges.filter(({ from, to }) => to > from)
  const openPartitions = new Set<PartitionReader>()
  let failure: Error | null = null
  const closePartition = (partition: PartitionReader) => {
    openPartitions.delete(partition)
    reader.remove(partition)
  }
  const reader = new RecordReader(source, {
    ...options,
    fetchTimeoutMs: maxFailureMs,
    onChange: () => changeNotifier.notify(),
    onFailure: (partition, readFailure) => {
      const decision = options.onFailure(partition, readFailure)
      if (decision === 'skip') closePartition(partition)
      else if (decision !== 'retry') failure ??= decision
    },
  })
  try {
    while (openPartitions.size + pendingRanges.length > 0) {
      signal?.throwIfAborted()
      if (failure !== null) throw failure
      for (const range of pendingRanges.splice(0, maxOpenPartitions - openPartitions.size)) {
        const partition = reader.open(range, { offset: range.from, endOffset: range.to })
        partition.topicId = range.topicId ?? null
        openPartitions.add(partition)
      }
      reader.sendFetches()
      const readablePartitions = [...openPartitions].filter(({ hasBufferedBatches }) => hasBufferedBatches)
      if (readablePartitions.length > 0) yield readablePartitions
      else await changeNotifier.wait(runtime.clock, maxFailureMs, signal)
      for (const partition of openPartitions) if (partition.isAtEnd) closePartition(partition)
    }
  } finally {
    reader.close()
  }
}
