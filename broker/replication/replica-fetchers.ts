/**
 * Manages one fetcher per leader. The first partition of a leader creates the fetcher. The fetcher stops when
 * it has no partitions left.
 */
import type { ClusterImage } from '../metadata/cluster-image.ts'
import { NO_LEADER } from '../metadata/topics.ts'
import type { Partition } from './partition.ts'
import { ReplicaFetcher, type ReplicaFetcherOptions } from './replica-fetcher.ts'

/** The options that all fetchers of a broker share. */
export interface ReplicaFetchersOptions extends Omit<ReplicaFetcherOptions, 'leaderId' | 'address'> {
  readonly image: ClusterImage
}

/** The fetchers of a broker. */
export class ReplicaFetchers {
  readonly #options: ReplicaFetchersOptions
  readonly #byLeader = new Map<number, ReplicaFetcher>()
  readonly #leaderOf = new Map<Partition, { readonly leaderId: number; readonly leaderEpoch: number }>()

  constructor(options: ReplicaFetchersOptions) {
    this.#options = options
  }

  /** Fetches per second of the slowest fetcher. 0 without fetchers. */
  get minFetchRate(): number {
    const rates = [...this.#byLeader.values()].map(({ fetches }) => fetches.rate)
    return rates.length === 0 ? 0 : Math.min(...rates)
  }

  /** Starts to fetch `partition` from the current leader, if there is one. */
  update(partition: Partition): void {
    const { leaderId, leaderEpoch } = partition.image
    const previousLeader = this.#leaderOf.get(partition)
    if (previousLeader?.leaderId === leaderId && previousLeader.leaderEpoch === leaderEpoch) return
    this.remove(partition)
    if (partition.isLeader || leaderId === NO_LEADER) return
    this.#leaderOf.set(partition, { leaderId, leaderEpoch })
    this.#fetcherOf(leaderId).follow(partition)
  }

  remove(partition: Partition): void {
    const previousLeader = this.#leaderOf.get(partition)
    if (previousLeader === undefined) return
    this.#leaderOf.delete(partition)
    this.#byLeader.get(previousLeader.leaderId)?.remove(partition)
  }

  /**
   * Stops the fetchers without partitions, and cancels outdated long polls of the other fetchers. Call it
   * after you have updated or removed partitions.
   */
  refresh(): void {
    for (const [leaderId, fetcher] of this.#byLeader) {
      if (fetcher.isIdle) {
        fetcher.stop()
        this.#byLeader.delete(leaderId)
      } else {
        fetcher.refresh()
      }
    }
  }

  stop(): void {
    for (const fetcher of this.#byLeader.values()) fetcher.stop()
    this.#byLeader.clear()
    this.#leaderOf.clear()
  }

  #fetcherOf(leaderId: number): ReplicaFetcher {
    const existing = this.#byLeader.get(leaderId)
    if (existing !== undefined) return existing
    const fetcher = new ReplicaFetcher({
      ...this.#options,
      leaderId,
      address: () => this.#options.image.brokers.get(leaderId)?.endpoints[0] ?? null,
    })
    this.#byLeader.set(leaderId, fetcher)
    return fetcher
  }
}
