import { unreachable } from '../base/assert.ts'
import { brokerConfigSynonyms, brokerConfigs } from './broker-configs.ts'
import { clientMetricsConfigs } from './client-metrics-configs.ts'
import { CONFIG_SOURCES, CONFIG_TYPE_IDS, type ConfigCatalogue, type ConfigDefinition } from './definition.ts'
import { groupConfigs } from './group-configs.ts'
import { topicConfigs } from './topic-configs.ts'

/**
 * Finds the effective value of a config. The order of precedence is: the override on the topic or group, the dynamic
 * config of the broker, the dynamic default of the cluster, the static config, and the default in the
 * catalogue. If a config has synonyms in several time units (such as `log.retention.ms` and `log.retention.hours`), the
 * synonym with the smallest unit that has a value takes effect. All functions are pure.
 */

/** Config values by name. */
export type ConfigValues = ReadonlyMap<string, string>

/** The configs of one broker, by source. */
export interface BrokerConfigSources {
  /** Static configs, which are set when the broker starts. */
  readonly static: ConfigValues
  /** Dynamic cluster-wide defaults (the broker resource with an empty name). */
  readonly dynamicDefault: ConfigValues
  /** Dynamic configs for this broker. */
  readonly dynamic: ConfigValues
}

/** Empty config sources: every config has its default value. */
export const NO_BROKER_CONFIGS: BrokerConfigSources = {
  static: new Map(),
  dynamicDefault: new Map(),
  dynamic: new Map(),
}

/** The value of a config in one source. */
export interface ConfigSynonym {
  readonly name: string
  /** Null for sensitive configs. */
  readonly value: string | null
  /** ID of the source. See `CONFIG_SOURCES`. */
  readonly source: number
}

/** A config with its value, as in the response of DescribeConfigs. */
export interface DescribedConfig {
  readonly name: string
  /** Null for sensitive configs and for configs without a value. */
  readonly value: string | null
  readonly source: number
  readonly isReadOnly: boolean
  readonly isSensitive: boolean
  /** ID of the type. See `CONFIG_TYPE_IDS`. 0 for an unknown config. */
  readonly typeId: number
  readonly documentation: string | null
  /** All sources with a value, in order of precedence. The first source provides the effective value. */
  readonly synonyms: readonly ConfigSynonym[]
}

/** Returns the effective value of a topic config. `name` must be in the catalogue. */
export function resolveTopicConfig(
  name: string,
  overrides: ConfigValues,
  brokerSources: BrokerConfigSources,
): string {
  const value = effectiveValue(requireDefinition(topicConfigs, name), overrides, brokerSources)
  return value ?? unreachable('every topic config has a default', { name })
}

/** Returns the effective value of a group config. `name` must be in the catalogue. */
export function resolveGroupConfig(
  name: string,
  overrides: ConfigValues,
  brokerSources: BrokerConfigSources,
): string {
  const value = effectiveValue(requireDefinition(groupConfigs, name), overrides, brokerSources)
  return value ?? unreachable('every group config has a default', { name })
}

/** Returns the effective value of a broker config, or null if it has no value. Does not fall back to synonyms. */
export function resolveBrokerConfig(name: string, brokerSources: BrokerConfigSources): string | null {
  return valuesBySource(name, brokerSources)[0]?.value ?? null
}

/** Describes the topic configs in `names`, or all topic configs if `names` is null. Ignores unknown names. */
export function describeTopicConfigs(
  overrides: ConfigValues,
  brokerSources: BrokerConfigSources,
  names: readonly string[] | null = null,
): DescribedConfig[] {
  const source = CONFIG_SOURCES.DYNAMIC_TOPIC
  return selectDefinitions(topicConfigs, names).map((definition) =>
    describeOverridableConfig(definition, { overrides, source, brokerSources }),
  )
}

/** Describes the configs of a client metrics subscription, optionally filtered by `names`. Ignores unknown names. */
export function describeClientMetricsConfigs(
  overrides: ConfigValues,
  names: readonly string[] | null = null,
): DescribedConfig[] {
  const source = CONFIG_SOURCES.DYNAMIC_CLIENT_METRICS
  const brokerSources = NO_BROKER_CONFIGS
  return selectDefinitions(clientMetricsConfigs, names).map((definition) =>
    describeOverridableConfig(definition, { overrides, source, brokerSources }),
  )
}

/** Describes the group configs in `names`, or all group configs if `names` is null. Ignores unknown names. */
export function describeGroupConfigs(
  overrides: ConfigValues,
  brokerSources: BrokerConfigSources,
  names: readonly string[] | null = null,
): DescribedConfig[] {
  const source = CONFIG_SOURCES.DYNAMIC_GROUP
  return selectDefinitions(groupConfigs, names).map((definition) =>
    describeOverridableConfig(definition, { overrides, source, brokerSources }),
  )
}

/**
 * Describes the broker configs in `names`, or all broker configs if `names` is null. Includes dynamic configs that are
 * set but are not in the catalogue.
 */
export function describeBrokerConfigs(
  brokerSources: BrokerConfigSources,
  names: readonly string[] | null = null,
): DescribedConfig[] {
  const catalogueConfigs = selectDefinitions(brokerConfigs, names).map((definition) => {
    const sourcedValues = brokerConfigSynonyms(definition.name).flatMap((name) =>
      valuesBySource(name, brokerSources),
    )
    const ownValue = sourcedValues.find((sourcedValue) => sourcedValue.name === definition.name)
    return describeConfig(definition, ownValue?.value ?? null, sourcedValues)
  })
  const configuredNames = new Set([...brokerSources.dynamic.keys(), ...brokerSources.dynamicDefault.keys()])
  return [...catalogueConfigs, ...describeUnknownConfigs(configuredNames, brokerSources, names)]
}

/** Describes the dynamic cluster-wide defaults (the broker resource with an empty name). */
export function describeDefaultBrokerConfigs(
  dynamicDefault: ConfigValues,
  names: readonly string[] | null = null,
): DescribedConfig[] {
  const catalogueConfigs = selectDefinitions(brokerConfigs, names).flatMap((definition) => {
    const value = dynamicDefault.get(definition.name)
    if (value === undefined) return []
    const source = CONFIG_SOURCES.DYNAMIC_DEFAULT_BROKER
    return [describeConfig(definition, value, [{ name: definition.name, value, source }])]
  })
  const configuredNames = new Set(dynamicDefault.keys())
  return [
    ...catalogueConfigs,
    ...describeUnknownConfigs(configuredNames, { ...NO_BROKER_CONFIGS, dynamicDefault }, names),
  ]
}

/** Describes the configs that were set but are not in the catalogue. Hides their values, because they may be secret. */
function describeUnknownConfigs(
  configuredNames: ReadonlySet<string>,
  brokerSources: BrokerConfigSources,
  names: readonly string[] | null,
): DescribedConfig[] {
  const unknownNames = [...configuredNames].filter(
    (name) => !brokerConfigs.has(name) && (names === null || names.includes(name)),
  )
  return unknownNames.map((name) => {
    const sourcedValues = valuesBySource(name, brokerSources)
    return {
      name,
      value: null,
      source: sourcedValues[0]?.source ?? CONFIG_SOURCES.DEFAULT,
      isReadOnly: true,
      isSensitive: true,
      typeId: 0,
      documentation: null,
      synonyms: sourcedValues.map((sourcedValue) => ({ ...sourcedValue, value: null })),
    }
  })
}

/** Returns the definition of a config, which must be in the catalogue. */
export function requireDefinition(catalogue: ConfigCatalogue, name: string): ConfigDefinition {
  return catalogue.get(name) ?? unreachable('the config is in the catalogue', { name })
}

interface SourcedValue {
  readonly name: string
  readonly value: string
  readonly source: number
}

function selectDefinitions(catalogue: ConfigCatalogue, names: readonly string[] | null): ConfigDefinition[] {
  if (names === null) return [...catalogue.values()]
  return [...new Set(names)].flatMap((name) => catalogue.get(name) ?? [])
}

function effectiveValue(
  definition: ConfigDefinition,
  overrides: ConfigValues,
  brokerSources: BrokerConfigSources,
): string | null {
  const override = overrides.get(definition.name)
  if (override !== undefined) return override
  for (const synonym of definition.synonyms) {
    const value = resolveBrokerConfig(synonym.name, brokerSources)
    if (value !== null) return convertUnit(value, synonym.factor ?? 1)
  }
  return definition.default
}

function describeOverridableConfig(
  definition: ConfigDefinition,
  context: {
    readonly overrides: ConfigValues
    readonly source: number
    readonly brokerSources: BrokerConfigSources
  },
): DescribedConfig {
  const { overrides, source, brokerSources } = context
  const sourcedValues = definition.synonyms.flatMap((synonym) => valuesBySource(synonym.name, brokerSources))
  const override = overrides.get(definition.name)
  if (override !== undefined) sourcedValues.unshift({ name: definition.name, value: override, source })
  return describeConfig(definition, effectiveValue(definition, overrides, brokerSources), sourcedValues)
}

/** Returns the value of a broker config in each source that sets it, in order of precedence. */
function valuesBySource(name: string, brokerSources: BrokerConfigSources): SourcedValue[] {
  const sourcedValues: SourcedValue[] = []
  const add = (value: string | null | undefined, source: number) => {
    if (value !== undefined && value !== null) sourcedValues.push({ name, value, source })
  }
  add(brokerSources.dynamic.get(name), CONFIG_SOURCES.DYNAMIC_BROKER)
  add(brokerSources.dynamicDefault.get(name), CONFIG_SOURCES.DYNAMIC_DEFAULT_BROKER)
  add(brokerSources.static.get(name), CONFIG_SOURCES.STATIC_BROKER)
  add(brokerConfigs.get(name)?.default, CONFIG_SOURCES.DEFAULT)
  return sourcedValues
}

function describeConfig(
  definition: ConfigDefinition,
  value: string | null,
  sourcedValues: readonly SourcedValue[],
): DescribedConfig {
  const { isSensitive } = definition
  return {
    name: definition.name,
    value: isSensitive ? null : value,
    source: sourcedValues[0]?.source ?? CONFIG_SOURCES.DEFAULT,
    isReadOnly: definition.updateMode === 'read-only',
    isSensitive,
    typeId: CONFIG_TYPE_IDS[definition.type],
    documentation: definition.documentation,
    synonyms: isSensitive
      ? sourcedValues.map((sourcedValue) => ({ ...sourcedValue, value: null }))
      : sourcedValues,
  }
}

/**
 * Converts hours or minutes to milliseconds. Negative values mean "no limit" and are not converted. Uses
 * BigInt, because the result may exceed 2^53.
 */
function convertUnit(value: string, factor: number): string {
  if (factor === 1) return value
  const number = BigInt(value.trim())
  return String(number < 0n ? number : number * BigInt(factor))
}
