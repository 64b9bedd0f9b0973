/**
 * Creates the record for a change of one partition. It follows the same steps as Kafka's PartitionChangeBuilder:
 * complete a reassignment, update the eligible leader replicas (KIP-966), and elect a leader. The functions are pure:
 * they return a record and do not change the metadata image.
 */

import type { MetadataRecord, Uuid } from '../../protocol/index.ts'
import { LEADER_UNCHANGED } from '../metadata/replay.ts'
import { directoryOf, NO_LEADER, type PartitionImage, type TopicImage } from '../metadata/topics.ts'

/**
 * The type of a leader election. `online` keeps the current leader if it can still lead. `preferred` elects the first
 * replica if it can lead. `unclean` can elect any live replica.
 */
export type ElectionType = 'online' | 'preferred' | 'unclean'

/** The settings of a topic that affect elections. */
export interface ElectionSettings {
  readonly minInSyncReplicas: number
  readonly isUncleanLeaderElectionEnabled: boolean
  /** True if the feature eligible.leader.replicas.version is enabled. */
  readonly isElrEnabled: boolean
}

/** A requested change of a partition, and the information that an election needs. */
export interface PartitionChange {
  readonly topic: TopicImage
  readonly before: PartitionImage
  /** The fields to change. All other fields keep their values. */
  readonly requestedFields?: {
    readonly inSyncReplicas?: readonly number[]
    readonly replicas?: readonly number[]
    readonly addingReplicas?: readonly number[]
    readonly removingReplicas?: readonly number[]
    /** The log directory of each replica. */
    readonly directories?: readonly Uuid[]
  }
  /** A replica that may have lost records, and therefore is no eligible leader replica. */
  readonly uncleanReplica?: number | undefined
  readonly election: ElectionType
  /** Returns true if the broker is active and the directory is online. */
  readonly canLead: (brokerId: number, directoryId: Uuid) => boolean
  readonly settings: ElectionSettings
}

/** A mutable copy of the partition, to which the change is applied step by step. */
interface ChangedPartition {
  replicas: readonly number[]
  /** The log directory of each replica, in the order of the replica list before the change. */
  readonly directories: readonly Uuid[]
  inSyncReplicas: readonly number[]
  addingReplicas: readonly number[]
  removingReplicas: readonly number[]
  eligibleLeaderReplicas: readonly number[]
  lastKnownLeaders: readonly number[]
  leaderId: number
}

/** Returns a PartitionChangeRecord, or an empty list if the partition does not change. */
export function partitionChangeRecords(change: PartitionChange): MetadataRecord[] {
  const { before } = change
  const after: ChangedPartition = { ...before, ...change.requestedFields }
  completeReassignment(after)
  updateEligibleReplicas(after, change)
  electLeader(after, change)
  const directories = after.replicas.map((replica) =>
    directoryOf({ replicas: before.replicas, directories: after.directories }, replica),
  )
  const hasRemovedReplica = before.replicas.some((replica) => !after.replicas.includes(replica))
  const isSameLeader = after.leaderId === before.leaderId && !hasRemovedReplica
  const record: Extract<MetadataRecord, { type: 'PartitionChangeRecord' }> = {
    type: 'PartitionChangeRecord',
    topicId: change.topic.topicId,
    partitionId: before.partition,
    isr: copyIfChanged(before.inSyncReplicas, after.inSyncReplicas),
    leader: isSameLeader ? LEADER_UNCHANGED : after.leaderId,
    replicas: copyIfChanged(before.replicas, after.replicas),
    addingReplicas: copyIfChanged(before.addingReplicas, after.addingReplicas),
    removingReplicas: copyIfChanged(before.removingReplicas, after.removingReplicas),
    eligibleLeaderReplicas: copyIfChanged(before.eligibleLeaderReplicas, after.eligibleLeaderReplicas),
    lastKnownElr: copyIfChanged(before.lastKnownLeaders, after.lastKnownLeaders),
    leaderRecoveryState: -1,
    directories: copyIfChanged(before.directories, directories),
  }
  const isEmpty =
    isSameLeader &&
    record.isr === null &&
    record.replicas === null &&
    record.directories === null &&
    record.addingReplicas === null &&
    record.removingReplicas === null &&
    record.eligibleLeaderReplicas === null &&
    record.lastKnownElr === null
  return isEmpty ? [] : [record]
}

/** Completes a running reassignment if all added replicas are in sync. */
function completeReassignment(after: ChangedPartition): void {
  if (after.addingReplicas.length === 0 && after.removingReplicas.length === 0) return
  const inSyncReplicas = after.inSyncReplicas.filter((replica) => !after.removingReplicas.includes(replica))
  if (inSyncReplicas.length === 0) return
  if (!after.addingReplicas.every((replica) => inSyncReplicas.includes(replica))) return
  after.replicas = after.replicas.filter((replica) => !after.removingReplicas.includes(replica))
  after.inSyncReplicas = inSyncReplicas
  after.addingReplicas = []
  after.removingReplicas = []
}

/**
 * Updates the eligible leader replicas (KIP-966). While the ISR is smaller than min.insync.replicas, no write with
 * acks=all is acknowledged. A replica whose removal leaves the ISR below this minimum therefore still has all
 * acknowledged records, and remains eligible as leader.
 */
function updateEligibleReplicas(after: ChangedPartition, change: PartitionChange): void {
  const { before, settings, uncleanReplica } = change
  const effectiveMinIsr = Math.min(settings.minInSyncReplicas, after.replicas.length)
  if (after.inSyncReplicas.length >= effectiveMinIsr || !settings.isElrEnabled) {
    after.eligibleLeaderReplicas = []
    after.lastKnownLeaders = []
    return
  }
  const isReplicaOutsideIsr = (replica: number) =>
    after.replicas.includes(replica) && !after.inSyncReplicas.includes(replica)
  const eligibleReplicas = new Set(
    [...before.eligibleLeaderReplicas, ...before.inSyncReplicas].filter(isReplicaOutsideIsr),
  )
  after.eligibleLeaderReplicas = [...eligibleReplicas].filter((replica) => replica !== uncleanReplica)
  if (after.inSyncReplicas.length > 0) return
  if (before.leaderId !== NO_LEADER) after.lastKnownLeaders = [before.leaderId]
  // A partition that lost its leader before the feature was enabled has that leader in its ISR.
  else if (before.inSyncReplicas.length > 0) after.lastKnownLeaders = before.inSyncReplicas.slice(0, 1)
}

function electLeader(after: ChangedPartition, change: PartitionChange): void {
  const canLead = createReplicaEligibilityCheck(change)
  const isValidLeader = (replica: number) =>
    canLead(replica) &&
    after.replicas.includes(replica) &&
    (after.inSyncReplicas.length === 0
      ? after.eligibleLeaderReplicas.includes(replica)
      : after.inSyncReplicas.includes(replica))
  const preferredReplica = after.replicas[0]
  if (change.election === 'preferred' && preferredReplica !== undefined && isValidLeader(preferredReplica)) {
    setLeader(after, preferredReplica)
  } else if (after.leaderId !== NO_LEADER && isValidLeader(after.leaderId)) {
    setLeader(after, after.leaderId)
  } else {
    setLeader(after, after.replicas.find(isValidLeader) ?? selectUncleanLeader(after, change) ?? NO_LEADER)
  }
}

/**
 * Selects a leader that might lack acknowledged records: the last known leader, but only if there is no in-sync and no
 * eligible replica to wait for. Otherwise, selects any live replica if unclean elections are allowed.
 */
function selectUncleanLeader(after: ChangedPartition, change: PartitionChange): number | undefined {
  const { election, settings } = change
  const liveReplicas = after.replicas.filter(createReplicaEligibilityCheck(change))
  const hasNoCandidate = after.inSyncReplicas.length === 0 && after.eligibleLeaderReplicas.length === 0
  const lastKnownLeader = liveReplicas.find((replica) => replica === after.lastKnownLeaders[0])
  if (hasNoCandidate && lastKnownLeader !== undefined) return lastKnownLeader
  const [liveReplica] = liveReplicas
  const isUncleanElectionAllowed = settings.isUncleanLeaderElectionEnabled || election === 'unclean'
  if (!isUncleanElectionAllowed || liveReplica === undefined) return undefined
  after.inSyncReplicas = [liveReplica]
  after.eligibleLeaderReplicas = []
  after.lastKnownLeaders = []
  return liveReplica
}

/** Returns a function that checks whether a replica's broker is active and its log directory is online. */
function createReplicaEligibilityCheck({
  before,
  requestedFields,
  canLead,
}: PartitionChange): (replica: number) => boolean {
  const directories = requestedFields?.directories ?? before.directories
  return (replica) => canLead(replica, directoryOf({ replicas: before.replicas, directories }, replica))
}

function setLeader(after: ChangedPartition, leaderId: number): void {
  after.leaderId = leaderId
  if (leaderId === NO_LEADER || after.inSyncReplicas.includes(leaderId)) return
  after.inSyncReplicas = [leaderId]
  after.eligibleLeaderReplicas = after.eligibleLeaderReplicas.filter((replica) => replica !== leaderId)
  after.lastKnownLeaders = []
}

function copyIfChanged<Value>(before: readonly Value[], after: readonly Value[]): Value[] | null {
  const isSame = before.length === after.length && before.every((value, index) => value === after[index])
  return isSame ? null : [...after]
}
