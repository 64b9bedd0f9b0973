/** Samples the metrics of the connected clusters that are in demand in the background, checks their alerts, and stores the samples. */

import { setMaxListeners } from 'node:events'
import { type Clock, describeError, type Logger } from '#broker/base'
import type { KafkaClient } from '#broker/client'
import { formatNames } from '#broker/data'
import { type Caveat, incomplete } from '#contract/caveat'
import { AppError } from '#contract/errors'
import type { GroupStats } from '#contract/kafka/history'
import { METRICS_INTERVAL_MS } from '#contract/kafka/metrics'
import { type ConnectionId, isLocalId } from '#contract/values'
import type { ClusterAddress, Demand } from '../../engines/cluster/index.ts'
import type { Platform } from '../../platform/platform.ts'
import { AlertManager } from './alert-manager.ts'
import { ClusterSampler } from './cluster-sampler.ts'
import type { Endpoint } from './endpoint-reader.ts'
import type { MetricStore } from './metric-store.ts'
import { MetricsSettings } from './metrics-settings.ts'
import type { ProblemReading } from './problem-samples.ts'
import { getMetricDefinition, type Sample, UNREACHABLE_METRIC } from './sample.ts'

/**
 * Every hour, a cleanup downsamples and deletes old samples. The first cleanup runs sooner, because the app is often
 * open for less than an hour.
 */
const CLEANUP_INTERVAL_MS = 3_600_000
const FIRST_CLEANUP_DELAY_MS = 300_000

/** Minimum time between two samples, as a fraction of the interval. Rates over a shorter time would be imprecise. */
const MIN_INTERVAL_FRACTION = 0.2

export interface CollectorOptions {
  readonly store: MetricStore
  readonly platform: Pick<Platform, 'dataDirectory' | 'secretCipher' | 'notify'>
  readonly clock: Clock
  readonly logger: Logger
  /** The time between two samples; `METRICS_INTERVAL_MS` by default. */
  readonly intervalMs?: number | undefined
  readonly connections: {
    profiles(): readonly { readonly id: ConnectionId }[]
    connectedIds(): readonly ConnectionId[]
    client(id: ConnectionId): KafkaClient
    address(id: ConnectionId): Pick<ClusterAddress, 'access'>
    profileOf(id: ConnectionId): { readonly name: string }
  }
  /** Without it, every connected cluster is sampled. */
  readonly demand?: Demand
  /** A local cluster that rests is not sampled. */
  readonly isResting?: (id: ConnectionId) => boolean
  /** True if a remote cluster is in use, but does not answer. */
  readonly isUnreachable?: (id: ConnectionId) => boolean
  readonly roundMsOf?: (id: ConnectionId) => number
  readonly readProblems?: (id: ConnectionId, signal: AbortSignal) => Promise<ProblemReading>
  readonly readGroups?: (id: ConnectionId, signal: AbortSignal) => Promise<readonly GroupStats[]>
  readonly localNodes: (id: ConnectionId) => readonly {
    readonly nodeId: number
    readonly isBroker: boolean
    readonly metricsUrl: string
    readonly authorization?: string | null
  }[]
}

export class Collector {
  readonly options: CollectorOptions
  readonly settings: MetricsSettings
  readonly alerts: AlertManager
  /** The reason why the last sample could not be stored, or null if it was stored. */
  storageProblem: string | null = null
  /** For each connection, the timestamp of the last sample whose database write has finished or failed. */
  readonly lastFinishedSampleMs = new Map<ConnectionId, number | null>()
  readonly #samplers = new Map<ConnectionId, ClusterSampler>()
  readonly #pendingSamples = new Map<ConnectionId, Promise<void>>()
  readonly #abortController = new AbortController()
  readonly #cancelTimers: readonly (() => void)[]

  constructor(options: CollectorOptions) {
    const { platform, clock, logger, connections } = options
    this.options = options
    this.settings = new MetricsSettings(platform.dataDirectory, logger)
    const { signal } = this.#abortController
    setMaxListeners(0, signal) // every endpoint request adds an abort listener
    this.alerts = new AlertManager({
      ...options,
      settings: this.settings,
      connectionNameOf: (id) => findName(connections, id),
      signal,
    })
    const cleanUp = () =>
      void this.#cleanUp().catch((error: unknown) =>
        logger.warn('failed to delete old metrics', { error: describeError(error) }),
      )
    this.#cancelTimers = [
      clock.every(options.intervalMs ?? METRICS_INTERVAL_MS, () => {
        for (const id of connections.connectedIds())
          if ((options.demand?.scopeOf(id) ?? 'cluster') === 'cluster' && !options.isResting?.(id))
            void this.sample(id)
        for (const { id } of connections.profiles())
          if (options.isUnreachable?.(id) && options.demand?.scopeOf(id) === 'cluster')
            this.#checkAlerts(id, [], clock.nowMs())
      }),
      clock.after(FIRST_CLEANUP_DELAY_MS, cleanUp),
      clock.every(CLEANUP_INTERVAL_MS, cleanUp),
    ]
  }

  getOrCreateSampler(id: ConnectionId): ClusterSampler {
    const sampler =
      this.#samplers.get(id) ??
      new ClusterSampler({
        clock: this.options.clock,
        client: () => this.options.connections.client(id),
        roundMs: () => this.options.roundMsOf?.(id) ?? 0,
        watchesConfigs: () => this.options.demand?.needsMetrics(id) ?? true,
        endpoints: () => this.endpointsOf(id),
        marksEndpointFailures: !isLocalId(id),
        readProblems: () => this.options.readProblems?.(id, this.#abortController.signal),
        readGroups: () => this.options.readGroups?.(id, this.#abortController.signal),
        watchedMetricIds: () => {
          const { pins, rules } = this.settings.get(id)
          return [...pins.map(({ chart }) => chart), ...rules.map(({ metric }) => metric)]
        },
        signal: this.#abortController.signal,
      })
    this.#samplers.set(id, sampler)
    return sampler
  }

  async endpointsOf(id: ConnectionId): Promise<Endpoint[]> {
    const { localNodes, platform } = this.options
    if (isLocalId(id)) {
      return localNodes(id)
        .toSorted((a, b) => a.nodeId - b.nodeId)
        .map(({ nodeId, isBroker, metricsUrl, authorization = null }) => ({
          node: isBroker ? String(nodeId) : `controller ${nodeId}`,
          kind: 'jolokia',
          url: `${metricsUrl}/jolokia`,
          authorization,
        }))
    }
    const endpoints: Endpoint[] = []
    for (const { encryptedAuthorization, usesProxy, ...endpoint } of this.settings.get(id).endpoints) {
      // If decryption fails, send no credentials. The endpoint rejects the request, and the UI reports an
      // authentication error.
      const authorization =
        encryptedAuthorization === null
          ? null
          : await platform.secretCipher.decrypt(encryptedAuthorization).catch(() => null)
      const { proxy, tls } = this.routeOf(id)
      endpoints.push({ ...endpoint, authorization, tls, proxy: usesProxy ? proxy : undefined })
    }
    return endpoints
  }

  /** Says which nodes the rules miss because of a failed endpoint. A local endpoint fails with its node, which is reported. */
  listAlertGaps(id: ConnectionId): Caveat[] {
    const { endpoints, rules } = this.settings.get(id)
    const sampler = this.getOrCreateSampler(id)
    const nodes = endpoints.map(({ node }) => node).filter((node) => sampler.endpoints.problems.has(node))
    const needsEndpoints = rules.some(
      ({ isEnabled, metric }) => isEnabled && getMetricDefinition(metric).source !== undefined,
    )
    if (nodes[0] === undefined || !needsEndpoints || sampler.currentSamples.length === 0) return []
    return [
      incomplete(
        'unreadable',
        `Alert rules that need a metrics endpoint were not checked for ${nodes.length === 1 ? 'node' : 'nodes'} ${formatNames(nodes)}: ${sampler.endpoints.problems.get(nodes[0])}`,
      ),
    ]
  }

  /** The tunnel or proxy and the certificates of a connection. @throws the errors of `ClusterAccess.address`. */
  routeOf(id: ConnectionId): Pick<Endpoint, 'proxy' | 'tls'> {
    const { access } = this.options.connections.address(id)
    return { proxy: access?.proxy ?? undefined, tls: access?.tls ?? undefined }
  }

  /** Takes a sample, or waits for the sample in progress. Never rejects. */
  sample(id: ConnectionId): Promise<void> {
    const pendingSample =
      this.#pendingSamples.get(id) ?? this.#sample(id).finally(() => this.#pendingSamples.delete(id))
    this.#pendingSamples.set(id, pendingSample)
    return pendingSample
  }

  async dispose(): Promise<void> {
    for (const cancel of this.#cancelTimers) cancel()
    await this.alerts.whenRemoved // a command ends right after it has removed a connection
    this.#abortController.abort()
    await Promise.all(this.#pendingSamples.values()) // bounded: one promise per connection
  }

  async #sample(id: ConnectionId): Promise<void> {
    const { store, clock, logger, intervalMs = METRICS_INTERVAL_MS } = this.options
    const sampler = this.getOrCreateSampler(id)
    if (Math.abs(clock.nowMs() - (sampler.sampledAtMs ?? 0)) < intervalMs * MIN_INTERVAL_FRACTION) return
    try {
      const batch = await sampler.sample()
      if (this.#abortController.signal.aborted) return
      this.#checkAlerts(id, sampler.currentSamples, batch.timeMs)
      await store.add(id, batch)
      this.storageProblem = null
    } catch (error) {
      if (this.storageProblem === null)
        logger.warn('failed to store metrics', { error: describeError(error) })
      this.storageProblem = describeError(error)
    }
    this.lastFinishedSampleMs.set(id, sampler.sampledAtMs)
  }

  #checkAlerts(id: ConnectionId, samples: readonly Sample[], timeMs: number): void {
    const value = this.options.isUnreachable?.(id) ? 1 : 0
    this.alerts.noteGroups(id, this.getOrCreateSampler(id).groupIds)
    this.alerts.check(id, [...samples, { metric: UNREACHABLE_METRIC, node: '', item: '', value }], timeMs)
  }

  async #cleanUp(): Promise<void> {
    const { store, clock, connections } = this.options
    const ids = connections.profiles().map(({ id }) => id)
    for (const id of this.#samplers.keys()) if (!ids.includes(id)) this.#samplers.delete(id)
    this.settings.keepOnly(ids)
    await store.cleanUp(clock.nowMs())
  }
}

function findName(connections: CollectorOptions['connections'], id: ConnectionId): string | null {
  try {
    return connections.profileOf(id).name
  } catch (error) {
    if (error instanceof AppError && error.code === 'not-found') return null
    throw error
  }
}
