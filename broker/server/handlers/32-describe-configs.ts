import { unreachable } from '../../base/index.ts'
import {
  type DescribeConfigsRequest,
  type DescribeConfigsRequestResource,
  type DescribeConfigsResponseResultInput,
  describeConfigs,
} from '../../protocol/generated/describe-configs.ts'
import { errorCode, KafkaError } from '../../protocol/index.ts'
import {
  type DescribedConfig,
  describeBrokerConfigs,
  describeClientMetricsConfigs,
  describeDefaultBrokerConfigs,
  describeGroupConfigs,
  describeTopicConfigs,
} from '../config/resolve.ts'
import { ALL_BROKERS, CONFIG_RESOURCE } from '../metadata/configs.ts'
import { checkTopicName } from '../metadata/topic-name.ts'
import { requireConfigAccess, requireOwnBrokerId } from './config-access.ts'
import type { RequestContext } from './handler.ts'
import { type BrokerServices, brokerHandler } from './services.ts'

/**
 * DescribeConfigs (key 32), v1-v4: returns the configs of a topic, broker, group or client metrics
 * subscription, or the log levels of a broker. Each config includes its value, source, synonyms, type and documentation. As in Apache Kafka, a broker
 * returns only its own broker configs.
 */
export const describeConfigsHandler = brokerHandler({
  api: describeConfigs,
  versions: { min: 1, max: 4 },
  handle(request, context) {
    const knownTypes: readonly number[] = Object.values(CONFIG_RESOURCE)
    const unknown = request.resources.find(({ resourceType }) => !knownTypes.includes(resourceType))
    // As in Kafka, one unknown type fails the whole request.
    if (unknown === undefined)
      return { results: request.resources.map((resource) => describeResource(context, request, resource)) }
    return {
      results: request.resources.map(({ resourceType, resourceName }) => ({
        errorCode: errorCode('INVALID_REQUEST'),
        errorMessage: `Configs of resource type ${unknown.resourceType} are not supported`,
        resourceType,
        resourceName,
        configs: [],
      })),
    }
  },
})

function describeResource(
  { services, session }: RequestContext<BrokerServices>,
  request: DescribeConfigsRequest,
  resource: DescribeConfigsRequestResource,
): DescribeConfigsResponseResultInput {
  const { resourceType, resourceName } = resource
  try {
    requireConfigAccess(session, 'DESCRIBE_CONFIGS', resource)
    const configs = describeResourceConfigs(services, resource).map((config) => ({
      name: config.name,
      value: config.value,
      readOnly: config.isReadOnly,
      configSource: config.source,
      isSensitive: config.isSensitive,
      synonyms: request.includeSynonyms ? config.synonyms : [],
      configType: config.typeId,
      documentation: request.includeDocumentation ? config.documentation : null,
    }))
    return { errorCode: 0, errorMessage: null, resourceType, resourceName, configs }
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    const code = errorCode(error.errorName)
    return { errorCode: code, errorMessage: error.message, resourceType, resourceName, configs: [] }
  }
}

function describeResourceConfigs(
  services: BrokerServices,
  resource: DescribeConfigsRequestResource,
): readonly DescribedConfig[] {
  const { resourceType, resourceName, configurationKeys } = resource
  const keys = configurationKeys?.length === 0 ? null : configurationKeys
  const { configs, image, brokerId } = services
  switch (resourceType) {
    case CONFIG_RESOURCE.TOPIC:
      checkTopicName(resourceName)
      if (image.topics.get(resourceName) === undefined) throw new KafkaError('UNKNOWN_TOPIC_OR_PARTITION')
      return describeTopicConfigs(configs.overrides(resourceType, resourceName), configs.sources, keys)
    case CONFIG_RESOURCE.BROKER:
      if (resourceName === ALL_BROKERS)
        return describeDefaultBrokerConfigs(configs.sources.dynamicDefault, keys)
      requireOwnBrokerId(resource, brokerId)
      return describeBrokerConfigs(configs.sources, keys)
    case CONFIG_RESOURCE.BROKER_LOGGER:
      requireOwnBrokerId(resource, brokerId)
      return services.logLevels.describe(keys)
    case CONFIG_RESOURCE.GROUP:
      if (resourceName === '') throw new KafkaError('INVALID_REQUEST', 'Group name must not be empty')
      return describeGroupConfigs(configs.overrides(resourceType, resourceName), configs.sources, keys)
    case CONFIG_RESOURCE.CLIENT_METRICS:
      if (resourceName === '')
        throw new KafkaError('INVALID_REQUEST', 'Client metrics subscription name must not be empty')
      return describeClientMetricsConfigs(configs.overrides(resourceType, resourceName), keys)
    default:
      return unreachable('the handler has checked the resource type', { resourceType })
  }
}
