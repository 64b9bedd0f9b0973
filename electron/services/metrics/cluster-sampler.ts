/**
 * Samples one cluster. If one source (the admin API or an endpoint) fails, only the series from that source get a gap.
 */
import type { KafkaClient } from '#broker'
import type { Clock } from '#broker/base/clock'
import { describeError } from '#broker/base/logger'
import { METRICS_INTERVAL_MS } from '#contract/metrics'
import {
  type HistorySample,
  historySamples,
  type Metadata,
  metadataEvents,
  metadataSamples,
  sizeSamples,
  type UntimedEvent,
} from './admin-samples.ts'
import { ConfigWatcher } from './config-watcher.ts'
import type { Endpoint } from './endpoint-reader.ts'
import type { TimedSample } from './metric-store.ts'
import { largestItems, type Sample, seriesKey } from './sample.ts'
import { readerOf, type Scrape, samplesOf, scrapeOf, sourcesOf } from './scrape.ts'

const ADMIN_TIMEOUT_MS = 4_000

/** DescribeLogDirs lists every replica, so only every sixth sampling round sends it. */
const ROUNDS_PER_SIZE_CHECK = 6

/** Every third sampling round checks for config changes. */
const ROUNDS_PER_CONFIG_CHECK = 3

/** Partition budget for the Metadata request of a sampling round. Clusters with more partitions skip some rounds. */
const PARTITIONS_PER_ROUND = 10_000

/**
 * How long lag history samples count as current. The limit is long, because large or slow clusters are sampled rarely.
 */
const MAX_HISTORY_AGE_MS = 300_000

/**
 * A longer gap between two samples means that the app was suspended, the cluster was disconnected, or the clock
 * changed.
 */
export const MAX_PAUSE_MS = 3.5 * METRICS_INTERVAL_MS

export interface ClusterSources {
  readonly clock: Clock
  /** @throws AppError not-connected. */
  readonly client: () => KafkaClient
  readonly endpoints: () => Promise<readonly Endpoint[]>
  /** The ids of pinned charts and of metrics with alert rules. */
  readonly watchedIds: () => readonly string[]
  readonly signal: AbortSignal
}

export class ClusterSampler {
  sampledAtMs: number | null = null
  clusterProblem: string | null = null
  /** Keyed by node. */
  readonly endpointProblems = new Map<string, string>()
  readonly #sources: ClusterSources
  /** The latest samples by source. `keys` identifies the series that were written to the store. */
  readonly #latest = new Map<
    string,
    { readonly timeMs: number; readonly samples: readonly Sample[]; readonly keys: ReadonlySet<string> }
  >()
  #scrapes = new Map<string, Scrape>()
  #metadata: Metadata | null = null
  #history: HistorySample | null = null
  #configs = new ConfigWatcher()
  #round = 0

  constructor(sources: ClusterSources) {
    this.#sources = sources
  }

  /**
   * The latest value of every series, including those that are not stored because they are outside the top MAX_ITEMS.
   */
  get current(): Sample[] {
    if (this.#isPaused) return []
    return [...this.#latest.values()].flatMap(({ samples }) => samples)
  }

  /** When the current values of a metric were read. */
  readAtMs(metric: string): number | undefined {
    return [...this.#latest.values()].find(({ samples }) => samples.some((one) => one.metric === metric))
      ?.timeMs
  }

  /** Queues lag history values for the next call of `sample`. */
  addHistory(history: HistorySample): void {
    this.#history = history
  }

  async sample() {
    const timeMs = this.#sources.clock.nowMs()
    if (this.#isPaused) {
      this.#latest.clear()
      this.#scrapes.clear()
      this.#metadata = null
      this.#configs = new ConfigWatcher()
    }
    const events: UntimedEvent[] = []
    const [admin, endpoints] = await Promise.all([this.#readAdmin(events), this.#readEndpoints()])
    const newSamples = new Map([...admin, ['endpoints', endpoints]])
    if (this.#history !== null) {
      newSamples.set('history', historySamples(this.#history, [...(this.#metadata?.topics.keys() ?? [])]))
      const ids = this.#history.rebalancedGroupIds
      if (ids.length > 0)
        events.push({
          tone: 'neutral',
          text: `${ids.length === 1 ? ids[0] : `${ids.length} groups`} rebalanced`,
        })
      this.#history = null
    } else if (timeMs - (this.#latest.get('history')?.timeMs ?? 0) > MAX_HISTORY_AGE_MS)
      this.#latest.delete('history')
    this.sampledAtMs = timeMs
    this.#round += 1
    return {
      timeMs,
      events,
      samples: [...newSamples].flatMap(([source, samples]) => this.#updateLatest(source, samples, timeMs)),
    }
  }

  get #isPaused(): boolean {
    const pauseMs = this.#sources.clock.nowMs() - (this.sampledAtMs ?? 0)
    return pauseMs < 0 || pauseMs > MAX_PAUSE_MS
  }

  #updateLatest(source: string, samples: readonly Sample[], timeMs: number): TimedSample[] {
    const before = this.#latest.get(source)
    const seconds = Math.floor(timeMs / 1_000) - Math.floor((before?.timeMs ?? timeMs) / 1_000)
    const stored = largestItems(samples)
    this.#latest.set(source, { timeMs, samples, keys: new Set(stored.map(seriesKey)) })
    return stored.map((sample) => ({ ...sample, seconds: before?.keys.has(seriesKey(sample)) ? seconds : 0 }))
  }

  async #readAdmin(events: UntimedEvent[]): Promise<ReadonlyMap<string, readonly Sample[]>> {
    const newSamples = new Map<string, readonly Sample[]>()
    const partitionCount =
      this.#latest.get('metadata')?.samples.find(({ metric }) => metric === 'partitions')?.value ?? 0
    const roundsPerRefresh = Math.min(
      ROUNDS_PER_SIZE_CHECK,
      1 + Math.floor(partitionCount / PARTITIONS_PER_ROUND),
    )
    if (this.#round % roundsPerRefresh !== 0) return newSamples
    const options = { signal: this.#sources.signal, timeoutMs: ADMIN_TIMEOUT_MS }
    try {
      const client = this.#sources.client()
      const metadata = await client.metadata({ fresh: true, ...options })
      if (this.#metadata !== null) events.push(...metadataEvents(this.#metadata, metadata))
      this.#metadata = metadata
      this.clusterProblem = null
      newSamples.set('metadata', metadataSamples(metadata))
      const configEvents =
        this.#round % ROUNDS_PER_CONFIG_CHECK === 0
          ? this.#configs.check(metadata, (resources) => client.admin.describeConfigs(resources, options))
          : []
      if (this.#round % (roundsPerRefresh * ROUNDS_PER_SIZE_CHECK) === 0 || !this.#latest.has('sizes')) {
        // Some managed clusters do not support this request. Their size metrics stay empty.
        const logDirs = await client.admin
          .describeLogDirs(
            metadata.brokers.map(({ brokerId }) => brokerId),
            options,
          )
          .catch(() => [])
        newSamples.set('sizes', sizeSamples(logDirs))
      }
      events.push(...(await configEvents))
    } catch (error) {
      this.clusterProblem = describeError(error)
      for (const source of ['metadata', 'sizes', 'history']) this.#latest.delete(source)
    }
    return newSamples
  }

  async #readEndpoints(): Promise<Sample[]> {
    const { clock, signal, endpoints, watchedIds } = this.#sources
    const sources = sourcesOf(watchedIds())
    const previous = this.#scrapes
    this.#scrapes = new Map()
    const read = async (endpoint: Endpoint) => {
      const key = `${endpoint.node}\n${endpoint.url}`
      try {
        const scrape = scrapeOf(await readerOf(endpoint, signal).read(sources), clock.monotonicMs())
        this.#scrapes.set(key, scrape)
        this.endpointProblems.delete(endpoint.node)
        return samplesOf(previous.get(key), scrape)
      } catch (error) {
        this.endpointProblems.set(
          endpoint.node,
          error instanceof Error ? error.message : describeError(error),
        )
        return []
      }
    }
    return (await Promise.all((await endpoints()).map(read))).flat() // at most 100 endpoints
  }
}
