/** The simulated faults of a cluster: network partitions and slow disks. */

/** Maximum simulated disk latency, in milliseconds per write and flush. */
export const MAX_DISK_LATENCY_MS = 10_000

/**
 * The network partitions and slow disks that the user has requested. `LocalCluster` applies them to the
 * nodes.
 */
export class ClusterFaults {
  /**
   * The groups of nodes on each side of a network partition. Nodes in different groups cannot reach each other. A node
   * that is not in any group can reach all nodes.
   */
  #groups: readonly (readonly number[])[] = []
  readonly #diskLatencyMsByNode = new Map<number, number>()

  get groups(): readonly (readonly number[])[] {
    return this.#groups
  }

  /**
   * Disconnects the node groups from each other. Replaces the previous network partition. An empty list reconnects all
   * nodes.
   */
  setNetworkPartition(groups: readonly (readonly number[])[]): void {
    this.#groups = groups.map((group) => [...group])
  }

  /** Sets the disk latency of a node. 0 removes the latency. */
  setDiskLatency(nodeId: number, latencyMs: number): void {
    if (latencyMs === 0) this.#diskLatencyMsByNode.delete(nodeId)
    else this.#diskLatencyMsByNode.set(nodeId, latencyMs)
  }

  /** Clears the faults of a deleted node. */
  removeNode(nodeId: number): void {
    this.#diskLatencyMsByNode.delete(nodeId)
    this.#groups = this.#groups.map((group) => group.filter((id) => id !== nodeId))
  }

  /** Latency added to each write and flush, in milliseconds. 0 without a simulated latency. */
  diskLatencyMsOf(nodeId: number): number {
    return this.#diskLatencyMsByNode.get(nodeId) ?? 0
  }

  /** Returns the ids of the nodes that `nodeId` cannot reach. */
  unreachableNodesOf(nodeId: number): readonly number[] {
    const ownGroupIndex = this.#groups.findIndex((group) => group.includes(nodeId))
    if (ownGroupIndex < 0) return []
    return this.#groups.flatMap((group, index) => (index === ownGroupIndex ? [] : group))
  }
}
