/** The typed configs of a group. */
import { parseNumericValue } from './definition.ts'
import { type BrokerConfigSources, type ConfigValues, resolveGroupConfig } from './resolve.ts'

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
  readonly streamsRecoveryLag: number
  readonly streamsTaskOffsetIntervalMs: number
  readonly streamsRequiredTags: readonly string[]
  /** The minimum time between two target assignments, by group type. */
  readonly assignmentIntervalMs: Readonly<Record<'consumer' | 'share' | 'streams', number>>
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
    parseNumericValue(resolveGroupConfig(name, overrides, brokerSources))
  return {
    consumerSessionTimeoutMs: resolveNumber('consumer.session.timeout.ms'),
    consumerHeartbeatIntervalMs: resolveNumber('consumer.heartbeat.interval.ms'),
    shareSessionTimeoutMs: resolveNumber('share.session.timeout.ms'),
    shareHeartbeatIntervalMs: resolveNumber('share.heartbeat.interval.ms'),
    streamsSessionTimeoutMs: resolveNumber('streams.session.timeout.ms'),
    streamsHeartbeatIntervalMs: resolveNumber('streams.heartbeat.interval.ms'),
    streamsInitialDelayMs: resolveNumber('streams.initial.rebalance.delay.ms'),
    streamsStandbyCount: resolveNumber('streams.num.standby.replicas'),
    streamsRecoveryLag: resolveNumber('streams.acceptable.recovery.lag'),
    streamsTaskOffsetIntervalMs: resolveNumber('streams.task.offset.interval.ms'),
    streamsRequiredTags: resolveGroupConfig('streams.rack.aware.assignment.tags', overrides, brokerSources)
      .split(',')
      .map((tag) => tag.trim())
      .filter((tag) => tag !== ''),
    assignmentIntervalMs: {
      consumer: resolveNumber('consumer.assignment.interval.ms'),
      share: resolveNumber('share.assignment.interval.ms'),
      streams: resolveNumber('streams.assignment.interval.ms'),
    },
  }
}
