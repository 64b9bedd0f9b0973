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
   * without a group can reach all nodes.
   */
  #groups: readonly (readonly number[])[] = []
  readonly #diskLatencyMs = new Map<number, number>()

  get groups(): readonly (readonly number[])[] {
    return this.#groups
  }

  /**
   * Disconnects the groups from each other. Replaces the previous groups. An empty list reconnects all nodes.
   */
  setPartition(groups: readonly (readonly number[])[]): void {
    this.#groups = groups.map((group) => [...group])
  }

  /** Sets the disk latency of a node. 0 removes the latency. */
  slowDisk(nodeId: number, latencyMs: number): void {
    if (latencyMs === 0) this.#diskLatencyMs.delete(nodeId)
    else this.#diskLatencyMs.set(nodeId, latencyMs)
  }

  /** Clears the faults of a deleted node. */
  removeNode(nodeId: number): void {
    this.#diskLatencyMs.delete(nodeId)
    this.#groups = this.#groups.map((group) => group.filter((id) => id !== nodeId))
  }

  /** Latency added to each write and flush, in milliseconds. 0 without a simulated latency. */
  diskLatencyMsOf(nodeId: number): number {
    return this.#diskLatencyMs.get(nodeId) ?? 0
  }

  /** The nodes that this node cannot reach. */
  cutFrom(nodeId: number): readonly number[] {
    const ownGroup = this.#groups.findIndex((group) => group.includes(nodeId))
    if (ownGroup < 0) return []
    return this.#groups.flatMap((group, index) => (index === ownGroup ? [] : group))
  }
}
