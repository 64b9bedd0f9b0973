/**
 * Creates the record for a change of one partition. It follows the same steps as Kafka's PartitionChangeBuilder:
 * complete a reassignment, update the eligible leader replicas (KIP-966), and elect a leader. The functions are pure:
 * they return a record and do not change the image.
 */

import { LEADER_UNCHANGED } from '../metadata/replay.ts'
import { directoryOf, NO_LEADER, type PartitionImage, type TopicImage } from '../metadata/topics.ts'
import type { MetadataRecord } from '../wire/metadata-record.ts'
import type { Uuid } from '../wire/reader.ts'

/**
 * `online` keeps the current leader if it can still lead. `preferred` elects the first replica. `unclean` can
 * elect any live replica.
 */
export type Election = 'online' | 'preferred' | 'unclean'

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
  readonly requested?: {
    readonly inSyncReplicas?: readonly number[]
    readonly replicas?: readonly number[]
    readonly addingReplicas?: readonly number[]
    readonly removingReplicas?: readonly number[]
    /** The log directory of each replica. */
    readonly directories?: readonly Uuid[]
  }
  readonly election: Election
  /** Returns true if the broker is active and the directory is online. */
  readonly canLead: (brokerId: number, directoryId: Uuid) => boolean
  readonly settings: ElectionSettings
}

/** A mutable copy of the partition, to which the change is applied step by step. */
interface ChangedPartition {
  replicas: readonly number[]
  /** The log directories before the change. */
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
  const target: ChangedPartition = { ...before, ...change.requested }
  completeReassignment(target)
  updateEligibleReplicas(target, change)
  electLeader(target, change)
  const directories = target.replicas.map((replica) =>
    directoryOf({ replicas: before.replicas, directories: target.directories }, replica),
  )
  const hasLostReplica = before.replicas.some((replica) => !target.replicas.includes(replica))
  const isSameLeader = target.leaderId === before.leaderId && !hasLostReplica
  const record: Extract<MetadataRecord, { type: 'PartitionChangeRecord' }> = {
    type: 'PartitionChangeRecord',
    topicId: change.topic.topicId,
    partitionId: before.partition,
    isr: listIfChanged(before.inSyncReplicas, target.inSyncReplicas),
    leader: isSameLeader ? LEADER_UNCHANGED : target.leaderId,
    replicas: listIfChanged(before.replicas, target.replicas),
    addingReplicas: listIfChanged(before.addingReplicas, target.addingReplicas),
    removingReplicas: listIfChanged(before.removingReplicas, target.removingReplicas),
    eligibleLeaderReplicas: listIfChanged(before.eligibleLeaderReplicas, target.eligibleLeaderReplicas),
    lastKnownElr: listIfChanged(before.lastKnownLeaders, target.lastKnownLeaders),
    leaderRecoveryState: -1,
    directories: listIfChanged(before.directories, directories),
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

/** A reassignment is complete when all added replicas are in sync. */
function completeReassignment(target: ChangedPartition): void {
  if (target.addingReplicas.length === 0 && target.removingReplicas.length === 0) return
  const inSyncReplicas = target.inSyncReplicas.filter((replica) => !target.removingReplicas.includes(replica))
  if (inSyncReplicas.length === 0) return
  if (!target.addingReplicas.every((replica) => inSyncReplicas.includes(replica))) return
  target.replicas = target.replicas.filter((replica) => !target.removingReplicas.includes(replica))
  target.inSyncReplicas = inSyncReplicas
  target.addingReplicas = []
  target.removingReplicas = []
}

/**
 * While the ISR is smaller than min.insync.replicas, no write with acks=all is acknowledged. A replica that drops out
 * of such an ISR therefore still has all acknowledged records, and remains eligible as leader.
 */
function updateEligibleReplicas(target: ChangedPartition, { before, settings }: PartitionChange): void {
  const minInSync = Math.min(settings.minInSyncReplicas, target.replicas.length)
  if (target.inSyncReplicas.length >= minInSync || !settings.isElrEnabled) {
    target.eligibleLeaderReplicas = []
    target.lastKnownLeaders = []
    return
  }
  const isOutside = (replica: number) =>
    target.replicas.includes(replica) && !target.inSyncReplicas.includes(replica)
  const eligible = new Set([...before.eligibleLeaderReplicas, ...before.inSyncReplicas].filter(isOutside))
  target.eligibleLeaderReplicas = [...eligible]
  if (target.inSyncReplicas.length === 0 && before.leaderId !== NO_LEADER) {
    target.lastKnownLeaders = [before.leaderId]
  }
}

function electLeader(target: ChangedPartition, change: PartitionChange): void {
  const canLead = replicaLeaderCheck(change)
  const isValid = (replica: number) =>
    canLead(replica) &&
    target.replicas.includes(replica) &&
    (target.inSyncReplicas.length === 0
      ? target.eligibleLeaderReplicas.includes(replica)
      : target.inSyncReplicas.includes(replica))
  const preferred = target.replicas[0]
  if (change.election === 'preferred' && preferred !== undefined && isValid(preferred)) {
    setLeader(target, preferred)
  } else if (target.leaderId !== NO_LEADER && isValid(target.leaderId)) {
    setLeader(target, target.leaderId)
  } else {
    setLeader(target, target.replicas.find(isValid) ?? selectUncleanLeader(target, change) ?? NO_LEADER)
  }
}

/**
 * Selects a leader that might lack acknowledged records: any live replica if unclean elections are allowed, or else the
 * last known leader if both the ISR and the eligible leader replicas are empty.
 */
function selectUncleanLeader(target: ChangedPartition, change: PartitionChange): number | undefined {
  const { election, settings } = change
  const canLead = replicaLeaderCheck(change)
  const isAllowed = settings.isUncleanLeaderElectionEnabled || election === 'unclean'
  if (isAllowed) {
    const anyReplica = target.replicas.find(canLead)
    if (anyReplica !== undefined) {
      target.inSyncReplicas = [anyReplica]
      target.eligibleLeaderReplicas = []
      target.lastKnownLeaders = []
    }
    return anyReplica
  }
  const hasNoCandidate = target.inSyncReplicas.length === 0 && target.eligibleLeaderReplicas.length === 0
  const lastKnown = target.lastKnownLeaders[0]
  return hasNoCandidate && lastKnown !== undefined && canLead(lastKnown) ? lastKnown : undefined
}

/** Returns a function that checks whether a replica's broker is active and its log directory is online. */
function replicaLeaderCheck({ before, requested, canLead }: PartitionChange): (replica: number) => boolean {
  const directories = requested?.directories ?? before.directories
  return (replica) => canLead(replica, directoryOf({ replicas: before.replicas, directories }, replica))
}

function setLeader(target: ChangedPartition, leaderId: number): void {
  target.leaderId = leaderId
  if (leaderId === NO_LEADER || target.inSyncReplicas.includes(leaderId)) return
  target.inSyncReplicas = [leaderId]
  target.eligibleLeaderReplicas = target.eligibleLeaderReplicas.filter((replica) => replica !== leaderId)
  target.lastKnownLeaders = []
}

function listIfChanged<Value>(before: readonly Value[], after: readonly Value[]): Value[] | null {
  const isSame = before.length === after.length && before.every((value, index) => value === after[index])
  return isSame ? null : [...after]
}
