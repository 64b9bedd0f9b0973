/**
 * Commands that change configs. The functions are pure: their result depends only on the metadata image and the
 * request. The response has a separate result for each resource.
 */
import { applyIncrementalChanges, type ConfigScope, replaceOverrides } from '../config/alter.ts'
import type { BrokerConfigSources } from '../config/resolve.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import { ALL_BROKERS, CONFIG_RESOURCE } from '../metadata/configs.ts'
import type { AlterConfigsRequest } from '../wire/generated/alter-configs.ts'
import type { IncrementalAlterConfigsRequest } from '../wire/generated/incremental-alter-configs.ts'
import { errorCode, KafkaError } from '../wire/kafka-error.ts'
import type { MetadataRecord } from '../wire/metadata-record.ts'
import type { Decision } from './decision.ts'

/** Maximum length of a config value in bytes. Older protocol versions cannot encode longer strings. */
const MAX_CONFIG_VALUE_BYTES = 32_767

/** The result for one resource in AlterConfigs and IncrementalAlterConfigs. */
export interface AlterResourceResult {
  readonly errorCode: number
  readonly errorMessage: string | null
  readonly resourceType: number
  readonly resourceName: string
}

interface Resource {
  readonly resourceType: number
  readonly resourceName: string
}

/** Applies the `SET`, `DELETE`, `APPEND` and `SUBTRACT` operations to the overrides of each resource. */
export function incrementalAlterConfigs(
  image: ClusterImage,
  request: IncrementalAlterConfigsRequest,
  staticConfigs: ReadonlyMap<string, string>,
): Decision<readonly AlterResourceResult[]> {
  return alterResources(image, request, (resource, currentConfigs, scope) =>
    applyIncrementalChanges(
      scope,
      currentConfigs,
      resource.configs.map(({ name, configOperation, value }) => ({
        name,
        operation: configOperation,
        value,
      })),
      brokerConfigSources(image, staticConfigs),
    ),
  )
}

/** Replaces all overrides of each resource. */
export function alterConfigs(
  image: ClusterImage,
  request: AlterConfigsRequest,
  staticConfigs: ReadonlyMap<string, string>,
): Decision<readonly AlterResourceResult[]> {
  return alterResources(image, request, (resource, currentConfigs, scope) =>
    replaceOverrides(
      scope,
      resource.configs.map(({ name, value }) => [name, value] as const),
      brokerConfigSources(image, staticConfigs),
      currentConfigs,
    ),
  )
}

function alterResources<R extends Resource>(
  image: ClusterImage,
  request: { readonly resources: readonly R[]; readonly validateOnly: boolean },
  applyChange: (
    resource: R,
    currentConfigs: ReadonlyMap<string, string>,
    scope: ConfigScope,
  ) => ReadonlyMap<string, string>,
): Decision<readonly AlterResourceResult[]> {
  const records: MetadataRecord[] = []
  const seenResourceKeys = new Set<string>()
  const response = request.resources.map((resource): AlterResourceResult => {
    const { resourceType, resourceName } = resource
    try {
      const key = `${resourceType}:${resourceName}`
      if (seenResourceKeys.has(key))
        throw new KafkaError('INVALID_REQUEST', 'The request contains the resource more than once')
      seenResourceKeys.add(key)
      const scope = resolveConfigScope(image, resource)
      const currentConfigs = image.configs.get(resourceType, resourceName)
      const newConfigs = applyChange(resource, currentConfigs, scope)
      for (const [name, value] of newConfigs) checkConfigLength(name, value)
      if (!request.validateOnly)
        records.push(...recordsForConfigChanges(resource, currentConfigs, newConfigs))
      return { errorCode: 0, errorMessage: null, resourceType, resourceName }
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      return {
        errorCode: errorCode(error.errorName),
        errorMessage: error.message,
        resourceType,
        resourceName,
      }
    }
  })
  return { records, response }
}

/** Returns the config scope of a resource. @throws KafkaError if the resource does not exist or cannot have configs. */
function resolveConfigScope(image: ClusterImage, { resourceType, resourceName }: Resource): ConfigScope {
  switch (resourceType) {
    case CONFIG_RESOURCE.TOPIC:
      if (image.topics.get(resourceName) === undefined) throw new KafkaError('UNKNOWN_TOPIC_OR_PARTITION')
      return 'topic'
    case CONFIG_RESOURCE.BROKER:
      if (resourceName === ALL_BROKERS) return 'all-brokers'
      if (!/^\d+$/.test(resourceName)) {
        throw new KafkaError('INVALID_REQUEST', `"${resourceName}" is not a broker id`)
      }
      if (!image.brokers.has(Number(resourceName))) {
        throw new KafkaError('INVALID_REQUEST', `Broker ${resourceName} is not registered`)
      }
      return 'broker'
    case CONFIG_RESOURCE.GROUP:
      if (resourceName === '') throw new KafkaError('INVALID_REQUEST', 'The group id is empty')
      return 'group'
    case CONFIG_RESOURCE.CLIENT_METRICS:
      if (resourceName === '')
        throw new KafkaError('INVALID_REQUEST', 'The name of the subscription is empty')
      return 'client-metrics'
    default:
      throw new KafkaError('INVALID_REQUEST', `Configs of resource type ${resourceType} are not supported`)
  }
}

function recordsForConfigChanges(
  { resourceType, resourceName }: Resource,
  oldConfigs: ReadonlyMap<string, string>,
  newConfigs: ReadonlyMap<string, string>,
): MetadataRecord[] {
  const configRecord = (name: string, value: string | null): MetadataRecord => ({
    type: 'ConfigRecord',
    resourceType,
    resourceName,
    name,
    value,
  })
  return [
    ...[...newConfigs]
      .filter(([name, value]) => oldConfigs.get(name) !== value)
      .map(([name, value]) => configRecord(name, value)),
    ...[...oldConfigs.keys()].filter((name) => !newConfigs.has(name)).map((name) => configRecord(name, null)),
  ]
}

/** @throws KafkaError INVALID_CONFIG if the value is too long for older protocol versions. */
export function checkConfigLength(name: string, value: string): void {
  if (Buffer.byteLength(value) <= MAX_CONFIG_VALUE_BYTES) return
  throw new KafkaError(
    'INVALID_CONFIG',
    `The value of ${name} is longer than ${MAX_CONFIG_VALUE_BYTES} bytes`,
  )
}

/**
 * Returns the sources of the broker configs that topics inherit. Per-broker overrides are not included.
 */
export function brokerConfigSources(
  image: ClusterImage,
  staticConfigs: ReadonlyMap<string, string>,
): BrokerConfigSources {
  return {
    static: staticConfigs,
    dynamicDefault: image.configs.get(CONFIG_RESOURCE.BROKER, ALL_BROKERS),
    dynamic: new Map(),
  }
}
