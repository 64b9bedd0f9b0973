import type { ConfigEntries } from './read-entries.ts'

const LOCALHOST_PATTERN = /^(localhost|127\.0\.0\.1):/

/**
 * Derives the settings for a client on this machine from broker configs, such as those in a Docker Compose file.
 * Returns null if the entries contain no broker config. Ignores the client settings of other services in the file,
 * because their addresses and paths exist only inside containers.
 */
export function clientEntriesFromBrokerConfig(entries: ConfigEntries): ConfigEntries | null {
  const valuesBySuffix = (suffix: string) =>
    entries.filter(([name]) => name.endsWith(suffix)).flatMap(([, value]) => value.split(/\s*,\s*/))
  const redpandaListeners = entries.flatMap(
    ([, value]) => /--advertise-kafka-addr[\s=,]+(\S+?)(?=,?--|\s|$)/.exec(value)?.[1]?.split(',') ?? [],
  )
  const listeners = [...valuesBySuffix('advertised.listeners'), ...redpandaListeners].map((listener) => {
    const [address = '', name = ''] = listener.split('://').reverse()
    return { name, address: address.replace(/^:/, 'localhost:') }
  })
  const selectedListener =
    listeners.findLast(({ address }) => LOCALHOST_PATTERN.test(address)) ?? listeners[0]
  if (selectedListener === undefined) {
    const port = /(\d+):9092\b/.exec(valuesBySuffix('.ports').join())?.[1]
    return port === undefined ? null : [['bootstrap.servers', `localhost:${port}`]]
  }
  const protocolMapping = valuesBySuffix('listener.security.protocol.map').find((pair) =>
    pair.startsWith(`${selectedListener.name}:`),
  )
  const protocol =
    protocolMapping?.split(':')[1] ??
    /^(SASL_)?(SSL|PLAINTEXT)$/.exec(selectedListener.name)?.[0] ??
    'PLAINTEXT'
  return [
    [
      'bootstrap.servers',
      listeners
        .filter(({ name }) => name === selectedListener.name)
        .map(({ address }) => address)
        .join(),
    ],
    ['security.protocol', protocol],
    ['sasl.mechanism', valuesBySuffix('sasl.enabled.mechanisms')[0] ?? 'PLAIN'],
  ]
}
