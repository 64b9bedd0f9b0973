/**
 * Chooses the in-sync followers that stand in for a leader that does not answer. A follower is never used while its leader
 * answers. With its default configs, a Kafka follower serves a consumer's Fetch from version 11 (KIP-392).
 */
import { BoundedCache } from '../../base/index.ts'
import type { CallScope } from '../call-scope.ts'
import type { ClusterMetadata, KafkaClientOptions, TopicPartition } from '../client-types.ts'
import type { BrokerMonitor } from '../health/broker-monitor.ts'

/** The part of `ClientCore` that the routes need. */
interface RoutingCore {
  readonly runtime: KafkaClientOptions['runtime']
  readonly monitor: BrokerMonitor | null
  metadata(query: { topics: readonly string[]; maxAgeMs: number }, scope: CallScope): Promise<ClusterMetadata>
}

/** A follower that has refused a topic is not asked for it again during this time. Some managed services refuse all. */
const REFUSAL_MS = 10_000
const MAX_ENTRIES = 20_000

interface FollowerUse {
  readonly leaderId: number
  readonly topic: string
  readonly mayBeLow: boolean
  /** Milliseconds since 1970. */
  readonly atMs: number
}

/** The leaders for which followers have answered. */
export interface Bypass {
  /** In ascending order. */
  readonly brokerIds: readonly number[]
  /** True if one of the end offsets can be too low. */
  readonly mayLackRecords: boolean
}

/** The routes of one client. */
export class FollowerRoutes {
  readonly #core: RoutingCore
  /** By follower and topic, in monotonic time. */
  readonly #refusedAtMs = new BoundedCache<string, number>(MAX_ENTRIES)
  /** By leader, topic and doubt. */
  readonly #uses = new BoundedCache<string, FollowerUse>(MAX_ENTRIES)

  constructor(core: RoutingCore) {
    this.#core = core
  }

  /**
   * Returns the items by the broker to ask. An item without a usable follower stays with its leader. `maxAgeMs` limits the age
   * of the metadata that says which replicas are in sync.
   */
  async route<Item extends TopicPartition>(
    items: readonly Item[],
    { leaderId, maxAgeMs, scope }: { leaderId: number; maxAgeMs: number; scope: CallScope },
  ): Promise<Map<number, Item[]>> {
    const { monitor, runtime } = this.#core
    const names = [...new Set(items.map(({ topic }) => topic))]
    const { brokers, topics } = await this.#core.metadata({ topics: names, maxAgeMs }, scope)
    const leaderRack = brokers.find(({ brokerId }) => brokerId === leaderId)?.rack
    // One order for all partitions keeps the requests few. The leader's rack can have failed as a whole.
    const followerIds = (monitor?.rank(brokers) ?? [])
      .filter(({ brokerId }) => brokerId !== leaderId && monitor?.troubleOf(brokerId) === undefined)
      .sort((a, b) => Number(a.rack === leaderRack) - Number(b.rack === leaderRack))
      .map(({ brokerId }) => brokerId)
    const refusedSinceMs = runtime.clock.monotonicMs() - REFUSAL_MS
    return Map.groupBy(items, ({ topic, partition }) => {
      const inSyncIds = topics.get(topic)?.partitions[partition]?.inSyncReplicas ?? []
      const isUsable = (id: number) =>
        inSyncIds.includes(id) && (this.#refusedAtMs.get(`${id}/${topic}`) ?? -Infinity) < refusedSinceMs
      return followerIds.find(isUsable) ?? leaderId
    })
  }

  noteRefusal(followerId: number, topic: string): void {
    this.#refusedAtMs.set(`${followerId}/${topic}`, this.#core.runtime.clock.monotonicMs())
  }

  /** Records that a follower has answered in place of this leader. */
  noteBypass(leaderId: number, topic: string, mayBeLow = false): void {
    const atMs = this.#core.runtime.clock.nowMs()
    this.#uses.set(`${leaderId}/${topic}/${mayBeLow}`, { leaderId, topic, mayBeLow, atMs })
  }

  /** See `KafkaClient.findBypass`. */
  findBypass(topics: readonly string[], sinceMs: number): Bypass {
    const names = new Set(this.#uses.size === 0 ? [] : topics)
    const uses = [...this.#uses.values()].filter(({ topic, atMs }) => atMs >= sinceMs && names.has(topic))
    return {
      brokerIds: [...new Set(uses.map(({ leaderId }) => leaderId))].sort((a, b) => a - b),
      mayLackRecords: uses.some(({ mayBeLow }) => mayBeLow),
    }
  }
}
