import type { Entries } from './read-entries.ts'

const THIS_MACHINE = /^(localhost|127\.0\.0\.1):/

/**
 * Derives settings for a client on this machine from broker configs, such as those in a Docker Compose file. Returns
 * null if the text configures no broker. It ignores the client settings of other services in the file, because their
 * addresses and paths exist only inside containers.
 */
export function brokerEntries(entries: Entries): Entries | null {
  const valuesOf = (suffix: string) =>
    entries.filter(([name]) => name.endsWith(suffix)).flatMap(([, value]) => value.split(/\s*,\s*/))
  const redpanda = entries.flatMap(
    ([, value]) => /--advertise-kafka-addr[\s=,]+(\S+?)(?=,?--|\s|$)/.exec(value)?.[1]?.split(',') ?? [],
  )
  const listeners = [...valuesOf('advertised.listeners'), ...redpanda].map((listener) => {
    const [address = '', name = ''] = listener.split('://').reverse()
    return { name, address: address.replace(/^:/, 'localhost:') }
  })
  const selectedListener = listeners.findLast(({ address }) => THIS_MACHINE.test(address)) ?? listeners[0]
  if (selectedListener === undefined) {
    const port = /(\d+):9092\b/.exec(valuesOf('.ports').join())?.[1]
    return port === undefined ? null : [['bootstrap.servers', `localhost:${port}`]]
  }
  const protocolMapping = valuesOf('listener.security.protocol.map').find((pair) =>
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
    ['sasl.mechanism', valuesOf('sasl.enabled.mechanisms')[0] ?? 'PLAIN'],
  ]
}
