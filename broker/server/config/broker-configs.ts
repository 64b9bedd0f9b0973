import { brokerClusterConfigs } from './broker-cluster-configs.ts'
import { brokerCoordinatorConfigs } from './broker-coordinator-configs.ts'
import { brokerLogConfigs } from './broker-log-configs.ts'
import { brokerNetworkConfigs } from './broker-network-configs.ts'
import { brokerUnusedConfigs } from './broker-unused-configs.ts'
import { createCatalogue } from './definition.ts'
import { tieredStorageConfigs } from './tiered-storage-configs.ts'

/** All broker configs by name, as in Kafka 4.4. */
export const brokerConfigs = createCatalogue([
  ...brokerClusterConfigs,
  ...brokerCoordinatorConfigs,
  ...brokerLogConfigs,
  ...brokerNetworkConfigs,
  ...brokerUnusedConfigs,
  ...tieredStorageConfigs,
])

/**
 * Groups of configs with the same meaning, in order of precedence. If several configs of a group have a value, the
 * first one takes effect. DescribeConfigs lists the configs of a group as synonyms.
 */
const BROKER_SYNONYM_GROUPS: readonly (readonly string[])[] = [
  ['log.retention.ms', 'log.retention.minutes', 'log.retention.hours'],
  ['log.roll.ms', 'log.roll.hours'],
  ['log.roll.jitter.ms', 'log.roll.jitter.hours'],
  ['log.flush.interval.ms', 'log.flush.scheduler.interval.ms'],
]

/** Matches the prefix of a broker config that applies to a single listener: `listener.name.<listener>.<config>`. */
export const LISTENER_PREFIX = /^listener\.name\.[^.]*\./

/** Configs whose listener prefix is followed by the name of a SASL mechanism. */
const MECHANISM_CONFIGS = [
  'sasl.jaas.config',
  'sasl.login.callback.handler.class',
  'sasl.login.class',
  'sasl.server.callback.handler.class',
  'connections.max.reauth.ms',
]

/** Returns a config and its synonyms, in order of precedence. Source: DynamicBrokerConfig. */
export function brokerConfigSynonyms(name: string): readonly string[] {
  const baseName = name.replace(LISTENER_PREFIX, '')
  if (baseName !== name) return [name, MECHANISM_CONFIGS.find((ending) => name.endsWith(ending)) ?? baseName]
  return BROKER_SYNONYM_GROUPS.find((synonyms) => synonyms.includes(name)) ?? [name]
}
