/** Reads the connectors and the producers of a cluster, with their topics. */

import { asSentence } from '#broker/data'
import { MirrorNames } from '#broker/ecosystem/connect/index'
import type { AppServices } from '#contract'
import { incomplete, selectCaveats, toFailureCaveat, type WithCaveats } from '#contract/caveat'
import type { ConnectorConfig } from '#contract/kafka/connect'
import type { FlowProblem } from '#contract/kafka/flow'
import type { ConnectionId } from '#contract/values'
import {
  type ClusterAndConnectAccess,
  type ClusterView,
  listWorkloads,
  readWrittenTopics,
} from '../../engines/cluster/index.ts'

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
  const rest = access.connect(cluster.connectionId).open(cluster.connectUrl, signal)
  const [connectors, writers, metadata] = await Promise.all([
    listWorkloads(services, cluster, signal),
    readWrittenTopics(rest),
    access.client(cluster.connectionId).metadata({ signal }),
  ])
  const sourceNames = connectors.filter(({ type }) => type !== 'sink').map(({ name }) => name)
  const activeTopics = new Map(
    writers.flatMap(({ name, writtenTopics }) => (writtenTopics ? [[name, writtenTopics]] : [])),
  )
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
      const topics = activeTopics.get(name) ?? configuredTopics?.match(/[^\s,]+/g) ?? []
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
    value: [...Map.groupBy(producers, ({ transactionalId }) => transactionalId)].flatMap(
      ([transactionalId, rows]) =>
        transactionalId === null
          ? []
          : [{ transactionalId, topics: [...new Set(rows.map(({ topic }) => topic))] }],
    ),
  }
}
