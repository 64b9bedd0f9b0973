import type { Broker } from '#contract/kafka/brokers'

/** Kafka before 4.0 does not report the address of a broker that is down. */
export function formatBrokerAddress({ host, port }: Pick<Broker, 'host' | 'port'>): string {
  return host === null ? 'Address unknown' : `${host}:${port}`
}
