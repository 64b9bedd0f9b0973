import {
  type OffsetForLeaderEpochRequestPartition,
  offsetForLeaderEpoch,
} from '../../protocol/generated/offset-for-leader-epoch.ts'
import { KafkaError } from '../../protocol/index.ts'
import { CLUSTER_RESOURCE_NAME } from '../../security/index.ts'
import { type BrokerServices, brokerHandler } from './services.ts'
import type { Session } from './session.ts'

/** The value of the leader epoch and the end offset in an error response. */
const UNKNOWN = -1

/**
 * OffsetForLeaderEpoch (key 23), v2-v4: returns the end offset of a leader epoch. Consumers use it to detect
 * that a log was truncated (KIP-320).
 */
export const offsetForLeaderEpochHandler = brokerHandler({
  api: offsetForLeaderEpoch,
  versions: { min: 2, max: 4 },
  handle: (request, { services, session }) => ({
    topics: request.topics.map(({ topic, partitions }) => ({
      topic,
      partitions: partitions.map((query) => findEndOffset(services, { session, topic, query })),
    })),
  }),
})

function findEndOffset(
  services: BrokerServices,
  {
    session,
    topic,
    query,
  }: {
    readonly session: Session
    readonly topic: string
    readonly query: OffsetForLeaderEpochRequestPartition
  },
) {
  try {
    // Followers have the CLUSTER_ACTION permission, so they need no permission on the topic.
    if (!session.authorize('CLUSTER_ACTION', 'CLUSTER', CLUSTER_RESOURCE_NAME))
      session.require('DESCRIBE', 'TOPIC', topic)
    const partition = services.replicas.get(topic, query.partition)
    partition.checkLeadership(query.currentLeaderEpoch)
    const epochEnd = partition.log.endOffsetForEpoch(query.leaderEpoch)
    return {
      errorCode: 0,
      partition: query.partition,
      leaderEpoch: epochEnd.leaderEpoch,
      endOffset: epochEnd.endOffset,
    }
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    return { errorCode: error.code, partition: query.partition, leaderEpoch: UNKNOWN, endOffset: UNKNOWN }
  }
}
