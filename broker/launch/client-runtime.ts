import { type ClientAccess, createSecuredNetwork } from '../client/connection/secured-network.ts'
import type { KafkaClientOptions } from '../client/library.ts'
import { tcpNetwork } from '../system/runtime/node-network.ts'
import { systemClock } from '../system/runtime/system-clock.ts'
import { systemRandom } from '../system/runtime/system-random.ts'

/** Returns the runtime for a Kafka client. If `access` is null, the client uses neither TLS nor SASL. */
export function createClientRuntime(access: ClientAccess | null): KafkaClientOptions['runtime'] {
  const runtime = { clock: systemClock, random: systemRandom, network: tcpNetwork }
  return access === null ? runtime : { ...runtime, network: createSecuredNetwork(runtime, access) }
}
