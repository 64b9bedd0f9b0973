/**
 * Applies metadata records to the image. No other code changes the image. Controllers and brokers use this
 * code at startup and after each commit. A record that is inconsistent with the image fails an assertion, because it
 * indicates a corrupt log or a bug.
 */
import { assert } from '../base/assert.ts'
import type { MetadataRecord } from '../wire/metadata-record.ts'
import type { Uuid } from '../wire/reader.ts'
import { UNASSIGNED_DIRECTORY } from './brokers.ts'
import type { ClusterImage, ImageChanges } from './cluster-image.ts'
import { CONFIG_RESOURCE } from './configs.ts'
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
      assert(record.nextProducerId >= image.nextProducerId, 'producer ids never decrease')
      image.nextProducerId = record.nextProducerId
      return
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

function registerBroker(
  image: ClusterImage,
  record: RecordOf<'RegisterBrokerRecord'>,
  changes: ImageChanges,
): void {
  const previous = image.brokers.get(record.brokerId)
  assert(previous === undefined || record.brokerEpoch > previous.brokerEpoch, 'broker epochs increase')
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
  },
): void {
  const broker = image.brokers.get(change.brokerId)
  assert(broker !== undefined, 'a changed broker is registered')
  image.brokers.set(change.brokerId, {
    ...broker,
    isFenced: change.isFenced ?? broker.isFenced,
    isInControlledShutdown: change.isInControlledShutdown ?? broker.isInControlledShutdown,
    logDirectoryIds: change.logDirectoryIds ?? broker.logDirectoryIds,
  })
  changes.brokers.add(change.brokerId)
}

function removeTopic(
  image: ClusterImage,
  record: RecordOf<'RemoveTopicRecord'>,
  changes: ImageChanges,
): void {
  const topic = image.topics.getById(record.topicId)
  assert(topic !== undefined, 'a removed topic exists')
  image.topics.remove(topic)
  image.configs.removeResource(CONFIG_RESOURCE.TOPIC, topic.name)
  changes.topics.delete(record.topicId)
  changes.removedTopics.set(record.topicId, topic)
}

function addPartition(image: ClusterImage, record: RecordOf<'PartitionRecord'>, changes: ImageChanges): void {
  const topic = image.topics.getById(record.topicId)
  assert(topic !== undefined, 'the topic of a partition exists')
  assert(record.partitionId === topic.partitions.length, 'partitions are added in order')
  replacePartition(image, topic, changes, {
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
  assert(topic !== undefined, 'the topic of a changed partition exists')
  const previous = topic.partitions[record.partitionId]
  assert(previous !== undefined, 'a changed partition exists')
  const leaderId = record.leader === LEADER_UNCHANGED ? previous.leaderId : record.leader
  const replicas = record.replicas ?? previous.replicas
  const next: PartitionImage = {
    partition: previous.partition,
    replicas,
    directories: record.directories ?? replicas.map((replica) => directoryOf(previous, replica)),
    inSyncReplicas: record.isr ?? previous.inSyncReplicas,
    removingReplicas: record.removingReplicas ?? previous.removingReplicas,
    addingReplicas: record.addingReplicas ?? previous.addingReplicas,
    eligibleLeaderReplicas: record.eligibleLeaderReplicas ?? previous.eligibleLeaderReplicas,
    lastKnownLeaders: record.lastKnownElr ?? previous.lastKnownLeaders,
    leaderId,
    leaderEpoch: record.leader === LEADER_UNCHANGED ? previous.leaderEpoch : previous.leaderEpoch + 1,
    partitionEpoch: previous.partitionEpoch + 1,
  }
  assert(next.directories.length === replicas.length, 'every replica has a directory')
  assert(leaderId === NO_LEADER || next.replicas.includes(leaderId), 'a leader is a replica')
  replacePartition(image, topic, changes, next)
  changes.topics.add(record.topicId)
}

/**
 * Replaces a partition of a topic. Copies the topic only once per batch, because a copy for each partition
 * would take quadratic time.
 */
function replacePartition(
  image: ClusterImage,
  topic: TopicImage,
  changes: ImageChanges,
  partition: PartitionImage,
): void {
  if (changes.draftTopics.has(topic)) {
    // The topic is writable, because no other code uses this object yet
    const partitions = topic.partitions as PartitionImage[]
    partitions[partition.partition] = partition
    return
  }
  const draft = { ...topic, partitions: [...topic.partitions] }
  draft.partitions[partition.partition] = partition
  changes.draftTopics.add(draft)
  image.topics.put(draft)
}
