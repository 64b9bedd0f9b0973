/**
 * The age of the records that a restored snapshot has brought into a log. They keep their timestamps, but age as if they
 * had been written at the restore. Kafka has no snapshots, and measures every age from the timestamps.
 */
import { type Int64, maxInt64 } from '../../protocol/index.ts'
import type { LogConfig, LogRestore } from '../config/log-config.ts'

/** The restored part of a log. */
export interface RestoredRecords extends LogRestore {
  /** The offset of the first record that was written after the restore. */
  readonly endOffset: number
}

/** Returns the time from which a segment or a batch ages. A negative time means "no timestamp", and stays so. */
export function agingStartMs(
  restored: RestoredRecords | undefined,
  baseOffset: number,
  timestampMs: Int64,
): Int64 {
  if (restored === undefined || baseOffset >= restored.endOffset || timestampMs < 0) return timestampMs
  return maxInt64(timestampMs, restored.restoredAtMs)
}

/**
 * Returns `config` without its time limit while the log starts with restored records that are younger than the limit.
 * Retention deletes only from the start of a log, so no later record can expire before them. A limit that is shorter
 * than it was at the restore is a request to delete old records, and applies to their timestamps.
 */
export function holdRestoredRecords(
  config: LogConfig,
  log: {
    readonly restored: RestoredRecords | undefined
    readonly limit: 'retentionMs' | 'localRetentionMs'
    readonly startOffset: number
    readonly nowMs: number
  },
): LogConfig {
  const { restored, startOffset, nowMs } = log
  if (restored === undefined || startOffset >= restored.endOffset) return config
  const limitAtRestoreMs = restored[log.limit]
  const isShortened = limitAtRestoreMs < 0 || config.retentionMs < limitAtRestoreMs
  const hasExpired = nowMs - restored.restoredAtMs > config.retentionMs
  return isShortened || hasExpired ? config : { ...config, retentionMs: -1 }
}
