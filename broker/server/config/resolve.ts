import { unreachable } from '../../base/index.ts'
import { brokerConfigSynonyms, brokerConfigs } from './broker-configs.ts'
import { clientMetricsConfigs } from './client-metrics-configs.ts'
import {
  CONFIG_SOURCES,
  CONFIG_TYPE_IDS,
  type ConfigCatalogue,
  type ConfigDefinition,
  listItems,
  normalizeValue,
} from './definition.ts'
import { groupConfigs } from './group-configs.ts'
import { topicConfigs } from './topic-configs.ts'

/**
 * Finds the effective value of a config. The order of precedence is: the override on the topic or group, the dynamic
 * config of the broker, the dynamic default of the cluster, the static config, and the default in the
 * catalogue. If a config has synonyms in several time units (such as `log.retention.ms` and `log.retention.hours`), the
 * synonym with the smallest unit that has a value takes effect. Effective values are in their normal form. All functions are pure.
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
  const definition = brokerConfigs.get(name)
  const value =
    brokerSources.dynamic.get(name) ??
    brokerSources.dynamicDefault.get(name) ??
    brokerSources.static.get(name)
  if (value === undefined) return definition?.default ?? null
  return definition === undefined ? value : normalizeValue(definition, value)
}

/** Describes the topic configs in `names`, or all topic configs if `names` is null. Ignores unknown names. */
export function describeTopicConfigs(
  overrides: ConfigValues,
  brokerSources: BrokerConfigSources,
  names: readonly string[] | null = null,
): DescribedConfig[] {
  return describeOverridable(topicConfigs, names, {
    overrides,
    source: CONFIG_SOURCES.DYNAMIC_TOPIC,
    brokerSources,
  })
}

/** Describes the configs of a client metrics subscription, optionally filtered by `names`. Ignores unknown names. */
export function describeClientMetricsConfigs(
  overrides: ConfigValues,
  names: readonly string[] | null = null,
): DescribedConfig[] {
  const source = CONFIG_SOURCES.DYNAMIC_CLIENT_METRICS
  return describeOverridable(clientMetricsConfigs, names, {
    overrides,
    source,
    brokerSources: NO_BROKER_CONFIGS,
  })
}

/** Describes the group configs in `names`, or all group configs if `names` is null. Ignores unknown names. */
export function describeGroupConfigs(
  overrides: ConfigValues,
  brokerSources: BrokerConfigSources,
  names: readonly string[] | null = null,
): DescribedConfig[] {
  return describeOverridable(groupConfigs, names, {
    overrides,
    source: CONFIG_SOURCES.DYNAMIC_GROUP,
    brokerSources,
  })
}

/**
 * Describes the broker configs in `names`, or all broker configs if `names` is null. Includes configs that are
 * set but are not in the catalogue.
 */
export function describeBrokerConfigs(
  brokerSources: BrokerConfigSources,
  names: readonly string[] | null = null,
): DescribedConfig[] {
  const setNames = new Set([
    ...brokerSources.dynamic.keys(),
    ...brokerSources.dynamicDefault.keys(),
    ...brokerSources.static.keys(),
  ])
  const listedNames = selectDefinitions(brokerConfigs, names, () => false).map(({ name }) => name)
  return [...new Set([...listedNames, ...setNames])]
    .filter((name) => names === null || names.includes(name))
    .map((name) =>
      describeBrokerConfig(name, resolveBrokerConfig(name, brokerSources), synonymsOf(name, brokerSources)),
    )
}

/** Describes the dynamic cluster-wide defaults (the broker resource with an empty name), as they were written. */
export function describeDefaultBrokerConfigs(
  dynamicDefault: ConfigValues,
  names: readonly string[] | null = null,
): DescribedConfig[] {
  return [...dynamicDefault]
    .filter(([name]) => names === null || names.includes(name))
    .map(([name, value]) => {
      const synonyms = synonymsOf(name, { ...NO_BROKER_CONFIGS, dynamicDefault })
      return describeBrokerConfig(
        name,
        value,
        synonyms.filter(({ source }) => source !== CONFIG_SOURCES.DEFAULT),
      )
    })
}

/** A config with a listener prefix has the type of its base config. The value of an unknown config may be secret. */
function describeBrokerConfig(
  name: string,
  value: string | null,
  synonyms: readonly SourcedValue[],
): DescribedConfig {
  const ownDefinition = brokerConfigs.get(name)
  if (ownDefinition !== undefined) return describeConfig(ownDefinition, value, synonyms)
  const definition = brokerConfigs.get(brokerConfigSynonyms(name).at(-1) ?? name)
  if (definition !== undefined)
    return { ...describeConfig(definition, value, synonyms), name, isReadOnly: true }
  return {
    name,
    value: null,
    source: synonyms[0]?.source ?? CONFIG_SOURCES.DEFAULT,
    isReadOnly: true,
    isSensitive: true,
    typeId: 0,
    documentation: null,
    synonyms: synonyms.map((synonym) => ({ ...synonym, value: null })),
  }
}

/** Returns the definition of a config, which must be in the catalogue. */
export function requireDefinition(catalogue: ConfigCatalogue, name: string): ConfigDefinition {
  return catalogue.get(name) ?? unreachable('the config is in the catalogue', { name })
}

/** Kafka defines these configs only as dynamic ones, and lists no default for them. */
const THROTTLE_RATE = /\.throttled\.rate$|^replica\.alter\.log\.dirs\.io\./

interface SourcedValue {
  readonly name: string
  readonly value: string
  readonly source: number
}

function selectDefinitions(
  catalogue: ConfigCatalogue,
  names: readonly string[] | null,
  isSet: (definition: ConfigDefinition) => boolean,
): ConfigDefinition[] {
  const definitions =
    names === null
      ? [...catalogue.values()]
      : [...new Set(names)].flatMap((name) => catalogue.get(name) ?? [])
  return definitions.filter(
    (definition) =>
      definition.listing === 'always' ||
      (definition.listing !== 'internal' && names !== null) ||
      (definition.listing !== 'hidden' && isSet(definition)),
  )
}

function effectiveValue(
  definition: ConfigDefinition,
  overrides: ConfigValues,
  brokerSources: BrokerConfigSources,
): string | null {
  const override = overrides.get(definition.name)
  if (override !== undefined) return normalizeValue(definition, override)
  for (const { name, factor = 1, usesFirstItem } of definition.synonyms) {
    const value = resolveBrokerConfig(name, brokerSources)
    if (value === null) continue
    if (usesFirstItem === true) return listItems(value)[0] ?? null
    // As in Kafka, every negative retention time of a broker means no limit.
    return definition.name === 'retention.ms' && value.startsWith('-') ? '-1' : convertUnit(value, factor)
  }
  return definition.default
}

function describeOverridable(
  catalogue: ConfigCatalogue,
  names: readonly string[] | null,
  context: {
    readonly overrides: ConfigValues
    readonly source: number
    readonly brokerSources: BrokerConfigSources
  },
): DescribedConfig[] {
  const { overrides, source, brokerSources } = context
  const inheritedValues = ({
    name,
    synonyms: [synonym],
    default: value,
  }: ConfigDefinition): SourcedValue[] => {
    if (synonym !== undefined) return synonymsOf(synonym.name, brokerSources)
    // Kafka lists the default of a config without a broker config only for groups.
    return catalogue === groupConfigs && value !== null
      ? [{ name, value, source: CONFIG_SOURCES.DEFAULT }]
      : []
  }
  const isSet = (definition: ConfigDefinition) =>
    overrides.has(definition.name) ||
    inheritedValues(definition).some((value) => value.source !== CONFIG_SOURCES.DEFAULT)
  return selectDefinitions(catalogue, names, isSet).map((definition) => {
    const { name } = definition
    const value = effectiveValue(definition, overrides, brokerSources)
    const ownValues = overrides.has(name) && value !== null ? [{ name, value, source }] : []
    return describeConfig(definition, value, [...ownValues, ...inheritedValues(definition)])
  })
}

/**
 * Returns the values of a broker config and of its synonyms, by source. As in Kafka, the list starts at the first value
 * of the config itself, so it is empty if only a synonym in another unit has a value. Source: ConfigHelper.
 */
function synonymsOf(name: string, brokerSources: BrokerConfigSources): SourcedValue[] {
  const sources = [
    [CONFIG_SOURCES.DYNAMIC_BROKER, brokerSources.dynamic],
    [CONFIG_SOURCES.DYNAMIC_DEFAULT_BROKER, brokerSources.dynamicDefault],
    [CONFIG_SOURCES.STATIC_BROKER, brokerSources.static],
    [CONFIG_SOURCES.DEFAULT, null],
  ] as const
  const names = brokerConfigSynonyms(name)
  const sourcedValues = sources.flatMap(([source, values]) =>
    names.flatMap((synonym) => {
      if (values === null && THROTTLE_RATE.test(synonym)) return []
      const value = values === null ? brokerConfigs.get(synonym)?.default : values.get(synonym)
      return value === undefined || value === null ? [] : [{ name: synonym, value, source }]
    }),
  )
  const ownIndex = sourcedValues.findIndex((sourcedValue) => sourcedValue.name === name)
  return ownIndex < 0 ? [] : sourcedValues.slice(ownIndex)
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
