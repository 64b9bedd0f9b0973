import { listConfigResources } from '../../protocol/generated/list-config-resources.ts'
import { KafkaError } from '../../protocol/index.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import { CONFIG_RESOURCE } from '../metadata/configs.ts'
import { brokerHandler } from './services.ts'

const SUPPORTED_RESOURCE_TYPES: readonly number[] = Object.values(CONFIG_RESOURCE)

const FIRST_VERSION_WITH_RESOURCE_TYPES = 1

/**
 * ListConfigResources (key 74), v0-v1: returns the resources that can have configs. Groups and client metrics
 * subscriptions are listed only if they have a config. v0 lists only client metrics subscriptions.
 */
export const listConfigResourcesHandler = brokerHandler({
  api: listConfigResources,
  versions: { min: 0, max: 1 },
  handle(request, { services, session, version }) {
    session.requireCluster('DESCRIBE_CONFIGS')
    const requestedTypes =
      request.resourceTypes.length === 0 ? SUPPORTED_RESOURCE_TYPES : request.resourceTypes
    const types =
      version < FIRST_VERSION_WITH_RESOURCE_TYPES ? [CONFIG_RESOURCE.CLIENT_METRICS] : requestedTypes
    if (!types.every((type) => SUPPORTED_RESOURCE_TYPES.includes(type)))
      throw new KafkaError('UNSUPPORTED_VERSION')
    return {
      errorCode: 0,
      configResources: [...new Set(types)].flatMap((resourceType) =>
        listResourceNames(services.image, resourceType).map((resourceName) => ({
          resourceName,
          resourceType,
        })),
      ),
    }
  },
  fail: (error) => ({ errorCode: error.code, configResources: [] }),
})

function listResourceNames(image: ClusterImage, resourceType: number): string[] {
  switch (resourceType) {
    case CONFIG_RESOURCE.TOPIC:
      return Array.from(image.topics.all(), ({ name }) => name)
    case CONFIG_RESOURCE.BROKER:
    case CONFIG_RESOURCE.BROKER_LOGGER:
      return image.unfencedBrokers().map(({ brokerId }) => String(brokerId))
    default:
      return image.configs.resourceNames(resourceType)
  }
}
