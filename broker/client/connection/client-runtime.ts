import { systemClock, systemRandom, tcpNetwork } from '../../system/index.ts'
import type { KafkaClientOptions } from '../client-types.ts'
import { type ClientAccess, createSecuredNetwork } from './secured-network.ts'

/** Returns the runtime for a Kafka client. If `access` is null, the client uses neither TLS nor SASL. */
export function createClientRuntime(access: ClientAccess | null): KafkaClientOptions['runtime'] {
  const runtime = { clock: systemClock, random: systemRandom, network: tcpNetwork }
  return access === null ? runtime : { ...runtime, network: createSecuredNetwork(runtime, access) }
}
