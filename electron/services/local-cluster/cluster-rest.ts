/**
 * Decides when a local cluster of the app rests. docs/internals/rest.md has the reasons.
 *
 * All nodes rest or none does, because a node at full speed would take a resting one for dead. Every use goes through
 * `wake`, which also cancels a decision to rest that is still waiting for the cluster's answers.
 */

import { assert, type Clock, SECOND_MS } from '#broker/base'
import type { KafkaClient } from '#broker/client'
import type { LocalCluster } from '#broker/server'
import { DEMO_CLIENT_IDS } from '#logic/demo-shop'

/** Longer than the interval of most scrapers of metrics. */
const REST_AFTER_MS = 20 * SECOND_MS

/** The clients that stay connected without any work, and do not mind a long poll that takes longer. */
const QUIET_CLIENT_IDS: readonly string[] = [
  'loupe',
  'loupe-demo',
  'schema-registry',
  'schema-validation',
  'audit-log',
  ...Object.values(DEMO_CLIENT_IDS),
]

export interface RestOptions {
  readonly clock: Clock
  /** Without it, the cluster never rests. */
  readonly rest?:
    | {
        /** True while a window is visible, a job runs, or the user has alerts of their own. */
        readonly isNeeded: () => boolean
        readonly client: () => Pick<KafkaClient, 'admin'>
      }
    | undefined
}

export class ClusterRest {
  readonly #options: RestOptions
  #restingCluster: LocalCluster | null = null
  #usedAtMs = 0
  /** Tells a check whether the cluster was used while it waited. */
  #useCount = 0

  constructor(options: RestOptions) {
    this.#options = options
  }

  get isResting(): boolean {
    return this.#restingCluster !== null
  }

  /** Notes a use or a change of the cluster. */
  wake(): void {
    this.#usedAtMs = this.#options.clock.monotonicMs()
    this.#useCount += 1
    for (const node of this.#restingCluster?.nodes ?? []) node.rest(null)
    this.#restingCluster = null
  }

  /** Called once per second. Never rejects. */
  async check(cluster: LocalCluster): Promise<void> {
    const { clock, rest } = this.#options
    if (rest === undefined) return
    if (rest.isNeeded() || !isQuiet(cluster)) return this.wake()
    if (this.isResting || clock.monotonicMs() - this.#usedAtMs < REST_AFTER_MS) return
    this.wake() // restarts the wait, so that the next attempt comes only after another REST_AFTER_MS
    const useCount = this.#useCount
    // A cluster that cannot answer stays awake.
    if ((await hasDeadlines(rest.client).catch(() => true)) || useCount !== this.#useCount) return
    assert(this.#restingCluster === null, 'only the latest check starts a rest')
    this.#restingCluster = cluster
    for (const node of cluster.nodes) node.rest(QUIET_CLIENT_IDS)
  }
}

function isQuiet({ state, faults, nodes }: LocalCluster): boolean {
  return (
    state === 'running' &&
    faults.groups.length === 0 &&
    nodes.every(({ clientIds }) => clientIds.every((id) => QUIET_CLIENT_IDS.includes(id)))
  )
}

/** True while something goes on without a client: the session of a member that has gone, or a throttled reassignment. */
async function hasDeadlines(client: () => Pick<KafkaClient, 'admin'>): Promise<boolean> {
  const { admin } = client()
  const { groups, failedBrokers } = await admin.listGroups()
  const activeIds = groups.filter(({ state }) => state !== 'Empty').map(({ groupId }) => groupId)
  const descriptions = await admin.describeGroups(activeIds)
  return (
    failedBrokers.length > 0 ||
    descriptions.some(
      ({ error, members }) =>
        error !== null || members.some(({ clientId }) => !QUIET_CLIENT_IDS.includes(clientId)),
    ) ||
    (await admin.listReassignments()).length > 0
  )
}
