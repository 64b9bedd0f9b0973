/** Reads the retention time from the configs of a topic or a broker. */
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../base/index.ts'

/** Kafka's default for `log.retention.hours`. */
export const DEFAULT_RETENTION_MS = 7 * DAY_MS

const BROKER_UNITS_MS = { ms: 1, minutes: MINUTE_MS, hours: HOUR_MS }

type Configs = Readonly<Record<string, string | null>>

/** Returns Infinity if the records of the topic do not expire. */
export function topicRetentionMsOf(configs: Configs): number {
  const retentionMs = Number(configs['retention.ms'] ?? DEFAULT_RETENTION_MS)
  const expires = (configs['cleanup.policy'] ?? 'delete').includes('delete') && retentionMs >= 0
  return expires ? retentionMs : Number.POSITIVE_INFINITY
}

/** Returns Infinity if records do not expire by default. As in Kafka, the config with the finest unit wins. */
export function brokerRetentionMsOf(configs: Configs): number {
  for (const [unit, unitMs] of Object.entries(BROKER_UNITS_MS)) {
    const value = configs[`log.retention.${unit}`] ?? null
    if (value !== null) return Number(value) < 0 ? Number.POSITIVE_INFINITY : Number(value) * unitMs
  }
  return DEFAULT_RETENTION_MS
}
