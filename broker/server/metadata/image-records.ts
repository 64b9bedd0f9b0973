/**
 * Converts an image to the records of a snapshot. Replaying these records into an empty image recreates the original
 * image.
 */

import type { MetadataRecord } from '../../protocol/index.ts'
import type { BrokerImage } from './brokers.ts'
import type { ClusterImage } from './cluster-image.ts'
import { RestoreImage } from './restore.ts'
import { securityImageToRecords } from './security.ts'
import type { PartitionImage, TopicImage } from './topics.ts'

const NO_BROKER = -1

/** Returns the records in the order in which they must be replayed. */
export function imageToRecords(image: ClusterImage): MetadataRecord[] {
  const records: MetadataRecord[] = []
  for (const [name, featureLevel] of image.features) {
    records.push({ type: 'FeatureLevelRecord', name, featureLevel })
  }
  // Before the topics and the producer ids, which already contain its effects.
  if (image.restore !== RestoreImage.NONE) records.push({ type: 'RestoreRecord', ...image.restore.record })
  for (const broker of image.brokers.values()) records.push(brokerToRecord(broker))
  for (const topic of image.topics.all()) {
    records.push({ type: 'TopicRecord', name: topic.name, topicId: topic.topicId })
    for (const partition of topic.partitions) records.push(partitionToRecord(topic, partition))
  }
  for (const { type, resourceName, name, value } of image.configs.entries()) {
    records.push({ type: 'ConfigRecord', resourceType: type, resourceName, name, value })
  }
  records.push(...securityImageToRecords(image.security))
  if (image.nextProducerId > 0) {
    records.push({
      type: 'ProducerIdsRecord',
      brokerId: NO_BROKER,
      brokerEpoch: NO_BROKER,
      nextProducerId: image.nextProducerId,
    })
  }
  return records
}

function brokerToRecord(broker: BrokerImage): MetadataRecord {
  return {
    type: 'RegisterBrokerRecord',
    brokerId: broker.brokerId,
    isMigratingZkBroker: false,
    incarnationId: broker.incarnationId,
    brokerEpoch: broker.brokerEpoch,
    endPoints: broker.endpoints.map((endpoint) => ({ ...endpoint })),
    features: broker.features.map(({ name, min, max }) => ({
      name,
      minSupportedVersion: min,
      maxSupportedVersion: max,
    })),
    rack: broker.rack,
    fenced: broker.isFenced,
    inControlledShutdown: broker.isInControlledShutdown,
    logDirs: [...broker.logDirectoryIds],
    cordonedLogDirs: broker.cordonedDirectoryIds ?? null,
  }
}

function partitionToRecord(topic: TopicImage, partition: PartitionImage): MetadataRecord {
  return {
    type: 'PartitionRecord',
    partitionId: partition.partition,
    topicId: topic.topicId,
    replicas: [...partition.replicas],
    isr: [...partition.inSyncReplicas],
    removingReplicas: [...partition.removingReplicas],
    addingReplicas: [...partition.addingReplicas],
    leader: partition.leaderId,
    leaderEpoch: partition.leaderEpoch,
    partitionEpoch: partition.partitionEpoch,
    directories: [...partition.directories],
    leaderRecoveryState: 0,
    eligibleLeaderReplicas:
      partition.eligibleLeaderReplicas.length === 0 ? null : [...partition.eligibleLeaderReplicas],
    lastKnownElr: partition.lastKnownLeaders.length === 0 ? null : [...partition.lastKnownLeaders],
  }
}
