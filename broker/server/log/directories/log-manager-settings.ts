import { DAY_MS, MINUTE_MS, SECOND_MS } from '../../../base/index.ts'
import { DEFAULT_LOG_CLEANER_SETTINGS, type LogCleanerSettings } from '../compaction/log-cleaner.ts'

/**
 * Settings of a log manager, mostly intervals of periodic tasks. The default intervals match Kafka's, except for
 * `flushCheckIntervalMs`.
 */
export interface LogManagerSettings extends LogCleanerSettings {
  /** log.retention.check.interval.ms */
  readonly retentionCheckIntervalMs: number
  /** log.flush.offset.checkpoint.interval.ms, also used for log.flush.start.offset.checkpoint.interval.ms */
  readonly checkpointIntervalMs: number
  /** replica.high.watermark.checkpoint.interval.ms */
  readonly highWatermarkCheckpointIntervalMs: number
  /** log.flush.scheduler.interval.ms: how often the broker checks whether `flush.ms` requires a log to be flushed. */
  readonly flushCheckIntervalMs: number
  /** producer.id.expiration.ms */
  readonly producerIdExpirationMs: number
}

/** The default settings of a log manager. */
export const DEFAULT_LOG_MANAGER_SETTINGS: LogManagerSettings = {
  ...DEFAULT_LOG_CLEANER_SETTINGS,
  retentionCheckIntervalMs: 5 * MINUTE_MS,
  checkpointIntervalMs: MINUTE_MS,
  highWatermarkCheckpointIntervalMs: 5 * SECOND_MS,
  flushCheckIntervalMs: SECOND_MS,
  producerIdExpirationMs: DAY_MS,
}
