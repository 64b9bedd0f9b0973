import type { ConfigEntries, ConfigSection } from './config-entries.ts'

const LOCALHOST_PATTERN = /^(localhost|127\.0\.0\.1):/
/** Matches the names that only containers can resolve. */
const CONTAINER_HOST_PATTERN = /^([\w-]+|host\.(docker|containers)\.internal)(?=:)/

/** Brokers that agree in these configs form one cluster. */
const CLUSTER_CONFIGS = ['controller.quorum.voters', 'zookeeper.connect', 'cluster.id']

/**
 * Derives the settings for a client on this machine from broker configs, such as those in a Docker Compose file.
 * Returns one section for each cluster; none if the text contains no broker config. Ignores the client settings of
 * other services in the file, because their addresses and paths exist only inside containers.
 */
export function clientSectionsFromBrokerConfigs(
  sections: readonly ConfigSection[],
): readonly ConfigSection[] {
  const brokers = sections.flatMap((section) => {
    const listener = selectListener(section.entries)
    return listener === undefined ? [] : [{ ...section, listener }]
  })
  if (brokers.length === 0)
    return sections.flatMap(({ label, entries }) => {
      const port = /(?<!\d)(\d+):9092\b/.exec(valuesOf(entries, 'ports').join())?.[1]
      return port === undefined ? [] : [{ label, entries: [['bootstrap.servers', `localhost:${port}`]] }]
    })
  const clusters = Map.groupBy(brokers, ({ label, entries }) => {
    const key = CLUSTER_CONFIGS.map((name) => valuesOf(entries, name).toSorted()).join()
    return key.includes('@localhost:') ? label : key
  })
  return [...clusters.values()].map((members) => {
    const listenerName = members[0]?.listener.name ?? ''
    const entries = members.flatMap((member) => member.entries)
    const protocol =
      valuesOf(entries, 'listener.security.protocol.map')
        .find((pair) => pair.startsWith(`${listenerName}:`))
        ?.split(':')[1] ??
      /^(SASL_)?(SSL|PLAINTEXT)$/.exec(listenerName)?.[0] ??
      'PLAINTEXT'
    return {
      label: members.map(({ label }) => label).join(', '),
      entries: [
        ['bootstrap.servers', members.map(({ listener }) => listener.address).join()],
        ['security.protocol', protocol],
        ['sasl.mechanism', valuesOf(entries, 'sasl.enabled.mechanisms')[0] ?? 'PLAIN'],
      ],
    }
  })
}

/** Prefers a listener whose port the container publishes, and then a listener on `localhost`. */
function selectListener(entries: ConfigEntries) {
  const publishedPorts = [
    ...valuesOf(entries, 'ports').map((mapping) => /(?<!\d)(\d+):\d+(\/tcp)?$/.exec(mapping)?.[1]),
    ...valuesOf(entries, 'published'),
  ]
  const redpandaListeners = entries.flatMap(
    ([, value]) =>
      // Pattern cost: a second start ends the first match, because it begins with two dashes.
      /--advertise-kafka-addr[\s=,]+([^\s=,]\S*?)(?=,?--|\s|$)/.exec(value)?.[1]?.split(',') ?? [],
  )
  const listeners = [...valuesOf(entries, 'advertised.listeners'), ...redpandaListeners].map((listener) => {
    const [advertised = '', name = ''] = listener.split('://').reverse()
    const address = advertised.replace(/^:/, 'localhost:')
    const isPublished = publishedPorts.includes(address.split(':').at(-1))
    const isForHost = LOCALHOST_PATTERN.test(address) || address.startsWith('host.')
    return {
      name,
      address: isPublished ? address.replace(CONTAINER_HOST_PATTERN, 'localhost') : address,
      rank: 2 * Number(isPublished) + Number(isForHost),
    }
  })
  const bestRank = Math.max(...listeners.map(({ rank }) => rank))
  return bestRank === 0 ? listeners[0] : listeners.findLast(({ rank }) => rank === bestRank)
}

function valuesOf(entries: ConfigEntries, setting: string): readonly string[] {
  return entries
    .filter(([name]) => `.${name}`.endsWith(`.${setting}`))
    .flatMap(([, value]) => value.split(/(?:(?<!\s)\s+)?,\s*/))
}
