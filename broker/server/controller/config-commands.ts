/**
 * Commands that change configs. The functions are pure: their result depends only on the metadata image and the
 * request. The response has a separate result for each resource. Source: ConfigurationControlManager.
 */
import type { KafkaRelease } from '../../model/index.ts'
import { KafkaError, type MetadataRecord } from '../../protocol/index.ts'
import { CONFIG_OPERATIONS, checkConfigLength, checkOverrides, isBrokerScope } from '../config/alter.ts'
import type { BrokerConfigSources, ConfigValues } from '../config/resolve.ts'
import { clusterDefaults, MIN_ISR_CONFIG } from '../metadata/cluster-configs.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import {
  type AlterResult,
  answerResources,
  applyChange,
  parseBrokerId,
  type ResourceChange,
  scopeOf,
} from '../metadata/config-requests.ts'
import { ALL_BROKERS, CONFIG_RESOURCE } from '../metadata/configs.ts'
import { featureLevel, findLevelProblem } from '../metadata/features.ts'
import { LEADER_UNCHANGED } from '../metadata/replay.ts'
import { checkTopicName } from '../metadata/topic-name.ts'
import { NO_LEADER } from '../metadata/topics.ts'
import { checkRecordCount, type Decision } from './decision.ts'

/** AlterConfigs or IncrementalAlterConfigs. */
interface AlterRequest {
  readonly resources: readonly ResourceChange[]
  readonly validateOnly: boolean
}

interface AlterSettings {
  readonly staticConfigs: ConfigValues
  readonly release: KafkaRelease
}

/** Applies the `SET`, `DELETE`, `APPEND` and `SUBTRACT` operations to the overrides of each resource. */
export function incrementalAlterConfigs(
  image: ClusterImage,
  request: AlterRequest,
  settings: AlterSettings,
): Decision<readonly AlterResult[]> {
  return alterResources(image, request, { ...settings, replacesAll: false })
}

/** Replaces all overrides of each resource. */
export function alterConfigs(
  image: ClusterImage,
  request: AlterRequest,
  settings: AlterSettings,
): Decision<readonly AlterResult[]> {
  return alterResources(image, request, { ...settings, replacesAll: true })
}

function alterResources(
  image: ClusterImage,
  request: AlterRequest,
  { staticConfigs, release, replacesAll }: AlterSettings & { readonly replacesAll: boolean },
): Decision<readonly AlterResult[]> {
  const sources = brokerConfigSources(image, staticConfigs)
  const records: ConfigRecord[] = []
  const response = answerResources(request.resources, (requestedResource) => {
    const scope = scopeOf(requestedResource)
    const resourceName =
      scope === 'broker'
        ? String(parseBrokerId(requestedResource.resourceName))
        : requestedResource.resourceName
    const resource = { ...requestedResource, resourceName }
    const oldOverrides = image.configs.get(resource.resourceType, resourceName)
    const newOverrides = applyChange(scope, resource, replacesAll ? new Map() : oldOverrides)
    for (const [name, value] of newOverrides) checkConfigLength(name, value)
    if (scope === 'topic') checkTopicName(resourceName)
    // The rules between the configs of a broker need its own static configs, so that broker has checked them.
    checkOverrides(scope, { oldOverrides, newOverrides }, isBrokerScope(scope) ? null : sources)
    if (isBrokerScope(scope)) checkFeatures(image, resource, { release, replacesAll })
    if (scope === 'topic' && image.topics.get(resourceName) === undefined)
      throw new KafkaError('UNKNOWN_TOPIC_OR_PARTITION')
    if (scope === 'broker' && !image.brokers.has(Number(resourceName)))
      throw new KafkaError('BROKER_ID_NOT_REGISTERED', `Broker ${resourceName} is not registered`)
    for (const name of new Set([...newOverrides.keys(), ...oldOverrides.keys()])) {
      const value = newOverrides.get(name)
      if (value === oldOverrides.get(name)) continue
      records.push({
        type: 'ConfigRecord',
        resourceType: resource.resourceType,
        resourceName,
        name,
        value: value ?? null,
      })
    }
  })
  checkRecordCount(records.length)
  return {
    records: request.validateOnly ? [] : [...records, ...recordsThatClearElr(image, records)],
    response,
  }
}

type ConfigRecord = Extract<MetadataRecord, { type: 'ConfigRecord' }>

/** @throws KafkaError INVALID_CONFIG if the feature levels do not allow a change of broker configs. */
function checkFeatures(
  image: ClusterImage,
  { resourceType, resourceName, configs }: ResourceChange,
  { release, replacesAll }: { readonly release: KafkaRelease; readonly replacesAll: boolean },
): void {
  const findOperation = (configName: string) => configs.find(({ name }) => name === configName)
  const cordon = findOperation('cordoned.log.dirs')
  if (cordon !== undefined && cordon.configOperation !== CONFIG_OPERATIONS.DELETE) {
    const problem = findLevelProblem(image, release, 'A cordoned log directory')
    if (problem !== null) throw new KafkaError('INVALID_CONFIG', problem)
  }
  if (featureLevel(image, 'eligible.leader.replicas.version') === 0) return
  const minIsr = findOperation(MIN_ISR_CONFIG)
  if (resourceName === ALL_BROKERS) {
    if (replacesAll ? minIsr !== undefined : minIsr?.configOperation !== CONFIG_OPERATIONS.DELETE) return
    throw new KafkaError(
      'INVALID_CONFIG',
      'The cluster-wide min.insync.replicas cannot be removed while eligible leader replicas are enabled. Set it to another value, and include it in AlterConfigs',
    )
  }
  // Earlier versions of Loupe have stored this config for single brokers.
  if (minIsr === undefined || image.configs.get(resourceType, resourceName).has(MIN_ISR_CONFIG)) return
  throw new KafkaError(
    'INVALID_CONFIG',
    'One broker cannot have its own min.insync.replicas while eligible leader replicas are enabled. Set it for all brokers, or for a topic',
  )
}

/**
 * With another `min.insync.replicas`, a leader can acknowledge records that its eligible leader replicas lack. Kafka
 * forgets these replicas in every partition. Loupe keeps them in a partition without a leader, where nothing is written.
 */
function recordsThatClearElr(image: ClusterImage, records: readonly ConfigRecord[]): MetadataRecord[] {
  const changes = records.filter(({ name }) => name === MIN_ISR_CONFIG)
  const topics = changes.some(({ resourceType }) => resourceType === CONFIG_RESOURCE.BROKER)
    ? [...image.topics.all()]
    : changes.flatMap(({ resourceName }) => image.topics.get(resourceName) ?? [])
  return topics.flatMap(({ topicId, partitions }) =>
    partitions
      .filter(
        ({ leaderId, eligibleLeaderReplicas }) => leaderId !== NO_LEADER && eligibleLeaderReplicas.length > 0,
      )
      .map(({ partition }) => ({
        type: 'PartitionChangeRecord',
        topicId,
        partitionId: partition,
        isr: null,
        leader: LEADER_UNCHANGED,
        replicas: null,
        addingReplicas: null,
        removingReplicas: null,
        eligibleLeaderReplicas: [],
        lastKnownElr: [],
        leaderRecoveryState: -1,
        directories: null,
      })),
  )
}

/** Returns the sources of the broker configs that topics inherit. Per-broker overrides are not included. */
export function brokerConfigSources(image: ClusterImage, staticConfigs: ConfigValues): BrokerConfigSources {
  return { static: staticConfigs, dynamicDefault: clusterDefaults(image, staticConfigs), dynamic: new Map() }
}
