/**
 * Samples the metrics of one cluster. If one source (the admin API or an endpoint) fails, only the series from that
 * source get a gap.
 */

import { describeError } from '#broker/base'
import type { KafkaClient } from '#broker/client'
import type { GroupStats } from '#contract/kafka/history'
import { METRICS_INTERVAL_MS } from '#contract/kafka/metrics'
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
import { EndpointSampler, type EndpointSources } from './endpoint-sampler.ts'
import type { TimedSample } from './metric-store.ts'
import { PROBLEMS_METRIC, type ProblemReading, ProblemSamples } from './problem-samples.ts'
import { largestSamples, type Sample, seriesKey } from './sample.ts'
import { DELAY_METRIC, STUCK_METRIC, toVerdictSamples } from './verdict-samples.ts'

const ADMIN_TIMEOUT_MS = 4_000

/** DescribeLogDirs lists every replica, so only every sixth sampling round sends it. */
const ROUNDS_PER_SIZE_CHECK = 6

/** Every third sampling round checks for config changes. */
const ROUNDS_PER_CONFIG_CHECK = 3

/** The configs of a topic are about 2 kB, and those of a broker ten times as much. */
const PACED_RESOURCES_PER_CHECK = 20

/**
 * The sampler skips rounds between Metadata requests. The number of skipped rounds is the partition count divided by
 * this value, up to a limit. This reduces the load on large clusters.
 */
const PARTITIONS_PER_SKIPPED_ROUND = 10_000

/**
 * Maximum age of a consumer lag sample before it is considered stale. The limit is high, because large or slow clusters
 * are sampled rarely.
 */
const MAX_LAG_SAMPLE_AGE_MS = 300_000

/**
 * A longer gap between two samples means that the app was suspended, the cluster was disconnected, or the clock
 * changed.
 */
export const MAX_SAMPLING_GAP_MS = 3.5 * METRICS_INTERVAL_MS

export interface ClusterSources extends EndpointSources {
  /** @throws AppError with code `not-connected`. */
  readonly client: () => KafkaClient
  /** Above 0 if the cluster is read in rounds. A sample then repeats the metadata of its round. */
  readonly roundMs?: () => number
  /** Default: true. */
  readonly watchesConfigs?: () => boolean
  readonly readProblems?: () => Promise<ProblemReading> | undefined
  readonly readGroups?: () => Promise<readonly GroupStats[]> | undefined
}

export class ClusterSampler {
  sampledAtMs: number | null = null
  clusterProblem: string | null = null
  readonly endpoints: EndpointSampler
  readonly #sources: ClusterSources
  /** The latest samples by source. `storedSeriesKeys` identifies the series that were written to the store. */
  readonly #latestBySource = new Map<
    string,
    {
      readonly timeMs: number
      readonly samples: readonly Sample[]
      readonly storedSeriesKeys: ReadonlySet<string>
    }
  >()
  readonly #problemSamples = new ProblemSamples()
  #metadata: Metadata | null = null
  /** All groups of the latest sample. Null if it may lack some. */
  groupIds: ReadonlySet<string> | null = null
  #pendingLagSample: HistorySample | null = null
  #lastEndOffsets: HistorySample['endOffsets']
  #configWatcher = new ConfigWatcher()
  #round = 0

  constructor(sources: ClusterSources) {
    this.#sources = sources
    this.endpoints = new EndpointSampler(sources)
  }

  /**
   * The latest value of every series. This list is complete, while the metric store receives only the `MAX_ITEMS`
   * largest series.
   */
  get currentSamples(): Sample[] {
    if (this.#hasSamplingGap) return []
    return [...this.#latestBySource.values()].flatMap(({ samples }) => samples)
  }

  /** Returns the time at which the current values of a metric were read. */
  readAtMs(metric: string): number | undefined {
    return [...this.#latestBySource.values()].find(({ samples }) =>
      samples.some((sample) => sample.metric === metric),
    )?.timeMs
  }

  /** Queues a consumer lag sample for the next call of `sample`. */
  queueLagSample(lagSample: HistorySample): void {
    this.#pendingLagSample = { ...lagSample, previousEndOffsets: this.#lastEndOffsets }
    this.#lastEndOffsets = lagSample.endOffsets
    this.groupIds = lagSample.isIncomplete ? null : new Set(lagSample.samples.map(({ groupId }) => groupId))
  }

  async sample() {
    const timeMs = this.#sources.clock.nowMs()
    if (this.#hasSamplingGap) {
      this.#latestBySource.clear()
      this.endpoints.reset()
      this.#metadata = null
      this.#configWatcher = new ConfigWatcher()
    }
    const events: UntimedEvent[] = []
    const [adminSamples, endpointSamples, problemSamples, verdictSamples] = await Promise.all([
      this.#readAdmin(events),
      this.endpoints.sample(events),
      this.#readProblems(),
      this.#readVerdicts(),
    ])
    const newSamples = new Map([
      ...adminSamples,
      ['endpoints', endpointSamples],
      ['problems', problemSamples],
      ['verdicts', verdictSamples],
    ])
    if (this.#pendingLagSample !== null) {
      newSamples.set(
        'history',
        historySamples(this.#pendingLagSample, [...(this.#metadata?.topics.keys() ?? [])]),
      )
      const rebalancedGroupIds = this.#pendingLagSample.rebalancedGroupIds
      if (rebalancedGroupIds.length > 0)
        events.push({
          tone: 'neutral',
          text: `${rebalancedGroupIds.length === 1 ? rebalancedGroupIds[0] : `${rebalancedGroupIds.length} groups`} rebalanced`,
        })
      this.#pendingLagSample = null
    } else if (
      timeMs - (this.#latestBySource.get('history')?.timeMs ?? 0) >
      MAX_LAG_SAMPLE_AGE_MS + (this.#sources.roundMs?.() ?? 0)
    )
      this.#latestBySource.delete('history')
    this.sampledAtMs = timeMs
    this.#round += 1
    return {
      timeMs,
      events,
      samples: [...newSamples].flatMap(([source, samples]) => this.#updateLatest(source, samples, timeMs)),
    }
  }

  get #hasSamplingGap(): boolean {
    const gapMs = this.#sources.clock.nowMs() - (this.sampledAtMs ?? 0)
    return gapMs < 0 || gapMs > MAX_SAMPLING_GAP_MS
  }

  #updateLatest(source: string, samples: readonly Sample[], timeMs: number): TimedSample[] {
    const previousSamples = this.#latestBySource.get(source)
    const seconds = Math.floor(timeMs / 1_000) - Math.floor((previousSamples?.timeMs ?? timeMs) / 1_000)
    const samplesToStore = largestSamples(samples.filter(({ isLowerBound }) => !isLowerBound))
    this.#latestBySource.set(source, {
      timeMs,
      samples,
      storedSeriesKeys: new Set(samplesToStore.map(seriesKey)),
    })
    return samplesToStore.map((sample) => ({
      ...sample,
      seconds: previousSamples?.storedSeriesKeys.has(seriesKey(sample)) ? seconds : 0,
    }))
  }

  async #readAdmin(events: UntimedEvent[]): Promise<ReadonlyMap<string, readonly Sample[]>> {
    const newSamples = new Map<string, readonly Sample[]>()
    const partitionCount =
      this.#latestBySource.get('metadata')?.samples.find(({ metric }) => metric === 'partitions')?.value ?? 0
    const roundsPerRefresh = Math.min(
      ROUNDS_PER_SIZE_CHECK,
      1 + Math.floor(partitionCount / PARTITIONS_PER_SKIPPED_ROUND),
    )
    if (this.#round % roundsPerRefresh !== 0) return newSamples
    const options = { signal: this.#sources.signal, timeoutMs: ADMIN_TIMEOUT_MS }
    try {
      const client = this.#sources.client()
      const hasRounds = (this.#sources.roundMs?.() ?? 0) > 0
      const metadata = await client.metadata({ fresh: !hasRounds, ...options })
      if (this.#metadata !== null) events.push(...metadataEvents(this.#metadata, metadata))
      this.#metadata = metadata
      this.clusterProblem = null
      newSamples.set('metadata', metadataSamples(metadata))
      const configEvents =
        this.#round % ROUNDS_PER_CONFIG_CHECK === 0 && this.#sources.watchesConfigs?.() !== false
          ? this.#configWatcher.check(
              metadata,
              (resources) => client.admin.describeConfigs(resources, options),
              hasRounds ? PACED_RESOURCES_PER_CHECK : undefined,
            )
          : []
      if (
        this.#round % (roundsPerRefresh * ROUNDS_PER_SIZE_CHECK) === 0 ||
        !this.#latestBySource.has('sizes')
      ) {
        const logDirs = await client.admin
          .describeLogDirs(
            metadata.brokers.map(({ brokerId }) => brokerId),
            options,
          )
          // Some managed clusters do not support this request. Their size metrics stay empty.
          .catch(() => [])
        newSamples.set('sizes', sizeSamples(logDirs, metadata.topics))
      }
      events.push(...(await configEvents))
    } catch (error) {
      this.clusterProblem = describeError(error)
      for (const source of ['metadata', 'sizes', 'history']) this.#latestBySource.delete(source)
    }
    return newSamples
  }

  async #readVerdicts(): Promise<Sample[]> {
    if (!this.#sources.watchedMetricIds().some((id) => id === DELAY_METRIC || id === STUCK_METRIC)) return []
    // If the cluster does not answer, the rules get no samples, and `clusterProblem` has the cause.
    return toVerdictSamples((await this.#sources.readGroups?.()?.catch(() => [])) ?? [])
  }

  async #readProblems(): Promise<Sample[]> {
    if (!this.#sources.watchedMetricIds().includes(PROBLEMS_METRIC)) return []
    return this.#problemSamples.next((await this.#sources.readProblems?.()) ?? { items: [], caveats: [] })
  }
}
