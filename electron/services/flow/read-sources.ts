/** Reads the connectors and the producers of a cluster, with their topics. */

import { z } from 'zod'
import { groupBy } from '#broker/base/group-by'
import { MirrorNames } from '#broker/ecosystem/connect/index'
import type { AppServices } from '#contract'
import { incomplete, selectCaveats, toFailureCaveat, type WithCaveats } from '#contract/caveat'
import type { ConnectorConfig } from '#contract/connect'
import type { FlowProblem } from '#contract/flow'
import type { ConnectionId } from '#contract/values'
import type { ClusterView } from '../shared/cluster/cluster-view.ts'
import type { ClusterAndConnectAccess } from '../shared/connect/connect-access.ts'
import { connectorPath } from '../shared/connect/connect-client.ts'
import { listWorkloads } from '../shared/connect/list-workloads.ts'
import { inParallel } from '../shared/runtime/in-parallel.ts'
import { asSentence } from '../shared/runtime/sentence.ts'

/** Connect reports the topics of one connector per request. Beyond this many sources, the map uses their configs. */
const MAX_ASKED_SOURCES = 200
const MAX_PARALLEL_REQUESTS = 4

const ActiveTopics = z.record(z.string(), z.object({ topics: z.array(z.string()) }))

export interface FlowConnector {
  readonly name: string
  readonly connectUrl: string | undefined
  readonly isSink: boolean
  readonly state: string
  readonly problem: FlowProblem | null
  /** For example `Mirror to standby`. */
  readonly role?: string
  readonly mirrorName?: string | undefined
  readonly topics: readonly string[]
  readonly deadLetterTopic: string | null
  readonly groupId: string | null
}

export interface FlowProducer {
  readonly transactionalId: string
  readonly topics: readonly string[]
}

export async function readConnectors(
  {
    access,
    ...services
  }: { readonly access: ClusterAndConnectAccess } & Pick<AppServices, 'connect' | 'mirror'>,
  cluster: { readonly connectionId: ConnectionId; readonly connectUrl: string | undefined },
  signal: AbortSignal,
): Promise<WithCaveats<FlowConnector[]>> {
  const connectors = await listWorkloads(services, cluster, signal)
  const rest = access.connect(cluster.connectionId).open(cluster.connectUrl, signal)
  const sourceNames = connectors.filter(({ type }) => type !== 'sink').map(({ name }) => name)
  const replies = await inParallel(sourceNames.slice(0, MAX_ASKED_SOURCES), MAX_PARALLEL_REQUESTS, (name) =>
    // A worker can have topic tracking turned off.
    rest.request(ActiveTopics, { path: connectorPath(name, '/topics') }).catch(() => ({})),
  )
  const activeTopics = new Map(replies.flatMap((reply) => Object.entries<{ topics: string[] }>(reply)))
  const metadata = await access.client(cluster.connectionId).metadata({ signal })
  const unknownCount = sourceNames.filter((name) => !activeTopics.has(name)).length
  return {
    caveats:
      unknownCount === 0
        ? []
        : [
            incomplete(
              'unreadable',
              `Connect did not report the topics of ${unknownCount} of ${sourceNames.length} sources.`,
            ),
          ],
    value: connectors.map(({ name, type, state, problem, mirror, config, groupId }) => {
      const isSink = type === 'sink'
      const configuredTopics = isSink ? config['topics'] : (config['topic'] ?? config['kafka.topic'])
      const topics = activeTopics.get(name)?.topics ?? configuredTopics?.match(/[^\s,]+/g) ?? []
      return {
        name,
        connectUrl: cluster.connectUrl,
        isSink,
        state,
        problem,
        topics,
        deadLetterTopic: config['errors.deadletterqueue.topic.name'] ?? null,
        groupId,
        mirrorName: mirror?.name,
        ...(mirror && placeMirror(mirror, { ...cluster, config, topics: [...metadata.topics.keys()] })),
      }
    }),
  }
}

/** The topics that a mirror writes are on its target, which need not be the cluster of the map. */
function placeMirror(
  {
    source,
    target,
  }: Record<'source' | 'target', { readonly alias: string; readonly connectionId: string | null }>,
  {
    connectionId,
    config,
    topics,
  }: {
    readonly connectionId: ConnectionId
    readonly config: ConnectorConfig
    readonly topics: readonly string[]
  },
): Partial<FlowConnector> {
  if (target.connectionId === connectionId && source.connectionId !== connectionId)
    return { role: `Mirror from ${source.alias}` }
  return {
    role: `Mirror to ${target.alias}`,
    isSink: true,
    topics: source.connectionId === connectionId ? selectTopics(config, topics) : [],
  }
}

function selectTopics(config: ConnectorConfig, topics: readonly string[]): string[] {
  try {
    const names = new MirrorNames(config)
    return topics.filter((topic) => names.copiesTopic(topic))
  } catch {
    return [] // a Java worker can have a policy or a pattern that Loupe does not know; the mirror's page says so
  }
}

/** Kafka names a producer only by its transactional id. */
export async function readProducers(
  {
    client,
    transactions,
  }: { readonly client: ClusterView; readonly transactions: AppServices['transactions'] },
  connectionId: ConnectionId,
  signal: AbortSignal,
): Promise<WithCaveats<FlowProducer[]>> {
  // Without transactions, there is no reason to ask each partition for its producers.
  const listing = await client.admin.listTransactions({ signal })
  if (listing.transactions.length === 0) {
    const failures = listing.failedBrokers
      .slice(0, 1)
      .map(({ error }) =>
        toFailureCaveat(
          error,
          `Loupe could not read all transactional producers: ${asSentence(error.message)}`,
        ),
      )
    return {
      value: [],
      caveats: failures.length > 0 ? failures : await client.findHidden(['transactions'], signal),
    }
  }
  const { producers, caveats } = await transactions.overview({ connectionId }, { signal })
  return {
    caveats: selectCaveats(caveats, 'transactions'),
    value: [...groupBy(producers, ({ transactionalId }) => transactionalId)].flatMap(
      ([transactionalId, rows]) =>
        transactionalId === null
          ? []
          : [{ transactionalId, topics: [...new Set(rows.map(({ topic }) => topic))] }],
    ),
  }
}
