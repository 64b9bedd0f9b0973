/** Reads and changes configs of topics, brokers and groups. */
import { alterConfigs as alterConfigsApi } from '../../protocol/generated/alter-configs.ts'
import {
  type DescribeConfigsResponse,
  describeConfigs as describeConfigsApi,
} from '../../protocol/generated/describe-configs.ts'
import { incrementalAlterConfigs } from '../../protocol/generated/incremental-alter-configs.ts'
import { KafkaError } from '../../protocol/index.ts'
import type { CallScope } from '../call-scope.ts'
import type { ClientCore } from '../client-core.ts'
import { errorFromCode, SilentBrokerError, throwIfError } from '../failures.ts'
import { withRetries } from '../retry.ts'
import { sendItems } from '../send-items.ts'
import type {
  ConfigChange,
  ConfigDescription,
  ConfigQuery,
  ConfigResource,
  ResourceConfigs,
} from './admin.ts'

const RESOURCE_TYPE_IDS = { topic: 2, broker: 4, group: 32 } as const
const OPERATION_IDS = { set: 0, delete: 1, append: 2, subtract: 3 } as const

/** The id of the config source DYNAMIC_DEFAULT_BROKER_CONFIG: a cluster-wide default for all brokers. */
const DEFAULT_BROKER_SOURCE_ID = 3

/** Ids of the config sources for values that are set on the resource itself. */
const RESOURCE_SOURCE_IDS: Readonly<Record<ConfigResource['type'], readonly number[]>> = {
  topic: [1],
  broker: [2, DEFAULT_BROKER_SOURCE_ID],
  group: [8],
}

/** Placeholder broker id for requests that can be sent to any broker. */
const ANY_BROKER = -1

/**
 * Returns one result per resource, in the requested order. The configs of a specific broker are requested from that
 * broker, because no other broker can describe them.
 */
export async function describeConfigs(
  core: ClientCore,
  resources: readonly ConfigQuery[],
  scope: CallScope,
): Promise<ResourceConfigs[]> {
  const outcomes = await sendItems<ConfigQuery, ConfigDescription[]>(core, scope, {
    items: resources,
    handlers: {
      route: (items) => Promise.resolve(new Map(items.map((item) => [item, brokerIdForResource(item)]))),
      sendRequest: async (brokerId, items) => {
        const needsDetails = items.some(({ omitsDetails }) => omitsDetails !== true)
        const response = await core.request(
          describeConfigsApi,
          () => ({
            resources: items.map(({ type, name, keys }) => ({
              resourceType: RESOURCE_TYPE_IDS[type],
              resourceName: name,
              configurationKeys: keys ?? null,
            })),
            includeSynonyms: needsDetails,
            includeDocumentation: needsDetails,
          }),
          {
            broker: brokerId === ANY_BROKER ? 'any' : brokerId,
            scope,
            isFromMemory: items.every(({ type }) => type === 'broker'),
          },
        )
        return configsByQuery(response, items)
      },
      onFailure: (_item, error) => error instanceof SilentBrokerError || core.invalidateMetadata(),
    },
  })
  return [...outcomes].map(([{ type, name }, outcome]) =>
    outcome instanceof KafkaError
      ? { type, name, error: outcome, configs: [] }
      : { type, name, error: null, configs: outcome },
  )
}

/**
 * Returns the dynamic configs: the overrides of the resource itself and, for a broker, the cluster-wide dynamic
 * defaults.
 */
export function getDynamicConfigs({ type, configs }: ResourceConfigs): ConfigDescription[] {
  return configs.filter(({ sourceId }) => RESOURCE_SOURCE_IDS[type].includes(sourceId))
}

interface AlterConfigsInput {
  readonly resource: ConfigResource
  readonly changes: readonly ConfigChange[]
  readonly validateOnly: boolean
}

/** Changes the configs of one resource. Rejects with a `KafkaError` if the broker returns an error. */
export function alterConfigs(core: ClientCore, input: AlterConfigsInput, scope: CallScope): Promise<void> {
  return withRetries(core.runtime, scope, {
    attempt: async () => {
      try {
        await alterIncrementally(core, input, scope)
      } catch (error) {
        const isUnsupported = error instanceof KafkaError && error.errorName === 'UNSUPPORTED_VERSION'
        if (!isUnsupported) throw error
        await alterWithExistingConfigs(core, input, scope)
      }
    },
    onFailure: () => core.invalidateMetadata(),
  })
}

async function alterIncrementally(
  core: ClientCore,
  { resource, changes, validateOnly }: AlterConfigsInput,
  scope: CallScope,
): Promise<void> {
  const response = await core.request(
    incrementalAlterConfigs,
    () => ({
      resources: [
        {
          resourceType: RESOURCE_TYPE_IDS[resource.type],
          resourceName: resource.name,
          configs: changes.map(({ name, operation, value }) => ({
            name,
            configOperation: OPERATION_IDS[operation],
            value,
          })),
        },
      ],
      validateOnly,
    }),
    { broker: alterRequestDestination(resource), scope },
  )
  for (const resourceResult of response.responses)
    throwIfError(resourceResult.errorCode, resourceResult.errorMessage, 'AlterConfigs')
}

/**
 * Applies the changes with AlterConfigs. That API replaces all configs of the resource, so the request must include the
 * unchanged configs. The client cannot include unchanged sensitive configs, because brokers do not return their values.
 * @throws KafkaError INVALID_CONFIG if the resource has a sensitive config that `changes` does not set or delete.
 */
async function alterWithExistingConfigs(
  core: ClientCore,
  { resource, changes, validateOnly }: AlterConfigsInput,
  scope: CallScope,
): Promise<void> {
  const [description] = await describeConfigs(core, [resource], scope)
  if (description === undefined || description.error !== null) {
    throw description?.error ?? new KafkaError('UNKNOWN_SERVER_ERROR')
  }
  // The description of one broker also lists the cluster-wide defaults. These defaults must not become overrides of
  // that broker.
  const overrides = getDynamicConfigs(description).filter(
    ({ sourceId }) => resource.name === '' || sourceId !== DEFAULT_BROKER_SOURCE_ID,
  )
  const lostConfig = overrides.find(
    ({ name, isSensitive }) =>
      isSensitive &&
      !changes.some(
        (change) => change.name === name && (change.operation === 'set' || change.operation === 'delete'),
      ),
  )
  if (lostConfig !== undefined) {
    throw new KafkaError(
      'INVALID_CONFIG',
      `This change would delete ${lostConfig.name}, because brokers before Kafka 2.3 replace all configs. Set ${lostConfig.name} in the same change`,
    )
  }
  const effectiveValues = new Map(description.configs.map(({ name, value }) => [name, value]))
  const newValues = new Map(
    overrides.filter(({ isSensitive }) => !isSensitive).map(({ name, value }) => [name, value]),
  )
  for (const change of changes) applyChange(newValues, effectiveValues, change)
  const response = await core.request(
    alterConfigsApi,
    () => ({
      resources: [
        {
          resourceType: RESOURCE_TYPE_IDS[resource.type],
          resourceName: resource.name,
          configs: [...newValues].map(([name, value]) => ({ name, value })),
        },
      ],
      validateOnly,
    }),
    { broker: alterRequestDestination(resource), scope },
  )
  for (const resourceResult of response.responses)
    throwIfError(resourceResult.errorCode, resourceResult.errorMessage, 'AlterConfigs')
}

function applyChange(
  newValues: Map<string, string | null>,
  effectiveValues: ReadonlyMap<string, string | null>,
  { name, operation, value }: ConfigChange,
): void {
  if (operation === 'delete') {
    newValues.delete(name)
    return
  }
  if (operation === 'set') {
    newValues.set(name, value)
    return
  }
  const currentEntries = (newValues.get(name) ?? effectiveValues.get(name) ?? '')
    .split(',')
    .filter((entry) => entry !== '')
  const changedEntries = (value ?? '').split(',')
  const otherEntries = currentEntries.filter((entry) => !changedEntries.includes(entry))
  newValues.set(
    name,
    (operation === 'append' ? [...otherEntries, ...changedEntries] : otherEntries).join(','),
  )
}

function brokerIdForResource(resource: ConfigResource): number {
  return resource.type === 'broker' && /^\d+$/.test(resource.name) ? Number(resource.name) : ANY_BROKER
}

function alterRequestDestination(resource: ConfigResource): number | 'controller' {
  const brokerId = brokerIdForResource(resource)
  return brokerId === ANY_BROKER ? 'controller' : brokerId
}

function configsByQuery(
  response: DescribeConfigsResponse,
  items: readonly ConfigQuery[],
): Map<ConfigQuery, ConfigDescription[] | KafkaError> {
  const outcomes = new Map<ConfigQuery, ConfigDescription[] | KafkaError>()
  for (const resourceResult of response.results) {
    const item = items.find(
      ({ type, name }) =>
        RESOURCE_TYPE_IDS[type] === resourceResult.resourceType && name === resourceResult.resourceName,
    )
    if (item === undefined) continue
    const configs = resourceResult.configs.map((config) => ({
      name: config.name,
      value: config.value,
      sourceId: Math.max(0, config.configSource),
      isReadOnly: config.readOnly,
      isSensitive: config.isSensitive,
      typeId: config.configType,
      documentation: config.documentation,
      synonyms: config.synonyms.map(({ name, value, source }) => ({ name, value, sourceId: source })),
    }))
    const error = errorFromCode(resourceResult.errorCode, resourceResult.errorMessage, 'DescribeConfigs')
    outcomes.set(item, error === null ? configs : explainError(item, error))
  }
  return outcomes
}

/** MSK Serverless and Event Hubs hide the configs of their brokers behind errors that Kafka uses for other causes. */
function explainError({ type }: ConfigQuery, error: KafkaError): KafkaError {
  // Words of Apache Kafka.
  const isHidden =
    type === 'broker' &&
    ['INVALID_REQUEST', 'UNKNOWN_TOPIC_OR_PARTITION'].includes(error.errorName) &&
    !/broker id/i.test(error.message)
  const message = `The cluster does not support reading the configs of its brokers (${error.errorName})`
  return isHidden ? new KafkaError('INVALID_REQUEST', message, { cause: error }) : error
}
