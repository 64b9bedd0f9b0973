/** Defines, checks and reads the settings of plugins. A definition also drives validation over REST and the form. */

import { describeError } from '../../base/index.ts'
import { compileTimePattern, JavaRegex, type TimePattern } from '../../data/serde/index.ts'
import { ConfigError } from './errors.ts'
import { limitSearches } from './limit-searches.ts'

/** A config as it is stored: names and texts. */
export type Config = Readonly<Record<string, string>>

/** One setting of a plugin. */
export interface SettingDefinition {
  readonly name: string
  /** Default: `STRING`. */
  readonly type?: 'STRING' | 'PASSWORD' | 'CLASS' | 'LIST' | 'BOOLEAN' | 'INT' | 'LONG' | 'DOUBLE'
  /** The name in a form. */
  readonly label?: string
  readonly doc: string
  readonly default?: string
  readonly required?: boolean
  /** Default: `HIGH` if the setting is required, otherwise `LOW`. */
  readonly importance?: 'HIGH' | 'MEDIUM' | 'LOW'
  readonly group?: string
  /** The supported values. Letter case is ignored. */
  readonly choices?: readonly string[] | undefined
  readonly min?: number
  /** An older name, which is read with a note unless the setting itself is given. */
  readonly formerName?: string
  /** `no-effect` is accepted with a warning. `refused` is an error unless the value is the default. */
  readonly support?: 'no-effect' | 'refused'
}

/** Declares settings of the Java plugin that only tune it. `names` is separated by white space. */
export function withoutEffect(names: string): SettingDefinition[] {
  return names
    .trim()
    .split(/\s+/)
    .map((name) => ({ name, doc: 'Has no effect in Loupe.', support: 'no-effect' }))
}

/** Declares settings of the Java plugin that would change the data. `NAME=VALUE` names the default, which is accepted. */
export function refused(names: string): SettingDefinition[] {
  return names
    .trim()
    .split(/\s+/)
    .map((text) => {
      const [name = '', defaultValue] = text.split('=')
      return {
        name,
        doc: 'Loupe does not support this setting.',
        support: 'refused',
        ...(defaultValue === undefined ? {} : { default: defaultValue }),
      }
    })
}

const PATTERNS = {
  BOOLEAN: /^(true|false)$/i,
  INT: /^[+-]?\d{1,10}$/,
  LONG: /^[+-]?\d{1,19}$/,
  DOUBLE: /^[+-]?\d+(\.\d+)?(e[+-]?\d+)?$/i,
}

/** Returns the problem of a value, or null. The message never quotes the value, which can be a secret. */
export function checkSetting(definition: SettingDefinition, rawValue: string | undefined): string | null {
  const { name, type = 'STRING', choices, min, support } = definition
  const value = rawValue?.trim() ?? ''
  if (value === '') return definition.required === true ? `The setting ${name} is required.` : null
  if (support === 'no-effect') return null
  if (support === 'refused') {
    if (value.toLowerCase() === definition.default?.toLowerCase()) return null
    return `Loupe does not support the setting ${name}${definition.default === undefined ? '' : `, except as ${definition.default}`}.`
  }
  const pattern: RegExp | undefined = Reflect.get(PATTERNS, type)
  if (pattern?.test(value) === false)
    return `The setting ${name} must be ${type === 'BOOLEAN' ? 'true or false' : `a number (${type})`}.`
  if (min !== undefined && Number(value) < min) return `The setting ${name} must be at least ${min}.`
  const values = type === 'LIST' ? splitList(value) : [value]
  if (choices === undefined || values.every((item) => findChoice(choices, item) !== undefined)) return null
  return `In Loupe, the setting ${name} must be one of: ${choices.join(', ')}.`
}

/** Returns the entries whose names start with `prefix`, without that prefix. */
export function withPrefix(config: Config, prefix: string): Config {
  return Object.fromEntries(
    Object.entries(config).flatMap(([name, value]) =>
      name.startsWith(prefix) ? [[name.slice(prefix.length), value]] : [],
    ),
  )
}

/** Copies the value of each former name to its setting. */
export function applyFormerNames(definitions: readonly SettingDefinition[], config: Config): Config {
  const entries = definitions.flatMap(({ name, formerName }) =>
    formerName === undefined || config[formerName] === undefined || config[name]?.trim()
      ? []
      : [[name, config[formerName]]],
  )
  return { ...config, ...Object.fromEntries(entries) }
}

/** The checked values of a config, with their defaults. */
export class Settings {
  /** Includes the entries that no definition describes. */
  readonly config: Config
  readonly #definitions: ReadonlyMap<string, SettingDefinition>

  /** @throws ConfigError for the first invalid setting. */
  constructor(definitions: readonly SettingDefinition[], config: Config) {
    this.config = applyFormerNames(definitions, config)
    this.#definitions = new Map(definitions.map((definition) => [definition.name, definition]))
    for (const definition of definitions) {
      const problem = checkSetting(definition, this.config[definition.name])
      if (problem !== null) throw new ConfigError(definition.name, problem)
    }
  }

  /** Returns an empty text if there is neither a value nor a default. A choice is spelled as in its definition. */
  text(name: string): string {
    const { type, choices = [], default: defaultValue = '' } = this.#definitions.get(name) ?? {}
    const rawValue = Object.hasOwn(this.config, name) ? this.config[name] : undefined
    if (type === 'PASSWORD') return rawValue ?? ''
    const isText = (type ?? 'STRING') === 'STRING' && choices.length === 0
    const value = (isText ? rawValue?.trim() : rawValue?.trim() || undefined) ?? defaultValue
    return findChoice(choices, value) ?? value
  }

  number(name: string): number {
    return Number(this.text(name))
  }

  flag(name: string): boolean {
    return this.text(name).toLowerCase() === 'true'
  }

  list(name: string): string[] {
    return splitList(this.text(name))
  }

  /** Compiles a Java pattern that must match a whole text. @throws ConfigError. */
  pattern(name: string, source = this.text(name), flags = ''): RegExp {
    return this.regex(name, source, flags).whole
  }

  /** Compiles a Java pattern whose groups are needed. @throws ConfigError. */
  regex(name: string, source = this.text(name), flags = ''): JavaRegex {
    try {
      return new JavaRegex(source, flags, limitSearches(name))
    } catch (cause) {
      throw new ConfigError(
        name,
        `The setting ${name} is not a valid regular expression: ${describeError(cause)}.`,
        { cause },
      )
    }
  }

  /** Compiles a pattern of Java's SimpleDateFormat. @throws ConfigError. */
  timePattern(name: string, source = this.text(name)): TimePattern {
    try {
      // A shell removes the quotes of 'T' from a curl command. Java refuses the rest; it can mean nothing else.
      return compileTimePattern(
        source.includes("'") ? source : source.replace('dTH', "d'T'H"),
        'SimpleDateFormat',
      )
    } catch (cause) {
      throw new ConfigError(name, `The setting ${name} is not valid. ${describeError(cause)}`, { cause })
    }
  }
}

/** Splits at commas, and drops empty items. */
export function splitList(text = ''): string[] {
  return text.split(',').flatMap((item) => item.trim() || [])
}

function findChoice(choices: readonly string[], value: string): string | undefined {
  return choices.find((choice) => choice.toLowerCase() === value.toLowerCase())
}
