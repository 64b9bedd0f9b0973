/** The simulated faults of a cluster: network partitions, slow disks and the delay between racks. */
import type { FaultsMessage } from './control-messages.ts'
import type { NodeHandle } from './node-handle.ts'

/** Maximum simulated delay between racks, in milliseconds per direction. */
export const MAX_RACK_DELAY_MS = 1_000

/** Maximum simulated disk latency, in milliseconds per write and flush. */
export const MAX_DISK_LATENCY_MS = 10_000

/** The faults that the user has requested. `LocalCluster` applies them to the nodes. */
export class ClusterFaults {
  /**
   * The groups of nodes on each side of a network partition. Nodes in different groups cannot reach each other. A node
   * that is not in any group can reach all nodes.
   */
  #nodeGroups: readonly (readonly number[])[] = []
  readonly #diskLatencyMsByNode = new Map<number, number>()
  #rackDelayMs = 0
  readonly #reportsKills: boolean

  constructor({ reportsKills = false }: { readonly reportsKills?: boolean | undefined } = {}) {
    this.#reportsKills = reportsKills
  }

  /** The delay between racks in each direction, or 0. */
  get rackDelayMs(): number {
    return this.#rackDelayMs
  }

  setRackDelay(delayMs: number): void {
    this.#rackDelayMs = delayMs
  }

  /** Returns the faults that one of the `nodes` must simulate. */
  describeFor({ nodeId, rack }: NodeHandle, nodes: readonly NodeHandle[]): Omit<FaultsMessage, 'type'> {
    const unreachableIds = this.getUnreachableNodeIds(nodeId)
    const isDistant = (other: NodeHandle) => rack !== null && other.rack !== null && other.rack !== rack
    return {
      unreachablePorts: nodes.flatMap((other) => (unreachableIds.includes(other.nodeId) ? other.ports : [])),
      distantPorts: nodes.filter(isDistant).flatMap(({ ports }) => ports),
      rackDelayMs: this.#rackDelayMs,
      killedNodeIds: nodes.flatMap((other) => (this.#reportsKills && other.isKilled ? [other.nodeId] : [])),
      diskLatencyMs: this.getDiskLatencyMs(nodeId),
    }
  }

  get groups(): readonly (readonly number[])[] {
    return this.#nodeGroups
  }

  /**
   * Disconnects the node groups from each other. Replaces the previous network partition. An empty list reconnects all
   * nodes.
   */
  setNetworkPartition(groups: readonly (readonly number[])[]): void {
    this.#nodeGroups = groups.map((group) => [...group])
  }

  /** Sets the disk latency of a node. 0 removes the latency. */
  setDiskLatency(nodeId: number, latencyMs: number): void {
    if (latencyMs === 0) this.#diskLatencyMsByNode.delete(nodeId)
    else this.#diskLatencyMsByNode.set(nodeId, latencyMs)
  }

  /** Clears the faults of a deleted node. */
  removeNode(nodeId: number): void {
    this.#diskLatencyMsByNode.delete(nodeId)
    this.#nodeGroups = this.#nodeGroups.map((group) => group.filter((id) => id !== nodeId))
  }

  /**
   * Returns the latency that is added to each write and flush of the node, in milliseconds. Returns 0 if no latency is
   * simulated.
   */
  getDiskLatencyMs(nodeId: number): number {
    return this.#diskLatencyMsByNode.get(nodeId) ?? 0
  }

  /** Returns the ids of the nodes that `nodeId` cannot reach. */
  getUnreachableNodeIds(nodeId: number): readonly number[] {
    const ownGroupIndex = this.#nodeGroups.findIndex((group) => group.includes(nodeId))
    if (ownGroupIndex < 0) return []
    return this.#nodeGroups.flatMap((group, index) => (index === ownGroupIndex ? [] : group))
  }
}
