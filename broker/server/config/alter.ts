import { findDuplicates } from '../../base/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import { brokerConfigs, LISTENER_PREFIX } from './broker-configs.ts'
import { findBrokerProblems } from './broker-rules.ts'
import { clientMetricsConfigs } from './client-metrics-configs.ts'
import { type ConfigCatalogue, type ConfigDefinition, listItems, validateValue } from './definition.ts'
import { groupConfigs } from './group-configs.ts'
import { findGroupProblems } from './group-rules.ts'
import { splitAsJava } from './java-values.ts'
import { type BrokerConfigSources, type ConfigValues, NO_BROKER_CONFIGS } from './resolve.ts'
import { topicConfigs } from './topic-configs.ts'
import { findTopicProblems, type OverrideChange } from './topic-rules.ts'

/**
 * Changes the config overrides of a resource, such as a topic or a broker. AlterConfigs replaces all overrides;
 * IncrementalAlterConfigs applies individual operations. All functions are pure. A change is refused only for the
 * problems that it adds, so that a resource whose stored configs are no longer valid can still be changed.
 */

/** Maximum length of a config value in bytes. Older protocol versions cannot encode longer strings. */
const MAX_CONFIG_VALUE_BYTES = 32_767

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
 * Applies `operations` to `currentOverrides`, and returns the new overrides, which `checkOverrides` must check. As in
 * Kafka, APPEND and SUBTRACT start from the default of the config, not from the value that a topic inherits.
 * @throws KafkaError INVALID_REQUEST for a malformed operation, or INVALID_CONFIG if a config is not a list.
 */
export function applyOperations(
  scope: ConfigScope,
  currentOverrides: ConfigValues,
  operations: readonly ConfigOperation[],
): Map<string, string> {
  const newOverrides = new Map(currentOverrides)
  // Kafka's controller knows the types of only topic and broker configs.
  const listCatalogue = scope === 'topic' || isBrokerScope(scope) ? catalogueForScope(scope) : null
  const unknown = operations.find(
    ({ operation }) => !Object.values<number>(CONFIG_OPERATIONS).includes(operation),
  )
  if (unknown !== undefined)
    throw new KafkaError(
      'INVALID_REQUEST',
      `Unknown config operation ${unknown.operation} for ${unknown.name}`,
    )
  for (const change of operations) {
    const { name } = change
    if (change.operation === CONFIG_OPERATIONS.DELETE) newOverrides.delete(name)
    else newOverrides.set(name, applyOperation(listCatalogue?.get(name), change, newOverrides.get(name)))
  }
  return newOverrides
}

/**
 * Checks the new overrides of a resource. As in Kafka, unknown broker config names are accepted, because plugins can
 * have their own configs.
 * @param sources null to check each config alone.
 * @throws KafkaError INVALID_REQUEST for a broker, and for the names and the interval of a client metrics
 * subscription. All other errors are INVALID_CONFIG.
 */
export function checkOverrides(
  scope: ConfigScope,
  change: OverrideChange,
  sources: BrokerConfigSources | null,
): void {
  const { oldOverrides, newOverrides } = change
  const changedConfigs = [...newOverrides].filter(([name, value]) => oldOverrides.get(name) !== value)
  // Kafka checks `interval.ms` before `match`, and their error codes differ.
  if (scope === 'client-metrics') changedConfigs.sort(([a], [b]) => a.localeCompare(b))
  for (const [name] of changedConfigs) checkName(scope, name)
  for (const [name, value] of changedConfigs) checkValue(scope, name, value)
  if (sources === null) return
  const oldProblems = new Set(findProblems(scope, { oldOverrides, newOverrides: oldOverrides }, sources))
  for (const problem of findProblems(scope, change, sources))
    if (!oldProblems.has(problem))
      throw new KafkaError(isBrokerScope(scope) ? 'INVALID_REQUEST' : 'INVALID_CONFIG', problem)
}

/** Validates the configs of a new topic. @throws KafkaError INVALID_CONFIG if a config is invalid. */
export function validateTopicConfigs(
  configs: ReadonlyMap<string, string | null>,
  brokerConfigSources: BrokerConfigSources = NO_BROKER_CONFIGS,
): void {
  const newOverrides = new Map<string, string>()
  for (const [name, value] of configs) {
    if (value === null) throw invalidConfigError(`Null value not supported for topic configs: ${name}`)
    newOverrides.set(name, value)
  }
  checkOverrides('topic', { oldOverrides: new Map(), newOverrides }, brokerConfigSources)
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

/** @throws KafkaError INVALID_CONFIG if the value is too long for older protocol versions. */
export function checkConfigLength(name: string, value: string): void {
  if (Buffer.byteLength(value) > MAX_CONFIG_VALUE_BYTES)
    throw invalidConfigError(`The value of ${name} is longer than ${MAX_CONFIG_VALUE_BYTES} bytes`)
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

/** Returns true for the configs of one broker, or of all brokers. */
export function isBrokerScope(scope: ConfigScope): boolean {
  return scope === 'broker' || scope === 'all-brokers'
}

function checkName(scope: ConfigScope, name: string): void {
  if (isBrokerScope(scope)) {
    const problem = findBrokerUpdateProblem(scope, name)
    if (problem !== null) throw new KafkaError('INVALID_REQUEST', problem)
  } else if (!catalogueForScope(scope).has(name)) {
    throw new KafkaError(
      scope === 'client-metrics' ? 'INVALID_REQUEST' : 'INVALID_CONFIG',
      unknownNameMessage(scope, name),
    )
  }
}

function checkValue(scope: ConfigScope, name: string, value: string): void {
  const definition = definitionFor(scope, name)
  if (definition === undefined) return
  // Kafka removes the repeated items of a list, except in a dynamic broker config.
  const [repeatedItem] =
    isBrokerScope(scope) && definition.type === 'LIST' ? findDuplicates(listItems(value)) : []
  if (repeatedItem !== undefined)
    throw new KafkaError('INVALID_REQUEST', `${name} contains "${repeatedItem}" more than once`)
  const problem = validateValue(definition, value)
  if (problem === null) return
  const isOutOfRange = validateValue({ ...definition, findProblem: () => null }, value) === null
  const isRequestError = isBrokerScope(scope) || (name === 'interval.ms' && isOutOfRange)
  throw new KafkaError(isRequestError ? 'INVALID_REQUEST' : 'INVALID_CONFIG', problem)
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
  currentValue: string | undefined,
): string {
  const { name, operation, value } = change
  if (value === null) throw new KafkaError('INVALID_REQUEST', `Null value not supported for config ${name}`)
  if (operation === CONFIG_OPERATIONS.SET) return value
  checkConfigLength(name, value)
  const isAppend = operation === CONFIG_OPERATIONS.APPEND
  if (definition?.type !== 'LIST') {
    throw invalidConfigError(
      `Can't ${isAppend ? 'APPEND' : 'SUBTRACT'} to config ${name}: it is not a LIST of a topic or a broker`,
    )
  }
  const items = (currentValue ?? definition.default ?? '').split(',').filter((item) => item !== '')
  for (const item of splitAsJava(value, ',')) {
    if (isAppend && !items.includes(item)) items.push(item)
    if (!isAppend && items.includes(item)) items.splice(items.indexOf(item), 1)
  }
  return items.join(',')
}

function findProblems(
  scope: ConfigScope,
  change: OverrideChange,
  sources: BrokerConfigSources,
): Iterable<string> {
  const { oldOverrides, newOverrides } = change
  switch (scope) {
    case 'topic':
      return findTopicProblems(change, sources)
    case 'group':
      return findGroupProblems(newOverrides, sources)
    case 'broker':
      return findBrokerProblems({ ...sources, dynamic: oldOverrides }, { ...sources, dynamic: newOverrides })
    case 'all-brokers':
      return findBrokerProblems(
        { ...sources, dynamicDefault: oldOverrides },
        { ...sources, dynamicDefault: newOverrides },
      )
    case 'client-metrics':
      return []
  }
}

function unknownNameMessage(scope: ConfigScope, name: string): string {
  const kind = scope === 'all-brokers' ? 'broker' : scope
  return `Unknown ${kind} config name: ${name}`
}

function invalidConfigError(message: string): KafkaError {
  return new KafkaError('INVALID_CONFIG', message)
}
