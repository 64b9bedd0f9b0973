/**
 * Chooses the faults of a run. Each seed uses only a few kinds, because a bug that needs one kind three times in a row
 * would rarely show among all kinds.
 */

import { isTiered, type Scenario } from '../scenario.ts'
import type { SimulatedCluster } from '../simulated-cluster.ts'
import type { SimulatedNode } from '../simulated-node.ts'
import type { ClientMachine } from '../workloads/client-machine.ts'
import type { Dice } from '../world/dice.ts'
import { ADMIN_FAULTS } from './admin-faults.ts'
import { DISK_FAULTS } from './disk-faults.ts'
import type { Fault } from './fault.ts'
import { NETWORK_FAULTS } from './network-faults.ts'
import { PROCESS_FAULTS } from './process-faults.ts'
import { STORE_FAULTS } from './store-faults.ts'

/** The virtual time during which faults begin. */
export const FAULT_PHASE_MS = 20_000

const CLUSTER_FAULTS: Readonly<Record<string, Fault>> = {
  ...PROCESS_FAULTS,
  ...DISK_FAULTS,
  ...NETWORK_FAULTS,
  ...ADMIN_FAULTS,
}

/** One fault of a run. */
export interface PlannedFault {
  /** The position in the plan, for `--without`. */
  readonly index: number
  readonly kind: string
  /** Time since the start of the clients. */
  readonly startMs: number
  readonly durationMs: number
  readonly dice: Dice
}

/** Returns the faults of a run in the order of their start. They overlap. */
export function planFaults(dice: Dice, scenario: Scenario): PlannedFault[] {
  const kinds = dice.sample(Object.keys(CLUSTER_FAULTS), 3 + dice.below(6))
  // Most bugs need an election or a restart.
  kinds.push(dice.pick(['kill', 'leader-flapping', 'torn-write', 'isolate-from-nodes', 'stale-metadata']))
  if (isTiered(scenario)) kinds.push(...dice.sample(Object.keys(STORE_FAULTS), dice.below(3)))
  return Array.from({ length: 8 + dice.below(16) }, () => dice.below(FAULT_PHASE_MS))
    .sort((a, b) => a - b)
    .map((startMs, index) => ({
      index,
      kind: dice.pick(kinds),
      startMs,
      durationMs: Math.round(dice.chance(0.005) ? 30_000 : dice.spread(dice.pick([100, 1_500]), 6_000)),
      dice: dice.fork(),
    }))
}

/** Waits for the start of a fault, chooses its victims, and resolves when the fault has ended. */
export async function injectFault(
  cluster: SimulatedCluster,
  clients: readonly ClientMachine[],
  { index, kind, startMs, durationMs, dice }: PlannedFault,
): Promise<void> {
  const { world, nodes, brokers, controllers } = cluster
  await world.director.sleep(startMs)
  const { leaderId } = dice.pick([...cluster.image.topics.all()].flatMap(({ partitions }) => partitions))
  const broker = (dice.chance(0.6) ? brokers[leaderId - 1] : undefined) ?? dice.pick(brokers)
  const controller =
    controllers.find(({ plan }) => plan.nodeId === cluster.quorumChecks.leaderId) ?? dice.pick(controllers)
  const node = dice.pick([broker, broker, broker, controller, dice.pick(nodes)])
  world.begunFaults.push({ index, kind, atMs: world.nowMs })
  world.trace(`fault ${index} ${kind} begins`)
  const hit = (victim: SimulatedNode): SimulatedNode => {
    world.trace(`fault ${index} ${kind} hits ${victim.host}`)
    return victim
  }
  await (CLUSTER_FAULTS[kind] ?? STORE_FAULTS[kind])?.({
    cluster,
    clients,
    dice,
    get broker() {
      return hit(broker)
    },
    get controller() {
      return hit(controller)
    },
    get node() {
      return hit(node)
    },
    durationMs,
    wait: () => world.director.sleep(durationMs),
  })
  world.trace(`fault ${index} ${kind} ends`)
}
