import type { FetcherSettings } from './replica-fetcher.ts'
import type { QuotaLimits } from './replication-quota.ts'

/** Replication settings, named after Kafka's configs. */
export interface ReplicationSettings extends FetcherSettings {
  readonly replicaLagTimeMaxMs: number
  readonly leaderThrottledRate: number
  readonly followerThrottledRate: number
  /** replica.alter.log.dirs.io.max.bytes.per.second */
  readonly alterLogDirsBytesPerSecond: number
  readonly replicationQuotaSampleCount: number
  readonly replicationQuotaSampleMs: number
}

/** Returns the limits of one replication quota. */
export function quotaLimitsOf(
  settings: ReplicationSettings,
  rateSetting: 'leaderThrottledRate' | 'followerThrottledRate' | 'alterLogDirsBytesPerSecond',
): QuotaLimits {
  return {
    maxBytesPerSecond: settings[rateSetting],
    sampleCount: settings.replicationQuotaSampleCount,
    sampleMs: settings.replicationQuotaSampleMs,
  }
}
