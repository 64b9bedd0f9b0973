/** The `health` service. It reads only while a page, a command or an alert rule asks. */

import type { AppServices } from '#contract'
import { advice, type Caveat } from '#contract/caveat'
import type { GroupStats } from '#contract/kafka/history'
import { type ConnectionId, fromAssistantId, isLocalId } from '#contract/values'
import { findAttentionItems, findUnknownDelays } from '#logic/health/attention'
import { downControllersIfQuorumLost, markDownBrokers } from '#logic/health/down-nodes'
import type { ClusterAddress } from '../../engines/cluster/index.ts'
import { SlowSources } from '../../runtime/slow-sources.ts'
import {
  BROKER_CHECKS,
  type CheckResult,
  describeGap,
  describeLagGap,
  HEALTH_CHECKS,
  type HealthSources,
} from './health-checks.ts'

const MAX_AGE_MS = 4_000
const NO_SAMPLES_NOTE =
  'Alerts, dead letters and remote tiers were not checked, because only the running app samples them, and only for connections that it shows or records history for.'

interface HealthDependencies extends HealthSources {
  /** Aborts when the app stops. */
  readonly signal: AbortSignal
  /** Takes a sample of a local cluster, which has none right after a rest. */
  readonly sampleAfterRest?: (id: ConnectionId) => Promise<void>
  readonly readLag: (
    id: ConnectionId,
    signal: AbortSignal,
  ) => Promise<{ readonly groups: readonly GroupStats[]; readonly caveats: readonly Caveat[] }>
  readonly maskingFor: (id: ConnectionId) => ClusterAddress['masking']
}

export function createHealthService(dependencies: HealthDependencies): AppServices['health'] {
  const recentResults = new SlowSources<CheckResult>({ ...dependencies, maxAgeMs: MAX_AGE_MS })
  const checks = Object.entries(HEALTH_CHECKS).map(([what, check]) => ({
    what,
    run: async (viewId: ConnectionId, signal: AbortSignal): Promise<CheckResult> => {
      try {
        return await check({
          ...dependencies,
          connectionId: fromAssistantId(viewId) ?? viewId,
          viewId,
          signal,
        })
      } catch (error) {
        return { items: [], caveats: [describeGap(what, error)] }
      }
    },
  }))
  const join = (results: readonly CheckResult[]) => ({
    items: results.flatMap(({ items }) => items).map((item) => ({ ...item, since: null })),
    caveats: results.flatMap(({ caveats = [] }) => caveats),
  })
  const service: AppServices['health'] = {
    services: async ({ connectionId, isBrief = false }) => {
      const round = dependencies.access.peek(connectionId)?.roundNumber
      const skipsBrokers = isBrief && !isLocalId(connectionId)
      const view = JSON.stringify([connectionId, dependencies.maskingFor(connectionId)])
      const readings = await Promise.all(
        checks
          .filter(({ what }) => !skipsBrokers || !BROKER_CHECKS.has(what))
          .map(({ what, run }) =>
            recentResults.get(
              { key: `${what} ${view}`, what, round: BROKER_CHECKS.has(what) ? round : undefined },
              async (signal) => ({
                value: await run(connectionId, signal),
                caveats: [],
              }),
            ),
          ),
      )
      const results = readings.flatMap(({ value }) => value ?? [])
      return {
        ...join(results),
        workloads: results.flatMap(({ workloads = [] }) => workloads),
        isLoading: readings.some(({ isLoading }) => isLoading),
      }
    },
    check: async ({ connectionId: viewId }, { signal }) => {
      const connectionId = fromAssistantId(viewId) ?? viewId
      if (dependencies.listSamples(connectionId).length === 0)
        await dependencies.sampleAfterRest?.(connectionId)
      const whenRead = readClusterFacts(dependencies, connectionId, signal)
      const [results, { facts, caveats }] = await Promise.all([
        Promise.all(
          checks.map(async ({ what, run }) => {
            // Reading the lag can take a new sample, and this check names the groups that the latest sample lacks.
            if (what === 'Lag') await whenRead
            return run(viewId, signal)
          }),
        ),
        whenRead,
      ])
      const services = join(results)
      return {
        items: facts === null ? services.items : [...findAttentionItems({ ...facts, services })],
        caveats: [
          ...caveats,
          ...services.caveats,
          ...findUnknownDelays(facts?.groups ?? []),
          ...(dependencies.listSamples(connectionId).length === 0
            ? [advice(NO_SAMPLES_NOTE, 'unknown')]
            : []),
        ],
      }
    },
  }
  return {
    ...service,
    check: (input, context) =>
      dependencies.zooKeeper.protect(
        () => dependencies.access.client(input.connectionId),
        () => service.check(input, context),
      ),
  }
}

async function readClusterFacts(
  { services, hasSamples, listLocalClusters, readLag }: HealthDependencies,
  connectionId: ConnectionId,
  signal: AbortSignal,
) {
  const { brokers, metrics } = services()
  const caveats: Caveat[] = []
  const noteGap = (what: string) => (error: unknown) => void caveats.push(describeGap(what, error))
  const [summary, lag, alerts] = await Promise.all([
    brokers.summary({ connectionId }, { signal }).catch(noteGap('Brokers')),
    readLag(connectionId, signal).catch((error: unknown) => describeGap('Groups', error)),
    hasSamples ? metrics.listAlerts({ connectionId }, { signal }).catch(noteGap('Alerts')) : undefined,
  ])
  if (summary === undefined) return { facts: null, caveats }
  // A cluster that does not answer at all is reported once.
  caveats.push(
    ...('groups' in lag
      ? lag.caveats.filter(({ subject }) => subject === 'groups').map(describeLagGap)
      : [lag]),
  )
  const nodes = listLocalClusters().find((cluster) => cluster.connectionId === connectionId)?.nodes ?? []
  const facts = {
    summary: markDownBrokers(summary, nodes).summary,
    nodes,
    lostControllers: downControllersIfQuorumLost(nodes),
    groups: 'groups' in lag ? lag.groups : [],
    rules: alerts?.rules ?? [],
  }
  return { facts, caveats }
}
