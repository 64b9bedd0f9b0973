/** What the visible pages need sampled of each remote cluster. A page renews its need with every poll. */
import { BoundedCache, type Clock } from '#broker/base'
import { type ConnectionId, isLocalId } from '#contract/values'

/** Pages poll their history at least every ten seconds. */
const NEED_LASTS_MS = 15_000
const MAX_NEEDS = 1_000

/** All topics and groups, or only these groups. An empty list needs no sample. */
export type SampleScope = 'cluster' | readonly string[]

type Need = 'cluster' | 'metrics' | { readonly groupId: string }

export class Demand {
  readonly #clock: Clock
  readonly #isKept: (id: ConnectionId) => boolean
  readonly #needs = new BoundedCache<string, { id: ConnectionId; need: Need; atMs: number }>(MAX_NEEDS)

  /** `isKept` is true for a connection that is sampled also without a page. */
  constructor(clock: Clock, isKept: (id: ConnectionId) => boolean) {
    this.#clock = clock
    this.#isKept = isKept
  }

  note(id: ConnectionId, need: Need): void {
    this.#needs.set(JSON.stringify([id, need]), { id, need, atMs: this.#clock.monotonicMs() })
  }

  scopeOf(id: ConnectionId): SampleScope {
    const needs = this.#list(id)
    if (needs.some((need) => typeof need === 'string')) return 'cluster'
    return needs.flatMap((need) => (typeof need === 'string' ? [] : need.groupId)).sort()
  }

  /** True if the charts of the page Metrics are shown or kept. */
  needsMetrics(id: ConnectionId): boolean {
    return this.#list(id).includes('metrics')
  }

  #list(id: ConnectionId): Need[] {
    if (isLocalId(id) || this.#isKept(id)) return ['metrics']
    const sinceMs = this.#clock.monotonicMs() - NEED_LASTS_MS
    return [...this.#needs.values()].flatMap((entry) =>
      entry.id === id && entry.atMs > sinceMs ? entry.need : [],
    )
  }
}
