import type { Topology } from '../server/group/streams/topology.ts'

/** An internal topic. Without `partitions`, the coordinator chooses its size. */
export function internalTopic(name: string, partitions = 0) {
  return { name, partitions, replicationFactor: 0, topicConfigs: [{ key: 'retention.ms', value: '-1' }] }
}

/** Numbers the subtopologies, and fills in their empty lists. */
export function topologyOf(...parts: readonly Partial<Topology['subtopologies'][number]>[]): Topology {
  return {
    epoch: 0,
    subtopologies: parts.map((part, index) => ({
      subtopologyId: String(index),
      sourceTopics: [],
      sourceTopicRegex: [],
      stateChangelogTopics: [],
      repartitionSinkTopics: [],
      repartitionSourceTopics: [],
      copartitionGroups: [],
      ...part,
    })),
  }
}

/** The first heartbeat of an application that merges `orders` and `clicks`, and counts them by another key. */
export const STREAMS_JOIN = {
  groupId: 'shop',
  memberId: 'a',
  memberEpoch: 0,
  endpointInformationEpoch: 0,
  rebalanceTimeoutMs: 30_000,
  activeTasks: [],
  standbyTasks: [],
  warmupTasks: [],
  topology: topologyOf(
    { sourceTopics: ['orders', 'clicks'], repartitionSinkTopics: ['shop-key-repartition'] },
    {
      repartitionSourceTopics: [internalTopic('shop-key-repartition')],
      stateChangelogTopics: [internalTopic('shop-counts-changelog')],
    },
  ),
}
