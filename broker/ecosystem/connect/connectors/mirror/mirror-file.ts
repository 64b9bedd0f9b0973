/** Reads the properties file of a dedicated MirrorMaker 2, with Java's rules for prefixes and defaults. */

import { fromJavaProperties } from '../../../../client/index.ts'
import { commonSettingsFor } from '../../common-settings.ts'
import { ConfigError } from '../../errors.ts'
import { type Config, splitList, withPrefix } from '../../settings.ts'
import { addPrefix, explainIdleGroupSync, type MirrorRole, QUICK_RETRIES } from './mirror-configs.ts'
import {
  CHECKPOINT_SETTINGS,
  HEARTBEAT_SETTINGS,
  MIRROR_CLASSES,
  SOURCE_SETTINGS,
} from './mirror-settings.ts'

/** Each pair of clusters has a worker, also if it only writes heartbeats. */
const MAX_CLUSTERS = 8

const CONNECTOR_NAMES: ReadonlySet<string> = new Set(
  [commonSettingsFor({ type: 'source' }), SOURCE_SETTINGS, CHECKPOINT_SETTINGS, HEARTBEAT_SETTINGS]
    .flat()
    .map(({ name }) => name),
)
const CONNECTOR_PREFIX =
  /^(transforms|predicates|consumer|producer|admin|(source|target)\.(consumer|producer|admin))\./
const CLIENT_PREFIX = /^(producer\.override|((source|target)\.)?(consumer|producer|admin))\./
const EXACTLY_ONCE = 'exactly.once.source.support'
const ACCESS_SETTING = /^(bootstrap|security|sasl|ssl)\./
const WORKER_SETTING = /^(group\.id|(config|offset|status)\.storage\.topic|exactly\.once\.source\.support)$/
/** Settings that only tune Java's workers. */
const TUNING_SETTING =
  /^((config|offset|status)\.storage|offset\.flush|config\.providers|task|worker|plugin|dedicated|listeners|rest|scheduled|metrics?|(key|value|header)\.converter)\b/

/** One direction between two clusters. Its worker runs on the target. */
export interface MirrorFlow {
  /** For example `east->west`. */
  readonly name: string
  /** False if the flow only writes heartbeats. */
  readonly isEnabled: boolean
  readonly workerProperties: Config
  /** With the names that Java gives them, so that both find the same offsets. */
  readonly connectors: readonly Config[]
}

/** Returns the flows to `targets`, or all. Warnings name the lines that have no effect. @throws ConfigError. */
export function readMirrorFile(
  rawProperties: Config,
  targets: readonly string[] = [],
): { flows: MirrorFlow[]; warnings: string[] } {
  const properties = normalize(rawProperties)
  const aliases = readAliases(properties)
  const pairs = aliases.flatMap((source) =>
    aliases.flatMap((target) => (source === target ? [] : [{ source, target }])),
  )
  const flows = pairs.map((pair) => readFlow(properties, pair))
  const warnings = Object.entries(properties).flatMap((line) => checkLine(line, { aliases, flows }) ?? [])
  for (const { name, isEnabled, connectors } of flows)
    if (isEnabled)
      warnings.push(...explainIdleGroupSync(connectors[0] ?? {}).map((text) => `${name}: ${text}`))
  if (!flows.some(({ isEnabled }) => isEnabled))
    throw new ConfigError(
      'enabled',
      [`No flow is enabled. Add a line such as ${flows[0]?.name}.enabled=true.`, ...warnings].join(' '),
    )
  const usedFlows = flows.filter(
    ({ name, connectors }) =>
      connectors.length > 0 && (targets.length === 0 || targets.some((alias) => name.endsWith(`->${alias}`))),
  )
  const idleTarget = targets.find((alias) => !usedFlows.some(({ name }) => name.endsWith(`->${alias}`)))
  if (idleTarget !== undefined)
    throw new ConfigError(
      'clusters',
      `No flow leads to ${idleTarget}. The clusters are ${aliases.join(', ')}.`,
    )
  for (const { name, connectors } of usedFlows)
    for (const [index, side] of ['source', 'target'].entries()) {
      const setting = `${name.split('->')[index]}.bootstrap.servers`
      if (!connectors[0]?.[`${side}.cluster.bootstrap.servers`])
        throw new ConfigError(setting, `The setting ${setting} is required.`)
    }
  return { flows: usedFlows, warnings }
}

/** Returns a warning if a line does not do what it seems to. */
function checkLine(
  [name, value]: readonly [string, string],
  { aliases, flows }: { readonly aliases: readonly string[]; readonly flows: readonly MirrorFlow[] },
): string | null {
  if (value.startsWith('->'))
    return `The line that starts with "${name} ->" has no effect. Remove the spaces around "->".`
  if (/\s#/.test(value) && !/password|jaas|secret/.test(name))
    return `In ${name}, the text from "#" is part of the value. A comment needs a line of its own.`
  if (/^(source|target)\.cluster\.alias$/.test(name) && !aliases.includes(value))
    return `${name} has no effect. Loupe takes the aliases from the setting clusters, or from a line such as ${flows[0]?.name}.${name}.`
  if (name.endsWith('replication.policy.separator') && value === '')
    return `${name} is empty. Loupe needs a separator for the names of internal topics, and uses ".".`
  const flow = flows.find((other) => name.startsWith(`${other.name}.`))
  const alias = aliases.find((other) => name.startsWith(`${other}.`))
  const setting = flow === undefined ? name : name.slice(flow.name.length + 1)
  if (name.endsWith(EXACTLY_ONCE) && !/^(enabled|disabled|preparing)$|\$\{/i.test(value))
    return `${name} has no effect, because its value must be enabled, preparing or disabled.`
  const otherAlias = alias === undefined ? undefined : findIntendedAlias([name, value], alias, flows)
  if (otherAlias !== undefined)
    return `${name} has no effect on the copies. Set it for the cluster ${otherAlias}.`
  if (CLIENT_PREFIX.test(setting) && alias === undefined && !CONNECTOR_NAMES.has(setting))
    return checkClientSetting([name, value], setting.replace(CLIENT_PREFIX, ''))
  const isKnown =
    CONNECTOR_NAMES.has(setting) ||
    [CONNECTOR_PREFIX, TUNING_SETTING].some((pattern) => pattern.test(setting)) ||
    (flow === undefined
      ? name === 'clusters' || ACCESS_SETTING.test(name) || WORKER_SETTING.test(name)
      : /^((source|target)\.cluster|topic\.creation)\./.test(setting))
  if (isKnown) return null
  if (alias === undefined)
    return `${name} has no effect: Loupe knows no such setting, cluster or flow. Letter case matters.`
  const clusterSetting = name.slice(alias.length + 1)
  if (CONNECTOR_NAMES.has(clusterSetting))
    return `${name} has no effect, because it belongs to a flow, such as ${flows[0]?.name}, and not to a cluster.`
  return checkClientSetting([name, value], clusterSetting)
}

function checkClientSetting([name, value]: readonly [string, string], setting: string): string | null {
  return isClusterSetting(setting, value)
    ? null
    : `${name} has no effect: Loupe's clients have no such setting.`
}

/** Returns the other side of a flow, if the line would only work there, and that side lacks it. */
function findIntendedAlias(
  [name, value]: readonly [string, string],
  alias: string,
  flows: readonly MirrorFlow[],
): string | undefined {
  const copies = flows
    .filter(({ isEnabled }) => isEnabled)
    .map((flow) => {
      const [source, target] = flow.name.split('->')
      return { ...flow, source, target }
    })
  const line = `${name.slice(alias.length + 1)}=${value.toLowerCase()}`
  if (line === `${EXACTLY_ONCE}=enabled` && copies.every(({ target }) => target !== alias))
    return copies.find((flow) => flow.source === alias && !(EXACTLY_ONCE in flow.workerProperties))?.target
  if (line === 'consumer.auto.offset.reset=latest' && copies.every(({ source }) => source !== alias))
    return copies.find(
      ({ target, connectors }) =>
        target === alias && !connectors[0]?.['source.cluster.consumer.auto.offset.reset'],
    )?.source
  return undefined
}

function isClusterSetting(setting: string, value: string): boolean {
  const name = setting.replace(/^(consumer|producer|admin)\./, '')
  const patterns = [ACCESS_SETTING, WORKER_SETTING, TUNING_SETTING]
  if (patterns.some((pattern) => pattern.test(name)) || CONNECTOR_NAMES.has(`source.cluster.${name}`))
    return true
  try {
    return fromJavaProperties({ [name]: value }).ignored.length === 0
  } catch {
    return true // the client knows the setting, and the validation of the flow judges its value
  }
}

/** Trims the values, and gives config providers the names that the worker knows. */
function normalize(properties: Config): Config {
  const providers = new Map(
    splitList(properties['config.providers']).map((alias) => {
      const setting = `config.providers.${alias}.class`
      const [, kind] =
        /\.(File|Directory|Env)(?:Var)?ConfigProvider$/.exec(properties[setting]?.trim() ?? '') ?? []
      if (kind === undefined)
        throw new ConfigError(
          setting,
          `${setting} must be Kafka's provider for files, directories or environment variables. Loupe cannot run Java classes.`,
        )
      return [alias, kind.toLowerCase()]
    }),
  )
  const rename = (value: string) =>
    value.replace(/\$\{([\w.-]+):/g, (text, alias: string) =>
      providers.has(alias) ? `\${${providers.get(alias)}:` : text,
    )
  return Object.fromEntries(Object.entries(properties).map(([name, value]) => [name, rename(value.trim())]))
}

function readAliases(properties: Config): string[] {
  const aliases = [...new Set(splitList(properties['clusters']))]
  const fail = (message: string) => new ConfigError('clusters', message)
  if (aliases.length === 0 && Object.keys(properties).some((name) => name.includes('connector.class')))
    throw fail('This is the config of one connector, not a MirrorMaker 2 file. Send it to a Connect worker.')
  if (aliases.some((alias) => !/^[\w.-]+$/.test(alias)))
    throw fail(
      'The setting clusters must list aliases of letters, digits, ".", "_" and "-", separated by commas.',
    )
  if (aliases.length < 2 || aliases.length > MAX_CLUSTERS)
    throw fail(`The setting clusters must list 2 to ${MAX_CLUSTERS} aliases, such as: clusters = east, west`)
  return aliases
}

function readFlow(properties: Config, { source, target }: { source: string; target: string }): MirrorFlow {
  const name = `${source}->${target}`
  const readCluster = (alias: string) => ({
    ...pick(properties, (setting) => ACCESS_SETTING.test(setting)),
    ...withPrefix(properties, `${alias}.`),
  })
  const config: Config = {
    enabled: 'false',
    ...QUICK_RETRIES,
    ...pick(properties, (setting) => CONNECTOR_NAMES.has(setting) || CONNECTOR_PREFIX.test(setting)),
    ...addPrefix('source.cluster.', { alias: source, ...readCluster(source) }),
    ...addPrefix('target.cluster.', { alias: target, ...readCluster(target) }),
    ...withPrefix(properties, `${name}.`),
  }
  const readFlag = (setting: string) => {
    const value = config[setting] ?? 'true'
    if (/^(true|false)$/i.test(value)) return value.toLowerCase() === 'true'
    throw new ConfigError(setting, `The setting ${setting} of ${name} must be true or false.`)
  }
  const isEnabled = readFlag('enabled')
  const roles: MirrorRole[] = isEnabled ? ['source', 'checkpoint'] : []
  if (readFlag('emit.heartbeats.enabled')) roles.push('heartbeat')
  const producerSettings = {
    ...withPrefix(config, 'producer.'),
    ...withPrefix(config, 'target.cluster.producer.'),
    ...withPrefix(config, 'target.producer.'),
  }
  return {
    name,
    isEnabled,
    workerProperties: {
      'group.id': `${source}-mm2`,
      'config.storage.topic': `mm2-configs.${source}.internal`,
      'offset.storage.topic': `mm2-offsets.${source}.internal`,
      'status.storage.topic': `mm2-status.${source}.internal`,
      ...pick(properties, (setting) => WORKER_SETTING.test(setting) && setting !== 'group.id'),
      ...pick(readCluster(target), (setting) => WORKER_SETTING.test(setting)),
      ...addPrefix(
        'producer.',
        pick(producerSettings, (setting) => !ACCESS_SETTING.test(setting)),
      ),
    },
    connectors: roles.map((role) => ({
      // Transforms are meant for the copies, and would spoil the internal records.
      ...pick(
        config,
        (setting) => role === 'source' || !/^(transforms|predicates|exactly\.once)\b/.test(setting),
      ),
      name: MIRROR_CLASSES[role].replace(/^.*\./, ''),
      'connector.class': MIRROR_CLASSES[role],
    })),
  }
}

function pick(config: Config, isWanted: (name: string) => boolean): Config {
  return Object.fromEntries(Object.entries(config).filter(([name]) => isWanted(name)))
}
