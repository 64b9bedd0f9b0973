/** Finds other ways to run a config from a tutorial: on this machine's servers, or with the original connector. */
import dns from 'node:dns/promises'
import { toPortableConfig } from '#broker/ecosystem/connect/index'
import type { ConfigFix, ConnectorConfig } from '#contract/kafka/connect'
import { listChangedSettings } from '#logic/connect/connector-secrets'
import { suggestPlugin } from '#logic/connect/tested-plugins'

const MAX_LOOKUPS = 8
const LOOKUP_TIMEOUT_MS = 2_000
/** The name of a container has no dot. */
const HOST = String.raw`(?:[a-z][\w-]*|host\.docker\.internal)(?=:\d+(?:$|[/?;,])|$|[/?;,])`
const HOST_IN_URL = new RegExp(String.raw`(?<=://(?:[^/@\s]*@)?)${HOST}`, 'gi')
const HOST_IN_LIST = new RegExp(String.raw`(?=[a-z])(?<=^|,\s*)${HOST}`, 'gi')
const CLASS_SETTING = /^(connector\.class|\w+\.converter|transforms\.[^.]+\.type)$/
const HISTORY = 'schema.history.internal.kafka'

/** Returns the settings with localhost in place of each container name that this machine cannot resolve. */
export async function offerLocalhost(
  config: ConnectorConfig,
  canResolve = canResolveHost,
): Promise<ConfigFix[]> {
  const places = Object.entries(config)
    .filter(
      ([name]) =>
        /(url|uri|host|hostname|servers|endpoint|connection\.string)s?$/i.test(name) &&
        !name.startsWith('transforms.'),
    )
    .map(([name, value]) => ({ name, value, pattern: value.includes('://') ? HOST_IN_URL : HOST_IN_LIST }))
  const hosts = [...new Set(places.flatMap(({ value, pattern }) => value.match(pattern) ?? []))].filter(
    (host) => host !== 'localhost',
  )
  const unknownHosts = (
    await Promise.all(hosts.slice(0, MAX_LOOKUPS).map(async (host) => ((await canResolve(host)) ? [] : host)))
  ).flat()
  const entries = places.flatMap(({ name, value, pattern }) => {
    const replaced = value.replace(pattern, (host) => (unknownHosts.includes(host) ? 'localhost' : host))
    return replaced === value ? [] : [[name, replaced]]
  })
  const reason = `This machine cannot resolve ${unknownHosts.join(' and ')}. A container's name works only inside its network.`
  return entries.length === 0
    ? []
    : [{ label: 'Use localhost', reason, settings: Object.fromEntries(entries) }]
}

/** True if the config would run in a built-in connector that has an original in Java. */
export function hasOriginal(config: ConnectorConfig): boolean {
  const hasNoOriginal = /^(loupe\.|org\.apache\.kafka\.|Http|Folder|FileStream|Mirror)/.test(
    config['connector.class'] ?? '',
  )
  return !hasNoOriginal && config['loupe.runtime'] !== 'java'
}

/** Offers the Java worker, with the plugins that it lacks, and the settings that keep the meaning of the config there. */
export function offerOriginal(
  draft: ConnectorConfig,
  worker: {
    readonly converters: ConnectorConfig
    readonly javaClasses: readonly string[]
    readonly bootstrapServers: string
  },
  originalClass?: string,
): ConfigFix {
  const original = originalClass === undefined ? draft : { ...draft, 'connector.class': originalClass }
  const { config } = toPortableConfig(original, worker.converters)
  const classNames = Object.entries(config).flatMap(([name, value]) =>
    CLASS_SETTING.test(name) ? value : [],
  )
  const plugins = classNames.flatMap(
    (name) => (!worker.javaClasses.includes(name) && suggestPlugin(name)) || [],
  )
  const hasScript = classNames.some((name) =>
    /^io\.debezium\.transforms\.(Filter|ContentBasedRouter)$/.test(name),
  )
  return {
    label: 'Run the original',
    reason: `The built-in connector lacks something that this config needs. Its original can run as a Java plugin.${
      hasScript ? ' For a script, also add debezium-scripting and groovy-jsr223 to that plugin.' : ''
    }`,
    settings: {
      ...Object.fromEntries(listChangedSettings(draft, config).map((name) => [name, config[name] ?? ''])),
      ...(config[`${HISTORY}.topic`] && { [`${HISTORY}.bootstrap.servers`]: worker.bootstrapServers }),
      'loupe.runtime': 'java',
    },
    plugins: [...new Set(plugins)],
  }
}

/** A slow answer counts as a success, so that the form does not wait for it. */
function canResolveHost(host: string): Promise<boolean> {
  return new Promise((resolve) => {
    setTimeout(resolve, LOOKUP_TIMEOUT_MS, true).unref()
    dns.lookup(host).then(
      () => resolve(true),
      () => resolve(false),
    )
  })
}
