/**
 * Manages one fetcher per leader. A fetcher runs as long as this broker follows at least one partition of that leader.
 */
import type { ClusterImage } from '../metadata/cluster-image.ts'
import { NO_LEADER } from '../metadata/topics.ts'
import type { Partition } from './partition.ts'
import { ReplicaFetcher, type ReplicaFetcherOptions } from './replica-fetcher.ts'

/** The options that all fetchers of a broker share. */
export interface ReplicaFetcherManagerOptions extends Omit<ReplicaFetcherOptions, 'leaderId' | 'address'> {
  readonly image: ClusterImage
}

/** The fetchers of a broker. */
export class ReplicaFetcherManager {
  readonly #options: ReplicaFetcherManagerOptions
  readonly #fetcherByLeader = new Map<number, ReplicaFetcher>()
  readonly #leaderByPartition = new Map<
    Partition,
    { readonly leaderId: number; readonly leaderEpoch: number }
  >()

  constructor(options: ReplicaFetcherManagerOptions) {
    this.#options = options
  }

  /** The fetch requests per second of the slowest fetcher, or 0 if there are no fetchers. */
  get minFetchRate(): number {
    const rates = [...this.#fetcherByLeader.values()].map(({ fetchMeter }) => fetchMeter.rate)
    return rates.length === 0 ? 0 : Math.min(...rates)
  }

  /**
   * Moves `partition` to the fetcher of its current leader. Stops fetching it if it has no leader, or if this broker is
   * the leader.
   */
  update(partition: Partition): void {
    const { leaderId, leaderEpoch } = partition.image
    const previousLeader = this.#leaderByPartition.get(partition)
    if (previousLeader?.leaderId === leaderId && previousLeader.leaderEpoch === leaderEpoch) return
    this.remove(partition)
    if (partition.isLeader || leaderId === NO_LEADER) return
    this.#leaderByPartition.set(partition, { leaderId, leaderEpoch })
    this.#getOrCreateFetcher(leaderId).follow(partition)
  }

  remove(partition: Partition): void {
    const previousLeader = this.#leaderByPartition.get(partition)
    if (previousLeader === undefined) return
    this.#leaderByPartition.delete(partition)
    this.#fetcherByLeader.get(previousLeader.leaderId)?.remove(partition)
  }

  /**
   * Stops the fetchers without partitions, and cancels the long polls of fetchers that have new partitions. Call this
   * method after you have updated or removed partitions.
   */
  refresh(): void {
    for (const [leaderId, fetcher] of this.#fetcherByLeader) {
      if (fetcher.isIdle) {
        fetcher.stop()
        this.#fetcherByLeader.delete(leaderId)
      } else {
        fetcher.refresh()
      }
    }
  }

  stop(): void {
    for (const fetcher of this.#fetcherByLeader.values()) fetcher.stop()
    this.#fetcherByLeader.clear()
    this.#leaderByPartition.clear()
  }

  #getOrCreateFetcher(leaderId: number): ReplicaFetcher {
    const existingFetcher = this.#fetcherByLeader.get(leaderId)
    if (existingFetcher !== undefined) return existingFetcher
    const fetcher = new ReplicaFetcher({
      ...this.#options,
      leaderId,
      address: () => this.#options.image.brokers.get(leaderId)?.endpoints[0] ?? null,
    })
    this.#fetcherByLeader.set(leaderId, fetcher)
    return fetcher
  }
}
