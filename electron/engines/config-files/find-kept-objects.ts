/** Finds the topics, and their subjects, that pruning must keep because a service owns them. */

import { splitConnectUrls } from '#contract/app/connections'
import { incomplete } from '#contract/caveat'
import type { ClusterChange } from '#contract/kafka/changes'
import { findTopicOwner, formatOwner, type OwnerFacts, readOwnerFacts } from '../cluster/index.ts'
import { hasSqlCommandTopic, type LiveCluster } from './read-live-state.ts'

/** A connector or query that the same changes delete owns nothing. With a gap, nothing may be pruned. */
export async function findKeptObjects(
  cluster: LiveCluster,
  changes: readonly ClusterChange[],
  workers: OwnerFacts['workers'] = [],
) {
  const owners = new Map<ClusterChange, string>()
  if (!changes.some((change) => getPrunedTopic(change) !== null)) return { owners, caveats: [] }
  const { access, services, connectionId, connectUrl, context, kinds } = cluster
  const savedUrls = splitConnectUrls(access.profileOf(connectionId).security.connectUrls)
  const urls = savedUrls.length > 0 ? savedUrls : [connectUrl]
  const current = await readOwnerFacts({
    client: access.client(connectionId),
    connectClusters: kinds.includes('connector')
      ? urls.map((url) => access.connect(connectionId).open(url, context.signal))
      : [],
    readCatalog: async () =>
      kinds.includes('sql') && (await hasSqlCommandTopic(cluster))
        ? services.ksql.catalog({ connectionId }, context)
        : null,
    signal: context.signal,
  })
  const facts: OwnerFacts = {
    groups: current.groups,
    workers,
    connectors: [
      ...current.connectors.filter(
        ({ name }) => !changes.some((each) => each.type === 'deleteConnector' && each.connector === name),
      ),
      ...changes.flatMap((each) =>
        each.type === 'saveConnector' ? { name: each.connector, config: each.config } : [],
      ),
    ],
    queries: current.queries.filter(
      ({ name }) =>
        !changes.some(
          (each) => each.type === 'streamingSql' && each.statement === null && each.sqlName === name,
        ),
    ),
  }
  for (const change of changes) {
    const topic = getPrunedTopic(change)
    const owner = topic === null ? null : findTopicOwner(topic, facts)
    if (owner !== null) owners.set(change, formatOwner(owner))
  }
  return {
    owners,
    caveats: current.caveats.map(({ message }) =>
      incomplete('unreadable', `Pruning needs to know which topics belong to a service. ${message}`),
    ),
  }
}

/** Returns the topic that a change deletes, or whose subject it deletes. */
export function getPrunedTopic(change: ClusterChange): string | null {
  if (change.type === 'deleteTopic') return change.topic
  return change.type === 'deleteSchema' ? (/^(.+)-(key|value)$/.exec(change.subject)?.[1] ?? null) : null
}
