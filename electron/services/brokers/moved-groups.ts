/** Finds the groups whose coordinator has moved to another broker, as soon as the new coordinator responds. */
import type { KafkaClient } from '#broker'
import { type Clock, delay } from '#broker/base/clock'
import type { ClusterChange } from '#contract/cluster-map'

/** The leader of each partition of this topic coordinates the groups that hash to it. */
const OFFSETS_TOPIC = '__consumer_offsets'

const CHECK_INTERVAL_MS = 200
const CHECK_TIMEOUT_MS = 1_500

/** How long `follow` waits for a new coordinator to respond. */
const FOLLOW_TIMEOUT_MS = 15_000

/** Maximum number of observed groups. */
const MAX_GROUPS = 20

type CoordinatorChange = Extract<ClusterChange, { readonly kind: 'coordinator' }>

export interface MovedGroupsOptions {
  readonly client: () => Pick<KafkaClient, 'admin'>
  readonly clock: Clock
  readonly onMoved: (change: CoordinatorChange) => void
}

export class MovedGroups {
  readonly #options: MovedGroupsOptions
  /** The coordinator's broker id for each non-empty group. */
  #coordinators = new Map<string, number>()

  constructor(options: MovedGroupsOptions) {
    this.#options = options
  }

  /**
   * Reads the current coordinators. Keeps the previous ones if a broker does not respond. After a broker failure, wait
   * for `follow` to finish first, or the move would go unreported.
   */
  async refresh(signal: AbortSignal): Promise<void> {
    const call = { signal, timeoutMs: CHECK_TIMEOUT_MS }
    const admin = this.#admin()
    if (admin === null) return
    const listing = await admin.listGroups(call).catch(() => null) // no broker responds
    if (listing === null || listing.failed.length > 0) return
    const groupIds = listing.groups.slice(0, MAX_GROUPS).map(({ groupId }) => groupId)
    const groups = await admin.describeGroups(groupIds, call).catch(() => null) // read again at the next refresh
    if (groups === null || groups.some(({ error }) => error !== null)) return
    const active = groups.filter(({ members }) => members.length > 0)
    this.#coordinators = new Map(active.map(({ groupId, coordinatorId }) => [groupId, coordinatorId]))
  }

  #admin(): KafkaClient['admin'] | null {
    try {
      return this.#options.client().admin
    } catch {
      return null // the local cluster is stopped, or the connection has failed; the watch reports this
    }
  }

  /** Waits for the new coordinators after an election. Never rejects. */
  async follow(changes: readonly ClusterChange[], signal: AbortSignal): Promise<void> {
    const formerLeaderIds = new Set(
      changes.flatMap((change) =>
        change.kind === 'leader' && change.topic === OFFSETS_TOPIC && change.to >= 0 ? [change.from] : [],
      ),
    )
    const { clock, onMoved } = this.#options
    const deadlineMs = clock.monotonicMs() + FOLLOW_TIMEOUT_MS
    const pendingGroups = new Map(
      [...this.#coordinators].filter(([, brokerId]) => formerLeaderIds.has(brokerId)),
    )
    while (pendingGroups.size > 0 && !signal.aborted && clock.monotonicMs() < deadlineMs) {
      const call = { signal, timeoutMs: CHECK_TIMEOUT_MS }
      const admin = this.#admin()
      if (admin === null) return
      const groups = await admin.describeGroups([...pendingGroups.keys()], call).catch(() => []) // retry until the timeout
      for (const { groupId, error, coordinatorId: to } of groups) {
        const from = pendingGroups.get(groupId)
        if (error !== null || from === undefined) continue
        pendingGroups.delete(groupId)
        // One failure can cause several `follow` calls. Report each move only once.
        if (from === to || this.#coordinators.get(groupId) !== from) continue
        this.#coordinators.set(groupId, to)
        onMoved({ kind: 'coordinator', groupId, from, to })
      }
      await delay(clock, CHECK_INTERVAL_MS, signal).catch(() => {}) // the watch has stopped
    }
  }
}
