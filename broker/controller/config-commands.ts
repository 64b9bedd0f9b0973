/** Config commands. The functions are pure: they decide based on the metadata image and the request. Each resource has its own result. */
import { applyIncremental, type ConfigScope, replaceAll } from '../config/alter.ts'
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
export interface AlteredResource {
  readonly errorCode: number
  readonly errorMessage: string | null
  readonly resourceType: number
  readonly resourceName: string
}

interface Resource {
  readonly resourceType: number
  readonly resourceName: string
}

/** Applies the operations set, delete, append and subtract to the overrides of each resource. */
export function incrementalAlterConfigs(
  image: ClusterImage,
  request: IncrementalAlterConfigsRequest,
  staticConfigs: ReadonlyMap<string, string>,
): Decision<readonly AlteredResource[]> {
  return alterResources(image, request, (resource, current, scope) =>
    applyIncremental(
      scope,
      current,
      resource.configs.map(({ name, configOperation, value }) => ({
        name,
        operation: configOperation,
        value,
      })),
      brokerSources(image, staticConfigs),
    ),
  )
}

/** Replaces all overrides of each resource. */
export function alterConfigs(
  image: ClusterImage,
  request: AlterConfigsRequest,
  staticConfigs: ReadonlyMap<string, string>,
): Decision<readonly AlteredResource[]> {
  return alterResources(image, request, (resource, _current, scope) =>
    replaceAll(
      scope,
      resource.configs.map(({ name, value }) => [name, value] as const),
      brokerSources(image, staticConfigs),
    ),
  )
}

function alterResources<R extends Resource>(
  image: ClusterImage,
  request: { readonly resources: readonly R[]; readonly validateOnly: boolean },
  change: (
    resource: R,
    current: ReadonlyMap<string, string>,
    scope: ConfigScope,
  ) => ReadonlyMap<string, string>,
): Decision<readonly AlteredResource[]> {
  const records: MetadataRecord[] = []
  const seen = new Set<string>()
  const response = request.resources.map((resource): AlteredResource => {
    const { resourceType, resourceName } = resource
    try {
      const key = `${resourceType}:${resourceName}`
      if (seen.has(key))
        throw new KafkaError('INVALID_REQUEST', 'The request contains the resource more than once')
      seen.add(key)
      const scope = scopeOf(image, resource)
      const current = image.configs.get(resourceType, resourceName)
      const changed = change(resource, current, scope)
      for (const [name, value] of changed) checkConfigLength(name, value)
      if (!request.validateOnly) records.push(...differenceRecords(resource, current, changed))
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

/** @throws KafkaError if the resource does not exist or cannot have configs. */
function scopeOf(image: ClusterImage, { resourceType, resourceName }: Resource): ConfigScope {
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

function differenceRecords(
  { resourceType, resourceName }: Resource,
  before: ReadonlyMap<string, string>,
  after: ReadonlyMap<string, string>,
): MetadataRecord[] {
  const recordOf = (name: string, value: string | null): MetadataRecord => ({
    type: 'ConfigRecord',
    resourceType,
    resourceName,
    name,
    value,
  })
  return [
    ...[...after]
      .filter(([name, value]) => before.get(name) !== value)
      .map(([name, value]) => recordOf(name, value)),
    ...[...before.keys()].filter((name) => !after.has(name)).map((name) => recordOf(name, null)),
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
export function brokerSources(
  image: ClusterImage,
  staticConfigs: ReadonlyMap<string, string>,
): BrokerConfigSources {
  return {
    static: staticConfigs,
    dynamicDefault: image.configs.get(CONFIG_RESOURCE.BROKER, ALL_BROKERS),
    dynamic: new Map(),
  }
}
