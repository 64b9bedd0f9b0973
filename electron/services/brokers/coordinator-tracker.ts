/**
 * Detects when the coordinator of a group moves to another broker. Reports the move as soon as the new coordinator
 * responds.
 */

import { type Clock, delay } from '#broker/base'
import type { KafkaClient } from '#broker/client'
import type { ClusterEventDetail } from '#contract/types/cluster-map'

/** Each group hashes to one partition of this topic. The leader of that partition is the group’s coordinator. */
const OFFSETS_TOPIC = '__consumer_offsets'

const CHECK_INTERVAL_MS = 200
const CHECK_TIMEOUT_MS = 1_500

/** How long `awaitNewCoordinators` waits for a new coordinator to respond. */
const NEW_COORDINATOR_TIMEOUT_MS = 15_000

/** Maximum number of groups whose coordinators are tracked. */
const MAX_GROUPS = 20

type CoordinatorChange = Extract<ClusterEventDetail, { readonly kind: 'coordinator' }>

export interface CoordinatorTrackerOptions {
  readonly client: () => Pick<KafkaClient, 'admin'>
  readonly clock: Clock
  readonly onMoved: (change: CoordinatorChange) => void
}

export class CoordinatorTracker {
  readonly #options: CoordinatorTrackerOptions
  /** The coordinator's broker id for each non-empty group. */
  #coordinatorIdsByGroup = new Map<string, number>()

  constructor(options: CoordinatorTrackerOptions) {
    this.#options = options
  }

  /**
   * Reads the current coordinators. Keeps the cached coordinators if a broker does not respond. After a broker failure,
   * wait for `awaitNewCoordinators` to finish before you call this method. Otherwise, this method would cache the new
   * coordinator, and the move would never be reported.
   */
  async refresh(signal: AbortSignal): Promise<void> {
    const requestOptions = { signal, timeoutMs: CHECK_TIMEOUT_MS }
    const admin = this.#getAdminOrNull()
    if (admin === null) return
    const listing = await admin.listGroups(requestOptions).catch(() => null) // null if no broker responds
    if (listing === null || listing.failedBrokers.length > 0) return
    const groupIds = listing.groups.slice(0, MAX_GROUPS).map(({ groupId }) => groupId)
    const groups = await admin.describeGroups(groupIds, requestOptions).catch(() => null) // the next refresh tries again
    if (groups === null || groups.some(({ error }) => error !== null)) return
    const activeGroups = groups.filter(({ members }) => members.length > 0)
    this.#coordinatorIdsByGroup = new Map(
      activeGroups.map(({ groupId, coordinatorId }) => [groupId, coordinatorId]),
    )
  }

  #getAdminOrNull(): KafkaClient['admin'] | null {
    try {
      return this.#options.client().admin
    } catch {
      return null // the local cluster is stopped, or the connection has failed; `ClusterWatch` reports this error
    }
  }

  /**
   * After a leader election in `__consumer_offsets`, waits until the new coordinators respond and reports each move.
   * Never rejects.
   */
  async awaitNewCoordinators(changes: readonly ClusterEventDetail[], signal: AbortSignal): Promise<void> {
    const formerLeaderIds = new Set(
      changes.flatMap((change) =>
        change.kind === 'leader' && change.topic === OFFSETS_TOPIC && change.to >= 0 ? [change.from] : [],
      ),
    )
    const { clock, onMoved } = this.#options
    const deadlineMs = clock.monotonicMs() + NEW_COORDINATOR_TIMEOUT_MS
    const pendingGroups = new Map(
      [...this.#coordinatorIdsByGroup].filter(([, brokerId]) => formerLeaderIds.has(brokerId)),
    )
    while (pendingGroups.size > 0 && !signal.aborted && clock.monotonicMs() < deadlineMs) {
      const requestOptions = { signal, timeoutMs: CHECK_TIMEOUT_MS }
      const admin = this.#getAdminOrNull()
      if (admin === null) return
      const groups = await admin.describeGroups([...pendingGroups.keys()], requestOptions).catch(() => []) // retry until the timeout
      for (const { groupId, error, coordinatorId: to } of groups) {
        const oldCoordinatorId = pendingGroups.get(groupId)
        if (error !== null || oldCoordinatorId === undefined) continue
        pendingGroups.delete(groupId)
        // One broker failure can cause several calls of this method. Report each move only once.
        if (oldCoordinatorId === to || this.#coordinatorIdsByGroup.get(groupId) !== oldCoordinatorId) continue
        this.#coordinatorIdsByGroup.set(groupId, to)
        onMoved({ kind: 'coordinator', groupId, from: oldCoordinatorId, to })
      }
      await delay(clock, CHECK_INTERVAL_MS, signal).catch(() => {}) // rejects only if `signal` is aborted, which ends the loop
    }
  }
}
