/**
 * The parsed configuration of one partition log. `logConfigFrom` in `broker/server/config` creates it, and `broker/server/log`
 * applies it; the type is defined here so that these two modules do not import each other. Kafka uses -1 or 2^63-1 for
 * "no limit", depending on the config. In this type, -1 stays -1, and 2^63-1 becomes `Infinity`.
 */
export interface LogConfig {
  /** True for a topic of an exact copy, whose limits of retention and compaction are lifted. */
  readonly keepsRecords?: boolean
  /** Set if the topic was in the snapshot that was restored last. */
  readonly restore?: LogRestore | undefined
  readonly segmentBytes: number
  readonly segmentMs: number
  readonly segmentJitterMs: number
  /** Maximum size of an offset index or time index. When an index is full, the log rolls a new segment. */
  readonly segmentIndexBytes: number
  readonly indexIntervalBytes: number
  /** -1: no limit. */
  readonly retentionMs: number
  /** -1: no limit. */
  readonly retentionBytes: number
  readonly isRemoteStorageEnabled: boolean
  readonly isRemoteCopyDisabled: boolean
  readonly deletesRemoteLogOnDisable: boolean
  /** -1: no limit; -2: the same as `retentionMs`. */
  readonly localRetentionMs: number
  /** -1: no limit; -2: the same as `retentionBytes`. */
  readonly localRetentionBytes: number
  /** 0: no lag; -1: the same as the local retention. */
  readonly remoteCopyLagMs: number
  readonly remoteCopyLagBytes: number
  readonly maxMessageBytes: number
  /** The limit for one record of a compressed batch, after decompression. */
  readonly maxDecompressedMessageBytes: number
  readonly messageTimestampType: 'CreateTime' | 'LogAppendTime'
  readonly messageTimestampBeforeMaxMs: number
  readonly messageTimestampAfterMaxMs: number
  readonly cleanupPolicy: { readonly isDelete: boolean; readonly isCompact: boolean }
  readonly deleteRetentionMs: number
  readonly minCompactionLagMs: number
  readonly maxCompactionLagMs: number
  readonly minCleanableDirtyRatio: number
  /** Compression codec of stored batches. `producer` keeps the codec of the producer. */
  readonly compressionType: 'producer' | 'uncompressed' | 'gzip' | 'snappy' | 'lz4' | 'zstd'
  readonly compressionGzipLevel: number
  readonly compressionLz4Level: number
  readonly compressionZstdLevel: number
  readonly fileDeleteDelayMs: number
  /** Number of records after which the log is flushed to disk (`flush.messages`). */
  readonly flushMessages: number
  /** Maximum time before records are flushed to disk (`flush.ms`). */
  readonly flushMs: number
}

/** The restore of a snapshot, as it concerns the logs of one topic. */
export interface LogRestore {
  readonly restoredAtMs: number
  /** The batches with a lower leader epoch are from the snapshot. */
  readonly firstLeaderEpoch: number
  /** The limit at the time of the restore. -1: no limit. */
  readonly retentionMs: number
  /** The limit for the local disk at the time of the restore. -1: no limit. */
  readonly localRetentionMs: number
}

/** Returns the limits for the local part of a tiered log. */
export function localRetentionOf(config: LogConfig): Pick<LogConfig, 'retentionMs' | 'retentionBytes'> {
  return {
    retentionMs: config.localRetentionMs === -2 ? config.retentionMs : config.localRetentionMs,
    retentionBytes: config.localRetentionBytes === -2 ? config.retentionBytes : config.localRetentionBytes,
  }
}
