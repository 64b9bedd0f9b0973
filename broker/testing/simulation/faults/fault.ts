import type { SimulatedCluster } from '../simulated-cluster.ts'
import type { SimulatedNode } from '../simulated-node.ts'
import type { ClientMachine } from '../workloads/client-machine.ts'
import type { Dice } from '../world/dice.ts'

/** What a fault can act on. */
export interface FaultContext {
  readonly cluster: SimulatedCluster
  readonly clients: readonly ClientMachine[]
  readonly dice: Dice
  /** A random broker, most often the leader of a partition. */
  readonly broker: SimulatedNode
  /** The leader of the quorum. */
  readonly controller: SimulatedNode
  /** `broker`, `controller` or any other node. */
  readonly node: SimulatedNode
  readonly durationMs: number
  /** Resolves after `durationMs`. */
  readonly wait: () => Promise<void>
}

/** Injects a fault, and resolves when it has ended. */
export type Fault = (context: FaultContext) => Promise<void>
