/** What a `RecordReader` reads from, and how. */
import type { Clock, Random } from '../../base/index.ts'
import type { KafkaError } from '../../protocol/index.ts'
import type { Admin } from '../admin/admin.ts'
import type {
  CallOptions,
  ClusterMetadata,
  FetchedPartition,
  Isolation,
  TopicMetadata,
} from '../client-types.ts'
import type { FetchQuery } from '../fetch-batches.ts'
import type { Divergence } from './log-marks.ts'
import type { PartitionReader } from './partition-reader.ts'

/** The functions of the Kafka client that a reader needs. */
export interface RecordSource {
  readonly admin: Pick<Admin, 'listOffsets'>
  metadata(
    options: CallOptions & { readonly topics?: readonly string[]; readonly fresh?: boolean },
  ): Promise<ClusterMetadata>
  fetchBatches(options: CallOptions & FetchQuery): Promise<readonly FetchedPartition[]>
  /**
   * True if the source puts fetches into requests by itself. The reader then fetches each partition as soon as it is due, and
   * does not wait for the other partitions of its leader.
   */
  readonly combinesFetches?: boolean
}

/** A failed fetch of a partition. */
export interface ReadFailure {
  readonly error: KafkaError
  /** How long the fetches of the partition have been failing. */
  readonly failingForMs: number
  /** True if a retry cannot help, or if all attempts have failed for `maxFailureMs`. */
  readonly isPermanent: boolean
  /** The broker that was asked. Absent if the partition has no leader. */
  readonly leaderId?: number | undefined
}

/** The isolation level, time limits and callbacks of a `RecordReader`. */
export interface RecordReaderOptions {
  readonly runtime: { readonly clock: Clock; readonly random: Random }
  readonly isolation: Isolation
  /**
   * If true, and the isolation level is `readUncommitted`, records of aborted transactions are flagged with
   * `isAborted`. Brokers list aborted transactions only in `readCommitted` fetches, so the reader uses `readCommitted`
   * up to the last stable offset.
   */
  readonly markAbortedRecords?: boolean
  /** Maximum time that the leader waits for records. */
  readonly maxWaitMs: number
  /** The leader waits, for at most `maxWaitMs`, until it has this many bytes; default 1. */
  readonly minBytes?: number | undefined
  /** Maximum size of a response; default 16 MiB. */
  readonly maxBytes?: number | undefined
  /** Maximum size of one partition in a response. Default: its share of `maxBytes`, between 64 KiB and 1 MiB. */
  readonly partitionMaxBytes?: number | undefined
  /**
   * For a short read: returns the bytes that a partition should fetch now, within the usual limit. A broker returns
   * nothing if they are fewer than a batch, except for the first partition of a fetch. The fetches of such a reader share
   * the client's ordinary connections.
   */
  readonly sizeFetch?: ((partition: PartitionReader, offset: number) => number) | undefined
  /** True to decompress on other cores. Only a search needs that, which does little else with most batches. */
  readonly decompressesAhead?: boolean
  /** Timeout for one fetch, including `maxWaitMs`. */
  readonly fetchTimeoutMs: number
  /**
   * A failure becomes permanent when the fetches of a partition have been failing for this long. Default: unlimited.
   */
  readonly maxFailureMs?: number
  /**
   * What to do if the fetch offset is out of range, for example because retention deleted the records. With `continue`,
   * the reader seeks to the nearest valid offset. With `report`, it passes OFFSET_OUT_OF_RANGE to `onFailure`.
   */
  readonly outOfRange: 'continue' | 'report'
  /** With `continue`: called with the number of offsets that the reader has skipped, because they were deleted. */
  readonly onDeleted?: ((offsetCount: number, topic: string) => void) | undefined
  /**
   * If set, the reader checks after each interruption that a log still has the fetched batches (`log-marks.ts`). It is called
   * if the log was truncated or replaced. The partition is then not fetched until the caller calls `marks.forgetLost` and seeks.
   */
  readonly onDiverged?: ((partition: PartitionReader, divergence: Divergence) => void) | undefined
  /**
   * Called when records have arrived or a fetch is due. The callback must call `sendFetches`, and then read the
   * buffered records.
   */
  readonly onChange: () => void
  /**
   * Called when a fetch has failed. The reader retries after a pause. The callback can seek to another offset, or pause
   * or remove the partition.
   */
  readonly onFailure: (partition: PartitionReader, failure: ReadFailure) => void
  /**
   * How often to refresh the metadata in order to detect new partitions and re-created topics. By default, the reader
   * requests metadata only after failures.
   */
  readonly refreshIntervalMs?: number
  /** Called with the metadata of each topic after every successful metadata request. */
  readonly onTopicMetadata?: (topic: TopicMetadata) => void
}
