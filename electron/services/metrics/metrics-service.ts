/** The `metrics` service: stored series, events, alerts, endpoints and the MBean browser. */

import { matchesFilter } from '#broker/data'
import { basicAuthorization } from '#broker/system'
import type { AppServices } from '#contract'
import { AppError } from '#contract/errors'
import { MAX_MBEAN_NAMES, METRICS_INTERVAL_MS, type MetricSeries } from '#contract/kafka/metrics'
import { combineValues } from '#contract/types/metric-catalog'
import { type ConnectionId, isLocalId } from '#contract/values'
import { activityToMetricEvents } from './action-events.ts'
import type { Collector } from './collector.ts'
import { createTimeGrid, MAX_EVENTS } from './metric-store.ts'
import { toPromql } from './promql.ts'
import { rankOwnLinesFirst } from './rank-lines.ts'
import { describeRemoteTier } from './remote-tier.ts'
import { getMetricDefinition, isPartial, matchesQuery, mayMissGroups } from './sample.ts'
import { createEndpointReader, mbeanSourcesFor } from './scrape.ts'

type Service = AppServices['metrics']

const MAX_ATTRIBUTES = 1_000
const MAX_ATTRIBUTE_CHARS = 2_000
const byName = (left: string, right: string) => left.localeCompare(right, 'en', { numeric: true })

export function createMetricsService(collector: Collector, activity: AppServices['activity']): Service {
  const {
    settings,
    options: { store },
  } = collector
  return {
    ...endpointMethods(collector),
    ...collector.alerts.service,
    status: ({ connectionId }) => getMetricsStatus(collector, connectionId),
    remoteTier: (input, { signal }) => {
      // Only an endpoint knows the remote tier.
      if (settings.get(input.connectionId).endpoints.length > 0)
        collector.options.demand?.note(input.connectionId, 'cluster')
      return describeRemoteTier(collector, input, signal)
    },
    series: async ({ connectionId, queries, ...range }, { signal }) => {
      const grid = createTimeGrid(range)
      const sampler = collector.getOrCreateSampler(connectionId)
      const { currentSamples, sampledAtMs } = sampler
      // Shift the points to the actual sampling times, so that they line up with the event markers.
      const startSeconds = grid.fromSeconds + Math.floor(((sampledAtMs ?? 0) % METRICS_INTERVAL_MS) / 1_000)
      const results: MetricSeries[] = []
      for (const query of queries) {
        const samples = currentSamples.filter((sample) => matchesQuery(query, sample))
        const isLowerBound = samples.some(isPartial) || mayMissGroups(query, currentSamples)
        const values = samples.map(({ value }) => value)
        const combined = values.length === 0 ? null : combineValues(getMetricDefinition(query.metric), values)
        const { lines, lineCount } = await store.querySeries(connectionId, query, { ...grid, signal })
        // Size and group metrics are not read in every sampling round. Extend their last value, so that the chart shows
        // no gap.
        const bucketIndexAt = (timeMs: number) =>
          Math.floor((timeMs / 1_000 - grid.fromSeconds) / grid.stepSeconds)
        const lastReadBucketIndex = bucketIndexAt(sampler.readAtMs(query.metric) ?? 0)
        for (const { values: points } of lines) {
          const lastValue = points[lastReadBucketIndex]
          if (lastValue !== undefined)
            points.fill(lastValue, lastReadBucketIndex, bucketIndexAt(sampledAtMs ?? 0) + 1)
        }
        results.push({
          lines:
            query.by === 'item' && getMetricDefinition(query.metric).combine === 'sum'
              ? rankOwnLinesFirst(lines)
              : lines,
          lineCount,
          current: isLowerBound ? null : combined,
          ...(samples.length > 0 && {
            currentRange: {
              min: samples.reduce((min, { value }) => Math.min(min, value), Infinity),
              max: samples.reduce((max, { value }) => Math.max(max, value), -Infinity),
              ...(isLowerBound && { isLowerBound, combined }),
            },
          }),
        })
      }
      return {
        timesMs: Array.from(
          { length: grid.count },
          (_, index) => (startSeconds + index * grid.stepSeconds) * 1_000,
        ),
        results,
      }
    },
    samples: ({ connectionId, ...range }) => store.samples(connectionId, range),
    names: async ({ connectionId, metric, by }) =>
      [...new Set((await store.series(connectionId, { metric })).map((series) => series[by]))].sort(byName),
    events: async ({ connectionId, ...range }, context) => {
      const events = await store.events(connectionId, range)
      for await (const { entries } of activity.watch(
        { connectionId, search: '', show: 'changes', sinceMs: range.fromMs },
        context,
      )) {
        const changes = entries.filter(({ timeMs, error }) => timeMs <= range.toMs && error === null)
        events.push(...activityToMetricEvents(changes))
        break
      }
      return events.sort((a, b) => a.timeMs - b.timeMs).slice(-MAX_EVENTS)
    },
    promql: async ({ queries }) => queries.map(toPromql),
    pin: async ({ connectionId, pin, isPinned }) => {
      const otherPins = settings
        .get(connectionId)
        .pins.filter(({ chart, item }) => chart !== pin.chart || item !== pin.item)
      settings.update(connectionId, { pins: isPinned ? [...otherPins, pin] : otherPins })
      return {}
    },
  }
}

async function getMetricsStatus(collector: Collector, id: ConnectionId) {
  collector.options.demand?.note(id, 'metrics')
  const sampler = collector.getOrCreateSampler(id)
  // The sampling of a remote cluster pauses while no page needs it.
  const hasPaused = sampler.currentSamples.length === 0 && sampler.clusterProblem === null
  if (!collector.lastFinishedSampleMs.has(id) || hasPaused) await collector.sample(id)
  const { currentSamples, clusterProblem, endpoints } = sampler
  return {
    sampledAtMs: collector.lastFinishedSampleMs.get(id) ?? null,
    clusterProblem: clusterProblem ?? (currentSamples.length === 0 ? 'The cluster is not connected.' : null),
    storageProblem: collector.storageProblem,
    endpoints: (isLocalId(id) ? await collector.endpointsOf(id) : collector.settings.get(id).endpoints).map(
      ({ node, kind, url }) => ({
        node,
        kind,
        url,
        problem: endpoints.problems.get(node) ?? null,
      }),
    ),
    missingMetrics: endpoints.missingMetrics,
    pins: collector.settings.get(id).pins,
  }
}

function endpointMethods(
  collector: Collector,
): Pick<Service, 'searchMBeans' | 'readMBean' | 'addEndpoint' | 'removeEndpoint'> {
  const { settings, options } = collector
  const createReader = async (id: ConnectionId, node: string, signal: AbortSignal) => {
    const endpoint = (await collector.endpointsOf(id)).find((candidate) => candidate.node === node)
    if (endpoint === undefined) throw new AppError('not-found', `Node ${node} has no metrics endpoint.`)
    return createEndpointReader(endpoint, signal)
  }
  const endpointsExceptNode = (id: ConnectionId, node: string) =>
    settings.get(id).endpoints.filter((candidate) => candidate.node !== node)
  return {
    searchMBeans: async ({ connectionId, node, text }, { signal }) => {
      const words = text.toLowerCase().split(/[\s,:]+/)
      const allNames = await (await createReader(connectionId, node, signal)).listMBeanNames()
      const names = allNames.filter((name) => words.every((word) => matchesFilter(name, word)))
      // If there are too many matches, keep the shortest names, so that per-partition MBeans are dropped first.
      return {
        names: names.sort((a, b) => a.length - b.length).slice(0, MAX_MBEAN_NAMES),
        matchCount: names.length,
      }
    },
    readMBean: async ({ connectionId, node, mbean }, { signal }) => {
      const attributes = await (await createReader(connectionId, node, signal)).readAttributes(mbean)
      if (attributes.length === 0) throw new AppError('not-found', `Node ${node} does not have this MBean.`)
      return attributes.slice(0, MAX_ATTRIBUTES).map(([attribute, value]) => {
        const text = (typeof value === 'string' ? value : JSON.stringify(value)).slice(0, MAX_ATTRIBUTE_CHARS)
        return { attribute, text, isNumber: text !== '' && Number.isFinite(Number(text)) }
      })
    },
    addEndpoint: async ({ connectionId, endpoint, login }, { signal }) => {
      if (isLocalId(connectionId))
        throw new AppError('invalid-input', 'The local cluster has its own metrics endpoints.')
      const authorization = login && basicAuthorization(login.user, login.password)
      const samples = await createEndpointReader(
        { ...endpoint, ...collector.routeOf(connectionId), authorization },
        signal,
      )
        .read(mbeanSourcesFor([]))
        .finally(() => signal.throwIfAborted())
      if (samples.length === 0)
        throw new AppError(
          'invalid-input',
          'The endpoint responded, but Loupe did not recognize any Kafka metrics. If you use jmx_exporter, configure it with its example rules for Kafka.',
        )
      const encryptedAuthorization =
        authorization && (await options.platform.secretCipher.encrypt(authorization))
      signal.throwIfAborted()
      settings.update(connectionId, {
        endpoints: [
          ...endpointsExceptNode(connectionId, endpoint.node),
          { ...endpoint, encryptedAuthorization, usesProxy: true },
        ],
      })
      collector.getOrCreateSampler(connectionId).endpoints.problems.delete(endpoint.node)
      return {}
    },
    removeEndpoint: async ({ connectionId, node }) => {
      settings.update(connectionId, { endpoints: endpointsExceptNode(connectionId, node) })
      return {}
    },
  }
}
