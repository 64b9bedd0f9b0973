/** Configs of share groups as typed values. */

import { isTrue, parseNumericValue } from '../config/definition.ts'
import { parseDurationMs } from '../config/java-values.ts'
import { type BrokerConfigSources, type ConfigValues, resolveGroupConfig } from '../config/resolve.ts'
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
  readonly canRenewLocks: boolean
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
  return {
    autoOffsetReset: parseAutoOffsetReset(groupConfig('share.auto.offset.reset')),
    isReadCommitted: groupConfig('share.isolation.level') === 'read_committed',
    recordLockDurationMs: parseNumericValue(groupConfig('share.record.lock.duration.ms')),
    maxDeliveryCount: parseNumericValue(groupConfig('share.delivery.count.limit')),
    deadLetterTopic: groupConfig('errors.deadletterqueue.topic.name').trim(),
    copiesDeadLetters: isTrue(groupConfig('errors.deadletterqueue.copy.record.enable')),
    maxRecordLocks: parseNumericValue(groupConfig('share.partition.max.record.locks')),
    canRenewLocks: isTrue(groupConfig('share.renew.acknowledge.enable')),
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
