import { brokerClusterConfigs } from './broker-cluster-configs.ts'
import { brokerCoordinatorConfigs } from './broker-coordinator-configs.ts'
import { brokerLogConfigs } from './broker-log-configs.ts'
import { brokerNetworkConfigs } from './broker-network-configs.ts'
import { createCatalogue } from './definition.ts'
import { tieredStorageConfigs } from './tiered-storage-configs.ts'

/** All broker configs that DescribeConfigs returns, by name, as in Kafka 4.3. */
export const brokerConfigs = createCatalogue(
  [
    ...brokerClusterConfigs,
    ...brokerCoordinatorConfigs,
    ...brokerLogConfigs,
    ...brokerNetworkConfigs,
    ...tieredStorageConfigs,
  ].sort((a, b) => (a.name < b.name ? -1 : 1)),
)

/**
 * Groups of configs with the same meaning, in order of precedence. If several configs of a group have a value, the
 * first one takes effect. DescribeConfigs lists the configs of a group as synonyms.
 */
const BROKER_SYNONYM_GROUPS: readonly (readonly string[])[] = [
  ['log.retention.ms', 'log.retention.minutes', 'log.retention.hours'],
  ['log.roll.ms', 'log.roll.hours'],
  ['log.roll.jitter.ms', 'log.roll.jitter.hours'],
  ['log.flush.interval.ms', 'log.flush.scheduler.interval.ms'],
  ['log.dirs', 'log.dir'],
]

/** Returns the synonyms of a config in order of precedence, starting with the config itself. */
export function brokerConfigSynonyms(name: string): readonly string[] {
  for (const synonyms of BROKER_SYNONYM_GROUPS) {
    const index = synonyms.indexOf(name)
    if (index >= 0) return synonyms.slice(index)
  }
  return [name]
}
