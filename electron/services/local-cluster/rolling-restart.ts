/**
 * Restarts the brokers of the local cluster one by one. The next broker restarts only when every partition has all its
 * replicas in sync, so that every partition keeps a leader. The rolling restart stops at the first failure; the
 * remaining brokers are not restarted.
 */

import { type Clock, describeError, waitUntil } from '#broker/base'
import type { KafkaClient } from '#broker/client'
import { AppError } from '#contract/errors'
import type { RollingRestart } from '#contract/kafka/local-cluster'
import type { ClusterHost } from './cluster-host.ts'

/** How long to wait for all replicas to be in sync, before and after each broker restart. */
const SYNC_TIMEOUT_MS = 120_000

/** Pause between two checks of the replicas. */
const CHECK_INTERVAL_MS = 250

/** Timeout of one check. A check that times out is retried. */
const CHECK_TIMEOUT_MS = 2_000

/**
 * Number of consecutive checks that must find all replicas in sync. One check is not enough, because it might read
 * stale metadata from before the restart.
 */
const REQUIRED_CONSECUTIVE_CHECKS = 3

export interface RollingRestartManagerOptions {
  readonly clock: Clock
  readonly host: Pick<ClusterHost, 'nodes' | 'actions'>
  /** Returns the number of leaderless or under-replicated partitions. Rejects if the cluster does not respond. */
  readonly outOfSyncCount: (signal: AbortSignal) => Promise<number>
}

export class RollingRestartManager {
  readonly #options: RollingRestartManagerOptions
  readonly #listeners = new Set<() => void>()
  #latestRestart: RollingRestart | null = null
  #abortController: AbortController | null = null

  constructor(options: RollingRestartManagerOptions) {
    this.#options = options
  }

  /** The current or last rolling restart. */
  get latestRestart(): RollingRestart | null {
    return this.#latestRestart
  }

  onChange(listener: () => void): () => void {
    this.#listeners.add(listener)
    return () => void this.#listeners.delete(listener)
  }

  /**
   * @throws AppError with code `cluster-error` if a rolling restart is already in progress, or if any broker is not
   * running.
   */
  start(): void {
    if (this.#abortController !== null)
      throw new AppError(
        'cluster-error',
        'A rolling restart is already running. Wait until it finishes, or cancel it.',
      )
    const brokers = this.#options.host.nodes.filter(({ role }) => role !== 'controller')
    const [firstBroker] = brokers
    if (firstBroker === undefined || brokers.some(({ state }) => state !== 'running'))
      throw new AppError(
        'cluster-error',
        'A rolling restart is possible only while all brokers are running. Start the stopped brokers first.',
      )
    const abortController = new AbortController()
    this.#abortController = abortController
    this.#latestRestart = {
      state: 'running',
      nodeId: firstBroker.id,
      step: 'waiting',
      doneCount: 0,
      brokerCount: brokers.length,
      outOfSyncCount: 0,
      startedAtMs: this.#options.clock.nowMs(),
      endedAtMs: null,
      error: null,
    }
    this.#notify()
    void this.#run(
      brokers.map(({ id }) => id),
      abortController.signal,
    )
  }

  /** Cancels the rolling restart. A broker that is currently restarting still completes its restart. */
  cancel(): void {
    this.#abortController?.abort()
  }

  dispose(): void {
    this.cancel()
    this.#listeners.clear()
  }

  async #run(brokerIds: readonly number[], signal: AbortSignal): Promise<void> {
    try {
      for (const [index, nodeId] of brokerIds.entries()) {
        this.#updateProgress({ nodeId, step: 'waiting' })
        await this.#waitUntilInSync(signal)
        this.#updateProgress({ step: 'restarting' })
        await this.#options.host.actions.act(nodeId, 'restart')
        this.#updateProgress({ step: 'waiting', doneCount: index + 1 })
        if (index + 1 < brokerIds.length) signal.throwIfAborted()
      }
      await this.#waitUntilInSync(signal)
      this.#finish({ state: 'done' })
    } catch (error) {
      this.#finish(signal.aborted ? { state: 'cancelled' } : { state: 'failed', error: describeError(error) })
    }
  }

  async #waitUntilInSync(signal: AbortSignal): Promise<void> {
    const { clock, outOfSyncCount } = this.#options
    let passedChecks = 0
    const isInSync = async () => {
      signal.throwIfAborted()
      const count = await outOfSyncCount(signal).catch(() => null) // a failed request counts as a failed check
      if (count !== null) this.#updateProgress({ outOfSyncCount: count })
      passedChecks = count === 0 ? passedChecks + 1 : 0
      return passedChecks >= REQUIRED_CONSECUTIVE_CHECKS
    }
    const limits = { clock, timeoutMs: SYNC_TIMEOUT_MS, intervalMs: CHECK_INTERVAL_MS, signal }
    if (!(await waitUntil(isInSync, limits))) {
      throw new AppError(
        'cluster-error',
        `${this.#latestRestart?.outOfSyncCount ?? 0} partitions were still not in sync after ${SYNC_TIMEOUT_MS / 1_000} s. The remaining brokers were not restarted.`,
      )
    }
  }

  #finish(update: Partial<RollingRestart>): void {
    this.#abortController = null
    this.#updateProgress({ ...update, endedAtMs: this.#options.clock.nowMs() })
  }

  #updateProgress(update: Partial<RollingRestart>): void {
    if (this.#latestRestart !== null) this.#latestRestart = { ...this.#latestRestart, ...update }
    this.#notify()
  }

  #notify(): void {
    for (const listener of this.#listeners) listener()
  }
}

/**
 * Reads the metadata from one broker, and returns the number of partitions that are leaderless or under-replicated.
 */
export async function countOutOfSync(
  client: KafkaClient,
  nodeIds: readonly number[],
  signal: AbortSignal,
): Promise<number> {
  const { brokers, topics } = await client.admin.describePlacement({
    broker: 'any',
    timeoutMs: CHECK_TIMEOUT_MS,
    signal,
  })
  const count = [...topics.values()]
    .flatMap(({ partitions }) => partitions)
    .filter(
      ({ leaderId, replicas, inSyncReplicas }) => leaderId < 0 || inSyncReplicas.length < replicas.length,
    ).length
  // A fenced broker stays in the ISR if it is the last member, so report at least 1 while any broker is fenced.
  // A broker of an earlier start with more brokers stays registered, and never returns.
  return brokers.some(({ brokerId, isFenced }) => isFenced && nodeIds.includes(brokerId))
    ? Math.max(1, count)
    : count
}
