/** Configs of share groups as typed values. */
import { unreachable } from '../base/assert.ts'
import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '../base/units.ts'
import { numericValue } from '../config/definition.ts'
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
}

/** Combines the configs of the group and the broker. The values are already validated. */
export function shareGroupConfigFrom(overrides: ConfigValues, broker: BrokerConfigSources): ShareGroupConfig {
  const group = (name: string) => resolveGroupConfig(name, overrides, broker)
  const brokerNumber = (name: string) =>
    numericValue(
      resolveBrokerConfig(name, broker) ?? unreachable('the broker config has a default', { name }),
    )
  return {
    autoOffsetReset: autoOffsetResetOf(group('share.auto.offset.reset')),
    isReadCommitted: group('share.isolation.level') === 'read_committed',
    recordLockDurationMs: numericValue(group('share.record.lock.duration.ms')),
    maxDeliveryCount: brokerNumber('group.share.delivery.count.limit'),
    maxRecordLocks: brokerNumber('group.share.partition.max.record.locks'),
  }
}

/** Parses `share.auto.offset.reset`. An invalid duration counts as latest. */
export function autoOffsetResetOf(value: string): AutoOffsetReset {
  if (value === 'earliest') return { kind: 'earliest' }
  const durationMs = value.startsWith(DURATION_PREFIX)
    ? durationMsOf(value.slice(DURATION_PREFIX.length))
    : null
  return durationMs === null ? { kind: 'latest' } : { kind: 'by_duration', durationMs }
}

const DURATION_PREFIX = 'by_duration:'

const DURATION = /^P(?:(\d+)D)?(?:T(?:(\d+)H)?(?:(\d+)M)?(?:(\d+(?:\.\d{1,9})?)S)?)?$/i

/** Parses an ISO 8601 duration without years and months. @returns milliseconds, or null. */
export function durationMsOf(text: string): number | null {
  const parts = DURATION.exec(text)
  if (parts === null || /[PT]$/i.test(text)) return null
  const [days, hours, minutes, seconds] = parts.slice(1).map((part) => Number(part ?? 0))
  return (
    (days ?? 0) * DAY_MS + (hours ?? 0) * HOUR_MS + (minutes ?? 0) * MINUTE_MS + (seconds ?? 0) * SECOND_MS
  )
}
