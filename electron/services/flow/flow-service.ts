/**
 * The `flow` service. It reads only while a page asks, and contacts only those services that already run.
 *
 * It joins groups, connectors, queries and producers into the map of the page Data flow, and traces keys. The UI lays
 * the map out in a web worker.
 */

import type { Clock } from '#broker/base'
import type { AppServices } from '#contract'
import { toFailureCaveat } from '#contract/caveat'
import type { FlowMap } from '#contract/kafka/flow'
import { isPlumbing } from '#contract/kafka/topics'
import type { PayloadFormats } from '#contract/payload-formats'
import type { ConnectionId } from '#contract/values'
import {
  type ClusterAndConnectAccess,
  type ReachableLab,
  type Traffic,
  toAppError,
  withAppErrors,
} from '../../engines/cluster/index.ts'
import { SlowSources } from '../../runtime/slow-sources.ts'
import { buildMap, type FlowFacts } from './build-map.ts'
import { markFindings } from './mark-findings.ts'
import { type FlowConnector, type FlowProducer, readConnectors, readProducers } from './read-sources.ts'
import { readStreamsGroups } from './read-streams-groups.ts'
import { type TraceContext, trace } from './trace.ts'

const STATE_MAX_AGE_MS = 4_000
/** Finding the producers takes a request about every partition. */
const PRODUCERS_MAX_AGE_MS = 30_000
/** With more topics, the first sample of the groups takes seconds, and the map shows the topics meanwhile. */
const MAX_PROMPT_TOPICS = 150
const NO_TRAFFIC: Traffic = { topics: new Map(), groups: [], caveats: [] }

export interface FlowDependencies {
  readonly access: ClusterAndConnectAccess
  readonly clock: Clock
  /** Aborts when the app stops. */
  readonly signal: AbortSignal
  readonly services: () => Pick<
    AppServices,
    'connect' | 'mirror' | 'ksql' | 'topics' | 'health' | 'transactions'
  >
  readonly findLab: (connectionId: ConnectionId) => ReachableLab | null
  readonly readTraffic: (
    connectionId: ConnectionId,
    signal: AbortSignal,
    options?: { readonly isFresh: boolean },
  ) => Promise<Traffic>
  readonly readTopics: (
    connectionId: ConnectionId,
    ...args: Parameters<TraceContext['read']>
  ) => ReturnType<TraceContext['read']>
  readonly readFormats: (connectionId: ConnectionId, topic: string) => Promise<PayloadFormats>
  /** The Connect clusters that can be asked without starting one. Undefined stands for the built-in runtime. */
  readonly listConnectUrls: (connectionId: ConnectionId) => readonly (string | undefined)[]
  readonly isKsqlRunning: (connectionId: ConnectionId) => boolean
}

export function createFlowService(dependencies: FlowDependencies): AppServices['flow'] {
  const { access, clock, services, readTraffic } = dependencies
  const options = { clock, signal: dependencies.signal, maxAgeMs: STATE_MAX_AGE_MS }
  const connectorSources = new SlowSources<FlowConnector[]>(options)
  const querySources = new SlowSources<FlowFacts['catalog']>(options)
  const topologySources = new SlowSources<FlowFacts['streamsGroups']>(options)
  const producerSources = new SlowSources<FlowProducer[]>({ ...options, maxAgeMs: PRODUCERS_MAX_AGE_MS })

  const trafficSources = new SlowSources<Traffic>({ ...options, maxAgeMs: 0 })

  async function readMap(connectionId: ConnectionId, callSignal: AbortSignal): Promise<FlowMap> {
    const client = access.client(connectionId)
    const { bootstrapServers } = access.address(connectionId)
    const key = `${connectionId} ${bootstrapServers.join()}`
    const round = client.roundNumber
    const { connect, mirror, ksql, transactions } = services()
    const whenListed = services().topics.list(
      { connectionId, isPoll: true, omitsOwners: true },
      { signal: callSignal },
    )
    const readGroups = async (signal: AbortSignal) => {
      const value = await readTraffic(connectionId, signal)
      return { value, caveats: value.caveats, isLoading: false }
    }
    const [observed, topics, groups, topologies, producers, queries, connectors, health] = await Promise.all([
      dependencies.findLab(connectionId)?.clients.list(),
      whenListed,
      whenListed.then(({ length }) =>
        length > MAX_PROMPT_TOPICS
          ? trafficSources.get({ key, what: 'Groups and rates' }, readGroups)
          : readGroups(callSignal),
      ),
      topologySources.get({ key, round, what: 'Topologies' }, async (signal) => {
        const streamsGroups = await readStreamsGroups(client, signal)
        const failedGroup = streamsGroups.find(({ error }) => error !== null)
        return {
          value: streamsGroups,
          caveats: failedGroup
            ? [
                toFailureCaveat(
                  failedGroup.error,
                  `The topology of ${failedGroup.groupId} cannot be read: ${failedGroup.error?.message}`,
                ),
              ]
            : [],
        }
      }),
      producerSources.get({ key, round, what: 'Producers' }, (signal) =>
        readProducers({ client, transactions }, connectionId, signal),
      ),
      dependencies.isKsqlRunning(connectionId)
        ? querySources.get({ key, what: 'Queries' }, async (signal) => ({
            value: await ksql.catalog({ connectionId }, { signal }),
            caveats: [],
          }))
        : null,
      Promise.all(
        dependencies
          .listConnectUrls(connectionId)
          .map((connectUrl) =>
            connectorSources.get({ key: `${key} ${connectUrl}`, what: 'Connectors' }, (signal) =>
              readConnectors({ access, connect, mirror }, { connectionId, connectUrl }, signal),
            ),
          ),
      ),
      services().health.services({ connectionId }, { signal: callSignal }),
    ])
    const traffic = groups.value ?? NO_TRAFFIC
    const { nodes, edges } = buildMap({
      topics: topics.map((topic) => ({
        ...topic,
        offlineCount: topic.leaderlessCount,
        isInternal: isPlumbing(topic),
      })),
      traffic,
      connectors: connectors.flatMap(({ value }) => value ?? []),
      catalog: queries?.value ?? { sources: [], queries: [] },
      producers: producers.value ?? [],
      applications: observed?.clients,
      streamsGroups: topologies.value ?? [],
    })
    markFindings(nodes, health.items)
    const readings = [groups, ...connectors, queries, producers, topologies]
    return {
      nodes,
      edges,
      caveats: readings.flatMap((reading) => reading?.caveats ?? []),
      periodSeconds: traffic.periodSeconds ?? 0,
      isLoading: readings.some((reading) => reading?.isLoading),
    }
  }

  return {
    map: ({ connectionId }, { signal }) =>
      withAppErrors('Reading the data flow', () => readMap(connectionId, signal)),
    trace: async function* (input, { signal }) {
      const { connectionId } = input
      try {
        yield* trace(input, {
          client: access.client(connectionId),
          read: (inputs, readSignal) => dependencies.readTopics(connectionId, inputs, readSignal),
          // The last sample lacks a group that is only seconds old.
          readGroups: (readSignal) => readTraffic(connectionId, readSignal, { isFresh: true }),
          readFormats: (topic) => dependencies.readFormats(connectionId, topic),
          signal,
        })
      } catch (error) {
        if (!signal.aborted) throw toAppError(error, 'The trace')
      }
    },
  }
}
