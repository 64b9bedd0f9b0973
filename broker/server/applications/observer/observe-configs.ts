/** Counts the configs that Loupe has accepted from a client, and that Apache Kafka would refuse. */
import { KAFKA_RELEASES, parseRelease } from '../../../model/index.ts'
import { CONFIG_OPERATIONS } from '../../config/alter.ts'
import { groupConfigs } from '../../config/group-configs.ts'
import { topicConfigs } from '../../config/topic-configs.ts'
import { MIN_ISR_CONFIG } from '../../metadata/cluster-configs.ts'
import { type AlterResult, keyOfResource, type ResourceChange } from '../../metadata/config-requests.ts'
import { ALL_BROKERS, CONFIG_RESOURCE } from '../../metadata/configs.ts'
import { featureLevel } from '../../metadata/features.ts'
import type { Exchange } from './observed-client.ts'

/** `results` tells which of the changes the broker has accepted. */
export function observeConfigs(
  exchange: Exchange,
  changes: readonly ResourceChange[],
  results: readonly Omit<AlterResult, 'errorMessage'>[],
): void {
  const acceptedKeys = new Set(results.filter(({ errorCode }) => errorCode === 0).map(keyOfResource))
  for (const change of changes.filter((resource) => acceptedKeys.has(keyOfResource(resource))))
    for (const { name, configOperation } of change.configs) {
      const reason =
        configOperation === CONFIG_OPERATIONS.DELETE ? null : findRefusalReason(exchange, change, name)
      if (reason !== null) exchange.tallies.count('onlyInLoupe', name, reason)
    }
}

function findRefusalReason(
  { context: { services } }: Exchange,
  resource: ResourceChange,
  name: string,
): string | null {
  const { image, release } = services
  if (resource.resourceType === CONFIG_RESOURCE.BROKER) {
    const hasElr = featureLevel(image, 'eligible.leader.replicas.version') > 0
    return hasElr && name === MIN_ISR_CONFIG && resource.resourceName !== ALL_BROKERS
      ? 'With eligible leader replicas, one broker cannot have its own value.'
      : null
  }
  const definition = (resource.resourceType === CONFIG_RESOURCE.GROUP ? groupConfigs : topicConfigs).get(name)
  if (definition?.isLoupeOnly === true) return 'Only Loupe and Confluent’s brokers have this config.'
  const firstRelease = parseRelease(definition?.firstRelease ?? '')
  return firstRelease !== null && KAFKA_RELEASES.indexOf(firstRelease) > KAFKA_RELEASES.indexOf(release)
    ? `The cluster acts as Kafka ${release}, and this config is new in Kafka ${firstRelease}.`
    : null
}
