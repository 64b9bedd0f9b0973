/** The typed configs of a group. */
import { parseNumericValue } from './definition.ts'
import {
  type BrokerConfigSources,
  type ConfigValues,
  resolveBrokerConfig,
  resolveGroupConfig,
} from './resolve.ts'

/** The session timeouts and heartbeat intervals that apply to a group's members. */
export interface GroupSettings {
  readonly consumerSessionTimeoutMs: number
  readonly consumerHeartbeatIntervalMs: number
  readonly shareSessionTimeoutMs: number
  readonly shareHeartbeatIntervalMs: number
  readonly streamsSessionTimeoutMs: number
  readonly streamsHeartbeatIntervalMs: number
  readonly streamsInitialDelayMs: number
  readonly streamsStandbyCount: number
}

/**
 * Returns the settings of a group from its overrides and the broker configs. Assumes that the values are valid, because
 * they are validated when they are set.
 */
export function groupSettingsFrom(
  overrides: ConfigValues,
  brokerSources: BrokerConfigSources,
): GroupSettings {
  const resolveNumber = (name: string) =>
    parseNumericValue(resolveGroupConfig(name, overrides, brokerSources).trim())
  return {
    consumerSessionTimeoutMs: resolveNumber('consumer.session.timeout.ms'),
    consumerHeartbeatIntervalMs: resolveNumber('consumer.heartbeat.interval.ms'),
    shareSessionTimeoutMs: resolveNumber('share.session.timeout.ms'),
    shareHeartbeatIntervalMs: resolveNumber('share.heartbeat.interval.ms'),
    streamsSessionTimeoutMs: resolveNumber('streams.session.timeout.ms'),
    streamsHeartbeatIntervalMs: resolveNumber('streams.heartbeat.interval.ms'),
    streamsInitialDelayMs: resolveNumber('streams.initial.rebalance.delay.ms'),
    streamsStandbyCount: resolveNumber('streams.num.standby.replicas'),
  }
}

/** Group configs that have an allowed range. Two broker configs define the minimum and the maximum of each range. */
const BOUNDED_CONFIGS: readonly {
  readonly name: string
  readonly minConfigName?: string
  readonly maxConfigName: string
}[] = [
  {
    name: 'consumer.heartbeat.interval.ms',
    minConfigName: 'group.consumer.min.heartbeat.interval.ms',
    maxConfigName: 'group.consumer.max.heartbeat.interval.ms',
  },
  {
    name: 'consumer.session.timeout.ms',
    minConfigName: 'group.consumer.min.session.timeout.ms',
    maxConfigName: 'group.consumer.max.session.timeout.ms',
  },
  {
    name: 'share.heartbeat.interval.ms',
    minConfigName: 'group.share.min.heartbeat.interval.ms',
    maxConfigName: 'group.share.max.heartbeat.interval.ms',
  },
  {
    name: 'share.session.timeout.ms',
    minConfigName: 'group.share.min.session.timeout.ms',
    maxConfigName: 'group.share.max.session.timeout.ms',
  },
  {
    name: 'share.record.lock.duration.ms',
    minConfigName: 'group.share.min.record.lock.duration.ms',
    maxConfigName: 'group.share.max.record.lock.duration.ms',
  },
  {
    name: 'streams.heartbeat.interval.ms',
    minConfigName: 'group.streams.min.heartbeat.interval.ms',
    maxConfigName: 'group.streams.max.heartbeat.interval.ms',
  },
  {
    name: 'streams.session.timeout.ms',
    minConfigName: 'group.streams.min.session.timeout.ms',
    maxConfigName: 'group.streams.max.session.timeout.ms',
  },
  { name: 'streams.num.standby.replicas', maxConfigName: 'group.streams.max.standby.replicas' },
]

/**
 * Validates a group's overrides against this broker's configs. Returns an error message, or null if the overrides are
 * valid.
 */
export function findGroupConfigProblem(
  overrides: ConfigValues,
  brokerSources: BrokerConfigSources,
): string | null {
  for (const { name, minConfigName, maxConfigName } of BOUNDED_CONFIGS) {
    const text = overrides.get(name)
    if (text === undefined) continue
    const value = parseNumericValue(text)
    if (minConfigName !== undefined && value < readNumericBrokerConfig(minConfigName, brokerSources))
      return `${name} must be greater than or equal to ${minConfigName}`
    if (value > readNumericBrokerConfig(maxConfigName, brokerSources))
      return `${name} must be less than or equal to ${maxConfigName}`
  }
  const settings = groupSettingsFrom(overrides, brokerSources)
  if (settings.consumerSessionTimeoutMs <= settings.consumerHeartbeatIntervalMs) {
    return 'consumer.session.timeout.ms must be greater than consumer.heartbeat.interval.ms'
  }
  if (settings.shareSessionTimeoutMs <= settings.shareHeartbeatIntervalMs) {
    return 'share.session.timeout.ms must be greater than share.heartbeat.interval.ms'
  }
  if (settings.streamsSessionTimeoutMs <= settings.streamsHeartbeatIntervalMs) {
    return 'streams.session.timeout.ms must be greater than streams.heartbeat.interval.ms'
  }
  return null
}

function readNumericBrokerConfig(name: string, brokerSources: BrokerConfigSources): number {
  return parseNumericValue(resolveBrokerConfig(name, brokerSources) ?? '')
}
