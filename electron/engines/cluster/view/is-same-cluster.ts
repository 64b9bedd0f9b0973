import type { ClusterMetadata } from '#broker/client'

/** Clusters from one Compose tutorial share their id, so a broker or a topic id must be shared too. */
export function isSameCluster(source: ClusterMetadata, target: ClusterMetadata): boolean {
  const listIdentities = ({ brokers, topics }: ClusterMetadata) => [
    ...brokers.map(({ host, port }) => `${host}:${port}`),
    ...[...topics.values()].flatMap(({ topicId }) => topicId ?? []),
  ]
  const identities = new Set(listIdentities(source))
  return source.clusterId === target.clusterId && listIdentities(target).some((each) => identities.has(each))
}
