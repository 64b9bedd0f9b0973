/** What the states of a local cluster's nodes mean for its health. */
import type { ClusterSummary } from '#contract/kafka/brokers'
import type { LocalNode } from '#contract/kafka/local-cluster'

/** Returns the voters of the metadata quorum, including brokers that are also controllers. */
export function votersOf<Node extends Pick<LocalNode, 'role'>>(nodes: readonly Node[]): readonly Node[] {
  return nodes.filter(({ role }) => role !== 'broker')
}

/** If the quorum has lost its majority, returns the controllers that are down. Otherwise returns an empty list. */
export function downControllersIfQuorumLost<Node extends Pick<LocalNode, 'role' | 'state'>>(
  nodes: readonly Node[],
): readonly Node[] {
  const voters = votersOf(nodes)
  const downVoters = voters.filter(({ state }) => state !== 'running')
  return downVoters.length * 2 >= voters.length ? downVoters : []
}

interface SummaryWithDownBrokers {
  readonly summary: ClusterSummary
  /** Brokers that are down but not fenced yet. */
  readonly unfencedDownBrokerIds: readonly number[]
}

/** The supervisor of a local cluster knows that a broker is down before the controller has fenced it. */
export function markDownBrokers(
  summary: ClusterSummary,
  nodes: readonly LocalNode[],
): SummaryWithDownBrokers {
  const downBrokerIds = new Set(
    nodes.filter(({ role, state }) => role !== 'controller' && state !== 'running').map(({ id }) => id),
  )
  const unfencedDownBrokerIds = summary.brokers
    .filter(({ id, isFenced }) => downBrokerIds.has(id) && !isFenced)
    .map(({ id }) => id)
  if (unfencedDownBrokerIds.length === 0) return { summary, unfencedDownBrokerIds }
  return {
    summary: {
      ...summary,
      brokers: summary.brokers.map((broker) =>
        downBrokerIds.has(broker.id)
          ? { ...broker, isFenced: true, outOfSyncCount: broker.partitionCount }
          : broker,
      ),
    },
    unfencedDownBrokerIds,
  }
}
