/** Checks the config of a connector, and describes its settings in the shape of Connect's REST API. */

import { type Clock, describeError, fieldsOf } from '../../../base/index.ts'
import type { Network } from '../../../base/runtime/index.ts'
import type { KafkaClient } from '../../../client/index.ts'
import { commonSettingsFor } from '../common-settings.ts'
import { withCloudFormat } from '../connectors/datagen/cloud-formats.ts'
import { ConfigError, UnsupportedError } from '../errors.ts'
import { findPlugin } from '../find-plugin.ts'
import type { ConnectorPlugin, KafkaClients, Plugin } from '../plugin.ts'
import {
  applyFormerNames,
  type Config,
  checkSetting,
  type SettingDefinition,
  Settings,
  withPrefix,
} from '../settings.ts'
import { hideSecrets, type ResolvedConfig, resolveReferences } from '../system/config-providers.ts'
import { type OpenClient, withKafkaClients } from '../tasks/kafka-clients.ts'
import { findConnector, listPluginUses, Pipeline, type PluginUse } from '../tasks/pipeline.ts'
import { createPluginContext } from '../tasks/run-job.ts'
import { readClientOptions } from '../tasks/task-context.ts'
import type { WorkerOptions } from '../worker-options.ts'

/** How long a connector may take to check its server. */
const VALIDATE_TIMEOUT_MS = 15_000

/** The result for one setting. Warnings are Loupe's addition: a setting without effect, or an unknown one. */
export interface CheckedSetting {
  readonly definition: SettingDefinition
  readonly errors: string[]
  readonly warnings: readonly string[]
  /** True if the warning changes nothing in the records. */
  readonly isHarmless?: boolean
  /** Set if Java's Connect would accept the setting. */
  readonly unsupported?: Pick<UnsupportedError, 'originalClass'> | undefined
}

type SettingError = [setting: string, message: string, unsupported?: CheckedSetting['unsupported']]

interface ValidationContext {
  readonly plugins: readonly Plugin[]
  readonly options: WorkerOptions
  readonly clock: Clock
  readonly network: Network
  readonly client: KafkaClient
  readonly openClient: OpenClient
}

/** Adds the worker's default converters, and resolves the references. @throws ConfigError. */
export function resolveConfig(rawConfig: Config, options: WorkerOptions): ResolvedConfig {
  const config = withCloudFormat(rawConfig)
  const defaults = Object.entries(options.properties ?? {}).filter(([name]) => {
    const [converter] = /^(?:key|value|header)\.converter/.exec(name) ?? []
    return converter !== undefined && config[converter] === undefined
  })
  return resolveReferences({ ...Object.fromEntries(defaults), ...config }, options)
}

/** Returns one entry for each known or given setting. @throws ConfigError if the connector class is unknown. */
export async function validateConfig(
  rawConfig: Config,
  context: ValidationContext,
): Promise<CheckedSetting[]> {
  const connector = findConnector(context.plugins, rawConfig)
  const errors: SettingError[] = []
  const attempt = async (check: () => unknown) => {
    try {
      await check()
    } catch (error) {
      errors.push([
        error instanceof ConfigError ? error.setting : 'connector.class',
        describeError(error),
        findUnsupported(error),
      ])
    }
  }
  let resolved: ResolvedConfig = { config: rawConfig, secrets: [] }
  await attempt(() => (resolved = resolveConfig(rawConfig, context.options)))
  const { secrets } = resolved
  const config = applyFormerNames(connector.config, resolved.config)
  const definitions = [...commonSettingsFor(connector), ...connector.config]
  for (const { type, setting, prefix, alias } of listPluginUses(config)) {
    const group =
      type === 'converter' ? 'Common' : `${type === 'predicate' ? 'Predicates' : 'Transforms'}: ${alias}`
    const name =
      config[setting]?.trim() || definitions.find((definition) => definition.name === setting)?.default
    const add = (list: readonly SettingDefinition[]) =>
      definitions.push(
        ...list.map((definition) => ({ ...definition, name: prefix + definition.name, group })),
      )
    if (type !== 'converter')
      add([{ name: 'type', type: 'CLASS', required: true, doc: 'The class, in full or as its last part.' }])
    if (type === 'transformation') add(TRANSFORM_SETTINGS)
    if (name !== undefined)
      await attempt(() => add(findPlugin(context.plugins, { types: [type], name, setting }).config))
  }
  for (const definition of definitions) {
    const problem = errors.some(([name]) => name === definition.name)
      ? null
      : checkSetting(definition, config[definition.name])
    const isLimited = definition.support === 'refused' || definition.choices !== undefined
    const unsupported =
      isLimited && config[definition.name]?.trim() ? { originalClass: undefined } : undefined
    if (problem !== null) errors.push([definition.name, problem, unsupported])
  }
  for (const error of listPluginUses(config).flatMap((use) => checkTransform(use, config, context.plugins)))
    if (errors.every(([name]) => name !== error[0])) errors.push(error)
  if (errors.length === 0)
    await attempt(() => withKafkaClients(context, (kafka) => checkAsWhole(config, context, kafka)))
  const knownNames = new Set(definitions.map(({ name }) => name))
  const otherNames = [...new Set([...Object.keys(rawConfig), ...errors.map(([name]) => name)])].filter(
    (name) => !knownNames.has(name),
  )
  return [...definitions, ...otherNames.map((name): SettingDefinition => ({ name, doc: '' }))].map(
    (definition) => ({
      definition,
      errors: errors.flatMap(([name, message]) =>
        name === definition.name ? hideSecrets(message, secrets) : [],
      ),
      unsupported: errors.find(([name, , unsupported]) => name === definition.name && unsupported)?.[2],
      ...(Object.hasOwn(rawConfig, definition.name)
        ? (noteFormerName(definition.name, definitions, rawConfig) ??
          findWarnings(
            definition,
            knownNames.has(definition.name) || connector.clientSettings?.test(definition.name) === true,
          ))
        : { warnings: [] }),
    }),
  )
}

/** A plugin can wrap the error once, to name its setting. */
function findUnsupported(error: unknown): UnsupportedError | undefined {
  return [error, fieldsOf(error)['cause']].find((each) => each instanceof UnsupportedError)
}

const TRANSFORM_SETTINGS: readonly SettingDefinition[] = [
  { name: 'predicate', doc: 'The alias of a predicate that a record must match.' },
  { name: 'negate', type: 'BOOLEAN', default: 'false', doc: 'Whether the record must not match it instead.' },
]

/** Finds a wrong value of a transform or predicate, such as a pattern, also while other settings are still missing. */
function checkTransform(
  { type, setting, prefix }: PluginUse,
  config: Config,
  plugins: readonly Plugin[],
): SettingError[] {
  if (type === 'converter') return []
  const ownConfig = withPrefix(config, prefix)
  try {
    const plugin = findPlugin(plugins, { types: [type], name: config[setting]?.trim() ?? '', setting })
    plugin.create(
      new Settings(
        plugin.config.map((definition) => ({ ...definition, required: false })),
        ownConfig,
      ),
      () => {},
    )
    return []
  } catch (error) {
    // The check of the whole config reports all other errors.
    return error instanceof ConfigError && Object.hasOwn(ownConfig, error.setting)
      ? [[prefix + error.setting, error.message, findUnsupported(error)]]
      : []
  }
}

type Warnings = Pick<CheckedSetting, 'warnings' | 'isHarmless'>

function noteFormerName(
  name: string,
  definitions: readonly SettingDefinition[],
  config: Config,
): Warnings | null {
  const currentName = definitions.find(({ formerName }) => formerName === name)?.name
  if (currentName === undefined) return null
  const isHarmless = !config[currentName]?.trim()
  const effect = isHarmless ? 'and is read as that' : 'which overrides it here'
  return { warnings: [`The setting ${name} is an old name of ${currentName}, ${effect}.`], isHarmless }
}

function findWarnings({ name, support }: SettingDefinition, isKnown: boolean): Warnings {
  if (support === 'no-effect')
    return { warnings: [`The setting ${name} has no effect in Loupe.`], isHarmless: true }
  const isUsed = isKnown || /^((producer|consumer)\.override|topic\.creation)\./.test(name)
  return { warnings: isUsed ? [] : [`Loupe does not know the setting ${name}, so it has no effect.`] }
}

async function checkAsWhole(
  config: Config,
  { plugins, options, clock, network }: ValidationContext,
  kafka: KafkaClients,
): Promise<void> {
  const context = createPluginContext(
    { config, options },
    { clock, network, kafka, signal: AbortSignal.timeout(VALIDATE_TIMEOUT_MS) },
  )
  const { connector, settings } = new Pipeline(plugins, config, context)
  if (/\p{Cc}/u.test(settings.text('name')))
    throw new ConfigError('name', 'The name must not contain control characters.')
  for (const role of ['producer', 'consumer'] as const) {
    try {
      readClientOptions({ config, options }, role, connector)
    } catch (error) {
      const names = Object.keys(withPrefix(config, `${role}.override.`))
      throw new ConfigError(
        `${role}.override.${names.find((name) => describeError(error).includes(name)) ?? names[0]}`,
        describeError(error),
        { cause: error },
      )
    }
  }
  if (connector.type === 'sink') checkTopics(settings)
  else if (settings.text('exactly.once.support') === 'required' && connector.supportsExactlyOnce !== true)
    throw new ConfigError(
      'exactly.once.support',
      'This connector cannot continue at exactly its last record.',
    )
  await connector.validate?.(settings, context)
}

function checkTopics(settings: Settings): void {
  const topics = settings.list('topics')
  const pattern = settings.text('topics.regex') === '' ? null : settings.pattern('topics.regex')
  if ((pattern === null) === (topics.length === 0))
    throw new ConfigError('topics', 'Set either topics or topics.regex.')
  const setting = 'errors.deadletterqueue.topic.name'
  const deadLetterTopic = settings.text(setting)
  if (deadLetterTopic !== '' && (topics.includes(deadLetterTopic) || pattern?.test(deadLetterTopic)))
    throw new ConfigError(setting, `The connector would read its own dead letter topic ${deadLetterTopic}.`)
}

/** True if the tasks of a connector write in transactions. */
export function isExactlyOnce(
  connector: ConnectorPlugin,
  config: Config,
  { properties = {} }: WorkerOptions,
): boolean {
  const isRequired = config['exactly.once.support']?.trim().toLowerCase() === 'required'
  return (
    connector.type === 'source' &&
    (isRequired || properties['exactly.once.source.support']?.toLowerCase() === 'enabled')
  )
}

/** Returns the definition of a setting as Connect's REST API has it. */
export function toRestDefinition(
  { name, type = 'STRING', required = false, doc, group, ...definition }: SettingDefinition,
  index: number,
) {
  return {
    name,
    type,
    required,
    default_value: definition.default ?? null,
    importance: definition.importance ?? (required ? 'HIGH' : 'LOW'),
    documentation: doc,
    group: group ?? null,
    width: 'NONE',
    display_name: definition.label || name,
    dependents: [],
    order: index + 1,
  }
}
