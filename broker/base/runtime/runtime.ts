import type { Clock } from '../clock.ts'
import type { Random } from '../random.ts'
import type { Disk } from './disk.ts'
import type { Network } from './network.ts'
import type { ObjectStore } from './object-store.ts'

/**
 * The external dependencies of a node: clock, random numbers, disk and network. Modules receive them as an
 * argument. Only `broker/server/node` creates the real dependencies, so the simulator can run a whole cluster in one
 * thread.
 */
export interface Runtime {
  readonly clock: Clock
  readonly random: Random
  readonly network: Network
  readonly disk: Disk
  /** Replaces the remote tier that the broker configs describe. */
  readonly objectStore?: ObjectStore | undefined
}
