/** The options and reports of a running topology. */
import type { DropHook, DropReason, RecordErrorHandler, TraceHook } from '../records.ts'
import type { StreamsError } from '../streams-error.ts'

/** Runs all partitions in this process and in memory: no group, no internal topics, no transactions. */
export interface TransientOptions {
  /** Called between slices of a few milliseconds. Return a promise to hold processing back until a reader has caught up. */
  readonly waitForReader?: () => Promise<void> | undefined
  /** Stops at the offsets that were the end of the source topics at the start. */
  readonly stopsAtEnd?: boolean
}

/** How to run a topology. */
export interface RunOptions {
  /** The group id, and the prefix of the internal topics. Processes with the same id share the partitions. */
  readonly applicationId: string
  /** Default: `exactly-once`. */
  readonly guarantee?: 'exactly-once' | 'at-least-once'
  /** Where to start without a committed offset. Default: `earliest`. */
  readonly startAt?: 'earliest' | 'latest'
  /** Default: 100 ms. */
  readonly commitIntervalMs?: number
  /** How long a record waits for older ones from a partition that is caught up. Default: 500 ms. */
  readonly maxIdleMs?: number
  /** How long a record waits for a partition that is being filled with older ones. Default: 30,000 ms. */
  readonly maxOrderWaitMs?: number
  /** If true (default), a table emits only the last update of a key per commit. If false, it emits every update. */
  readonly isCacheEnabled?: boolean
  /** If true, a live record whose key has only newer rows in a table takes the oldest, as in Kafka Streams. Default: false. */
  readonly takesFirstRow?: boolean
  /** A folder for checkpoints, which shorten the next start. Without it, state is restored from the changelogs. */
  readonly stateDirectory?: string
  /** The application stops with `state-too-large` above this estimate. Default: half of the heap's limit. */
  readonly maxStateBytes?: number
  /** For internal topics. Default: the broker's default. */
  readonly replicationFactor?: number
  /**
   * A name that is unique among the processes of the application and stays the same after a restart. A restarted process
   * then takes its partitions back at once, and ends the transaction that it left open.
   */
  readonly instanceId?: string
  /** Time after which the partitions of a dead process move. Default: 45,000 ms. */
  readonly sessionTimeoutMs?: number
  /** Starts in the state `paused`. */
  readonly isPaused?: boolean
  readonly transient?: TransientOptions
  readonly onRecordError?: RecordErrorHandler
  readonly onStateChange?: (state: RunState, error: StreamsError | null) => void
  readonly onDrop?: DropHook
  readonly trace?: TraceHook
}

/** `rebalancing` includes restoring state and reconnecting. `stopped` and `failed` are final. */
export type RunState = 'created' | 'rebalancing' | 'running' | 'paused' | 'stopped' | 'failed'

/** The counts of one step since the start, over all tasks of this process. */
export interface StepMetrics {
  readonly name: string
  readonly inCount: number
  readonly outCount: number
  readonly dropCounts: Readonly<Partial<Record<DropReason['type'], number>>>
  /** The mean time for one record, without later steps, from a sample. Null before the first record. */
  readonly nsPerRecord: number | null
}

/** The progress in one input partition. */
export interface PartitionProgress {
  readonly topic: string
  readonly partition: number
  /** The next offset to process. */
  readonly offset: number
  /** The offset of the last commit, or null. */
  readonly committedOffset: number | null
  /** Null before the first fetch. */
  readonly lagRecords: number | null
  readonly streamTimeMs: number
}

/** What this process has done since the start. */
export interface RunMetrics {
  /** Records read from source topics, and written to sink topics. Internal topics do not count. */
  readonly consumedCount: number
  readonly producedCount: number
  readonly errorCount: number
  /** Counts a record once for each closed window that it belongs to. */
  readonly lateCount: number
  /** Records and table rows that a join has missed, or may have, because of their time. A key without a partner does not count. */
  readonly missedByTimeCount: number
  /** Live records that have taken a row from after their time. See `takesFirstRow`. */
  readonly firstRowCount: number
  /** Records that could not be read, processed or written, or that lack a key or a valid time. */
  readonly skippedCount: number
  /** The partitions for whose older records processing has waited for over a second. */
  readonly awaitedPartitions: readonly { readonly topic: string; readonly partition: number }[]
  /** Why results can be wrong, such as a joined topic with another partitioner. */
  readonly warnings: readonly string[]
  /** For each warning, a word for its kind, such as `partitioner` or `order`. */
  readonly warningKinds: readonly string[]
  readonly commitCount: number
  /** Changelog records that were read to restore state. */
  readonly restoredCount: number
  readonly lagRecords: number
  readonly stateBytes: number
  readonly steps: readonly StepMetrics[]
  readonly stores: readonly { readonly name: string; readonly rowCount: number; readonly sizeBytes: number }[]
  readonly partitions: readonly PartitionProgress[]
}
