/** Acts on the nodes of a local cluster: the faults of the failure lab, and adding and removing brokers. */

import { describeError, type Logger, SECOND_MS } from '#broker/base'
import type { LocalCluster } from '#broker/server'
import { AppError } from '#contract/errors'
import type { NodeAction } from '#contract/kafka/local-cluster'
import { withClusterErrors } from './with-cluster-errors.ts'

export const DATA_IN_USE =
  'The data of the cluster is being copied. Wait until the copy finishes, or stop it.'

interface NodeActionsOptions {
  readonly logger: Logger
  readonly cluster: () => LocalCluster | null
  /** True while the data is being copied. Actions on nodes are not queued, so they are refused. */
  readonly isDataInUse: () => boolean
  readonly onNodeStarted: () => void
  readonly onChange: () => void
}

export class NodeActions {
  readonly #options: NodeActionsOptions

  constructor(options: NodeActionsOptions) {
    this.#options = options
  }

  /** @throws AppError with code `cluster-error` or `not-found`. */
  async act(nodeId: number, action: NodeAction): Promise<void> {
    const cluster = this.#requireNode(nodeId)
    await withClusterErrors(() => cluster.act(nodeId, action))
    if (action === 'start' || action === 'restart') this.#options.onNodeStarted()
    this.#options.onChange()
  }

  /** @throws AppError with code `cluster-error` if the node is not running, or `not-found` if it does not exist. */
  freeze(nodeId: number, seconds: number): void {
    const cluster = this.#requireNode(nodeId)
    if (getNodeState(cluster, nodeId) !== 'running')
      throw new AppError('cluster-error', `Node ${nodeId} is not running. Only a running node can be frozen.`)
    cluster.freeze(nodeId, seconds * SECOND_MS)
    this.#options.onChange()
  }

  /** Resolves when the new broker accepts requests. @throws AppError with code `cluster-error`. */
  addBroker(): Promise<void> {
    return this.#withCluster(async (cluster) => {
      await cluster.addBroker()
    })
  }

  /**
   * Resolves when the reassignment of the broker's replicas has started. @throws AppError with code `cluster-error` or
   * `not-found`.
   */
  async removeBroker(nodeId: number): Promise<void> {
    this.#requireNode(nodeId)
    await this.#withCluster(async (cluster) => {
      const { ended } = await cluster.removeBroker(nodeId)
      ended.catch((error: unknown) =>
        this.#options.logger.error('removing a broker failed', { error: describeError(error) }),
      )
    })
  }

  /**
   * Simulates a network partition that isolates the given groups of nodes from each other. An empty list reconnects all
   * nodes. @throws AppError with code `cluster-error` or `not-found`.
   */
  async cutOff(groups: readonly (readonly number[])[]): Promise<void> {
    for (const nodeId of groups.flat()) this.#requireNode(nodeId)
    await this.#withCluster((cluster) => cluster.cutOff(groups))
  }

  /** Adds `latencyMs` to each disk write and flush of a node. @throws AppError with code `not-found`. */
  async slowDisk(nodeId: number, latencyMs: number): Promise<void> {
    this.#requireNode(nodeId)
    await this.#withCluster((cluster) => cluster.slowDisk(nodeId, latencyMs))
  }

  /** @throws AppError with code `cluster-error`. */
  delayRacks(delayMs: number): Promise<void> {
    return this.#withCluster((cluster) => cluster.delayRacks(delayMs))
  }

  /** @throws AppError with code `cluster-error`. */
  async actOnRack(rack: string, action: 'lose' | 'restore'): Promise<void> {
    this.#refuseDuringSnapshot()
    await this.#withCluster((cluster) =>
      action === 'lose' ? cluster.loseRack(rack) : cluster.restoreRack(rack),
    )
  }

  async #withCluster(act: (cluster: LocalCluster) => Promise<void> | void): Promise<void> {
    const cluster = this.#options.cluster()
    if (cluster === null) throw new AppError('cluster-error', 'The local cluster has not been started.')
    await withClusterErrors(async () => act(cluster))
    this.#options.onChange()
  }

  #requireNode(nodeId: number): LocalCluster {
    const cluster = this.#options.cluster()
    if (cluster === null || !cluster.hasNode(nodeId))
      throw new AppError('not-found', `Node ${nodeId} does not exist.`)
    this.#refuseDuringSnapshot()
    return cluster
  }

  #refuseDuringSnapshot(): void {
    if (this.#options.isDataInUse()) throw new AppError('cluster-error', DATA_IN_USE)
  }
}

function getNodeState(cluster: LocalCluster, nodeId: number): string | undefined {
  return cluster.nodes.find((node) => node.nodeId === nodeId)?.state
}
