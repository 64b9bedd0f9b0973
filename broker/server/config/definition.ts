import { formatJavaDouble, parseJavaDouble, trimAsJava } from './java-values.ts'
import { CONFIGS_WITHOUT_EFFECT, START_ONLY_CONFIG, START_ONLY_NOTE } from './without-effect.ts'

/**
 * The types of the config catalogue, and the validation of config values. DescribeConfigs, AlterConfigs and
 * docs/reference/configs.md all use the same definitions.
 */

/** Types of config values, with their ids in the Kafka protocol. */
export const CONFIG_TYPE_IDS = {
  BOOLEAN: 1,
  STRING: 2,
  INT: 3,
  SHORT: 4,
  LONG: 5,
  DOUBLE: 6,
  LIST: 7,
  CLASS: 8,
  PASSWORD: 9,
} as const

/** The type of a config value. */
export type ConfigType = keyof typeof CONFIG_TYPE_IDS

/** Sources of config values, with their ids in the Kafka protocol. */
export const CONFIG_SOURCES = {
  UNKNOWN: 0,
  DYNAMIC_TOPIC: 1,
  DYNAMIC_BROKER: 2,
  DYNAMIC_DEFAULT_BROKER: 3,
  STATIC_BROKER: 4,
  DEFAULT: 5,
  DYNAMIC_BROKER_LOGGER: 6,
  DYNAMIC_CLIENT_METRICS: 7,
  DYNAMIC_GROUP: 8,
} as const

/**
 * Kafka's dynamic update mode: whether, and in which scope, a config can be changed while the broker runs.
 */
export type UpdateMode = 'read-only' | 'per-broker' | 'cluster-wide'

/** A broker config that provides the default value for a topic config or a group config. */
export interface BrokerSynonym {
  readonly name: string
  /**
   * The value of the broker config is multiplied by this factor, for example to convert hours to milliseconds.
   * Negative values are not converted.
   */
  readonly factor?: number
  /** True if the broker config is a list, whose first item is the default. */
  readonly usesFirstItem?: boolean
}

/** A config in the catalogue. */
export interface ConfigDefinition {
  readonly name: string
  readonly type: ConfigType
  /** The default value in Kafka's format, or null if there is no default. */
  readonly default: string | null
  /** The description for users: one or two sentences that include the unit. */
  readonly documentation: string
  /**
   * Describes the allowed values, for example "at least 0". Null if the config accepts all values of its
   * type.
   */
  readonly allowedValues: string | null
  /** Returns the reason why a value is invalid, or null if it is valid. The value is in its normal form. */
  readonly findProblem: (value: string) => string | null
  readonly updateMode: UpdateMode
  readonly isSensitive: boolean
  /**
   * False if the built-in cluster ignores the config. In that case, `documentation` ends with "Has no effect in this
   * cluster."
   */
  readonly hasEffect: boolean
  /** The Apache Kafka release that introduced this config, or null if the catalogue does not record it. */
  readonly firstRelease: string | null
  /**
   * When DescribeConfigs returns the config if nobody has set it: `always`, never (`internal`, as in Kafka), or only to
   * a request that names it (`by-name`, for broker configs that Kafka 4.4 does not define). A `hidden` config
   * must be named even if it is set.
   */
  readonly listing: 'always' | 'internal' | 'by-name' | 'hidden'
  /** True for a config that Apache Kafka lacks. Kafka refuses such a config for a topic. */
  readonly isLoupeOnly: boolean
  /** True for a list from which Kafka removes repeated items. */
  readonly hasDistinctItems: boolean
  /** The broker configs that provide the default, in order of precedence. */
  readonly synonyms: readonly BrokerSynonym[]
}

/** Config definitions by name. */
export type ConfigCatalogue = ReadonlyMap<string, ConfigDefinition>

/** The largest value of an INT config. */
export const MAX_INT32 = 2 ** 31 - 1
/** The size of the largest array in Java. */
export const MAX_ARRAY_BYTES = MAX_INT32 - 8
/** 2^63-1, which Kafka uses for "no limit". */
export const MAX_LONG = '9223372036854775807'

/** Optional properties of a definition. */
export interface DefinitionOptions {
  readonly min?: number
  readonly max?: number
  readonly oneOf?: readonly string[]
  readonly ignoresCase?: boolean
  /** By default, only a list with `oneOf` must not be empty. */
  readonly canBeEmpty?: boolean
  readonly listing?: ConfigDefinition['listing']
  readonly isLoupeOnly?: boolean
  readonly keepsRepeatedItems?: boolean
  readonly updateMode?: UpdateMode
  readonly isSensitive?: boolean
  readonly firstRelease?: string
  readonly synonyms?: readonly BrokerSynonym[]
  /**
   * A custom restriction, for values that `min`, `max` and `oneOf` cannot describe. If `rule` is set, these three
   * options are ignored.
   */
  readonly rule?: { readonly validValues: string; readonly findProblem: (value: string) => string | null }
}

type DefineConfig = (
  name: string,
  defaultValue: string | number | boolean | null,
  documentation: string,
  options?: DefinitionOptions,
) => ConfigDefinition

/** Defines a BOOLEAN config. */
export const boolean = createDefineFunction('BOOLEAN')
/** Defines a STRING config. */
export const string = createDefineFunction('STRING')
/** Defines an INT config. */
export const int = createDefineFunction('INT')
/** Defines a SHORT config. */
export const short = createDefineFunction('SHORT')
/** Defines a LONG config. */
export const long = createDefineFunction('LONG')
/** Defines a DOUBLE config. */
export const double = createDefineFunction('DOUBLE')
/** Defines a LIST config. */
export const list = createDefineFunction('LIST')
/** Defines a CLASS config. */
export const className = createDefineFunction('CLASS')
/** Defines a PASSWORD config. */
export const password = createDefineFunction('PASSWORD')

/** Creates a catalogue from definitions, sorted by name. */
export function createCatalogue(definitions: readonly ConfigDefinition[]): ConfigCatalogue {
  return new Map(
    definitions
      .toSorted((a, b) => (a.name < b.name ? -1 : 1))
      .map((definition) => [definition.name, definition]),
  )
}

/** Returns the reason why `value` is invalid for a config, or null. */
export function validateValue(definition: ConfigDefinition, value: string): string | null {
  const problem =
    findTypeProblem(definition, value) ?? definition.findProblem(normalizeValue(definition, value))
  if (problem === null) return null
  const displayedValue = definition.isSensitive ? '[hidden]' : value
  return `Invalid value ${displayedValue} for configuration ${definition.name}: ${problem}`
}

/**
 * Returns a value as Kafka uses and describes it: ` 07 ` is `7`, `.50` is `0.5`, and `a, a` is `a`. Values are stored as
 * they were written. A stored value that is no longer valid is only trimmed.
 */
export function normalizeValue(definition: ConfigDefinition, value: string): string {
  const text = trimAsJava(value)
  switch (definition.type) {
    case 'BOOLEAN':
      return text.toLowerCase()
    case 'SHORT':
    case 'INT':
    case 'LONG':
      return /^(?:[+0]|-0)/.test(text) && INTEGER_PATTERN.test(text) ? String(BigInt(text)) : text
    case 'DOUBLE': {
      const number = parseJavaDouble(text)
      return number === null ? text : formatJavaDouble(number)
    }
    case 'LIST':
      return [...(definition.hasDistinctItems ? new Set(listItems(text)) : listItems(text))].join(',')
    case 'STRING':
    case 'CLASS':
      return text
    case 'PASSWORD':
      return value
  }
}

/** Returns the items of a LIST value. An empty value has no items. Stored items can have a no-break space around them. */
export function listItems(value: string): string[] {
  const text = trimAsJava(value)
  return text === '' ? [] : text.split(',').map((item) => trimAsJava(item).trim())
}

/**
 * Parses a numeric value. Numbers above 2^53 become `Infinity`: Kafka uses 2^63-1 for "no limit", and other values
 * above 2^53 are unlimited in practice.
 */
export function parseNumericValue(value: string): number {
  const number = Number(value.trim())
  return number > Number.MAX_SAFE_INTEGER ? Number.POSITIVE_INFINITY : number
}

/** Returns true if the value of a BOOLEAN config is true. */
export function isTrue(value: string): boolean {
  return value.trim().toLowerCase() === 'true'
}

function createDefineFunction(type: ConfigType): DefineConfig {
  return (name, defaultValue, documentation, options = {}) => {
    const rule = options.rule ?? createRule(type, options)
    const definition: ConfigDefinition = {
      name,
      type,
      default:
        typeof defaultValue === 'number' && type === 'DOUBLE'
          ? formatJavaDouble(defaultValue)
          : (defaultValue?.toString() ?? null),
      documentation,
      allowedValues: rule?.validValues ?? null,
      findProblem: rule?.findProblem ?? (() => null),
      updateMode: options.updateMode ?? 'read-only',
      isSensitive: options.isSensitive ?? type === 'PASSWORD',
      hasEffect: true,
      firstRelease: options.firstRelease ?? null,
      listing: options.listing ?? 'always',
      isLoupeOnly: options.isLoupeOnly ?? false,
      hasDistinctItems: type === 'LIST' && options.keepsRepeatedItems !== true,
      synonyms: options.synonyms ?? [],
    }
    if (CONFIGS_WITHOUT_EFFECT.has(name)) return withoutEffect(definition)
    return definition.updateMode !== 'read-only' && START_ONLY_CONFIG.test(name)
      ? { ...definition, documentation: `${documentation} ${START_ONLY_NOTE}` }
      : definition
  }
}

/** Marks a config that the built-in cluster ignores. */
export function withoutEffect(definition: ConfigDefinition): ConfigDefinition {
  const documentation = `${definition.documentation.replace(` ${START_ONLY_NOTE}`, '')} Has no effect in this cluster.`
  return { ...definition, documentation, hasEffect: false }
}

function createRule(type: ConfigType, options: DefinitionOptions): DefinitionOptions['rule'] {
  if (options.oneOf !== undefined) return (type === 'LIST' ? listRule : choiceRule)(options.oneOf, options)
  if (options.min !== undefined || options.max !== undefined) return rangeRule(options)
  if (options.canBeEmpty === false)
    return {
      validValues: 'not empty',
      findProblem: (value) => (value === '' ? 'it must not be empty' : null),
    }
  return undefined
}

function choiceRule(
  choices: readonly string[],
  { ignoresCase }: DefinitionOptions,
): DefinitionOptions['rule'] {
  const allowedValues = `one of ${choices.join(', ')}`
  const fold = (text: string) => (ignoresCase === true ? text.toUpperCase() : text)
  return {
    validValues: allowedValues,
    findProblem: (value) => (choices.map(fold).includes(fold(value)) ? null : `it must be ${allowedValues}`),
  }
}

function listRule(choices: readonly string[], options: DefinitionOptions): DefinitionOptions['rule'] {
  const allowedValues = `a list of ${choices.join(', ')}${options.canBeEmpty === true ? ', or empty' : ''}`
  return {
    validValues: allowedValues,
    findProblem: (value) => {
      const items = listItems(value)
      if (items.length === 0) return options.canBeEmpty === true ? null : `it must be ${allowedValues}`
      return items.every((item) => choices.includes(item)) ? null : `it must be ${allowedValues}`
    },
  }
}

function rangeRule({ min, max }: DefinitionOptions): DefinitionOptions['rule'] {
  const bounds = [min === undefined ? null : `at least ${min}`, max === undefined ? null : `at most ${max}`]
  const allowedValues = bounds.filter((bound) => bound !== null).join(' and ')
  return {
    validValues: allowedValues,
    findProblem: (value) => {
      const number = Number(value)
      // As in Kafka, NaN is in every range.
      const isOutside = (min !== undefined && number < min) || (max !== undefined && number > max)
      return isOutside ? `it must be ${allowedValues}` : null
    },
  }
}

/** The limit on the digits keeps the conversion to BigInt quick. */
const INTEGER_PATTERN = /^[+-]?\d{1,200}$/

const INTEGER_BOUNDS = {
  SHORT: [-(2n ** 15n), 2n ** 15n - 1n],
  INT: [-(2n ** 31n), 2n ** 31n - 1n],
  LONG: [-(2n ** 63n), 2n ** 63n - 1n],
} as const

function findTypeProblem(
  { type, hasDistinctItems, allowedValues }: ConfigDefinition,
  value: string,
): string | null {
  const text = trimAsJava(value)
  switch (type) {
    case 'BOOLEAN':
      return /^(true|false)$/i.test(text) ? null : 'it must be true or false'
    case 'SHORT':
    case 'INT':
    case 'LONG': {
      // A LONG can be larger than the largest safe integer, so this function uses BigInt.
      if (!INTEGER_PATTERN.test(text)) return 'it is not a whole number'
      const [min, max] = INTEGER_BOUNDS[type]
      const number = BigInt(text)
      return number >= min && number <= max ? null : `it is outside the range of the type ${type}`
    }
    case 'DOUBLE':
      return parseJavaDouble(text) === null ? 'it is not a number' : null
    case 'LIST':
      if (allowedValues !== null && text.includes('\u00a0')) return 'it contains a no-break space'
      return hasDistinctItems && listItems(text).includes('') ? 'it contains an empty item' : null
    case 'STRING':
    case 'CLASS':
    case 'PASSWORD':
      return null
  }
}

/** Returns the options of a config that can be changed for the whole cluster while it runs. */
export function clusterWide(options: DefinitionOptions = {}): DefinitionOptions {
  return { updateMode: 'cluster-wide', ...options }
}
