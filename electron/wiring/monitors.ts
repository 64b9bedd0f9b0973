/** The part of the composition root that watches clusters: samples, health and the map. */

import type { Clock, Logger } from '#broker/base'
import type { AppServices } from '#contract'
import { type ConnectionId, isLocalId } from '#contract/values'
import { Demand } from '../engines/cluster/index.ts'
import type { Platform } from '../platform/platform.ts'
import type { BalancerService } from '../services/balancer/balancer-service.ts'
import { ClusterWatches } from '../services/brokers/cluster-watches.ts'
import { EventStore } from '../services/brokers/event-store.ts'
import type { Connections } from '../services/connections/connections-service.ts'
import type { FlowDependencies } from '../services/flow/flow-service.ts'
import { createFlowService } from '../services/flow/flow-service.ts'
import { createHealthService } from '../services/health/health-service.ts'
import type { ZooKeeperOutages } from '../services/health/zookeeper-outages.ts'
import type { HistoryDependencies } from '../services/history/history-service.ts'
import { HistoryStore } from '../services/history/history-store.ts'
import { createTrafficReader } from '../services/history/read-traffic.ts'
import { HistorySampler } from '../services/history/sampler.ts'
import type { LocalClusters } from '../services/local-cluster/local-clusters.ts'
import type { Reader } from '../services/messages/open-reader.ts'
import { Collector } from '../services/metrics/collector.ts'
import { MetricStore } from '../services/metrics/metric-store.ts'
import type { Database } from '../store/database.ts'
import { readTopicFormats } from '../store/topic-formats.ts'
import type { WorkspaceStore } from '../store/workspace-store.ts'
import type { ReadingServices } from './reading-services.ts'

interface MonitorContext {
  readonly platform: Platform
  readonly logger: Logger
  readonly clock: Clock
  readonly resources: AsyncDisposableStack
  readonly sampleIntervalMs?: number | undefined
  readonly isCommand?: boolean
}

interface MonitoredParts {
  readonly database: Database
  readonly workspace: WorkspaceStore
  readonly clusters: LocalClusters
  readonly connections: Connections
  readonly zooKeeper: ZooKeeperOutages
}

/** Creates the background tasks that monitor clusters: broker state, metrics and offset history. */
export function createMonitors(
  { platform, logger, clock, resources, sampleIntervalMs, isCommand }: MonitorContext,
  { database, clusters, connections }: MonitoredParts,
  services: () => AppServices,
) {
  // A command takes no samples, so the timers of its samplers never fire.
  const samplingClock: Clock = isCommand ? { ...clock, every: () => () => {}, after: () => () => {} } : clock
  const isResting = (id: ConnectionId) => clusters.find(id)?.host.rest.isResting === true
  const eventStore = new EventStore({ database, logger: logger.child('events') })
  resources.defer(() => eventStore.close())
  const watches = new ClusterWatches({
    access: connections,
    isHidden: (id) => connections.isHidden(id) || isResting(id),
    clock,
    ...(isCommand ? {} : { eventStore }),
    localNodes: (id) => {
      const cluster = clusters.find(id)
      return cluster === undefined
        ? null
        : {
            read: () => cluster.facts.nodes,
            readLatestStall: () => cluster.facts.latestStall,
            onChange: (listener) => clusters.onChange((changedId) => changedId === id && listener()),
          }
    },
  })
  resources.defer(() => watches.dispose())
  clusters.onChange((id) => watches.handleLocalClusterChange(id))
  const isKept = (id: ConnectionId): boolean =>
    connections.keepsHistory(id) || collector.settings.wantsAlerts(id)
  const demand = new Demand(clock, isKept)
  const roundMsOf = (id: ConnectionId) => connections.peek(id)?.roundMs ?? 0
  connections.keepAwake.add(isKept)
  if (!isCommand) resources.defer(clock.after(0, () => connections.connectKept(isKept)))
  const collector = new Collector({
    demand,
    isResting,
    isUnreachable: (id) => !isLocalId(id) && connections.hasFailed(id),
    roundMsOf,
    store: new MetricStore(database),
    platform,
    clock: samplingClock,
    logger: logger.child('metrics'),
    intervalMs: sampleIntervalMs,
    connections,
    readProblems: (connectionId, signal) => services().health.services({ connectionId }, { signal }),
    readGroups: (connectionId, signal) => services().history.groups({ connectionId }, { signal }),
    localNodes: (id) => clusters.find(id)?.facts.metricsNodes ?? [],
  })
  resources.defer(() => collector.dispose())
  connections.onEdit((id) => collector.alerts.handleChange(id))
  clusters.onChange((id) => collector.alerts.handleChange(id))
  if (!isCommand) resources.defer(clock.after(0, () => void collector.alerts.webhooks.resume()))
  const historyStore = new HistoryStore(database)
  const sampler = new HistorySampler({
    store: historyStore,
    clock: samplingClock,
    logger: logger.child('history'),
    intervalMs: sampleIntervalMs,
    onSample: (connectionId, sample) => collector.getOrCreateSampler(connectionId).queueLagSample(sample),
    isReady: (connectionId) => clusters.find(connectionId)?.host.demo.isStarting !== true,
    demandOf: (id) => (isLocalId(id) ? undefined : { scope: demand.scopeOf(id), roundMs: roundMsOf(id) }),
    measure: (id, intervalMs) =>
      isLocalId(id) ? () => {} : connections.trafficOf(id).measureSample(intervalMs),
    connectedIds: () => connections.connectedIds().filter((id) => !isResting(id)),
    client: (connectionId) => connections.client(connectionId),
  })
  resources.defer(() => sampler.dispose())
  return { watches, collector, historyStore, sampler, demand }
}

/** Creates the services that join what the others report. */
export function createOverviews(
  { isCommand }: MonitorContext,
  {
    connections,
    clusters,
    workspace,
    reader,
    balancer,
    zooKeeper,
  }: MonitoredParts & { readonly reader: Reader; readonly balancer: BalancerService },
  parts: { collector: Collector; historySources: HistoryDependencies; sources: ReadingServices['sources'] },
): Pick<AppServices, 'flow' | 'health'> {
  const { historySources } = parts
  const { services } = parts.sources
  const sources: FlowDependencies = {
    ...parts.sources,
    findLab: clusters.findLab,
    readTraffic: createTrafficReader({
      ...historySources,
      history: () => services().history,
      client: (id) => connections.client(id),
    }),
    readTopics: (connectionId, inputs, signal) =>
      reader.records.readTopics({ ...connections.address(connectionId), inputs }, { signal }),
    readFormats: (connectionId, topic) => readTopicFormats(workspace, { connectionId, topic }),
  }
  const health = createHealthService({
    ...sources,
    services,
    zooKeeper,
    hasSamples: isCommand !== true,
    readLag: (connectionId, signal) => services().history.verdicts({ connectionId }, { signal }),
    maskingFor: (id) => connections.maskingFor(id),
    readBalanceRun: (id, signal) => balancer.readRun(id, signal),
    listUnsampledGroups: (id) => (isLocalId(id) ? [] : (historySources.latestSnapshot(id)?.caveats ?? [])),
    sampleAfterRest: async (id) => {
      const hasRested = isLocalId(id) && parts.collector.getOrCreateSampler(id).sampledAtMs !== null
      if (hasRested && connections.connectedIds().includes(id)) await parts.collector.sample(id)
    },
    listAlertGaps: (id) => parts.collector.listAlertGaps(id),
    listSamples: (id) => parts.collector.getOrCreateSampler(id).currentSamples,
    listLocalClusters: () => clusters.list().map((cluster) => clusters.statusOf(cluster)),
  })
  return { flow: createFlowService(sources), health }
}
