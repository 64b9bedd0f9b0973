import { KafkaError } from '../wire/kafka-error.ts'
import { brokerConfigs } from './broker-configs.ts'
import { clientMetricsConfigs } from './client-metrics-configs.ts'
import { type ConfigCatalogue, type ConfigDefinition, listItems, validateValue } from './definition.ts'
import { groupConfigs } from './group-configs.ts'
import { findGroupConfigProblem } from './group-settings.ts'
import {
  type BrokerConfigSources,
  type ConfigValues,
  NO_BROKER_CONFIGS,
  resolveTopicConfig,
} from './resolve.ts'
import { findTieringProblem, type OverrideChange } from './tiering-rules.ts'
import { findTopicConfigProblem, topicConfigs } from './topic-configs.ts'

/**
 * Changes the config overrides of a resource, such as a topic or a broker. AlterConfigs replaces all overrides;
 * IncrementalAlterConfigs applies individual operations. All functions are pure.
 */

/** Matches the prefix of a broker config that applies to a single listener: `listener.name.<listener>.<config>`. */
const LISTENER_PREFIX = /^listener\.name\.[^.]*\./

/** Key and certificate configs, which can be changed only per listener. */
const LISTENER_ONLY_CONFIG_PATTERN = /^ssl\.(key|keystore|truststore)\./

/** Listener-prefixed configs that can also be set as a cluster-wide default. */
const CLUSTER_WIDE_LISTENER_CONFIGS: ReadonlySet<string> = new Set([
  'max.connections',
  'max.connection.creation.rate',
  'num.network.threads',
])

/** The type of the resource whose configs change. `all-brokers` is the broker resource with an empty name. */
export type ConfigScope = 'topic' | 'broker' | 'all-brokers' | 'group' | 'client-metrics'

/** The IncrementalAlterConfigs operations and their ids in the Kafka protocol. */
export const CONFIG_OPERATIONS = { SET: 0, DELETE: 1, APPEND: 2, SUBTRACT: 3 } as const

/** One operation of IncrementalAlterConfigs. */
export interface ConfigOperation {
  readonly name: string
  /** See `CONFIG_OPERATIONS`. */
  readonly operation: number
  readonly value: string | null
}

/**
 * Returns an error message if the value is invalid or the config name is unknown. Otherwise, returns null.
 *
 */
export function validateConfig(scope: ConfigScope, name: string, value: string): string | null {
  const definition = catalogueForScope(scope).get(name)
  return definition === undefined ? unknownNameMessage(scope, name) : validateValue(definition, value)
}

/**
 * Applies `operations` to the `currentOverrides` overrides, and returns the new overrides. Does not change its arguments. As in
 * Kafka, unknown broker config names are accepted, because plugins can have their own configs.
 * @param brokerConfigSources the broker configs. If a topic has no override for a config, APPEND and SUBTRACT start
 * from the value that the topic inherits from these configs.
 * @throws KafkaError INVALID_REQUEST for a malformed or duplicate operation, or if a broker config cannot be set to the
 * value. All other errors are INVALID_CONFIG.
 */
export function applyIncrementalChanges(
  scope: ConfigScope,
  currentOverrides: ConfigValues,
  operations: readonly ConfigOperation[],
  brokerConfigSources: BrokerConfigSources = NO_BROKER_CONFIGS,
): Map<string, string> {
  const newOverrides = new Map(currentOverrides)
  const seenNames = new Set<string>()
  for (const operation of operations) {
    if (seenNames.has(operation.name)) {
      throw new KafkaError('INVALID_REQUEST', `Config ${operation.name} appears more than once`)
    }
    seenNames.add(operation.name)
    if (operation.operation === CONFIG_OPERATIONS.DELETE) {
      newOverrides.delete(operation.name)
      continue
    }
    const value = applyOperation(definitionFor(scope, operation.name), operation, () => {
      const override = newOverrides.get(operation.name)
      if (override !== undefined) return override
      return scope === 'topic'
        ? resolveTopicConfig(operation.name, newOverrides, brokerConfigSources)
        : (definitionFor(scope, operation.name)?.default ?? '')
    })
    checkConfigValue(scope, operation.name, value)
    newOverrides.set(operation.name, value)
  }
  checkCrossConfigRules(scope, { oldOverrides: currentOverrides, newOverrides }, brokerConfigSources)
  return newOverrides
}

/**
 * Validates `requestedConfigs` and returns them as the new overrides, which replace all existing ones.
 * @throws KafkaError INVALID_REQUEST for a null value or an invalid broker config. All other errors are INVALID_CONFIG.
 */
export function replaceOverrides(
  scope: ConfigScope,
  requestedConfigs: Iterable<readonly [string, string | null]>,
  brokerConfigSources: BrokerConfigSources = NO_BROKER_CONFIGS,
  oldOverrides: ConfigValues = new Map(),
): Map<string, string> {
  const newOverrides = new Map<string, string>()
  for (const [name, value] of requestedConfigs) {
    if (value === null) throw new KafkaError('INVALID_REQUEST', `Null value not supported for: ${name}`)
    checkConfigValue(scope, name, value)
    newOverrides.set(name, value)
  }
  checkCrossConfigRules(scope, { oldOverrides, newOverrides }, brokerConfigSources)
  return newOverrides
}

/** Validates the configs of a new topic. @throws KafkaError INVALID_CONFIG if a config is invalid. */
export function validateTopicConfigs(
  configs: ReadonlyMap<string, string | null>,
  brokerConfigSources: BrokerConfigSources = NO_BROKER_CONFIGS,
): void {
  for (const [name, value] of configs) {
    if (value === null) throw invalidConfigError(`Null value not supported for topic configs: ${name}`)
  }
  replaceOverrides('topic', configs, brokerConfigSources)
}

/**
 * Returns one error message for each invalid static config of a broker. A config with an unknown name counts as
 * invalid.
 */
export function findStaticConfigProblems(configs: ConfigValues): string[] {
  const problems: string[] = []
  for (const [name, value] of configs) {
    const definition = brokerConfigs.get(name)
    const problem =
      definition === undefined ? unknownNameMessage('broker', name) : validateValue(definition, value)
    if (problem !== null) problems.push(problem)
  }
  return problems
}

function catalogueForScope(scope: ConfigScope): ConfigCatalogue {
  switch (scope) {
    case 'topic':
      return topicConfigs
    case 'group':
      return groupConfigs
    case 'client-metrics':
      return clientMetricsConfigs
    case 'broker':
    case 'all-brokers':
      return brokerConfigs
  }
}

/**
 * Returns the definition of a config, or undefined if the name is unknown. Also accepts names with a listener prefix.
 */
function definitionFor(scope: ConfigScope, name: string): ConfigDefinition | undefined {
  return catalogueForScope(scope).get(isBrokerScope(scope) ? name.replace(LISTENER_PREFIX, '') : name)
}

function isBrokerScope(scope: ConfigScope): boolean {
  return scope === 'broker' || scope === 'all-brokers'
}

/**
 * Throws a KafkaError if the config cannot be set to `value`: INVALID_REQUEST for brokers, INVALID_CONFIG for all other
 * resources.
 */
function checkConfigValue(scope: ConfigScope, name: string, value: string): void {
  const definition = definitionFor(scope, name)
  if (!isBrokerScope(scope)) {
    throwIfInvalid(
      definition === undefined ? unknownNameMessage(scope, name) : validateValue(definition, value),
    )
    return
  }
  const problem =
    findBrokerUpdateProblem(scope, name) ??
    (definition === undefined ? null : validateValue(definition, value))
  if (problem !== null) throw new KafkaError('INVALID_REQUEST', problem)
}

/**
 * Returns the reason why this config cannot be updated dynamically in this scope, or null. Source:
 * DynamicBrokerConfig.validateConfigs.
 */
function findBrokerUpdateProblem(scope: ConfigScope, name: string): string | null {
  const updateMode = brokerConfigs.get(name)?.updateMode
  if (updateMode === 'read-only') return `Cannot update this config dynamically: ${name}`
  if (LISTENER_ONLY_CONFIG_PATTERN.test(name))
    return `Cannot update this config without a listener: set listener.name.<listener>.${name}`
  if (scope === 'broker') return null
  const unprefixedName = name.replace(LISTENER_PREFIX, '')
  const isPerBroker =
    updateMode === 'per-broker' ||
    (unprefixedName !== name && !CLUSTER_WIDE_LISTENER_CONFIGS.has(unprefixedName))
  return isPerBroker ? `Cannot update this config at cluster level, only per broker: ${name}` : null
}

function applyOperation(
  definition: ConfigDefinition | undefined,
  change: ConfigOperation,
  getCurrentValue: () => string,
): string {
  const { name, operation, value } = change
  if (value === null) throw new KafkaError('INVALID_REQUEST', `Null value not supported for config ${name}`)
  switch (operation) {
    case CONFIG_OPERATIONS.SET:
      return value
    case CONFIG_OPERATIONS.APPEND:
    case CONFIG_OPERATIONS.SUBTRACT: {
      const isAppend = operation === CONFIG_OPERATIONS.APPEND
      if (definition?.type !== 'LIST') {
        throw invalidConfigError(
          `Can't ${isAppend ? 'APPEND' : 'SUBTRACT'} to config ${name}: its type is not LIST`,
        )
      }
      const currentItems = listItems(getCurrentValue())
      const changedItems = listItems(value)
      if (!isAppend) return currentItems.filter((item) => !changedItems.includes(item)).join(',')
      return [...new Set([...currentItems, ...changedItems])].join(',')
    }
    default:
      throw new KafkaError('INVALID_REQUEST', `Unknown config operation ${operation} for ${name}`)
  }
}

function checkCrossConfigRules(
  scope: ConfigScope,
  change: OverrideChange,
  brokerConfigSources: BrokerConfigSources,
): void {
  const overrides = change.newOverrides
  if (scope === 'group') throwIfInvalid(findGroupConfigProblem(overrides, brokerConfigSources))
  if (scope !== 'topic') return
  throwIfInvalid(findTieringProblem(change, brokerConfigSources))
  throwIfInvalid(findTopicConfigProblem((name) => resolveTopicConfig(name, overrides, brokerConfigSources)))
}

function unknownNameMessage(scope: ConfigScope, name: string): string {
  const kind = scope === 'all-brokers' ? 'broker' : scope
  return `Unknown ${kind} config name: ${name}`
}

function throwIfInvalid(problem: string | null): void {
  if (problem !== null) throw invalidConfigError(problem)
}

function invalidConfigError(message: string): KafkaError {
  return new KafkaError('INVALID_CONFIG', message)
}
