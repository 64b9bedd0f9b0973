import { parseAddress } from '../net/parse-address.ts'
import { KafkaError } from '../wire/kafka-error.ts'
import type { Endpoint } from './connection-pool.ts'

/** Maximum number of bootstrap servers per client. */
const MAX_BOOTSTRAP_SERVERS = 100

/**
 * Parses `host`, `host:port` and `[ipv6]:port`. @throws KafkaError INVALID_REQUEST with the invalid entry.
 */
export function parseBootstrapServers(servers: readonly string[]): Endpoint[] {
  if (servers.length === 0) throw new KafkaError('INVALID_REQUEST', 'No bootstrap server is given')
  if (servers.length > MAX_BOOTSTRAP_SERVERS) {
    throw new KafkaError('INVALID_REQUEST', `More than ${MAX_BOOTSTRAP_SERVERS} bootstrap servers are given`)
  }
  return servers.map(parseAddress)
}
