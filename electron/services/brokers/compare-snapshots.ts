/** Compares two snapshots of a cluster's metadata. */
import type { KafkaClient } from '#broker/client'
import type { ClusterEventDetail, MapBroker, MapPartition, MapTopic } from '#contract/types/cluster-map'

type ClusterPlacement = Awaited<ReturnType<KafkaClient['admin']['describePlacement']>>

/** The brokers and replicas of a cluster at a specific time. */
export interface ClusterSnapshot {
  readonly atMs: number
  readonly brokers: readonly MapBroker[]
  readonly topics: readonly MapTopic[]
}

export function toClusterSnapshot(placement: ClusterPlacement, atMs: number): ClusterSnapshot {
  const topics = [...placement.topics.values()]
    .filter(({ error }) => error === null)
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .map(({ name, isInternal, partitions }) => ({
      name,
      isInternal,
      partitions: partitions.map(({ partition, leaderId, leaderEpoch, replicas, inSyncReplicas }) => ({
        partition,
        leaderId,
        leaderEpoch,
        replicas: [...replicas],
        inSync: [...inSyncReplicas],
      })),
    }))
  const brokers = placement.brokers.map(({ brokerId, rack, isFenced }) => ({
    id: brokerId,
    rack,
    isDown: isFenced,
  }))
  return { atMs, brokers, topics }
}

/** Returns broker changes first, then partition changes. Created and deleted topics are ignored. */
export function compareSnapshots(
  previousSnapshot: ClusterSnapshot,
  currentSnapshot: ClusterSnapshot,
): ClusterEventDetail[] {
  const changes = compareBrokers(previousSnapshot.brokers, currentSnapshot.brokers)
  const previousTopics = new Map(previousSnapshot.topics.map((topic) => [topic.name, topic]))
  for (const topic of currentSnapshot.topics) {
    const previousTopic = previousTopics.get(topic.name)
    if (previousTopic === undefined) continue
    for (const partition of topic.partitions) {
      const previousPartition = previousTopic.partitions[partition.partition]
      if (previousPartition === undefined || previousPartition.partition !== partition.partition) continue
      changes.push(...comparePartition(topic.name, previousPartition, partition))
    }
  }
  return changes
}

function compareBrokers(
  previousBrokers: readonly MapBroker[],
  currentBrokers: readonly MapBroker[],
): ClusterEventDetail[] {
  const previousLiveIds = new Set(previousBrokers.filter(({ isDown }) => !isDown).map(({ id }) => id))
  const currentLiveIds = new Set(currentBrokers.filter(({ isDown }) => !isDown).map(({ id }) => id))
  return [
    ...[...previousLiveIds]
      .filter((id) => !currentLiveIds.has(id))
      .map((brokerId): ClusterEventDetail => ({ kind: 'broker', brokerId, change: 'fenced' })),
    ...[...currentLiveIds]
      .filter((id) => !previousLiveIds.has(id))
      .map((brokerId): ClusterEventDetail => ({ kind: 'broker', brokerId, change: 'unfenced' })),
  ]
}

function comparePartition(
  topic: string,
  previousPartition: MapPartition,
  currentPartition: MapPartition,
): ClusterEventDetail[] {
  const changes: ClusterEventDetail[] = []
  const topicPartition = { topic, partition: currentPartition.partition }
  if (
    previousPartition.leaderId !== currentPartition.leaderId ||
    (previousPartition.leaderEpoch !== currentPartition.leaderEpoch &&
      isElection(previousPartition, currentPartition))
  ) {
    const { leaderId: newLeaderId, leaderEpoch } = currentPartition
    changes.push({
      kind: 'leader',
      ...topicPartition,
      from: previousPartition.leaderId,
      to: newLeaderId,
      leaderEpoch,
      afterMs: null,
    })
  }
  if (!haveSameIds(previousPartition.inSync, currentPartition.inSync))
    changes.push({
      kind: 'inSync',
      ...topicPartition,
      from: [...previousPartition.inSync],
      to: [...currentPartition.inSync],
    })
  if (!haveSameIds(previousPartition.replicas, currentPartition.replicas))
    changes.push({
      kind: 'replicas',
      ...topicPartition,
      from: [...previousPartition.replicas],
      to: [...currentPartition.replicas],
    })
  return changes
}

/**
 * For a partition whose leader epoch has increased while its leader stayed the same, returns true if the cause was an
 * election. Some Kafka versions also increase the epoch when the ISR shrinks, so only an unchanged ISR indicates an
 * election.
 */
function isElection(previousPartition: MapPartition, currentPartition: MapPartition): boolean {
  return haveSameIds(previousPartition.inSync, currentPartition.inSync)
}

function haveSameIds(left: readonly number[], right: readonly number[]): boolean {
  return left.length === right.length && left.every((id) => right.includes(id))
}
