/** Seeded clusters for the tests and the benchmark of the planner. */
import type { Random } from '#broker/base/random'
import type { ClusterFacts } from '../services/balancer/planner/placement.ts'

interface Shape {
  readonly brokerCount: number
  /** Further brokers without replicas. */
  readonly newBrokerCount: number
  readonly rackCount: number
  readonly partitionCount: number
  readonly replicaCount: number
}

/** Replicas are placed in turn, as Kafka does it. The sizes of topics range from 1 MiB to 16 GiB. */
export function createCluster(
  random: Random,
  { brokerCount, newBrokerCount, rackCount, partitionCount, replicaCount }: Shape,
): ClusterFacts {
  const brokers = Array.from({ length: brokerCount + newBrokerCount }, (_, index) => ({
    id: index + 1,
    rack: rackCount === 0 ? null : `rack-${index % rackCount}`,
    isUp: true,
    disk: null,
  }))
  let topicBytes = 0
  const partitions = Array.from({ length: partitionCount }, (_, index) => {
    if (index % 12 === 0) topicBytes = 2 ** (20 + 14 * random.next())
    const replicas = Array.from(
      { length: replicaCount },
      (__, position) => ((index + position) % brokerCount) + 1,
    )
    const sizeBytes = Math.round(topicBytes * (0.8 + 0.4 * random.next()))
    return {
      topic: `topic-${Math.floor(index / 12)}`,
      topicId: null,
      partition: index % 12,
      replicas,
      inSyncReplicas: replicas,
      sizeBytes,
      obstacle: null,
    }
  })
  return { brokers, partitions }
}
