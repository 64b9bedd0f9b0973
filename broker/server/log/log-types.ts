import { type Clock, DAY_MS, GIB, HOUR_MS, type Logger, MIB, MINUTE_MS } from '../../base/index.ts'
import type { Disk } from '../../base/runtime/index.ts'
import type { Allocate, CompressionName, Int64 } from '../../protocol/index.ts'
import type { LogConfig } from '../config/log-config.ts'
import type { Timer } from '../metrics/histogram.ts'
import type { FileHandles } from './file-handles.ts'
import type { RestoredRecords } from './restored-records.ts'

/** Default topic settings of Kafka 4. */
export const DEFAULT_LOG_CONFIG: LogConfig = {
  segmentBytes: GIB,
  segmentMs: 7 * DAY_MS,
  segmentJitterMs: 0,
  segmentIndexBytes: 10 * MIB,
  indexIntervalBytes: 4096,
  retentionMs: 7 * DAY_MS,
  retentionBytes: -1,
  isRemoteStorageEnabled: false,
  isRemoteCopyDisabled: false,
  deletesRemoteLogOnDisable: false,
  localRetentionMs: -2,
  localRetentionBytes: -2,
  remoteCopyLagMs: 0,
  remoteCopyLagBytes: -1,
  maxMessageBytes: MIB + 12,
  maxDecompressedMessageBytes: 2_147_483_639,
  messageTimestampType: 'CreateTime',
  messageTimestampBeforeMaxMs: Number.POSITIVE_INFINITY,
  messageTimestampAfterMaxMs: HOUR_MS,
  cleanupPolicy: { isDelete: true, isCompact: false },
  deleteRetentionMs: DAY_MS,
  minCompactionLagMs: 0,
  maxCompactionLagMs: Number.POSITIVE_INFINITY,
  minCleanableDirtyRatio: 0.5,
  compressionType: 'producer',
  compressionGzipLevel: -1,
  compressionLz4Level: 9,
  compressionZstdLevel: 3,
  fileDeleteDelayMs: MINUTE_MS,
  flushMessages: Number.POSITIVE_INFINITY,
  flushMs: Number.POSITIVE_INFINITY,
}

/** Dependencies of a log. */
export interface LogRuntime {
  /** Measures the duration of each flush. */
  readonly flushTimer?: Timer
  readonly disk: Disk
  readonly clock: Clock
}

/** The members of a `PartitionLog` that its parts use. */
export interface OwningLog extends Pick<OpenLogOptions, 'topic' | 'partition' | 'directory' | 'config'> {
  readonly logStartOffset: number
  readonly lastStableOffset: number
  readonly highWatermark: number
  readonly logEndOffset: number
  readonly restored: RestoredRecords | undefined
  read(options: ReadOptions): ReadResult
  flush(): Promise<void>
  closeWithoutWriting(): void
}

/** Options of `PartitionLog.open`. The directory must exist. */
export interface OpenLogOptions {
  readonly directory: string
  readonly topic: string
  readonly partition: number
  /** The topic id in Kafka's format: 22 characters of URL-safe base64. */
  readonly topicId: string
  readonly config: LogConfig
  readonly runtime: LogRuntime
  readonly logger: Logger
  /** The recovery point. All records below this offset are synced. */
  readonly recoveryPoint?: number
  readonly hadCleanShutdown?: boolean
  /**
   * All records below this offset are synced. This option is set only for the copy of a moved replica. The log manager
   * opens such a copy with `hadCleanShutdown: true`, although the copy can contain unsynced records. Default: the log
   * end offset.
   */
  readonly syncedOffset?: number
  /**
   * `logStartOffset` and `highWatermark` come from the checkpoint files. The log corrects them if they are out of
   * range.
   */
  readonly logStartOffset?: number
  readonly highWatermark?: number
  /** All records below this offset are compacted. */
  readonly cleanedOffset?: number
  /** Called after each truncation, before the next append. */
  readonly onTruncated?: () => void
  readonly handles?: FileHandles
  /** Called when the log start offset has changed, so that the owner can write the checkpoint. */
  readonly onLogStartOffsetMoved?: () => void
}

/**
 * The source of an append. Batches from clients get the full validation of a Produce request. Coordinators are allowed
 * to write control batches.
 */
export type AppendOrigin = 'client' | 'coordinator'

/** Options of `PartitionLog.appendAsLeader`. */
export interface AppendAsLeaderOptions {
  readonly leaderEpoch: number
  readonly origin: AppendOrigin
}

/** The result of an append. */
export interface AppendResult {
  /** Offset of the first record of the first batch; -1 when nothing was appended. */
  readonly firstOffset: number
  readonly lastOffset: number
  /** The LogAppendTime of the batches, or -1 if the topic uses CreateTime. */
  readonly logAppendTimeMs: Int64
  readonly logStartOffset: number
  /** Whether the batch is a duplicate. If so, the result contains the offsets of the original append. */
  readonly isDuplicate: boolean
  readonly maxTimestampMs: Int64
  readonly sizeBytes: number
  /** Temporary memory that the append used: records decompressed for validation, plus recompressed batches. */
  readonly temporaryBytes: number
}

/** Options of `PartitionLog.read`. */
export interface ReadOptions {
  readonly fetchOffset: number
  readonly maxBytes: number
  /**
   * Only batches that end below this offset are returned. Callers pass the high watermark, the last stable offset or
   * the log end offset.
   */
  readonly upperBoundOffset: number
  /** If true, returns the first batch even if it is larger than `maxBytes` (KIP-74). */
  readonly minOneMessage: boolean
  /**
   * Allocates the memory for the records. The memory does not need to be initialized, because the log overwrites all of
   * it. Default: a new buffer.
   */
  readonly allocate?: Allocate | undefined
}

/** The batches that were read. As in Kafka, `maxBytes` can cut off the last batch. */
export interface ReadResult {
  /** The buffer from `allocate`, or an immutable buffer that the log owns. */
  readonly records: Buffer
  /**
   * Base offset of the first batch in `records`, or -1 if `records` is empty. It can be above the requested
   * offset if compaction has removed records.
   */
  readonly firstOffset: number
  /** The aborted transactions in `records`. Set only for records from the remote tier. */
  readonly abortedTransactions?: readonly { readonly producerId: Int64; readonly firstOffset: number }[]
}

/** The result of a search by timestamp. */
export interface TimestampedOffset {
  readonly offset: number
  readonly timestampMs: Int64
  /** Leader epoch of the record, or -1 when unknown. */
  readonly leaderEpoch: number
}

/** The result of a search by leader epoch. Both values are -1 when the epoch is unknown. */
export interface EpochEndOffset {
  readonly leaderEpoch: number
  readonly endOffset: number
}

/** The state of one producer in DescribeProducers. */
export interface ProducerStateView {
  readonly producerId: Int64
  readonly producerEpoch: number
  readonly lastSequence: number
  readonly lastTimestampMs: Int64
  readonly coordinatorEpoch: number
  /** Start offset of the open transaction, or -1. */
  readonly currentTransactionStartOffset: number
}

/** Returns the compression type of the topic, or null if the topic keeps the compression type of the producer. */
export function topicCompressionType(config: LogConfig): CompressionName | null {
  if (config.compressionType === 'producer') return null
  return config.compressionType === 'uncompressed' ? 'none' : config.compressionType
}
