import { tcpNetwork } from './node-network.ts'
import { systemClock } from './system-clock.ts'
import { systemRandom } from './system-random.ts'

/** The runtime for a Kafka client: the system clock, the system's random number generator and TCP. */
export const systemRuntime = { clock: systemClock, random: systemRandom, network: tcpNetwork } as const
