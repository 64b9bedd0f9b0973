/** Configs of share groups as typed values. */
import { unreachable } from '../base/assert.ts'
import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '../base/units.ts'
import { isTrue, parseNumericValue } from '../config/definition.ts'
import {
  type BrokerConfigSources,
  type ConfigValues,
  resolveBrokerConfig,
  resolveGroupConfig,
} from '../config/resolve.ts'
import type { InFlightLimits } from './in-flight.ts'

/** Where a new group starts to read (`share.auto.offset.reset`). */
export type AutoOffsetReset =
  | { readonly kind: 'earliest' }
  | { readonly kind: 'latest' }
  | { readonly kind: 'by_duration'; readonly durationMs: number }

/** The configs of one share group. */
export interface ShareGroupConfig extends InFlightLimits {
  readonly autoOffsetReset: AutoOffsetReset
  readonly isReadCommitted: boolean
  readonly recordLockDurationMs: number
  /** Empty if the group has no dead letter topic (KIP-1191). */
  readonly deadLetterTopic: string
  readonly copiesDeadLetters: boolean
}

/**
 * Returns the effective configs of a share group, from its overrides and the broker configs. The values must already be
 * validated.
 */
export function resolveShareGroupConfig(
  overrides: ConfigValues,
  brokerConfigSources: BrokerConfigSources,
): ShareGroupConfig {
  const groupConfig = (name: string) => resolveGroupConfig(name, overrides, brokerConfigSources)
  const numericBrokerConfig = (name: string) =>
    parseNumericValue(
      resolveBrokerConfig(name, brokerConfigSources) ??
        unreachable('the broker config has a default', { name }),
    )
  return {
    autoOffsetReset: parseAutoOffsetReset(groupConfig('share.auto.offset.reset')),
    isReadCommitted: groupConfig('share.isolation.level') === 'read_committed',
    recordLockDurationMs: parseNumericValue(groupConfig('share.record.lock.duration.ms')),
    maxDeliveryCount: parseNumericValue(groupConfig('share.delivery.count.limit')),
    deadLetterTopic: groupConfig('errors.deadletterqueue.topic.name').trim(),
    copiesDeadLetters: isTrue(groupConfig('errors.deadletterqueue.copy.record.enable')),
    maxRecordLocks: numericBrokerConfig('group.share.partition.max.record.locks'),
  }
}

/** Parses `share.auto.offset.reset`. An invalid duration is treated as `latest`. */
export function parseAutoOffsetReset(value: string): AutoOffsetReset {
  if (value === 'earliest') return { kind: 'earliest' }
  const durationMs = value.startsWith(DURATION_PREFIX)
    ? parseDurationMs(value.slice(DURATION_PREFIX.length))
    : null
  return durationMs === null ? { kind: 'latest' } : { kind: 'by_duration', durationMs }
}

const DURATION_PREFIX = 'by_duration:'

const DURATION_PATTERN = /^P(?:(\d+)D)?(?:T(?:(\d+)H)?(?:(\d+)M)?(?:(\d+(?:\.\d{1,9})?)S)?)?$/i

/** Parses an ISO 8601 duration without years and months. Returns milliseconds, or null if the text is invalid. */
export function parseDurationMs(text: string): number | null {
  const match = DURATION_PATTERN.exec(text)
  if (match === null || /[PT]$/i.test(text)) return null
  const [days, hours, minutes, seconds] = match.slice(1).map((part) => Number(part ?? 0))
  return (
    (days ?? 0) * DAY_MS + (hours ?? 0) * HOUR_MS + (minutes ?? 0) * MINUTE_MS + (seconds ?? 0) * SECOND_MS
  )
}
