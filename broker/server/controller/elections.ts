/**
 * Leader elections that affect many partitions. They run when a broker starts, stops or loses a log directory, and when
 * the controller moves leadership back to the preferred replicas. The functions are pure: they return records and do
 * not change the metadata image.
 */

import type { MetadataRecord, Uuid } from '../../protocol/index.ts'
import { topicSettingsFrom } from '../config/topic-settings.ts'
import { isDirectoryOnline, isEligibleBroker } from '../metadata/brokers.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import { CONFIG_RESOURCE } from '../metadata/configs.ts'
import { featureLevel } from '../metadata/features.ts'
import { directoryOf, NO_LEADER, type PartitionImage, type TopicImage } from '../metadata/topics.ts'
import { brokerConfigSources } from './config-commands.ts'
import { type ElectionSettings, type PartitionChange, partitionChangeRecords } from './partition-change.ts'

/** Returns the election settings of a topic. */
export type ElectionPolicy = (topic: string) => ElectionSettings

/**
 * Returns a policy that reads each topic's election settings from the image and caches them. Create a new policy for
 * each command, because the cache is not updated when configs change.
 */
export function createElectionPolicy(
  image: ClusterImage,
  staticConfigs: ReadonlyMap<string, string>,
): ElectionPolicy {
  const settingsByTopic = new Map<string | null, ElectionSettings>()
  const isElrEnabled = featureLevel(image, 'eligible.leader.replicas.version') > 0
  return (topic) => {
    const overrides = image.configs.get(CONFIG_RESOURCE.TOPIC, topic)
    const cacheKey = overrides.size === 0 ? null : topic // All topics without overrides share one cache entry.
    const cachedSettings = settingsByTopic.get(cacheKey)
    if (cachedSettings !== undefined) return cachedSettings
    const settings = {
      ...topicSettingsFrom(overrides, brokerConfigSources(image, staticConfigs)),
      isElrEnabled,
    }
    settingsByTopic.set(cacheKey, settings)
    return settings
  }
}

/**
 * Returns a function that checks whether a replica can be the leader: its broker must be eligible, and its log
 * directory must be online.
 */
export function createLeaderEligibilityCheck(
  image: ClusterImage,
): (brokerId: number, directoryId: Uuid) => boolean {
  return (brokerId, directoryId) => {
    const broker = image.brokers.get(brokerId)
    return isEligibleBroker(broker) && isDirectoryOnline(broker, directoryId)
  }
}

/** Returns records that remove `brokerId` from every ISR and elect new leaders. */
export function recordsForLostBroker(
  image: ClusterImage,
  brokerId: number,
  policy: ElectionPolicy,
): MetadataRecord[] {
  return recordsForLostReplicas(image, { brokerId, isLost: () => true }, policy)
}

/**
 * Like `recordsForLostBroker`, for a broker that may have lost records: it also leaves the eligible leader replicas
 * (KIP-966).
 */
export function recordsForUncleanBroker(
  image: ClusterImage,
  brokerId: number,
  policy: ElectionPolicy,
): MetadataRecord[] {
  return recordsForLostReplicas(image, { brokerId, isLost: () => true, isUnclean: true }, policy)
}

/**
 * Returns records that remove `brokerId` from the ISR of each partition in its failed directories, and elect new
 * leaders.
 */
export function recordsForLostDirectories(
  image: ClusterImage,
  { brokerId, directoryIds }: { readonly brokerId: number; readonly directoryIds: ReadonlySet<Uuid> },
  policy: ElectionPolicy,
): MetadataRecord[] {
  const isLost = (partition: PartitionImage) => directoryIds.has(directoryOf(partition, brokerId))
  return recordsForLostReplicas(image, { brokerId, isLost }, policy)
}

function recordsForLostReplicas(
  image: ClusterImage,
  failure: {
    readonly brokerId: number
    readonly isLost: (partition: PartitionImage) => boolean
    readonly isUnclean?: boolean
  },
  policy: ElectionPolicy,
): MetadataRecord[] {
  const { brokerId } = failure
  const uncleanReplica = failure.isUnclean ? brokerId : undefined
  const isEligible = createLeaderEligibilityCheck(image)
  const canLead = (candidateId: number, directoryId: Uuid) =>
    candidateId !== brokerId && isEligible(candidateId, directoryId)
  return recordsForChangedPartitions(image, (topic, before) => {
    if (!failure.isLost(before)) return null
    const leavesElr = failure.isUnclean && before.eligibleLeaderReplicas.includes(brokerId)
    if (!before.inSyncReplicas.includes(brokerId) && before.leaderId !== brokerId && !leavesElr) return null
    const settings = policy(topic.name)
    const remainingIsr = before.inSyncReplicas.filter((replica) => replica !== brokerId)
    // Without eligible leader replicas (KIP-966), the last in-sync replica stays in the ISR.
    const keepsLastIsrMember = remainingIsr.length === 0 && !settings.isElrEnabled
    const requestedFields = { inSyncReplicas: keepsLastIsrMember ? before.inSyncReplicas : remainingIsr }
    return { topic, before, requestedFields, uncleanReplica, canLead, election: 'online', settings }
  })
}

/**
 * Returns records that elect leaders for the leaderless partitions that have a replica on `brokerId`. Call this
 * function when that broker becomes available.
 */
export function recordsForAvailableBroker(
  image: ClusterImage,
  brokerId: number,
  policy: ElectionPolicy,
): MetadataRecord[] {
  const canLead = (candidateId: number, directoryId: Uuid) => {
    const broker = image.brokers.get(candidateId)
    return (candidateId === brokerId || isEligibleBroker(broker)) && isDirectoryOnline(broker, directoryId)
  }
  return recordsForChangedPartitions(image, (topic, before) => {
    if (before.leaderId !== NO_LEADER || !before.replicas.includes(brokerId)) return null
    return { topic, before, canLead, election: 'online', settings: policy(topic.name) }
  })
}

/**
 * Maximum number of preferred leader elections in one round of leader balancing, as in Kafka. The next round continues
 * with the remaining partitions.
 */
export const MAX_PREFERRED_ELECTIONS_PER_ROUND = 1_000

/**
 * Returns records that elect the preferred replicas as leaders if they are in sync. Source:
 * auto.leader.rebalance.enable.
 */
export function recordsForPreferredLeaders(image: ClusterImage, policy: ElectionPolicy): MetadataRecord[] {
  const canLead = createLeaderEligibilityCheck(image)
  return recordsForChangedPartitions(image, (topic, before) => {
    if (before.leaderId === before.replicas[0]) return null
    return { topic, before, canLead, election: 'preferred', settings: policy(topic.name) }
  }).slice(0, MAX_PREFERRED_ELECTIONS_PER_ROUND)
}

function recordsForChangedPartitions(
  image: ClusterImage,
  decideChange: (topic: TopicImage, before: PartitionImage) => PartitionChange | null,
): MetadataRecord[] {
  const records: MetadataRecord[] = []
  for (const topic of image.topics.all()) {
    for (const partition of topic.partitions) {
      const partitionChange = decideChange(topic, partition)
      if (partitionChange !== null) records.push(...partitionChangeRecords(partitionChange))
    }
  }
  return records
}
