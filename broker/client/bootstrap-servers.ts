import { KafkaError } from '../protocol/index.ts'
import { parseAddress } from './connection/parse-address.ts'
import type { Endpoint } from './connection-pool.ts'

/** Maximum number of bootstrap servers per client. */
const MAX_BOOTSTRAP_SERVERS = 100

/**
 * Parses addresses of the form `host`, `host:port` or `[ipv6]:port`. Throws a `KafkaError` (INVALID_REQUEST) whose
 * message names the invalid address.
 */
export function parseBootstrapServers(servers: readonly string[]): Endpoint[] {
  if (servers.length === 0) throw new KafkaError('INVALID_REQUEST', 'No bootstrap server is specified')
  if (servers.length > MAX_BOOTSTRAP_SERVERS) {
    throw new KafkaError(
      'INVALID_REQUEST',
      `More than ${MAX_BOOTSTRAP_SERVERS} bootstrap servers are specified`,
    )
  }
  return servers.map(parseAddress)
}
