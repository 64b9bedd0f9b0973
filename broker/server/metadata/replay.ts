/**
 * Applies metadata records to the image. No other code changes the image. Controllers and brokers use this
 * code at startup and after each commit. A record that is inconsistent with the image fails an assertion, because it
 * indicates a corrupt log or a bug.
 */

import { assert } from '../../base/index.ts'
import type { MetadataRecord, Uuid } from '../../protocol/index.ts'
import { UNASSIGNED_DIRECTORY } from './brokers.ts'
import type { ClusterImage, ImageChanges } from './cluster-image.ts'
import { CONFIG_RESOURCE } from './configs.ts'
import { RestoreImage } from './restore.ts'
import { directoryOf, NO_LEADER, type PartitionImage, type TopicImage } from './topics.ts'

/** Sentinel in `PartitionChangeRecord.leader`: the leader is unchanged. */
export const LEADER_UNCHANGED = -2

type RecordOf<Type extends MetadataRecord['type']> = Extract<MetadataRecord, { type: Type }>

/** Applies a record to `image` and adds the changed parts to `changes`. */
export function replay(image: ClusterImage, record: MetadataRecord, changes: ImageChanges): void {
  switch (record.type) {
    case 'RegisterBrokerRecord':
      return registerBroker(image, record, changes)
    case 'UnregisterBrokerRecord':
      image.brokers.delete(record.brokerId)
      changes.brokers.add(record.brokerId)
      return
    case 'FenceBrokerRecord':
      return changeBroker(image, changes, { brokerId: record.id, isFenced: true })
    case 'UnfenceBrokerRecord':
      return changeBroker(image, changes, { brokerId: record.id, isFenced: false })
    case 'BrokerRegistrationChangeRecord':
      return changeBroker(image, changes, {
        brokerId: record.brokerId,
        ...(record.fenced === 0 ? {} : { isFenced: record.fenced > 0 }),
        ...(record.inControlledShutdown === 0 ? {} : { isInControlledShutdown: true }),
        ...(record.logDirs.length === 0 ? {} : { logDirectoryIds: record.logDirs }),
        ...(record.cordonedLogDirs && { cordonedDirectoryIds: record.cordonedLogDirs }),
      })
    case 'TopicRecord':
      image.topics.put({ name: record.name, topicId: record.topicId, partitions: [] })
      changes.topics.add(record.topicId)
      return
    case 'RemoveTopicRecord':
      return removeTopic(image, record, changes)
    case 'PartitionRecord':
      return addPartition(image, record, changes)
    case 'PartitionChangeRecord':
      return changePartition(image, record, changes)
    case 'ConfigRecord':
      image.configs.put({ type: record.resourceType, name: record.resourceName }, record.name, record.value)
      changes.configResources.push({ type: record.resourceType, name: record.resourceName })
      return
    case 'ProducerIdsRecord':
      assert(record.nextProducerId >= image.nextProducerId, 'the next producer id must not decrease')
      image.nextProducerId = record.nextProducerId
      return
    case 'RestoreRecord':
      return applyRestore(image, record, changes)
    case 'FeatureLevelRecord':
      image.features.set(record.name, record.featureLevel)
      return
    case 'AccessControlEntryRecord':
    case 'RemoveAccessControlEntryRecord':
      changes.haveAclsChanged = true
      return image.security.replay(record)
    case 'ClientQuotaRecord':
      changes.haveQuotasChanged = true
      return image.security.replay(record)
    case 'UserScramCredentialRecord':
    case 'RemoveUserScramCredentialRecord':
    case 'DelegationTokenRecord':
    case 'RemoveDelegationTokenRecord':
      return image.security.replay(record)
    default:
      return // a NoOpRecord does not change the image
  }
}

function applyRestore(
  image: ClusterImage,
  { type: _type, ...record }: RecordOf<'RestoreRecord'>,
  changes: ImageChanges,
): void {
  assert(record.restoreCount > image.restore.record.restoreCount, 'the restore count must increase')
  image.restore = new RestoreImage(record)
  image.nextProducerId = Math.max(image.nextProducerId, record.firstProducerId)
  for (const topic of image.topics.all()) {
    const partitions = topic.partitions.map((partition) => ({
      ...partition,
      leaderEpoch: record.firstLeaderEpoch + 1, // only a partition that was just created has the first epoch
      partitionEpoch: partition.partitionEpoch + 1,
    }))
    image.topics.put({ ...topic, partitions })
    changes.topics.add(topic.topicId)
    changes.configResources.push({ type: CONFIG_RESOURCE.TOPIC, name: topic.name })
  }
}

function registerBroker(
  image: ClusterImage,
  record: RecordOf<'RegisterBrokerRecord'>,
  changes: ImageChanges,
): void {
  const previousRegistration = image.brokers.get(record.brokerId)
  assert(
    previousRegistration === undefined || record.brokerEpoch > previousRegistration.brokerEpoch,
    'the broker epoch must increase',
  )
  image.brokers.set(record.brokerId, {
    brokerId: record.brokerId,
    brokerEpoch: record.brokerEpoch,
    incarnationId: record.incarnationId,
    endpoints: record.endPoints.map((endpoint) => ({
      name: endpoint.name,
      host: endpoint.host,
      port: endpoint.port,
      securityProtocol: endpoint.securityProtocol,
    })),
    features: record.features.map((feature) => ({
      name: feature.name,
      min: feature.minSupportedVersion,
      max: feature.maxSupportedVersion,
    })),
    rack: record.rack,
    logDirectoryIds: record.logDirs,
    ...(record.cordonedLogDirs && { cordonedDirectoryIds: record.cordonedLogDirs }),
    isFenced: record.fenced,
    isInControlledShutdown: record.inControlledShutdown,
  })
  changes.brokers.add(record.brokerId)
}

function changeBroker(
  image: ClusterImage,
  changes: ImageChanges,
  change: {
    readonly brokerId: number
    readonly isFenced?: boolean
    readonly isInControlledShutdown?: boolean
    readonly logDirectoryIds?: readonly Uuid[]
    readonly cordonedDirectoryIds?: readonly Uuid[]
  },
): void {
  const broker = image.brokers.get(change.brokerId)
  assert(broker !== undefined, 'the broker to change must be registered')
  image.brokers.set(change.brokerId, { ...broker, ...change })
  changes.brokers.add(change.brokerId)
}

function removeTopic(
  image: ClusterImage,
  record: RecordOf<'RemoveTopicRecord'>,
  changes: ImageChanges,
): void {
  const topic = image.topics.getById(record.topicId)
  assert(topic !== undefined, 'the topic to remove must exist')
  image.topics.remove(topic)
  image.configs.removeResource(CONFIG_RESOURCE.TOPIC, topic.name)
  changes.topics.delete(record.topicId)
  changes.removedTopics.set(record.topicId, topic)
}

function addPartition(image: ClusterImage, record: RecordOf<'PartitionRecord'>, changes: ImageChanges): void {
  const topic = image.topics.getById(record.topicId)
  assert(topic !== undefined, 'the topic of a new partition must exist')
  assert(record.partitionId === topic.partitions.length, 'partitions must be added in order')
  putPartition(image, topic, changes, {
    partition: record.partitionId,
    replicas: record.replicas,
    directories:
      record.directories.length === record.replicas.length
        ? record.directories
        : record.replicas.map(() => UNASSIGNED_DIRECTORY), // the record contains no directory ids
    inSyncReplicas: record.isr,
    removingReplicas: record.removingReplicas,
    addingReplicas: record.addingReplicas,
    eligibleLeaderReplicas: record.eligibleLeaderReplicas ?? [],
    lastKnownLeaders: record.lastKnownElr ?? [],
    leaderId: record.leader,
    leaderEpoch: record.leaderEpoch,
    partitionEpoch: record.partitionEpoch,
  })
  changes.topics.add(record.topicId)
}

function changePartition(
  image: ClusterImage,
  record: RecordOf<'PartitionChangeRecord'>,
  changes: ImageChanges,
): void {
  const topic = image.topics.getById(record.topicId)
  assert(topic !== undefined, 'the topic of a changed partition must exist')
  const previousPartition = topic.partitions[record.partitionId]
  assert(previousPartition !== undefined, 'the partition to change must exist')
  const leaderId = record.leader === LEADER_UNCHANGED ? previousPartition.leaderId : record.leader
  const replicas = record.replicas ?? previousPartition.replicas
  const updatedPartition: PartitionImage = {
    partition: previousPartition.partition,
    replicas,
    directories: record.directories ?? replicas.map((replica) => directoryOf(previousPartition, replica)),
    inSyncReplicas: record.isr ?? previousPartition.inSyncReplicas,
    removingReplicas: record.removingReplicas ?? previousPartition.removingReplicas,
    addingReplicas: record.addingReplicas ?? previousPartition.addingReplicas,
    eligibleLeaderReplicas: record.eligibleLeaderReplicas ?? previousPartition.eligibleLeaderReplicas,
    lastKnownLeaders: record.lastKnownElr ?? previousPartition.lastKnownLeaders,
    leaderId,
    leaderEpoch:
      record.leader === LEADER_UNCHANGED ? previousPartition.leaderEpoch : previousPartition.leaderEpoch + 1,
    partitionEpoch: previousPartition.partitionEpoch + 1,
  }
  assert(updatedPartition.directories.length === replicas.length, 'every replica must have a directory')
  assert(
    leaderId === NO_LEADER || updatedPartition.replicas.includes(leaderId),
    'the leader must be one of the replicas',
  )
  putPartition(image, topic, changes, updatedPartition)
  changes.topics.add(record.topicId)
}

/**
 * Adds or replaces a partition of a topic. Copies the topic object only once per batch of records, because a copy for
 * each partition would take quadratic time.
 */
function putPartition(
  image: ClusterImage,
  topic: TopicImage,
  changes: ImageChanges,
  partition: PartitionImage,
): void {
  if (changes.draftTopics.has(topic)) {
    // The topic can be mutated in place, because no other code holds a reference to it yet.
    const partitions = topic.partitions as PartitionImage[]
    partitions[partition.partition] = partition
    return
  }
  const draftTopic = { ...topic, partitions: [...topic.partitions] }
  draftTopic.partitions[partition.partition] = partition
  changes.draftTopics.add(draftTopic)
  image.topics.put(draftTopic)
}
